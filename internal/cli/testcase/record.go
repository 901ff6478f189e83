package testcase

import (
	"context"
	"fmt"
	"runtime"
	"testing"
)

// record is what package tuttitest tells of a test. It is a testing.TB as far as that package needs one: the rest must not be called.
type record struct {
	testing.TB // nil

	ctx      context.Context
	name     string
	path     string
	now      step // that the test is at
	failures []Failure
	after    []func()
}

// Failure is something that was not as expected.
type Failure struct {
	Where string `json:"where"` // the file and line
	Step  string `json:"step"`
	What  string `json:"what"`
}

func (t *record) Name() string             { return t.name }
func (t *record) Helper()                  {}
func (t *record) Context() context.Context { return t.ctx }
func (t *record) Failed() bool             { return len(t.failures) > 0 }
func (t *record) Skipped() bool            { return false }
func (t *record) Cleanup(do func())        { t.after = append(t.after, do) }

func (t *record) Errorf(format string, args ...any) {
	t.failures = append(t.failures, Failure{fmt.Sprintf("%s:%d", t.path, t.now.line), t.now.name, fmt.Sprintf(format, args...)})
}

func (t *record) Fatalf(format string, args ...any) {
	t.Errorf(format, args...)
	t.FailNow()
}

// FailNow ends the goroutine, and with it the test.
func (t *record) FailNow() { runtime.Goexit() }

// run does a part of the test on a goroutine of its own, which it may end.
func (t *record) run(do func()) {
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		do()
	}()
	<-ended
}

// finish does what was to be done after the test, the last first.
func (t *record) finish() {
	for len(t.after) > 0 {
		last := t.after[len(t.after)-1]
		t.after = t.after[:len(t.after)-1]
		t.run(last)
	}
}
