// Package search queries the read model: filters, sorting, paging, totals, statistics and lookups by key. Every read is
// a method of View, which applies the caller's permissions. List applies the same rules to items in memory.
//
// # Example
//
// This search returns the 20 newest active instances of the process "order":
//
//	view := search.NewReader(store, 0).For(access)
//	result, err := view.ProcessInstances(ctx, search.Query{
//		Conditions: []search.Condition{
//			{Field: "processDefinitionId", Op: search.Eq, Values: []any{"order"}},
//			{Field: "state", Op: search.Eq, Values: []any{"ACTIVE"}},
//		},
//		Sort: []search.SortField{{Field: "startDate", Desc: true}},
//		Page: search.Page{Limit: 20},
//	})
//
// The entity processInstances (entities.go) maps each API field to SQL (field.go). The process ID and the caller's
// permissions become one set of interned process numbers (owner_filter.go). The instance counters then decide between
// an index lookup and an ordered scan (access_path.go). The page statement (page.go) selects the keys first, and then
// reads only their rows:
//
//	SELECT t.key AS k, t.started_at AS s0 FROM process_instance t
//	WHERE t.process = ? AND (t.state = 1) AND t.started_at >= 0
//	ORDER BY t.started_at DESC, t.key DESC LIMIT ?
//
// ACTIVE is the literal 1, so that a partial index applies; strings from the request are always parameters. The total
// comes from the counters here, and from a second statement for other filters (find.go). result.End encodes the last
// row's start date and key (cursor.go). Passing it as Page.After adds a condition that selects the rows after that
// position. testdata/statements.txt shows the SQL of more searches.
//
// Three kinds of search have their own plans: filters on variables and workers (adaptive.go), sorting by a property of
// the process definition (definition_order.go), and the element statistics of a definition (element_statistics.go).
// Each choice between plans goes through planContext.choose, so that a test can run all of them.
//
// # Semantics
//
//   - An empty string is a missing value: $exists is false for it, and comparing with "" matches missing values.
//   - $neq and $notIn negate $eq and $in, so they match missing values.
//   - A condition on a multi-valued field holds if any value matches, and its negation if none does. A list of tags
//     requires all of them.
//   - All conditions on the elements of a process instance must hold for the same element instance. The same applies to
//     active incidents and to each named variable.
//   - In $like, * matches any characters, ? matches one, and \ escapes these and itself.
//   - Strings sort by their bytes, and missing values sort last in both directions. The key breaks ties, in the
//     direction of the last sort field, so pages neither overlap nor leave gaps.
//   - Totals are exact up to MaxTotal.
//
// # Consistency and timeouts
//
// A page and its total come from one snapshot. A search does not wait for pending writes; to read your own write, call
// projection.Store.Wait first. A search fails with ErrTooSlow after its timeout, which includes waiting for a
// connection. SQLite can be interrupted only between rows, so the work per value must be linear in its length (see
// sqlite.Like).
package search
