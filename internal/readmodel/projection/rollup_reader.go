package projection

import (
	"database/sql"
	"fmt"
	"strings"

	"github.com/tutti-io/tutti/internal/readmodel/analytics"
	"github.com/tutti-io/tutti/internal/readmodel/sqlite"
	"github.com/tutti-io/tutti/internal/storage/codec"
)

// RollupReader reads up-to-date rollups. It does not check permissions.
type RollupReader struct {
	Store *Store
	// Query runs a statement. All statements must see the same snapshot.
	Query func(query string, args []any, visit RowVisitor) error
}

// Each calls visit for the rollups of the definitions, given by number, whose instances may overlap a period. A rollup
// is valid only during the call.
func (r RollupReader) Each(definitions []int64, period analytics.Range, visit func(*analytics.Rollup) error) error {
	stale, list := staleRollups{}, sqlite.EncodeList(definitions)
	err := r.Query("SELECT definition, block, last_change FROM stale_rollup WHERE definition"+sqlite.InList,
		[]any{list}, stale.addRow)
	if err != nil {
		return err
	}
	for id := range stale {
		rollup, err := r.compute(id)
		if err == nil && rollup.LastEnd >= period.From && rollup.FirstStart < period.To {
			err = visit(rollup)
		}
		if err != nil {
			return err
		}
	}
	const query = "SELECT definition, block, data FROM analytics_rollup WHERE definition" + sqlite.InList +
		" AND last_end >= ? AND first_start < ?"
	return r.Query(query, []any{list, period.From, period.To}, func(scan func(...any) error) error {
		var id rollupID
		var data sql.RawBytes
		err := scan(&id.definition, &id.block, &data)
		if _, isStale := stale[id]; err != nil || isStale {
			return err
		}
		rollup, err := analytics.Decode(data)
		if err != nil {
			return err
		}
		return visit(rollup)
	})
}

// compute returns the current contents of a stale rollup. Finished instances do not change, so it reads the details
// of only those that the stored rollup lacks.
func (r RollupReader) compute(id rollupID) (*analytics.Rollup, error) {
	var data []byte
	if err := r.Query("SELECT data FROM analytics_rollup"+whereRollup, id.args(), scanInto(&data)); err != nil {
		return nil, err
	}
	stored, err := analytics.Decode(data)
	if err != nil {
		return nil, err
	}
	var instances []analytics.Instance
	var i analytics.Instance
	var state int64
	err = r.forEach("SELECT key, started_at, ended_at, ifnull(state,0) FROM process_instance"+
		sqlite.UseIndex("process_instance_definition")+
		" WHERE definition > 0 AND definition = ? AND key >= ? AND key < ? AND ended_at IS NOT NULL",
		[]any{id.definition, id.block << BlockBits, (id.block + 1) << BlockBits},
		[]any{&i.Key, &i.StartedAt, &i.EndedAt, &state}, func() error {
			i.IsCanceled = state != TextCompleted
			instances = append(instances, i)
			return nil
		})
	if err != nil {
		return nil, err
	}
	builder, missing, err := analytics.NewBuilder(instances, stored)
	l := summaryLoader{r, builder, r.Store.Dictionary(), []any{sqlite.EncodeList(missing)}}
	for _, load := range []func() error{l.loadExecutions, l.loadVariables, l.loadTasks, l.loadIncidents, l.loadRules} {
		if err == nil && len(missing) > 0 {
			err = load()
		}
	}
	return builder.Build(), err
}

// forEach scans each row of a query into dest and then calls visit.
func (r RollupReader) forEach(query string, args, dest []any, visit func() error) error {
	return r.Query(query, args, func(scan func(...any) error) error {
		if err := scan(dest...); err != nil {
			return err
		}
		return visit()
	})
}

// summaryLoader adds the rows of some process instances to a rollup.
type summaryLoader struct {
	RollupReader
	builder *analytics.Builder
	dict    *Dictionary
	keys    []any // the parameter of fromInstances
}

// fromInstances returns the FROM and WHERE clauses for the rows x of a list of process instances.
func fromInstances(table string) string {
	return " FROM " + table + " x" + sqlite.UseIndex(table+"_instance") + " WHERE x.process_instance" + sqlite.InList
}

func (l summaryLoader) elementID(number int64) string {
	element, _ := l.dict.Element(number)
	return element.ID
}

func (l summaryLoader) loadExecutions() error {
	var executions []analytics.Execution
	var current, key, element, kind, flows, scope, duration int64
	flush := func() {
		if len(executions) > 0 {
			l.builder.SetExecutions(current, executions)
		}
		current, executions = key, executions[:0]
	}
	query := fmt.Sprintf(`SELECT process_instance, ifnull(element,0), ifnull(type,0), ifnull(flows,0), ifnull(scope,0),
		CASE WHEN state <> %d THEN %d WHEN ended_at > started_at THEN ended_at - started_at ELSE 0 END%s
		ORDER BY process_instance`, TextCompleted, analytics.Unknown, fromInstances("element_instance"))
	err := l.forEach(query, l.keys, []any{&key, &element, &kind, &flows, &scope, &duration}, func() error {
		if key != current {
			flush()
		}
		executions = append(executions, analytics.Execution{ElementID: l.elementID(element), Type: l.dict.Text(kind),
			Flows: l.dict.Text(flows), Scope: scope, Duration: duration})
		return nil
	})
	flush()
	return err
}

func (l summaryLoader) loadVariables() error {
	var key int64
	label := analytics.Label{Kind: analytics.VariableFact}
	query := fmt.Sprintf("SELECT process_instance, ifnull(name,''), x.value%s AND scope IS NULL AND "+
		"octet_length(x.value) <= %d", fromInstances("variable"), analytics.MaxValueLength)
	return l.forEach(query, l.keys, []any{&key, &label.ID, &label.Value}, func() error {
		if !strings.HasPrefix(label.Value, "{") && !strings.HasPrefix(label.Value, "[") {
			l.builder.AddFact(key, label)
		}
		return nil
	})
}

func (l summaryLoader) loadTasks() error {
	var key, element, createdAt, completedAt, dueAt int64
	var assignee string
	var rest []byte
	query := fmt.Sprintf(`SELECT process_instance, ifnull(element,0), created_at, ifnull(completed_at,0),
		ifnull(due_at,0), ifnull(assignee,''), rest%s AND state = %d`, fromInstances("user_task"), TextCompleted)
	dest := []any{&key, &element, &createdAt, &completedAt, &dueAt, &assignee, &rest}
	return l.forEach(query, l.keys, dest, func() error {
		var task taskExtra
		err := codec.Decode(rest, &task)
		var unassigned, assigned, overdue int64 = analytics.Unknown, analytics.Unknown, analytics.Unknown
		if assignee == "" {
			unassigned = max(0, completedAt-createdAt)
		} else if task.AssignedAt != 0 {
			unassigned, assigned = max(0, task.AssignedAt-createdAt), max(0, completedAt-task.AssignedAt)
		}
		if dueAt != 0 {
			overdue = int64OrZero(boolToInt(completedAt > dueAt))
		}
		label := analytics.Label{Kind: analytics.TaskFact, ID: l.elementID(element)}
		l.builder.AddFact(key, label, unassigned, assigned, overdue)
		for _, group := range task.CandidateGroups {
			l.builder.AddFact(key, analytics.Label{Kind: analytics.GroupFact, ID: group})
		}
		if assignee != "" {
			l.builder.AddFact(key, analytics.Label{Kind: analytics.AssigneeFact, ID: assignee})
		}
		return err
	})
}

func (l summaryLoader) loadIncidents() error {
	var key, element, errorType, duration int64
	query := fmt.Sprintf(`SELECT process_instance, ifnull(element,0), ifnull(error_type,0),
		ifnull(resolved_at - created_at, %d)%s`, analytics.Unknown, fromInstances("incident"))
	return l.forEach(query, l.keys, []any{&key, &element, &errorType, &duration}, func() error {
		label := analytics.Label{Kind: analytics.IncidentFact, ID: l.elementID(element), Value: l.dict.Text(errorType)}
		l.builder.AddFact(key, label, duration)
		return nil
	})
}

func (l summaryLoader) loadRules() error {
	var key, owner, kind int64
	var name string
	var rest []byte
	query := fmt.Sprintf(`SELECT process_instance, decision, ifnull(type,0), ifnull(name,''), rest%s
		AND process_instance IS NOT NULL AND state <> %d`, fromInstances("decision_instance"), TextFailed)
	return l.forEach(query, l.keys, []any{&key, &owner, &kind, &name, &rest}, func() error {
		var decision decisionExtra
		if err := codec.Decode(rest, &decision); err != nil || l.dict.Text(kind) != "DECISION_TABLE" {
			return err
		}
		id := l.dict.Process(owner).ID
		l.builder.AddFact(key, analytics.Label{Kind: analytics.EvaluationFact, ID: id, Value: name})
		if len(decision.Rules) == 0 {
			l.builder.AddFact(key, analytics.Label{Kind: analytics.RuleFact, ID: id})
		}
		for _, rule := range decision.Rules {
			l.builder.AddFact(key, analytics.Label{Kind: analytics.RuleFact, ID: id, Value: rule.ID, Index: rule.Index})
		}
		return nil
	})
}
