package testcase

import (
	"bytes"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"
)

var models = []string{"../../../tuttitest/testdata/order.bpmn", "../../../tuttitest/testdata/support.bpmn",
	"../../../client/testdata/discount.dmn"}

func runFile(t *testing.T, f *File, models []string) (all []Result) {
	t.Helper()
	if err := Run(t.Context(), f, models, func(string) bool { return true },
		func(r Result) { all = append(all, r) }); err != nil {
		t.Fatal(err)
	}
	return all
}

func TestPassingFilesInBothFormats(t *testing.T) {
	paths, err := filepath.Glob("testdata/*.*")
	if err != nil || len(paths) < 4 {
		t.Fatalf("%v, %v", paths, err)
	}
	for _, path := range paths {
		if filepath.Ext(path) == ".txt" {
			continue
		}
		f, err := Read(path)
		if err != nil {
			t.Error(err)
			continue
		}
		deployed := models
		if f.Models != nil {
			deployed = nil
			for _, model := range f.Models {
				deployed = append(deployed, filepath.Join(filepath.Dir(path), model))
			}
		}
		for _, r := range runFile(t, f, deployed) {
			if len(r.Failures) > 0 {
				t.Errorf("%s\n%s", r.Name, r.Text())
			}
		}
	}
}

// TestFailureMessages checks the output for failing tests and invalid files. Use -rewrite to update it.
func TestFailureMessages(t *testing.T) {
	key := regexp.MustCompile(`\b2251\d{12}\b`)
	datadriven.RunTest(t, "testdata/failures.txt", func(t *testing.T, d *datadriven.TestData) string {
		f, err := parse("file", []byte(d.Input))
		if err != nil {
			return err.Error()
		}
		var b strings.Builder
		for _, r := range runFile(t, f, models) {
			b.WriteString(r.Name + "\n" + r.Text())
		}
		return key.ReplaceAllString(b.String(), "<key>")
	})
}

func TestWriteJUnit(t *testing.T) {
	var b bytes.Buffer
	err := WriteJUnit(&b, []Result{
		{File: "a", Name: "good"},
		{File: "a", Name: "b & c", Failures: []Failure{{"a:3", "expect", "1 < 2\nmore"}}},
		{File: "b", Name: "good"},
	})
	if err != nil {
		t.Fatal(err)
	}
	for _, part := range []string{`<testsuite name="a" tests="2" failures="1"`, `name="b &amp; c"`, `message="1 &lt; 2"`,
		`<testsuite name="b" tests="1" failures="0"`} {
		if !strings.Contains(b.String(), part) {
			t.Errorf("there is no %s in\n%s", part, b.String())
		}
	}
}

func TestDeploymentFailureIsReportedOnce(t *testing.T) {
	model := filepath.Join(t.TempDir(), "a.bpmn")
	if err := os.WriteFile(model, []byte("<a/>"), 0o600); err != nil {
		t.Fatal(err)
	}
	f, err := parse("file", []byte("tests: [{name: a, steps: [{start: a}]}, {name: b, steps: [{start: a}]}]"))
	if err != nil {
		t.Fatal(err)
	}
	for _, path := range []string{model, model + ".not"} {
		if all := runFile(t, f, []string{path}); len(all) != 1 || !strings.Contains(all[0].Text(), "a.bpmn") {
			t.Errorf("%v, want one result that names the file", all)
		}
	}
}

func TestExampleOutputMustBeObject(t *testing.T) {
	m := &modelSet{elements: map[string]string{}, examples: map[elementRef]string{}}
	m.index("a.bpmn",
		[]byte(`<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" id="d" targetNamespace="n">
<process id="p" isExecutable="true"><startEvent id="s"><extensionElements><zeebe:properties><zeebe:property name="camundaModeler:exampleOutputJson" value="[1]"/></zeebe:properties></extensionElements></startEvent></process></definitions>`))
	if _, err := m.example("p", "s"); err == nil ||
		!strings.Contains(err.Error(), `expected the example data of s to be a JSON object, found "[1]"`) {
		t.Errorf("%v", err)
	}
	if example, err := m.example("p", "other"); example != nil || err != nil {
		t.Errorf("%v, %v of an element without one", example, err)
	}
}

func TestFileWithTooManyValuesIsRejected(t *testing.T) {
	list := strings.Repeat("1,", maxValues)
	if _, err := parse("file", []byte("tests: [{name: a, steps: [{start: a, variables: {list: ["+list+
		"]}}, {start: a, variables: {b: 1}}]}]")); err == nil ||
		!strings.Contains(err.Error(), "expected at most 100000 values") {
		t.Errorf("%v", err)
	}
}

func FuzzParse(f *testing.F) {
	for _, path := range []string{"testdata/order.test.yaml", "testdata/cases.json"} {
		text, err := os.ReadFile(path)
		if err != nil {
			f.Fatal(err)
		}
		f.Add(text)
	}
	f.Add([]byte("a: &a [*a]\nworkers: {x: *a}"))
	f.Add([]byte("tests: [{steps: [{expect: {incident: {}}}, {start: {}}]}]"))
	f.Fuzz(func(t *testing.T, text []byte) {
		if file, err := parse("file", text); err == nil && len(file.Cases) == 0 {
			t.Error("a file without tests was accepted")
		}
	})
}
