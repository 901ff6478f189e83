package clientcmd

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/tutti-io/tutti/client"
)

func topCommand() commandSpec {
	var every time.Duration
	var once bool
	return commandSpec{
		noDryRun: true, use: "top", short: "Show live instance counts per process", args: cobra.NoArgs,
		long: `Continuously show the active instances and incidents of each process, and the numbers of open
jobs and user tasks.`,
		flags: func(f *pflag.FlagSet) {
			f.DurationVar(&every, "every", 2*time.Second, "refresh interval")
			f.BoolVar(&once, "once", false, "print once and exit")
		},
		run: func(ctx context.Context, s *session, _ []string) error {
			for {
				busy, err := processStatistics(ctx, s)
				summary := ""
				if err == nil && !s.json {
					summary, err = backlogSummary(ctx, s)
				}
				switch {
				case ctx.Err() != nil:
					return nil
				case err != nil:
					return err
				case s.json:
					err = s.printJSON(busy)
				default:
					if !once {
						_, _ = s.out.Write([]byte("\x1b[H\x1b[2J")) // clear the screen
					}
					_, _ = fmt.Fprintf(s.out, "%s\n\n", summary)
					err = printTable(s, busy, "PROCESS ACTIVE INCIDENTS NAME", func(
						p client.ProcessDefinitionInstanceStatisticsResult,
					) []any {
						return []any{p.ProcessDefinitionID, activeCount(p), p.ActiveInstancesWithIncidentCount,
							p.LatestProcessDefinitionName}
					})
				}
				if err != nil || once {
					return err
				}
				select {
				case <-ctx.Done():
					return nil
				case <-time.After(max(every, 100*time.Millisecond)):
				}
			}
		},
	}
}

// backlogSummary returns a line with the numbers of open jobs and user tasks.
func backlogSummary(ctx context.Context, s *session) (string, error) {
	jobs, err := s.client.SearchJobs(ctx, client.JobSearchQuery{
		Filter: client.JobFilter{}.OnlyOpen(),
		Page:   client.Limit(1),
	})
	if err != nil {
		return "", err
	}
	tasks, err := s.client.SearchUserTasks(ctx, client.UserTaskSearchQuery{
		Filter: client.UserTaskFilter{State: client.Eq(client.UserTaskCreated)},
		Page:   client.Limit(1),
	})
	if err != nil {
		return "", err
	}
	return fmt.Sprintf("%s: %s, %s", s.clusterAddress(), formatTotal(jobs.Page, "open job"),
		formatTotal(tasks.Page, "open user task")), nil
}

// formatTotal formats a search's total count, which the server may have capped.
func formatTotal(page client.SearchQueryPageResponse, noun string) string {
	if page.HasMoreTotalItems {
		return fmt.Sprintf("more than %s", countOf(int(page.TotalItems), noun))
	}
	return countOf(int(page.TotalItems), noun)
}

// activeCount returns the number of active instances, with or without incidents.
func activeCount(p client.ProcessDefinitionInstanceStatisticsResult) int64 {
	return p.ActiveInstancesWithIncidentCount + p.ActiveInstancesWithoutIncidentCount
}

// processStatistics returns instance counts per process, most active first.
func processStatistics(ctx context.Context, s *session) ([]client.ProcessDefinitionInstanceStatisticsResult, error) {
	found := []client.ProcessDefinitionInstanceStatisticsResult{}
	for p, err := range s.client.AllProcessDefinitionInstanceStatistics(ctx,
		client.ProcessDefinitionInstanceStatisticsQuery{}) {
		if err != nil {
			return nil, err
		}
		found = append(found, p)
	}
	slices.SortStableFunc(found, func(a, b client.ProcessDefinitionInstanceStatisticsResult) int {
		return cmp.Or(cmp.Compare(activeCount(b), activeCount(a)), cmp.Compare(a.ProcessDefinitionID, b.ProcessDefinitionID))
	})
	return found, nil
}
