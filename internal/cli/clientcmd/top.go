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

func topVerb() verb {
	var every time.Duration
	var once bool
	return verb{
		goesOn: true, use: "top", short: "Watch how many instances of each process run", args: cobra.NoArgs,
		long: "Show how many instances of each process run, and how many an incident holds up, the busiest first, with how many jobs and tasks wait, again and again.",
		flags: func(f *pflag.FlagSet) {
			f.DurationVar(&every, "every", 2*time.Second, "how often")
			f.BoolVar(&once, "once", false, "show it once, and end")
		},
		do: func(ctx context.Context, s *session, _ []string) error {
			for {
				busy, err := busiest(ctx, s)
				waits := ""
				if err == nil && !s.json {
					waits, err = waiting(ctx, s)
				}
				switch {
				case ctx.Err() != nil:
					return nil
				case err != nil:
					return err
				case s.json:
					err = s.print(busy)
				default:
					if !once {
						_, _ = s.out.Write([]byte("\x1b[H\x1b[2J")) // an empty screen
					}
					_, _ = fmt.Fprintf(s.out, "%s\n\n", waits)
					err = table(s, busy, "PROCESS RUNNING INCIDENTS NAME", func(p client.ProcessDefinitionInstanceStatisticsResult) []any {
						return []any{p.ProcessDefinitionID, alive(p), p.ActiveInstancesWithIncidentCount, p.LatestProcessDefinitionName}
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

// waiting tells how much work waits for somebody.
func waiting(ctx context.Context, s *session) (string, error) {
	jobs, err := s.client.SearchJobs(ctx, client.JobSearchQuery{Filter: client.JobFilter{State: waitingJobs}, Page: client.Limit(1)})
	if err != nil {
		return "", err
	}
	tasks, err := s.client.SearchUserTasks(ctx, client.UserTaskSearchQuery{Filter: client.UserTaskFilter{State: client.Eq(client.UserTaskCreated)}, Page: client.Limit(1)})
	if err != nil {
		return "", err
	}
	return fmt.Sprintf("%s: %s for workers, %s for people", s.cluster(), total(jobs.Page, "job"), total(tasks.Page, "task")), nil
}

// total is how many a search finds; the cluster counts up to a bound.
func total(page client.SearchQueryPageResponse, what string) string {
	if page.HasMoreTotalItems {
		return fmt.Sprintf("more than %s", count(int(page.TotalItems), what))
	}
	return count(int(page.TotalItems), what)
}

// alive counts all that run, those with an incident included.
func alive(p client.ProcessDefinitionInstanceStatisticsResult) int64 {
	return p.ActiveInstancesWithIncidentCount + p.ActiveInstancesWithoutIncidentCount
}

func busiest(ctx context.Context, s *session) ([]client.ProcessDefinitionInstanceStatisticsResult, error) {
	found := []client.ProcessDefinitionInstanceStatisticsResult{}
	for p, err := range s.client.AllProcessDefinitionInstanceStatistics(ctx, client.ProcessDefinitionInstanceStatisticsQuery{}) {
		if err != nil {
			return nil, err
		}
		found = append(found, p)
	}
	slices.SortStableFunc(found, func(a, b client.ProcessDefinitionInstanceStatisticsResult) int {
		return cmp.Or(cmp.Compare(alive(b), alive(a)), cmp.Compare(a.ProcessDefinitionID, b.ProcessDefinitionID))
	})
	return found, nil
}
