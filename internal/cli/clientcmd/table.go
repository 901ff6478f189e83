package clientcmd

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"text/tabwriter"
	"time"
	"unicode"
	"unicode/utf8"

	"github.com/tutti-io/tutti/client"
)

// printTable prints one row per item, or only the first column with --quiet. Headings are separated by spaces.
func printTable[T any](s *session, items []T, headings string, cells func(T) []any) error {
	var b bytes.Buffer
	w := tabwriter.NewWriter(&b, 0, 0, 3, ' ', 0)
	if !s.quiet {
		fmt.Fprintln(w, strings.ReplaceAll(headings, " ", "\t"))
	}
	for _, item := range items {
		texts := []string{}
		for _, cell := range cells(item) {
			texts = append(texts, truncateCell(fmt.Sprint(cell)))
		}
		if s.quiet {
			texts = texts[:1]
		}
		fmt.Fprintln(w, strings.Join(texts, "\t"))
	}
	if err := w.Flush(); err != nil {
		return err
	}
	for line := range bytes.Lines(b.Bytes()) { // empty cells leave trailing spaces
		if _, err := fmt.Fprintf(s.out, "%s\n", bytes.TrimRight(line, " \n")); err != nil {
			return err
		}
	}
	return nil
}

// maxCellWidth is the width, in characters, at which table cells are truncated.
const maxCellWidth = 80

// sanitize replaces control characters other than newline and tab, so that untrusted text cannot send escape sequences
// to the terminal.
func sanitize(text string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsControl(r) && r != '\n' && r != '\t' {
			return ' '
		}
		return r
	}, text)
}

// oneLine replaces all control characters, including newlines, with spaces.
func oneLine(text string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsControl(r) {
			return ' '
		}
		return r
	}, text)
}

// truncateCell returns text as one line of at most maxCellWidth characters.
func truncateCell(text string) string {
	text = oneLine(text)
	if utf8.RuneCountInString(text) <= maxCellWidth {
		return text
	}
	return string([]rune(text)[:maxCellWidth-1]) + "…"
}

// relativeTime formats a time as "5m ago" or "in 2h".
func (s *session) relativeTime(at time.Time) string {
	d, format := s.now().Sub(at), "%d%s ago"
	if d < 0 {
		d, format = -d, "in %d%s"
	}
	switch {
	case d < time.Minute:
		return fmt.Sprintf(format, int(d.Seconds()), "s")
	case d < time.Hour:
		return fmt.Sprintf(format, int(d.Minutes()), "m")
	case d < 48*time.Hour:
		return fmt.Sprintf(format, int(d.Hours()), "h")
	}
	return fmt.Sprintf(format, int(d.Hours()/24), "d")
}

// formatEnum converts "USER_TASK" to "user task".
func formatEnum[T ~string](constant T) string {
	return strings.ToLower(strings.ReplaceAll(string(constant), "_", " "))
}

// printDetails prints label and value pairs, one per line. It omits unset values and repeated labels.
func (s *session) printDetails(rows [][2]any) error {
	known := slices.DeleteFunc(rows, func(f [2]any) bool { return fmt.Sprint(f[1]) == "-" })
	w := tabwriter.NewWriter(s.out, 0, 0, 3, ' ', 0)
	for i, f := range known {
		name := f[0]
		if i > 0 && known[i-1][0] == name {
			name = ""
		}
		fmt.Fprintf(w, "%v\t%s\n", name, oneLine(fmt.Sprint(f[1])))
	}
	return w.Flush()
}

// optionalRelativeTime is like relativeTime but returns "-" for null.
func (s *session) optionalRelativeTime(at client.Nullable[time.Time]) string {
	if t, ok := at.Get(); ok {
		return s.relativeTime(t)
	}
	return "-"
}

func (s *session) printJSONUnlessError(v any, err error) error {
	if err != nil {
		return err
	}
	return s.printJSON(v)
}
