package rest

import (
	"flag"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/gateway/contract/contracttest"
)

var update = flag.Bool("update", false, "leave out of testdata/unreached.txt what is reached")

const unreachedFile = "testdata/unreached.txt"

// TestMain looks, when all tests of the package have run, for what the contract lists and none of them was answered. The file has what is known to be
// missing, each below the reason for it: it may get shorter, not longer.
func TestMain(m *testing.M) {
	flag.Parse()
	code := m.Run()
	if code == 0 && flag.Lookup("test.run").Value.String()+flag.Lookup("test.skip").Value.String()+flag.Lookup("test.list").Value.String()+flag.Lookup("test.fuzz").Value.String() == "" {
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
	head := fmt.Sprintf("# The tests reach %d of the %d answers that the contract lists. These are left, as\n", len(listed)-len(unreached), len(listed))
	var left []string
	for line := range strings.Lines(known) {
		if answer := strings.TrimSpace(line); strings.HasPrefix(line, "#") || answer == "" || unreached[answer] {
			left = append(left, line)
			delete(unreached, answer)
		}
	}
	if len(unreached) > 0 {
		return fmt.Errorf("the contract lists these answers, and no test gets them any more: %s. Reach them, or write them into %s below the reason why nobody can",
			strings.Join(slices.Sorted(maps.Keys(unreached)), ", "), unreachedFile)
	}
	if *update {
		return os.WriteFile(unreachedFile, []byte(head+strings.Join(left, "")), 0o644)
	}
	return nil
}
