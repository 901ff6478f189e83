package dataexport

import (
	"context"
	"encoding/csv"
	"encoding/json"
	"io"
	"regexp"
	"slices"
	"strings"
)

// instancesPerChunk is the number of process instances whose variables and elements are searched together.
const instancesPerChunk = 100

// List describes the CSV export of a search.
type List struct {
	Path      string // of the search, below /v2
	Query     Query
	Columns   []string // fields of the items
	Variables []string // process variables to add as columns; the items must have a processInstanceKey
}

// listItem holds the fields of a search result.
type listItem map[string]json.RawMessage

// instanceKey returns "" for an item outside of any process instance, such as the audit entry of a deployment.
func (i listItem) instanceKey() string { return plainText(i["processInstanceKey"]) }

// Write writes a header and all matches.
func (l List) Write(ctx context.Context, api API, w io.Writer) error {
	out := csvWriter{csv.NewWriter(w)}
	if err := l.writeHeader(out); err != nil {
		return err
	}
	for page, err := range pages[listItem](ctx, api, l.Path, l.Query) {
		if err != nil {
			return err
		}
		for items := range slices.Chunk(page, instancesPerChunk) {
			if err := l.writeItems(ctx, api, out, items); err != nil {
				return err
			}
		}
	}
	return out.close()
}

func (l List) writeHeader(out csvWriter) error {
	return out.writeRow(l.Columns, prefixed("variable:", l.Variables))
}

func (l List) writeItems(ctx context.Context, api API, out csvWriter, items []listItem) error {
	var keys []string
	for _, item := range items {
		if key := item.instanceKey(); key != "" {
			keys = append(keys, key)
		}
	}
	variables, err := loadVariableColumns(ctx, api, keys, l.Variables)
	if err != nil {
		return err
	}
	for _, item := range items {
		cells, err := l.cells(ctx, api, item)
		if err != nil {
			return err
		}
		if cells == nil {
			continue
		}
		values, err := variables.cells(ctx, api, item.instanceKey())
		if err != nil {
			return err
		}
		if err := out.writeRow(cells, values); err != nil {
			return err
		}
	}
	return nil
}

// cells returns the fields of an item. A variable gets its full value, or no cells if it has been deleted.
func (l List) cells(ctx context.Context, api API, item listItem) ([]string, error) {
	cells := make([]string, len(l.Columns))
	for i, column := range l.Columns {
		cells[i] = plainText(item[column])
	}
	key := plainText(item["variableKey"])
	if key == "" || string(item["isTruncated"]) != "true" {
		return cells, nil
	}
	value, err := variable{VariableKey: key, IsTruncated: true}.fullValue(ctx, api)
	if value == nil {
		return nil, err
	}
	cells[slices.Index(l.Columns, "value")], cells[slices.Index(l.Columns, "isTruncated")] = string(value), "false"
	return cells, nil
}

// plainText returns a JSON string without its quotes, "" for null, and any other value as JSON.
func plainText(value json.RawMessage) (text string) {
	if json.Unmarshal(value, &text) != nil {
		return string(value)
	}
	return text
}

func prefixed(prefix string, names []string) (all []string) {
	for _, name := range names {
		all = append(all, prefix+name)
	}
	return all
}

// csvWriter writes CSV that is safe to open in a spreadsheet.
type csvWriter struct{ out *csv.Writer }

// innerFormula matches a formula inside a cell. A spreadsheet that splits at semicolons or tabs ignores the cell's
// quotes, and so begins a new cell after each of these characters and after each line break.
var innerFormula = regexp.MustCompile(`([;\t\r\n])([ "]*[=+\-@])`)

// writeRow writes the concatenated cells. It puts an apostrophe before text that a spreadsheet would run as a formula.
func (w csvWriter) writeRow(parts ...[]string) error {
	cells := slices.Concat(parts...)
	for i, cell := range cells {
		if cell != "" && strings.ContainsAny(cell[:1], "=+-@\t\r") && (cell[0] != '-' || !json.Valid([]byte(cell))) {
			cell = "'" + cell
		}
		cells[i] = innerFormula.ReplaceAllString(cell, "$1'$2")
	}
	return w.out.Write(cells)
}

func (w csvWriter) close() error {
	w.out.Flush()
	return w.out.Error()
}
