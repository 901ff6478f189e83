package clientcmd

import (
	"context"
	"errors"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/tutti-io/tutti/client"
)

func countCommand() commandSpec {
	var filters filterFlags
	var all bool
	return commandSpec{
		use: "count [PROCESS]", short: "Count process instances",
		long:    `Print the number of instances that "tutti ps" lists with the same filter.`,
		example: "  tutti count order --incident\n  tutti count --state completed --ended 24h..",
		args:    cobra.MaximumNArgs(1), suggest: suggestProcessIDs,
		flags: func(f *pflag.FlagSet) {
			filters.declare(f)
			f.BoolVarP(&all, "all", "a", false, "include finished instances")
		},
		run: func(ctx context.Context, s *session, args []string) error {
			filter, err := filters.parseForListing(ctx, s, all, args)
			if err != nil {
				return err
			}
			count, err := countInstances(ctx, s, filter.ProcessInstanceFilter)
			if err == nil && count == 0 {
				err = checkDeployed(ctx, s, filter.processID)
			}
			if err != nil {
				return err
			}
			return s.printOutcome(map[string]int64{"count": count}, "%d", count)
		},
	}
}

// countInstances returns the exact number of matches. The API caps totals, so larger results are counted in
// consecutive ranges of start times that each stay below the cap.
func countInstances(ctx context.Context, s *session, filter client.ProcessInstanceFilter) (count int64, _ error) {
	const maxEmptyPages = 10
	emptyPages := 0
	for {
		rest, err := s.searchFirstInstance(ctx, filter)
		if err != nil {
			return 0, err
		}
		if !rest.Page.HasMoreTotalItems {
			return count + rest.Page.TotalItems, nil
		}
		last, err := s.client.SearchProcessInstances(ctx, client.ProcessInstanceSearchQuery{
			Filter: filter, Page: client.From(int(rest.Page.TotalItems)-1, 1),
			Sort: []client.Sort[client.ProcessInstanceSortField]{client.Asc(client.ProcessInstanceSortByStartDate)}})
		if err != nil {
			return 0, err
		}
		if len(last.Items) == 0 { // instances stopped matching between the requests
			if emptyPages++; emptyPages == maxEmptyPages {
				return 0, errors.New("the matching instances keep changing during the count: use a narrower filter")
			}
			continue
		}
		boundary, before, tied := last.Items[0].StartDate, filter, filter
		before.StartDate = filter.StartDate.And(client.Less(boundary))
		earlier, err := s.searchFirstInstance(ctx, before)
		if err != nil {
			return 0, err
		}
		count += earlier.Page.TotalItems
		tied.StartDate = client.Eq(boundary) // any number of instances can have the same start time
		for _, err := range s.client.AllProcessInstances(ctx, client.ProcessInstanceSearchQuery{Filter: tied}) {
			if err != nil {
				return 0, err
			}
			count++
		}
		filter.StartDate = filter.StartDate.And(client.Greater(boundary))
	}
}
