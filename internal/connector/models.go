package connector

import (
	"context"
	"fmt"
	"sync"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/client"
)

// maxModels bounds the cache. When it is full, it is cleared.
const maxModels = 1_000

// inputCache caches the input mappings of job elements by process definition.
type inputCache struct {
	cluster *client.Client

	mu     sync.Mutex
	inputs map[client.ProcessDefinitionKey]map[string][]bpmn.Mapping // by element
}

// get returns the input mappings of an element.
func (m *inputCache) get(
	ctx context.Context, key client.ProcessDefinitionKey, process, element string,
) ([]bpmn.Mapping, error) {
	m.mu.Lock()
	elements, known := m.inputs[key]
	m.mu.Unlock()
	if known {
		return elements[element], nil
	}
	p, err := readModel(ctx, m.cluster, key, process)
	if err != nil {
		return nil, err
	}
	elements = map[string][]bpmn.Mapping{}
	for _, el := range p.Elements {
		if el.Job != nil && len(el.Inputs) > 0 {
			elements[el.ID] = el.Inputs
		}
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.inputs == nil || len(m.inputs) >= maxModels {
		m.inputs = map[client.ProcessDefinitionKey]map[string][]bpmn.Mapping{}
	}
	m.inputs[key] = elements
	return elements[element], nil
}

// readModel fetches and parses a deployed process.
func readModel(
	ctx context.Context, cluster *client.Client, key client.ProcessDefinitionKey, process string,
) (*bpmn.Process, error) {
	answer, err := cluster.GetProcessDefinitionXML(ctx, key)
	if err != nil {
		return nil, err
	}
	text, _ := answer.Get()
	file, err := bpmn.Parse(process, text, bpmn.Options{SkipValidation: true, MaxBytes: len(text)})
	if err != nil {
		return nil, fmt.Errorf("reading the model of %s: %w", process, err)
	}
	for _, p := range file.Processes {
		if p.ID == process {
			return p, nil
		}
	}
	return nil, fmt.Errorf("the file that definition %s was deployed with has no process %s", key, process)
}
