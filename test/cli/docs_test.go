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

// writePages puts into the pages what their commands print, where they say something else.
var writePages = flag.Bool("write", false, "write what the documentation's commands print into its pages")

// Each page of the guides and of the elements, and those of the command line, of process tests and of monitoring, is run from its top to its end, as a reader would: in an empty folder, with a server of its own.
// docs/docs.go tells how the blocks of a page are marked.
func TestDocumentationExamples(t *testing.T) {
	if _, err := exec.LookPath("bash"); err != nil {
		t.Skip("SKIPPED: there is no bash here, so nothing in the documentation was run")
	}
	binary := buildBinary(t)
	var pages []string
	for _, pattern := range []string{"command-line.md", "monitoring.md", "process-tests.md", "guides/*.md", "elements/*.md"} {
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
			newReader(t, binary).follow(t, name, string(text))
		})
	}
}

// A reader is somebody with a folder, a server, and a page.
type reader struct {
	folder, notes string            // notes: what the shell printed, out of the reader's way
	addresses     *strings.Replacer // those of the pages, by those of this reader's server
	environment   []string
}

func newReader(t *testing.T, binary string) *reader {
	api, management := startServer(t, binary)
	r := &reader{folder: t.TempDir(), notes: t.TempDir(), addresses: strings.NewReplacer("127.0.0.1:8080", api, "127.0.0.1:9600", management)}
	checkout, err := filepath.Abs("../..")
	if err != nil {
		t.Fatal(err)
	}
	r.write(t, r.notes, "bin/tutti", fmt.Sprintf("#!/bin/sh\nexec '%s' \"$@\"\n", binary))
	// A workspace takes the place of a published version, which test/install tries: there "go get" has nothing to do.
	r.write(t, r.notes, "go.work", fmt.Sprintf("go %s\nuse %q\nuse %q\n", strings.TrimPrefix(runtime.Version(), "go"), checkout, r.folder))
	r.write(t, r.notes, "bin/go", fmt.Sprintf("#!/bin/sh\ncase \"$1 $2\" in \"mod init\") export GOWORK=off;; \"get github.com/tutti-io/\"*) exit 0;; esac\nexec '%s' \"$@\"\n", goTool()))
	r.environment = append(os.Environ(), "PATH="+filepath.Join(r.notes, "bin")+string(os.PathListSeparator)+os.Getenv("PATH"),
		"GOWORK="+filepath.Join(r.notes, "go.work"), "CAMUNDA_REST_ADDRESS=http://"+api, "TUTTI_PROFILES="+filepath.Join(r.notes, "profiles.json"),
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

func (r *reader) write(t *testing.T, folder, name, text string) {
	t.Helper()
	name = filepath.Join(folder, filepath.FromSlash(name))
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

// An expected is what a page says that a block prints.
type expected struct {
	block int
	text  string
}

func (r *reader) follow(t *testing.T, name, page string) {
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
	script, prints := r.script(t, page)
	if script == "" {
		return
	}
	ctx, cancel := context.WithTimeout(t.Context(), 5*time.Minute)
	defer cancel()
	shell := exec.CommandContext(ctx, "bash", "-c", script)
	shell.Dir, shell.Env = r.folder, r.environment
	err := shell.Run()
	if err != nil {
		t.Errorf("%v. What the page's blocks printed:", err)
		printed, _ := filepath.Glob(r.notes + "/*.out")
		for _, name := range printed {
			text, _ := os.ReadFile(name)
			t.Errorf("%s: %s", filepath.Base(name), text)
		}
		return
	}
	for _, e := range prints {
		text, err := os.ReadFile(fmt.Sprintf("%s/%02d.out", r.notes, e.block))
		if err != nil {
			t.Fatal(err)
		}
		if says(string(text), e.text) {
			continue
		}
		if *writePages {
			page = strings.Replace(page, "```text\n"+e.text+"```", "```text\n"+blanks.ReplaceAllString(string(text), "\n")+"```", 1)
			r.write(t, "../../docs", name, page)
			continue
		}
		t.Errorf("the page says that this is printed:\n%s\nand it was:\n%s\ngo test -tags integration ./test/cli -write puts it there", e.text, text)
	}
}

var blanks = regexp.MustCompile(` +\n`)

// script makes one program for the shell of a page, so that what one block sets is there in the next.
func (r *reader) script(t *testing.T, page string) (string, []expected) {
	t.Helper()
	var out strings.Builder
	var prints []expected
	ran, waits := -1, false
	for i, block := range pageBlock.FindAllStringSubmatch(page, -1) {
		language, text, marks := block[2], r.addresses.Replace(block[3]), map[string]string{}
		for _, m := range pageMark.FindAllStringSubmatch(block[1], -1) {
			marks[m[1]] = m[2]
		}
		_, beside := marks["another terminal"]
		_, refused := marks["refused"]
		file := fmt.Sprintf("%s/%02d", r.notes, i)
		switch {
		case marks["not run"] != "":
			continue
		case marks["file"] != "":
			r.write(t, r.notes, fmt.Sprintf("%02d", i), text)
			_, _ = fmt.Fprintf(&out, "mkdir -p \"$(dirname '%s')\"; cp '%s' '%s'\n", marks["file"], file, marks["file"])
			continue
		case language == "text" && ran >= 0:
			prints = append(prints, expected{ran, text})
			if waits { // for what the other terminal says
				_, _ = fmt.Fprintf(&out, "until grep -qF '%s' '%s/%02d.out'; do test -n \"$(jobs -r)\"; sleep 0.05; done\n", strings.TrimSpace(text), r.notes, ran)
			}
			continue
		case language == "xml":
			inModels(t, page, text)
			continue
		case language != "sh":
			t.Errorf("this block is not run, and does not say why not, in a comment above it (docs/docs.go):\n%s", text)
			continue
		case beside:
			r.write(t, r.notes, fmt.Sprintf("%02d", i), text)
			_, _ = fmt.Fprintf(&out, "bash -e '%s' >'%s.out' 2>&1 &\n", file, file)
		case marks["again until"] != "": // a reader looks again while somebody else is at work
			_, _ = fmt.Fprintf(&out, "until { %s\n} >'%s.out' 2>&1 && grep -qF '%s' '%s.out'; do test -n \"$(jobs -r)\"; sleep 0.05; done\n", text, file, marks["again until"], file)
		case refused:
			_, _ = fmt.Fprintf(&out, "if { %s\n} >'%s.out' 2>&1; then echo 'expected a refusal' >>'%s.out'; exit 1; fi\n", text, file, file)
		default:
			_, _ = fmt.Fprintf(&out, "{ %s\n} >'%s.out' 2>&1\n", text, file)
		}
		ran, waits = i, beside
	}
	if out.Len() == 0 {
		return "", prints
	}
	// Other terminals are groups of processes, which end with the page.
	return "set -emu\ntrap 'for job in $(jobs -p); do kill -- -$job 2>/dev/null || true; done; wait' EXIT\n" + out.String(), prints
}

var modelLink = regexp.MustCompile(`\]\((?:\.\./)?([\w/-]+\.bpmn)\)`)

// inModels looks for a piece of XML in the models that a page shows.
func inModels(t *testing.T, page, piece string) {
	t.Helper()
	for _, link := range modelLink.FindAllStringSubmatch(page, -1) {
		for _, folder := range []string{"elements/", "guides/"} {
			if model, err := fs.ReadFile(docs.Files, folder+link[1]); err == nil && says(string(model), piece) {
				return
			}
		}
	}
	t.Errorf("none of the page's models has this:\n%s", piece)
}

// changing is what is another one each time: keys, and how long something has been.
var changing = regexp.MustCompile(`\b2251799\d{9}\b|\b\d+(ms|s|m|h) ago\b|\bin \d+h\b`)

// says compares what was printed with what a page shows of it. Blanks count as one, and … stands for anything.
func says(printed, shown string) bool {
	same := func(text string) string {
		return strings.Join(strings.Fields(changing.ReplaceAllString(text, "#")), " ")
	}
	var pattern strings.Builder
	for i, part := range strings.Split(same(shown), "…") {
		if i > 0 {
			pattern.WriteString(".*?")
		}
		pattern.WriteString(regexp.QuoteMeta(part))
	}
	return regexp.MustCompile(pattern.String()).MatchString(same(printed))
}
