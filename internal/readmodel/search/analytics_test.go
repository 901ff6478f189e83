package search

import (
	"database/sql"
	"errors"
	"math"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/readmodel/analytics"
	"github.com/tutti-io/tutti/internal/readmodel/projection"
)

func analyze(t *testing.T, v *View, q Query, o analytics.Options) *analytics.Report {
	t.Helper()
	report, err := v.Statistics().Analyze(t.Context(), "claim", q, o)
	requireNoError(t, err)
	return report
}

// expectSearchCounts compares the counts of a report with the totals of searches.
func expectSearchCounts(t *testing.T, v *View, q Query, o analytics.Options) {
	t.Helper()
	count := func(field string, r analytics.Range, more ...Condition) int64 {
		found, err := v.ProcessInstances(t.Context(), Query{Or: q.Or, Page: Page{CountOnly: true},
			Conditions: slices.Concat(q.Conditions, more, []Condition{where(field, Gte, r.From), where(field, Lt, r.To),
				where("processDefinitionId", Eq, "claim")})})
		requireNoError(t, err)
		return found.Total
	}
	r, period := analyze(t, v, q, o), o.Period()
	untilEnd, interval := analytics.Range{To: period.To}, r.Intervals[3]
	got := []int64{r.Started, r.Completed.Count, r.Canceled, r.Active, interval.Started, interval.Finished}
	want := []int64{count("startDate", period), count("endDate", period, where("state", Eq, "COMPLETED")),
		count("endDate", period, where("state", Eq, "TERMINATED")), count("startDate", untilEnd) - count("endDate", untilEnd),
		count("startDate", interval.Range), count("endDate", interval.Range)}
	if !slices.Equal(got, want) {
		t.Errorf("%+v: the report has %v, searches find %v", q, got, want)
	}
}

func expectPercentiles(t *testing.T, got *analytics.Durations, values []int64, factor float64) {
	t.Helper()
	slices.Sort(values)
	for _, percent := range []int64{50, 90} {
		want := factor * float64(values[int(percent)*len(values)/100])
		if p := got.Percentile(percent); got.Count != int64(len(values)) || math.Abs(float64(p)/want-1) > 0.02 {
			t.Errorf("p%d is %d of %d values, want %.0f of %d", percent, p, got.Count, want, len(values))
		}
	}
}

func TestAnalytics(t *testing.T) {
	claims, o := newClaims(2500), claimDays(1, 29)
	v := project(t, claimRecords(claims)...)
	updateRollups(t, v.reader.store)
	r := analyze(t, v, Query{}, o)
	durationsOf := func(matches func(claim) bool) (durations []int64) {
		for _, c := range claims {
			if c.EndedAt >= claimsStart+day && c.EndedAt < claimsStart+29*day && matches(c) {
				durations = append(durations, c.EndedAt-c.StartedAt)
			}
		}
		return durations
	}
	isCompleted := func(c claim) bool { return c.State == "COMPLETED" }

	t.Run("drivers", func(t *testing.T) {
		var got []string
		for _, outcome := range r.Outcomes {
			got = append(got, outcome.EndEvent+":"+outcome.Drivers[0].Name+"="+outcome.Drivers[0].Value)
		}
		expect(t, []string{`:region="south"`, "paid:approved=true", "rejected:approved=false"})(got, nil)
		if share := float64(r.Outcomes[0].Instances) / float64(r.Completed.Count); math.Abs(share-0.1) > 0.005 {
			t.Errorf("a share of %f counts as slow", share)
		}
	})
	t.Run("counts", func(t *testing.T) {
		south := Condition{Field: "variables", Name: "region", Op: Eq, Values: []any{`"south"`}}
		for _, c := range []Condition{south, where("processDefinitionVersion", Eq, 2), where("tenantId", Eq, "b"),
			where("processDefinitionKey", In, firstKey+1), where("state", In, "TERMINATED", "ACTIVE"),
			where("state", Neq, "COMPLETED"), where("startDate", Gt, claims[300].StartedAt),
			where("endDate", Lte, claims[900].EndedAt), where("elementId", Eq, "paid"),
			where("processDefinitionName", Exists, false), where("processDefinitionId", Eq, "other")} {
			expectSearchCounts(t, v, Query{Conditions: []Condition{c}}, o)
		}
		expectSearchCounts(t, v, Query{Or: [][]Condition{{south}, {where("tenantId", Eq, "b")}}}, o)
		open, err := v.Incidents(t.Context(), activeIncidents)
		expect(t, map[string]int64{"review": open.Total})(r.OpenIncidents, err)
	})
	t.Run("percentiles", func(t *testing.T) {
		completed := durationsOf(isCompleted)
		expectPercentiles(t, &r.Completed, completed, 1)
		expectPercentiles(t, &r.Elements["review"].Durations,
			durationsOf(func(c claim) bool { return c.State != "ACTIVE" }), 1)
		expectPercentiles(t, &r.Tasks["review"].Unassigned, completed, 0.25)
		expectPercentiles(t, &r.Assignees["ada"].Assigned, completed, 0.75)
		expectPercentiles(t, &r.Groups["south"].Assigned,
			durationsOf(func(c claim) bool { return isCompleted(c) && c.region == "south" }), 0.75)
		expect(t, int64(200))(r.Incidents[0].Resolved.Percentile(50), nil)
		exact, err := v.Statistics().ElementDurations(t.Context(), Query{})
		requireNoError(t, err)
		estimated, err := v.Statistics().estimateElementDurations(t.Context(), Query{})
		if err != nil || !slices.EqualFunc(exact, estimated, func(a, b ElementDuration) bool {
			return a.Completed == b.Completed && math.Abs(a.MedianMillis-b.MedianMillis) <= a.MedianMillis/100
		}) {
			t.Errorf("estimated %v, %v; want %v", estimated, err, exact)
		}
	})
	t.Run("instances behind numbers", func(t *testing.T) {
		type selection = analytics.Selection
		took := func(from, to int64) func(claim) bool {
			return func(c claim) bool {
				return isCompleted(c) && c.EndedAt-c.StartedAt >= from && c.EndedAt-c.StartedAt < to
			}
		}
		south := slices.IndexFunc(r.Values, func(v analytics.VariableValue) bool { return v.Value == `"south"` })
		endsRejected := func(c claim) bool { return isCompleted(c) && c.isRejected }
		for _, c := range []struct {
			number int64
			selection
			matches func(claim) bool
		}{
			{r.Canceled, selection{IsCanceled: true}, func(c claim) bool { return c.State == "TERMINATED" }},
			{r.WithinTarget, selection{IsCompleted: true, Duration: analytics.Range{To: o.Target + 1}}, took(0, o.Target+1)},
			{r.Values[south].Matches[0], selection{IsCompleted: true, Duration: analytics.Range{From: r.SlowFrom},
				Fact: "variable", ID: "region", Value: `"south"`}, took(r.SlowFrom, 9*day)},
			{r.Groups["south"].Overdue, selection{Fact: "group", ID: "south", IsOverdue: true}, took(day+1, 9*day)},
			{r.Variants[1].Completed.Count, selection{IsCompleted: true, Variant: r.Variants[1].ID}, endsRejected},
			{r.Flows["to-rejected"], selection{Flow: "to-rejected"}, endsRejected},
			{r.Elements["rejected"].Executions, selection{Element: "rejected"}, endsRejected},
			{r.WithIncident, selection{Fact: "incident"}, func(c claim) bool { return c.hadIncident }},
			{r.WithoutUserTask, selection{WithoutUserTask: true}, func(claim) bool { return false }},
			{r.Decisions["risk"].Rules[1].Hits, selection{Fact: "rule", ID: "risk", Index: 2},
				func(c claim) bool { return c.isRejected }},
		} {
			want := slices.Sorted(slices.Values(durationsOf(c.matches)))
			slices.Reverse(want)
			expect(t, int64(len(want)))(c.number, nil)
			var got []int64
			for after, isFull := (*analytics.Match)(nil), true; isFull; {
				page, err := v.Statistics().AnalyzedInstances(t.Context(), "claim", Query{}, o, c.selection, after)
				expect(t, c.number)(page.Total, err)
				for _, m := range page.Items {
					got, after = append(got, m.Duration), &m
				}
				isFull = len(page.Items) == analytics.DefaultPageSize
			}
			expect(t, want)(got, nil)
		}
	})
}

func TestAnalyticsAppliesPermissionsAndTenants(t *testing.T) {
	reader, o := project(t, claimRecords(newClaims(100))...).reader, claimDays(0, 40)
	v := reader.For(Access{Tenants: IDSet{Some: []string{"b"}},
		Permissions: map[Permission]IDSet{ReadProcessInstance: {Some: []string{"claim"}}}})
	r := analyze(t, v, Query{}, o)
	if r.Started != 2 || len(r.Tasks)+len(r.Groups)+len(r.Assignees)+len(r.Decisions) > 0 ||
		!r.Hidden["tasks"] || !r.Hidden["decisions"] {
		t.Errorf("got %+v", r)
	}
	for fact, want := range map[string]int64{"variable": 2, "task": 0, "group": 0, "assignee": 0, "decision": 0} {
		page, err := v.Statistics().AnalyzedInstances(t.Context(), "claim", Query{}, o, analytics.Selection{Fact: fact}, nil)
		expect(t, want)(page.Total, err)
	}
	if _, err := v.Statistics().Analyze(t.Context(), "other", Query{}, o); !errors.As(err, new(*ForbiddenError)) {
		t.Errorf("another process: %v", err)
	}
}

func TestRollupsFollowTheHistory(t *testing.T) {
	claims, o := newClaims(100), claimDays(0, 40)
	v := project(t, claimRecords(claims)...)
	store := v.reader.store
	check := func(evaluations int64) {
		t.Helper()
		for range 2 { // while the rollups are stale, and after their update
			for _, version := range []int{1, 2} {
				expectSearchCounts(t, v, withCondition(Query{}, "processDefinitionVersion", Eq, version), o)
			}
			var got int64
			for _, d := range analyze(t, v, Query{}, o).Decisions {
				got += d.Evaluations
			}
			expect(t, evaluations)(got, nil)
			updateRollups(t, store)
		}
		var stale int
		requireNoError(t, store.Readers().QueryRow("SELECT count(*) FROM stale_rollup").Scan(&stale))
		expect(t, 0)(stale, nil)
	}
	check(98)

	migrated := claims[7]
	migrated.Definition, migrated.State, migrated.EndedAt = claims[99].Definition, "COMPLETED", claimsStart+35*day
	writeRecords(t, store, append(migrated.records(),
		&record.Deletion{Of: record.KindProcessInstance, Key: migrated.Key, Rewrite: true})...)
	check(99)

	writeRecords(t, store, &record.Deletion{Of: record.KindProcessInstance, Key: claims[90].Key})
	check(98)

	writeRecords(t, store, &record.Deletion{Of: record.KindDecisionInstance, Key: claims[91].Key + 6})
	check(97)

	expired, err := store.DeleteExpired(t.Context(), claimsStart+20*day)
	expect(t, true)(expired > 50, err)
	check(97 - int64(expired))

	requireNoError(t, store.Purge(t.Context()))
	check(0)
}

func TestRollupsAfterUpgradeAndRebuild(t *testing.T) {
	requireSQLite(t)
	claims, o, options := newClaims(100), claimDays(0, 40), projection.Options{Dir: t.TempDir()}
	store, err := projection.Open(options)
	requireNoError(t, err)
	writeRecords(t, store, claimRecords(claims)...)
	requireNoError(t, store.Close())
	db, err := sql.Open("sqlite", filepath.Join(options.Dir, "read.db"))
	requireNoError(t, err)
	_, err = db.Exec("DROP TABLE analytics_rollup; DROP TABLE stale_rollup")
	requireNoError(t, errors.Join(err, db.Close()))

	store, err = projection.Open(options)
	requireNoError(t, err)
	defer store.Close()
	v := NewReader(store, time.Minute).For(FullAccess())
	updateRollups(t, store)
	expect(t, int64(96))(analyze(t, v, Query{}, o).Completed.Count, nil)

	_, err = store.Rebuild(t.Context(), []projection.Partition{{Number: 1, Position: 1, LastKey: claims[5].Key - 1,
		EmitState: func(func([]record.Record) error) error { return nil }}})
	expect(t, int64(5))(analyze(t, v, Query{}, o).Completed.Count, err)
}

func TestAnalyticsLimitsTheKeysOfAFilter(t *testing.T) {
	claims, o := newClaims(100), claimDays(5, 10)
	v, period := project(t, claimRecords(claims)...), o.Period()
	var want []int64
	for _, c := range claims {
		if c.EndedAt >= period.From && c.StartedAt < period.To {
			want = append(want, c.Key)
		}
	}
	requireNoError(t, v.Statistics().scanInstances(t.Context(), Query{}, func(s instanceScan) error {
		expect(t, want)(s.finishedKeys(period, len(want)))
		if _, err := s.finishedKeys(period, len(want)-1); !errors.As(err, new(*FieldError)) {
			t.Errorf("above the limit: %v", err)
		}
		return nil
	}))
}
