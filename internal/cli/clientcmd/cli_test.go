package clientcmd

import (
	"bytes"
	"cmp"
	"fmt"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/datadriven"
	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/tutti-io/tutti/internal/cli/transfer"
	"github.com/tutti-io/tutti/tuttitest"
)

// TestTranscripts runs the command lines in testdata and compares their output. Keys are numbered in order of
// appearance: a key printed as <3> can be passed to later commands as $3. Use -rewrite to update the files.
func TestTranscripts(t *testing.T) {
	t.Chdir("../../../examples")
	datadriven.Walk(t, "../internal/cli/clientcmd/testdata", func(t *testing.T, path string) {
		if filepath.Ext(path) != ".txt" {
			return
		}
		c := tuttitest.New(t, tuttitest.At(time.Date(2026, 5, 6, 7, 8, 9, 0, time.UTC)))
		c.SetSecret("TOKEN", "hunter2")
		server := httptest.NewServer(c.Handler())
		defer server.Close()
		other := httptest.NewServer(tuttitest.New(t).Handler())
		defer other.Close()
		p := &testShell{
			cluster:  c,
			address:  server.URL,
			other:    other.URL,
			profiles: filepath.Join(t.TempDir(), "profiles.json"),
		}
		datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
			switch d.Cmd {
			case "wait":
				after, err := time.ParseDuration(d.CmdArgs[0].Key)
				if err != nil {
					d.Fatalf(t, "%v", err)
				}
				c.Advance(after)
				return ""
			case "type":
				c.WaitIdle()
				return p.run(t, strings.TrimSpace(d.Input))
			}
			d.Fatalf(t, "expected type or wait, found %q", d.Cmd)
			return ""
		})
	})
}

// testShell runs tutti command lines in-process and normalizes their output.
type testShell struct {
	cluster  *tuttitest.Cluster
	address  string
	other    string // the address of a second cluster
	profiles string // path of the profiles file
	keys     []string

	terminalInput string // if set, the streams are a terminal with this input
}

// Transcripts use these placeholders for the test servers' addresses.
const (
	targetAddress = "http://127.0.0.1:8080"
	sourceAddress = "http://old.example.com"
)

func (p *testShell) environment(name string) (string, bool) {
	value, ok := map[string]string{"CAMUNDA_REST_ADDRESS": p.address, "TUTTI_PROFILES": p.profiles}[name]
	return value, ok
}

var (
	keyPattern      = regexp.MustCompile(`\b2251\d{12}\b( {2,})?`)
	keyReference    = regexp.MustCompile(`\$(\d+)`)
	durationPattern = regexp.MustCompile(`(passed in |"durationNanos": )[\d.]+m?s?`)
	trailingSpaces  = regexp.MustCompile(` +\n`)
)

func (p *testShell) run(t *testing.T, line string) string {
	positional := splitArgs(keyReference.ReplaceAllStringFunc(line, func(number string) string {
		var n int
		if _, err := fmt.Sscanf(number, "$%d", &n); err != nil || n < 1 || n > len(p.keys) {
			return number // not a valid key, so the command fails
		}
		return p.keys[n-1]
	}))
	for i := range positional {
		positional[i] = strings.NewReplacer(targetAddress, p.address, sourceAddress, p.other).Replace(positional[i])
	}
	program := &cobra.Command{Use: "tutti", SilenceUsage: true, SilenceErrors: true}
	now := time.Now
	if p.cluster != nil {
		now = p.cluster.Now
	}
	addTo(program, system{now, p.environment, func(any) bool { return p.terminalInput != "" }})
	var out bytes.Buffer
	program.SetArgs(positional[1:])
	program.SetOut(&out)
	program.SetErr(&out)
	program.SetIn(strings.NewReader(cmp.Or(p.terminalInput, `{"from": "the standard input"}`)))
	if err := program.ExecuteContext(t.Context()); err != nil {
		fmt.Fprintf(&out, "tutti: %v\n[status %d]\n", err, ExitStatus(err))
	}
	// Preserve column alignment.
	text := strings.ReplaceAll(out.String(), p.address+"  ",
		targetAddress+strings.Repeat(" ", 2+len(p.address)-len(targetAddress)))
	text = strings.NewReplacer(p.address, targetAddress, p.other, sourceAddress).Replace(text)
	text = keyPattern.ReplaceAllStringFunc(text, func(found string) string {
		key := strings.TrimSpace(found)
		n := slices.Index(p.keys, key) + 1
		if n == 0 {
			p.keys = append(p.keys, key)
			n = len(p.keys)
		}
		if found == key {
			return fmt.Sprintf("<%d>", n)
		}
		return fmt.Sprintf("%-*s", len(found), fmt.Sprintf("<%d>", n)) // preserve column alignment
	})
	return trailingSpaces.ReplaceAllString(durationPattern.ReplaceAllString(text, "${1}…"), "\n")
}

// splitArgs splits a line at spaces outside single quotes.
func splitArgs(line string) (positional []string) {
	var word strings.Builder
	quoted, open := false, false
	for _, r := range line + " " {
		switch {
		case r == '\'':
			quoted, open = !quoted, true
		case r == ' ' && !quoted:
			if open {
				positional = append(positional, word.String())
			}
			word.Reset()
			open = false
		default:
			word.WriteRune(r)
			open = true
		}
	}
	return positional
}

func TestInitCreatesPassingTests(t *testing.T) {
	t.Chdir(t.TempDir())
	p := &testShell{address: targetAddress, other: sourceAddress}
	if output := p.run(t, "tutti init first"); !strings.Contains(output, "cd first") {
		t.Errorf("unexpected output:\n%s", output)
	}
	if output := p.run(t, "tutti test first"); !strings.Contains(output, "3 tests passed") {
		t.Errorf("unexpected output:\n%s", output)
	}
}

func TestDocsMatchExampleTestFile(t *testing.T) {
	page, err := os.ReadFile("../../../docs/process-tests.md")
	if err != nil {
		t.Fatal(err)
	}
	example, err := os.ReadFile("../../../examples/order.test.yaml")
	if err != nil || !strings.Contains(string(page), "```yaml\n"+string(example)+"```") {
		t.Errorf("docs/process-tests.md differs from examples/order.test.yaml: copy the file there (%v)", err)
	}
}

func TestOutputStripsEscapeSequences(t *testing.T) {
	var output bytes.Buffer
	s := &session{errOut: &output, out: &output}
	s.logf("%s", "a\tb\n\x1b]0;mine\x07")
	s.printImportItem(transfer.Item{Kind: "process", ID: "\x1b[2Jorder"})
	if want := "a\tb\n ]0;mine \ncopied   process  [2Jorder\n"; output.String() != want {
		t.Errorf("%q, want %q", output.String(), want)
	}
}

func TestFindModelsSkipsHiddenFiles(t *testing.T) {
	dir := t.TempDir()
	for _, name := range []string{"a.bpmn", "b/c.dmn", "b/notes.txt", ".git/d.bpmn", "b/._c.dmn"} {
		if err := os.MkdirAll(filepath.Dir(filepath.Join(dir, name)), 0o700); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(filepath.Join(dir, name), nil, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	found, err := findModels(dir)
	if want := []string{filepath.Join(dir, "a.bpmn"), filepath.Join(dir, "b", "c.dmn")}; err != nil ||
		strings.Join(found, " ") != strings.Join(want, " ") {
		t.Errorf("%v, %v, want %v", found, err, want)
	}
	if _, err := findModels(filepath.Join(dir, ".git", "..", "b", "..", "..", filepath.Base(dir), "b")); err != nil {
		t.Error(err)
	}
}

func TestCommandsAndFlagsAreDocumented(t *testing.T) {
	page, err := os.ReadFile("../../../docs/command-line.md")
	if err != nil {
		t.Fatal(err)
	}
	for _, v := range allCommands() {
		name, _, _ := strings.Cut(v.use, " ")
		if !strings.Contains(string(page), "`tutti "+name) {
			t.Errorf("docs/command-line.md does not mention tutti %s", name)
		}
		v.cobraCommand(system{}).Flags().VisitAll(func(f *pflag.Flag) {
			if f.Usage == "" {
				t.Errorf("tutti %s --%s has no help text", name, f.Name)
			}
		})
	}
}
