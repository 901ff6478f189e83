package analytics

import (
	"cmp"
	"fmt"
	"slices"
)

// Selection describes the finished instances behind a number of a Report. Empty fields match all instances.
type Selection struct {
	IsCompleted     bool   `json:"completed"`
	IsCanceled      bool   `json:"canceled"`
	Duration        Range  `json:"duration"`
	WithoutUserTask bool   `json:"withoutUserTask"`
	Variant         string `json:"variant"`
	Flow            string `json:"flow"`
	Element         string `json:"element"`
	IsRepeated      bool   `json:"repeated"` // refers to Element

	// Fact requires a fact of a kind in factKinds. The other fields refer to it.
	Fact      string `json:"fact"`
	ID        string `json:"id"`
	Value     string `json:"value"`
	Index     int32  `json:"index"`
	IsOverdue bool   `json:"overdue"`
}

var factKinds = [factKindCount]string{VariableFact: "variable", TaskFact: "task", GroupFact: "group",
	AssigneeFact: "assignee", IncidentFact: "incident", EvaluationFact: "decision", RuleFact: "rule"}

// The default and the limit of Options.PageSize. Each page reads all rollups, so an export needs large pages.
const (
	DefaultPageSize = 100
	MaxPageSize     = 50_000
)

// Match is a selected instance, and a position in the order from slowest to fastest.
type Match struct {
	Key      int64 `json:"key,string"`
	Duration int64 `json:"duration"`
}

func compareMatches(a, b Match) int {
	return cmp.Or(cmp.Compare(b.Duration, a.Duration), cmp.Compare(a.Key, b.Key))
}

// Page is a part of the selected instances, slowest first.
type Page struct {
	Items []Match `json:"items"`
	Total int64   `json:"total"`
}

// Finder collects one Page.
type Finder struct {
	options   Options
	selection Selection
	after     *Match
	page      Page
	last      *Match // the end of the page, once it has been full
}

// NewFinder returns a finder for the page that follows after, or for the first page if that is nil.
func NewFinder(o Options, s Selection, after *Match) (*Finder, error) {
	if s.Fact != "" && !slices.Contains(factKinds[:], s.Fact) {
		return nil, fmt.Errorf("has the fact %q, but expected one of %v", s.Fact, factKinds)
	}
	if err := s.Duration.validate(); err != nil {
		return nil, err
	}
	o.PageSize = cmp.Or(o.PageSize, DefaultPageSize)
	return &Finder{options: o, selection: s, after: after, page: Page{Items: []Match{}}}, nil
}

// Add adds the matching instances of a rollup that are selected.
func (f *Finder) Add(r *Rollup, matches func(*Instance) bool) error {
	s, o := &f.selection, &f.options
	hasPath, err := r.hasPath(s.matchesPath)
	if err != nil {
		return err
	}
	labels := make([]bool, len(r.labels))
	for n, l := range r.labels {
		labels[n] = factKinds[l.Kind] == s.Fact && cmp.Or(s.ID, l.ID) == l.ID && cmp.Or(s.Value, l.Value) == l.Value &&
			s.Index == l.Index && o.isVisible(l)
	}
	hasFact := func(facts []Fact) bool {
		isOverdue := false
		return slices.ContainsFunc(facts, func(fact Fact) bool {
			if r.labels[fact.Label].Kind == TaskFact {
				isOverdue = o.ShowTasks && fact.Values[2] == 1
			}
			return labels[fact.Label] && (isOverdue || !s.IsOverdue)
		})
	}
	return r.each(func(i *Instance) error {
		hasState := i.IsCanceled && !s.IsCompleted || !i.IsCanceled && !s.IsCanceled
		if hasPath(i) && hasState && o.Period().contains(i.EndedAt) &&
			o.Duration.contains(i.Duration()) && s.Duration.contains(i.Duration()) &&
			(s.Fact == "" || hasFact(i.Facts)) && matches(i) {
			f.add(Match{i.Key, i.Duration()})
		}
		return nil
	})
}

func (s *Selection) matchesPath(p *Path) bool {
	variant, flows := p.variant()
	isSelected := func(e step) bool { return e.elementID == s.Element && (e.repeats > 0 || !s.IsRepeated) }
	return cmp.Or(s.Variant, variant) == variant && (s.Flow == "" || slices.Contains(flows, s.Flow)) &&
		(s.Element == "" || slices.ContainsFunc(p.steps, isSelected)) && (!s.WithoutUserTask || !p.hasUserTask)
}

func (f *Finder) add(m Match) {
	f.page.Total++
	if f.after != nil && compareMatches(m, *f.after) <= 0 || f.last != nil && compareMatches(m, *f.last) > 0 {
		return
	}
	if f.page.Items = append(f.page.Items, m); len(f.page.Items) == 2*f.options.PageSize {
		last := f.Page().Items[f.options.PageSize-1]
		f.last = &last
	}
}

// Page returns the page for the instances that were added so far.
func (f *Finder) Page() Page {
	slices.SortFunc(f.page.Items, compareMatches)
	f.page.Items = f.page.Items[:min(len(f.page.Items), f.options.PageSize)]
	return f.page
}
