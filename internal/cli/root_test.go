package cli

import (
	"bytes"
	"context"
	"encoding/json"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/cli/clientcmd"
	"github.com/tutti-io/tutti/internal/gateway/management"
)

// run executes a command line in-process and returns its combined output.
func run(t *testing.T, ctx context.Context, args ...string) (string, error) {
	t.Helper()
	var out bytes.Buffer
	c := rootCommand(management.ReadBuild(""))
	c.SetArgs(args)
	c.SetOut(&out)
	c.SetErr(&out)
	c.SetIn(strings.NewReader("[1]"))
	err := c.ExecuteContext(ctx)
	return out.String(), err
}

func TestVersionFlag(t *testing.T) {
	for _, args := range [][]string{{"version"}, {"--version"}} {
		if out, err := run(t, t.Context(), args...); err != nil || !strings.HasPrefix(out, "tutti ") ||
			strings.Count(out, "\n") != 1 {
			t.Errorf("%v: %q %v", args, out, err)
		}
	}
}

func TestVersion(t *testing.T) {
	out, err := run(t, context.Background(), "version", "--json")
	var build struct{ Version, Go, Platform string }
	if err != nil || json.Unmarshal([]byte(out), &build) != nil || build.Version == "" || build.Go == "" {
		t.Errorf("%v %s", err, out)
	}
}

func TestRootHelpListsCommandsAndCommonFlags(t *testing.T) {
	out, err := run(t, context.Background(), "--help")
	if err != nil {
		t.Fatal(err)
	}
	for _, word := range []string{"serve", "demo", "bench", "version", "--data", "--listen", "--management",
		"--partitions"} {
		if !strings.Contains(out, word) {
			t.Errorf("the help does not name %s", word)
		}
	}
}

func TestUsageErrorsExitWithStatus2(t *testing.T) {
	for _, line := range []string{"foo", "feel eval", "feel foo", "dmn eval", "backup", "version x", "serve x",
		"serve --foo", "start"} {
		if _, err := run(t, t.Context(), strings.Fields(line)...); clientcmd.ExitStatus(err) != 2 {
			t.Errorf("tutti %s: got the status %d, want 2: %v", line, clientcmd.ExitStatus(err), err)
		}
	}
}

func TestUsageErrorsExplainTheProblem(t *testing.T) {
	for line, want := range map[string]string{
		"serve --prot 1": `see "tutti serve --help"`,
		"sevre":          `unknown command "sevre"; did you mean serve?`,
		"feel xyzzy":     `unknown command "xyzzy": see "tutti feel --help"`,
		"feel eval":      `expected "tutti feel eval EXPRESSION", found 0 arguments`,
		"version x":      `expected "tutti version", found 1 argument`,
		"--auth maybe":   `--auth: expected on or off or auto`,
	} {
		if _, err := run(t, t.Context(), strings.Fields(line)...); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("tutti %s: got %v, want %q", line, err, want)
		}
	}
}
