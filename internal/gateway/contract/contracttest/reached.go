package contracttest

import (
	"cmp"
	"slices"
	"strconv"
	"sync"
)

// Answer is a way an operation can answer.
type Answer struct {
	Operation string // operationId
	Status    int
}

func (a Answer) String() string { return a.Operation + " " + strconv.Itoa(a.Status) }

func compareAnswers(a, b Answer) int {
	return cmp.Or(cmp.Compare(a.Operation, b.Operation), cmp.Compare(a.Status, b.Status))
}

var reached struct {
	sync.Mutex
	answers map[Answer]bool
}

func reach(a Answer) {
	reached.Lock()
	defer reached.Unlock()
	if reached.answers == nil {
		reached.answers = map[Answer]bool{}
	}
	reached.answers[a] = true
}

// Listed are all answers that the contract lists, in order.
func Listed() []Answer {
	var all []Answer
	for id, op := range document().operations {
		for text := range object(op["responses"]) {
			if status, err := strconv.Atoi(text); err == nil {
				all = append(all, Answer{id, status})
			}
		}
	}
	slices.SortFunc(all, compareAnswers)
	return all
}

// Reached are the answers that were checked since the program began, in order. It is for the end of a package's tests.
func Reached() []Answer {
	reached.Lock()
	defer reached.Unlock()
	var all []Answer
	for a := range reached.answers {
		all = append(all, a)
	}
	slices.SortFunc(all, compareAnswers)
	return all
}
