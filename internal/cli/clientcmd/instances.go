package clientcmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/tutti-io/tutti/client"
)

func instanceVerbs() []verb {
	var given variables
	var shown listing
	how := client.ProcessInstanceCreationInstructionByID{}
	return []verb{{
		use: "start PROCESS [NAME=VALUE…]", short: "Start an instance of a process", aliases: []string{"run"}, keys: true,
		long: `Start an instance of the latest version of a process, with variables: what reads as JSON is taken as JSON,
and everything else as text. A file, such as order.bpmn, is deployed first, and its process is started.`,
		example: "  tutti start expense employee=Ada amount=120.50\n  tutti run order.bpmn orderId=A-1\n  tutti start expense --variables @expense.json --wait",
		args:    cobra.MinimumNArgs(1), complete: processIDs,
		flags: func(f *pflag.FlagSet) {
			given.flag(f)
			f.IntVar(&how.ProcessDefinitionVersion, "version", 0, "the version to start, where it is not the latest")
			f.StringVar(&how.TenantID, "tenant", "", "the tenant whose process it is")
			f.StringSliceVar(&how.Tags, "tag", nil, "a tag of the instance")
			f.BoolVarP(&how.AwaitCompletion, "wait", "w", false, "wait until it has ended, and print its variables")
		},
		do: func(ctx context.Context, s *session, args []string) (err error) {
			how.ProcessDefinitionID = args[0]
			if how.Variables, err = given.read(s, args[1:]); err != nil {
				return err
			}
			if filepath.Ext(args[0]) == ".bpmn" {
				if how.ProcessDefinitionID, err = deployed(ctx, s, args[0], how.TenantID); err != nil {
					return err
				}
			}
			return start(ctx, s, how)
		},
	}, {
		use: "ps [PROCESS]", short: "List process instances, the newest first", aliases: []string{"instances"}, keys: true,
		long:    "List the process instances that run, or those of one process, the newest first.",
		example: "  tutti ps\n  tutti ps expense --all\n  tutti ps --quiet expense | xargs tutti cancel",
		args:    cobra.MaximumNArgs(1), complete: processIDs,
		flags: func(f *pflag.FlagSet) { shown.flags(f, "those that have ended, too") },
		do: func(ctx context.Context, s *session, args []string) error {
			filter := client.ProcessInstanceFilter{}
			if !shown.all {
				filter.State = client.Eq(client.ProcessInstanceActive)
			}
			if len(args) == 1 {
				filter.ProcessDefinitionID = client.Eq(args[0])
			}
			found := s.client.AllProcessInstances(ctx, client.ProcessInstanceSearchQuery{Filter: filter, Sort: []client.Sort[client.ProcessInstanceSortField]{
				client.Desc(client.ProcessInstanceSortByStartDate)}})
			found = requireProcess(ctx, s, cmp.Or(args...), found)
			return list(s, shown, "No process instances.", found, "KEY PROCESS VERSION STATE STARTED", func(i client.ProcessInstanceResult) []any {
				return []any{i.ProcessInstanceKey, i.ProcessDefinitionID, i.ProcessDefinitionVersion, stateOf(i), s.age(i.StartDate)}
			})
		},
	}}
}

// changeVerbs are what one does to an instance that runs.
func changeVerbs() []verb {
	var set variables
	return []verb{{
		use: "set INSTANCE NAME=VALUE…", short: "Set variables of a process instance", args: cobra.MinimumNArgs(1), complete: running,
		flags: set.flag,
		do: func(ctx context.Context, s *session, args []string) error {
			values, err := set.read(s, args[1:])
			if err != nil {
				return err
			}
			if values.IsZero() {
				return misused("expected variables such as amount=5, found none")
			}
			if err := s.client.SetVariables(ctx, client.ProcessInstanceKey(args[0]), values); err != nil {
				return err
			}
			return s.done(values, "Set.")
		},
	}, {
		use: "cancel INSTANCE…", short: "End process instances with everything that runs in them", args: cobra.MinimumNArgs(1), complete: running,
		do: func(ctx context.Context, s *session, args []string) error {
			return s.each(args, func(key string) error {
				if err := s.client.Cancel(ctx, client.ProcessInstanceKey(key)); err != nil {
					return err
				}
				return s.done(map[string]string{"processInstanceKey": key}, "Cancelled %s.", key)
			})
		},
	}}
}

// deployed deploys a model and gives the id of its process, the first where it has several.
func deployed(ctx context.Context, s *session, path, tenant string) (string, error) {
	resources, err := resourcesAt([]string{path})
	if err != nil {
		return "", err
	}
	answer, err := s.client.CreateDeployment(ctx, client.CreateDeploymentRequest{TenantID: tenant, Resources: resources})
	if err != nil {
		return "", err
	}
	for _, d := range answer.Deployments {
		if d.ProcessDefinition != nil {
			return d.ProcessDefinition.ProcessDefinitionID, nil
		}
	}
	return "", misused("expected a process in %s, found none", path)
}

func start(ctx context.Context, s *session, how client.ProcessInstanceCreationInstructionByID) error {
	started, err := s.client.CreateProcessInstance(ctx, how)
	if errors.Is(err, client.ErrNotFound) {
		if ids := processIDs(ctx, s, nil); len(ids) > 0 {
			return &told{fmt.Sprintf("there is no process %q: deployed are %s", how.ProcessDefinitionID, strings.Join(ids, ", ")), err}
		}
		return &told{fmt.Sprintf("there is no process %q, and no other: \"tutti deploy\" brings some", how.ProcessDefinitionID), err}
	}
	switch {
	case err != nil:
		return err
	case s.quiet:
		_, err = fmt.Fprintln(s.out, started.ProcessInstanceKey)
		return err
	case how.AwaitCompletion && !s.json:
		return s.print(started.Variables)
	}
	return s.done(started, "Started %s, version %d: %s", started.ProcessDefinitionID, started.ProcessDefinitionVersion, started.ProcessInstanceKey)
}

// running completes the key of an instance, the newest first.
func running(ctx context.Context, s *session, _ []string) (keys []string) {
	found, err := s.client.SearchProcessInstances(ctx, client.ProcessInstanceSearchQuery{
		Filter: client.ProcessInstanceFilter{State: client.Eq(client.ProcessInstanceActive)}, Page: client.Limit(20),
		Sort: []client.Sort[client.ProcessInstanceSortField]{client.Desc(client.ProcessInstanceSortByStartDate)}})
	if err != nil {
		return nil
	}
	for _, i := range found.Items {
		keys = append(keys, fmt.Sprintf("%s\t%s, %s", i.ProcessInstanceKey, i.ProcessDefinitionID, s.age(i.StartDate)))
	}
	return keys
}

func stateOf(i client.ProcessInstanceResult) string {
	if i.HasIncident {
		return "incident"
	}
	return word(i.State)
}

// each does something for every key, whatever becomes of the others, and tells what went wrong.
func (s *session) each(keys []string, do func(key string) error) error {
	var errs []error
	for _, key := range keys {
		if err := do(key); err != nil {
			errs = append(errs, s.explain(err))
		}
	}
	return errors.Join(errs...)
}
