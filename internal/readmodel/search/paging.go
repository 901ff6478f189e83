package search

import (
	"cmp"
	"slices"
)

// pager is a validated Page in a sort order. Searches of the read model and of lists in memory share it, so they have
// the same defaults, cursors and totals.
type pager struct {
	order         order
	limit, offset int
	cursor        *cursor // nil for the first page and for paging by offset
	backwards     bool    // the page ends before the cursor
}

// newPager applies the defaults to a page and decodes its cursor.
func newPager(o order, page Page) (pager, error) {
	p := pager{order: o, limit: cmp.Or(page.Limit, DefaultLimit), offset: page.From, backwards: page.Before != ""}
	if encoded := cmp.Or(page.After, page.Before); encoded != "" {
		c, err := o.decode(encoded)
		if err != nil {
			return p, err
		}
		p.cursor = &c
	}
	return p, nil
}

// positioned is an item with its position in a sort order.
type positioned[T any] struct {
	item     T
	position cursor
}

// selectPage sorts all matches and returns those on the page. plan.selectKeys is the equivalent in SQL.
func selectPage[T any](p *pager, matches []positioned[T]) []positioned[T] {
	slices.SortFunc(matches, func(a, b positioned[T]) int { return p.order.compare(a.position, b.position) })
	start := min(p.offset, len(matches))
	if p.cursor != nil {
		var found bool
		start, found = slices.BinarySearchFunc(matches, *p.cursor, func(m positioned[T], c cursor) int {
			return p.order.compare(m.position, c)
		})
		if p.backwards {
			return matches[max(0, start-p.limit):start]
		}
		if found {
			start++
		}
	}
	return matches[start:min(len(matches), start+p.limit)]
}

// newResult builds the result for a page, given the positions of its first and last item. It caps the total.
func newResult[T any](p *pager, items []T, first, last cursor, total int64) Result[T] {
	r := Result[T]{Items: items, Total: min(total, MaxTotal), More: total > MaxTotal}
	if len(items) > 0 {
		r.Start, r.End = p.order.encode(first), p.order.encode(last)
	}
	return r
}

// readPositions runs a statement that selects keys and their sort values in reading direction. It returns them in the
// order of the page.
func (p *pager) readPositions(s *snapshot, page statement) (positions []cursor, err error) {
	err = s.rows(page.sql, page.args, func(scan func(...any) error) error {
		c := cursor{values: make([]any, len(p.order.fields)-1)}
		targets := []any{&c.key}
		for i := range c.values {
			targets = append(targets, &c.values[i])
		}
		err := scan(targets...)
		positions = append(positions, c)
		return err
	})
	if p.backwards {
		slices.Reverse(positions)
	}
	return positions, err
}

// resultAt is like newResult, given the positions of all items.
func resultAt[T any](p *pager, items []T, positions []cursor, total int64) Result[T] {
	var first, last cursor
	if len(positions) > 0 {
		first, last = positions[0], positions[len(positions)-1]
	}
	return newResult(p, items, first, last, total)
}
