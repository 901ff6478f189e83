//go:build integration

package projection_test

import (
	"errors"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/postgres/readmodel/readmodeltest"
	"github.com/tutti-io/tutti/internal/readmodel/projection"
	"testing"
)

func init() {
	if readmodeltest.IsSelected() {
		projection.OpenPostgres = readmodeltest.Open
	}
}

// BenchmarkPostgres measures the database's CPU time for instances of seven rows, with 200 instances per transaction.
// The cases are those of BenchmarkProject.
func BenchmarkPostgres(b *testing.B) {
	for name, distance := range map[string]int64{"together": 0, "apart": 1000} {
		b.Run(name, func(b *testing.B) {
			url := readmodeltest.URL(b)
			s, err := projection.Open(projection.Options{Backend: readmodeltest.Backend(b, url)})
			if err != nil {
				b.Fatal(err)
			}
			defer s.Close()
			if _, err := s.Acquire(b.Context(), 1); err != nil {
				b.Fatal(err)
			}
			cpu := readmodeltest.ServerCPU(b, url)
			before := cpu()
			var records []record.Record
			for i := int64(1); b.Loop(); i++ {
				created, _ := projection.OneTaskInstance(1<<51 + 20*(i+distance))
				_, completed := projection.OneTaskInstance(1<<51 + 20*i)
				if records = append(append(records, created...), completed...); i%200 == 0 {
					batch := projection.Batch{Partition: 1, Position: i / 200, Records: records}
					if err := errors.Join(s.Feed(batch), s.Wait(b.Context(), 1, batch.Position)); err != nil {
						b.Fatal(err)
					}
					records = nil
				}
			}
			written := cpu()
			removed, err := s.DeleteExpired(b.Context(), 1<<60)
			if err != nil {
				b.Fatal(err)
			}
			b.ReportMetric((written-before).Seconds()*1000/float64(b.N), "db-ms/PI")
			b.ReportMetric((cpu()-written).Seconds()*1000/float64(removed), "db-ms/deletion")
		})
	}
}
