package search

import (
	"context"
	"slices"
	"strings"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/readmodel/projection"
	"github.com/tutti-io/tutti/internal/readmodel/sqlite"
)

// Wait states are the union of three tables that have the same fields and distinct keys.
var (
	jobWaits      = newWaitSource(projection.JobWaits, "t.ended_at IS NULL")
	userTaskWaits = newWaitSource(projection.UserTaskWaits, "t.completed_at IS NULL")
	eventWaits    = newWaitSource(projection.EventWaits, "")
)

func newWaitSource(rows *projection.Rows[record.WaitState], isOpen string) *entity[record.WaitState] {
	root := nullableField("rootProcessInstanceKey", kindKey, "ifnull(t.root,t.process_instance)")
	root.hint = func(b *builder, values []operand) {
		b.WriteString(" AND t.process_instance IN (SELECT key FROM process_instance WHERE root IN ")
		b.params(operandValues(values))
		b.WriteString(" UNION ALL SELECT key FROM process_instance WHERE key IN ")
		b.params(operandValues(values))
		b.WriteByte(')')
	}
	e := newEntity("wait states", rows, byProcess(ReadProcessInstance), root)
	e.baseCondition = isOpen
	return e
}

// waitSources returns the entities to search. A narrow search must use the index on the process instance instead of
// the index of all open rows.
func waitSources(narrow bool) []entity[record.WaitState] {
	sources := []entity[record.WaitState]{*jobWaits, *userTaskWaits, *eventWaits}
	for i := range sources {
		if e := &sources[i]; narrow && e.baseCondition != "" {
			e.baseCondition = sqlite.NoIndex + e.baseCondition
		}
	}
	return sources
}

// waitPlan is a search of wait states compiled to SQL.
type waitPlan struct {
	pager
	positions statement // selects the key and the sort values of each item of the page, in reading direction
	total     statement
}

// planWaitStates merges the leading rows of all sources.
func planWaitStates(pc planContext, q Query) (w waitPlan, err error) {
	var p *plan
	var union statement
	w.total.sql = "SELECT 0"
	for i, e := range waitSources(isNarrow(q.Conditions)) {
		if p, err = e.plan(pc, q, nil); err != nil {
			return w, err
		}
		src, err := e.source(p.pc, q, nil)
		if err != nil {
			return w, err
		}
		count, err := p.count()
		if err != nil {
			return w, err
		}
		if i > 0 {
			union.sql += " UNION ALL "
		}
		union = concat(union, "SELECT * FROM (", p.selectKeys(src, int64(p.offset+p.limit)), ") part")
		w.total = concat(w.total, " + (", count, ")")
	}
	w.pager = p.pager
	w.positions = concat("WITH q AS MATERIALIZED (", union, ") SELECT * FROM q ORDER BY "+p.selectedOrder(),
		" LIMIT ", int64(p.limit), " OFFSET ", int64(p.offset))
	return w, nil
}

// WaitStates searches the jobs, user tasks and events that active element instances wait for.
func (v *View) WaitStates(ctx context.Context, q Query) (Result[record.WaitState], error) {
	p, err := planWaitStates(v.newPlanContext(), q)
	if err != nil {
		return Result[record.WaitState]{}, err
	}
	var items []record.WaitState
	var positions []cursor
	var total int64
	err = v.inTransaction(ctx, waitQueryClass(q), "searching wait states", func(s *snapshot) error {
		err := s.firstRow(p.total.sql, p.total.args, func(scan func(...any) error) error { return scan(&total) })
		if err != nil || q.Page.CountOnly || total == 0 {
			return err
		}
		if positions, err = p.readPositions(s, p.positions); err == nil {
			items, err = readWaitStates(s, positions)
		}
		return err
	})
	return resultAt(&p.pager, items, positions, total), err
}

// waitQueryClass counts a search as a scan if it may have to read all wait states.
func waitQueryClass(q Query) projection.QueryClass {
	if !isNarrow(q.Conditions) && len(q.Conditions)+len(q.Sort) > 0 {
		return projection.Scan
	}
	return jobWaits.queryClass(q)
}

// readWaitStates returns the wait states at the positions.
func readWaitStates(s *snapshot, positions []cursor) ([]record.WaitState, error) {
	keys, indexOf := make([]int64, len(positions)), make(map[int64]int, len(positions))
	for i, position := range positions {
		keys[i] = position.key.(int64)
		indexOf[keys[i]] = i
	}
	items, byKey := make([]record.WaitState, len(keys)), &plan{pager: pager{order: order{fields: []*field{keyField}}}}
	for _, e := range waitSources(false) {
		rows, _, _, err := fetchPage(s, &e, byKey,
			concat("SELECT "+e.rows.Select+" FROM "+e.rows.Table+" t WHERE ", inNumbers("t.key", keys)))
		if err != nil {
			return nil, err
		}
		for i := range rows {
			items[indexOf[rows[i].Key]] = rows[i]
		}
	}
	return items, nil
}

// WaitCount is the number of an element's instances that have a wait state.
type WaitCount struct {
	ElementID string
	Waiting   int64
}

// InstanceWaitStates counts the waiting element instances of a process instance, or returns ErrNotFound.
func (v *View) InstanceWaitStates(ctx context.Context, processInstanceKey int64) (counts []WaitCount, err error) {
	if _, err := v.ProcessInstance(ctx, processInstanceKey); err != nil {
		return nil, err
	}
	var parts []string
	for _, e := range waitSources(true) {
		parts = append(parts, "SELECT t.element, t.element_instance FROM "+e.rows.Table+" t WHERE "+
			and(statement{sql: "t.process_instance = ?"}, statement{sql: e.baseCondition}).sql)
	}
	b := builder{args: slices.Repeat([]any{processInstanceKey}, len(parts))}
	b.WriteString("SELECT e.element_id, count(*) FROM (" + strings.Join(parts, " UNION ") +
		") t CROSS JOIN element e ON e.id = t.element GROUP BY e.element_id ORDER BY e.element_id")
	err = v.rows(ctx, projection.Lookup, "counting wait states", &b, func(scan func(...any) error) error {
		var c WaitCount
		err := scan(&c.ElementID, &c.Waiting)
		counts = append(counts, c)
		return err
	})
	return counts, err
}
