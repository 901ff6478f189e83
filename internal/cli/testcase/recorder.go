package testcase

import (
	"context"
	"fmt"
	"runtime"
	"testing"
)

// recorder is a testing.TB that collects failures. It implements only the methods that tuttitest calls; others panic.
type recorder struct {
	testing.TB // nil

	ctx      context.Context
	name     string
	path     string
	current  step // the step being executed
	failures []Failure
	cleanups []func()
}

// Failure is a failed action or assertion.
type Failure struct {
	Location string `json:"location"` // file:line
	Step     string `json:"step"`
	Message  string `json:"message"`
}

func (t *recorder) Name() string             { return t.name }
func (t *recorder) Helper()                  {}
func (t *recorder) Context() context.Context { return t.ctx }
func (t *recorder) Failed() bool             { return len(t.failures) > 0 }
func (t *recorder) Skipped() bool            { return false }
func (t *recorder) Cleanup(do func())        { t.cleanups = append(t.cleanups, do) }

func (t *recorder) Errorf(format string, args ...any) {
	t.failures = append(t.failures, Failure{fmt.Sprintf("%s:%d", t.path, t.current.line), t.current.name,
		fmt.Sprintf(format, args...)})
}

func (t *recorder) Fatalf(format string, args ...any) {
	t.Errorf(format, args...)
	t.FailNow()
}

// FailNow aborts the test by exiting its goroutine.
func (t *recorder) FailNow() { runtime.Goexit() }

// run calls do on a new goroutine, so that FailNow can abort it, and waits for it.
func (t *recorder) run(do func()) {
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		do()
	}()
	<-ended
}

// runCleanups calls the cleanup functions in reverse order.
func (t *recorder) runCleanups() {
	for len(t.cleanups) > 0 {
		last := t.cleanups[len(t.cleanups)-1]
		t.cleanups = t.cleanups[:len(t.cleanups)-1]
		t.run(last)
	}
}
