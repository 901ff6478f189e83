package search

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"math"
	"slices"

	"github.com/tutti-io/tutti/internal/readmodel/analytics"
	"github.com/tutti-io/tutti/internal/readmodel/projection"
)

// ElementCount is the number of instances at an element by state. An active element instance with an incident counts
// only under Incidents. A multi-instance body counts only while it has an incident of its own.
type ElementCount struct {
	ElementID string
	Active    int64
	Canceled  int64
	Incidents int64
	Completed int64
}

// joinElementInstances is the SQL that joins the process instance t to its element instances x and their elements e.
const joinElementInstances = " CROSS JOIN element_instance x ON x.process_instance = t.key" +
	" CROSS JOIN element e ON e.id = x.element"

// selectElementCounts selects an ElementCount for each element of the process instances t that a WHERE clause selects.
// counted is the argument of count.
func selectElementCounts(counted string, where statement) statement {
	return concat(fmt.Sprintf(`SELECT e.element_id,
		count(%[1]s) FILTER (WHERE x.state = %[2]d AND x.has_incident = 0), count(%[1]s) FILTER (WHERE x.state = %[3]d),
		count(%[1]s) FILTER (WHERE x.state = %[2]d AND x.has_incident = 1), count(%[1]s) FILTER (WHERE x.state = %[4]d)
		FROM process_instance t`, counted, projection.TextActive, projection.TextTerminated, projection.TextCompleted),
		joinElementInstances, where, ` AND (x.incident IS NOT NULL AND +x.state = `+activeLiteral+` OR
		ifnull(x.type,0) NOT IN (SELECT id FROM text WHERE value = 'MULTI_INSTANCE_BODY')) GROUP BY e.element_id`)
}

// elementCounts adds up ElementCounts by element ID.
type elementCounts map[string]*ElementCount

func (counts elementCounts) of(elementID string) *ElementCount {
	if counts[elementID] == nil {
		counts[elementID] = &ElementCount{ElementID: elementID}
	}
	return counts[elementID]
}

// addRows adds the result of selectElementCounts.
func (counts elementCounts) addRows(s *snapshot, query statement) error {
	return s.rows(query.sql, query.args, func(scan func(...any) error) error {
		var row ElementCount
		err := scan(&row.ElementID, &row.Active, &row.Canceled, &row.Incidents, &row.Completed)
		c := counts.of(row.ElementID)
		c.Active, c.Canceled = c.Active+row.Active, c.Canceled+row.Canceled
		c.Incidents, c.Completed = c.Incidents+row.Incidents, c.Completed+row.Completed
		return err
	})
}

func (counts elementCounts) sorted() (list []ElementCount) {
	for _, id := range slices.Sorted(maps.Keys(counts)) {
		list = append(list, *counts[id])
	}
	return list
}

// InstanceElements counts the element instances of a process instance, or returns ErrNotFound.
func (st Statistics) InstanceElements(ctx context.Context, processInstanceKey int64) ([]ElementCount, error) {
	if _, err := st.view.ProcessInstance(ctx, processInstanceKey); err != nil {
		return nil, err
	}
	return st.readElementCounts(ctx, selectElementCounts("*", concat(" WHERE t.key = ", processInstanceKey)))
}

func (st Statistics) readElementCounts(ctx context.Context, query statement) ([]ElementCount, error) {
	counts := elementCounts{}
	err := st.view.withoutTransaction(ctx, projection.Search, "counting element instances", func(s *snapshot) error {
		return counts.addRows(s, query)
	})
	return counts.sorted(), err
}

// DefinitionElements counts, for each element and state, the matching process instances of a definition that have such
// an element instance. That includes element instances from before a migration. It ignores sorting and paging, and
// returns ErrNotFound if the definition does not exist.
func (st Statistics) DefinitionElements(ctx context.Context, definitionKey int64, q Query) ([]ElementCount, error) {
	if _, err := get(ctx, st.view, definitionsWithReadableInstances, definitionKey); err != nil {
		return nil, err
	}
	if err := q.validate(); err != nil {
		return nil, err
	}
	_, onInstance := splitConditions(q.Conditions, isOnDefinition)
	q = withCondition(q, "processDefinitionKey", Eq, definitionKey)
	where, err := whereInstances(st.view, q)
	if err != nil {
		return nil, err
	}
	pc := st.view.newPlanContext()
	if len(q.Or) == 0 && predicateFor(onInstance) != nil && pc.choose("read rollups", st.selectsLargeProcess(q)) {
		counts, err := st.elementsFromRollups(ctx, q)
		backlog, isBehind := errors.AsType[*projection.BacklogError](err)
		if !isBehind {
			return counts, err
		}
		st.view.reader.store.CatchUpRollups(backlog.Definitions)
	}
	return st.readElementCounts(ctx, selectElementCounts("DISTINCT t.key", where))
}

// elementsFromRollups is DefinitionElements without reading the rows of finished process instances.
func (st Statistics) elementsFromRollups(ctx context.Context, q Query) ([]ElementCount, error) {
	counts := elementCounts{}
	err := st.scanInstances(ctx, q, func(s instanceScan) error {
		err := s.eachRollup(startPeriod(q.Conditions), func(r *analytics.Rollup, matches instancePredicate) error {
			return r.CountOutcomes(matches, func(elementID string, completed, terminated int64) {
				c := counts.of(elementID)
				c.Completed, c.Canceled = c.Completed+completed, c.Canceled+terminated
			})
		})
		if err != nil {
			return err
		}
		return counts.addRows(s.snapshot, selectElementCounts("DISTINCT t.key", s.whereRunning))
	})
	return counts.sorted(), err
}

// startPeriod returns a period that contains the start dates that validated conditions allow.
func startPeriod(conditions []Condition) analytics.Range {
	period := analytics.Range{To: math.MaxInt64}
	for _, c := range conditions {
		if c.Field != "startDate" || c.Op < Gt {
			continue
		}
		values, _ := bindAll(c, kindTime)
		if limit := values[0].v.(int64); c.Op == Gt || c.Op == Gte {
			period.From = max(period.From, limit)
		} else {
			period.To = min(period.To, limit+1)
		}
	}
	return period
}
