package clientcmd

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"iter"
	"strings"
	"text/tabwriter"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/tutti-io/tutti/internal/cli/catalog"
)

// pageOf is how many are asked for at once.
const pageOf = 1000

// listVerb is the command that searches a resource, with a flag for each of its filters.
func listVerb(r resource, op *catalog.Operation) verb {
	var filters members
	var shown listing
	var fields, sortBy, span, dateField string
	var ascending, descending bool
	return verb{
		use: r.name, short: op.Summary, aliases: r.names(), args: cobra.NoArgs, keys: true,
		flags: func(f *pflag.FlagSet) {
			shown.flags(f, "")
			f.StringVar(&fields, "fields", "", "the members to show, separated by commas")
			f.StringVar(&sortBy, "sort-by", "", "the member to sort by")
			f.BoolVar(&ascending, "asc", false, "sort from the smallest, or earliest, on")
			f.BoolVar(&descending, "desc", false, "sort from the greatest, or latest, on")
			if times := timesOf(op.Filter); len(times) > 0 {
				f.StringVar(&span, "between", "", "only those of a time, such as 2026-01-01..2026-02-01")
				f.StringVar(&dateField, "date-field", times[0], "what --between looks at: "+strings.Join(times, ", "))
			}
			filters.declare(f, op.Filter, r.key())
		},
		do: func(ctx context.Context, s *session, _ []string) error {
			if span != "" {
				if times := timesOf(op.Filter); !contains(times, dateField) {
					return misused("expected one of %s in --date-field, found %q", strings.Join(times, ", "), dateField)
				}
				if err := filters.flags.Set(dateField, span); err != nil {
					return err
				}
			}
			q, err := newRequest(s, op, &filters, nil, nil, nil)
			if err != nil {
				return err
			}
			body := map[string]any{"filter": q.body}
			if sortBy == "" && strings.HasSuffix(r.key(), "Key") && contains(op.Sort, r.key()) {
				sortBy, descending = r.key(), !ascending // the newest first
			}
			if sortBy != "" {
				order := "ASC"
				if descending {
					order = "DESC"
				}
				body["sort"] = []any{map[string]string{"field": camel(sortBy), "order": order}}
			}
			none := "No " + plural(strings.ReplaceAll(r.name, "-", " ")) + "."
			found := searchAll(ctx, s, op, body, shown.maxResults(s))
			return printResults(s, shown, none, found, func(items []json.RawMessage) error {
				return s.columns(items, r, fields)
			})
		},
	}
}

func contains(list []string, name string) bool {
	for _, one := range list {
		if one == name {
			return true
		}
	}
	return false
}

func timesOf(filter []catalog.Member) (names []string) {
	for _, m := range filter {
		if m.Kind == catalog.Time {
			names = append(names, m.Name)
		}
	}
	return names
}

// page reads one page of a search, and where the next begins.
func page(ctx context.Context, s *session, op *catalog.Operation, body map[string]any) (items []json.RawMessage, next string, err error) {
	answer, err := s.client.Call(ctx, op.Method, op.Path, body)
	if err != nil {
		return nil, "", err
	}
	var found struct {
		Items []json.RawMessage
		Page  struct{ EndCursor string }
	}
	if err := json.Unmarshal(answer, &found); err != nil {
		return nil, "", fmt.Errorf("reading the answer to %s: %w", op.ID, err)
	}
	return found.Items, found.Page.EndCursor, nil
}

// searchAll iterates over all pages of a search. A limit other than 0 only reduces the page size.
func searchAll(
	ctx context.Context, s *session, op *catalog.Operation, body map[string]any, limit uint,
) iter.Seq2[json.RawMessage, error] {
	return func(yield func(json.RawMessage, error) bool) {
		paging := map[string]any{"limit": pageOf}
		if limit > 0 && limit < pageOf {
			paging["limit"] = limit + 1
		}
		body["page"] = paging
		for {
			items, next, err := page(ctx, s, op, body)
			if err != nil {
				yield(nil, err)
				return
			}
			for _, item := range items {
				if !yield(item, nil) {
					return
				}
			}
			if len(items) == 0 || next == "" || next == paging["after"] {
				return
			}
			paging["after"] = next
		}
	}
}

func plural(noun string) string { return strings.TrimSuffix(noun, "s") + "s" }

// columns prints items as a table: what a resource is known by, or the members that were named.
func (s *session) columns(items []json.RawMessage, r resource, fields string) error {
	columns := r.columns
	if fields != "" {
		columns = strings.ReplaceAll(fields, ",", " ")
	}
	var names, headings []string
	for _, column := range strings.Fields(columns) {
		name, heading, named := strings.Cut(column, "=")
		if !named {
			heading = name
		}
		names, headings = append(names, name), append(headings, heading)
	}
	return table(s, items, strings.Join(headings, " "), func(item json.RawMessage) (cells []any) {
		it := membersOf(item)
		for _, name := range names {
			text := valueText(it, name)
			if at, err := time.Parse(time.RFC3339, text); err == nil && fields == "" {
				text = s.age(at)
			}
			cells = append(cells, text)
		}
		return cells
	})
}

// property is a member of an answer.
type property struct {
	name  string
	value json.RawMessage
}

// membersOf are the members of an object in their order, or nil.
func membersOf(object json.RawMessage) (list []property) {
	d := json.NewDecoder(bytes.NewReader(object))
	if open, err := d.Token(); err != nil || open != json.Delim('{') {
		return nil
	}
	for d.More() {
		name, err := d.Token()
		var value json.RawMessage
		if err != nil || d.Decode(&value) != nil {
			return list
		}
		list = append(list, property{fmt.Sprint(name), value})
	}
	return list
}

// valueText is a member as people read it: texts as they are, lists with commas, and nothing for null.
func valueText(list []property, name string) string {
	for _, p := range list {
		if p.name == name {
			return textOf(p.value)
		}
	}
	return ""
}

func textOf(value json.RawMessage) string {
	var text string
	var several []string
	switch {
	case string(value) == "null":
		return ""
	case json.Unmarshal(value, &text) == nil:
		return text
	case json.Unmarshal(value, &several) == nil:
		return strings.Join(several, ", ")
	}
	return string(value)
}

// describe prints an object, a member a line: all that have a value, or those that were named.
func (s *session) describe(it []property, fields string) error {
	w := tabwriter.NewWriter(s.out, 0, 0, 3, ' ', 0)
	wanted := strings.Split(fields, ",")
	for _, p := range it {
		if text := textOf(p.value); fields == "" && text != "" || contains(wanted, p.name) {
			fmt.Fprintf(w, "%s\t%s\n", p.name, oneLine(text))
		}
	}
	return w.Flush()
}
