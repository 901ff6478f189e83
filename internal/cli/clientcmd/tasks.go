package clientcmd

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/tutti-io/tutti/client"
)

func taskCommands() []commandSpec {
	var result variablesFlag
	var listFlags listing
	var assignee, group, process string
	return []commandSpec{{
		use: "tasks", short: "List open user tasks", printsKeys: true, args: cobra.NoArgs,
		example: "  tutti tasks --group accounting\n  tutti tasks --assignee ada --json",
		flags: func(f *pflag.FlagSet) {
			listFlags.flags(f, "include finished tasks")
			f.StringVar(&assignee, "assignee", "", "filter by assignee")
			f.StringVar(&group, "group", "", "filter by candidate group")
			f.StringVar(&process, "process", "", "filter by process ID")
		},
		run: func(ctx context.Context, s *session, _ []string) error {
			var filter client.UserTaskFilter
			if process != "" {
				filter.ProcessDefinitionID = client.Eq(process)
			}
			if !listFlags.all {
				filter.State = client.Eq(client.UserTaskCreated)
			}
			if assignee != "" {
				filter.Assignee = client.Eq(assignee)
			}
			if group != "" {
				filter.CandidateGroup = client.Eq(group)
			}
			found := s.client.AllUserTasks(ctx, client.UserTaskSearchQuery{
				Filter: filter,
				Sort: []client.Sort[client.UserTaskSortField]{
					client.Desc(client.UserTaskSortByPriority), client.Asc(client.UserTaskSortByCreationDate)},
			})
			// Task workers cannot read process definitions, so an empty list is not an error for them.
			if process != "" && !s.dryRun && len(suggestProcessIDs(ctx, s, nil)) > 0 {
				found = requireProcess(ctx, s, process, found)
			}
			hasTasks := false
			err := list(s, listFlags, "No user tasks.", found, "KEY TASK PROCESS STATE ASSIGNEE/CANDIDATES CREATED",
				func(t client.UserTaskResult) []any {
					hasTasks = true
					return []any{t.UserTaskKey, t.Name.Or(t.ElementID), t.ProcessDefinitionID, formatEnum(t.State),
						assigneeOrCandidates(t), s.relativeTime(t.CreationDate)}
				})
			// Jobs cannot be searched by assignee or group, so the hint could name an unrelated task.
			if err != nil || hasTasks || s.json || assignee != "" || group != "" {
				return err
			}
			return hintJobBasedTask(ctx, s, process)
		},
	}, {
		use: "assign TASK USER", short: "Assign a user task", args: cobra.ExactArgs(2), suggest: suggestTaskKeys(false),
		long: `Assign a user task, replacing any assignee. This needs the permission to update the task.
A candidate claims a task with: tutti assign user-task TASK USER --allowOverride=false`,
		run: func(ctx context.Context, s *session, args []string) error {
			if err := s.client.Assign(ctx, client.UserTaskKey(args[0]), args[1]); err != nil {
				return err
			}
			return s.printOutcome(map[string]string{"userTaskKey": args[0], "assignee": args[1]}, "Assigned %s to %s.",
				args[0], args[1])
		},
	}, {
		use:     "complete KEY [NAME=VALUE…]",
		short:   "Complete a user task or a job",
		args:    cobra.MinimumNArgs(1),
		suggest: suggestTaskKeys(true),
		long:    `Complete the user task or job with the given key, optionally setting variables.`,
		example: "  tutti complete 2251799813685291 approved=true",
		flags:   result.declare,
		run: func(ctx context.Context, s *session, args []string) error {
			if strings.Contains(args[0], "=") { // for example, $(tutti tasks --quiet) was empty
				return usageErrorf(
					`expected a user task or job key before the variables, found %q: see "tutti tasks" and "tutti jobs"`, args[0])
			}
			values, err := result.read(s, args[1:])
			if err != nil {
				return err
			}
			return completeTaskOrJob(ctx, s, args[0], values)
		},
	}}
}

// hintJobBasedTask explains an empty task list if a user task without <zeebe:userTask/> is waiting as a job.
func hintJobBasedTask(ctx context.Context, s *session, process string) error {
	filter := client.JobFilter{Type: client.Eq("io.camunda.zeebe:userTask")}.OnlyOpen()
	if process != "" {
		filter.ProcessDefinitionID = client.Eq(process)
	}
	found, err := s.client.SearchJobs(ctx, client.JobSearchQuery{Filter: filter, Page: client.Limit(1)})
	if err == nil && len(found.Items) > 0 {
		job := found.Items[0]
		s.hintf("Note: %s in process %s has no <zeebe:userTask/>, so it is waiting as job %s.",
			job.ElementID, job.ProcessDefinitionID, job.JobKey)
	}
	return err
}

func assigneeOrCandidates(t client.UserTaskResult) string {
	if user := t.Assignee.Or(""); user != "" {
		return user
	}
	if candidates := append(append([]string{}, t.CandidateGroups...), t.CandidateUsers...); len(candidates) > 0 {
		return "any of " + strings.Join(candidates, ", ")
	}
	return "unassigned"
}

func completeTaskOrJob(ctx context.Context, s *session, key string, values client.Object) error {
	err := s.client.CompleteTask(ctx, client.UserTaskKey(key), values)
	if err == nil {
		return s.printOutcome(map[string]string{"userTaskKey": key}, "Completed the user task.")
	}
	if !errors.Is(err, client.ErrNotFound) {
		return err
	}
	err = s.client.CompleteJob(ctx, client.JobKey(key), client.JobCompletionRequest{Variables: values})
	switch {
	case errors.Is(err, client.ErrNotFound):
		return &displayError{fmt.Sprintf(`no open user task or job has the key %s: see "tutti tasks" and "tutti jobs"`, key),
			err}
	case err != nil:
		return err
	}
	return s.printOutcome(map[string]string{"jobKey": key}, "Completed the job.")
}

// suggestTaskKeys returns a shell completion function for open user tasks and, optionally, jobs.
func suggestTaskKeys(includeJobs bool) func(context.Context, *session, []string) []string {
	return func(ctx context.Context, s *session, args []string) (keys []string) {
		if len(args) > 0 {
			return nil
		}
		if found, err := s.client.SearchUserTasks(ctx, client.UserTaskSearchQuery{
			Filter: client.UserTaskFilter{State: client.Eq(client.UserTaskCreated)},
			Page:   client.Limit(20),
		}); err == nil {
			for _, t := range found.Items {
				keys = append(keys, fmt.Sprintf("%s\t%s of %s", t.UserTaskKey, t.Name.Or(t.ElementID), t.ProcessDefinitionID))
			}
		}
		if !includeJobs {
			return keys
		}
		if found, err := s.client.SearchJobs(ctx, client.JobSearchQuery{
			Filter: client.JobFilter{}.OnlyOpen(),
			Page:   client.Limit(20),
		}); err == nil {
			for _, j := range found.Items {
				keys = append(keys, fmt.Sprintf("%s\tjob %s of %s", j.JobKey, j.Type, j.ProcessDefinitionID))
			}
		}
		return keys
	}
}
