package cli

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/docs"
	"github.com/tutti-io/tutti/internal/config"
	"github.com/tutti-io/tutti/internal/gateway/management"
)

var (
	shellBlocks        = regexp.MustCompile("(?ms)^```sh\n(.*?)^```$")
	yamlBlocks         = regexp.MustCompile("(?ms)^```yaml\n(.*?)^```$")
	commandPattern     = regexp.MustCompile(`(?m)(?:^|[|;&(] *|xargs )tutti((?: +(?:'[^']*'|"[^"]*"|[^\s|;&)#'"]+)+)*)`)
	shellNormalizer    = strings.NewReplacer("\\\n", " ", "$(", "; ") // separates nested commands
	placeholderPattern = regexp.MustCompile(`\$\{(\w+)\}`)
	argumentPattern    = regexp.MustCompile(`(?:'[^']*'|"[^"]*"|[^\s'"]+)+`)
)

// TestDocumentedCommandsParse checks the commands and flags of all pages, including those that no test can run.
func TestDocumentedCommandsParse(t *testing.T) {
	seen := 0
	forEachPage(t, func(t *testing.T, page string) {
		for _, block := range shellBlocks.FindAllStringSubmatch(page, -1) {
			for _, found := range commandPattern.FindAllStringSubmatch(shellNormalizer.Replace(block[1]), -1) {
				seen++
				words := argumentPattern.FindAllString(found[1], -1)
				c, rest, err := rootCommand(management.Build{}).Find(words)
				if err != nil {
					t.Errorf("tutti %s: %v", strings.Join(words, " "), err)
					continue
				}
				if err := c.ParseFlags(rest); err != nil {
					t.Errorf("tutti %s: %v", strings.Join(words, " "), err)
				}
			}
		}
	})
	if seen < 100 {
		t.Errorf("found %d commands in the documentation, expected more", seen)
	}
}

func TestDocumentedSettingsAreValid(t *testing.T) {
	seen := 0
	forEachPage(t, func(t *testing.T, page string) {
		for _, block := range yamlBlocks.FindAllStringSubmatch(page, -1) {
			if !strings.HasPrefix(block[1], "tutti:") && !strings.HasPrefix(block[1], "camunda") {
				continue // not Tutti's configuration
			}
			seen++
			file := filepath.Join(t.TempDir(), "tutti.yaml")
			if err := os.WriteFile(file, []byte(block[1]), 0o600); err != nil {
				t.Fatal(err)
			}
			var variables []string
			for _, name := range placeholderPattern.FindAllStringSubmatch(block[1], -1) {
				variables = append(variables, name[1]+"=secret")
			}
			_, warnings, err := config.Load(config.Sources{File: file, Environ: variables})
			if err != nil || len(warnings) > 0 {
				t.Errorf("%v %v\n%s", err, warnings, block[1])
			}
		}
	})
	if seen < 5 {
		t.Errorf("found %d files of settings in the documentation, expected more", seen)
	}
}

func forEachPage(t *testing.T, do func(*testing.T, string)) {
	t.Helper()
	err := fs.WalkDir(docs.Files, ".", func(name string, _ fs.DirEntry, err error) error {
		if err != nil || filepath.Ext(name) != ".md" {
			return err
		}
		text, err := fs.ReadFile(docs.Files, name)
		t.Run(name, func(t *testing.T) { do(t, string(text)) })
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}
