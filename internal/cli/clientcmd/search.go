package clientcmd

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"iter"
	"slices"
	"strings"
	"text/tabwriter"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/tutti-io/tutti/internal/cli/catalog"
)

// searchPageSize is the number of results requested per page.
const searchPageSize = 1000

// listCommand returns the subcommand that searches a resource, with one flag per filter field.
func listCommand(r resource, op *catalog.Operation) commandSpec {
	var filters fieldFlags
	var listFlags listing
	var fields, sortBy, span, dateField string
	var ascending, descending bool
	return commandSpec{
		use: usageLine(r, op.PathParams()), short: op.Summary, aliases: r.commandAliases(),
		args: cobra.ExactArgs(len(op.PathParams())), printsKeys: true,
		flags: func(f *pflag.FlagSet) {
			listFlags.flags(f, "")
			f.StringVar(&fields, "fields", "", "comma-separated fields to show")
			f.StringVar(&sortBy, "sort-by", "", "field to sort by")
			f.BoolVar(&ascending, "asc", false, "sort in ascending order")
			f.BoolVar(&descending, "desc", false, "sort in descending order")
			if times := timeFieldNames(op.Filter); len(times) > 0 {
				f.StringVar(&span, "between", "", "filter by time range, such as 2026-01-01..2026-02-01")
				f.StringVar(&dateField, "date-field", times[0], "field that --between applies to: "+strings.Join(times, ", "))
			}
			filters.declare(f, op.Filter, r.keyField())
		},
		run: func(ctx context.Context, s *session, args []string) error {
			if span != "" {
				if times := timeFieldNames(op.Filter); !slices.Contains(times, dateField) {
					return usageErrorf("expected one of %s in --date-field, found %q", strings.Join(times, ", "), dateField)
				}
				if err := filters.flags.Set(dateField, span); err != nil {
					return err
				}
			}
			q, err := newRequest(s, op, &filters, nil, args, nil)
			if err != nil {
				return err
			}
			body := map[string]any{"filter": q.body}
			if sortBy == "" && strings.HasSuffix(r.keyField(), "Key") && slices.Contains(op.Sort, r.keyField()) {
				sortBy, descending = r.keyField(), !ascending // newest first
			}
			if sortBy != "" {
				order := "ASC"
				if descending {
					order = "DESC"
				}
				body["sort"] = []any{map[string]string{"field": camelCase(sortBy), "order": order}}
			}
			none := "No " + plural(strings.ReplaceAll(r.name, "-", " ")) + "."
			scoped := *op
			scoped.Path = q.path
			found := searchAll(ctx, s, &scoped, body, listFlags.maxResults(s))
			return printResults(s, listFlags, none, found, func(items []json.RawMessage) error {
				return s.printResourceTable(items, r, fields)
			})
		},
	}
}

func timeFieldNames(filter []catalog.Field) (names []string) {
	for _, m := range filter {
		if m.Kind == catalog.Time {
			names = append(names, m.Name)
		}
	}
	return names
}

// searchPage returns one page of results and the cursor of the next page.
func searchPage(
	ctx context.Context, s *session, op *catalog.Operation, body map[string]any,
) (items []json.RawMessage, next string, err error) {
	response, err := s.client.Call(ctx, op.Method, op.Path, body)
	if err != nil {
		return nil, "", err
	}
	var found struct {
		Items []json.RawMessage
		Page  struct{ EndCursor string }
	}
	if err := json.Unmarshal(response, &found); err != nil {
		return nil, "", fmt.Errorf("decoding the response to %s: %w", op.ID, err)
	}
	return found.Items, found.Page.EndCursor, nil
}

// searchAll iterates over all pages of a search. A limit other than 0 only reduces the page size.
func searchAll(
	ctx context.Context, s *session, op *catalog.Operation, body map[string]any, limit uint,
) iter.Seq2[json.RawMessage, error] {
	return func(yield func(json.RawMessage, error) bool) {
		paging := map[string]any{"limit": searchPageSize}
		if limit > 0 && limit < searchPageSize {
			paging["limit"] = limit + 1
		}
		body["page"] = paging
		for {
			items, next, err := searchPage(ctx, s, op, body)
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

// printResourceTable prints items with the given comma-separated fields, or the resource's default columns.
func (s *session) printResourceTable(items []json.RawMessage, r resource, fields string) error {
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
	return printTable(s, items, strings.Join(headings, " "), func(item json.RawMessage) (cells []any) {
		it := parseProperties(item)
		for _, name := range names {
			text := formatProperty(it, name)
			if at, err := time.Parse(time.RFC3339, text); err == nil && fields == "" {
				text = s.relativeTime(at)
			}
			cells = append(cells, text)
		}
		return cells
	})
}

// property is a field of a JSON object.
type property struct {
	name  string
	value json.RawMessage
}

// parseProperties returns the fields of a JSON object in order, or nil if the input is not an object.
func parseProperties(object json.RawMessage) (list []property) {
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

// formatProperty returns the display form of the named property, or "" if it is missing.
func formatProperty(list []property, name string) string {
	for _, p := range list {
		if p.name == name {
			return formatValue(p.value)
		}
	}
	return ""
}

// formatValue formats JSON for display: strings unquoted, string lists joined by commas, null as "".
func formatValue(value json.RawMessage) string {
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

// printProperties prints one property per line: the given comma-separated fields, or all that are not empty.
func (s *session) printProperties(it []property, fields string) error {
	w := tabwriter.NewWriter(s.out, 0, 0, 3, ' ', 0)
	wanted := strings.Split(fields, ",")
	for _, p := range it {
		if text := formatValue(p.value); fields == "" && text != "" || slices.Contains(wanted, p.name) {
			fmt.Fprintf(w, "%s\t%s\n", p.name, oneLine(text))
		}
	}
	return w.Flush()
}
