//go:build integration

package cli

import (
	"context"
	"flag"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
	"testing"
	"time"

	"github.com/tutti-io/tutti/docs"
)

// writePages updates the expected output in the documentation instead of failing.
var writePages = flag.Bool("write", false, "write what the documentation's commands print into its pages")

// TestDocumentationExamples runs the code blocks of each runnable page in order. docs/docs.go describes the markers.
func TestDocumentationExamples(t *testing.T) {
	if _, err := exec.LookPath("bash"); err != nil {
		t.Skip("SKIPPED: there is no bash here, so nothing in the documentation was run")
	}
	binary := buildBinary(t)
	var pages []string
	for _, pattern := range []string{"command-line.md", "monitoring.md", "process-tests.md", "guides/*.md",
		"elements/*.md"} {
		found, err := fs.Glob(docs.Files, pattern)
		if err != nil {
			t.Fatal(err)
		}
		pages = append(pages, found...)
	}
	for _, name := range pages {
		t.Run(strings.TrimSuffix(name, ".md"), func(t *testing.T) {
			t.Parallel()
			text, err := fs.ReadFile(docs.Files, name)
			if err != nil {
				t.Fatal(err)
			}
			newPageRunner(t, binary).runPage(t, name, string(text))
		})
	}
}

// pageRunner executes one page in its own directory, against its own server.
type pageRunner struct {
	dir, scratch string            // scratch holds wrapper scripts and captured output
	addresses    *strings.Replacer // maps the documented addresses to the test server's
	environment  []string
}

func newPageRunner(t *testing.T, binary string) *pageRunner {
	api, management := startServer(t, binary)
	r := &pageRunner{
		dir:       t.TempDir(),
		scratch:   t.TempDir(),
		addresses: strings.NewReplacer("127.0.0.1:8080", api, "127.0.0.1:9600", management),
	}
	checkout, err := filepath.Abs("../..")
	if err != nil {
		t.Fatal(err)
	}
	r.write(t, r.scratch, "bin/tutti", fmt.Sprintf("#!/bin/sh\nexec '%s' \"$@\"\n", binary))
	// A Go workspace replaces the published module, so "go get" is skipped. test/install covers it.
	r.write(t, r.scratch, "go.work", fmt.Sprintf("go %s\nuse %q\nuse %q\n",
		strings.TrimPrefix(runtime.Version(), "go"), checkout, r.dir))
	r.write(t, r.scratch, "bin/go", fmt.Sprintf("#!/bin/sh\ncase \"$1 $2\" in \"mod init\") export GOWORK=off;; \"get "+
		"github.com/tutti-io/\"*) exit 0;; esac\nexec '%s' \"$@\"\n", goTool()))
	r.environment = append(os.Environ(), "PATH="+filepath.Join(r.scratch, "bin")+string(os.PathListSeparator)+
		os.Getenv("PATH"),
		"GOWORK="+filepath.Join(r.scratch, "go.work"), "CAMUNDA_REST_ADDRESS=http://"+api,
		"TUTTI_PROFILES="+filepath.Join(r.scratch, "profiles.json"),
		"PIP_NO_COMPILE=1", "PIP_DISABLE_PIP_VERSION_CHECK=1")
	return r
}

func goTool() string {
	path, err := exec.LookPath("go")
	if err != nil {
		return "go"
	}
	return path
}

func (r *pageRunner) write(t *testing.T, dir, name, text string) {
	t.Helper()
	name = filepath.Join(dir, filepath.FromSlash(name))
	if err := os.MkdirAll(filepath.Dir(name), 0o700); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(name, []byte(text), 0o700); err != nil {
		t.Fatal(err)
	}
}

var (
	pageBlock = regexp.MustCompile("(?ms)((?:^<!-- [^\n]+ -->\n)*)^```(\\w*)\n(.*?)^```$")
	pageNeeds = regexp.MustCompile(`<!-- needs: (.+?) -->`)
	pageMark  = regexp.MustCompile(`<!-- (file|not run|refused|another terminal|again until)(?:: (.+?))? -->`)
)

// expectedOutput is the documented output of a code block.
type expectedOutput struct {
	block int
	text  string
}

func (r *pageRunner) runPage(t *testing.T, name, page string) {
	t.Helper()
	if needs := pageNeeds.FindStringSubmatch(page); needs != nil {
		if testing.Short() {
			t.Skipf("SKIPPED for -short: this page builds programs with %s", needs[1])
		}
		for _, program := range strings.Fields(needs[1]) {
			if _, err := exec.LookPath(program); err != nil {
				t.Skipf("SKIPPED: %s is not on this machine, so nothing on this page was run", program)
			}
		}
	}
	script, prints := r.buildScript(t, page)
	if script == "" {
		return
	}
	ctx, cancel := context.WithTimeout(t.Context(), 5*time.Minute)
	defer cancel()
	shell := exec.CommandContext(ctx, "bash", "-c", script)
	shell.Dir, shell.Env = r.dir, r.environment
	err := shell.Run()
	if err != nil {
		t.Errorf("%v. What the page's blocks printed:", err)
		printed, _ := filepath.Glob(r.scratch + "/*.out")
		for _, name := range printed {
			text, _ := os.ReadFile(name)
			t.Errorf("%s: %s", filepath.Base(name), text)
		}
		return
	}
	for _, e := range prints {
		text, err := os.ReadFile(fmt.Sprintf("%s/%02d.out", r.scratch, e.block))
		if err != nil {
			t.Fatal(err)
		}
		if matchesOutput(string(text), e.text) {
			continue
		}
		if *writePages {
			page = strings.Replace(page, "```text\n"+e.text+"```",
				"```text\n"+trailingSpaces.ReplaceAllString(string(text), "\n")+"```", 1)
			r.write(t, "../../docs", name, page)
			continue
		}
		t.Errorf("documented output:\n%s\nactual output:\n%s\nupdate it with: go test -tags integration ./test/cli -write",
			e.text, text)
	}
}

var trailingSpaces = regexp.MustCompile(` +\n`)

// buildScript converts a page to one shell script, so that its blocks share variables.
func (r *pageRunner) buildScript(t *testing.T, page string) (string, []expectedOutput) {
	t.Helper()
	var out strings.Builder
	var prints []expectedOutput
	ran, waits := -1, false
	for i, block := range pageBlock.FindAllStringSubmatch(page, -1) {
		language, text, marks := block[2], r.addresses.Replace(block[3]), map[string]string{}
		for _, m := range pageMark.FindAllStringSubmatch(block[1], -1) {
			marks[m[1]] = m[2]
		}
		_, inBackground := marks["another terminal"]
		_, mustFail := marks["refused"]
		file := fmt.Sprintf("%s/%02d", r.scratch, i)
		switch {
		case marks["not run"] != "":
			continue
		case marks["file"] != "":
			r.write(t, r.scratch, fmt.Sprintf("%02d", i), text)
			_, _ = fmt.Fprintf(&out, "mkdir -p \"$(dirname '%s')\"; cp '%s' '%s'\n", marks["file"], file, marks["file"])
			continue
		case language == "text" && ran >= 0:
			prints = append(prints, expectedOutput{ran, text})
			if waits { // for the background command's output
				_, _ = fmt.Fprintf(&out, "until grep -qF '%s' '%s/%02d.out'; do test -n \"$(jobs -r)\"; sleep 0.05; done\n",
					strings.TrimSpace(text), r.scratch, ran)
			}
			continue
		case language == "xml":
			checkSnippetInModels(t, page, text)
			continue
		case language != "sh":
			t.Errorf("this block is neither run nor marked \"not run\" (see docs/docs.go):\n%s", text)
			continue
		case inBackground:
			r.write(t, r.scratch, fmt.Sprintf("%02d", i), text)
			_, _ = fmt.Fprintf(&out, "bash -e '%s' >'%s.out' 2>&1 &\n", file, file)
		case marks["again until"] != "": // poll while a background command makes progress
			_, _ = fmt.Fprintf(&out,
				"until { %s\n} >'%s.out' 2>&1 && grep -qF '%s' '%s.out'; do test -n \"$(jobs -r)\"; sleep 0.05; done\n",
				text, file, marks["again until"], file)
		case mustFail:
			_, _ = fmt.Fprintf(&out, "if { %s\n} >'%s.out' 2>&1; then echo 'expected a refusal' >>'%s.out'; exit 1; fi\n",
				text, file, file)
		default:
			_, _ = fmt.Fprintf(&out, "{ %s\n} >'%s.out' 2>&1\n", text, file)
		}
		ran, waits = i, inBackground
	}
	if out.Len() == 0 {
		return "", prints
	}
	// Background commands run in process groups that are killed on exit.
	return "set -emu\ntrap 'for job in $(jobs -p); do kill -- -$job 2>/dev/null || true; done; wait' EXIT\n" +
		out.String(), prints
}

var modelLink = regexp.MustCompile(`\]\((?:\.\./)?([\w/-]+\.bpmn)\)`)

// checkSnippetInModels fails the test unless a model linked from the page contains the XML snippet.
func checkSnippetInModels(t *testing.T, page, piece string) {
	t.Helper()
	for _, link := range modelLink.FindAllStringSubmatch(page, -1) {
		for _, dir := range []string{"elements/", "guides/"} {
			if model, err := fs.ReadFile(docs.Files, dir+link[1]); err == nil && matchesOutput(string(model), piece) {
				return
			}
		}
	}
	t.Errorf("none of the page's models has this:\n%s", piece)
}

// volatileOutput matches keys and relative times, which differ between runs.
var volatileOutput = regexp.MustCompile(`\b2251799\d{9}\b|\b\d+(ms|s|m|h) ago\b|\bin \d+h\b`)

// matchesOutput reports whether printed contains shown, collapsing whitespace and treating … as a wildcard.
func matchesOutput(printed, shown string) bool {
	normalize := func(text string) string {
		return strings.Join(strings.Fields(volatileOutput.ReplaceAllString(text, "#")), " ")
	}
	var pattern strings.Builder
	for i, part := range strings.Split(normalize(shown), "…") {
		if i > 0 {
			pattern.WriteString(".*?")
		}
		pattern.WriteString(regexp.QuoteMeta(part))
	}
	return regexp.MustCompile(pattern.String()).MatchString(normalize(printed))
}
