package search

import (
	"context"
	"slices"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/readmodel/projection"
)

// find runs a query and reads its page and its total from the same snapshot.
func find[T any](ctx context.Context, v *View, e *entity[T], q Query, restrict *statement) (res Result[T], err error) {
	p, err := e.plan(v.ask(), q, restrict)
	if err != nil {
		return res, err
	}
	errand := e.errand(q)
	var first, last cursor
	whole, complete := p.cursor == nil && !q.Page.CountOnly, false
	page := func(s *snapshot) (err error) {
		chosen, err := e.choosePage(s, q, p)
		if err != nil {
			return err
		}
		res.Items, first, last, err = fetch(s, e, p, chosen)
		if complete = whole && len(res.Items) < p.limit && (len(res.Items) > 0 || p.offset == 0); complete {
			res.Total = int64(p.offset + len(res.Items))
		}
		return err
	}
	if whole && narrow(q.Conditions) { // a page that is not full gives the total without a transaction
		err = v.once(ctx, errand, "searching "+e.name, page)
	}
	if err == nil && !complete {
		err = v.read(ctx, errand, "searching "+e.name, func(s *snapshot) error {
			if !q.Page.CountOnly {
				if err := page(s); err != nil || complete {
					return err
				}
			}
			return total(s, v, e, p, q, restrict, &res.Total)
		})
	}
	if err != nil {
		return Result[T]{}, err
	}
	return newResult(&p.pager, res.Items, first, last, res.Total), nil
}

// countMatches computes a query's total, from the instance counters if possible.
func total[T any](s *snapshot, v *View, e *entity[T], p *plan, q Query, restrict *statement, total *int64) error {
	if restrict == nil {
		if known := e.counted(v.ask(), q); known != nil {
			if n, ok := s.count(known); ok {
				*total = n
				return nil
			}
		}
	}
	if adaptive := e.adaptive(s, q, p); adaptive != nil {
		n, err := adaptive.total()
		*total = n
		return err
	}
	count, err := p.count()
	if err != nil {
		return err
	}
	return s.first(count.sql, count.args, func(scan func(...any) error) error { return scan(total) })
}

// fetchPage returns the rows of a page and the positions of its first and last row.
func fetch[T any](s *snapshot, e *entity[T], p *plan, page statement) (items []T, first, last cursor, err error) {
	sorts := make([]any, len(p.order.fields)-1)
	targets := make([]any, len(sorts))
	for i := range sorts {
		targets[i] = &sorts[i]
	}
	memory := meter{ctx: s.ctx}
	scanner := e.rows.Scanner(s.reader.store.Names)
	err = s.rows(page.sql, page.args, func(scan func(...any) error) error {
		items = append(items, *new(T))
		item := &items[len(items)-1]
		if err := scanner.Scan(item, func(dest ...any) error {
			if err := scan(append(dest, targets...)...); err != nil {
				return err
			}
			return memory.add(dest)
		}); err != nil {
			return err
		}
		last = cursor{key: any(item).(record.Record).RecordKey()}
		if len(items) == 1 {
			first = cursor{values: slices.Clone(sorts), key: last.key}
		}
		return nil
	})
	last.values = slices.Clone(sorts)
	if p.backwards {
		slices.Reverse(items)
		first, last = last, first
	}
	return items, first, last, err
}

// get returns the entity with a key. It returns ErrNotFound if there is none in the caller's tenants, and a
// ForbiddenError if the caller lacks the permission.
func get[T any](ctx context.Context, v *View, e *entity[T], key int64) (*T, error) {
	where := " WHERE t.key = ?"
	if e.always != "" {
		where += " AND " + e.always
	}
	item, err := one(ctx, v, e.name, e.rows, where, key)
	if err != nil {
		return nil, err
	}
	if task, ok := any(item).(*record.UserTask); ok && v.access.Tenants.Has(task.TenantID) && v.access.named(task.Assignee, task.CandidateUsers, task.CandidateGroups) {
		return item, nil
	}
	return item, v.access.admits(e.rights.needs, e.rows.Belongs(item))
}

// selectOne returns the first row that matches a WHERE clause, or ErrNotFound. It does not check permissions.
func one[T any](ctx context.Context, v *View, name string, rows *projection.Rows[T], where string, args ...any) (*T, error) {
	item := new(T)
	err := v.once(ctx, projection.LookUp, "reading "+name, func(s *snapshot) error {
		return s.first("SELECT "+rows.Select+" FROM "+rows.Table+" t"+where, args, func(scan func(...any) error) error {
			memory := meter{ctx: s.ctx}
			return rows.Scanner(s.reader.store.Names).Scan(item, func(dest ...any) error {
				if err := scan(dest...); err != nil {
					return err
				}
				return memory.add(dest)
			})
		})
	})
	if err != nil {
		return nil, err
	}
	return item, nil
}

// totalFromCounters returns a function that computes a query's total from the instance counters, or nil if the counters
// cannot express the conditions.
func (e *entity[T]) counted(ask question, q Query) func(projection.Counts) int64 {
	if !e.indexed && !e.byElement || len(q.Or) > 0 {
		return nil
	}
	b := builder{question: &ask}
	in, rest, err := e.belongs(&b, q.Conditions, true)
	if err != nil || in.own {
		return nil
	}
	by, numbers := projection.ByProcess, []int64{0}
	if len(in.fits) > 0 {
		numbers = in.numbers(ask.names)
	}
	if in.versions != nil {
		by = projection.ByDefinition
		numbers = slices.DeleteFunc(slices.Clone(in.versions), func(version int64) bool {
			return !slices.Contains(in.numbers(ask.names), ask.names.ProcessOf(version))
		})
		slices.Sort(numbers)
		numbers = slices.Compact(numbers)
	}
	if e.byElement {
		by = projection.ByElement
		at := slices.IndexFunc(rest, func(c Condition) bool { return c.Field == "elementId" })
		ok := at < 0 && in.versions == nil
		switch {
		case ok && len(in.fits) > 0:
			numbers = ask.names.ElementsIn(in.numbers(ask.names))
		case at >= 0:
			numbers, ok = in.elements(ask.names, rest[at])
			rest = slices.Delete(slices.Clone(rest), at, at+1)
		}
		if !ok {
			return nil
		}
	}
	states := 0
	for _, c := range rest {
		isState := c.Field == "state" && c.Op == Eq && slices.Contains([]any{"ACTIVE", "COMPLETED", "TERMINATED"}, c.Values[0])
		if !isState && !namesVersions(c) {
			return nil
		}
		if isState {
			states++
		}
	}
	if states > 1 {
		return nil
	}
	return func(c projection.Counts) int64 { return fitting(c.Sum(by, numbers), q.Conditions) }
}
