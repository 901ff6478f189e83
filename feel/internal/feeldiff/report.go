package main

import (
	"encoding/json"
	"fmt"
	"maps"
	"math/big"
	"slices"
	"strings"
)

// report counts matching outcomes, and differences by reason.
type report struct {
	show, total             int
	values, types, warnings int
	reasons                 map[string]int
	printed                 int
}

// newReport returns a report that prints at most show differences.
func newReport(show int) *report { return &report{show: show, reasons: map[string]int{}} }

// Categories of differences. "Here" is package feel and "there" is the reference.
const (
	reasonIntegerOverflow = "whole numbers beyond 64 bits: exact here, wrapped around there"
	reasonReferenceThrows = "null and a warning here, an exception there"
	reasonContextOrder    = "entries of contexts: in their order here, in the order of hashes there (five entries " +
		"and more)"
	reasonDurationTruncated    = "scaled durations: exact here, truncated to 32 bits there"
	reasonLimitExceeded        = "a limit is exceeded here; more memory or an exception there"
	reasonRemoveAtPositionZero = "remove with a position between -1 and 1: nothing is removed here, the list is " +
		"returned " +
		"twice there"
	reasonUnknown        = "not explained"
	reasonWarningsDiffer = "same value, other kinds of warnings"
)

// narrowed lists the result types that the reference's truncated duration arithmetic can affect.
var narrowed = map[string]bool{"DURATION": true, "PERIOD": true, "DATE": true, "DATE_TIME": true}

// add compares the two outcomes of an expression and classifies any difference.
func (r *report) add(expression string, theirs, ours outcome) {
	r.total++
	same := theirs.Error == ours.Error && (ours.Error != "" || equal(decodeJSON(ours.Result), decodeJSON(theirs.Result)))
	if same {
		r.values++
		if ours.Type == theirs.Type {
			r.types++
		}
		if ours.Error != "" || slices.Equal(ours.Warnings, theirs.Warnings) {
			r.warnings++
			return
		}
		r.reasons[reasonWarningsDiffer]++
		r.printDifference(reasonWarningsDiffer, expression, theirs, ours)
		return
	}
	reason := reasonUnknown
	switch {
	case theirs.Error == "throws" && ours.Error == "":
		reason = reasonReferenceThrows
	case ours.Error == "fails" && strings.Contains(ours.Message, "allowed"):
		reason = reasonLimitExceeded
	case ours.Error == "" && theirs.Error == "" &&
		(isPermutation(ours.Result, theirs.Result) || strings.Contains(expression, "get entries(")):
		reason = reasonContextOrder
	case ours.Error == "" && theirs.Error == "" && equal(wrap(decodeJSON(ours.Result)), decodeJSON(theirs.Result)):
		reason = reasonIntegerOverflow
	case ours.Error == "" && theirs.Error == "" && strings.Contains(expression, "remove("):
		reason = reasonRemoveAtPositionZero
	case ours.Error == "" && strings.ContainsAny(expression, "*/") && narrowed[ours.Type] && theirs.Error != "parse":
		reason = reasonDurationTruncated
	}
	r.reasons[reason]++
	if reason == reasonUnknown {
		r.printDifference(reason, expression, theirs, ours)
	}
}

func (r *report) printDifference(reason, expression string, theirs, ours outcome) {
	if r.printed++; r.printed > r.show {
		return
	}
	fmt.Printf("%s\n  %s\n    ours      %s\n    reference %s\n", reason, expression, ours, theirs)
}

func (a outcome) String() string {
	if a.Error != "" {
		return a.Error + ": " + a.Message
	}
	return fmt.Sprintf("%s %s %v", a.Result, a.Type, a.Warnings)
}

// equalPercent returns the percentage of expressions with equal values, regardless of types and warnings.
func (r *report) equalPercent() float64 { return 100 * float64(r.values) / float64(max(r.total, 1)) }

func (r *report) print() {
	fmt.Printf("%d expressions: %d values equal (%.2f %%), %d with equal type, %d with equal kinds of warnings\n",
		r.total, r.values, r.equalPercent(), r.types, r.warnings)
	for _, reason := range slices.Sorted(maps.Keys(r.reasons)) {
		fmt.Printf("  %6d  %s\n", r.reasons[reason], reason)
	}
}

// equal compares JSON values, treating numbers as integers or doubles.
func equal(a, b any) bool {
	switch a := a.(type) {
	case json.Number:
		b, ok := b.(json.Number)
		return ok && equalNumbers(a, b)
	case []any:
		b, ok := b.([]any)
		return ok && slices.EqualFunc(a, b, equal)
	case map[string]any:
		b, ok := b.(map[string]any)
		return ok && maps.EqualFunc(a, b, equal)
	}
	return a == b
}

func equalNumbers(a, b json.Number) bool {
	x, ok1 := new(big.Int).SetString(a.String(), 10)
	y, ok2 := new(big.Int).SetString(b.String(), 10)
	if ok1 && ok2 {
		return x.Cmp(y) == 0
	}
	f, err1 := a.Float64()
	g, err2 := b.Float64()
	return err1 == nil && err2 == nil && f == g
}

// wrap narrows whole numbers to 64 bits, as the reference does.
func wrap(x any) any {
	switch x := x.(type) {
	case json.Number:
		f, _, err := big.ParseFloat(x.String(), 10, 4096, big.ToZero)
		if err != nil || !f.IsInt() {
			return x
		}
		n, _ := f.Int(nil)
		low := new(big.Int).And(n, new(big.Int).SetUint64(1<<64-1))
		return json.Number(fmt.Sprint(int64(low.Uint64())))
	case []any:
		out := make([]any, len(x))
		for i, y := range x {
			out[i] = wrap(y)
		}
		return out
	case map[string]any:
		out := map[string]any{}
		for k, y := range x {
			out[k] = wrap(y)
		}
		return out
	}
	return x
}

// isPermutation reports whether a and b contain the same bytes, ignoring spaces.
func isPermutation(a, b []byte) bool {
	letters := func(raw []byte) []byte {
		kept := slices.DeleteFunc(slices.Clone(raw), func(c byte) bool { return c == ' ' })
		slices.Sort(kept)
		return kept
	}
	return slices.Equal(letters(a), letters(b))
}
