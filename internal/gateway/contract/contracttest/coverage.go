package contracttest

import (
	"cmp"
	"slices"
	"strconv"
	"sync"
)

// Outcome is a pair of an operation and a response status.
type Outcome struct {
	Operation string // operationId
	Status    int
}

func (a Outcome) String() string { return a.Operation + " " + strconv.Itoa(a.Status) }

func compareOutcomes(a, b Outcome) int {
	return cmp.Or(cmp.Compare(a.Operation, b.Operation), cmp.Compare(a.Status, b.Status))
}

var observedOutcomes struct {
	sync.Mutex
	outcomes map[Outcome]bool
}

func recordOutcome(a Outcome) {
	observedOutcomes.Lock()
	defer observedOutcomes.Unlock()
	if observedOutcomes.outcomes == nil {
		observedOutcomes.outcomes = map[Outcome]bool{}
	}
	observedOutcomes.outcomes[a] = true
}

// Listed returns all outcomes that the contract lists, sorted.
func Listed() []Outcome {
	var all []Outcome
	for id, op := range loadSpec().operations {
		for text := range asObject(op["responses"]) {
			if status, err := strconv.Atoi(text); err == nil {
				all = append(all, Outcome{id, status})
			}
		}
	}
	slices.SortFunc(all, compareOutcomes)
	return all
}

// Reached returns the outcomes that Check has seen in this process, sorted. Call it after a package's tests have run.
func Reached() []Outcome {
	observedOutcomes.Lock()
	defer observedOutcomes.Unlock()
	var all []Outcome
	for a := range observedOutcomes.outcomes {
		all = append(all, a)
	}
	slices.SortFunc(all, compareOutcomes)
	return all
}
