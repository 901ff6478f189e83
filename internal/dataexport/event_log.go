package dataexport

import (
	"cmp"
	"context"
	"encoding/csv"
	"io"
	"iter"
	"slices"
	"strconv"
	"strings"
	"time"
)

// EventLog describes the event log of some process instances. It has the tasks, call activities and events that have
// ended; gateways and containers are left out.
type EventLog struct {
	Filter    any      // filter of the process instance search
	Variables []string // process variables to include; by default none in CSV and all in XES
}

// instance is an item of the process instance search.
type instance struct {
	ProcessInstanceKey       string
	ProcessDefinitionVersion int
	BusinessID               string
	State                    string
	TenantID                 string
}

// caseAttributes are the names of instance.attributes.
var caseAttributes = []string{"businessId", "version", "state", "tenantId"}

func (i instance) attributes() []string {
	return []string{i.BusinessID, strconv.Itoa(i.ProcessDefinitionVersion), i.State, i.TenantID}
}

// activity is an item of the element instance search.
type activity struct {
	ElementInstanceKey string
	ProcessInstanceKey string
	ElementID          string
	ElementName        string
	Type               string
	State              string
	StartDate, EndDate time.Time
	assignee           string
}

func (a activity) instanceKey() string { return a.ProcessInstanceKey }
func (a activity) name() string        { return cmp.Or(a.ElementName, a.ElementID) }

func (a activity) isLogged() bool {
	return !a.EndDate.IsZero() &&
		(strings.HasSuffix(a.Type, "TASK") || strings.HasSuffix(a.Type, "_EVENT") || a.Type == "CALL_ACTIVITY")
}

func formatTime(t time.Time) string { return t.UTC().Format("2006-01-02T15:04:05.000Z") }

// chunk is some instances, ordered by key, with their activities.
type chunk struct {
	instances  []instance
	keys       []string
	activities *groupReader[activity]
}

// eachChunk calls visit for all matching instances, roughly in the order in which they started.
func (l EventLog) eachChunk(ctx context.Context, api API, visit func(chunk) error) error {
	q := Query{l.Filter, ascending("startDate")}
	for page, err := range pages[instance](ctx, api, "/process-instances/search", q) {
		if err != nil {
			return err
		}
		for instances := range slices.Chunk(page, instancesPerChunk) {
			slices.SortFunc(instances, func(a, b instance) int {
				return compareKeys(a.ProcessInstanceKey, b.ProcessInstanceKey)
			})
			c := chunk{instances: instances}
			for _, i := range instances {
				c.keys = append(c.keys, i.ProcessInstanceKey)
			}
			c.activities = newGroupReader(activities(ctx, api, c.keys))
			err := visit(c)
			c.activities.close()
			if err != nil {
				return err
			}
		}
	}
	return nil
}

// compareKeys orders decimal keys by their value.
func compareKeys(a, b string) int { return cmp.Or(cmp.Compare(len(a), len(b)), cmp.Compare(a, b)) }

// activities returns the activities of instances, ordered by instance and start.
func activities(ctx context.Context, api API, instanceKeys []string) iter.Seq2[[]activity, error] {
	q := Query{anyOf("processInstanceKey", instanceKeys), ascending("processInstanceKey", "startDate")}
	return func(yield func([]activity, error) bool) {
		for page, err := range pages[activity](ctx, api, "/element-instances/search", q) {
			page = slices.DeleteFunc(page, func(a activity) bool { return !a.isLogged() })
			if err = cmp.Or(err, addAssignees(ctx, api, page)); err != nil {
				yield(nil, err)
				return
			}
			if len(page) > 0 && !yield(page, nil) {
				return
			}
		}
	}
}

// addAssignees sets the assignees of the user tasks that the caller may read.
func addAssignees(ctx context.Context, api API, activities []activity) error {
	var instanceKeys []string
	byKey := map[string]*activity{}
	for i, a := range activities {
		if a.Type == "USER_TASK" {
			instanceKeys, byKey[a.ElementInstanceKey] = append(instanceKeys, a.ProcessInstanceKey), &activities[i]
		}
	}
	if len(byKey) == 0 {
		return nil
	}
	q := Query{Filter: object{"processInstanceKey": object{"$in": slices.Compact(instanceKeys)}}}
	for page, err := range pages[struct{ ElementInstanceKey, Assignee string }](ctx, api, "/user-tasks/search", q) {
		if err != nil {
			return err
		}
		for _, task := range page {
			if a := byKey[task.ElementInstanceKey]; a != nil {
				a.assignee = task.Assignee
			}
		}
	}
	return nil
}

// WriteCSV writes a row per activity, with the column names that pm4py expects.
func (l EventLog) WriteCSV(ctx context.Context, api API, w io.Writer) error {
	out := csvWriter{csv.NewWriter(w)}
	err := out.writeRow([]string{
		"case:concept:name", "concept:name", "start_timestamp", "time:timestamp", "org:resource",
		"concept:instance", "elementId", "elementType", "elementState",
	}, prefixed("case:", caseAttributes), prefixed("case:variable:", l.Variables))
	if err == nil {
		err = l.eachChunk(ctx, api, func(c chunk) error { return l.writeRows(ctx, api, out, c) })
	}
	if err != nil {
		return err
	}
	return out.close()
}

func (l EventLog) writeRows(ctx context.Context, api API, out csvWriter, c chunk) error {
	variables, err := loadVariableColumns(ctx, api, c.keys, l.Variables)
	if err != nil {
		return err
	}
	for _, i := range c.instances {
		values, err := variables.cells(ctx, api, i.ProcessInstanceKey)
		if err != nil {
			return err
		}
		err = c.activities.each(i.ProcessInstanceKey, func(a activity) error {
			return out.writeRow([]string{
				a.ProcessInstanceKey, a.name(), formatTime(a.StartDate), formatTime(a.EndDate), a.assignee,
				a.ElementInstanceKey, a.ElementID, a.Type, a.State,
			}, i.attributes(), values)
		})
		if err != nil {
			return err
		}
	}
	return nil
}
