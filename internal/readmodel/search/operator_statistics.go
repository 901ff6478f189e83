package search

import (
	"context"
	"fmt"
	"slices"

	"github.com/tutti-io/tutti/internal/readmodel/projection"
	"github.com/tutti-io/tutti/internal/readmodel/sqlite"
)

// The statistics in this file cover all matching rows. They ignore the sorting and paging of a query.

// IncidentGroup counts the incidents that have the same process, element and error type.
type IncidentGroup struct {
	ProcessID    string `json:"processDefinitionId"`
	ProcessName  string `json:"processName"`
	TenantID     string `json:"tenantId"`
	ElementID    string `json:"elementId"`
	ElementName  string `json:"elementName"`
	ErrorType    string `json:"errorType"`
	Incidents    int64  `json:"incidents"`
	Instances    int64  `json:"instances"`
	Messages     int64  `json:"messages"`     // the number of distinct error messages
	OldestAt     int64  `json:"oldestAt"`     // Unix milliseconds
	ErrorMessage string `json:"errorMessage"` // the first 500 characters of the oldest incident's message
}

// IncidentGroups groups the matching incidents by cause, largest group first.
func (st Statistics) IncidentGroups(ctx context.Context, q Query) (groups []IncidentGroup, err error) {
	prefix := `SELECT t.process, ifnull(e.definition,0), ifnull(e.element_id,''), ifnull(e.name,''),
		(SELECT value FROM text WHERE id = t.error_type), g.n, g.instances, g.messages, g.oldest_at,
		substr(ifnull(t.message,''),1,500) FROM (SELECT count(*) AS n, count(DISTINCT t.process_instance) AS instances,
		count(DISTINCT t.hash) AS messages, min(t.created_at) AS oldest_at, ` + sqlite.ArgMin("t.key", "t.created_at") +
		" AS oldest FROM incident t" + joinElement
	const suffix = " GROUP BY t.process, e.element_id, t.error_type) g CROSS JOIN incident t ON t.key = g.oldest" +
		joinElement + " ORDER BY g.n DESC, 1, 3, 5"
	err = aggregate(ctx, st.view, incidents, q, prefix, suffix, func(scan func(...any) error) error {
		var g IncidentGroup
		var process, definition int64
		err := scan(&process, &definition, &g.ElementID, &g.ElementName, &g.ErrorType, &g.Incidents, &g.Instances,
			&g.Messages, &g.OldestAt, &g.ErrorMessage)
		owner := st.view.dict().Process(process)
		g.ProcessID, g.TenantID, g.ProcessName = owner.ID, owner.Tenant, st.view.dict().Definition(definition).Name
		groups = append(groups, g)
		return err
	})
	return groups, err
}

// ElementDuration summarizes the completed instances of an element.
type ElementDuration struct {
	ElementID    string  `json:"elementId"`
	Completed    int64   `json:"completed"`
	MedianMillis float64 `json:"median"`
}

// ElementDurations returns the median duration of each element in the matching process instances. A multi-instance
// activity counts once per iteration.
func (st Statistics) ElementDurations(ctx context.Context, q Query) (durations []ElementDuration, err error) {
	if q.validate() == nil && st.selectsLargeProcess(q) {
		return st.estimateElementDurations(ctx, q)
	}
	const ranked = `SELECT id, n, avg(millis) FROM (SELECT e.element_id AS id, x.ended_at - x.started_at AS millis,
		row_number() OVER (PARTITION BY e.element_id ORDER BY x.ended_at - x.started_at) AS position,
		count(*) OVER (PARTITION BY e.element_id) AS n FROM (SELECT t.key FROM process_instance t`
	middle := fmt.Sprintf(`) t%s WHERE x.state = %d AND x.type <> %d) ranked
		WHERE position IN ((n + 1) / 2, n / 2 + 1) GROUP BY id, n ORDER BY id`,
		joinElementInstances, projection.TextCompleted, st.view.dict().Number("MULTI_INSTANCE_BODY"))
	err = aggregate(ctx, st.view, processInstances, q, ranked, middle, func(scan func(...any) error) error {
		var d ElementDuration
		err := scan(&d.ElementID, &d.Completed, &d.MedianMillis)
		durations = append(durations, d)
		return err
	})
	return durations, err
}

// JobBacklog counts the unfinished jobs of one type.
type JobBacklog struct {
	Type      string `json:"jobType"`
	Open      int64  `json:"open"` // waiting or activated; the read model does not record activation
	NoRetries int64  `json:"noRetries"`
	OldestAt  int64  `json:"oldestAt"` // creation of the oldest unfinished job in Unix milliseconds
}

// JobBacklogs counts the matching unfinished jobs by type, most open jobs first.
func (st Statistics) JobBacklogs(ctx context.Context, q Query) (backlogs []JobBacklog, err error) {
	q.Conditions = append(slices.Clip(q.Conditions), Condition{Field: "endTime", Op: Exists, Values: []any{false}},
		Condition{Field: "state", Op: Neq, Values: []any{"ERROR_THROWN"}})
	const columns = `SELECT t.job_type, count(*) FILTER (WHERE t.retries > 0),
		count(*) FILTER (WHERE t.retries <= 0), min(t.created_at) FROM job t`
	err = aggregate(ctx, st.view, jobs, q, columns, " GROUP BY t.job_type ORDER BY 2 DESC, 1",
		func(scan func(...any) error) error {
			var b JobBacklog
			err := scan(&b.Type, &b.Open, &b.NoRetries, &b.OldestAt)
			backlogs = append(backlogs, b)
			return err
		})
	return backlogs, err
}

// ProcessCount is the number of instances of a process in a tenant.
type ProcessCount struct {
	ProcessID string `json:"processDefinitionId"`
	TenantID  string `json:"tenantId"`
	Instances int64  `json:"instances"`
}

// InstancesByProcess counts the matching process instances by process and tenant.
func (st Statistics) InstancesByProcess(ctx context.Context, q Query) (counts []ProcessCount, err error) {
	// The unary plus keeps SQLite from scanning the index of all instances for its order.
	err = aggregate(ctx, st.view, processInstances, q, "SELECT +t.process, count(*) FROM process_instance t",
		" GROUP BY +t.process", func(scan func(...any) error) error {
			var process, instances int64
			err := scan(&process, &instances)
			owner := st.view.dict().Process(process)
			counts = append(counts, ProcessCount{owner.ID, owner.Tenant, instances})
			return err
		})
	return counts, err
}
