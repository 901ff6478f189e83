package search

import (
	"context"
	"fmt"
	"maps"
	"math"
	"slices"
	"time"

	"github.com/tutti-io/tutti/internal/readmodel/analytics"
	"github.com/tutti-io/tutti/internal/readmodel/projection"
)

// Analyze returns the report for the instances of a process that match a query. It returns a ForbiddenError if the
// caller may not read them, and omits the user tasks and decisions that the caller may not read.
func (st Statistics) Analyze(
	ctx context.Context, processID string, q Query, o analytics.Options,
) (report *analytics.Report, err error) {
	if err := st.prepareAnalysis(processID, &q, &o); err != nil {
		return nil, err
	}
	err = st.scanInstances(ctx, q, func(s instanceScan) error {
		analyzer := analytics.NewAnalyzer(o)
		if err := s.eachRollup(o.Period(), analyzer.Add); err != nil {
			return err
		}
		starts, err := s.keys(concat("SELECT t.started_at AS k FROM process_instance t", s.whereRunning))
		if err != nil {
			return err
		}
		for _, at := range starts {
			analyzer.AddActive(at)
		}
		report = analyzer.Report()
		return s.countOpenIncidents(report.OpenIncidents)
	})
	return report, err
}

// AnalyzedInstances returns a page of the instances behind a number of the report with the same arguments.
func (st Statistics) AnalyzedInstances(
	ctx context.Context, processID string, q Query, o analytics.Options, s analytics.Selection, after *analytics.Match,
) (analytics.Page, error) {
	if err := st.prepareAnalysis(processID, &q, &o); err != nil {
		return analytics.Page{}, err
	}
	finder, err := analytics.NewFinder(o, s, after)
	if err != nil {
		return analytics.Page{}, &FieldError{"selection", err.Error()}
	}
	err = st.scanInstances(ctx, q, func(s instanceScan) error { return s.eachRollup(o.Period(), finder.Add) })
	return finder.Page(), err
}

// CanReadProcess reports whether the caller may read the instances of a process, and can see one of its definitions or
// instances. Instances can outlive their definition.
func (v *View) CanReadProcess(ctx context.Context, processID string) (bool, error) {
	if !v.access.Permissions[ReadProcessInstance].Has(processID) {
		return false, nil
	}
	q := withCondition(Query{Page: Page{CountOnly: true}}, "processDefinitionId", Eq, processID)
	if definitions, err := v.ProcessDefinitions(ctx, q); err != nil || definitions.Total > 0 {
		return err == nil, err
	}
	instances, err := v.ProcessInstances(ctx, q)
	return instances.Total > 0, err
}

// prepareAnalysis validates the options, applies the caller's permissions to them, and limits q to a process.
func (st Statistics) prepareAnalysis(processID string, q *Query, o *analytics.Options) error {
	permissions := st.view.access.Permissions
	if processID == "" {
		return &FieldError{"process", "is missing"}
	}
	if !permissions[ReadProcessInstance].Has(processID) {
		return &ForbiddenError{ReadProcessInstance, processID}
	}
	if field, err := o.Validate(); err != nil {
		return &FieldError{field, err.Error()}
	}
	o.ShowTasks, o.ShowDecision = permissions[ReadUserTask].Has(processID), permissions[ReadDecisionInstance].Has
	*q = withCondition(*q, "processDefinitionId", Eq, processID)
	return nil
}

func withCondition(q Query, field string, op Op, values ...any) Query {
	q.Conditions = append(slices.Clip(q.Conditions), Condition{Field: field, Op: op, Values: values})
	return q
}

// instanceScan reads the process instances that match a query: finished ones from rollups, and others from their rows.
type instanceScan struct {
	*snapshot
	view         *View
	query        Query
	whereRunning statement
}

func (st Statistics) scanInstances(ctx context.Context, q Query, do func(instanceScan) error) error {
	if err := q.validate(); err != nil {
		return err
	}
	whereRunning, err := whereInstances(st.view, withCondition(q, "state", In, "ACTIVE", "SUSPENDED"))
	if err != nil {
		return err
	}
	return st.view.inTransaction(ctx, projection.Scan, "analyzing process instances", func(s *snapshot) error {
		return do(instanceScan{s, st.view, q, whereRunning})
	})
}

// whereInstances returns the authorized WHERE clause for reading all process instances t that match a query.
func whereInstances(v *View, q Query) (statement, error) {
	pc := v.newPlanContext()
	pc.rows, pc.order = MaxTotal, anyOrder
	where := builder{planContext: &pc}
	err := processInstances.writeWhere(&where, q, nil)
	return where.statement(), err
}

// maxFilteredInstances limits the keys that a request holds for a filter that rollups cannot evaluate.
const maxFilteredInstances = 2_000_000

// finishedKeys returns the sorted keys of the matching finished instances that overlap a period. It returns a
// FieldError if there are more than limit.
func (s instanceScan) finishedKeys(period analytics.Range, limit int) ([]int64, error) {
	where, err := whereInstances(s.view, s.query)
	if err != nil {
		return nil, err
	}
	// An instance can end before it starts if the clock is set back.
	query := concat("SELECT k FROM (SELECT t.key AS k, +t.started_at AS s, +t.ended_at AS e FROM process_instance t",
		where, ") m WHERE e IS NOT NULL AND (e >= ? OR s >= ?) AND (s < ? OR e < ?) LIMIT ?")
	query.args = append(query.args, period.From, period.From, period.To, period.To, limit+1)
	keys, err := s.keys(query)
	if len(keys) > limit {
		return nil, &FieldError{"filter",
			fmt.Sprintf("matches more than %d finished instances; add a condition or choose a shorter period", limit)}
	}
	slices.Sort(keys)
	return keys, err
}

func isOnDefinition(c Condition) bool {
	return slices.Contains([]string{"tenantId", "processDefinitionId", "processDefinitionKey", "processDefinitionName",
		"processDefinitionVersion", "processDefinitionVersionTag"}, c.Field)
}

type instancePredicate = func(*analytics.Instance) bool

// eachRollup calls visit for the rollups that the caller may read, with the test for the remaining conditions.
func (s instanceScan) eachRollup(period analytics.Range, visit func(*analytics.Rollup, instancePredicate) error) error {
	onDefinition, rest := splitConditions(s.query.Conditions, isOnDefinition)
	where, err := whereInstances(s.view, Query{Conditions: onDefinition})
	if err != nil {
		return err
	}
	definitions, err := s.keys(
		concat("SELECT t.definition AS k FROM (SELECT id AS definition, process FROM definition) t", where))
	if err != nil {
		return err
	}
	onElement, rest := splitConditions(rest, func(c Condition) bool { return c.Field == "elementId" && isEquality(c) })
	matches := predicateFor(rest)
	if matches == nil || len(s.query.Or) > 0 || len(onElement) > 1 {
		keys, err := s.finishedKeys(period, maxFilteredInstances)
		if err != nil {
			return err
		}
		matches = func(i *analytics.Instance) bool {
			_, found := slices.BinarySearch(keys, i.Key)
			return found
		}
	}
	deadline, _ := s.ctx.Deadline() // set by withSlot
	reader := projection.RollupReader{Store: s.reader.store, Query: s.rows, Budget: time.Until(deadline) / 2}
	return reader.Each(definitions, period, func(r *analytics.Rollup) error {
		if len(onElement) == 0 {
			return visit(r, matches)
		}
		hasElement, err := r.HasElement(func(id string) bool { return slices.Contains(onElement[0].Values, any(id)) })
		if err != nil {
			return err
		}
		return visit(r, func(i *analytics.Instance) bool { return hasElement(i) && matches(i) })
	})
}

// predicateFor returns the test for validated conditions, or nil if one of them needs the instances' rows.
func predicateFor(conditions []Condition) instancePredicate {
	if len(conditions) == 0 {
		return func(*analytics.Instance) bool { return true }
	}
	c, rest := conditions[0], predicateFor(conditions[1:])
	switch {
	case rest == nil:
	case c.Field == "state" && isEquality(c):
		completed, canceled := slices.Contains(c.Values, any("COMPLETED")), slices.Contains(c.Values, any("TERMINATED"))
		return func(i *analytics.Instance) bool {
			return (i.IsCanceled && canceled || !i.IsCanceled && completed) && rest(i)
		}
	case (c.Field == "startDate" || c.Field == "endDate") && c.Op >= Gt:
		values, _ := bindAll(c, kindTime)
		limit, isStart, isLowerBound := values[0].v.(int64), c.Field == "startDate", c.Op == Gt || c.Op == Gte
		if c.Op == Gt || c.Op == Lte || values[0].inexact {
			limit++
		}
		return func(i *analytics.Instance) bool {
			at := i.EndedAt
			if isStart {
				at = i.StartedAt
			}
			return (at >= limit) == isLowerBound && rest(i)
		}
	}
	return nil
}

// countOpenIncidents counts the active incidents of the matching instances by element.
func (s instanceScan) countOpenIncidents(counts map[string]int64) error {
	where, err := whereInstances(s.view, withCondition(s.query, "hasIncident", Eq, true))
	if err != nil {
		return err
	}
	query := concat("SELECT ifnull(x.element,0), count(*) FROM (SELECT t.key FROM process_instance t", where,
		") t CROSS JOIN incident x ON x.process_instance = t.key WHERE +x.state = "+activeLiteral+" GROUP BY 1")
	return s.rows(query.sql, query.args, func(scan func(...any) error) error {
		var number, count int64
		err := scan(&number, &count)
		element, _ := s.view.dict().Element(number)
		counts[element.ID] += count
		return err
	})
}

// maxExactDurations is the number of instances of a process up to which ElementDurations reads all rows.
const maxExactDurations = 5000

// selectsLargeProcess reports whether the processes that a query selects have more than maxExactDurations instances.
func (st Statistics) selectsLargeProcess(q Query) (isLarge bool) {
	onOwner, _ := splitConditions(q.Conditions, func(c Condition) bool {
		return c.Field == "processDefinitionId" || selectsDefinitions(c)
	})
	pc := st.view.newPlanContext()
	if set := processInstances.totalFromCounters(pc, Query{Conditions: onOwner}); set != nil {
		pc.counts(func(c projection.Counts) { isLarge = c.Sum(set.by, set.numbers).All() > maxExactDurations })
	}
	return isLarge && !isNarrow(q.Conditions)
}

// estimateElementDurations is like ElementDurations, but uses rollups. The medians are within 1 %.
func (st Statistics) estimateElementDurations(ctx context.Context, q Query) (durations []ElementDuration, err error) {
	o := analytics.Options{Bounds: []int64{0, math.MaxInt64}, OmitTerminatedDurations: true}
	analyzer := analytics.NewAnalyzer(o)
	err = st.scanInstances(ctx, q, func(s instanceScan) error {
		if err := s.eachRollup(o.Period(), analyzer.Add); err != nil {
			return err
		}
		query := concat("SELECT e.element_id, x.ended_at - x.started_at FROM (SELECT t.key FROM process_instance t",
			s.whereRunning, fmt.Sprintf(") t%s WHERE x.state = %d AND x.type <> %d",
				joinElementInstances, projection.TextCompleted, s.view.dict().Number("MULTI_INSTANCE_BODY")))
		var id string
		var millis int64
		return s.rows(query.sql, query.args, func(scan func(...any) error) error {
			err := scan(&id, &millis)
			analyzer.Element(id).Durations.Add(max(0, millis))
			return err
		})
	})
	elements := analyzer.Report().Elements
	for _, id := range slices.Sorted(maps.Keys(elements)) {
		if d := &elements[id].Durations; d.Count > 0 {
			durations = append(durations, ElementDuration{id, d.Count, float64(d.Percentile(50))})
		}
	}
	return durations, err
}
