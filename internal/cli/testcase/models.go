package testcase

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/client"
)

// modelSet is what the tests of a file deploy.
type modelSet struct {
	files    []client.File
	elements map[string]string // ids by name, of all models
	examples map[place]string  // of results, as a modeler keeps them
}

// place is an element of a process.
type place struct{ process, element string }

// exampleName is the property of an element in which modelers keep an example of what it results in, as JSON.
const exampleName = "camundaModeler:exampleOutputJson"

func load(paths []string) (*modelSet, error) {
	m := &modelSet{elements: map[string]string{}, examples: map[place]string{}}
	for _, path := range paths {
		text, err := os.ReadFile(path)
		if err != nil {
			return nil, err
		}
		m.files = append(m.files, client.FileOf(filepath.Base(path), text))
		if filepath.Ext(path) == ".bpmn" {
			m.read(path, text)
		}
	}
	return m, nil
}

// read notes what steps may ask for. A model that cannot be read is told of when it is deployed.
func (m *modelSet) read(path string, text []byte) {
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
				if p.Name == exampleName {
					m.examples[place{process.ID, e.ID}] = p.Value
				}
			}
		}
	}
}

// example is what an element results in by its modeler's example; nil where the model has none.
func (m *modelSet) example(processID, elementID string) (map[string]any, error) {
	text := m.examples[place{processID, elementID}]
	if text == "" {
		return nil, nil
	}
	members := map[string]json.RawMessage{} // numbers keep their digits
	if err := json.Unmarshal([]byte(text), &members); err != nil {
		return nil, fmt.Errorf("expected the example data of %s to be a JSON object, found %.40q: %w", elementID, text, err)
	}
	variables := map[string]any{}
	for name, value := range members {
		variables[name] = value
	}
	return variables, nil
}
