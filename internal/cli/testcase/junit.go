package testcase

import (
	"encoding/xml"
	"io"
	"strings"
	"time"
)

type (
	suites struct {
		XMLName xml.Name `xml:"testsuites"`
		Suites  []*suite `xml:"testsuite"`
	}
	suite struct {
		Name     string  `xml:"name,attr"`
		Tests    int     `xml:"tests,attr"`
		Failures int     `xml:"failures,attr"`
		Time     float64 `xml:"time,attr"`
		Cases    []one   `xml:"testcase"`
	}
	one struct {
		Name    string   `xml:"name,attr"`
		Class   string   `xml:"classname,attr"`
		Time    float64  `xml:"time,attr"`
		Failure *failure `xml:"failure"`
	}
	failure struct {
		Message string `xml:"message,attr"`
		Text    string `xml:",chardata"`
	}
)

// WriteJUnit writes results in the form that build servers read, a suite for each file.
func WriteJUnit(w io.Writer, results []Result) error {
	var all suites
	for _, r := range results {
		if n := len(all.Suites); n == 0 || all.Suites[n-1].Name != r.File {
			all.Suites = append(all.Suites, &suite{Name: r.File})
		}
		s := all.Suites[len(all.Suites)-1]
		c := one{Name: r.Name, Class: r.File, Time: r.Took.Round(time.Millisecond).Seconds()}
		s.Tests, s.Time = s.Tests+1, s.Time+c.Time
		if len(r.Failures) > 0 {
			first, _, _ := strings.Cut(r.Failures[0].What, "\n")
			c.Failure = &failure{Message: first, Text: r.Text()}
			s.Failures++
		}
		s.Cases = append(s.Cases, c)
	}
	if _, err := io.WriteString(w, xml.Header); err != nil {
		return err
	}
	e := xml.NewEncoder(w)
	e.Indent("", "  ")
	if err := e.Encode(all); err != nil {
		return err
	}
	_, err := io.WriteString(w, "\n")
	return err
}

// Text tells what was not as expected, each with its place.
func (r Result) Text() string {
	var b strings.Builder
	for _, f := range r.Failures {
		b.WriteString(f.Where + ", " + f.Step + ":\n  " + strings.ReplaceAll(f.What, "\n", "\n  ") + "\n")
	}
	return b.String()
}
