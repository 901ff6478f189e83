//go:build integration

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

// defaultModelsDir holds the public models, unless TUTTI_MODELS is set. `make models` downloads them.
const defaultModelsDir = "../../../shared/conformance/models"

// TestPublicModels validates third-party models, unchanged and made executable, and compares the results with those of
// the Java client's model library. Only the known differences below are allowed. It then runs the accepted models.
func TestPublicModels(t *testing.T) {
	requirePrograms(t, "java", "mvn")
	files, forms := publicModels(t)
	dir := t.TempDir()
	ours := map[string]error{}
	add := func(name string, data []byte) {
		if err := os.WriteFile(filepath.Join(dir, name), data, 0o644); err != nil {
			t.Fatal(err)
		}
		_, ours[name] = bpmn.Parse(name, data, bpmn.Options{})
	}
	for name, data := range files {
		add("drawn "+name, data)
		if text, err := makeExecutable(data); err == nil {
			add("ready "+name, []byte(text))
		}
	}
	accepted := map[string]int{}
	for name, theirs := range validateWithLibrary(t, dir) {
		how, _, _ := strings.Cut(name, " ")
		switch err := ours[name]; {
		case err == nil && theirs == "":
			accepted[how]++
		case err == nil && !slices.ContainsFunc(rejectedOnlyByLibrary, func(s string) bool {
			return strings.Contains(theirs, s)
		}):
			t.Errorf("%s is accepted, but: %s", name, theirs)
		case err == nil:
			accepted[how+", by us only"]++
		case theirs == "" && !slices.ContainsFunc(rejectedOnlyByTutti, func(s string) bool {
			return strings.Contains(err.Error(), s)
		}):
			t.Errorf("%s is refused: %v", name, err)
		case theirs == "":
			accepted[how+", by the library only"]++
		}
	}
	t.Logf("%d models; accepted: %v", len(files), accepted)
	outcomes := map[string]int{}
	for _, name := range slices.Sorted(maps.Keys(ours)) {
		if strings.HasPrefix(name, "ready ") && ours[name] == nil {
			data, err := os.ReadFile(filepath.Join(dir, name))
			if err != nil {
				t.Fatal(err)
			}
			t.Run(name, func(t *testing.T) { outcomes[runModel(t, data, forms)]++ })
		}
	}
	t.Logf("run: %v", outcomes)
}

// rejectedOnlyByLibrary lists errors in parts that are not executed: diagrams, data, message flows and namespaces.
var rejectedOnlyByLibrary = []string{"'bpmndi:BPMNEdge' is not complete", "BPMN/20100524/DI\":BPMNPlane",
	"'bpmn:messageFlow'", "element 'dataObjectReference'",
	":categoryValue}'", "'targetNamespace' must appear on element 'definitions'"}

// rejectedOnlyByTutti lists errors that the library does not check. Camunda 8's engine rejects them too, except for
// non-numeric retries.
var rejectedOnlyByTutti = []string{"a loop that would never end", "cannot be parsed", "no ISO-8601 date-time",
	"source must be present", "expected a variable name",
	"retries is 'bar'"}

// publicModels reads the models and forms, without duplicates.
func publicModels(t *testing.T) (files map[string][]byte, forms []client.File) {
	dir := os.Getenv("TUTTI_MODELS")
	if dir == "" {
		dir = defaultModelsDir
	}
	files = map[string][]byte{}
	seen := map[[32]byte]bool{}
	err := filepath.WalkDir(dir, func(path string, d fs.DirEntry, err error) error {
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

// validateWithLibrary returns the library's errors for each file in dir.
func validateWithLibrary(t *testing.T, dir string) map[string]string {
	project := copyProject(t, "java")
	out := run(t, project, nil, "mvn", "-q", "-B", "compile", "exec:java", "-Dexec.mainClass=Verdicts",
		"-Dexec.args='"+dir+"'")
	found := map[string]string{}
	for line := range strings.Lines(out) {
		if name, problems, ok := strings.Cut(strings.TrimSuffix(line, "\n"), "\t"); ok {
			found[name] = problems
		}
	}
	entries, err := os.ReadDir(dir)
	if err != nil || len(found) != len(entries) {
		t.Fatalf("the library looked at %d of %d files, %v:\n%.2000s", len(found), len(entries), err, out)
	}
	return found
}

// runModel runs every process of a model with a modelDriver and returns the outcome.
func runModel(t *testing.T, model []byte, forms []client.File) string {
	c := tuttitest.New(t)
	c.DeployText("called.bpmn", calledProcessXML)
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
	e := &modelDriver{t: t, c: c, defs: defs}
	for _, p := range defs.Processes {
		e.start(p)
	}
	return e.run()
}

// calledProcessXML is the target of call activities that name no process.
const calledProcessXML = `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" targetNamespace="t">
<process id="called" isExecutable="true"><startEvent id="start"/></process></definitions>`
