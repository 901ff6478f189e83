package contract

import (
	"strings"
	"time"
)

// Op is a filter operator.
type Op uint8

const (
	OpEq     Op = iota + 1 // equal to Values[0]
	OpNeq                  // not equal to Values[0]; a field without a value is not equal
	OpExists               // has a value (Exists true) or none (false)
	OpIn                   // one of Values; an empty list in a request is ignored
	OpNotIn                // none of Values
	OpLike                 // matches Values[0]: * is any string, ? one character, backslash escapes
	OpGt
	OpGte
	OpLt
	OpLte
	OpHasAll   // the field is a list that contains all of Values (tags)
	OpVariable // the variable or metadata entry called Name matches every condition in All
	OpOr       // all conditions of at least one group in Any match
)

var opNames = [...]string{
	OpEq:       "$eq",
	OpNeq:      "$neq",
	OpExists:   "$exists",
	OpIn:       "$in",
	OpNotIn:    "$notIn",
	OpLike:     "$like",
	OpGt:       "$gt",
	OpGte:      "$gte",
	OpLt:       "$lt",
	OpLte:      "$lte",
	OpHasAll:   "has all",
	OpVariable: "variable",
	OpOr:       "$or",
}

func (o Op) String() string {
	if int(o) < len(opNames) {
		return opNames[o]
	}
	return "?"
}

// ValueKind selects the field of a Value that is set.
type ValueKind uint8

const (
	Text ValueKind = iota + 1
	Number
	Time
	Flag
)

// Value is a value that a field is compared with. Keys are numbers.
type Value struct {
	Kind   ValueKind
	Text   string
	Number int64
	Time   time.Time
	Flag   bool
}

// Condition is one predicate of a search. A result must match all conditions.
type Condition struct {
	// Field is the field's name in the contract, such as "processInstanceKey"; "$or" for OpOr.
	Field  string
	Op     Op
	Values []Value
	Exists bool          // for OpExists
	Name   string        // for OpVariable: the variable's name
	All    []Condition   // for OpVariable: conditions on the variable's value
	Any    [][]Condition // for OpOr
}

// SortField is one sort criterion. The decoder has checked that the search supports Field.
type SortField struct {
	Field string
	Desc  bool
}

// Page is the part of the result to return. At most one of From, After and Before is set.
type Page struct {
	From          Opt[int32]  // number of items to skip
	After, Before Opt[string] // a cursor of an earlier result
	Limit         int32       // number of items to return, from 1 to 10,000, or 0 with CountOnly
	CountOnly     bool        // the request has limit 0: return only the total
}

const (
	defaultLimit = 100
	maxLimit     = 10_000
)

// SearchRequest is implemented by the body of every search request.
type SearchRequest interface {
	Paging() Page
	Sorting() []SortField
	Conditions() []Condition
}

// pageModes is a bit set of the pagination modes that a search supports.
type pageModes uint8

const (
	pageFrom pageModes = 1 << iota
	pageAfter
	pageBefore
)

var (
	pageFields = [...]fieldTable{
		pageFrom:                          {names: []string{"limit", "from"}, closed: true},
		pageAfter:                         {names: []string{"limit", "after"}, closed: true},
		pageFrom | pageAfter | pageBefore: {names: []string{"limit", "from", "after", "before"}, closed: true},
	}
	cursorRule = stringRule{match: isBase64, shape: "a cursor of an earlier search"}
)

// page reads a page request. The fields that are present select the pagination mode.
func (r *reader) page(modes pageModes) Page {
	p := Page{Limit: defaultLimit}
	if !r.openObject() {
		return p
	}
	var seen uint64
	var given []string
	for r.nextField() {
		switch {
		case string(r.name) == "limit":
			if r.optional(&seen, 0) {
				p.Limit = r.int32(0, maxLimit)
				p.CountOnly = p.Limit == 0
			}
		case string(r.name) == "from" && modes&pageFrom != 0:
			if r.optional(&seen, 1) {
				p.From = Some(r.int32(0, 1<<31-1))
				given = append(given, "from")
			}
		case string(r.name) == "after" && modes&pageAfter != 0:
			if r.optional(&seen, 2) {
				p.After = Some(r.string(&cursorRule))
				given = append(given, "after")
			}
		case string(r.name) == "before" && modes&pageBefore != 0:
			if r.optional(&seen, 3) {
				p.Before = Some(r.string(&cursorRule))
				given = append(given, "before")
			}
		default:
			r.skipUnknown(&pageFields[modes])
		}
	}
	if len(given) > 1 {
		r.violate("must have only one of from, after and before, found " + strings.Join(given, " and "))
	}
	return p
}

func (p Page) paging() Page {
	if p.Limit == 0 && !p.CountOnly {
		p.Limit = defaultLimit
	}
	return p
}

var (
	sortFields = fieldTable{names: []string{"field", "order"}, required: 1, closed: true}
	sortOrders = []string{"ASC", "DESC"}
)

// sort reads sort criteria. Only the given fields are allowed.
func (r *reader) sort(fields []string) []SortField {
	return readList(r, nil, func(r *reader) SortField {
		var s SortField
		if !r.openObject() {
			return s
		}
		var seen uint64
		for r.nextField() {
			switch string(r.name) {
			case "field":
				if r.required(&seen, 0) {
					s.Field = r.enum(fields)
				}
			case "order":
				if r.optional(&seen, 1) {
					s.Desc = r.enum(sortOrders) == "DESC"
				}
			default:
				r.skipUnknown(&sortFields)
			}
		}
		r.checkRequired(&sortFields, seen)
		return s
	})
}
