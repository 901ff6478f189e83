// Package diagnostic collects and formats the errors and warnings found in BPMN and DMN files.
package diagnostic

import (
	"fmt"
	"slices"
	"strings"

	"github.com/tutti-io/tutti/internal/xmlread"
)

const (
	// MaxReported limits the problems in an InvalidError.
	MaxReported = 200
	// MaxCollected limits the problems that a Collector holds before it sorts them.
	MaxCollected = 5 * MaxReported
)

// Problem is an error or warning with its location in a model.
type Problem struct {
	File        string
	ElementID   string // the nearest BPMN element with an ID, or the DMN decision; "" for the whole file
	ElementType string // BPMN only: the XML name, such as "serviceTask"
	Part        string // DMN only: the location in the decision, such as "rule 3, input entry 2 (Age)"
	Line        int    // starts at 1; 0 if unknown
	Message     string
}

// String returns the location and the message on one line.
func (p Problem) String() string {
	var location []string
	if p.Line > 0 {
		location = append(location, fmt.Sprintf("line %d", p.Line))
	}
	if p.ElementID != "" {
		location = append(location, strings.TrimSpace(p.ElementType+" '"+xmlread.Clip(p.ElementID)+"'"))
	} else if p.ElementType != "" {
		location = append(location, "<"+p.ElementType+">")
	}
	if p.Part != "" {
		location = append(location, p.Part)
	}
	if len(location) == 0 {
		return p.Message
	}
	return strings.Join(location, ", ") + ": " + p.Message
}

// InvalidError lists the problems of a rejected file in line order.
type InvalidError struct {
	File     string
	Problems []Problem
	More     int // number of omitted problems
}

// Error returns the file name followed by one line per problem.
func (e *InvalidError) Error() string {
	var b strings.Builder
	fmt.Fprintf(&b, "'%s':", e.File)
	for _, p := range e.Problems {
		b.WriteString("\n- " + p.String())
	}
	if e.More > 0 {
		fmt.Fprintf(&b, "\n- and %d more", e.More)
	}
	return b.String()
}

// Collector accumulates the problems of one file.
type Collector struct {
	File     string
	Problems []Problem
	dropped  int
}

// Add records the result of describe. Beyond MaxCollected it only counts the problem and does not call describe.
func (c *Collector) Add(describe func() Problem) {
	if len(c.Problems) >= MaxCollected {
		c.dropped++
		return
	}
	c.Problems = append(c.Problems, describe())
}

// Sorted returns the problems in line order, with File set and consecutive duplicates removed.
func (c *Collector) Sorted() []Problem {
	sorted := slices.Clone(c.Problems)
	for i := range sorted {
		sorted[i].File = c.File
	}
	slices.SortStableFunc(sorted, func(a, b Problem) int { return a.Line - b.Line })
	return slices.Compact(sorted)
}

// Err returns the problems as an *InvalidError, or nil if there are none.
func (c *Collector) Err() error {
	sorted := c.Sorted()
	if len(sorted) == 0 {
		return nil
	}
	n := min(len(sorted), MaxReported)
	return &InvalidError{File: c.File, Problems: sorted[:n], More: len(sorted) - n + c.dropped}
}
