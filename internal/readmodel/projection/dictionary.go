package projection

import (
	"slices"
	"sync"

	"github.com/tutti-io/tutti/internal/engine/record"
)

// Process identifies the owner of a row: a tenant and a process ID or decision ID.
type Process struct{ Tenant, ID string }

// Element is an interned element of a process definition.
type Element struct {
	Definition int64 // number of the interned definition
	ID         string
	Name       string
}

// Dictionary is an immutable snapshot of the interned values and their numbers. Number 0 stands for NULL, and unknown
// numbers resolve to zero values. A query can see rows with numbers that are newer than the snapshot it was planned
// with, so a condition must list the numbers that it permits, never those that it excludes.
type Dictionary struct {
	texts       []string
	processes   []Process
	definitions []record.Definition
	processOf   []int64 // the process number of each definition
	elements    []Element
	reverse     *reverseIndex

	// The remaining fields are set only in a shared store.
	state  dictionaryState
	reload func(isComplete func(*Dictionary) bool) *Dictionary
}

// reverseIndex maps interned values to their numbers. All Dictionary snapshots share it, and each ignores numbers
// beyond its own length. Only the writer changes it.
type reverseIndex struct {
	mu          sync.RWMutex // the writer reads without the lock
	texts       map[string]int64
	processes   map[Process]int64
	definitions map[int64]int64
	elements    map[elementRef]int64
	byProcess   map[string][]int64 // process ID → process numbers, across tenants
	byElement   map[string][]int64 // element ID → element numbers, across definitions
}

type elementRef struct {
	definition int64
	id         string
}

func newReverseIndex() *reverseIndex {
	return &reverseIndex{
		texts:       map[string]int64{},
		processes:   map[Process]int64{},
		definitions: map[int64]int64{},
		elements:    map[elementRef]int64{},
		byProcess:   map[string][]int64{},
		byElement:   map[string][]int64{},
	}
}

// resolve returns the entry with a number. It loads the entry if another node has interned it since the snapshot.
func resolve[T any](n *Dictionary, id int64, entries func(*Dictionary) []T) (entry T) {
	if id >= int64(len(entries(n))) && n.reload != nil {
		n = n.reload(func(newer *Dictionary) bool { return id < int64(len(entries(newer))) })
	}
	if n != nil && id > 0 && id < int64(len(entries(n))) {
		entry = entries(n)[id]
	}
	return entry
}

// Text returns the interned string with the given number.
func (n *Dictionary) Text(id int64) string {
	return resolve(n, id, func(n *Dictionary) []string { return n.texts })
}

// Process returns the process with the given number.
func (n *Dictionary) Process(id int64) Process {
	return resolve(n, id, func(n *Dictionary) []Process { return n.processes })
}

// Definition returns the process definition with the given number.
func (n *Dictionary) Definition(id int64) record.Definition {
	return resolve(n, id, func(n *Dictionary) []record.Definition { return n.definitions })
}

// ProcessOf returns the process number for a definition number, or 0 if it is unknown.
func (n *Dictionary) ProcessOf(definition int64) int64 {
	return resolve(n, definition, func(n *Dictionary) []int64 { return n.processOf })
}

// Element returns the element with the given number, and its process definition.
func (n *Dictionary) Element(id int64) (Element, record.Definition) {
	e := resolve(n, id, func(n *Dictionary) []Element { return n.elements })
	return e, n.Definition(e.Definition)
}

// Number returns the number of a string, or 0 if the string is not interned.
func (n *Dictionary) Number(text string) int64 {
	n.reverse.mu.RLock()
	defer n.reverse.mu.RUnlock()
	return zeroIfUnknown(n.reverse.texts[text], len(n.texts))
}

// DefinitionNumber returns the number for a process definition key, or 0 if the key is not interned.
func (n *Dictionary) DefinitionNumber(key int64) int64 {
	n.reverse.mu.RLock()
	defer n.reverse.mu.RUnlock()
	return zeroIfUnknown(n.reverse.definitions[key], len(n.definitions))
}

// Processes returns the numbers of the matching processes. If ids is not nil, it considers only those process IDs.
func (n *Dictionary) Processes(ids []string, matches func(Process) bool) (found []int64) {
	if ids == nil {
		for i := 1; i < len(n.processes); i++ {
			if matches(n.processes[i]) {
				found = append(found, int64(i))
			}
		}
		return found
	}
	n.reverse.mu.RLock()
	defer n.reverse.mu.RUnlock()
	for _, id := range ids {
		for _, i := range n.reverse.byProcess[id] {
			if i < int64(len(n.processes)) && matches(n.processes[i]) {
				found = append(found, i)
			}
		}
	}
	return found
}

// ProcessCount returns the number of interned processes.
func (n *Dictionary) ProcessCount() int { return len(n.processes) - 1 }

// Elements returns the numbers of the elements with the given ID in the matching definitions.
func (n *Dictionary) Elements(id string, matches func(definition int64) bool) (found []int64) {
	n.reverse.mu.RLock()
	defer n.reverse.mu.RUnlock()
	for _, i := range n.reverse.byElement[id] {
		if i < int64(len(n.elements)) && matches(n.elements[i].Definition) {
			found = append(found, i)
		}
	}
	return found
}

// ElementsOfProcesses returns the element numbers of all versions of the processes, which must be sorted.
func (n *Dictionary) ElementsOfProcesses(processes []int64) (found []int64) {
	for i := 1; i < len(n.elements); i++ {
		if _, in := slices.BinarySearch(processes, n.processOf[n.elements[i].Definition]); in {
			found = append(found, int64(i))
		}
	}
	return found
}

// ElementsOfDefinition returns the element numbers of a definition.
func (n *Dictionary) ElementsOfDefinition(definition int64) (found []int64) {
	for i := 1; i < len(n.elements); i++ {
		if n.elements[i].Definition == definition {
			found = append(found, int64(i))
		}
	}
	return found
}

// zeroIfUnknown returns 0 for a number that was assigned after the snapshot was taken.
func zeroIfUnknown(number int64, known int) int64 {
	if number >= int64(known) {
		return 0
	}
	return number
}
