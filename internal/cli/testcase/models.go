package testcase

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/client"
)

// modelSet holds the models that a test file deploys.
type modelSet struct {
	files    []client.File
	elements map[string]string     // element IDs by name
	examples map[elementRef]string // example output JSON
}

// elementRef identifies an element in a process.
type elementRef struct{ process, element string }

// exampleProperty is the property in which Camunda Modeler stores an element's example output.
const exampleProperty = "camundaModeler:exampleOutputJson"

func loadModels(paths []string) (*modelSet, error) {
	m := &modelSet{elements: map[string]string{}, examples: map[elementRef]string{}}
	for _, path := range paths {
		text, err := os.ReadFile(path)
		if err != nil {
			return nil, err
		}
		m.files = append(m.files, client.FileOf(filepath.Base(path), text))
		if filepath.Ext(path) == ".bpmn" {
			m.index(path, text)
		}
	}
	return m, nil
}

// index records a model's element names and example outputs. Parse errors are left for the deployment to report.
func (m *modelSet) index(path string, text []byte) {
	model, err := bpmn.Parse(path, text, bpmn.Options{})
	if err != nil {
		return
	}
	for _, process := range model.Processes {
		for _, e := range process.Elements {
			if e.Name != "" {
				m.elements[e.Name] = e.ID
			}
			for _, p := range e.Properties {
				if p.Name == exampleProperty {
					m.examples[elementRef{process.ID, e.ID}] = p.Value
				}
			}
		}
	}
}

// example returns an element's example output, or nil if it has none.
func (m *modelSet) example(processID, elementID string) (map[string]any, error) {
	text := m.examples[elementRef{processID, elementID}]
	if text == "" {
		return nil, nil
	}
	fields := map[string]json.RawMessage{} // preserves number precision
	if err := json.Unmarshal([]byte(text), &fields); err != nil {
		return nil, fmt.Errorf("expected the example data of %s to be a JSON object, found %.40q: %w", elementID, text, err)
	}
	variables := map[string]any{}
	for name, value := range fields {
		variables[name] = value
	}
	return variables, nil
}
