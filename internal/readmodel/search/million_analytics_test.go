//go:build unix

package search

import (
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/tutti-io/tutti/internal/readmodel/analytics"
	"github.com/tutti-io/tutti/internal/readmodel/projection"
)

func measureReport(b *testing.B, v *View, process string, q Query, o analytics.Options) {
	measure(b, 5, func() (int64, error) {
		report, err := v.Statistics().Analyze(b.Context(), process, q, o)
		if err != nil {
			return 0, err
		}
		_, err = json.Marshal(report)
		return report.Started, err
	})
}

// BenchmarkMillionAnalytics measures the Analytics page for the whole history of the process that has half of all
// instances.
func BenchmarkMillionAnalytics(b *testing.B) {
	v, o := millionReader(b, time.Minute).For(FullAccess()), analytics.Options{}
	for n := range int64(102) {
		o.Bounds = append(o.Bounds, millionStart+n*day)
	}
	for name, conditions := range map[string][]Condition{
		"all":         nil,
		"by version":  {where("processDefinitionVersion", Eq, 1)},
		"by state":    {where("state", Eq, "COMPLETED")},
		"by element":  {where("elementId", Eq, "end")},
		"by variable": {{Field: "variables", Name: "channel", Op: Eq, Values: []any{`"phone"`}}},
	} {
		b.Run(name, func(b *testing.B) { measureReport(b, v, "process-0", Query{Conditions: conditions}, o) })
	}
}

// BenchmarkAnalyticsOfOneProcess measures a report in which every section covers a million finished instances. For
// speed, it copies the rollups of 10,000 instances; a report reads no other rows of finished instances.
func BenchmarkAnalyticsOfOneProcess(b *testing.B) {
	dir, tables := b.TempDir(), projection.Tables()
	requireNoError(b, os.WriteFile(filepath.Join(dir, "made"), nil, 0o600))
	store := openMillion(b, dir)
	writeRecords(b, store, claimRecords(newClaims(10_205))...) // 2 % are active
	updateRollups(b, store)
	table := tables[slices.IndexFunc(tables, func(t *projection.TableSchema) bool { return t.Name == "analytics_rollup" })]
	requireNoError(b, store.LoadTable(b.Context(), table, func(yield func([]any, error) bool) {
		for row, err := range store.DumpTable(b.Context(), table) {
			requireNoError(b, err)
			for range 99 {
				if row[1] = row[1].(int64) + 100; !yield(row, nil) {
					return
				}
			}
		}
	}))
	requireNoError(b, store.Close())
	v := NewReader(openTemporaryHistory(b, dir), time.Minute).For(FullAccess())
	b.Run("report", func(b *testing.B) { measureReport(b, v, "claim", Query{}, claimDays(0, 32)) })
	b.Run("instances", func(b *testing.B) {
		measure(b, 5, func() (int64, error) {
			page, err := v.Statistics().AnalyzedInstances(b.Context(), "claim", Query{}, claimDays(0, 32),
				analytics.Selection{Element: "paid"}, nil)
			return page.Total, err
		})
	})
}
