package clients

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/client"
	"github.com/tutti-io/tutti/tuttitest"
)

// models is where the public models lie, unless TUTTI_MODELS names another folder. `make models` fetches them.
const models = "../../../shared/conformance/models"

// TestPublicModels takes models that others drew, as they are and made ready to run, and wants the verdict of the model library that the
// original's Java client has: it is the part of the original's own checks that is published. What it takes and we refuse must be
// of the kinds that the original refuses later, or that docs/behaviour.md lists as stricter; the other way round likewise.
func TestPublicModels(t *testing.T) {
	need(t, "java", "mvn")
	files, forms := publicModels(t)
	folder := t.TempDir()
	ours := map[string]error{}
	add := func(name string, data []byte) {
		if err := os.WriteFile(filepath.Join(folder, name), data, 0o644); err != nil {
			t.Fatal(err)
		}
		_, ours[name] = bpmn.Parse(name, data, bpmn.Options{})
	}
	for name, data := range files {
		add("drawn "+name, data)
		if text, err := ready(data); err == nil {
			add("ready "+name, []byte(text))
		}
	}
	accepted := map[string]int{}
	for name, theirs := range verdicts(t, folder) {
		how, _, _ := strings.Cut(name, " ")
		switch err := ours[name]; {
		case err == nil && theirs == "":
			accepted[how]++
		case err == nil && !slices.ContainsFunc(lenient, func(s string) bool { return strings.Contains(theirs, s) }):
			t.Errorf("%s is accepted, but: %s", name, theirs)
		case err == nil:
			accepted[how+", by us only"]++
		case theirs == "" && !slices.ContainsFunc(strict, func(s string) bool { return strings.Contains(err.Error(), s) }):
			t.Errorf("%s is refused: %v", name, err)
		case theirs == "":
			accepted[how+", by the library only"]++
		}
	}
	t.Logf("%d models; accepted: %v", len(files), accepted)
	became := map[string]int{}
	for _, name := range slices.Sorted(maps.Keys(ours)) {
		if strings.HasPrefix(name, "ready ") && ours[name] == nil {
			data, err := os.ReadFile(filepath.Join(folder, name))
			if err != nil {
				t.Fatal(err)
			}
			t.Run(name, func(t *testing.T) { became[live(t, data, forms)]++ })
		}
	}
	t.Logf("run: %v", became)
}

// lenient are problems of what nothing executes: diagrams, data, messages between pools, and the file's own namespace.
var lenient = []string{"'bpmndi:BPMNEdge' is not complete", "BPMN/20100524/DI\":BPMNPlane", "'bpmn:messageFlow'", "element 'dataObjectReference'",
	":categoryValue}'", "'targetNamespace' must appear on element 'definitions'"}

// strict are problems that the library does not look for: what the original's engine refuses in its turn, and retries that are no number.
var strict = []string{"a loop that would never end", "cannot be parsed", "no ISO-8601 date-time", "source must be present", "expected a variable name",
	"retries is 'bar'"}

// publicModels reads the models, each content once, and the forms beside them.
func publicModels(t *testing.T) (files map[string][]byte, forms []client.File) {
	folder := os.Getenv("TUTTI_MODELS")
	if folder == "" {
		folder = models
	}
	files = map[string][]byte{}
	seen := map[[32]byte]bool{}
	err := filepath.WalkDir(folder, func(path string, d fs.DirEntry, err error) error {
		ext := filepath.Ext(path)
		if err != nil || ext != ".bpmn" && ext != ".form" {
			return err
		}
		data, err := os.ReadFile(path)
		if sum := sha256.Sum256(data); err == nil && !seen[sum] {
			seen[sum] = true
			if ext == ".form" {
				forms = append(forms, client.FileOf(filepath.Base(path), data))
			} else {
				files[fmt.Sprintf("%s-%x.bpmn", strings.TrimSuffix(filepath.Base(path), ext), sum[:3])] = data
			}
		}
		return err
	})
	if len(files) == 0 {
		t.Skipf("NOT RUN: there are no public models; `make models` fetches them: %v", err)
	}
	if err != nil {
		t.Fatal(err)
	}
	return files, forms
}

// verdicts tells what the library finds wrong with each file of a folder.
func verdicts(t *testing.T, folder string) map[string]string {
	dir := copyOf(t, "java")
	out := run(t, dir, nil, "mvn", "-q", "-B", "compile", "exec:java", "-Dexec.mainClass=Verdicts", "-Dexec.args='"+folder+"'")
	found := map[string]string{}
	for line := range strings.Lines(out) {
		if name, problems, ok := strings.Cut(strings.TrimSuffix(line, "\n"), "\t"); ok {
			found[name] = problems
		}
	}
	entries, err := os.ReadDir(folder)
	if err != nil || len(found) != len(entries) {
		t.Fatalf("the library looked at %d of %d files, %v:\n%.2000s", len(found), len(entries), err, out)
	}
	return found
}

// live runs every process of a model with workers for whatever it needs, and tells what became of it.
func live(t *testing.T, model []byte, forms []client.File) string {
	c := tuttitest.New(t)
	c.DeployText("called.bpmn", called)
	if bytes.Contains(model, []byte("formId")) {
		if _, err := c.Client().CreateDeployment(t.Context(), client.CreateDeploymentRequest{Resources: forms}); err != nil {
			t.Fatal(err)
		}
	}
	defs, err := bpmn.Parse("model.bpmn", model, bpmn.Options{})
	if err != nil {
		t.Fatal(err)
	}
	c.DeployText("model.bpmn", string(model))
	e := &everybody{t: t, c: c, defs: defs}
	for _, p := range defs.Processes {
		e.start(p)
	}
	return e.work()
}

// called is what call activities call that name no process.
const called = `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" targetNamespace="t">
<process id="called" isExecutable="true"><startEvent id="start"/></process></definitions>`
