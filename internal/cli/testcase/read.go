package testcase

import (
	"bytes"
	"fmt"
	"io"
	"os"
	"time"

	"go.yaml.in/yaml/v3"
)

// File is a parsed test file.
type File struct {
	Path   string
	Models []string // files and directories to deploy, relative to the test file; empty means its directory
	Cases  []Case
}

// Case is one test.
type Case struct {
	Name  string
	Line  int
	clock time.Time // initial time; zero means now
	steps []step
}

// step is one action or assertion of a test.
type step struct {
	line int
	name string
	do   func(*execution)
}

const maxFileBytes = 8 << 20

// Read parses a test file. The error lists all problems in it.
func Read(path string) (*File, error) {
	f, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	text, err := io.ReadAll(io.LimitReader(f, maxFileBytes+1))
	if err != nil {
		return nil, err
	}
	if len(text) > maxFileBytes {
		return nil, fmt.Errorf("%s: expected a file of at most %d bytes, found more", path, maxFileBytes)
	}
	return parse(path, text)
}

// HasTestCases reports whether JSON text looks like a Camunda Process Test file.
func HasTestCases(text []byte) bool { return bytes.Contains(text, []byte(`"testCases"`)) }

func parse(path string, text []byte) (*File, error) {
	var document yaml.Node
	if err := yaml.Unmarshal(text, &document); err != nil {
		if bytes.Contains(text, []byte("\n\t")) {
			return nil, fmt.Errorf("%s: %w: indent YAML with spaces, not tabs", path, err)
		}
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	r := &reader{path: path, budget: maxValues}
	f := &File{Path: path}
	if len(document.Content) == 0 {
		return nil, fmt.Errorf("%s: expected tests, found an empty file", path)
	}
	o := r.object(document.Content[0], "the file")
	if o.has("testCases") {
		f.Cases = readCamundaCases(o)
	} else {
		readYAMLFormat(o, f)
	}
	if len(r.problems) == 0 && len(f.Cases) == 0 {
		r.errorf(document.Content[0], "expected tests, found none")
	}
	return f, r.err()
}

// readYAMLFormat parses Tutti's own test format into f.
func readYAMLFormat(o *object, f *File) {
	f.Models = o.strings("models")
	sharedMocks := readMocks(o)
	for _, node := range o.items("tests", true) {
		item := o.r.object(node, "a test")
		c := Case{Name: item.requiredString("name"), Line: node.Line, clock: item.time("clock")}
		c.steps = append(append(c.steps, sharedMocks...), readMocks(item)...)
		for _, node := range item.items("steps", true) {
			c.steps = append(c.steps, readStep(o.r, node))
		}
		item.rejectUnknownFields()
		f.Cases = append(f.Cases, c)
	}
	o.rejectUnknownFields()
}

// readStep parses a step, which is identified by its keyword.
func readStep(r *reader, node *yaml.Node) step {
	o := r.object(node, "a step")
	for _, v := range stepReaders {
		if o.has(v.name) {
			o.description = v.name
			s := step{node.Line, v.name, v.read(o)}
			o.rejectUnknownFields()
			return s
		}
	}
	names := ""
	for _, v := range stepReaders {
		names += ", " + v.name
	}
	r.errorf(node, "expected a step with one of %s; found %s", names[2:], o.describeKeys())
	return step{}
}
