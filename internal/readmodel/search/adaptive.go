package search

import (
	"slices"

	"github.com/tutti-io/tutti/internal/readmodel/sqlite"
)

// indexedFilter is a part of a query that an index can answer, but that may match one row or nearly all of them.
//
// There are two plans. A lookup reads all matches from the index and sorts them, which is fast for rare values. An
// ordered scan reads rows in the requested order and checks each one, which is fast for common values. No statistics
// on values exist, so the search tries both with a growing row limit until one finishes.
type indexedFilter struct {
	index      string      // the table and index of a lookup
	join       string      // joins the entity's row t; empty if the index is on the entity's own table
	seek       statement   // selects index entries
	verify     statement   // what a lookup must check in addition; may be empty
	check      statement   // the whole filter as a condition on t, for an ordered scan
	isKeyOrder bool        // a lookup returns rows in key order
	rest       []Condition // the other conditions of the query
}

// lookupsPerScannedRow is about how many index entries a lookup reads in the time that a scan checks one row.
const lookupsPerScannedRow = 16

// workerFilter returns the filter for a job's worker, if the worker index can serve it.
func workerFilter(conditions []Condition) []indexedFilter {
	own, rest := splitConditions(conditions, func(c Condition) bool { return c.Field == "worker" })
	for _, c := range own {
		if seek, _ := seekText("t.worker", c); seek.sql != "" {
			check := compareText(sqlite.NoIndex+"t.worker", own...)
			return []indexedFilter{{index: "job t" + sqlite.UseIndex("job_worker"), seek: concat(seek, " AND t.worker > ''"),
				verify: check, check: check, isKeyOrder: c.Op == Eq, rest: rest}}
		}
	}
	return nil
}

func splitConditions(conditions []Condition, matches func(Condition) bool) (matching, rest []Condition) {
	for _, c := range conditions {
		if matches(c) {
			matching = append(matching, c)
		} else {
			rest = append(rest, c)
		}
	}
	return matching, rest
}

// adaptiveSearch runs a validated query that has at least one indexedFilter.
type adaptiveSearch[T any] struct {
	*snapshot
	entity  *entity[T]
	query   Query
	plan    *plan
	filters []indexedFilter
}

// adaptive returns the adaptive search for a query, or nil if its static plan is to be used.
func (e *entity[T]) adaptive(s *snapshot, q Query, p *plan) *adaptiveSearch[T] {
	if e.indexedFilters == nil || p.isNarrow {
		return nil
	}
	if filters := e.indexedFilters(q.Conditions); len(filters) > 0 && p.pc.choose("search adaptively", true) {
		return &adaptiveSearch[T]{s, e, q, p, filters}
	}
	return nil
}

// sampleSize returns limit, the number of rows up to which a set counts as small. A PlanOverride can reduce it, so that
// the plans for large sets run on small ones.
func (a *adaptiveSearch[T]) sampleSize(limit int64) int64 {
	if a.plan.pc.choose("treat sets as large", false) {
		return limit / MaxTotal / 4
	}
	return limit
}

// rareFilter returns a filter that has at most limit index entries, or nil if there is none.
func (a *adaptiveSearch[T]) rareFilter(limit int64) (*indexedFilter, error) {
	limit = a.sampleSize(limit)
	for i, f := range a.filters {
		if isRare, err := a.hasAtMost(concat("SELECT 1 FROM "+f.index+" WHERE ", f.seek), limit); err != nil || isRare {
			return &a.filters[i], err
		}
	}
	return nil, nil
}

// hasAtMost reports whether a query returns at most limit rows. Skipping rows is cheaper than counting them.
func (s *snapshot) hasAtMost(query statement, limit int64) (bool, error) {
	n, err := s.number(concat("SELECT count(*) FROM (", query, " LIMIT 1 OFFSET ", limit, ") q"))
	return n == 0, err
}

// otherConditions returns what a row found by a filter must meet in addition, including the caller's permissions.
func (a *adaptiveSearch[T]) otherConditions(f *indexedFilter) (statement, error) {
	pc := a.plan.pc
	pc.checksEachRow, pc.counts = true, nil
	src, err := a.entity.source(pc, Query{Conditions: f.rest, Or: a.query.Or}, nil)
	return src.condition(), err
}

// unindexed continues a WHERE clause with a condition that is hidden from the planner. If a visible condition is
// constant false, SQLite drops the whole clause and then refuses to use a partial index.
func unindexed(condition statement) statement {
	if condition.sql == "" {
		return condition
	}
	return concat(" AND "+sqlite.NoIndex+"(", condition, ")")
}

// lookup returns the query's matches, read from the index of one filter.
func (a *adaptiveSearch[T]) lookup(f *indexedFilter) (source, error) {
	rest, err := a.otherConditions(f)
	where := concat(" WHERE ", f.seek, unindexed(and(f.verify, rest)))
	return source{from: f.index + f.join, where: where, hasDuplicates: f.join != ""}, err
}

// candidates returns the rows that meet all conditions outside the filters, and the check for the filters.
func (a *adaptiveSearch[T]) candidates(pc planContext) (src source, check statement, err error) {
	rest := a.query.Conditions
	for filters := a.filters; len(filters) > 0; filters = a.entity.indexedFilters(rest) {
		rest, check = filters[0].rest, and(check, filters[0].check)
	}
	src, err = a.entity.source(pc, Query{Conditions: rest, Or: a.query.Or}, nil)
	return src, check, err
}

// leadingKeys returns the keys of the matches up to the end of the requested page.
func (a *adaptiveSearch[T]) leadingKeys() ([]int64, error) {
	p, wanted := a.plan, a.plan.pc.rows
	candidates, check, err := a.candidates(p.pc)
	if err != nil {
		return nil, err
	}
	isOrdered, isUnfiltered := slices.Contains(a.entity.indexedOrders, p.pc.order), candidates.where.sql == ""
	if len(a.filters) == 1 && isUnfiltered && (!isOrdered || a.filters[0].isKeyOrder && p.pc.order == "") {
		return a.lookupKeys(&a.filters[0])
	}
	if isUnfiltered && p.pc.order == "" && a.filters[0].join == "" {
		return a.leadingKeysByKey(candidates, check)
	}
	var keys []int64
	for limit := 2 * wanted; ; limit *= 4 {
		var rare *indexedFilter
		entries := limit * lookupsPerScannedRow
		if 4*int64(len(keys)) < wanted || limit > 64*wanted { // otherwise the next scan is likely to fill the page
			rare, err = a.rareFilter(entries)
		}
		switch {
		case err != nil:
			return nil, err
		case rare != nil && a.entity.hasOwnerIndex && p.pc.order == "startDate" && entries <= maxMatchingKeys:
			return a.leadingKeysByStart(rare)
		case rare != nil:
			return a.lookupKeys(rare)
		}
		isLast, remaining := false, candidates.selectAll()
		if isOrdered && p.cursor != nil {
			remaining = concat("SELECT 1 FROM (", p.selectKeys(candidates, limit+1), ") q")
		}
		if !isUnfiltered || p.cursor != nil {
			if isLast, err = a.hasAtMost(remaining, limit); err != nil {
				return nil, err
			}
		}
		if !isOrdered && !isLast {
			continue // the scan would sort all candidates
		}
		keys, err = a.keys(concat("SELECT q.k FROM (", p.selectKeys(candidates, limit), ") q"+a.entity.joinByKey(),
			" WHERE ", check, " ORDER BY "+p.selectedOrder()+" LIMIT ", wanted))
		if err != nil || isLast || int64(len(keys)) == wanted {
			return keys, err
		}
	}
}

// leadingKeysByKey returns the keys of the matches up to the end of the page, for a query that is sorted by key and has
// a single filter on the entity's own table. It scans in rounds, each of which continues where the previous one
// stopped. Such a scan is nearly as cheap per row as a lookup.
func (a *adaptiveSearch[T]) leadingKeysByKey(table source, check statement) (keys []int64, err error) {
	p, upTo := *a.plan, " AND t.key <= "
	if p.order.desc[0] != p.backwards {
		upTo = " AND t.key >= "
	}
	for limit := 6 * p.pc.rows; ; limit *= 8 {
		matches := source{from: table.from, where: concat(" WHERE ", check)}
		end, err := a.keys(concat(p.selectKeys(table, 1), " OFFSET ", limit))
		if err != nil {
			return nil, err
		}
		if len(end) > 0 {
			matches.where = concat(matches.where, upTo, end[0])
		}
		found, err := a.keys(p.selectKeys(matches, p.pc.rows-int64(len(keys))))
		if keys = append(keys, found...); err != nil || len(end) == 0 || int64(len(keys)) == p.pc.rows {
			return keys, err
		}
		p.cursor = &cursor{key: end[0]}
		rare, err := a.rareFilter(8 * limit)
		if err != nil {
			return nil, err
		}
		if rare != nil {
			return a.lookupKeys(rare)
		}
	}
}

// lookupKeys returns the keys of the matches up to the end of the page, using the index of f.
func (a *adaptiveSearch[T]) lookupKeys(f *indexedFilter) ([]int64, error) {
	src, err := a.lookup(f)
	if a.entity.hasOwnerIndex && a.plan.pc.order == "" { // SQLite reads an IN list in key order and stops early
		var rest statement
		rest, err = a.otherConditions(f)
		src = source{from: "process_instance t" + sqlite.UsePrimaryKey,
			where: concat(" WHERE t.key IN (SELECT ", f.instanceKeys(), ")", unindexed(rest))}
	}
	if err != nil {
		return nil, err
	}
	return a.keys(a.plan.selectKeys(src, a.plan.pc.rows))
}

// instanceKeys continues a SELECT with the keys of the process instances that match a filter on a variable.
func (f *indexedFilter) instanceKeys() statement {
	return concat("v.process_instance AS k FROM "+f.index+" WHERE ", and(f.seek, f.verify))
}

// total counts the matches up to MaxTotal+1. It uses a lookup unless the candidates are few or mostly match.
func (a *adaptiveSearch[T]) total() (int64, error) {
	pc, first := a.plan.pc, &a.filters[0]
	pc.rows, pc.order = MaxTotal+1, anyOrder
	candidates, check, err := a.candidates(pc)
	if err != nil {
		return 0, err
	}
	if len(a.filters) == 1 && candidates.where.sql == "" {
		if a.entity.hasOwnerIndex {
			return a.countDistinct(first.instanceKeys(), MaxTotal+1)
		}
		return a.countByLookup(first)
	}
	countByScan := func(limit int64) (int64, error) {
		return a.number(countUpTo(concat("SELECT 1 FROM (", candidates.selectAll(), " LIMIT ", limit,
			") q"+a.entity.joinByKey()+" WHERE ", check), MaxTotal+1))
	}
	for _, limit := range []int64{10 * min(a.plan.pc.rows, DefaultLimit), MaxTotal} {
		rare, err := a.rareFilter(2 * limit)
		if err != nil {
			return 0, err
		}
		if rare != nil {
			return a.countByLookup(rare)
		}
		areFew, err := a.hasAtMost(candidates.selectAll(), a.sampleSize(limit))
		if err != nil {
			return 0, err
		}
		if areFew {
			return countByScan(limit)
		}
	}
	const sample = 200
	if first.join != "" { // a lookup is cheaper per row, if enough of its rows meet the other conditions
		n, err := a.number(concat("SELECT count(*) FROM (SELECT v.process_instance, v.scope FROM "+first.index+" WHERE ",
			first.seek, " LIMIT ", int64(sample), ") v"+first.join, unindexed(candidates.condition())))
		if err != nil {
			return 0, err
		}
		if pc.choose("count by lookup", n > sample/4) {
			return a.countByLookup(first)
		}
	}
	n, err := countByScan(sample)
	if err == nil && n > sample/2 {
		n, err = countByScan(2 * MaxTotal)
	}
	if err != nil || n > MaxTotal {
		return n, err
	}
	return a.countByLookup(first)
}

// countByLookup counts the matches up to MaxTotal+1, using the index of f.
func (a *adaptiveSearch[T]) countByLookup(f *indexedFilter) (int64, error) {
	src, err := a.lookup(f)
	if err != nil {
		return 0, err
	}
	if src.hasDuplicates {
		return a.countDistinct(concat("t.key AS k FROM "+src.from, src.where), MaxTotal+1)
	}
	return a.number(countUpTo(src.selectAll(), MaxTotal+1))
}

// countDistinct counts the distinct values of k up to limit. keys continues a SELECT with that column. PostgreSQL's
// DISTINCT reads its whole input before a limit applies, so there the input is limited instead.
func (s *snapshot) countDistinct(keys statement, limit int64) (int64, error) {
	if !s.reader.store.IsShared() {
		return s.number(countUpTo(concat("SELECT DISTINCT ", keys), limit))
	}
	for sample := limit + limit/8; ; sample *= 4 {
		var rows, distinct int64
		query := concat("SELECT count(*), count(DISTINCT k) FROM (SELECT ", keys, " LIMIT ", sample, ") q")
		err := s.firstRow(query.sql, query.args, func(scan func(...any) error) error { return scan(&rows, &distinct) })
		if err != nil || rows < sample || distinct >= limit {
			return min(distinct, limit), err
		}
	}
}
