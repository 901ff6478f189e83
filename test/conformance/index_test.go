package conformance

import (
	"encoding/json"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

const moduleRoot = "../.."

var (
	testFunction = regexp.MustCompile(`(?m)^func (Test\w+)\(`)
	grpcMethod   = regexp.MustCompile(`(?m)^\s*rpc (\w+)\(`)
)

// entry is one line of the index.
type entry struct {
	position   string // file and line
	operations []string
	tests      []string
	difference string // empty if tests is not
}

func readFile(t *testing.T, path string) string {
	t.Helper()
	content, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return string(content)
}

func readIndex(t *testing.T) (entries []entry) {
	t.Helper()
	files, err := filepath.Glob("testdata/*.tsv")
	if err != nil || len(files) == 0 {
		t.Fatalf("found no index files: %v", err)
	}
	for _, file := range files {
		for i, line := range strings.Split(readFile(t, file), "\n") {
			if strings.TrimSpace(line) == "" || strings.HasPrefix(line, "#") {
				continue
			}
			e, columns := entry{position: fmt.Sprintf("%s:%d", file, i+1)}, strings.Split(line, "\t")
			if len(columns) != 3 || strings.TrimSpace(columns[1]) == "" {
				t.Errorf("%s: expected operations, behavior and evidence, separated by tabs; found %q", e.position, line)
				continue
			}
			e.operations = strings.Fields(strings.ReplaceAll(columns[0], ",", " "))
			if phrase, ok := strings.CutPrefix(columns[2], "difference:"); ok {
				e.difference = singleSpaced(phrase)
			} else {
				e.tests = strings.Fields(columns[2])
			}
			if len(e.operations) == 0 || e.difference == "" && len(e.tests) == 0 {
				t.Errorf("%s: the operations or the evidence are missing", e.position)
			}
			entries = append(entries, e)
		}
	}
	return entries
}

// singleSpaced lets a phrase match across the line breaks of a page.
func singleSpaced(text string) string { return strings.Join(strings.Fields(text), " ") }

// readOperations returns the operation ids of the REST API and the methods of the gRPC API, as the index names them.
func readOperations(t *testing.T) map[string]bool {
	t.Helper()
	var contract struct {
		Paths map[string]map[string]json.RawMessage
	}
	if err := json.Unmarshal([]byte(readFile(t, moduleRoot+"/api/openapi.json")), &contract); err != nil {
		t.Fatal(err)
	}
	operations := map[string]bool{}
	for _, path := range contract.Paths {
		for _, member := range path {
			var o struct{ OperationID string }
			if json.Unmarshal(member, &o) == nil && o.OperationID != "" { // a path also lists servers and parameters
				operations[o.OperationID] = true
			}
		}
	}
	for _, m := range grpcMethod.FindAllStringSubmatch(readFile(t, moduleRoot+"/api/gateway.proto"), -1) {
		operations["grpc."+m[1]] = true
	}
	return operations
}

// readTestNames returns the names of the repository's top-level test functions.
func readTestNames(t *testing.T) map[string]bool {
	t.Helper()
	names := map[string]bool{}
	err := filepath.WalkDir(moduleRoot, func(path string, d fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case d.Name() == "node_modules" || d.Name() == "bin" || d.Name() == ".git" && d.IsDir():
			return fs.SkipDir
		case strings.HasSuffix(path, "_test.go"):
			for _, m := range testFunction.FindAllStringSubmatch(readFile(t, path), -1) {
				names[m[1]] = true
			}
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return names
}

func TestIndexReferencesResolve(t *testing.T) {
	operations, tests := readOperations(t), readTestNames(t)
	guide := singleSpaced(readFile(t, moduleRoot+"/docs/guides/migration.md"))
	for _, e := range readIndex(t) {
		for _, name := range e.operations {
			if !operations[name] {
				t.Errorf("%s: the API has no operation %s", e.position, name)
			}
		}
		for _, name := range e.tests {
			if function, _, _ := strings.Cut(name, "/"); !tests[function] {
				t.Errorf("%s: the test %s does not exist", e.position, function)
			}
		}
		if !strings.Contains(guide, e.difference) {
			t.Errorf("%s: docs/guides/migration.md does not contain %q", e.position, e.difference)
		}
	}
}

func TestIndexCoversEveryOperation(t *testing.T) {
	missing := readOperations(t)
	for _, e := range readIndex(t) {
		for _, name := range e.operations {
			delete(missing, name)
		}
	}
	if len(missing) > 0 {
		t.Errorf("the index has no line for these operations: %v", slices.Sorted(maps.Keys(missing)))
	}
}
