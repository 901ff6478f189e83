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

// get shows whatever has a key.
func get(ctx context.Context, s *session, key string) error {
	for _, look := range []func(context.Context, *session, string) error{getInstance, getTask, getIncident, getJob} {
		if err := look(ctx, s, key); !errors.Is(err, client.ErrNotFound) {
			return err
		}
	}
	return &told{fmt.Sprintf("nothing has the key %s: no process instance, user task, job or incident", key), client.ErrNotFound}
}

func getTask(ctx context.Context, s *session, key string) error {
	t, err := s.client.GetUserTask(ctx, client.UserTaskKey(key))
	if err != nil || s.json {
		return s.orPrint(t, err)
	}
	return s.facts([][2]any{
		{"user task", t.Name.Or(t.ElementID)}, {"state", word(t.State)}, {"for", owner(*t)}, {"priority", t.Priority}, {"created", s.age(t.CreationDate)},
		{"due", s.when(t.DueDate)}, {"process", t.ProcessDefinitionID}, {"instance", t.ProcessInstanceKey},
	})
}

func getIncident(ctx context.Context, s *session, key string) error {
	i, err := s.client.GetIncident(ctx, client.IncidentKey(key))
	if err != nil || s.json {
		return s.orPrint(i, err)
	}
	return s.facts([][2]any{
		{"incident", word(i.ErrorType)}, {"state", word(i.State)}, {"since", s.age(i.CreationTime)}, {"why", i.ErrorMessage}, {"element", i.ElementID},
		{"job", i.JobKey}, {"process", i.ProcessDefinitionID}, {"instance", i.ProcessInstanceKey},
	})
}

func getJob(ctx context.Context, s *session, key string) error {
	found, err := s.client.SearchJobs(ctx, client.JobSearchQuery{Filter: client.JobFilter{JobKey: client.Eq(client.JobKey(key))}})
	if err != nil {
		return err
	}
	if len(found.Items) == 0 {
		return client.ErrNotFound
	}
	j := found.Items[0]
	if s.json {
		return s.print(j)
	}
	return s.facts([][2]any{
		{"job", j.Type}, {"state", word(j.State)}, {"retries", j.Retries}, {"error", j.ErrorMessage}, {"element", j.ElementID},
		{"process", j.ProcessDefinitionID}, {"instance", j.ProcessInstanceKey},
	})
}

// instance is what is shown of a process instance, with --json as the members of one object.
type instance struct {
	Instance  *client.ProcessInstanceResult  `json:"processInstance"`
	Waits     []client.ElementInstanceResult `json:"activeElementInstances"`
	Incidents []client.IncidentResult        `json:"incidents"`
	Variables map[string]json.RawMessage     `json:"variables"`
}

func getInstance(ctx context.Context, s *session, key string) error {
	var i instance
	var err error
	if i.Instance, err = s.client.GetProcessInstance(ctx, client.ProcessInstanceKey(key)); err != nil {
		return err
	}
	active := client.ElementInstanceSearchQuery{Filter: client.ElementInstanceFilter{
		ProcessInstanceKey: i.Instance.ProcessInstanceKey, State: client.Eq(client.ElementInstanceActive)}}
	i.Waits, _, err = collect(s.client.AllElementInstances(ctx, active), 0)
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
		return s.print(i)
	}
	return s.facts(i.facts(s))
}

func (i instance) facts(s *session) [][2]any {
	facts := [][2]any{
		{"instance", i.Instance.ProcessInstanceKey}, {"process", fmt.Sprintf("%s, version %d", i.Instance.ProcessDefinitionID, i.Instance.ProcessDefinitionVersion)},
		{"state", stateOf(*i.Instance)}, {"started", s.age(i.Instance.StartDate)}, {"ended", s.when(i.Instance.EndDate)}, {"called by", i.Instance.ParentProcessInstanceKey},
	}
	for _, e := range i.Waits {
		if e.Type != client.ElementInstanceTypeProcess {
			facts = append(facts, [2]any{"waits at", fmt.Sprintf("%s (%s), %s", e.ElementID, word(e.Type), s.age(e.StartDate))})
		}
	}
	for _, incident := range i.Incidents {
		facts = append(facts, [2]any{"incident", fmt.Sprintf("%s at %s: %s", incident.IncidentKey, incident.ElementID, incident.ErrorMessage)})
	}
	for _, name := range slices.Sorted(maps.Keys(i.Variables)) {
		facts = append(facts, [2]any{"variable", short(name + " = " + string(i.Variables[name]))})
	}
	return facts
}
