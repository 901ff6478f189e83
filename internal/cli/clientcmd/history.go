package clientcmd

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"github.com/tutti-io/tutti/client"
)

// instanceHistory is the output of "tutti history".
type instanceHistory struct {
	Instance  *client.ProcessInstanceResult  `json:"processInstance"`
	Elements  []client.ElementInstanceResult `json:"elementInstances"`
	Children  []client.ProcessInstanceResult `json:"childProcessInstances"`
	Incidents []client.IncidentResult        `json:"incidents"`
}

func historyCommand() commandSpec {
	return commandSpec{
		use: "history INSTANCE", short: "Show the history of a process instance",
		long: `List all element instances in the order in which they started, then the child instances, then
all incidents, including resolved ones and those of child instances. Times are in UTC.`,
		args: cobra.ExactArgs(1), suggest: suggestInstanceKeys, noDryRun: true,
		run: func(ctx context.Context, s *session, args []string) error {
			h, err := fetchHistory(ctx, s, client.ProcessInstanceKey(args[0]))
			if err != nil || s.json {
				return s.printJSONUnlessError(h, err)
			}
			return h.print(s)
		},
	}
}

func fetchHistory(ctx context.Context, s *session, key client.ProcessInstanceKey) (h instanceHistory, err error) {
	if h.Instance, err = s.client.GetProcessInstance(ctx, key); err != nil {
		return h, err
	}
	h.Elements, _, err = collect(s.client.AllElementInstances(ctx, client.ElementInstanceSearchQuery{
		Filter: client.ElementInstanceFilter{ProcessInstanceKey: key},
		Sort:   []client.Sort[client.ElementInstanceSortField]{client.Asc(client.ElementInstanceSortByStartDate)}}), 0)
	if err != nil {
		return h, err
	}
	h.Elements = slices.DeleteFunc(h.Elements, func(e client.ElementInstanceResult) bool {
		return e.Type == client.ElementInstanceTypeProcess
	})
	h.Children, _, err = collect(s.client.AllProcessInstances(ctx, client.ProcessInstanceSearchQuery{
		Filter: client.ProcessInstanceFilter{ParentProcessInstanceKey: client.Eq(key)}}), 0)
	if err != nil {
		return h, err
	}
	h.Incidents, _, err = collect(s.client.AllProcessInstanceIncidents(ctx, key, client.IncidentSearchQuery{
		Sort: []client.Sort[client.IncidentSortField]{client.Asc(client.IncidentSortByCreationTime)}}), 0)
	return h, err
}

func (h instanceHistory) print(s *session) error {
	format := func(at time.Time) string { return at.UTC().Format(time.RFC3339) }
	err := printTable(s, h.Elements, "STARTED ELEMENT TYPE STATE DURATION", func(e client.ElementInstanceResult) []any {
		state, duration := formatEnum(e.State), "-"
		if end, ok := e.EndDate.Get(); ok {
			duration = end.Sub(e.StartDate).String()
		} else if e.HasIncident {
			state = "incident"
		}
		return []any{format(e.StartDate), e.ElementID, formatEnum(e.Type), state, duration}
	})
	if err == nil && len(h.Children) > 0 {
		fmt.Fprintln(s.out)
		err = printTable(s, h.Children, "STARTED CHILD-INSTANCE PROCESS STATE", func(i client.ProcessInstanceResult) []any {
			return []any{format(i.StartDate), i.ProcessInstanceKey, i.ProcessDefinitionID, displayState(i)}
		})
	}
	if err == nil && len(h.Incidents) > 0 {
		fmt.Fprintln(s.out)
		err = printTable(s, h.Incidents, "CREATED INCIDENT ELEMENT STATE ERROR", func(i client.IncidentResult) []any {
			return []any{format(i.CreationTime), i.IncidentKey, i.ElementID, formatEnum(i.State), i.ErrorMessage}
		})
	}
	return err
}
