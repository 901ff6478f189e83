package testcase

import (
	"encoding/xml"
	"io"
	"strings"
	"time"
)

type (
	junitSuites struct {
		XMLName xml.Name      `xml:"testsuites"`
		Suites  []*junitSuite `xml:"testsuite"`
	}
	junitSuite struct {
		Name     string      `xml:"name,attr"`
		Tests    int         `xml:"tests,attr"`
		Failures int         `xml:"failures,attr"`
		Time     float64     `xml:"time,attr"`
		Cases    []junitCase `xml:"testcase"`
	}
	junitCase struct {
		Name    string        `xml:"name,attr"`
		Class   string        `xml:"classname,attr"`
		Time    float64       `xml:"time,attr"`
		Failure *junitFailure `xml:"failure"`
	}
	junitFailure struct {
		Message string `xml:"message,attr"`
		Text    string `xml:",chardata"`
	}
)

// WriteJUnit writes results as JUnit XML, with one suite per file.
func WriteJUnit(w io.Writer, results []Result) error {
	var all junitSuites
	for _, r := range results {
		if n := len(all.Suites); n == 0 || all.Suites[n-1].Name != r.File {
			all.Suites = append(all.Suites, &junitSuite{Name: r.File})
		}
		s := all.Suites[len(all.Suites)-1]
		c := junitCase{Name: r.Name, Class: r.File, Time: r.Duration.Round(time.Millisecond).Seconds()}
		s.Tests, s.Time = s.Tests+1, s.Time+c.Time
		if len(r.Failures) > 0 {
			first, _, _ := strings.Cut(r.Failures[0].Message, "\n")
			c.Failure = &junitFailure{Message: first, Text: r.Text()}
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

// Text formats the failures with their locations.
func (r Result) Text() string {
	var b strings.Builder
	for _, f := range r.Failures {
		b.WriteString(f.Location + ", " + f.Step + ":\n  " + strings.ReplaceAll(f.Message, "\n", "\n  ") + "\n")
	}
	return b.String()
}
