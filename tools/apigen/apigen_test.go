package apigen_test

import (
	"bytes"
	"os"
	"path/filepath"
	"testing"

	"github.com/tutti-io/tutti/tools/apigen"
)

const (
	contractFile      = "../../api/openapi.json"
	tuttiFile         = "../../api/tutti.json"
	proseFile         = "../../api/prose.json"
	errorStatusesFile = "../../api/error-statuses.json"
	contractDir       = "../../internal/gateway/contract"
)

func parse(t *testing.T, path string) *apigen.Node {
	t.Helper()
	n, err := apigen.ParseFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return n
}

func build(t *testing.T) *apigen.Model {
	t.Helper()
	document := parse(t, contractFile)
	apigen.AddOperations(document, parse(t, tuttiFile))
	m, err := apigen.Build(document)
	if err != nil {
		t.Fatal(err)
	}
	return m
}

func TestGeneratedCodeIsFresh(t *testing.T) {
	files, err := apigen.Server(build(t))
	if err != nil {
		t.Fatal(err)
	}
	lines := 0
	for _, f := range files {
		lines += bytes.Count(f.Content, []byte{'\n'})
		there, err := os.ReadFile(filepath.Join(contractDir, f.Name))
		if err != nil {
			t.Error(err)
			continue
		}
		if !bytes.Equal(there, f.Content) {
			t.Errorf("%s is stale: run make generate", f.Name)
		}
	}
	const budget = 25_000
	if lines > budget {
		t.Errorf("%d lines are generated; the budget is %d", lines, budget)
	}
	generated, _ := filepath.Glob(filepath.Join(contractDir, "gen_*.go"))
	if len(generated) != len(files) {
		t.Errorf("%d generated files, of which %d are still made", len(generated), len(files))
	}
}

func TestContractIsAssembled(t *testing.T) {
	document := parse(t, contractFile)
	before := document.Append(nil, "")
	if err := apigen.AddErrorStatuses(document, parse(t, errorStatusesFile)); err != nil {
		t.Error(err)
	}
	if err := apigen.Assemble(document, parse(t, proseFile)); err != nil {
		t.Error(err)
	}
	if !bytes.Equal(before, document.Append(nil, "")) {
		t.Error("api/openapi.json is stale: run make generate")
	}
}

func TestTuttiDocumentIsSelfContained(t *testing.T) {
	own := parse(t, tuttiFile)
	before := own.Append(nil, "")
	if err := apigen.CopySharedComponents(own, parse(t, contractFile)); err != nil {
		t.Error(err)
	}
	if !bytes.Equal(before, own.Append(nil, "")) {
		t.Error("api/tutti.json is stale: run make generate")
	}
}

func TestOperationCount(t *testing.T) {
	m, err := apigen.Build(parse(t, contractFile))
	if err != nil {
		t.Fatal(err)
	}
	if n := len(m.Operations); n != 244 {
		t.Errorf("%d operations, want 244", n)
	}
}
