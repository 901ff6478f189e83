package tuttitest

import (
	"bytes"
	_ "embed"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"html/template"
	"io"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"github.com/tutti-io/tutti/internal/diagram"
)

// coverageDirEnv is the environment variable that sets the report directory.
const coverageDirEnv = "TUTTI_COVERAGE"

// MainOption configures [Main].
type MainOption func(*mainOptions)

type mainOptions struct {
	minElements float64 // percent
	minFlows    float64 // percent
	filtered    bool    // -run is set
	output      io.Writer
}

// CoverAtLeast fails the run if total element coverage is below percent. It is ignored with -run.
func CoverAtLeast(percent float64) MainOption {
	return func(o *mainOptions) { o.minElements = percent }
}

// CoverFlowsAtLeast is like [CoverAtLeast] for sequence flows.
func CoverFlowsAtLeast(percent float64) MainOption {
	return func(o *mainOptions) { o.minFlows = percent }
}

// Main runs a package's tests, prints process coverage and returns the exit code:
//
//	func TestMain(m *testing.M) { os.Exit(tuttitest.Main(m, tuttitest.CoverAtLeast(80))) }
//
// If TUTTI_COVERAGE names a directory, HTML and JSON reports are written there, with or without Main.
func Main(m *testing.M, opts ...MainOption) int {
	return runWithCoverage(m.Run, append(opts, func(o *mainOptions) {
		f := flag.Lookup("test.run") // known once the tests have run
		o.filtered = f != nil && f.Value.String() != ""
	})...)
}

func runWithCoverage(tests func() int, opts ...MainOption) int {
	EnableCoverage()
	code := tests()
	closeIdle()
	o := mainOptions{output: os.Stdout}
	for _, option := range opts {
		option(&o)
	}
	list := Coverage()
	for _, p := range list {
		fmt.Fprintln(o.output, p)
	}
	coverage.Lock()
	err := coverage.failed
	coverage.Unlock()
	if err != nil {
		fmt.Fprintf(o.output, "the coverage report cannot be written: %v\n", err)
		return max(code, 1)
	}
	if code != 0 || o.filtered {
		return code
	}
	elements, flows := totalCoverage(list)
	if elements < o.minElements {
		fmt.Fprintf(o.output, "expected the tests to reach at least %.4g %% of all elements, but they reach %.4g %%\n",
			o.minElements, elements)
		code = 1
	}
	if flows < o.minFlows {
		fmt.Fprintf(o.output, "expected the tests to take at least %.4g %% of all sequence flows, but they take %.4g %%\n",
			o.minFlows, flows)
		code = 1
	}
	return code
}

// String returns a one-line summary.
func (p ProcessCoverage) String() string {
	text := fmt.Sprintf("process %s (%s): %d of %d elements reached, %.0f %%, %d of %d sequence flows taken",
		p.ProcessID, p.File, p.Reached(), len(p.Elements),
		p.Percent(), p.Taken(), len(p.Flows))
	if missing := p.Missing(); len(missing) > 0 {
		text += "; not reached: " + strings.Join(missing, ", ")
	}
	if untried := p.missedBranches(); len(untried) > 0 {
		text += "; not taken between those reached: " + strings.Join(untried, ", ")
	}
	return text
}

var reportMu sync.Mutex

// writeReports rewrites the reports. It runs after every test, because the last test is not known.
func writeReports() {
	dir := os.Getenv(coverageDirEnv)
	if dir == "" {
		return
	}
	reportMu.Lock() // an older report must not come after a newer one
	defer reportMu.Unlock()
	err := writeReport(dir, Coverage())
	coverage.Lock()
	defer coverage.Unlock()
	coverage.failed = err
}

func writeReport(dir string, list []ProcessCoverage) error {
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return err
	}
	data, err := json.MarshalIndent(list, "", "  ")
	if err != nil {
		return err
	}
	page, err := renderHTMLReport(list)
	if err != nil {
		return err
	}
	name := filepath.Join(dir, reportName())
	return errors.Join(writeFileAtomic(name+".json", data), writeFileAtomic(name+".html", page))
}

// reportName derives a file name from the package directory, so that packages can share a report directory.
func reportName() string {
	here, err := os.Getwd()
	if err != nil {
		return "coverage"
	}
	return filepath.Base(filepath.Dir(here)) + "-" + filepath.Base(here)
}

func writeFileAtomic(name string, data []byte) error {
	f, err := os.CreateTemp(filepath.Dir(name), filepath.Base(name)+".*")
	if err != nil {
		return err
	}
	_, err = f.Write(data)
	err = errors.Join(err, f.Chmod(0o644), f.Close())
	if err == nil {
		err = os.Rename(f.Name(), name)
	}
	if err != nil {
		return errors.Join(err, os.Remove(f.Name()))
	}
	return nil
}

//go:embed report.html
var reportTemplateText string

var reportTemplate = template.Must(template.New("report").Parse(reportTemplateText))

func renderHTMLReport(list []ProcessCoverage) ([]byte, error) {
	type process struct {
		ProcessCoverage
		Diagram template.HTML
	}
	data := struct {
		Percent, Flows float64
		Style          template.CSS
		Processes      []process
	}{Style: template.CSS(diagram.Style)}
	data.Percent, data.Flows = totalCoverage(list)
	for _, p := range list {
		data.Processes = append(data.Processes, process{p, p.diagram()})
	}
	var b bytes.Buffer
	err := reportTemplate.Execute(&b, data)
	return b.Bytes(), err
}

// diagram renders the model with coverage colors, or returns "" if it has no diagram.
func (p ProcessCoverage) diagram() template.HTML {
	type mark struct{ class, tooltip string }
	marks := map[string]mark{}
	note := func(id, title string, times int) {
		class := "yes"
		if times == 0 {
			class = "no"
		}
		marks[id] = mark{class, fmt.Sprintf(title, id, times)}
	}
	for _, e := range p.Elements {
		note(e.ID, "%s: reached %d times", e.Times)
	}
	for _, f := range p.Flows {
		note(f.ID, "%s: taken by %d instances", f.Times)
	}
	drawn, err := diagram.Draw(p.model, func(id string) (classes, title string) {
		return marks[id].class, marks[id].tooltip
	})
	if err != nil {
		return ""
	}
	return template.HTML(drawn)
}
