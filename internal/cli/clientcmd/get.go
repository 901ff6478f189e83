package clientcmd

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"

	"github.com/tutti-io/tutti/client"
)

// getByKey prints the process instance, user task, incident or job with the given key.
func getByKey(ctx context.Context, s *session, key string) error {
	for _, lookup := range []func(context.Context, *session, string) error{getInstance, getTask, getIncident, getJob} {
		if err := lookup(ctx, s, key); !errors.Is(err, client.ErrNotFound) {
			return err
		}
	}
	return &displayError{fmt.Sprintf("no process instance, user task, job or incident has the key %s", key),
		client.ErrNotFound}
}

func getTask(ctx context.Context, s *session, key string) error {
	t, err := s.client.GetUserTask(ctx, client.UserTaskKey(key))
	if err != nil || s.json {
		return s.printJSONUnlessError(t, err)
	}
	return s.printDetails([][2]any{
		{"user task", t.Name.Or(t.ElementID)},
		{"state", formatEnum(t.State)},
		{"assignee/candidates", assigneeOrCandidates(*t)},
		{"priority", t.Priority},
		{"created", s.relativeTime(t.CreationDate)},
		{"due", s.optionalRelativeTime(t.DueDate)},
		{"process", t.ProcessDefinitionID},
		{"instance", t.ProcessInstanceKey},
		{"business ID", t.BusinessID},
	})
}

func getIncident(ctx context.Context, s *session, key string) error {
	i, err := s.client.GetIncident(ctx, client.IncidentKey(key))
	if err != nil || s.json {
		return s.printJSONUnlessError(i, err)
	}
	return s.printDetails([][2]any{
		{"incident", formatEnum(i.ErrorType)},
		{"state", formatEnum(i.State)},
		{"created", s.relativeTime(i.CreationTime)},
		{"error", i.ErrorMessage},
		{"element", i.ElementID},
		{"job", i.JobKey},
		{"process", i.ProcessDefinitionID},
		{"instance", i.ProcessInstanceKey},
	})
}

func getJob(ctx context.Context, s *session, key string) error {
	found, err := s.client.SearchJobs(ctx, client.JobSearchQuery{
		Filter: client.JobFilter{JobKey: client.Eq(client.JobKey(key))},
	})
	if err != nil {
		return err
	}
	if len(found.Items) == 0 {
		return client.ErrNotFound
	}
	j := found.Items[0]
	if s.json {
		return s.printJSON(j)
	}
	return s.printDetails([][2]any{
		{"job", j.Type},
		{"state", formatEnum(j.State)},
		{"retries", j.Retries},
		{"priority", j.Priority},
		{"error", j.ErrorMessage},
		{"element", j.ElementID},
		{"process", j.ProcessDefinitionID},
		{"instance", j.ProcessInstanceKey},
		{"business ID", j.BusinessID},
	})
}

// instanceDetails is the output of "tutti get" for a process instance.
type instanceDetails struct {
	Instance       *client.ProcessInstanceResult  `json:"processInstance"`
	ActiveElements []client.ElementInstanceResult `json:"activeElementInstances"`
	Incidents      []client.IncidentResult        `json:"incidents"`
	Variables      map[string]json.RawMessage     `json:"variables"`
}

func getInstance(ctx context.Context, s *session, key string) error {
	var i instanceDetails
	var err error
	if i.Instance, err = s.client.GetProcessInstance(ctx, client.ProcessInstanceKey(key)); err != nil {
		return err
	}
	active := client.ElementInstanceSearchQuery{Filter: client.ElementInstanceFilter{
		ProcessInstanceKey: i.Instance.ProcessInstanceKey, State: client.Eq(client.ElementInstanceActive)}}
	i.ActiveElements, _, err = collect(s.client.AllElementInstances(ctx, active), 0)
	if err != nil {
		return err
	}
	i.Incidents, err = openIncidents(ctx, s, i.Instance.ProcessInstanceKey)
	if err != nil {
		return err
	}
	variables, err := s.client.Variables(ctx, i.Instance.ProcessInstanceKey)
	if err == nil {
		err = variables.Decode(&i.Variables)
	}
	if err != nil {
		return err
	}
	if s.json {
		return s.printJSON(i)
	}
	return s.printDetails(i.rows(s))
}

// rows returns the label and value of each line of text output.
func (i instanceDetails) rows(s *session) [][2]any {
	rows := [][2]any{
		{"instance", i.Instance.ProcessInstanceKey},
		{"business ID", i.Instance.BusinessID},
		{"process", fmt.Sprintf("%s, version %d", i.Instance.ProcessDefinitionID, i.Instance.ProcessDefinitionVersion)},
		{"state", displayState(*i.Instance)},
		{"started", s.relativeTime(i.Instance.StartDate)},
		{"finished", s.optionalRelativeTime(i.Instance.EndDate)},
		{"parent", i.Instance.ParentProcessInstanceKey},
	}
	for _, e := range i.ActiveElements {
		if e.Type != client.ElementInstanceTypeProcess {
			rows = append(rows, [2]any{"active at", fmt.Sprintf("%s (%s), %s",
				e.ElementID, formatEnum(e.Type), s.relativeTime(e.StartDate))})
		}
	}
	for _, incident := range i.Incidents {
		rows = append(rows, [2]any{"incident", fmt.Sprintf("%s at %s: %s",
			incident.IncidentKey, incident.ElementID, incident.ErrorMessage)})
	}
	for _, name := range slices.Sorted(maps.Keys(i.Variables)) {
		rows = append(rows, [2]any{"variable", truncateCell(name + " = " + string(i.Variables[name]))})
	}
	return rows
}
