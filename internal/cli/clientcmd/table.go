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

func table[T any](s *session, items []T, headings string, cells func(T) []any) error {
	var b bytes.Buffer
	w := tabwriter.NewWriter(&b, 0, 0, 3, ' ', 0)
	if !s.quiet {
		fmt.Fprintln(w, strings.ReplaceAll(headings, " ", "\t"))
	}
	for _, item := range items {
		texts := []string{}
		for _, cell := range cells(item) {
			texts = append(texts, short(fmt.Sprint(cell)))
		}
		if s.quiet {
			texts = texts[:1]
		}
		fmt.Fprintln(w, strings.Join(texts, "\t"))
	}
	if err := w.Flush(); err != nil {
		return err
	}
	for line := range bytes.Lines(b.Bytes()) { // a cell without a text leaves blanks at the end
		if _, err := fmt.Fprintf(s.out, "%s\n", bytes.TrimRight(line, " \n")); err != nil {
			return err
		}
	}
	return nil
}

// widest is the longest text in a cell.
const widest = 80

// visible is a text without what commands a terminal, as clusters and models may have anything in theirs.
func visible(text string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsControl(r) && r != '\n' && r != '\t' {
			return ' '
		}
		return r
	}, text)
}

func oneLine(text string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsControl(r) {
			return ' '
		}
		return r
	}, text)
}

// short is a text as it fits into a cell: one line, and no more of it than helps.
func short(text string) string {
	text = oneLine(text)
	if utf8.RuneCountInString(text) <= widest {
		return text
	}
	return string([]rune(text)[:widest-1]) + "…"
}

// age is how long ago something was, or how long it is until then, as one says it.
func (s *session) age(at time.Time) string {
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

// word is a constant of the API as a word: "USER_TASK" is "user task".
func word[T ~string](constant T) string {
	return strings.ToLower(strings.ReplaceAll(string(constant), "_", " "))
}

// facts prints what is known of one thing, a line each. What has no value is left out.
func (s *session) facts(facts [][2]any) error {
	known := slices.DeleteFunc(facts, func(f [2]any) bool { return fmt.Sprint(f[1]) == "-" })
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

// when is a time that may not be.
func (s *session) when(at client.Nullable[time.Time]) string {
	if t, ok := at.Get(); ok {
		return s.age(t)
	}
	return "-"
}

func (s *session) orPrint(v any, err error) error {
	if err != nil {
		return err
	}
	return s.print(v)
}
