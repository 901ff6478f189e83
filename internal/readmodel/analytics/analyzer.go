package analytics

import (
	"cmp"
	"maps"
	"slices"

	"github.com/tutti-io/tutti/internal/storage/codec"
)

const (
	maxEntries       = 10_000 // of variants, groups, assignees and cached paths
	reportedVariants = 20
)

// Analyzer adds up instances to a Report.
type Analyzer struct {
	options   Options
	report    Report
	paths     map[string]*pathTotal // by encoded path
	variants  map[string]*Variant
	incidents map[Label]*Incidents
	rules     map[Label]*Rule
	drivers   drivers

	activeAtStart int64
	lastInterval  int
}

// pathTotal counts the instances with one path, and points to the figures that they contribute to.
type pathTotal struct {
	Path
	instances int64
	elements  []*Element // by step
	endEvents []int      // numbers from drivers.endEvents
	variant   *Variant   // nil if there are too many
}

// factTotal points to the figure that the facts with one label contribute to. At most one pointer is set.
type factTotal struct {
	isResolved bool
	value      *valueTotal
	tasks      *TaskTimes
	incidents  *Incidents
	count      *int64
}

// NewAnalyzer returns an analyzer for options with valid bounds.
func NewAnalyzer(o Options) *Analyzer {
	a := &Analyzer{
		options: o, paths: map[string]*pathTotal{}, variants: map[string]*Variant{},
		incidents: map[Label]*Incidents{}, rules: map[Label]*Rule{}, drivers: newDrivers(),
		report: Report{
			OpenIncidents: map[string]int64{}, Elements: map[string]*Element{}, Flows: map[string]int64{},
			Tasks: map[string]*TaskTimes{}, Groups: map[string]*TaskTimes{}, Assignees: map[string]*TaskTimes{},
			Decisions: map[string]*Decision{}, Truncated: map[string]bool{},
			Hidden: map[string]bool{"tasks": !o.ShowTasks, "assignees": !o.ShowAssignees},
		},
	}
	for n, to := range o.Bounds[1:] {
		a.report.Intervals = append(a.report.Intervals, Interval{Range: Range{o.Bounds[n], to}})
	}
	return a
}

// intervalAt returns the interval that contains a time, or nil.
func (a *Analyzer) intervalAt(at int64) *Interval {
	if !a.report.Intervals[a.lastInterval].contains(at) {
		if !a.options.Period().contains(at) {
			return nil
		}
		a.lastInterval = intervalOf(a.options.Bounds, at)
	}
	return &a.report.Intervals[a.lastInterval]
}

// AddActive adds an instance that has not finished.
func (a *Analyzer) AddActive(startedAt int64) {
	a.report.Ages.add(a.options.Now - startedAt)
	a.addStart(startedAt)
}

func (a *Analyzer) addStart(at int64) {
	if interval := a.intervalAt(at); interval != nil {
		interval.Started++
	} else if at < a.options.Bounds[0] {
		a.activeAtStart++
	}
}

// Add adds the matching instances of a rollup.
func (a *Analyzer) Add(r *Rollup, matches func(*Instance) bool) error {
	if len(a.paths) > maxEntries {
		a.flushPaths()
	}
	a.drivers.drop(r.droppedVariables...)
	defer a.drivers.limitMemory()
	paths, facts := make([]*pathTotal, len(r.paths)), make([]factTotal, len(r.labels))
	return r.each(func(i *Instance) (err error) {
		if !matches(i) {
			return nil
		}
		a.addStart(i.StartedAt)
		interval := a.intervalAt(i.EndedAt)
		if interval == nil {
			if i.EndedAt < a.options.Bounds[0] {
				a.activeAtStart--
			}
			return nil
		}
		if interval.Finished++; !i.IsCanceled {
			a.report.Histogram.add(i.Duration())
		}
		if !a.options.Duration.contains(i.Duration()) {
			return nil
		}
		if paths[i.path] == nil {
			if paths[i.path], err = a.resolvePath(r.paths[i.path]); err != nil {
				return err
			}
		}
		path := paths[i.path]
		if i.IsCanceled {
			a.report.Canceled++
		} else {
			a.addCompleted(i.Duration(), path, interval)
		}
		a.addFacts(i, path, r.labels, facts)
		return path.add(i.durations, a.options.OmitTerminatedDurations)
	})
}

func (a *Analyzer) addCompleted(duration int64, path *pathTotal, interval *Interval) {
	a.report.Completed.Add(duration)
	interval.Completed.Add(duration)
	a.drivers.all.add(path.endEvents)
	if path.variant != nil {
		path.variant.Completed.Add(duration)
	}
	if duration <= a.options.Target {
		a.report.WithinTarget++
	}
	if !path.hasUserTask {
		a.report.WithoutUserTask++
	}
}

func (p *pathTotal) add(durations []int64, omitTerminated bool) error {
	p.instances++
	for n, element := range p.elements {
		count := p.steps[n].executions
		if uint64(count) > uint64(len(durations)) {
			return errCorrupt
		}
		for _, d := range durations[:count] {
			if d >= 0 {
				element.Durations.Add(d)
				continue
			}
			element.Terminated++
			if !omitTerminated {
				element.Durations.Add(^d)
			}
		}
		durations = durations[count:]
	}
	return nil
}

func (a *Analyzer) addFacts(i *Instance, path *pathTotal, labels []Label, totals []factTotal) {
	var task Fact
	hasIncident := false
	for n := range i.Facts {
		f := &i.Facts[n]
		total := &totals[f.Label]
		if !total.isResolved {
			*total = a.resolveLabel(labels[f.Label])
			total.isResolved = true
		}
		switch {
		case total.value != nil && !i.IsCanceled:
			total.value.completed.Add(i.Duration())
			total.value.endEvents.add(path.endEvents)
		case total.tasks != nil:
			if labels[f.Label].Kind == TaskFact {
				task = *f
			}
			total.tasks.add(&task)
		case total.incidents != nil:
			hasIncident = true
			total.incidents.Count++
			total.incidents.Resolved.Add(f.Values[0])
		case total.count != nil:
			*total.count++
		}
	}
	if hasIncident {
		a.report.WithIncident++
	}
}

// entry returns the value for a key, which it adds if necessary.
func entry[K comparable, V any](m map[K]*V, key K) *V {
	if m[key] == nil {
		m[key] = new(V)
	}
	return m[key]
}

// boundedEntry is like entry, but marks a part of the report as truncated and returns nil if the map is full.
func boundedEntry[V any](r *Report, part string, m map[string]*V, key string) *V {
	if len(m) >= maxEntries && m[key] == nil {
		r.Truncated[part] = true
		return nil
	}
	return entry(m, key)
}

func (a *Analyzer) resolveLabel(l Label) (total factTotal) {
	r := &a.report
	if !a.options.isVisible(l) {
		if l.Kind == EvaluationFact {
			r.Hidden["decisions"] = true
		}
		return total
	}
	switch l.Kind {
	case VariableFact:
		total.value = a.drivers.valueTotal(l.ID, l.Value)
	case TaskFact:
		total.tasks = entry(r.Tasks, l.ID)
	case GroupFact:
		total.tasks = boundedEntry(r, "groups", r.Groups, l.ID)
	case AssigneeFact:
		total.tasks = boundedEntry(r, "assignees", r.Assignees, l.ID)
	case IncidentFact:
		total.incidents = entry(a.incidents, l)
		total.incidents.ElementID, total.incidents.ErrorType = l.ID, l.Value
	case EvaluationFact:
		decision := entry(r.Decisions, l.ID)
		decision.Name, total.count = l.Value, &decision.Evaluations
	case RuleFact:
		if a.rules[l] == nil {
			a.rules[l] = &Rule{ID: l.Value, Index: l.Index}
			decision := entry(r.Decisions, l.ID)
			decision.Rules = append(decision.Rules, a.rules[l])
		}
		total.count = &a.rules[l].Hits
	}
	return total
}

func (a *Analyzer) resolvePath(encoded []byte) (*pathTotal, error) {
	if p := a.paths[string(encoded)]; p != nil {
		return p, nil
	}
	p := new(pathTotal)
	if err := codec.Decode(encoded, &p.Path); err != nil {
		return nil, err
	}
	endEvents := []string{}
	for _, s := range p.steps {
		if p.elements = append(p.elements, a.Element(s.elementID)); s.isEnd {
			endEvents = append(endEvents, s.elementID)
			p.endEvents = append(p.endEvents, a.drivers.endEvents.number(s.elementID))
		}
	}
	id, flows := p.Path.variant()
	p.variant = boundedEntry(&a.report, "variants", a.variants, id)
	if v := p.variant; v != nil && len(v.EndEvents) <= len(endEvents) {
		v.ID, v.Flows, v.EndEvents = id, flows, endEvents
	}
	a.paths[string(encoded)] = p
	return p, nil
}

// Element returns the figures of an element, which it adds to the report if necessary.
func (a *Analyzer) Element(id string) *Element { return entry(a.report.Elements, id) }

// flushPaths moves the counts of the cached paths into the report.
func (a *Analyzer) flushPaths() {
	for _, p := range a.paths {
		for n, s := range p.steps {
			p.elements[n].Executions += p.instances * s.executions
			p.elements[n].Repeats += p.instances * s.repeats
		}
		for _, f := range p.flows {
			a.report.Flows[f.id] += p.instances * f.count
		}
	}
	clear(a.paths)
}

// Report completes and returns the report. The analyzer cannot be used afterwards.
func (a *Analyzer) Report() *Report {
	a.flushPaths()
	r, active := &a.report, a.activeAtStart
	for n := range r.Intervals {
		interval := &r.Intervals[n]
		active += interval.Started - interval.Finished
		interval.Active = max(0, active) // an instance can end before it starts if the clock is set back
		r.Started, r.Active = r.Started+interval.Started, interval.Active
	}
	maps.DeleteFunc(a.variants, func(_ string, v *Variant) bool { return v.Completed.Count == 0 })
	r.VariantCount = len(a.variants)
	r.Variants = sortedValues(a.variants, func(a, b *Variant) int {
		return cmp.Or(cmp.Compare(b.Completed.Count, a.Completed.Count), cmp.Compare(a.ID, b.ID))
	})[:min(r.VariantCount, reportedVariants)]
	r.Incidents = sortedValues(a.incidents, func(a, b *Incidents) int {
		return cmp.Or(cmp.Compare(b.Count, a.Count), cmp.Compare(a.ElementID, b.ElementID),
			cmp.Compare(a.ErrorType, b.ErrorType))
	})
	for _, d := range r.Decisions {
		slices.SortFunc(d.Rules, func(a, b *Rule) int {
			return cmp.Or(cmp.Compare(a.Index, b.Index), cmp.Compare(a.ID, b.ID))
		})
	}
	a.drivers.report(r)
	return r
}

// sortedValues never returns nil, which would be null in JSON.
func sortedValues[K comparable, V any](m map[K]V, compare func(a, b V) int) []V {
	return append([]V{}, slices.SortedFunc(maps.Values(m), compare)...)
}
