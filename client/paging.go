package client

import (
	"iter"
)

// Page selects a page of search results. Create it with [Limit], [From], [After] or [Before]. The zero Page uses the
// cluster's default, the first 100 items.
type Page struct{ page }

// OffsetPage is a [Page] for searches that only support offsets. Create it with [OffsetFrom].
type OffsetPage struct{ page }

// CursorPage is a [Page] for searches that only support forward cursors. Create it with [CursorAfter].
type CursorPage struct{ page }

// page holds the fields of all pagination modes. Each constructor sets one mode.
type page struct {
	Limit  int    `json:"limit,omitzero"`
	From   int    `json:"from,omitzero"`
	After  string `json:"after,omitzero"`
	Before string `json:"before,omitzero"`

	startedMidway bool // iteration began after an unknown number of items
	itemsRead     int
}

// Limit selects the first page of at most n items.
func Limit(n int) Page { return Page{page{Limit: n}} }

// From selects at most n items starting at offset skip.
func From(skip, n int) Page { return Page{page{Limit: n, From: skip}} }

// After selects at most n items after a cursor: the EndCursor of the page before.
func After(cursor string, n int) Page { return Page{page{Limit: n, After: cursor}} }

// Before selects at most n items before a cursor: the StartCursor of the page after.
func Before(cursor string, n int) Page { return Page{page{Limit: n, Before: cursor}} }

// OffsetFrom selects at most n items starting at offset skip.
func OffsetFrom(skip, n int) OffsetPage { return OffsetPage{page{Limit: n, From: skip}} }

// CursorAfter selects at most n items after a cursor; an empty cursor is the start.
func CursorAfter(cursor string, n int) CursorPage { return CursorPage{page{Limit: n, After: cursor}} }

// pager is implemented by page types that can compute the following page.
type pager[P any] interface {
	next(resp SearchQueryPageResponse, items int) (P, bool)
}

// nextByCursor returns the following page and whether it may have items. A short page is not necessarily the last,
// because a cluster may cap the page size.
func (p page) nextByCursor(resp SearchQueryPageResponse, items int) (page, bool) {
	cursor, ok := resp.EndCursor.Get()
	if !ok || cursor == "" || items == 0 || cursor == p.After { // an unchanged cursor would loop forever
		return p, false
	}
	later := p.startedMidway || p.itemsRead == 0 && (p.From > 0 || p.After != "" || p.Before != "")
	next := page{Limit: p.Limit, After: cursor, startedMidway: later, itemsRead: p.itemsRead + items}
	if items < p.Limit && !resp.HasMoreTotalItems && (later || int64(next.itemsRead) >= resp.TotalItems) {
		return p, false
	}
	return next, true
}

func (p Page) next(resp SearchQueryPageResponse, items int) (Page, bool) {
	n, more := p.nextByCursor(resp, items)
	return Page{n}, more
}

func (p CursorPage) next(resp SearchQueryPageResponse, items int) (CursorPage, bool) {
	n, more := p.nextByCursor(resp, items)
	return CursorPage{n}, more
}

func (p OffsetPage) next(resp SearchQueryPageResponse, items int) (OffsetPage, bool) {
	p.From += items
	more := items > 0 && (resp.HasMoreTotalItems || int64(p.From) < resp.TotalItems)
	return p, more
}

// pagesOf iterates over the items of all pages, starting at first.
func pagesOf[P pager[P], T any](first P, read func(P) ([]T, SearchQueryPageResponse, error)) iter.Seq2[T, error] {
	return func(yield func(T, error) bool) {
		for p, more := first, true; more; {
			items, resp, err := read(p)
			if err != nil {
				var none T
				yield(none, err)
				return
			}
			for _, item := range items {
				if !yield(item, nil) {
					return
				}
			}
			p, more = p.next(resp, len(items))
		}
	}
}
