package projection

import (
	"slices"
	"sync"

	"github.com/tutti-io/tutti/internal/engine/record"
)

// Process is where a row belongs: a tenant, and the id of a process there, or of a decision.
type Process struct{ Tenant, ID string }

// Element is an interned element of a process definition.
type Element struct {
	Definition int64 // number of the interned definition
	ID         string
	Name       string
}

// Names tells what interned numbers mean, and which number something has. It only ever grows, and a number is known before
// a row with it can be read.
type Names struct {
	texts       []string
	processes   []Process
	definitions []record.Definition
	of          []int64 // which process each definition is a version of
	elements    []Element
	numbers     *numbers
}

// numbers is the opposite direction, which all versions of Names share: what a version does not know yet has a greater
// number than it has room for. Only the writer changes it.
type numbers struct {
	mu          sync.RWMutex // held by readers, and by the writer where it changes something
	texts       map[string]int64
	processes   map[Process]int64
	definitions map[int64]int64
	elements    map[elementRef]int64
	byProcess   map[string][]int64 // process id → processes with it, of all tenants
	byElement   map[string][]int64 // element id → elements with it, of all definitions
}

type elementRef struct {
	definition int64
	id         string
}

func newNumbers() *numbers {
	return &numbers{texts: map[string]int64{}, processes: map[Process]int64{}, definitions: map[int64]int64{}, elements: map[elementRef]int64{},
		byProcess: map[string][]int64{}, byElement: map[string][]int64{}}
}

// Text of a number; empty for 0 (NULL) and for what is not known.
func (n *Names) Text(id int64) string {
	if id <= 0 || id >= int64(len(n.texts)) {
		return ""
	}
	return n.texts[id]
}

// Process of a number.
func (n *Names) Process(id int64) Process {
	if id <= 0 || id >= int64(len(n.processes)) {
		return Process{}
	}
	return n.processes[id]
}

// Definition of a number.
func (n *Names) Definition(id int64) record.Definition {
	if id <= 0 || id >= int64(len(n.definitions)) {
		return record.Definition{}
	}
	return n.definitions[id]
}

// ProcessOf is the number of the process that a definition's number is a version of; 0 where that is not known.
func (n *Names) ProcessOf(definition int64) int64 {
	if definition <= 0 || definition >= int64(len(n.of)) {
		return 0
	}
	return n.of[definition]
}

// Element of a number, and the definition that it belongs to.
func (n *Names) Element(id int64) (Element, record.Definition) {
	if id <= 0 || id >= int64(len(n.elements)) {
		return Element{}, record.Definition{}
	}
	e := n.elements[id]
	return e, n.Definition(e.Definition)
}

// Number of a text; 0 where no row can have it.
func (n *Names) Number(text string) int64 {
	n.numbers.mu.RLock()
	defer n.numbers.mu.RUnlock()
	return within(n.numbers.texts[text], len(n.texts))
}

// DefinitionNumber is the number of a process definition's key; 0 where no row can have it.
func (n *Names) DefinitionNumber(key int64) int64 {
	n.numbers.mu.RLock()
	defer n.numbers.mu.RUnlock()
	return within(n.numbers.definitions[key], len(n.definitions))
}

// Processes are the numbers of those that fit, in order. With ids only processes with one of them are looked at.
func (n *Names) Processes(ids []string, fits func(Process) bool) (found []int64) {
	if ids == nil {
		for i := 1; i < len(n.processes); i++ {
			if fits(n.processes[i]) {
				found = append(found, int64(i))
			}
		}
		return found
	}
	n.numbers.mu.RLock()
	defer n.numbers.mu.RUnlock()
	for _, id := range ids {
		for _, i := range n.numbers.byProcess[id] {
			if i < int64(len(n.processes)) && fits(n.processes[i]) {
				found = append(found, i)
			}
		}
	}
	return found
}

// AllProcesses is how many there are.
func (n *Names) AllProcesses() int { return len(n.processes) - 1 }

// Elements are the numbers of those with an id, in the process definitions whose numbers fit.
func (n *Names) Elements(id string, fits func(definition int64) bool) (found []int64) {
	n.numbers.mu.RLock()
	defer n.numbers.mu.RUnlock()
	for _, i := range n.numbers.byElement[id] {
		if i < int64(len(n.elements)) && fits(n.elements[i].Definition) {
			found = append(found, i)
		}
	}
	return found
}

// ElementsIn are the numbers of the elements of all versions of some processes, whose numbers are in order.
func (n *Names) ElementsIn(processes []int64) (found []int64) {
	for i := 1; i < len(n.elements); i++ {
		if _, in := slices.BinarySearch(processes, n.of[n.elements[i].Definition]); in {
			found = append(found, int64(i))
		}
	}
	return found
}

// ElementsOf are the numbers of the elements of a definition.
func (n *Names) ElementsOf(definition int64) (found []int64) {
	for i := 1; i < len(n.elements); i++ {
		if n.elements[i].Definition == definition {
			found = append(found, int64(i))
		}
	}
	return found
}

func within(number int64, known int) int64 {
	if number >= int64(known) {
		return 0
	}
	return number
}
