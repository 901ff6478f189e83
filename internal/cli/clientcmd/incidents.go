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

func incidentCommands() []commandSpec {
	var listFlags listing
	var batch batchFlags
	return []commandSpec{{
		use:        "incidents [PROCESS]",
		short:      "List incidents",
		printsKeys: true,
		args:       cobra.MaximumNArgs(1),
		suggest:    suggestProcessIDs,
		flags:      func(f *pflag.FlagSet) { listFlags.flags(f, "include resolved incidents") },
		run: func(ctx context.Context, s *session, args []string) error {
			filter := client.IncidentFilter{}
			if !listFlags.all {
				filter.State = client.In(client.IncidentActive, client.IncidentPending)
			}
			if len(args) == 1 {
				filter.ProcessDefinitionID = client.Eq(args[0])
			}
			found := s.client.AllIncidents(ctx, client.IncidentSearchQuery{
				Filter: filter,
				Sort: []client.Sort[client.IncidentSortField]{
					client.Desc(client.IncidentSortByCreationTime)},
			})
			found = requireProcess(ctx, s, cmp.Or(args...), found)
			return list(s, listFlags, "No incidents.", found, "KEY INSTANCE PROCESS ELEMENT CREATED ERROR",
				func(i client.IncidentResult) []any {
					return []any{i.IncidentKey, i.ProcessInstanceKey, i.ProcessDefinitionID, i.ElementID,
						s.relativeTime(i.CreationTime), i.ErrorMessage}
				})
		},
	}, {
		use: "resolve [KEY…]", short: "Resolve incidents (alias: retry)", aliases: []string{"retry"}, flags: batch.declare,
		long: `Resolve an incident, or all incidents of a process instance, after fixing the cause. The failed
step is retried. A job without retries gets one.

` + batchHelp,
		example: "  tutti resolve 2251799813685290\n  tutti retry --process payment --error 503",
		run: func(ctx context.Context, s *session, args []string) error {
			return batch.apply(ctx, s, resolveAction, args, func(key string) error { return resolveByKey(ctx, s, key) },
				func(_ *batchAction, filter *instanceFilter) error {
					if err := selectOwnIncidents(ctx, s, filter); err != nil || s.dryRun {
						return err
					}
					return reportSuspended(ctx, s, *filter)
				})
		},
	}}
}

// selectOwnIncidents excludes and reports the instances that have incidents only in child instances. They match
// hasIncident, but a batch operation does not resolve those incidents through the parent.
func selectOwnIncidents(ctx context.Context, s *session, filter *instanceFilter) error {
	if !filter.ErrorMessage.IsZero() {
		return nil
	}
	withParents := filter.ProcessInstanceFilter
	filter.ErrorMessage = client.Like("*") // matches only an instance's own incidents
	if s.dryRun {
		return nil
	}
	all, err := s.searchFirstInstance(ctx, withParents)
	if err != nil {
		return err
	}
	const explanation = "with incidents only in child instances. Those are resolved only if the child matches too."
	if all.Page.HasMoreTotalItems {
		s.logf("Skipping any process instances %s", explanation)
		return nil
	}
	own, err := s.searchFirstInstance(ctx, filter.ProcessInstanceFilter)
	if err == nil && all.Page.TotalItems > own.Page.TotalItems {
		s.logf("Skipping %s %s", countOf(int(all.Page.TotalItems-own.Page.TotalItems), "process instance"), explanation)
	}
	return err
}

// reportSuspended reports the instances that would match the filter if they were not suspended.
func reportSuspended(ctx context.Context, s *session, filter instanceFilter) error {
	if len(filter.states) > 0 { // --state excludes them explicitly
		return nil
	}
	filter.State = client.Eq(client.ProcessInstanceSuspended)
	found, err := s.searchFirstInstance(ctx, filter.ProcessInstanceFilter)
	if err != nil || found.Page.TotalItems == 0 {
		return err
	}
	skipped := countOf(int(found.Page.TotalItems), "suspended process instance")
	if found.Page.HasMoreTotalItems {
		skipped = "more than " + skipped
	}
	s.logf(`Skipping %s with incidents: run "tutti resume" first.`, skipped)
	return nil
}

// resolveByKey resolves the incident with the given key, or all incidents of the process instance with that key.
func resolveByKey(ctx context.Context, s *session, key string) error {
	err := s.client.Resolve(ctx, client.IncidentKey(key))
	if err == nil {
		return s.printOutcome(map[string]string{"incidentKey": key}, "Resolved %s.", key)
	}
	if !errors.Is(err, client.ErrNotFound) {
		return err
	}
	found, searchErr := openIncidents(ctx, s, client.ProcessInstanceKey(key))
	if errors.Is(searchErr, client.ErrNotFound) {
		return &displayError{fmt.Sprintf(`no open incident or process instance has the key %s: see "tutti incidents"`, key),
			err}
	}
	if searchErr != nil {
		return searchErr
	}
	if len(found) == 0 {
		return s.printOutcome([]string{}, "%s has no incidents.", key)
	}
	return s.forEachKey(incidentKeys(found), func(key string) error {
		if err := s.client.Resolve(ctx, client.IncidentKey(key)); err != nil {
			return err
		}
		return s.printOutcome(map[string]string{"incidentKey": key}, "Resolved %s.", key)
	})
}

func incidentKeys(incidents []client.IncidentResult) (keys []string) {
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
