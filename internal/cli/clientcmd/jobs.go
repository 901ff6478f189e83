package clientcmd

import (
	"context"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/tutti-io/tutti/client"
)

// waitingJobs are those that somebody has to do still.
var waitingJobs = client.In(client.JobCreated, client.JobFailed, client.JobTimedOut, client.JobRetriesUpdated)

func jobVerbs() []verb {
	var shown listing
	failure := client.JobFailRequest{}
	return []verb{{
		use: "jobs [TYPE]", short: "List the jobs that wait for a worker", keys: true, args: cobra.MaximumNArgs(1),
		flags: func(f *pflag.FlagSet) { shown.flags(f, "those that are done, too") },
		do: func(ctx context.Context, s *session, args []string) error {
			filter := client.JobFilter{}
			if !shown.all {
				filter.State = waitingJobs
			}
			if len(args) == 1 {
				filter.Type = client.Eq(args[0])
			}
			found := s.client.AllJobs(ctx, client.JobSearchQuery{Filter: filter})
			return list(s, shown, "No jobs.", found, "KEY TYPE PROCESS ELEMENT STATE RETRIES CREATED", func(j client.JobSearchResult) []any {
				created := "-"
				if at, ok := j.CreationTime.Get(); ok {
					created = s.age(at)
				}
				return []any{j.JobKey, j.Type, j.ProcessDefinitionID, j.ElementID, word(j.State), j.Retries, created}
			})
		},
	}, {
		use: "fail JOB [MESSAGE]", short: "Fail a job: with no retry left, there is an incident", args: cobra.RangeArgs(1, 2),
		flags: func(f *pflag.FlagSet) {
			f.IntVar(&failure.Retries, "retries", 0, "how often it may still be tried; 0 makes an incident at once")
		},
		do: func(ctx context.Context, s *session, args []string) error {
			if len(args) == 2 {
				failure.ErrorMessage = args[1]
			}
			if err := s.client.FailJob(ctx, client.JobKey(args[0]), failure); err != nil {
				return err
			}
			next := "it may be tried " + count(failure.Retries, "time") + " more"
			if failure.Retries <= 0 {
				next = "there is an incident, until somebody resolves it"
			}
			return s.done(map[string]any{"jobKey": args[0], "retries": failure.Retries}, "Failed: %s.", next)
		},
	}}
}
