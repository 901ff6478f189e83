package tuttitest

import (
	"bytes"
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// resetCoverage clears the coverage and enables or disables collection.
func resetCoverage(on bool) {
	coverage.Lock()
	defer coverage.Unlock()
	coverage.on, coverage.failed = on, nil
	clear(coverage.processes)
}

// withCoverage enables coverage for the duration of t.
func withCoverage(t *testing.T) {
	resetCoverage(true)
	t.Cleanup(func() { resetCoverage(false) })
}

// TestCoverage runs two tests of the order process, which both leave out the same elements.
func TestCoverage(t *testing.T) {
	withCoverage(t)
	dir := t.TempDir()
	t.Setenv(coverageDirEnv, dir)
	for _, amount := range []int{1, 2} {
		t.Run("", func(t *testing.T) {
			c := New(t)
			c.Deploy("testdata/order.bpmn")
			c.OnDecision("discount").Returns(0)
			c.OnProcess("shipping").Completes(nil)
			c.OnJob("charge").Completes(Vars{"paid": true})
			c.Start("order", Vars{"orderId": "A", "amount": amount}).WaitsOnlyAt("parcel")
		})
	}
	got := Coverage()
	if len(got) != 1 { // mock models are excluded
		t.Fatalf("%+v", got)
	}
	p := got[0]
	missing := []string{"unpaid", "approve", "cancelled", "delivered", "refused", "late"}
	if slices.Sort(missing); p.ProcessID != "order" || p.Tests != 2 || p.Reached() != 6 || len(p.Elements) != 12 ||
		p.Percent() != 50 ||
		!slices.Equal(slices.Sorted(slices.Values(p.Missing())), missing) {
		t.Errorf("%+v: %d reached, %.1f %%, missing %v", p, p.Reached(), p.Percent(), p.Missing())
	}
	if flows := []string{"f3", "yes", "f5", "f6", "f8"}; p.Taken() != 5 ||
		!slices.Equal(slices.Sorted(slices.Values(p.MissingFlows())), slices.Sorted(slices.Values(flows))) {
		t.Errorf("%+v: %d taken, missing %v", p.Flows, p.Taken(), p.MissingFlows())
	}
	if i := slices.Index(p.Flows, FlowCoverage{ID: "small", From: "large", To: "ship", Times: 2}); i < 0 {
		t.Errorf("both orders were small: %+v", p.Flows)
	}

	entries, err := os.ReadDir(dir)
	if err != nil || len(entries) != 2 {
		t.Fatalf("%v, %v", entries, err)
	}
	name := filepath.Join(dir, strings.TrimSuffix(entries[0].Name(), filepath.Ext(entries[0].Name())))
	var read []ProcessCoverage
	data, err := os.ReadFile(name + ".json")
	if err == nil {
		err = json.Unmarshal(data, &read)
	}
	if err != nil || len(read) != 1 || read[0].Reached() != 6 {
		t.Errorf("%+v, %v", read, err)
	}
	page, err := os.ReadFile(name + ".html")
	if err != nil || !strings.Contains(string(page),
		"Process coverage: 50 % of all elements, 50 % of all sequence flows") ||
		!strings.Contains(string(page), `<tr class="no"><td>approve`) {
		t.Errorf("%v: %s", err, page)
	}
}

func TestMainReportsAndEnforcesCoverage(t *testing.T) {
	withCoverage(t)
	tests := func(code int) func() int {
		return func() int {
			t.Run("", func(t *testing.T) {
				c := New(t)
				c.Deploy("testdata/order.bpmn")
			})
			return code
		}
	}
	for _, tc := range []struct {
		least      float64
		code, want int
		text       string
	}{
		{0, 0, 0,
			"process order (order.bpmn): 0 of 12 elements reached, 0 %, 0 of 10 sequence flows taken; not reached: ordered, "},
		{50, 0, 1, "expected the tests to reach at least 50 % of all elements, but they reach 0 %"},
		{50, 2, 2, "not reached"},
	} {
		var out bytes.Buffer
		code := runWithCoverage(tests(tc.code), CoverAtLeast(tc.least), func(o *mainOptions) { o.output = &out })
		if code != tc.want || !strings.Contains(out.String(), tc.text) {
			t.Errorf("at least %v: code %d, want %d, and %q in:\n%s", tc.least, code, tc.want, tc.text, out.String())
		}
	}
	t.Setenv(coverageDirEnv, filepath.Join("testdata", "order.bpmn", "no-folder"))
	var out bytes.Buffer
	if code := runWithCoverage(tests(0), func(o *mainOptions) { o.output = &out }); code != 1 ||
		!strings.Contains(out.String(), "cannot be written") {
		t.Errorf("code %d:\n%s", code, out.String())
	}
}

func TestMainReportsMissedBranch(t *testing.T) {
	withCoverage(t)
	tests := func() int {
		t.Run("", func(t *testing.T) {
			c := New(t)
			c.Deploy("testdata/order.bpmn")
			c.OnDecision("discount").Returns(0)
			c.OnJob("charge").Completes(Vars{"paid": true})
			c.Start("order", Vars{"orderId": "A", "amount": 5000}).Task("approve").Complete(nil)
		})
		return 0
	}
	var out bytes.Buffer
	code := runWithCoverage(tests, CoverFlowsAtLeast(60), func(o *mainOptions) { o.output = &out })
	for _, want := range []string{"; not taken between those reached: small\n",
		"expected the tests to take at least 60 % of all sequence flows, but they take 50 %"} {
		if code != 1 || !strings.Contains(out.String(), want) {
			t.Errorf("code %d, want 1, and %q in:\n%s", code, want, out.String())
		}
	}
}

func TestCoverageDiagram(t *testing.T) {
	model, err := os.ReadFile("../examples/approval.bpmn")
	if err != nil {
		t.Fatal(err)
	}
	withCoverage(t)
	t.Run("", func(t *testing.T) {
		c := New(t)
		c.DeployText("approval.bpmn", string(model))
	})
	p := Coverage()[0]
	drawn := string(p.diagram())
	for _, e := range p.Elements {
		if want := `<g class="no"><title>` + e.ID + ": reached 0 times</title>"; !strings.Contains(drawn, want) {
			t.Errorf("%s is not drawn as not reached", e.ID)
		}
	}
	for _, f := range p.Flows {
		if want := `<g class="no"><title>` + f.ID + ": taken by 0 instances</title>"; !strings.Contains(drawn, want) {
			t.Errorf("%s is not drawn as not taken", f.ID)
		}
	}
	for _, text := range []string{"", "<a", "<definitions/>"} {
		if (ProcessCoverage{model: []byte(text)}).diagram() != "" {
			t.Errorf("%q has a diagram", text)
		}
	}
}
