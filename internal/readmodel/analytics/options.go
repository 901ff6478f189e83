package analytics

import (
	"errors"
	"fmt"
)

// maxIntervals limits the parts of a period.
const maxIntervals = 400

// Options defines what a report covers.
type Options struct {
	// Bounds divides the period into intervals. The first bound is its start, and the last its exclusive end.
	Bounds []int64 `json:"bounds"`
	// Target is the longest duration that counts for Report.WithinTarget.
	Target int64 `json:"target"`
	// Duration restricts the finished instances. It does not affect the volume of work.
	Duration Range `json:"duration"`
	// PageSize is the number of instances that a Finder returns. 0 means DefaultPageSize.
	PageSize int `json:"pageSize"`

	Now           int64                `json:"-"`
	ShowTasks     bool                 `json:"-"`
	ShowAssignees bool                 `json:"-"`
	ShowDecision  func(id string) bool `json:"-"`

	OmitTerminatedDurations bool `json:"-"` // restricts Element.Durations to the executions that completed
}

// Validate returns the JSON name of the first invalid field, and the reason.
func (o *Options) Validate() (field string, err error) {
	if n := len(o.Bounds); n < 2 || n > maxIntervals+1 {
		return "bounds", fmt.Errorf("has %d times, but must have from 2 to %d", n, maxIntervals+1)
	}
	for n, bound := range o.Bounds {
		if bound < 0 || n > 0 && bound <= o.Bounds[n-1] {
			return "bounds", errors.New("must be ascending Unix times in milliseconds")
		}
	}
	if o.Target < 0 {
		return "target", fmt.Errorf("is %d, but must not be negative", o.Target)
	}
	if o.PageSize < 0 || o.PageSize > MaxPageSize {
		return "pageSize", fmt.Errorf("is %d, but must be from 1 to %d", o.PageSize, MaxPageSize)
	}
	return "duration", o.Duration.validate()
}

// Period returns the range from the first to the last bound.
func (o *Options) Period() Range { return Range{o.Bounds[0], o.Bounds[len(o.Bounds)-1]} }

// isVisible reports whether the caller may see the facts with a label.
func (o *Options) isVisible(l Label) bool {
	switch l.Kind {
	case TaskFact, GroupFact:
		return o.ShowTasks
	case AssigneeFact:
		return o.ShowTasks && o.ShowAssignees
	case EvaluationFact, RuleFact:
		return o.ShowDecision != nil && o.ShowDecision(l.ID)
	}
	return true
}
