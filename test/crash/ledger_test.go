//go:build integration

package crash

import (
	"errors"
	"fmt"
	"net/http"
	"sync"
	"syscall"
)

// A ledger records the effects that the server has acknowledged.
type ledger struct {
	mu           sync.Mutex
	instances    map[string]*ledgerEntry // by process instance key
	creations    map[string]response     // by order
	publications map[string]response     // by order, which is also the message id
	messages     map[string]bool         // ids of buffered messages that are not verified yet
	deployed     map[string]bool         // process ids
}

// response is what a client knows about the effect of its command.
type response int

const (
	unknown response = iota // no response, or 504
	acknowledged
	refused // 503, or no connection
)

func classify(status int, err error) response {
	switch {
	case status == http.StatusServiceUnavailable, errors.Is(err, syscall.ECONNREFUSED):
		return refused
	case status == http.StatusOK, status == http.StatusNoContent:
		return acknowledged
	}
	return unknown
}

// ledgerEntry is the acknowledged state of one process instance.
type ledgerEntry struct {
	process      string
	order        string // correlation key and business value of the instance
	outcome      string // "", completed or terminated
	mayHaveEnded bool   // a command that ends it got no response
}

func newLedger() *ledger {
	return &ledger{
		instances:    map[string]*ledgerEntry{},
		creations:    map[string]response{},
		publications: map[string]response{},
		messages:     map[string]bool{},
		deployed:     map[string]bool{},
	}
}

// entry returns the entry of an instance, adding it if it is unknown. The caller holds mu.
func (l *ledger) entry(key, process string) *ledgerEntry {
	if l.instances[key] == nil {
		l.instances[key] = &ledgerEntry{process: process}
	}
	return l.instances[key]
}

func (l *ledger) recordCreation(key, process, order string) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	e := l.entry(key, process)
	if e.order != "" {
		return fmt.Errorf("the key %s was issued for both %s and %s", key, e.order, order)
	}
	e.order = order
	return nil
}

// recordEnd records an acknowledged completion or termination, adding the instance if it is unknown.
func (l *ledger) recordEnd(key, process, how string) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	e := l.entry(key, process)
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
	l.entry(key, process).mayHaveEnded = true
}

func (l *ledger) recordResponse(responses map[string]response, order string, r response) {
	l.mu.Lock()
	defer l.mu.Unlock()
	responses[order] = r
}

func (l *ledger) addTo(set map[string]bool, name string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	set[name] = true
}
