//go:build integration

package crash

import (
	"fmt"
	"sync"
)

// A ledger records the effects that the server has acknowledged.
type ledger struct {
	mu        sync.Mutex
	instances map[string]*ledgerEntry // by process instance key
	uncertain map[string]int          // number of requests without a response, by process
	messages  map[string]bool         // ids of buffered messages
	deployed  map[string]bool         // process ids
}

// ledgerEntry is the acknowledged state of one process instance.
type ledgerEntry struct {
	process      string
	order        string // correlation key and business value of the instance
	outcome      string // "", completed or terminated
	mayHaveEnded bool   // a command that ends it got no response
	verified     bool   // its end was verified after a crash
}

func newLedger() *ledger {
	return &ledger{
		instances: map[string]*ledgerEntry{},
		uncertain: map[string]int{},
		messages:  map[string]bool{},
		deployed:  map[string]bool{},
	}
}

func (l *ledger) recordCreation(key, process, order string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.instances[key] == nil {
		l.instances[key] = &ledgerEntry{process: process, order: order}
	}
}

// recordEnd records an acknowledged completion or termination, adding the instance if it is unknown.
func (l *ledger) recordEnd(key, process, how string) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	e := l.instances[key]
	if e == nil {
		e = &ledgerEntry{process: process}
		l.instances[key] = e
	}
	if e.outcome != "" && e.outcome != how { // a cancellation overtook the completion of the last task
		e.outcome = "terminated"
		return nil
	}
	if e.outcome != "" {
		return fmt.Errorf("instance %s was ended twice: %s, then %s", key, e.outcome, how)
	}
	e.outcome = how
	return nil
}

// recordPossibleEnd records that a command that ends the instance got no response.
func (l *ledger) recordPossibleEnd(key, process string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	e := l.instances[key]
	if e == nil {
		e = &ledgerEntry{process: process}
		l.instances[key] = e
	}
	e.mayHaveEnded = true
}

func (l *ledger) recordNoResponse(kind string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.uncertain[kind]++
}

func (l *ledger) addTo(set map[string]bool, name string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	set[name] = true
}
