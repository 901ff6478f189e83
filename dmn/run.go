package dmn

import (
	"errors"
	"fmt"

	"github.com/tutti-io/tutti/feel"
)

// Result is the outcome and trace of an evaluation.
type Result struct {
	Output feel.Value // null after a failure
	// Failure is the error message, or "" on success.
	Failure          string
	FailedDecisionID string // the requested decision or one that it requires
	// Evaluated lists the decisions and business knowledge models in order of completion. A decision that is required
	// twice appears twice.
	Evaluated []EvaluatedDecision
}

// EvaluatedDecision is the evaluation of one decision or business knowledge model. Output is null when it failed.
type EvaluatedDecision struct {
	ID, Name, Type string
	Inputs         []EvaluatedInput // of a decision table
	Rules          []MatchedRule    // of a decision table, in the order of the table
	Output         feel.Value
}

// EvaluatedInput is the value of an input. Name is its label, or its expression if it has no label.
type EvaluatedInput struct {
	ID, Name string
	Value    feel.Value
}

// MatchedRule is a rule whose input entries matched. Index starts at 1.
type MatchedRule struct {
	ID      string
	Index   int
	Outputs []EvaluatedOutput
}

// EvaluatedOutput is an output of a rule. Name is its label, or its name if it has no label.
type EvaluatedOutput struct {
	ID, Name string
	Value    feel.Value
}

// UnknownDecisionError reports that a file has no decision with the requested ID.
type UnknownDecisionError struct{ File, ID string }

func (e *UnknownDecisionError) Error() string {
	return fmt.Sprintf("'%s' has no decision with the id '%s'", e.File, e.ID)
}

// Evaluate evaluates a decision and, before it, those it requires. vars and env may be nil; env's Limits, or its
// Budget, bound the evaluation as a whole. The error is an *UnknownDecisionError; everything that goes wrong while
// evaluating is in the Result.
func (m *Requirements) Evaluate(decisionID string, vars feel.Variables, env *feel.Environment) (*Result, error) {
	return m.evaluate(decisionID, vars, env, false)
}

func (m *Requirements) evaluate(
	decisionID string, vars feel.Variables, env *feel.Environment, noIndex bool,
) (*Result, error) {
	d, ok := m.byID[decisionID]
	if !ok {
		return nil, &UnknownDecisionError{m.Name, decisionID}
	}
	r := newRun(vars, env)
	r.noIndex = noIndex
	out := &Result{}
	v, err := r.evalDecision(d)
	out.Evaluated = r.evaluated
	if err != nil {
		out.Failure, out.FailedDecisionID = err.Error(), d.ID
		var failure *decisionError
		if errors.As(err, &failure) {
			out.FailedDecisionID = failure.decision
		}
		return out, nil
	}
	out.Output = v
	if d.Type == TypeContext {
		out.Output = out.Evaluated[len(out.Evaluated)-1].Output
	}
	return out, nil
}

// decisionError attributes an error to a decision.
type decisionError struct {
	decision string
	err      error
}

func (f *decisionError) Error() string { return f.err.Error() }
func (f *decisionError) Unwrap() error { return f.err }

func evalErrorf(format string, args ...any) error { return fmt.Errorf(format, args...) }

// Default limits for a decision and its requirements. They exceed those of one expression: an unindexed table of 10,000
// rules needs about 100,000 steps.
const (
	defaultSteps    = 5_000_000
	evaluationSteps = 4 // overhead charged per expression and call
	defaultBytes    = 64 << 20
	maxEvaluated    = 100_000   // entries of the trace
	maxTraced       = 1_000_000 // inputs and outputs in the trace
)

// evalState is the budget and trace that all runs of one evaluation share.
type evalState struct {
	budget            *feel.Budget
	env               feel.Environment
	input             feel.Environment // env with an input, for unary tests
	current           *scope           // scope of the running expression
	limitErr          error            // once set, all further evaluation fails
	hasModelFunctions bool
	noIndex           bool // bypasses table indexes in tests

	evaluated []EvaluatedDecision
	traced    int // inputs and outputs in evaluated
}

// run evaluates decisions over one set of variables. Decision services create nested runs.
type run struct {
	*evalState
	root      *scope
	cache     map[*Decision]cachedResult // allocated on demand
	functions map[*invocable]*feel.Function
}

// cachedResult is a decision's result and its range in the trace.
type cachedResult struct {
	value    feel.Value
	err      error
	from, to int
}

func newRun(vars feel.Variables, env *feel.Environment) *run {
	p := &evalState{}
	if env != nil {
		p.env = *env
	}
	if p.env.Budget == nil {
		l := p.env.Limits
		if l.Steps == 0 {
			l.Steps = defaultSteps
		}
		if l.Bytes == 0 {
			l.Bytes = defaultBytes
		}
		p.env.Budget = feel.NewBudget(l)
	}
	p.budget, p.env.Input = p.env.Budget, nil
	p.input = p.env
	return p.newRun(newScope(&cachedVariables{from: vars}, 0))
}

func (p *evalState) newRun(root *scope) *run { return &run{evalState: p, root: root} }

// evalFEEL evaluates an expression. input is the input of unary tests, or nil.
func (r *run) evalFEEL(e *feel.Expression, s *scope, input *feel.Value) (feel.Value, error) {
	if err := r.step(); err != nil {
		return feel.Null, err
	}
	env, before, outer := &r.env, r.input.Input, r.current
	if input != nil {
		env = &r.input
		env.Input = input
	}
	r.current = s
	v, _, err := e.Evaluate(s, env)
	r.current = outer
	r.input.Input = before // restore after nested evaluations
	if err != nil || r.limitErr != nil {
		return feel.Null, r.preferLimitError(err)
	}
	return v, nil
}

// putFunction adds a model function to s. Model functions override built-in functions.
func (p *evalState) putFunction(s *scope, name string, f *feel.Function) {
	s.putFunction(name, f)
	if p.hasModelFunctions {
		return
	}
	p.hasModelFunctions = true
	hosts := p.env.Functions
	p.env.Functions = func(name string, args int) *feel.Function {
		if f := p.current.function(name, args); f != nil || hosts == nil {
			return f
		}
		return hosts(name, args)
	}
	p.input.Functions = p.env.Functions
}

// preferLimitError returns the first limit error of the evaluation, even from a nested call, or else err.
func (p *evalState) preferLimitError(err error) error {
	var limit *feel.LimitError
	if p.limitErr == nil && errors.As(err, &limit) {
		p.limitErr = err
	}
	if p.limitErr != nil {
		return p.limitErr
	}
	return err
}

// cellMatches evaluates an input entry. A nil entry matches everything. variable optionally names the input.
func (r *run) cellMatches(cell *feel.Expression, s *scope, variable string, input *feel.Value) (bool, error) {
	if cell == nil {
		return true, nil
	}
	if variable != "" {
		s = newScope(s, 1)
		s.put(variable, *input)
	}
	v, err := r.evalFEEL(cell, s, input)
	ok, _ := v.AsBool()
	return ok, err
}

// step charges one evaluation.
func (p *evalState) step() error {
	if p.limitErr != nil {
		return p.limitErr
	}
	return p.recordLimitError(p.budget.Step(evaluationSteps))
}

// recordLimitError stores err, if it is not nil, and returns it.
func (p *evalState) recordLimitError(err error) error {
	if err != nil {
		p.limitErr = err
	}
	return err
}

// enter increments the call depth, and leave decrements it.
func (p *evalState) enter() error {
	if err := p.step(); err != nil {
		return err
	}
	return p.recordLimitError(p.budget.Enter())
}

func (p *evalState) leave() { p.budget.Leave() }

// appendTrace adds an entry to the trace, or fails if the trace is too large.
func (p *evalState) appendTrace(d EvaluatedDecision) error {
	p.traced += len(d.Inputs)
	for i := range d.Rules {
		p.traced += len(d.Rules[i].Outputs)
	}
	if p.traced > maxTraced {
		p.limitErr = evalErrorf("the decision tables that were evaluated have more than %d inputs and outputs in all; "+
			"check the requirements and recursion", maxTraced)
		return p.limitErr
	}
	if len(p.evaluated) >= maxEvaluated {
		p.limitErr = evalErrorf(
			"more than %d decisions and business knowledge models were evaluated; check the requirements and recursion",
			maxEvaluated)
		return p.limitErr
	}
	p.evaluated = append(p.evaluated, d)
	return nil
}
