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

func taskVerbs() []verb {
	var result variables
	var shown listing
	var assignee, group, process string
	return []verb{{
		use: "tasks", short: "List the user tasks that wait for somebody", keys: true, args: cobra.NoArgs,
		example: "  tutti tasks --group accounting\n  tutti tasks --assignee ada --json",
		flags: func(f *pflag.FlagSet) {
			shown.flags(f, "those that are done, too")
			f.StringVar(&assignee, "assignee", "", "only those of this user")
			f.StringVar(&group, "group", "", "only those that this group may take")
			f.StringVar(&process, "process", "", "only those of this process")
		},
		do: func(ctx context.Context, s *session, _ []string) error {
			filter := client.UserTaskFilter{ProcessDefinitionID: process}
			if !shown.all {
				filter.State = client.Eq(client.UserTaskCreated)
			}
			if assignee != "" {
				filter.Assignee = client.Eq(assignee)
			}
			if group != "" {
				filter.CandidateGroup = client.Eq(group)
			}
			found := s.client.AllUserTasks(ctx, client.UserTaskSearchQuery{Filter: filter, Sort: []client.Sort[client.UserTaskSortField]{
				client.Desc(client.UserTaskSortByPriority), client.Asc(client.UserTaskSortByCreationDate)}})
			// Task workers cannot read process definitions, so an empty list is not an error for them.
			if process != "" && !s.dry && len(processIDs(ctx, s, nil)) > 0 {
				found = requireProcess(ctx, s, process, found)
			}
			some := false
			err := list(s, shown, "No user tasks.", found, "KEY TASK PROCESS STATE FOR CREATED", func(t client.UserTaskResult) []any {
				some = true
				return []any{t.UserTaskKey, t.Name.Or(t.ElementID), t.ProcessDefinitionID, word(t.State), owner(t), s.age(t.CreationDate)}
			})
			if err != nil || some || s.json {
				return err
			}
			return tellOlder(ctx, s, process)
		},
	}, {
		use: "assign TASK USER", short: "Give a user task to somebody", args: cobra.ExactArgs(2), complete: openWork(false),
		do: func(ctx context.Context, s *session, args []string) error {
			if err := s.client.Assign(ctx, client.UserTaskKey(args[0]), args[1]); err != nil {
				return err
			}
			return s.done(map[string]string{"userTaskKey": args[0], "assignee": args[1]}, "Assigned %s to %s.", args[0], args[1])
		},
	}, {
		use: "complete KEY [NAME=VALUE…]", short: "Complete a user task or a job", args: cobra.MinimumNArgs(1), complete: openWork(true),
		long:    "Complete what has the key, a user task or a job, with variables as its result.",
		example: "  tutti complete 2251799813685291 approved=true",
		flags:   result.flag,
		do: func(ctx context.Context, s *session, args []string) error {
			if strings.Contains(args[0], "=") { // as when $(tutti tasks --quiet) has found none
				return misused("expected the key of a user task or a job, and then variables, found %q: \"tutti tasks\" and \"tutti jobs\" list the keys", args[0])
			}
			values, err := result.read(s, args[1:])
			if err != nil {
				return err
			}
			return complete(ctx, s, args[0], values)
		},
	}}
}

// tellOlder says where a task is that somebody misses in the list: without <zeebe:userTask/> in its model it is a job.
func tellOlder(ctx context.Context, s *session, process string) error {
	filter := client.JobFilter{Type: client.Eq("io.camunda.zeebe:userTask"), State: waitingJobs}
	if process != "" {
		filter.ProcessDefinitionID = client.Eq(process)
	}
	found, err := s.client.SearchJobs(ctx, client.JobSearchQuery{Filter: filter, Page: client.Limit(1)})
	if err == nil && len(found.Items) > 0 {
		job := found.Items[0]
		s.remark("But %s of %s waits as the job %s, as its model has no <zeebe:userTask/>.", job.ElementID, job.ProcessDefinitionID, job.JobKey)
	}
	return err
}

// owner is who has a task or, where it is nobody's, who may take it.
func owner(t client.UserTaskResult) string {
	if user := t.Assignee.Or(""); user != "" {
		return user
	}
	if may := append(append([]string{}, t.CandidateGroups...), t.CandidateUsers...); len(may) > 0 {
		return "any of " + strings.Join(may, ", ")
	}
	return "anybody"
}

func complete(ctx context.Context, s *session, key string, values client.Object) error {
	err := s.client.CompleteTask(ctx, client.UserTaskKey(key), values)
	if err == nil {
		return s.done(map[string]string{"userTaskKey": key}, "Completed the user task.")
	}
	if !errors.Is(err, client.ErrNotFound) {
		return err
	}
	err = s.client.CompleteJob(ctx, client.JobKey(key), client.JobCompletionRequest{Variables: values})
	switch {
	case errors.Is(err, client.ErrNotFound):
		return &told{fmt.Sprintf("there is no open user task and no job %s: \"tutti tasks\" and \"tutti jobs\" list them", key), err}
	case err != nil:
		return err
	}
	return s.done(map[string]string{"jobKey": key}, "Completed the job.")
}

// openWork completes the key of a user task, or of a job.
func openWork(jobs bool) func(context.Context, *session, []string) []string {
	return func(ctx context.Context, s *session, args []string) (keys []string) {
		if len(args) > 0 {
			return nil
		}
		if found, err := s.client.SearchUserTasks(ctx, client.UserTaskSearchQuery{Filter: client.UserTaskFilter{State: client.Eq(client.UserTaskCreated)}, Page: client.Limit(20)}); err == nil {
			for _, t := range found.Items {
				keys = append(keys, fmt.Sprintf("%s\t%s of %s", t.UserTaskKey, t.Name.Or(t.ElementID), t.ProcessDefinitionID))
			}
		}
		if !jobs {
			return keys
		}
		if found, err := s.client.SearchJobs(ctx, client.JobSearchQuery{Filter: client.JobFilter{State: waitingJobs}, Page: client.Limit(20)}); err == nil {
			for _, j := range found.Items {
				keys = append(keys, fmt.Sprintf("%s\tjob %s of %s", j.JobKey, j.Type, j.ProcessDefinitionID))
			}
		}
		return keys
	}
}
