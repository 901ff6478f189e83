package analytics

import (
	"encoding/json"
	"fmt"
	"slices"
	"testing"

	"github.com/tutti-io/tutti/internal/storage/codec"
)

// encodeRollup returns a rollup in which instance n, starting at 1, takes n seconds.
func encodeRollup(count int64, fill func(b *Builder, key int64)) []byte {
	var instances []Instance
	for n := range count {
		instances = append(instances, Instance{Key: n + 1, EndedAt: (n + 1) * second})
	}
	b, keys, _ := NewBuilder(instances, new(Rollup))
	for _, key := range keys {
		fill(b, key)
	}
	return codec.Encode(b.Build())
}

func analyze(data []byte, duration Range) (*Report, error) {
	a := NewAnalyzer(Options{Bounds: []int64{0, day}, Duration: duration})
	r, err := Decode(data)
	if err == nil {
		err = a.Add(r, func(*Instance) bool { return true })
	}
	return a.Report(), err
}

func expectJSON(t *testing.T, want string, values ...any) {
	t.Helper()
	if got, err := json.Marshal(values); err != nil || string(got) != want {
		t.Errorf("got  %s, %v\nwant %s", got, err, want)
	}
}

func TestLoopsAreReworkAndNeitherOrderNorIterationsSplitVariants(t *testing.T) {
	a, b := Execution{ElementID: "a", Flows: "x"}, Execution{ElementID: "b", Flows: "y z"}
	body := Execution{ElementID: "m", Type: multiInstanceBody, Duration: 99}
	iteration := func(scope int64) Execution { return Execution{ElementID: "m", Scope: scope, Duration: 5} }
	runs := [][]Execution{
		{a, b, body, iteration(1), iteration(1), iteration(1)},
		{b, a, a, a, body, iteration(1), body, iteration(2)},
		{a},
	}
	r, err := analyze(encodeRollup(3, func(b *Builder, key int64) { b.SetExecutions(key, runs[key-1]) }), Range{})
	expectJSON(t, `[null,2,["x","y","z"],{"x":5,"y":2,"z":2},2,`+
		`{"executions":5,"repeats":1,"terminated":0,"durations":{"count":5,"p50":5,"p90":5,"total":25}}]`,
		err, r.VariantCount, r.Variants[0].Flows, r.Flows, r.Elements["a"].Repeats, r.Elements["m"])
}

func TestDurationRangeKeepsVolumeAndHistogram(t *testing.T) {
	r, err := analyze(encodeRollup(4, func(*Builder, int64) {}), Range{2000, 4000})
	expectJSON(t, `[null,4,{"count":2,"p50":2000,"p90":3000,"total":5000},[{"from":1000,"to":2000,"count":1},`+
		`{"from":2000,"to":4000,"count":2},{"from":4000,"to":8000,"count":1}]]`, err, r.Started, &r.Completed, &r.Histogram)
}

func TestElementTimesIncludeTerminatedExecutions(t *testing.T) {
	millis := []int64{1000, 8000, 8000, 0}
	r, err := analyze(encodeRollup(4, func(b *Builder, key int64) {
		b.SetExecutions(key, []Execution{{ElementID: "approve", Duration: millis[key-1], IsTerminated: key > 1}})
	}), Range{})
	expectJSON(t, `[null,{"executions":4,"repeats":0,"terminated":3,`+
		`"durations":{"count":4,"p50":1000,"p90":8000,"total":17000}}]`, err, r.Elements["approve"])
}

func TestDriversNeedThirtyInstancesAndAtMostFiftyValues(t *testing.T) {
	r, err := analyze(encodeRollup(300, func(b *Builder, key int64) {
		for name, value := range map[string]any{
			"30 instances": key > 270, "29 instances": key > 271, "unrelated": key % 2,
			"50 values": min(max(key, 222), 271), "51 values": min(max(key, 221), 271),
		} {
			b.AddFact(key, Label{ID: name, Value: fmt.Sprint(value)})
		}
	}), Range{})
	var names []string
	for _, d := range r.Outcomes[0].Drivers {
		names = append(names, d.Name)
	}
	expectJSON(t, `[null,271000,["30 instances","50 values"]]`, err, r.SlowFrom, names)
}

func TestValuesThatAreNotDriversAreReportedForComparison(t *testing.T) {
	r, err := analyze(encodeRollup(10, func(b *Builder, key int64) {
		b.SetExecutions(key, []Execution{{ElementID: []string{"even", "odd"}[key%2], Type: "END_EVENT"}})
		b.AddFact(key, Label{ID: "late", Value: fmt.Sprint(key > 7)})
	}), Range{})
	expectJSON(t, `[null,[],[0,3,4],{"name":"late","value":"true",`+
		`"completed":{"count":3,"p50":9000,"p90":10000,"total":27000},"matches":[1,2,1]}]`,
		err, r.Outcomes[0].Drivers, r.Values[0].Matches, r.Values[1])
}

func TestSlowestTenthKeepsEqualDurationsTogether(t *testing.T) {
	for _, slow := range []int{1, 50, 500, 999} {
		var d Durations
		for _, millis := range slices.Concat(slices.Repeat([]int64{9}, slow), slices.Repeat([]int64{1}, 1000-slow)) {
			d.Add(millis)
		}
		expectJSON(t, "[9]", d.slowestTenth())
	}
}

func TestCorruptRollupsDoNotPanic(t *testing.T) {
	data := encodeRollup(2, func(b *Builder, key int64) {
		b.SetExecutions(key, []Execution{{ElementID: "a", Flows: "x"}})
		b.AddFact(key, Label{Kind: IncidentFact}, 1)
	})
	for at := range data {
		for _, value := range []byte{0, 1, 6, 0x7e, 0xff} {
			_, _ = analyze(slices.Replace(slices.Clone(data), at, at+1, value), Range{})
		}
	}
	if _, err := analyze(data[:len(data)-1], Range{}); err == nil {
		t.Error("a truncated rollup was accepted")
	}
}

func TestDriversDropTheLargestVariablesAtTheMemoryLimit(t *testing.T) {
	const variables, rollups = 20, 101 // each value gets 2,020 durations, and therefore a histogram
	rollup, _ := Decode(encodeRollup(1000, func(b *Builder, key int64) {
		b.AddFact(key, Label{ID: "slow", Value: fmt.Sprint(key > 900)})
		for n := range variables {
			b.AddFact(key, Label{ID: fmt.Sprint(n), Value: fmt.Sprint(key % maxDistinctValues)})
		}
	}))
	a := NewAnalyzer(Options{Bounds: []int64{0, day}})
	for range rollups {
		expectJSON(t, "[null]", a.Add(rollup, func(*Instance) bool { return true }))
	}
	perValue, kept := a.drivers.variables["0"]["0"].completed.byteSize(), len(a.drivers.variables)-1
	t.Logf("a value uses %d bytes", perValue)
	if kept*maxDistinctValues*perValue > maxDriverBytes {
		t.Errorf("%d variables were kept", kept)
	}
	r := a.Report()
	first, slowIsTrue := r.Outcomes[0].Drivers[0], r.Values[len(r.Values)-1]
	expectJSON(t, `[true,"slow",10100]`, r.Truncated["variables"], first.Name, slowIsTrue.Completed.Count)
}
