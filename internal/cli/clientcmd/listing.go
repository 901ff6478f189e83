package clientcmd

import (
	"context"
	"fmt"
	"iter"

	"github.com/spf13/pflag"

	"github.com/tutti-io/tutti/client"
)

// defaultTableRows limits a table when --limit is not given. Output for scripts has no default limit.
const defaultTableRows = 50

// listing holds the flags that all list commands share.
type listing struct {
	limit   uint
	all     bool
	flagSet *pflag.FlagSet
}

// flags declares --limit and, unless allUsage is empty, --all, which turns off the command's default filter.
func (l *listing) flags(f *pflag.FlagSet, allUsage string) {
	l.flagSet = f
	f.UintVarP(&l.limit, "limit", "n", 0, fmt.Sprintf(
		"maximum number of results, 0 for no limit (default %d; no limit with --json or --quiet)", defaultTableRows))
	if allUsage != "" {
		f.BoolVarP(&l.all, "all", "a", false, allUsage)
	}
}

// maxResults returns the effective limit, or 0 if there is none.
func (l listing) maxResults(s *session) uint {
	if l.flagSet.Changed("limit") || s.json || s.quiet {
		return l.limit
	}
	return defaultTableRows
}

// collect reads up to limit results, or all if limit is 0, and reports whether more exist.
func collect[T any](found iter.Seq2[T, error], limit uint) (items []T, hasMore bool, err error) {
	items = []T{}
	for item, err := range found {
		if err != nil {
			return nil, false, err
		}
		if limit > 0 && uint(len(items)) == limit {
			return items, true, nil
		}
		items = append(items, item)
	}
	return items, false, nil
}

// list prints search results. Headings are separated by spaces; the first column is the key.
func list[T any](
	s *session, l listing, none string, found iter.Seq2[T, error], headings string, cells func(T) []any,
) error {
	return printResults(s, l, none, found, func(items []T) error { return printTable(s, items, headings, cells) })
}

func printResults[T any](s *session, l listing, none string, found iter.Seq2[T, error], asTable func([]T) error) error {
	items, hasMore, err := collect(found, l.maxResults(s))
	switch {
	case err != nil:
		return err
	case s.json:
		err = s.printJSON(items)
	case len(items) == 0:
		s.hintf("%s", none)
	default:
		err = asTable(items)
	}
	if err == nil && hasMore {
		s.hintf("Output is limited to %s. Use --limit 0 to list all.", countOf(len(items), "result"))
	}
	return err
}

// requireProcess turns an empty result into an error if the process that it was filtered by does not exist.
func requireProcess[T any](ctx context.Context, s *session, id string, found iter.Seq2[T, error]) iter.Seq2[T, error] {
	return func(yield func(T, error) bool) {
		isEmpty := true
		for item, err := range found {
			isEmpty = false
			if !yield(item, err) {
				return
			}
		}
		if !isEmpty {
			return
		}
		if err := checkDeployed(ctx, s, id); err != nil {
			var zero T
			yield(zero, err)
		}
	}
}

// checkDeployed returns an error if id is neither empty nor the ID of a deployed process.
func checkDeployed(ctx context.Context, s *session, id string) error {
	if id == "" {
		return nil
	}
	definitions, err := s.client.SearchProcessDefinitions(ctx, client.ProcessDefinitionSearchQuery{
		Filter: client.ProcessDefinitionFilter{ProcessDefinitionID: client.Eq(id)}, Page: client.Limit(1)})
	if err == nil && len(definitions.Items) == 0 {
		const format = `process %q is not deployed, or you lack permission to read it: see "tutti processes"`
		return &displayError{fmt.Sprintf(format, id), client.ErrNotFound}
	}
	return err
}
