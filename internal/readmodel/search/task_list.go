package search

import (
	"context"
	"fmt"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/readmodel/projection"
	"github.com/tutti-io/tutti/internal/readmodel/sqlite"
)

// TaskList runs the queries of the console's task list. The permission to read a task also covers its variables, its
// form, its documentation and whether its process instance is suspended.
type TaskList struct{ View *View }

// Workload counts the user tasks of an assignee or a candidate group.
type Workload struct {
	Name       string `json:"name"` // empty for tasks without an assignee or without a candidate group
	Tasks      int64  `json:"tasks"`
	Unassigned int64  `json:"unassigned"`
	Overdue    int64  `json:"overdue"`
	OldestAt   int64  `json:"oldestAt"` // Unix milliseconds
}

// WorkloadByAssignee counts all matching tasks, largest workload first. now is in Unix milliseconds.
func (l TaskList) WorkloadByAssignee(ctx context.Context, q Query, now int64) ([]Workload, error) {
	return l.workload(ctx, q, now, "t.assignee", "")
}

// WorkloadByGroup is like WorkloadByAssignee. A task counts once for each of its candidate groups.
func (l TaskList) WorkloadByGroup(ctx context.Context, q Query, now int64) ([]Workload, error) {
	return l.workload(ctx, q, now, "g.value",
		fmt.Sprintf(" LEFT JOIN label g ON g.owner = t.key AND g.kind = %d", projection.LabelCandidateGroup))
}

func (l TaskList) workload(ctx context.Context, q Query, now int64, name, join string) (rows []Workload, err error) {
	columns := fmt.Sprintf(`SELECT ifnull(%s,''), count(*), count(*) FILTER (WHERE t.assignee IS NULL),
		count(*) FILTER (WHERE t.due_at < ifnull(t.completed_at,%d)), min(t.created_at) FROM user_task t%s`, name, now, join)
	err = aggregate(ctx, l.View, userTasks, q, columns, " GROUP BY 1 ORDER BY 2 DESC, 1",
		func(scan func(...any) error) error {
			var w Workload
			err := scan(&w.Name, &w.Tasks, &w.Unassigned, &w.Overdue, &w.OldestAt)
			rows = append(rows, w)
			return err
		})
	return rows, err
}

// ListedTask is a native or job-based user task that the caller may read.
type ListedTask struct {
	record.UserTask // of a job, only the keys, IDs, names and headers are set
	IsJob           bool
	IsSuspended     bool
	Variables       map[string]string // JSON, cut after maxColumnValue characters and then followed by "…"
}

const (
	userTaskJobType = "io.camunda.zeebe:userTask"
	maxColumnValue  = 500
)

// Tasks returns the readable tasks among the user task keys and job keys, with the named variables.
func (l TaskList) Tasks(ctx context.Context, keys []int64, variableNames []string) ([]ListedTask, error) {
	tasks, err := l.findTasks(ctx, keys)
	if err != nil {
		return nil, err
	}
	elements := make([]int64, len(tasks))
	for i, t := range tasks {
		elements[i] = t.ElementInstance
	}
	b := builder{args: []any{sqlite.EncodeList(elements)}}
	b.WriteString(`SELECT s.key, ifnull(e.name,''),
		(SELECT value FROM text WHERE id = p.state) IS NOT DISTINCT FROM 'SUSPENDED' FROM ` +
		sqlite.ListTable + ` s CROSS JOIN element_instance t ON t.key = s.value
		CROSS JOIN process_instance p ON p.key = t.process_instance` + joinElement)
	err = l.View.rows(ctx, projection.Lookup, "reading task states", &b, func(scan func(...any) error) error {
		var i int
		var name string
		var isSuspended bool
		err := scan(&i, &name, &isSuspended)
		if tasks[i].IsSuspended = isSuspended; tasks[i].IsJob {
			tasks[i].Name = name
		}
		return err
	})
	if err != nil || len(variableNames) == 0 {
		return tasks, err
	}
	return tasks, l.readVariables(ctx, tasks, elements, variableNames)
}

func (l TaskList) findTasks(ctx context.Context, keys []int64) (tasks []ListedTask, err error) {
	byKey := &statement{"t.key" + sqlite.InList, []any{sqlite.EncodeList(keys)}}
	q := Query{Page: Page{Limit: len(keys) + 1}} // a page that is not full needs no count
	native, err := find(ctx, l.View, userTasks, q, byKey)
	for _, t := range native.Items {
		tasks = append(tasks, ListedTask{UserTask: t, Variables: map[string]string{}})
	}
	if err != nil || len(tasks) == len(keys) {
		return tasks, err
	}
	found, err := find(ctx, l.View, jobs, q, byKey)
	dict := l.View.dict()
	for _, j := range found.Items {
		if j.Type == userTaskJobType {
			tasks = append(tasks, ListedTask{IsJob: true, Variables: map[string]string{}, UserTask: record.UserTask{
				Key: j.Key, Headers: j.Headers, DefinitionKey: j.DefinitionKey, DefinitionID: j.DefinitionID,
				ElementInstance: j.ElementInstance, ElementID: j.ElementID, TenantID: j.TenantID,
				ProcessName: dict.Definition(dict.DefinitionNumber(j.DefinitionKey)).Name,
			}})
		}
	}
	return tasks, err
}

// readVariables reads outer scopes first, so that inner variables replace the ones that they shadow.
func (l TaskList) readVariables(ctx context.Context, tasks []ListedTask, elements []int64, names []string) error {
	b := builder{args: []any{sqlite.EncodeList(elements)}}
	fmt.Fprintf(&b, `WITH RECURSIVE up(task, k, depth) AS (SELECT s.key, s.value, 0 FROM %s s UNION ALL
		SELECT task, ifnull(e.scope,e.process_instance), depth+1 FROM up CROSS JOIN element_instance e ON e.key = up.k
		WHERE depth < %d AND e.key <> e.process_instance)
		SELECT task, name, substr(value,1,%d) || CASE WHEN length(value) > %[3]d THEN '…' ELSE '' END FROM (
		SELECT task, depth, v.name, v.value FROM up CROSS JOIN variable v ON v.scope = up.k UNION ALL
		SELECT task, depth, v.name, v.value FROM up CROSS JOIN variable v ON v.process_instance = up.k AND v.scope IS NULL
		) scoped WHERE %[4]sname IN `, sqlite.ListTable, maxDepth, maxColumnValue, sqlite.NoIndex)
	b.params(toAnySlice(names))
	b.WriteString(" ORDER BY depth DESC")
	return l.View.rows(ctx, projection.Lookup, "reading task variables", &b, func(scan func(...any) error) error {
		var i int
		var name, value string
		err := scan(&i, &name, &value)
		tasks[i].Variables[name] = value
		return err
	})
}

// Scopes returns the scope keys of a task, from its element instance up to its process instance.
func (l TaskList) Scopes(ctx context.Context, t *ListedTask) ([]int64, error) {
	return enclosingScopes(ctx, l.View, t.ElementInstance)
}

// ModelXML returns the BPMN file of a task, also of a deleted definition. The caller may lack the permission to read
// the file, so a response must contain only the parts that describe the task.
func (l TaskList) ModelXML(ctx context.Context, t *ListedTask) ([]byte, error) {
	return l.View.resourceContent(ctx, "SELECT resource FROM process_definition WHERE key = ?", t.DefinitionKey)
}
