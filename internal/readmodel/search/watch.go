package search

import (
	"context"
	"reflect"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/readmodel/projection"
)

// Watch sorts out of what changed what its caller may know of: the rows that a search would show them, and the tasks that it showed them until
// then. One goroutine uses it at a time.
type Watch struct {
	view *View
	sees map[place]bool // what was decided on so far
	mine map[int64]bool // open tasks that are seen as they name the caller: when they no longer do, that is news as well
}

// place is where rows of one kind belong.
type place struct {
	kind    record.Kind
	process int32
}

// maxMine bounds the tasks of one caller that are remembered. Of more, the caller does not hear when they no longer name them.
const maxMine = 1000

// rightsTo are those to the rows of each kind. What has a name in the place of a process, such as cluster variables, is only told to those who
// may see all of it: a change does not know the name.
var rightsTo = func() map[record.Kind]rights {
	of := map[record.Kind]rights{record.KindResource: byName(ReadResource), record.KindForm: byName(ReadResource)}
	toRowsOf(of, processDefinitions)
	toRowsOf(of, processInstances)
	toRowsOf(of, elementInstances)
	toRowsOf(of, variables)
	toRowsOf(of, jobs)
	toRowsOf(of, userTasks)
	toRowsOf(of, incidents)
	toRowsOf(of, messageSubscriptions)
	toRowsOf(of, correlations)
	toRowsOf(of, decisionDefinitions)
	toRowsOf(of, decisionRequirements)
	toRowsOf(of, decisionInstances)
	toRowsOf(of, audits)
	toRowsOf(of, clusterVariables)
	toRowsOf(of, batchOperations)
	toRowsOf(of, batchItems)
	return of
}()

func toRowsOf[T any](of map[record.Kind]rights, e *entity[T]) {
	of[any(new(T)).(record.Record).Kind()] = e.rights
}

// Watch begins to watch as the view's caller.
func (v *View) Watch(ctx context.Context) (*Watch, error) {
	w := &Watch{view: v, sees: map[place]bool{}, mine: map[int64]bool{}}
	named := v.access.naming()
	if len(named) == 0 {
		return w, nil
	}
	open := Condition{Field: "state", Op: Eq, Values: []any{"CREATED"}}
	found, err := v.UserTasks(ctx, Query{Conditions: []Condition{open}, Or: named, Page: Page{Limit: maxMine}})
	for _, t := range found.Items {
		w.mine[t.Key] = true
	}
	return w, err
}

// naming are the conditions by which user tasks name the caller, as far as that shows them.
func (a *Access) naming() (or [][]Condition) {
	add := func(counts bool, field string, names ...string) {
		if counts && len(names) > 0 && names[0] != "" {
			or = append(or, []Condition{{Field: field, Op: In, Values: listed(names)}})
		}
	}
	add(a.Own.Assignee, "assignee", a.User)
	add(a.Own.CandidateUsers, "candidateUser", a.User)
	add(a.Own.CandidateGroups, "candidateGroup", a.Groups...)
	return or
}

// IsFor tells whether another view shows the same as the one that is watched.
func (w *Watch) IsFor(v *View) bool {
	return w.view == v || reflect.DeepEqual(w.view.access, v.access)
}

// Seen leaves of some changes those that the caller may know of, in their place.
func (w *Watch) Seen(changes []projection.Change) []projection.Change {
	seen := changes[:0]
	for _, c := range changes {
		at := place{c.Kind, c.Process}
		sees, known := w.sees[at]
		if !known {
			sees = w.view.access.seesAt(at, w.view.names())
			w.sees[at] = sees
		}
		if own := w.own(c); sees || own {
			seen = append(seen, c)
		}
	}
	return seen
}

func (a *Access) seesAt(at place, names *projection.Names) bool {
	r, known := rightsTo[at.kind]
	switch {
	case !known:
		return false
	case r.whole:
		return a.May[r.needs].All
	case at.process == 0:
		return a.all(r.needs)
	}
	return a.admits(r.needs, names.Process(int64(at.process))) == nil
}

// own tells whether a change is of a task that names the caller, or did so until now.
func (w *Watch) own(c projection.Change) bool {
	if c.Kind != record.KindUserTask {
		return false
	}
	did, a, does := w.mine[c.Key], &w.view.access, false
	if p := c.People; p != nil {
		does = a.named(p.Assignee, p.Users, p.Groups) && a.Tenants.Has(w.view.names().Process(int64(c.Process)).Tenant)
	}
	if delete(w.mine, c.Key); does && c.People.Open && len(w.mine) < maxMine {
		w.mine[c.Key] = true
	}
	return did || does
}

// SeesAll tells whether all process instances are shown.
func (v *View) SeesAll() bool { return v.access.all(ReadProcessInstance) }

// SeesInstancesOf tells whether the process instances of a process are shown.
func (v *View) SeesInstancesOf(p projection.Process) bool {
	return v.access.admits(ReadProcessInstance, p) == nil
}
