package search

import (
	"context"
	"slices"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/readmodel/projection"
)

// find runs a query and reads its page and its total from the same snapshot.
func find[T any](ctx context.Context, v *View, e *entity[T], q Query, restrict *statement) (res Result[T], err error) {
	p, err := e.plan(v.newPlanContext(), q, restrict)
	if err != nil {
		return res, err
	}
	class := e.queryClass(q)
	var first, last cursor
	pagesByOffset, hasTotal := p.cursor == nil && !q.Page.CountOnly, false
	page := func(s *snapshot) (err error) {
		chosen, err := e.choosePage(s, q, p)
		if err != nil {
			return err
		}
		res.Items, first, last, err = fetchPage(s, e, p, chosen)
		if hasTotal = pagesByOffset && len(res.Items) < p.limit && (len(res.Items) > 0 || p.offset == 0); hasTotal {
			res.Total = int64(p.offset + len(res.Items))
		}
		return err
	}
	if pagesByOffset && isNarrow(q.Conditions) { // a page that is not full gives the total without a transaction
		err = v.withoutTransaction(ctx, class, "searching "+e.name, page)
	}
	if err == nil && !hasTotal {
		err = v.inTransaction(ctx, class, "searching "+e.name, func(s *snapshot) error {
			if !q.Page.CountOnly {
				if err := page(s); err != nil || hasTotal {
					return err
				}
			}
			return countMatches(s, v, e, p, q, restrict, &res.Total)
		})
	}
	if err != nil {
		return Result[T]{}, err
	}
	return newResult(&p.pager, res.Items, first, last, res.Total), nil
}

// countMatches computes a query's total, from the instance counters if possible.
func countMatches[T any](
	s *snapshot, v *View, e *entity[T], p *plan, q Query, restrict *statement, total *int64,
) error {
	if restrict == nil {
		if known := e.totalFromCounters(v.newPlanContext(), q); known != nil && p.pc.choose("read counters", true) {
			count, isExact, err := s.sumCounters(*known)
			if *total = countInState(count, q.Conditions); err != nil || isExact {
				return err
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
	return s.firstRow(count.sql, count.args, func(scan func(...any) error) error { return scan(total) })
}

// fetchPage returns the rows of a page and the positions of its first and last row.
func fetchPage[T any](s *snapshot, e *entity[T], p *plan, page statement) (items []T, first, last cursor, err error) {
	sorts := make([]any, len(p.order.fields)-1)
	targets := make([]any, len(sorts))
	for i := range sorts {
		targets[i] = &sorts[i]
	}
	memory := memoryMeter{ctx: s.ctx}
	scanner := e.rows.Scanner(s.reader.store.Dictionary)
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
	if e.baseCondition != "" {
		where += " AND " + e.baseCondition
	}
	item, err := selectOne(ctx, v, e.name, e.rows, where, key)
	if err != nil {
		return nil, err
	}
	if task, ok := any(item).(*record.UserTask); ok && v.access.Tenants.Has(task.TenantID) &&
		v.access.isOwnTask(task.Assignee, task.CandidateUsers, task.CandidateGroups) {
		return item, nil
	}
	return item, v.access.authorize(e.rule.permission, e.rows.Owner(item))
}

// selectOne returns the first row that matches a WHERE clause, or ErrNotFound. It does not check permissions.
func selectOne[T any](
	ctx context.Context, v *View, name string, rows *projection.Rows[T], where string, args ...any,
) (*T, error) {
	item := new(T)
	err := v.withoutTransaction(ctx, projection.Lookup, "reading "+name, func(s *snapshot) error {
		return s.firstRow("SELECT "+rows.Select+" FROM "+rows.Table+" t"+where, args, func(scan func(...any) error) error {
			memory := memoryMeter{ctx: s.ctx}
			return rows.Scanner(s.reader.store.Dictionary).Scan(item, func(dest ...any) error {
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

// totalFromCounters returns the instance counters that add up to a query's total, or nil if the counters cannot
// express the conditions.
func (e *entity[T]) totalFromCounters(pc planContext, q Query) *counterSet {
	if !e.hasOwnerIndex && !e.hasElementIndex || len(q.Or) > 0 {
		return nil
	}
	b := builder{planContext: &pc}
	owners, rest, err := e.splitOwnerFilter(&b, q.Conditions, true)
	if err != nil || owners.includesOwnTasks {
		return nil
	}
	by, numbers := projection.ByProcess, []int64{0}
	if len(owners.predicates) > 0 {
		numbers = owners.numbers(pc.dict)
	}
	if owners.versions != nil {
		by = projection.ByDefinition
		numbers = slices.DeleteFunc(slices.Clone(owners.versions), func(version int64) bool {
			return !slices.Contains(owners.numbers(pc.dict), pc.dict.ProcessOf(version))
		})
		slices.Sort(numbers)
		numbers = slices.Compact(numbers)
	}
	if e.hasElementIndex {
		by = projection.ByElement
		at := slices.IndexFunc(rest, func(c Condition) bool { return c.Field == "elementId" })
		ok := at < 0 && owners.versions == nil
		switch {
		case ok && len(owners.predicates) > 0:
			numbers = pc.dict.ElementsOfProcesses(owners.numbers(pc.dict))
		case at >= 0:
			numbers, ok = owners.elements(pc.dict, rest[at])
			rest = slices.Delete(slices.Clone(rest), at, at+1)
		}
		if !ok {
			return nil
		}
	}
	states := 0
	for _, c := range rest {
		isState := selectsRunning(c) || c.Field == "state" && c.Op == Eq &&
			slices.Contains([]any{"ACTIVE", "SUSPENDED", "COMPLETED", "TERMINATED"}, c.Values[0])
		if !isState && !selectsDefinitions(c) {
			return nil
		}
		if isState {
			states++
		}
	}
	if states > 1 {
		return nil
	}
	return &counterSet{by, numbers}
}
