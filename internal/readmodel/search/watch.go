package search

import (
	"context"
	"reflect"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/readmodel/projection"
)

// Watch filters the change feed for one caller. It passes changes of rows that the caller may read, and the change that
// takes a user task away from the caller. It is not safe for concurrent use.
type Watch struct {
	view *View
	sees map[place]bool // cached authorization decisions
	mine map[int64]bool // the keys of open user tasks that name the caller
}

// changeScope is the unit in which changes are authorized: a record kind and its owner.
type place struct {
	kind    record.Kind
	process int32
}

// maxOwnTasks bounds Watch.ownTasks. The caller is not notified when a task beyond the bound is reassigned.
const maxMine = 1000

// accessRules maps record kinds to their access rules. A change carries no name, so kinds that are authorized by name,
// such as cluster variables, require the permission for all names.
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

// Watch returns a change filter for the view's caller.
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

// ownTaskConditions returns the alternatives for Query.Or that select the user tasks that name the caller.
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

// IsFor reports whether a view has the same access as the watch.
func (w *Watch) IsFor(v *View) bool {
	return w.view == v || reflect.DeepEqual(w.view.access, v.access)
}

// Filter removes, in place, the changes that the caller may not see.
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

// trackOwnTask updates ownTasks and reports whether a user task names the caller before or after a change.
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

// CanReadAllInstances reports whether the caller may read every process instance.
func (v *View) SeesAll() bool { return v.access.all(ReadProcessInstance) }

// CanReadInstancesOf reports whether the caller may read the instances of a process.
func (v *View) SeesInstancesOf(p projection.Process) bool {
	return v.access.admits(ReadProcessInstance, p) == nil
}
