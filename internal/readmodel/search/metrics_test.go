package search

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/readmodel/projection"
)

const (
	minute = int64(60_000)
	day    = 24 * 60 * minute
)

// metricsStore is a read model that contains only metrics.
type metricsStore struct {
	*projection.Store
	t        *testing.T
	dir      string
	position int64
}

func openMetrics(t *testing.T) *metricsStore {
	s := &metricsStore{t: t, dir: t.TempDir()}
	s.reopen()
	t.Cleanup(func() {
		if err := s.Close(); err != nil {
			t.Error(err)
		}
	})
	return s
}

func (s *metricsStore) reopen() {
	s.t.Helper()
	if s.Store != nil {
		if err := s.Close(); err != nil {
			s.t.Fatal(err)
		}
	}
	var err error
	if s.Store, err = openStore(s.t, projection.Options{Dir: s.dir}); err != nil {
		s.t.Fatal(err)
	}
}

// feedMetrics feeds metrics with a timestamp and waits until they are visible.
func (s *metricsStore) feedMetrics(at int64, jobs ...record.JobMetrics) {
	s.t.Helper()
	s.position++
	m := &record.Metrics{
		Key:   s.position,
		At:    at,
		Jobs:  jobs,
		Usage: []record.UsageMetrics{{TenantID: "a", ProcessInstances: 1}},
	}
	if err := s.Feed(projection.Batch{Partition: 1, Position: s.position, Records: []record.Record{m}}); err != nil {
		s.t.Fatal(err)
	}
	if err := s.Wait(s.t.Context(), 1, s.position); err != nil {
		s.t.Fatal(err)
	}
}

func (s *metricsStore) created(q JobMetricsQuery) (sum int64, incomplete bool) {
	s.t.Helper()
	found, incomplete, err := NewReader(s.Store, 0).For(FullAccess()).Statistics().JobMetrics(s.t.Context(), q)
	if err != nil {
		s.t.Fatal(err)
	}
	for _, m := range found {
		sum += m.Created.Count
	}
	return sum, incomplete
}

// Windows must be exact to the minute for two days, to the hour for two months, and then to the day, also after
// reopening the store.
func TestJobMetricsMatchRandomWindows(t *testing.T) {
	s := openMetrics(t)
	random := rand.New(rand.NewPCG(1, 2))
	const last = 100 * day
	var times []int64
	for at := int64(0); at <= last; at += random.Int64N(10 * 60 * minute) {
		times = append(times, at)
		s.feedMetrics(at, record.JobMetrics{TenantID: "a", Type: "work", Created: 1})
	}
	s.feedMetrics(last, record.JobMetrics{TenantID: "a", Type: "work", Created: 1})
	times = append(times, last)
	windows := 300
	if s.IsShared() {
		windows = 30 // the database does not affect how a window is divided
	}
	for _, round := range []string{"first", "reopened"} {
		for range windows {
			kept := []struct{ from, unit int64 }{
				{last - 2*day + 60*minute, minute},
				{last - 61*day, 60 * minute},
				{0, day},
			}[random.IntN(3)]
			from := (kept.from + random.Int64N(last-kept.from)) / kept.unit * kept.unit
			to := (from + random.Int64N(last+day-from)) / kept.unit * kept.unit
			want := int64(0)
			for _, at := range times {
				if from <= at && at < to {
					want++
				}
			}
			for _, q := range []JobMetricsQuery{
				{},
				{By: ByTime, Resolution: 7},
				{By: ByTime, Resolution: 120},
				{By: ByTime, Resolution: 3 * 24 * 60},
			} {
				q.Window = Window{from, to}
				if got, incomplete := s.created(q); got != want || incomplete {
					t.Fatalf("%s: %d created from minute %d to %d by %+v, want %d", round, got, from/minute, to/minute, q, want)
				}
			}
		}
		s.reopen()
	}
}

func TestTooManyJobTypesMarkMetricsIncomplete(t *testing.T) {
	s := openMetrics(t)
	all := make([]record.JobMetrics, projection.MaxMetricRows+7)
	for i := range all {
		all[i] = record.JobMetrics{TenantID: "a", Type: fmt.Sprint(i), Created: 1}
	}
	s.feedMetrics(day, all[:10]...)
	if got, incomplete := s.created(JobMetricsQuery{Window: Window{0, 2 * day}}); got != 10 || incomplete {
		t.Errorf("%d created, incomplete %v", got, incomplete)
	}
	s.feedMetrics(day, all[10:]...)
	if got, incomplete := s.created(JobMetricsQuery{Window: Window{0, 2 * day}}); got != projection.MaxMetricRows ||
		!incomplete {
		t.Errorf("%d created, incomplete %v", got, incomplete)
	}
	s.feedMetrics(2*day, all[len(all)-1])
	if got, incomplete := s.created(JobMetricsQuery{Window: Window{2 * day, 3 * day}}); got != 1 || incomplete {
		t.Errorf("%d created the next day, incomplete %v", got, incomplete)
	}
}

func TestUsageMetricsTotalCoversAllTenants(t *testing.T) {
	v := project(t, &record.Metrics{Key: 1, At: day, Usage: []record.UsageMetrics{
		{TenantID: "a", ProcessInstances: 1, DecisionInstances: 10, Assignees: []string{"ada", "bob"}},
		{TenantID: "b", ProcessInstances: 2, DecisionInstances: 20, Assignees: []string{"ada"}},
	}})
	total, tenants, err := v.Statistics().UsageMetrics(t.Context(), Window{0, 2 * day}, "")
	if want := (UsageMetrics{3, 30, 2}); err != nil || total != want {
		t.Errorf("total %+v, %v; want %+v", total, err, want)
	}
	if tenants["a"] != (UsageMetrics{1, 10, 2}) || tenants["b"] != (UsageMetrics{2, 20, 1}) {
		t.Errorf("by tenant: %+v", tenants)
	}
}

func TestSeveralIncompleteSlices(t *testing.T) {
	s := openMetrics(t)
	for _, at := range []int64{day, 2 * day} {
		s.feedMetrics(at, record.JobMetrics{TenantID: "a", Type: strings.Repeat("x", projection.MaxJobType+1), Created: 1})
	}
	if got, incomplete := s.created(JobMetricsQuery{Window: Window{0, 3 * day}}); got != 0 || !incomplete {
		t.Errorf("%d created, incomplete %v", got, incomplete)
	}
}
