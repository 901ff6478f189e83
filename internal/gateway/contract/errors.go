package contract

import (
	"fmt"
	"strings"
)

// Location is the part of a request that contains a violation.
type Location uint8

const (
	InBody Location = iota
	InPath
	InQuery
)

// Violation is one validation failure. Path names the parameter or field, such as "startInstructions[0].elementId", and
// is empty for the whole body. Message continues a sentence that begins with the path.
type Violation struct {
	In      Location
	Path    string
	Message string
}

// maxViolations limits the violations recorded per request, which bounds the memory that a hostile body can use.
const maxViolations = 50

// ValidationError reports a well-formed request that violates the contract.
type ValidationError struct {
	Violations []Violation
	// Truncated is true if validation stopped at maxViolations.
	Truncated bool
}

// NewViolation returns an error with one body violation, for checks done by handlers.
func NewViolation(path, format string, args ...any) *ValidationError {
	return &ValidationError{Violations: []Violation{{Path: path, Message: fmt.Sprintf(format, args...)}}}
}

// Add records a violation in the body.
func (e *ValidationError) Add(path, format string, args ...any) {
	e.add(Violation{Path: path, Message: fmt.Sprintf(format, args...)})
}

func (e *ValidationError) add(v Violation) {
	if len(e.Violations) >= maxViolations {
		e.Truncated = true
		return
	}
	e.Violations = append(e.Violations, v)
}

// Err returns e when it holds violations, and nil otherwise.
func (e *ValidationError) Err() error {
	if e == nil || len(e.Violations) == 0 {
		return nil
	}
	return e
}

// OnlyInParameters reports whether all violations are in path or query parameters.
func (e *ValidationError) OnlyInParameters() bool {
	for _, v := range e.Violations {
		if v.In == InBody {
			return false
		}
	}
	return true
}

// Error lists all violations in one line.
func (e *ValidationError) Error() string {
	var b strings.Builder
	for i, v := range e.Violations {
		if i > 0 {
			b.WriteString("; ")
		}
		switch {
		case v.In == InPath:
			b.WriteString("path parameter ")
		case v.In == InQuery:
			b.WriteString("query parameter ")
		case v.Path == "":
			b.WriteString("the request body ")
		}
		b.WriteString(v.Path)
		if v.Path != "" {
			b.WriteByte(' ')
		}
		b.WriteString(v.Message)
	}
	if e.Truncated {
		b.WriteString("; and more")
	}
	return b.String()
}

// SyntaxError reports a request body that is missing or cannot be parsed.
type SyntaxError struct {
	Message string
	// Line and Column are the 1-based position in the body, or 0 if there is no position.
	Line, Column int
}

func (e *SyntaxError) Error() string {
	if e.Line == 0 {
		return e.Message
	}
	return fmt.Sprintf("%s (line %d, column %d)", e.Message, e.Line, e.Column)
}
