package projection

import (
	"fmt"
	"slices"
	"strings"

	"github.com/tutti-io/tutti/internal/readmodel/analytics"
	"github.com/tutti-io/tutti/internal/readmodel/sqlite"
	"github.com/tutti-io/tutti/internal/storage/codec"
)

// summaryLoader adds the rows of some process instances to a rollup.
type summaryLoader struct {
	RollupReader
	builder *analytics.Builder
	dict    *Dictionary
	keys    []int64
	isDense bool // few other instances lie between the keys
}

func (l summaryLoader) load() error {
	slices.Sort(l.keys)
	var inRange int
	err := l.Query("SELECT count(*) FROM process_instance WHERE key BETWEEN ? AND ?", l.keyRange(), scanInto(&inRange))
	l.isDense = 4*len(l.keys) >= 3*inRange
	for _, load := range []func() error{l.loadExecutions, l.loadVariables, l.loadTasks, l.loadIncidents, l.loadRules} {
		if err == nil {
			err = load()
		}
	}
	return err
}

func (l summaryLoader) keyRange() []any { return []any{l.keys[0], l.keys[len(l.keys)-1]} }

// rowsClause returns the clauses that select the instances' rows under the alias x. Scanning a range of the index is
// cheaper than seeking each key, but can return rows of other instances.
func (l summaryLoader) rowsClause(table string) string {
	from := " FROM " + table + " x" + sqlite.UseIndex(table+"_instance") + " WHERE x.process_instance"
	if l.isDense {
		return from + " BETWEEN ? AND ?"
	}
	return from + sqlite.InList
}

// eachRow runs a query that was built with rowsClause, and skips the rows of other instances. The first column must be
// the key of the process instance.
func (l summaryLoader) eachRow(query string, dest []any, visit func() error) error {
	if !l.isDense {
		return l.forEach(query, []any{sqlite.EncodeList(l.keys)}, dest, visit)
	}
	key := dest[0].(*int64)
	return l.forEach(query, l.keyRange(), dest, func() error {
		if _, isWanted := slices.BinarySearch(l.keys, *key); !isWanted {
			return nil
		}
		return visit()
	})
}

func (l summaryLoader) elementID(number int64) string {
	element, _ := l.dict.Element(number)
	return element.ID
}

func (l summaryLoader) loadExecutions() error {
	var executions []analytics.Execution
	var current, key, element, kind, flows, scope, state, duration int64
	flush := func() {
		if len(executions) > 0 {
			l.builder.SetExecutions(current, executions)
		}
		current, executions = key, executions[:0]
	}
	query := fmt.Sprintf(`SELECT process_instance, ifnull(element,0), ifnull(type,0), ifnull(flows,0), ifnull(scope,0),
		ifnull(state,0), CASE WHEN ended_at > started_at THEN ended_at - started_at ELSE 0 END%s
		ORDER BY process_instance`, l.rowsClause("element_instance"))
	err := l.eachRow(query, []any{&key, &element, &kind, &flows, &scope, &state, &duration}, func() error {
		if key != current {
			flush()
		}
		executions = append(executions, analytics.Execution{ElementID: l.elementID(element), Type: l.dict.Text(kind),
			Flows: l.dict.Text(flows), Scope: scope, Duration: duration, IsTerminated: state != TextCompleted})
		return nil
	})
	flush()
	return err
}

func (l summaryLoader) loadVariables() error {
	var key int64
	label := analytics.Label{Kind: analytics.VariableFact}
	query := fmt.Sprintf("SELECT process_instance, ifnull(name,''), x.value%s AND scope IS NULL AND "+
		"octet_length(x.value) <= %d", l.rowsClause("variable"), analytics.MaxValueLength)
	return l.eachRow(query, []any{&key, &label.ID, &label.Value}, func() error {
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
		ifnull(due_at,0), ifnull(assignee,''), rest%s AND state = %d`, l.rowsClause("user_task"), TextCompleted)
	dest := []any{&key, &element, &createdAt, &completedAt, &dueAt, &assignee, &rest}
	return l.eachRow(query, dest, func() error {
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
		ifnull(resolved_at - created_at, %d)%s`, analytics.Unknown, l.rowsClause("incident"))
	return l.eachRow(query, []any{&key, &element, &errorType, &duration}, func() error {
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
		AND process_instance IS NOT NULL AND state <> %d`, l.rowsClause("decision_instance"), TextFailed)
	return l.eachRow(query, []any{&key, &owner, &kind, &name, &rest}, func() error {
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
