package clientcmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/tutti-io/tutti/client"
)

func incidentVerbs() []verb {
	var shown listing
	return []verb{{
		use: "incidents [PROCESS]", short: "List what keeps instances from going on", keys: true, args: cobra.MaximumNArgs(1), complete: processIDs,
		flags: func(f *pflag.FlagSet) { shown.flags(f, "those that are resolved, too") },
		do: func(ctx context.Context, s *session, args []string) error {
			filter := client.IncidentFilter{}
			if !shown.all {
				filter.State = client.In(client.IncidentActive, client.IncidentPending)
			}
			if len(args) == 1 {
				filter.ProcessDefinitionID = client.Eq(args[0])
			}
			found := s.client.AllIncidents(ctx, client.IncidentSearchQuery{Filter: filter, Sort: []client.Sort[client.IncidentSortField]{
				client.Desc(client.IncidentSortByCreationTime)}})
			found = requireProcess(ctx, s, cmp.Or(args...), found)
			return list(s, shown, "No incidents.", found, "KEY INSTANCE PROCESS ELEMENT SINCE WHY", func(i client.IncidentResult) []any {
				return []any{i.IncidentKey, i.ProcessInstanceKey, i.ProcessDefinitionID, i.ElementID, s.age(i.CreationTime), i.ErrorMessage}
			})
		},
	}, {
		use: "resolve KEY…", short: "Let go on what incidents hold up", args: cobra.MinimumNArgs(1),
		long: `Resolve an incident, or all of a process instance, when what caused it has been mended: what stood still is tried
again. A job without retries gets one.`,
		do: func(ctx context.Context, s *session, args []string) error {
			return s.each(args, func(key string) error { return resolve(ctx, s, key) })
		},
	}}
}

func resolve(ctx context.Context, s *session, key string) error {
	err := s.client.Resolve(ctx, client.IncidentKey(key))
	if err == nil {
		return s.done(map[string]string{"incidentKey": key}, "Resolved %s.", key)
	}
	if !errors.Is(err, client.ErrNotFound) {
		return err
	}
	found, unknown := openIncidents(ctx, s, client.ProcessInstanceKey(key))
	if errors.Is(unknown, client.ErrNotFound) {
		return &told{fmt.Sprintf("there is no open incident and no process instance %s: \"tutti incidents\" lists them", key), err}
	}
	if unknown != nil {
		return unknown
	}
	if len(found) == 0 {
		return s.done([]string{}, "%s has no incidents.", key)
	}
	return s.each(keysOf(found), func(key string) error {
		if err := s.client.Resolve(ctx, client.IncidentKey(key)); err != nil {
			return err
		}
		return s.done(map[string]string{"incidentKey": key}, "Resolved %s.", key)
	})
}

func keysOf(incidents []client.IncidentResult) (keys []string) {
	for _, i := range incidents {
		keys = append(keys, string(i.IncidentKey))
	}
	return keys
}

// openIncidents returns all unresolved incidents of a process instance.
func openIncidents(ctx context.Context, s *session, key client.ProcessInstanceKey) ([]client.IncidentResult, error) {
	filter := client.IncidentFilter{State: client.In(client.IncidentActive, client.IncidentPending)}
	found, _, err := collect(s.client.AllProcessInstanceIncidents(ctx, key, client.IncidentSearchQuery{Filter: filter}), 0)
	return found, err
}
