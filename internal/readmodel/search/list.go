package search

import (
	"cmp"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"iter"
	"slices"
	"strings"

	"github.com/tutti-io/tutti/internal/readmodel/projection"
)

// Several stands between the values of a field that can have more than one: a condition holds when it does for one of them.
const Several = "\x00"

// Texts tells the fields of something that is kept in memory, as texts, by their names in the API. An empty text is no value.
type Texts[T any] map[string]func(T) string

// List searches what is kept in memory, by the same rules as what lies in the read model. What is equal in all that is sorted by comes in the
// order of id, which must be unique.
func List[T any](all iter.Seq[T], id func(T) string, fields Texts[T], q Query) (r Result[T], err error) {
	if err := q.check(); err != nil {
		return r, err
	}
	l := &listing[T]{id: id, fields: fields, sort: q.Sort}
	for _, s := range q.Sort {
		if fields[s.Field] == nil {
			return r, &FieldError{"sort." + s.Field, "is no field that can be sorted by here"}
		}
	}
	var found []T
	for item := range all {
		ok, err := l.matches(item, q)
		if err != nil {
			return r, err
		}
		if ok {
			found = append(found, item)
		}
	}
	slices.SortFunc(found, func(a, b T) int { return l.compare(l.place(a), l.place(b)) })
	if r.Total, r.More = int64(len(found)), len(found) > MaxTotal; r.More {
		r.Total = MaxTotal
	}
	if q.Page.CountOnly {
		return r, nil
	}
	if r.Items, err = l.page(found, q.Page); err != nil || len(r.Items) == 0 {
		return r, err
	}
	r.Start, r.End = l.cursor(r.Items[0]), l.cursor(r.Items[len(r.Items)-1])
	return r, nil
}

// listing is one search of a list.
type listing[T any] struct {
	id     func(T) string
	fields Texts[T]
	sort   []SortField
}

// place is where an item stands: what it is sorted by, and its id.
func (l *listing[T]) place(item T) []string {
	place := make([]string, 0, len(l.sort)+1)
	for _, s := range l.sort {
		place = append(place, l.fields[s.Field](item))
	}
	return append(place, l.id(item))
}

// compare orders places. What has no value comes last, whichever way the others go.
func (l *listing[T]) compare(a, b []string) int {
	for i, s := range l.sort {
		switch {
		case a[i] == b[i]:
			continue
		case a[i] == "":
			return 1
		case b[i] == "":
			return -1
		case s.Desc:
			return cmp.Compare(b[i], a[i])
		}
		return cmp.Compare(a[i], b[i])
	}
	return cmp.Compare(a[len(a)-1], b[len(b)-1])
}

func (l *listing[T]) page(found []T, p Page) ([]T, error) {
	limit := p.Limit
	if limit == 0 {
		limit = DefaultLimit
	}
	from := p.From
	if text := p.After + p.Before; text != "" {
		place, err := l.read(text)
		if err != nil {
			return nil, err
		}
		at, is := slices.BinarySearchFunc(found, place, func(item T, place []string) int { return l.compare(l.place(item), place) })
		if p.Before != "" {
			return found[max(0, at-limit):at], nil
		}
		if from = at; is {
			from++
		}
	}
	from = min(from, len(found))
	return found[from:min(len(found), from+limit)], nil
}

// signature tells orders apart, so that a cursor is only followed in the order that it was made in.
func (l *listing[T]) signature() string {
	var b strings.Builder
	for _, s := range l.sort {
		fmt.Fprintf(&b, "%s %t,", s.Field, s.Desc)
	}
	return b.String()
}

func (l *listing[T]) cursor(item T) string {
	data, err := json.Marshal(append([]string{l.signature()}, l.place(item)...))
	if err != nil {
		panic(err) // texts always have a JSON form
	}
	return base64.StdEncoding.EncodeToString(data)
}

func (l *listing[T]) read(text string) ([]string, error) {
	data, err := base64.StdEncoding.DecodeString(text)
	var list []string
	if err != nil || len(text) > maxCursor || json.Unmarshal(data, &list) != nil {
		return nil, fmt.Errorf("%w: it is damaged", ErrCursor)
	}
	if len(list) != len(l.sort)+2 || list[0] != l.signature() {
		return nil, fmt.Errorf("%w: it belongs to another order; use it with the sort that it came from", ErrCursor)
	}
	return list[1:], nil
}

func (l *listing[T]) matches(item T, q Query) (bool, error) {
	ok, err := l.all(item, q.Conditions)
	if !ok || err != nil || len(q.Or) == 0 {
		return ok, err
	}
	for _, group := range q.Or {
		if ok, err := l.all(item, group); ok || err != nil {
			return ok, err
		}
	}
	return false, nil
}

func (l *listing[T]) all(item T, conditions []Condition) (bool, error) {
	for _, c := range conditions {
		field := l.fields[c.Field]
		if field == nil {
			return false, &FieldError{c.Field, "is no field that can be filtered by here"}
		}
		values, err := bindAll(c, isText)
		if err != nil {
			return false, err
		}
		if !slices.ContainsFunc(strings.Split(field(item), Several), func(text string) bool { return holds(c.Op, text, values) }) {
			return false, nil
		}
	}
	return true, nil
}

// holds compares a text. An empty one is no value, and asks for none.
func holds(op Op, text string, values []bound) bool {
	in := slices.ContainsFunc(values, func(v bound) bool { return v.v == text })
	switch op {
	case Exists:
		return (text != "") == (values[0].v != int64(0))
	case Eq, In:
		return in
	case Neq, NotIn:
		return !in
	}
	value, _ := values[0].v.(string)
	switch {
	case text == "":
		return false
	case op == Like:
		return projection.Like(text, value)
	case op == Gt:
		return text > value
	case op == Gte:
		return text >= value
	case op == Lt:
		return text < value
	}
	return text <= value
}
