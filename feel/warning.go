package feel

import "fmt"

// WarningType classifies a [Warning].
type WarningType string

// The kinds of warnings.
const (
	NoVariableFound           WarningType = "NO_VARIABLE_FOUND"
	NoContextEntryFound       WarningType = "NO_CONTEXT_ENTRY_FOUND"
	NoPropertyFound           WarningType = "NO_PROPERTY_FOUND"
	NoFunctionFound           WarningType = "NO_FUNCTION_FOUND"
	FunctionInvocationFailure WarningType = "FUNCTION_INVOCATION_FAILURE"
	NotComparable             WarningType = "NOT_COMPARABLE"
	InvalidType               WarningType = "INVALID_TYPE"
	AssertFailure             WarningType = "ASSERT_FAILURE"
	UnknownFailure            WarningType = "UNKNOWN"
)

// Warning explains why a subexpression evaluated to null.
type Warning struct {
	Type    WarningType
	Message string
}

func (w Warning) String() string { return fmt.Sprintf("[%s] %s", w.Type, w.Message) }

// LimitError reports that an evaluation exceeded its [Limits].
type LimitError struct {
	Limit string // "steps", "bytes", "depth" (of calls), "nesting" (of values) or "time"
	Max   int64  // the limit's value; milliseconds for "time"
}

func (e *LimitError) Error() string {
	switch e.Limit {
	case "steps":
		return fmt.Sprintf(
			"the evaluation needs more than the %d steps allowed; make the lists and ranges it goes through smaller", e.Max)
	case "bytes":
		return fmt.Sprintf("the evaluation produces values of more than the %d bytes allowed", e.Max)
	case "nesting":
		return fmt.Sprintf("the evaluation makes lists and contexts nested deeper than %d levels", e.Max)
	case "depth":
		return fmt.Sprintf("functions call each other more than %d levels deep; check that the recursion ends", e.Max)
	}
	return fmt.Sprintf("the evaluation took longer than the %d ms allowed", e.Max)
}

// AssertError reports a failed assert().
type AssertError struct{ Message string }

func (e *AssertError) Error() string { return e.Message }

// EvaluationError reports a failure that does not become null, such as a qualified call on a non-context or `?` without
// an input.
type EvaluationError struct{ Message string }

func (e *EvaluationError) Error() string { return e.Message }

// ParseError reports a syntax error.
type ParseError struct {
	Line, Column int    // from 1; the column counts characters
	Expected     string // the tokens that are valid at this position
	Found        string // the next few characters, or "" at the end
}

func (e *ParseError) Error() string {
	found := "the end"
	if e.Found != "" {
		found = quote(e.Found)
	}
	return fmt.Sprintf("line %d, column %d: expected %s, found %s", e.Line, e.Column, e.Expected, found)
}
