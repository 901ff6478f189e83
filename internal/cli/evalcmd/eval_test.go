package evalcmd

import (
	"bytes"
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/spf13/cobra"
)

// run executes a command line in-process and returns its combined output.
func run(t *testing.T, ctx context.Context, args ...string) (string, error) {
	t.Helper()
	var out bytes.Buffer
	c := &cobra.Command{Use: "tutti", SilenceUsage: true, SilenceErrors: true}
	AddTo(c)
	c.SetArgs(args)
	c.SetOut(&out)
	c.SetErr(&out)
	c.SetIn(strings.NewReader("[1]"))
	err := c.ExecuteContext(ctx)
	return out.String(), err
}

func TestFEEL(t *testing.T) {
	file := filepath.Join(t.TempDir(), "vars.json")
	if err := os.WriteFile(file, []byte(`{"amount": 120}`), 0o600); err != nil {
		t.Fatal(err)
	}
	for name, tc := range map[string]struct {
		args []string
		want string
		fail string
	}{
		"a sum":            {args: []string{"1 + 2"}, want: "3\n"},
		"as in a model":    {args: []string{`= if 1 < 2 then "yes" else "no"`}, want: "\"yes\"\n"},
		"variables":        {args: []string{"--vars", file, "amount * 2"}, want: "240\n"},
		"a unary test":     {args: []string{"--input", "120", "> 100"}, want: "true\n"},
		"a missing one":    {args: []string{"nothing"}, want: "null\n"},
		"not FEEL":         {args: []string{"1 +"}, fail: "invalid expression"},
		"no such file":     {args: []string{"--vars", file + "x", "1"}, fail: "no such file"},
		"not an object":    {args: []string{"--vars", "-", "1"}, fail: "JSON"},
		"no such zone":     {args: []string{"--zone", "Moon", "1"}, fail: "unknown time zone"},
		"not a time":       {args: []string{"--now", "soon", "1"}, fail: "--now"},
		"not a JSON input": {args: []string{"--input", "{", "1"}, fail: "--input"},
	} {
		t.Run(name, func(t *testing.T) {
			out, err := run(t, context.Background(), append([]string{"feel", "eval"}, tc.args...)...)
			if tc.fail != "" {
				if err == nil || !strings.Contains(err.Error(), tc.fail) {
					t.Errorf("got %v, want something with %q", err, tc.fail)
				}
				return
			}
			if err != nil || !strings.HasSuffix(out, tc.want) {
				t.Errorf("got %q, %v; want %q", out, err, tc.want)
			}
		})
	}
}

func TestDMN(t *testing.T) {
	file := filepath.Join(t.TempDir(), "discount.dmn")
	if err := os.WriteFile(file, []byte(`<?xml version="1.0"?>
<definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="pricing" name="Pricing" namespace="test">
  <decision id="discount" name="Discount">
    <decisionTable id="table" hitPolicy="FIRST">
      <input id="in" label="Amount"><inputExpression id="e" typeRef="number"><text>amount</text></inputExpression></input>
      <output id="out" name="discount" typeRef="number"/>
      <rule id="r1"><inputEntry id="i1"><text>&gt; 100</text></inputEntry><outputEntry id="o1"><text>10</text></outputEntry></rule>
      <rule id="r2"><inputEntry id="i2"><text>-</text></inputEntry><outputEntry id="o2"><text>0</text></outputEntry></rule>
    </decisionTable>
  </decision>
</definitions>`), 0o600); err != nil {
		t.Fatal(err)
	}
	vars := filepath.Join(t.TempDir(), "vars.json")
	if err := os.WriteFile(vars, []byte(`{"amount": 120}`), 0o600); err != nil {
		t.Fatal(err)
	}
	for name, tc := range map[string]struct {
		args []string
		want string
		fail string
	}{
		"the only one":      {args: []string{file, "--vars", vars}, want: "10\n"},
		"by its id":         {args: []string{file, "--vars", vars, "--decision", "discount"}, want: "10\n"},
		"with a trace":      {args: []string{file, "--vars", vars, "--trace"}, want: "input Amount = 120"},
		"no such decision":  {args: []string{file, "--decision", "rebate"}, fail: "rebate"},
		"not a model":       {args: []string{vars}, fail: "vars.json"},
		"no such file here": {args: []string{file + "x"}, fail: "no such file"},
	} {
		t.Run(name, func(t *testing.T) {
			out, err := run(t, context.Background(), append([]string{"dmn", "eval"}, tc.args...)...)
			if tc.fail != "" {
				if err == nil || !strings.Contains(err.Error(), tc.fail) {
					t.Errorf("got %v, want something with %q", err, tc.fail)
				}
				return
			}
			if err != nil || !strings.Contains(out, tc.want) {
				t.Errorf("got %q, %v; want %q", out, err, tc.want)
			}
		})
	}
}
