package clientcmd

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/tutti-io/tutti/client"
)

func instanceCommands() []commandSpec {
	var vars variablesFlag
	var listFlags listing
	var versionTag string
	var filters filterFlags
	creation := client.ProcessInstanceCreationInstructionByID{}
	return []commandSpec{{
		use: "start PROCESS [NAME=VALUE…]", short: "Start a process instance", aliases: []string{"run"}, printsKeys: true,
		long: `Start an instance of the latest version of a process. Variable values are parsed as JSON if
possible, and are strings otherwise. If PROCESS is a .bpmn file, it is deployed first.`,
		example: "  tutti start expense employee=Ada amount=120.50\n  tutti run order.bpmn orderId=A-1\n  tutti start " +
			"expense --variables @expense.json --wait",
		args: cobra.MinimumNArgs(1), suggest: suggestProcessIDs,
		flags: func(f *pflag.FlagSet) {
			vars.declare(f)
			f.IntVar(&creation.ProcessDefinitionVersion, "version", 0, "process version (default: latest)")
			f.StringVar(&versionTag, "version-tag", "", "start the latest version with this version tag")
			f.StringVar(&creation.TenantID, "tenant", "", "tenant ID")
			f.StringVar(&creation.BusinessID, "business-id", "", "your own identifier for the instance")
			f.StringSliceVar(&creation.Tags, "tag", nil, "tag to add to the instance (repeatable)")
			f.BoolVarP(&creation.AwaitCompletion, "wait", "w", false,
				"wait for the instance to complete and print its variables")
		},
		run: func(ctx context.Context, s *session, args []string) (err error) {
			if versionTag != "" && creation.ProcessDefinitionVersion != 0 {
				return usageErrorf("expected either --version or --version-tag, found both")
			}
			creation.ProcessDefinitionID = args[0]
			if creation.Variables, err = vars.read(s, args[1:]); err != nil {
				return err
			}
			if filepath.Ext(args[0]) == ".bpmn" {
				if creation.ProcessDefinitionID, err = deployProcess(ctx, s, args[0], creation.TenantID); err != nil {
					return err
				}
			}
			return startInstance(ctx, s, creation, versionTag)
		},
	}, {
		use: "ps [PROCESS]", short: "List process instances", aliases: []string{"instances"}, printsKeys: true,
		long:    `List active and suspended process instances, newest first. All filter flags must match.`,
		example: "  tutti ps\n  tutti ps expense --all\n  tutti ps --incident --var region=south --started ..7d",
		args:    cobra.MaximumNArgs(1), suggest: suggestProcessIDs,
		flags: func(f *pflag.FlagSet) {
			listFlags.flags(f, "include finished instances")
			filters.declare(f)
		},
		run: func(ctx context.Context, s *session, args []string) error {
			filter, err := filters.parseForListing(ctx, s, listFlags.all, args)
			if err != nil {
				return err
			}
			found := s.client.AllProcessInstances(ctx, client.ProcessInstanceSearchQuery{
				Filter: filter.ProcessInstanceFilter,
				Sort: []client.Sort[client.ProcessInstanceSortField]{
					client.Desc(client.ProcessInstanceSortByStartDate)},
			})
			found = requireProcess(ctx, s, filter.processID, found)
			return printResults(s, listFlags, "No process instances.", found, s.printInstances)
		},
	}}
}

// printInstances prints a table of instances. It has a column for business IDs only if an instance has one.
func (s *session) printInstances(items []client.ProcessInstanceResult) error {
	headings := "KEY PROCESS VERSION STATE STARTED"
	if slices.ContainsFunc(items, func(i client.ProcessInstanceResult) bool { return i.BusinessID.Or("") != "" }) {
		headings += " BUSINESS-ID"
	}
	return printTable(s, items, headings, func(i client.ProcessInstanceResult) []any {
		return []any{i.ProcessInstanceKey, i.ProcessDefinitionID, i.ProcessDefinitionVersion, displayState(i),
			s.relativeTime(i.StartDate), i.BusinessID.Or("")}
	})
}

// instanceUpdateCommands returns the commands that modify active instances.
func instanceUpdateCommands() []commandSpec {
	var set variablesFlag
	return []commandSpec{{
		use:     "set INSTANCE NAME=VALUE…",
		short:   "Set variables of a process instance",
		args:    cobra.MinimumNArgs(1),
		suggest: suggestInstanceKeys,
		flags:   set.declare,
		run: func(ctx context.Context, s *session, args []string) error {
			values, err := set.read(s, args[1:])
			if err != nil {
				return err
			}
			if values.IsZero() {
				return usageErrorf("expected variables such as amount=5, found none")
			}
			if err := s.client.SetVariables(ctx, client.ProcessInstanceKey(args[0]), values); err != nil {
				return err
			}
			return s.printOutcome(values, "Variables set.")
		},
	},
		stateChangeCommand(cancelAction, (*client.Client).Cancel),
		stateChangeCommand(suspendAction, (*client.Client).Suspend),
		stateChangeCommand(resumeAction, (*client.Client).Resume),
	}
}

// stateChangeCommand returns a command that calls change for each process instance key. With a filter instead of keys,
// the command runs the batch action.
func stateChangeCommand(
	a batchAction, change func(*client.Client, context.Context, client.ProcessInstanceKey, ...client.CallOption) error,
) commandSpec {
	var batch batchFlags
	name := strings.ToLower(a.verb)
	return commandSpec{
		use: name + " [INSTANCE…]", short: a.verb + " process instances",
		long:    a.verb + " process instances.\n\n" + batchHelp,
		example: fmt.Sprintf("  tutti %s 2251799813685255\n  tutti %[1]s --process order --var region=south", name),
		flags:   batch.declare, suggest: suggestInstanceKeys,
		run: func(ctx context.Context, s *session, args []string) error {
			return batch.apply(ctx, s, a, args, func(key string) error {
				if err := change(s.client, ctx, client.ProcessInstanceKey(key)); err != nil {
					return err
				}
				return s.printOutcome(map[string]string{"processInstanceKey": key}, "%s %s.", a.pastTense, key)
			}, nil)
		},
	}
}

// runningInstances selects active and suspended instances. Servers before API 8.10 reject the state SUSPENDED.
var runningInstances = client.ProcessInstanceFilter{EndDate: client.Missing[time.Time]()}

// deployProcess deploys a BPMN file and returns the ID of its first process.
func deployProcess(ctx context.Context, s *session, path, tenant string) (string, error) {
	resources, err := findResources([]string{path})
	if err != nil {
		return "", err
	}
	response, err := s.client.CreateDeployment(ctx, client.CreateDeploymentRequest{TenantID: tenant, Resources: resources})
	if err != nil {
		return "", err
	}
	for _, d := range response.Deployments {
		if d.ProcessDefinition != nil {
			return d.ProcessDefinition.ProcessDefinitionID, nil
		}
	}
	return "", usageErrorf("expected a process in %s, found none", path)
}

func startInstance(
	ctx context.Context, s *session, creation client.ProcessInstanceCreationInstructionByID, versionTag string,
) error {
	var instruction client.ProcessInstanceCreationInstruction = creation
	if versionTag != "" {
		instruction = client.ProcessInstanceCreationInstructionByVersionTag{
			ProcessDefinitionID:         creation.ProcessDefinitionID,
			ProcessDefinitionVersionTag: versionTag,
			Variables:                   creation.Variables,
			TenantID:                    creation.TenantID,
			AwaitCompletion:             creation.AwaitCompletion,
			Tags:                        creation.Tags,
			BusinessID:                  creation.BusinessID,
		}
	}
	started, err := s.client.CreateProcessInstance(ctx, instruction)
	if errors.Is(err, client.ErrNotFound) && versionTag == "" && creation.ProcessDefinitionVersion == 0 {
		if ids := suggestProcessIDs(ctx, s, nil); len(ids) > 0 {
			return &displayError{fmt.Sprintf("process %q not found; deployed processes: %s",
				creation.ProcessDefinitionID, strings.Join(ids, ", ")), err}
		}
		return &displayError{fmt.Sprintf(`process %q not found: deploy it with "tutti deploy"`, creation.ProcessDefinitionID),
			err}
	}
	switch {
	case err != nil:
		return err
	case s.quiet:
		_, err = fmt.Fprintln(s.out, started.ProcessInstanceKey)
		return err
	case creation.AwaitCompletion && !s.json:
		return s.printJSON(started.Variables)
	}
	return s.printOutcome(started, "Started %s, version %d: %s",
		started.ProcessDefinitionID, started.ProcessDefinitionVersion, started.ProcessInstanceKey)
}

// suggestInstanceKeys returns shell completions for active instances, newest first.
func suggestInstanceKeys(ctx context.Context, s *session, _ []string) (keys []string) {
	found, err := s.client.SearchProcessInstances(ctx, client.ProcessInstanceSearchQuery{
		Filter: runningInstances, Page: client.Limit(20),
		Sort: []client.Sort[client.ProcessInstanceSortField]{client.Desc(client.ProcessInstanceSortByStartDate)}})
	if err != nil {
		return nil
	}
	for _, i := range found.Items {
		keys = append(keys, fmt.Sprintf("%s\t%s, %s",
			i.ProcessInstanceKey, i.ProcessDefinitionID, s.relativeTime(i.StartDate)))
	}
	return keys
}

func displayState(i client.ProcessInstanceResult) string {
	if i.HasIncident && i.State != client.ProcessInstanceSuspended {
		return "incident"
	}
	return formatEnum(i.State)
}

// forEachKey calls do for every key, even after a failure, and joins the errors.
func (s *session) forEachKey(keys []string, do func(key string) error) error {
	var errs []error
	for _, key := range keys {
		if err := do(key); err != nil {
			errs = append(errs, s.explain(err))
		}
	}
	return errors.Join(errs...)
}
