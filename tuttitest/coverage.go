package tuttitest

import (
	"cmp"
	"crypto/sha256"
	"os"
	"slices"
	"strings"
	"sync"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/client"
)

// ProcessCoverage records the elements and sequence flows that tests have covered. Different models with the same
// process ID are counted separately.
type ProcessCoverage struct {
	ProcessID string            `json:"processId"`
	Name      string            `json:"name,omitempty"`
	File      string            `json:"file"`
	Tests     int               `json:"tests"`    // number of tests that deployed the model
	Elements  []ElementCoverage `json:"elements"` // in the order of the model
	Flows     []FlowCoverage    `json:"flows"`    // in the order of the model

	model []byte
}

// ElementCoverage counts how often an element was reached.
type ElementCoverage struct {
	ID    string `json:"id"`
	Name  string `json:"name,omitempty"`
	Type  string `json:"type"`
	Times int    `json:"times"`
}

// FlowCoverage counts how many instances took a sequence flow.
type FlowCoverage struct {
	ID    string `json:"id"`
	Name  string `json:"name,omitempty"`
	From  string `json:"from"` // ids of elements
	To    string `json:"to"`
	Times int    `json:"times"`
}

// Reached returns how many elements were reached.
func (p ProcessCoverage) Reached() (n int) {
	for _, e := range p.Elements {
		if e.Times > 0 {
			n++
		}
	}
	return n
}

// Percent returns the element coverage, from 0 to 100.
func (p ProcessCoverage) Percent() float64 {
	return 100 * float64(p.Reached()) / float64(max(len(p.Elements), 1))
}

// Missing returns the IDs of the elements that were not reached.
func (p ProcessCoverage) Missing() (ids []string) {
	for _, e := range p.Elements {
		if e.Times == 0 {
			ids = append(ids, e.ID)
		}
	}
	return ids
}

// Taken returns how many sequence flows were taken.
func (p ProcessCoverage) Taken() int { return len(p.Flows) - len(p.MissingFlows()) }

// MissingFlows returns the IDs of the sequence flows that were not taken.
func (p ProcessCoverage) MissingFlows() (ids []string) {
	for _, f := range p.Flows {
		if f.Times == 0 {
			ids = append(ids, f.ID)
		}
	}
	return ids
}

// missedBranches returns the untaken sequence flows whose source and target were both reached.
func (p ProcessCoverage) missedBranches() []string {
	missing := p.Missing()
	var ids []string
	for _, f := range p.Flows {
		if f.Times == 0 && !slices.Contains(missing, f.From) && !slices.Contains(missing, f.To) {
			ids = append(ids, f.ID)
		}
	}
	return ids
}

// coverage accumulates results across tests, with one entry per deployed model.
var coverage = struct {
	sync.Mutex
	on        bool
	processes map[modelID]*ProcessCoverage
	failed    error // why a report could not be written
}{processes: map[modelID]*ProcessCoverage{}}

// modelID identifies a process by its ID and the hash of its XML.
type modelID struct {
	process string
	model   [sha256.Size]byte
}

// EnableCoverage turns on coverage collection for programs that do not use [Main].
func EnableCoverage() {
	coverage.Lock()
	defer coverage.Unlock()
	coverage.on = true
}

// Coverage returns the coverage of all finished tests. Collection requires [Main], [EnableCoverage] or TUTTI_COVERAGE.
func Coverage() []ProcessCoverage {
	coverage.Lock()
	defer coverage.Unlock()
	var list []ProcessCoverage
	for _, p := range coverage.processes {
		one := *p
		one.Elements, one.Flows = slices.Clone(p.Elements), slices.Clone(p.Flows)
		list = append(list, one)
	}
	slices.SortFunc(list, func(a, b ProcessCoverage) int {
		return cmp.Or(cmp.Compare(a.ProcessID, b.ProcessID), cmp.Compare(a.File, b.File),
			cmp.Compare(len(a.Elements), len(b.Elements)),
			cmp.Compare(string(a.model), string(b.model)))
	})
	return list
}

// recordCoverage adds a finished test's results to the coverage.
func recordCoverage(c *Cluster) {
	coverage.Lock()
	on := coverage.on || os.Getenv(coverageDirEnv) != ""
	coverage.Unlock()
	if !on || c.t.Skipped() {
		return
	}
	c.t.Helper()
	if !c.t.Failed() { // a failed test's cluster may never become idle
		c.waitIfDirty()
	}
	times := c.countVisits()
	for _, d := range collect(c, "process definitions", c.internalClient.AllProcessDefinitions(c.ctx,
		client.ProcessDefinitionSearchQuery{Page: client.Limit(pageSize)})) {
		if strings.HasPrefix(d.ResourceName, mockPrefix) {
			continue
		}
		coverModel(d, c.processXML(d.ProcessDefinitionKey, d.ProcessDefinitionID), func(id string) int {
			return times[coverageKey{d.ProcessDefinitionKey, id}]
		})
	}
	writeReports()
}

// coverageKey identifies an element or sequence flow in a process definition.
type coverageKey struct {
	process client.ProcessDefinitionKey
	id      string
}

// countVisits counts the activations of each element and the instances that took each sequence flow.
func (c *Cluster) countVisits() map[coverageKey]int {
	c.t.Helper()
	times := map[coverageKey]int{}
	for _, e := range collect(c, "elements",
		c.internalClient.AllElementInstances(c.ctx, client.ElementInstanceSearchQuery{Page: client.Limit(pageSize)})) {
		times[coverageKey{e.ProcessDefinitionKey, e.ElementID}]++
	}
	for _, i := range collect(c, "process instances",
		c.internalClient.AllProcessInstances(c.ctx, client.ProcessInstanceSearchQuery{Page: client.Limit(pageSize)})) {
		taken, err := c.internalClient.GetProcessInstanceSequenceFlows(c.ctx, i.ProcessInstanceKey)
		if err != nil {
			c.t.Fatalf("reading the sequence flows of process instance %s: %v", i.ProcessInstanceKey, err)
		}
		for _, f := range taken.Items {
			times[coverageKey{f.ProcessDefinitionKey, f.ElementID}]++
		}
	}
	return times
}

func (c *Cluster) processXML(key client.ProcessDefinitionKey, processID string) []byte {
	c.t.Helper()
	xml, err := c.internalClient.GetProcessDefinitionXML(c.ctx, key)
	if err != nil {
		c.t.Fatalf("reading the model of process %s: %v", processID, err)
	}
	return xml.Or(nil)
}

// coverModel adds one test's visit counts to a model's coverage.
func coverModel(d client.ProcessDefinitionResult, model []byte, times func(id string) int) {
	id := modelID{d.ProcessDefinitionID, sha256.Sum256(model)}
	coverage.Lock()
	defer coverage.Unlock()
	p := coverage.processes[id]
	if p == nil {
		p = &ProcessCoverage{ProcessID: d.ProcessDefinitionID, Name: d.Name.Or(""), File: d.ResourceName, model: model}
		p.Elements, p.Flows = coverageTargets(d.ProcessDefinitionID, model)
		coverage.processes[id] = p
	}
	p.Tests++
	for i := range p.Elements {
		p.Elements[i].Times += times(p.Elements[i].ID)
	}
	for i := range p.Flows {
		p.Flows[i].Times += times(p.Flows[i].ID)
	}
}

// coverageTargets lists a process's elements and sequence flows. A multi-instance body and its activity count as one.
func coverageTargets(processID string, model []byte) (elements []ElementCoverage, flows []FlowCoverage) {
	parsed, err := bpmn.Parse(processID, model, bpmn.Options{SkipValidation: true})
	if err != nil {
		return nil, nil // unreachable: the model was deployed
	}
	seen := map[string]bool{}
	for _, process := range parsed.Processes {
		if process.ID != processID {
			continue
		}
		for _, e := range process.Elements[1:] {
			if !seen[e.ID] {
				seen[e.ID] = true
				elements = append(elements, ElementCoverage{ID: e.ID, Name: e.Name, Type: e.Type.String()})
			}
		}
		for _, f := range process.Flows {
			flows = append(flows, FlowCoverage{ID: f.ID, Name: f.Name, From: f.Source.ID, To: f.Target.ID})
		}
	}
	return elements, flows
}

// totalCoverage returns the element and flow coverage of all processes in percent.
func totalCoverage(list []ProcessCoverage) (elements, flows float64) {
	var reached, taken, allElements, allFlows int
	for _, p := range list {
		reached, allElements = reached+p.Reached(), allElements+len(p.Elements)
		taken, allFlows = taken+p.Taken(), allFlows+len(p.Flows)
	}
	return percent(reached, allElements), percent(taken, allFlows)
}

func percent(part, whole int) float64 {
	if whole == 0 {
		return 100
	}
	return 100 * float64(part) / float64(whole)
}
