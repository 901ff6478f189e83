package clientcmd

import (
	"bytes"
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

// TestSessionsAtAPrompt reads what somebody types and what comes back from the files of testdata, and compares. Keys are numbered in the order
// in which they show up: where the output says <3>, what is typed afterwards may say $3. go test ./internal/cli/clientcmd -rewrite writes the files anew.
func TestSessionsAtAPrompt(t *testing.T) {
	t.Chdir("../../../examples") // the models are there
	datadriven.Walk(t, "../internal/cli/clientcmd/testdata", func(t *testing.T, path string) {
		if filepath.Ext(path) != ".txt" {
			return // a model
		}
		c := tuttitest.New(t, tuttitest.At(time.Date(2026, 5, 6, 7, 8, 9, 0, time.UTC)))
		server := httptest.NewServer(c.Handler())
		defer server.Close()
		other := httptest.NewServer(tuttitest.New(t).Handler())
		defer other.Close()
		p := &prompt{cluster: c, address: server.URL, other: other.URL, profiles: filepath.Join(t.TempDir(), "profiles.json")}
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

// prompt is a shell that knows one program.
type prompt struct {
	cluster  *tuttitest.Cluster
	address  string
	other    string // the address of a second cluster
	profiles string // the file with them
	keys     []string
}

// The addresses that the texts have in the place of the servers'.
const (
	here  = "http://127.0.0.1:8080"
	there = "http://old.example.com"
)

func (p *prompt) environment(name string) (string, bool) {
	value, ok := map[string]string{"CAMUNDA_REST_ADDRESS": p.address, "TUTTI_PROFILES": p.profiles}[name]
	return value, ok
}

var (
	aKey    = regexp.MustCompile(`\b2251\d{12}\b( {2,})?`)
	aNumber = regexp.MustCompile(`\$(\d+)`)
	aWhile  = regexp.MustCompile(`(passed in |"took": )[\d.]+m?s?`)
	blanks  = regexp.MustCompile(` +\n`)
)

func (p *prompt) run(t *testing.T, line string) string {
	words := split(aNumber.ReplaceAllStringFunc(line, func(number string) string {
		var n int
		if _, err := fmt.Sscanf(number, "$%d", &n); err != nil || n < 1 || n > len(p.keys) {
			return number // which no command takes for a key
		}
		return p.keys[n-1]
	}))
	for i := range words {
		words[i] = strings.NewReplacer(here, p.address, there, p.other).Replace(words[i])
	}
	program := &cobra.Command{Use: "tutti", SilenceUsage: true, SilenceErrors: true}
	now := time.Now
	if p.cluster != nil {
		now = p.cluster.Now
	}
	addTo(program, world{now, p.environment})
	var out bytes.Buffer
	program.SetArgs(words[1:])
	program.SetOut(&out)
	program.SetErr(&out)
	program.SetIn(strings.NewReader(`{"from": "the standard input"}`))
	if err := program.ExecuteContext(t.Context()); err != nil {
		fmt.Fprintf(&out, "tutti: %v\n[status %d]\n", err, ExitStatus(err))
	}
	text := strings.ReplaceAll(out.String(), p.address+"  ", here+strings.Repeat(" ", 2+len(p.address)-len(here))) // tables keep their shape
	text = strings.NewReplacer(p.address, here, p.other, there).Replace(text)
	text = aKey.ReplaceAllStringFunc(text, func(found string) string {
		key := strings.TrimSpace(found)
		n := slices.Index(p.keys, key) + 1
		if n == 0 {
			p.keys = append(p.keys, key)
			n = len(p.keys)
		}
		if found == key {
			return fmt.Sprintf("<%d>", n)
		}
		return fmt.Sprintf("%-*s", len(found), fmt.Sprintf("<%d>", n)) // as above
	})
	return blanks.ReplaceAllString(aWhile.ReplaceAllString(text, "${1}…"), "\n")
}

// split takes a line apart as a shell does: at blanks that stand in no quotes.
func split(line string) (words []string) {
	var word strings.Builder
	quoted, open := false, false
	for _, r := range line + " " {
		switch {
		case r == '\'':
			quoted, open = !quoted, true
		case r == ' ' && !quoted:
			if open {
				words = append(words, word.String())
			}
			word.Reset()
			open = false
		default:
			word.WriteRune(r)
			open = true
		}
	}
	return words
}

// TestAFolderToBeginWith makes one, and runs the tests that it has.
func TestAFolderToBeginWith(t *testing.T) {
	t.Chdir(t.TempDir())
	p := &prompt{address: here, other: there}
	if said := p.run(t, "tutti init first"); !strings.Contains(said, "cd first") {
		t.Errorf("it said\n%s", said)
	}
	if said := p.run(t, "tutti test first"); !strings.Contains(said, "3 tests passed") {
		t.Errorf("it said\n%s", said)
	}
}

// TestThePageShowsTheExample holds the page against the file that it shows.
func TestThePageShowsTheExample(t *testing.T) {
	page, err := os.ReadFile("../../../docs/process-tests.md")
	if err != nil {
		t.Fatal(err)
	}
	example, err := os.ReadFile("../../../examples/order.test.yaml")
	if err != nil || !strings.Contains(string(page), "```yaml\n"+string(example)+"```") {
		t.Errorf("docs/process-tests.md shows another text than examples/order.test.yaml: copy the file there (%v)", err)
	}
}

// TestTextsThatCommandATerminal are shown without what does.
func TestTextsThatCommandATerminal(t *testing.T) {
	var told bytes.Buffer
	s := &session{aside: &told, out: &told}
	s.say("%s", "a\tb\n\x1b]0;mine\x07")
	s.tellItem(transfer.Item{Kind: "process", ID: "\x1b[2Jorder"})
	if want := "a\tb\n ]0;mine \ncopied   process  [2Jorder\n"; told.String() != want {
		t.Errorf("%q, want %q", told.String(), want)
	}
}

func TestModelsInFolders(t *testing.T) {
	folder := t.TempDir()
	for _, name := range []string{"a.bpmn", "b/c.dmn", "b/notes.txt", ".git/d.bpmn", "b/._c.dmn"} {
		if err := os.MkdirAll(filepath.Dir(filepath.Join(folder, name)), 0o700); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(filepath.Join(folder, name), nil, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	found, err := modelsAt(folder)
	if want := []string{filepath.Join(folder, "a.bpmn"), filepath.Join(folder, "b", "c.dmn")}; err != nil || strings.Join(found, " ") != strings.Join(want, " ") {
		t.Errorf("%v, %v, want %v", found, err, want)
	}
	if _, err := modelsAt(filepath.Join(folder, ".git", "..", "b", "..", "..", filepath.Base(folder), "b")); err != nil {
		t.Error(err)
	}
}

// TestThePageListsEveryCommand looks for each command, and in its own help for an explanation of every flag.
func TestThePageListsEveryCommand(t *testing.T) {
	page, err := os.ReadFile("../../../docs/command-line.md")
	if err != nil {
		t.Fatal(err)
	}
	for _, v := range verbs() {
		name, _, _ := strings.Cut(v.use, " ")
		if !strings.Contains(string(page), "`tutti "+name) {
			t.Errorf("docs/command-line.md does not tell of tutti %s", name)
		}
		v.command(world{}).Flags().VisitAll(func(f *pflag.Flag) {
			if f.Usage == "" {
				t.Errorf("tutti %s --%s: nothing says what it does", name, f.Name)
			}
		})
	}
}
