package testcase

import (
	"bytes"
	"fmt"
	"io"
	"os"
	"time"

	"go.yaml.in/yaml/v3"
)

// File is a file with tests.
type File struct {
	Path   string
	Models []string // files and folders to deploy, as the file names them; none: those that lie beside it
	Cases  []Case
}

// Case is one test.
type Case struct {
	Name  string
	Line  int
	clock time.Time // where it begins; zero: now
	steps []step
}

// step is one thing that a test does, or expects.
type step struct {
	line int
	name string
	do   func(*play)
}

// greatest is how large a file may be, in bytes.
const greatest = 8 << 20

// Read reads a file. The error tells all that is wrong in it.
func Read(path string) (*File, error) {
	f, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	text, err := io.ReadAll(io.LimitReader(f, greatest+1))
	if err != nil {
		return nil, err
	}
	if len(text) > greatest {
		return nil, fmt.Errorf("%s: expected a file of at most %d bytes, found more", path, greatest)
	}
	return parse(path, text)
}

// Holds tells whether a text of JSON has test cases in it, as other files beside them have not.
func Holds(text []byte) bool { return bytes.Contains(text, []byte(`"testCases"`)) }

func parse(path string, text []byte) (*File, error) {
	var document yaml.Node
	if err := yaml.Unmarshal(text, &document); err != nil {
		if bytes.Contains(text, []byte("\n\t")) {
			return nil, fmt.Errorf("%s: %w: lines begin with blanks in YAML, not with tabs", path, err)
		}
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	r := &reader{path: path, budget: mostValues}
	f := &File{Path: path}
	if len(document.Content) == 0 {
		return nil, fmt.Errorf("%s: expected tests, found an empty file", path)
	}
	o := r.object(document.Content[0], "the file")
	if o.has("testCases") {
		f.Cases = testCases(o)
	} else {
		ownForm(o, f)
	}
	if len(r.problems) == 0 && len(f.Cases) == 0 {
		r.problem(document.Content[0], "expected tests, found none")
	}
	return f, r.all()
}

// ownForm reads a file in the form that is short to write.
func ownForm(o *object, f *File) {
	f.Models = o.texts("models")
	everywhere := standIns(o)
	for _, node := range o.items("tests", true) {
		one := o.r.object(node, "a test")
		c := Case{Name: one.need("name"), Line: node.Line, clock: one.time("clock")}
		c.steps = append(append(c.steps, everywhere...), standIns(one)...)
		for _, node := range one.items("steps", true) {
			c.steps = append(c.steps, readStep(o.r, node))
		}
		one.end()
		f.Cases = append(f.Cases, c)
	}
	o.end()
}

// readStep reads a step: a verb with what it is done to, and what belongs to it.
func readStep(r *reader, node *yaml.Node) step {
	o := r.object(node, "a step")
	for _, v := range verbs {
		if o.has(v.name) {
			o.what = v.name
			s := step{node.Line, v.name, v.read(o)}
			o.end()
			return s
		}
	}
	names := ""
	for _, v := range verbs {
		names += ", " + v.name
	}
	r.problem(node, "expected a step with one of %s; found %s", names[2:], o.keys())
	return step{}
}
