package search

import (
	"context"
	"errors"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/engine/record"
)

func TestLargeResultsReserveMemory(t *testing.T) {
	var records []record.Record
	for key := range int64(300) {
		records = append(records, &record.Incident{Key: key + 1, Message: strings.Repeat("x", 10_000), ProcessInstance: 100})
	}
	r := project(t, records...)
	charged := 0
	ctx := WithMemoryBudget(context.Background(), func(bytes int) error {
		charged += bytes
		return nil
	})
	page, err := r.Incidents(ctx, Query{Page: Page{Limit: 300}})
	if err != nil || len(page.Items) != 300 || charged < 2<<20 || charged > 3<<20 {
		t.Errorf("3 MB of rows: %d items, %v, charged %d bytes", len(page.Items), err, charged)
	}
	charged = 0
	if _, err := r.Incidents(ctx, Query{Page: Page{Limit: 50}}); err != nil || charged != 0 {
		t.Errorf("0.5 MB of rows: %v, charged %d bytes", err, charged)
	}
	full := errors.New("no more memory")
	ctx = WithMemoryBudget(context.Background(), func(int) error { return full })
	if _, err := r.Incidents(ctx, Query{Page: Page{Limit: 300}}); !errors.Is(err, full) {
		t.Errorf("refused: %v", err)
	}
}
