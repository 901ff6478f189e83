package contract

import (
	"math/bits"
	"strings"
)

// fieldTable describes the fields of an object to its decoder.
type fieldTable struct {
	names    []string // indexed by bit number
	required uint64
	closed   bool // unknown fields are violations
}

// optional reports whether the current optional field should be decoded. Duplicates are not. A null counts as omitted,
// also when a union's variant is selected.
func (r *reader) optional(seen *uint64, bit uint) bool {
	if !r.markSeen(seen, bit) {
		return false
	}
	if r.null() {
		*seen &^= 1 << bit
		return false
	}
	return r.err == nil
}

// required reports whether the current required field should be decoded. A null is a violation.
func (r *reader) required(seen *uint64, bit uint) bool {
	if !r.markSeen(seen, bit) {
		return false
	}
	if r.peek() == 'n' {
		if r.null() {
			r.violate("must not be null")
		}
		return false
	}
	return true
}

// nullable reports whether the current nullable field should be decoded. A null is recorded in state.
func (r *reader) nullable(seen *uint64, bit uint, state *optState) bool {
	if !r.markSeen(seen, bit) {
		return false
	}
	if r.null() {
		*state = optNull
		return false
	}
	return true
}

// markSeen records the current field in seen. A duplicate is a violation and returns false.
func (r *reader) markSeen(seen *uint64, bit uint) bool {
	if *seen&(1<<bit) != 0 {
		r.violate("is given twice")
		r.peek()
		r.skip()
		return false
	}
	*seen |= 1 << bit
	return r.err == nil
}

// skipUnknown skips a field that the contract does not define. In a closed object that is a violation.
func (r *reader) skipUnknown(m *fieldTable) {
	if m.closed {
		r.violate("is not a known field; known fields: " + strings.Join(m.names, ", "))
	}
	r.peek()
	r.skip()
}

// checkRequired records a violation for each missing required field.
func (r *reader) checkRequired(m *fieldTable, seen uint64) {
	for missing := m.required &^ seen; missing != 0; missing &= missing - 1 {
		r.violateAt(m.names[bits.TrailingZeros64(missing)], "is required")
	}
}

// checkOneOf records a violation unless exactly one of the fields in choice was present.
func (r *reader) checkOneOf(m *fieldTable, seen, choice uint64) {
	if bits.OnesCount64(seen&choice) == 1 || r.err != nil {
		return
	}
	var all, given []string
	for i, name := range m.names {
		if choice&(1<<uint(i)) == 0 {
			continue
		}
		all = append(all, name)
		if seen&(1<<uint(i)) != 0 {
			given = append(given, name)
		}
	}
	what := "neither"
	if len(given) > 0 {
		what = strings.Join(given, " and ")
	}
	r.violate("must have exactly one of " + strings.Join(all, " and ") + ", found " + what)
}

// checkVariant records a violation unless kind, the value of the discriminator field name, is one of variants.
func (r *reader) checkVariant(name, kind string, variants ...string) {
	for _, v := range variants {
		if v == kind {
			return
		}
	}
	r.violateAt(name, "must be one of "+strings.Join(variants, ", ")+", found "+quote(kind))
}

// readList reads an array; rule may be nil.
func readList[T any](r *reader, rule *listRule, read func(*reader) T) []T {
	if !r.openArray("an array") {
		return nil
	}
	list := []T{}
	for r.nextItem() {
		list = append(list, read(r))
	}
	if rule != nil && r.err == nil && !rule.check(r, len(list)) {
		return nil
	}
	return list
}

// readMap reads an object with arbitrary field names. rule limits their number and may be nil.
func readMap[T any](r *reader, rule *listRule, read func(*reader) T) map[string]T {
	if !r.openObject() {
		return nil
	}
	entries := map[string]T{}
	for r.nextField() {
		name := string(r.name)
		if _, duplicate := entries[name]; duplicate {
			r.violate("is given twice")
		}
		entries[name] = read(r)
	}
	if rule != nil && r.err == nil && !rule.check(r, len(entries)) {
		return nil
	}
	return entries
}

// readObject reads an object type of the contract.
func readObject[T any, P interface {
	*T
	decodable
}](r *reader) T {
	var v T
	P(&v).decode(r)
	return v
}

// checkUnique records a violation if list contains a duplicate.
func checkUnique[T comparable](r *reader, list []T, field string) {
	if len(list) < 2 {
		return
	}
	seen := make(map[T]struct{}, len(list))
	for _, v := range list {
		if _, duplicate := seen[v]; duplicate {
			r.violateAt(field, "must not contain duplicates")
			return
		}
		seen[v] = struct{}{}
	}
}

func readString(r *reader) string { return r.string(nil) }
