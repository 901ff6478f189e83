package rest

import (
	"flag"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/clustertest"
	"github.com/tutti-io/tutti/internal/gateway/contract/contracttest"
)

var update = flag.Bool("update", false, "remove covered responses from testdata/unreached.txt")

const unreachedFile = "testdata/unreached.txt"

// TestMain checks after a full run that the tests produced every response that the contract lists. unreachedFile holds
// the known exceptions with their reasons and must not grow.
func TestMain(m *testing.M) {
	flag.Parse()
	code := m.Run()
	if code == 0 && !clustertest.UsesDatabase() &&
		flag.Lookup("test.run").Value.String()+flag.Lookup("test.skip").Value.String()+
			flag.Lookup("test.list").Value.String()+flag.Lookup("test.fuzz").Value.String() == "" {
		if err := compareReached(); err != nil {
			fmt.Fprintln(os.Stderr, err)
			code = 1
		}
	}
	os.Exit(code)
}

func compareReached() error {
	listed, reached := contracttest.Listed(), contracttest.Reached()
	unreached := map[string]bool{}
	for _, a := range listed {
		if !slices.Contains(reached, a) {
			unreached[a.String()] = true
		}
	}
	data, err := os.ReadFile(unreachedFile)
	if err != nil {
		return err
	}
	_, known, _ := strings.Cut(string(data), "\n")
	head := fmt.Sprintf(
		"# The tests reach %d of the %d responses that the contract lists. The others follow, by reason.\n",
		len(listed)-len(unreached), len(listed))
	var remaining []string
	for line := range strings.Lines(known) {
		if resp := strings.TrimSpace(line); strings.HasPrefix(line, "#") || resp == "" || unreached[resp] {
			remaining = append(remaining, line)
			delete(unreached, resp)
		}
	}
	if len(unreached) > 0 {
		return fmt.Errorf(
			"the contract lists these responses, but no test produces them: %s. Add tests, or list them in %s with a reason",
			strings.Join(slices.Sorted(maps.Keys(unreached)), ", "), unreachedFile)
	}
	if *update {
		return os.WriteFile(unreachedFile, []byte(head+strings.Join(remaining, "")), 0o644)
	}
	return nil
}
