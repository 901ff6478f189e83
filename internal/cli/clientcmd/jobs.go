package clientcmd

import (
	"context"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/tutti-io/tutti/client"
)

func jobCommands() []commandSpec {
	var listFlags listing
	failure := client.JobFailRequest{}
	return []commandSpec{{
		use: "jobs [TYPE]", short: "List open jobs", printsKeys: true, args: cobra.MaximumNArgs(1),
		flags: func(f *pflag.FlagSet) { listFlags.flags(f, "include finished jobs") },
		run: func(ctx context.Context, s *session, args []string) error {
			filter := client.JobFilter{}
			if !listFlags.all {
				filter = filter.OnlyOpen()
			}
			if len(args) == 1 {
				filter.Type = client.Eq(args[0])
			}
			found := s.client.AllJobs(ctx, client.JobSearchQuery{Filter: filter})
			return list(s, listFlags, "No jobs.", found, "KEY TYPE PROCESS ELEMENT STATE RETRIES CREATED",
				func(j client.JobSearchResult) []any {
					created := "-"
					if at, ok := j.CreationTime.Get(); ok {
						created = s.relativeTime(at)
					}
					return []any{j.JobKey, j.Type, j.ProcessDefinitionID, j.ElementID, formatEnum(j.State), j.Retries, created}
				})
		},
	}, {
		use: "fail JOB [MESSAGE]", short: "Fail a job", args: cobra.RangeArgs(1, 2),
		flags: func(f *pflag.FlagSet) {
			f.IntVar(&failure.Retries, "retries", 0, "remaining retries; 0 creates an incident")
		},
		run: func(ctx context.Context, s *session, args []string) error {
			if len(args) == 2 {
				failure.ErrorMessage = args[1]
			}
			if err := s.client.FailJob(ctx, client.JobKey(args[0]), failure); err != nil {
				return err
			}
			next := countOf(failure.Retries, "attempt") + " left"
			if failure.Retries <= 0 {
				next = "no retries left, incident created"
			}
			return s.printOutcome(map[string]any{"jobKey": args[0], "retries": failure.Retries}, "Job failed: %s.", next)
		},
	}}
}
