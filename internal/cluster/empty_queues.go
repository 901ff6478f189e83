package cluster

import (
	"slices"
	"sync"
	"sync/atomic"

	"github.com/tutti-io/tutti/internal/engine"
)

// maxQueueMarks bounds emptyQueues between two sweeps.
const maxQueueMarks = 200_000

// emptyQueues remembers which sources have no jobs in which queues, so that long polls skip them.
//
// A poll gets the marks before it asks a source and sets them afterwards. New jobs remove a mark from the map, so a
// result that they have outdated sets a mark that no poll reads any more.
type emptyQueues struct {
	mu    sync.Mutex
	marks map[sourceQueue]*atomic.Bool
}

type sourceQueue struct {
	source jobSource
	queue  engine.JobQueue
}

// queueMarks has one mark per queue of a poll, which is true if the queue is empty.
type queueMarks []*atomic.Bool

func (m queueMarks) areEmpty() bool {
	return !slices.ContainsFunc(m, func(isEmpty *atomic.Bool) bool { return !isEmpty.Load() })
}

func (m queueMarks) setEmpty() {
	for _, isEmpty := range m {
		isEmpty.Store(true)
	}
}

func (e *emptyQueues) marksOf(source jobSource, queues []engine.JobQueue) queueMarks {
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.marks == nil || len(e.marks) > maxQueueMarks {
		e.marks = map[sourceQueue]*atomic.Bool{}
	}
	marks := make(queueMarks, len(queues))
	for i, queue := range queues {
		key := sourceQueue{source, queue}
		if marks[i] = e.marks[key]; marks[i] == nil {
			marks[i] = new(atomic.Bool)
			e.marks[key] = marks[i]
		}
	}
	return marks
}

// remove records that a source has new jobs in the queues.
func (e *emptyQueues) remove(source jobSource, queues []engine.JobQueue) {
	e.mu.Lock()
	defer e.mu.Unlock()
	for _, queue := range queues {
		delete(e.marks, sourceQueue{source, queue})
	}
}

func (e *emptyQueues) clear() {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.marks = nil
}
