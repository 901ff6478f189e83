package analytics

import (
	"cmp"
	"maps"
	"math"
	"slices"
)

// MaxValueLength is the size of the JSON in bytes up to which a variable's value can be a driver.
const MaxValueLength = 100

const (
	maxDistinctValues = 50 // a variable with more is an ID or a measurement, not a category
	maxVariables      = 200
	maxDriverBytes    = 32 << 20 // of durations; 200 variables with 50 histograms each would need over 500 MB
	minInstances      = 30       // that have a value
	minScore          = 3        // standard deviations, which chance exceeds for about one value in 700
	reportedDrivers   = 10
)

// Outcome is a subset of the completed instances, with the variable values that are over-represented in it.
type Outcome struct {
	EndEvent  string   `json:"endEvent"` // empty for the slowest 10 %
	Instances int64    `json:"instances"`
	Drivers   []Driver `json:"drivers"` // strongest first
}

// Driver is a variable value that makes an outcome more likely.
type Driver struct {
	Name  string `json:"name"`
	Value string `json:"value"` // JSON
	score float64
}

// VariableValue summarizes the completed instances with one value. A report has all values, not only its drivers, so
// that it can be compared with the drivers of another report.
type VariableValue struct {
	Name      string     `json:"name"`
	Value     string     `json:"value"` // JSON
	Completed *Durations `json:"completed"`
	Matches   []int64    `json:"matches"` // instance counts, in the order of Report.Outcomes
}

// endEventCounts counts instances by the number of an end event that they reached.
type endEventCounts []int64

func (c *endEventCounts) add(numbers []int) {
	for _, n := range numbers {
		for len(*c) <= n {
			*c = append(*c, 0)
		}
		(*c)[n]++
	}
}

func (c *endEventCounts) of(number int) int64 {
	if number < len(*c) {
		return (*c)[number]
	}
	return 0
}

// valueTotal summarizes the completed instances in which a variable has one value.
type valueTotal struct {
	completed Durations
	endEvents endEventCounts
}

// drivers collects the outcomes by variable value.
type drivers struct {
	variables   map[string]map[string]*valueTotal // by name and value
	isDropped   map[string]bool
	isTruncated bool
	endEvents   numbering[string]
	all         endEventCounts
}

func newDrivers() drivers {
	return drivers{variables: map[string]map[string]*valueTotal{}, isDropped: map[string]bool{}}
}

// drop excludes variables that have too many distinct values.
func (d *drivers) drop(names ...string) {
	for _, name := range names {
		d.isDropped[name] = true
		delete(d.variables, name)
	}
}

// limitMemory drops the variables that use the most memory until the rest fit into maxDriverBytes. The figures of the
// remaining variables stay complete.
func (d *drivers) limitMemory() {
	for {
		total, largestSize, largest := 0, 0, ""
		for name, values := range d.variables {
			size := 0
			for _, value := range values {
				size += value.completed.byteSize()
			}
			if total += size; size > largestSize || size == largestSize && name > largest {
				largestSize, largest = size, name
			}
		}
		if total <= maxDriverBytes {
			return
		}
		d.drop(largest)
		d.isTruncated = true
	}
}

// valueTotal returns nil if the variable cannot be a driver.
func (d *drivers) valueTotal(name, value string) *valueTotal {
	if d.isDropped[name] {
		return nil
	}
	if d.variables[name] == nil {
		// Once a variable was skipped, adding it later would give incomplete counts.
		if d.isTruncated = d.isTruncated || len(d.variables) == maxVariables; d.isTruncated {
			return nil
		}
		d.variables[name] = map[string]*valueTotal{}
	}
	total := entry(d.variables[name], value)
	if len(d.variables[name]) > maxDistinctValues {
		d.drop(name)
		return nil
	}
	return total
}

// report sets the values and the outcomes: first the slowest instances, then the end events by ID.
func (d *drivers) report(r *Report) {
	r.SlowFrom, r.Truncated["variables"] = r.Completed.slowestTenth(), d.isTruncated
	endEvents := slices.Sorted(slices.Values(d.endEvents.values))
	countOutcomes := func(completed *Durations, counts endEventCounts) []int64 {
		matches := []int64{completed.countFrom(r.SlowFrom)}
		for _, id := range endEvents {
			matches = append(matches, counts.of(d.endEvents.number(id)))
		}
		return matches
	}
	r.Values = []VariableValue{}
	for _, name := range slices.Sorted(maps.Keys(d.variables)) {
		for _, value := range slices.Sorted(maps.Keys(d.variables[name])) {
			v := d.variables[name][value]
			r.Values = append(r.Values, VariableValue{name, value, &v.completed, countOutcomes(&v.completed, v.endEvents)})
		}
	}
	instances := countOutcomes(&r.Completed, d.all)
	for n, id := range slices.Concat([]string{""}, endEvents) {
		r.Outcomes = append(r.Outcomes, Outcome{id, instances[n], rank(r.Values, n, instances[n], r.Completed.Count)})
	}
}

// rank orders values by the two-proportion z-test between the instances with and without the value. Unlike the ratio
// of the proportions, it does not favor rare values.
func rank(values []VariableValue, outcome int, withOutcome, all int64) []Driver {
	ranked, share := []Driver{}, float64(withOutcome)/float64(all)
	for _, v := range values {
		with, without := float64(v.Completed.Count), float64(all-v.Completed.Count)
		if with < minInstances || without == 0 {
			continue
		}
		difference := float64(v.Matches[outcome])/with - float64(withOutcome-v.Matches[outcome])/without
		if score := difference / math.Sqrt(share*(1-share)*(1/with+1/without)); score >= minScore {
			ranked = append(ranked, Driver{v.Name, v.Value, score})
		}
	}
	slices.SortStableFunc(ranked, func(a, b Driver) int { return cmp.Compare(b.score, a.score) })
	return ranked[:min(len(ranked), reportedDrivers)]
}
