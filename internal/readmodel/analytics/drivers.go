package analytics

import (
	"cmp"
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
	Name      string     `json:"name"`
	Value     string     `json:"value"`     // JSON
	Completed *Durations `json:"completed"` // all instances with the value
	Matches   int64      `json:"matches"`   // those with the outcome
	score     float64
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

// report sets the outcomes: first the slowest instances, then the end events by ID.
func (d *drivers) report(r *Report) {
	r.SlowFrom, r.Truncated["variables"] = r.Completed.slowestTenth(), d.isTruncated
	add := func(endEvent string, instances int64, countMatches func(*valueTotal) int64) {
		r.Outcomes = append(r.Outcomes, Outcome{endEvent, instances, d.rank(instances, r.Completed.Count, countMatches)})
	}
	add("", r.Completed.countFrom(r.SlowFrom), func(v *valueTotal) int64 { return v.completed.countFrom(r.SlowFrom) })
	for _, id := range slices.Sorted(slices.Values(d.endEvents.values)) {
		n := d.endEvents.number(id)
		add(id, d.all.of(n), func(v *valueTotal) int64 { return v.endEvents.of(n) })
	}
}

// rank orders values by the two-proportion z-test between the instances with and without the value. Unlike the ratio
// of the proportions, it does not favor rare values.
func (d *drivers) rank(withOutcome, all int64, countMatches func(*valueTotal) int64) []Driver {
	ranked, share := []Driver{}, float64(withOutcome)/float64(all)
	for name, values := range d.variables {
		for value, total := range values {
			with, without := float64(total.completed.Count), float64(all-total.completed.Count)
			if with < minInstances || without == 0 {
				continue
			}
			matches := countMatches(total)
			difference := float64(matches)/with - float64(withOutcome-matches)/without
			if score := difference / math.Sqrt(share*(1-share)*(1/with+1/without)); score >= minScore {
				ranked = append(ranked, Driver{name, value, &total.completed, matches, score})
			}
		}
	}
	slices.SortFunc(ranked, func(a, b Driver) int {
		return cmp.Or(cmp.Compare(b.score, a.score), cmp.Compare(a.Name, b.Name), cmp.Compare(a.Value, b.Value))
	})
	return ranked[:min(len(ranked), reportedDrivers)]
}
