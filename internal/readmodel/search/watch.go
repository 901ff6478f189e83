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
	view     *View
	visible  map[changeScope]bool // cached authorization decisions
	ownTasks map[int64]bool       // the keys of open user tasks that name the caller
}

// changeScope is the unit in which changes are authorized: a record kind and its owner.
type changeScope struct {
	kind    record.Kind
	process int32
}

// maxOwnTasks bounds Watch.ownTasks. The caller is not notified when a task beyond the bound is reassigned.
const maxOwnTasks = 1000

// accessRules maps record kinds to their access rules. A change carries no name, so kinds that are authorized by name,
// such as cluster variables, require the permission for all names.
var accessRules = func() map[record.Kind]accessRule {
	rules := map[record.Kind]accessRule{record.KindForm: genericResources.rule}
	addAccessRule(rules, genericResources)
	addAccessRule(rules, eventWaits)
	addAccessRule(rules, agentDefinitions)
	addAccessRule(rules, agentInstances)
	addAccessRule(rules, agentHistory)
	addAccessRule(rules, processDefinitions)
	addAccessRule(rules, processInstances)
	addAccessRule(rules, elementInstances)
	addAccessRule(rules, variables)
	addAccessRule(rules, jobs)
	addAccessRule(rules, userTasks)
	addAccessRule(rules, incidents)
	addAccessRule(rules, messageSubscriptions)
	addAccessRule(rules, correlations)
	addAccessRule(rules, decisionDefinitions)
	addAccessRule(rules, decisionRequirements)
	addAccessRule(rules, decisionInstances)
	addAccessRule(rules, audits)
	addAccessRule(rules, clusterVariables)
	addAccessRule(rules, batchOperations)
	addAccessRule(rules, batchItems)
	return rules
}()

func addAccessRule[T any](rules map[record.Kind]accessRule, e *entity[T]) {
	rules[any(new(T)).(record.Record).Kind()] = e.rule
}

// Watch returns a change filter for the view's caller.
func (v *View) Watch(ctx context.Context) (*Watch, error) {
	w := &Watch{view: v, visible: map[changeScope]bool{}, ownTasks: map[int64]bool{}}
	named := v.access.ownTaskConditions()
	if len(named) == 0 {
		return w, nil
	}
	open := Condition{Field: "state", Op: Eq, Values: []any{"CREATED"}}
	found, err := v.UserTasks(ctx, Query{Conditions: []Condition{open}, Or: named, Page: Page{Limit: maxOwnTasks}})
	for _, t := range found.Items {
		w.ownTasks[t.Key] = true
	}
	return w, err
}

// ownTaskConditions returns the alternatives for Query.Or that select the user tasks that name the caller.
func (a *Access) ownTaskConditions() (or [][]Condition) {
	add := func(isEnabled bool, field string, names ...string) {
		if isEnabled && len(names) > 0 && names[0] != "" {
			or = append(or, []Condition{{Field: field, Op: In, Values: toAnySlice(names)}})
		}
	}
	add(a.OwnTasks.Assignee, "assignee", a.User)
	add(a.OwnTasks.CandidateUsers, "candidateUser", a.User)
	add(a.OwnTasks.CandidateGroups, "candidateGroup", a.Groups...)
	return or
}

// IsFor reports whether a view has the same access as the watch.
func (w *Watch) IsFor(v *View) bool {
	return w.view == v || reflect.DeepEqual(w.view.access, v.access)
}

// Filter removes, in place, the changes that the caller may not see.
func (w *Watch) Filter(changes []projection.Change) []projection.Change {
	seen := changes[:0]
	for _, c := range changes {
		scope := changeScope{c.Kind, c.Process}
		canRead, known := w.visible[scope]
		if !known {
			canRead = w.view.access.canReadScope(scope, w.view.dict())
			w.visible[scope] = canRead
		}
		if own := w.trackOwnTask(c); canRead || own {
			seen = append(seen, c)
		}
	}
	return seen
}

func (a *Access) canReadScope(scope changeScope, names *projection.Dictionary) bool {
	r, known := accessRules[scope.kind]
	switch {
	case !known:
		return false
	case scope.kind == record.KindBatchItem:
		// A change does not say whether the item is a process or decision instance, so both permissions are required.
		// Other callers still receive the change of the batch operation itself.
		return a.Permissions[r.permission].All &&
			a.canReadScope(changeScope{record.KindProcessInstance, scope.process}, names) &&
			a.canReadScope(changeScope{record.KindDecisionInstance, scope.process}, names)
	case r.isGlobal:
		return a.Permissions[r.permission].All
	case scope.process == 0:
		return a.allowsAll(r.permission)
	}
	return a.authorize(r.permission, names.Process(int64(scope.process))) == nil
}

// trackOwnTask updates ownTasks and reports whether a user task names the caller before or after a change.
func (w *Watch) trackOwnTask(c projection.Change) bool {
	if c.Kind != record.KindUserTask {
		return false
	}
	wasOwn, a, isOwn := w.ownTasks[c.Key], &w.view.access, false
	if p := c.Assignment; p != nil {
		isOwn = a.isOwnTask(p.Assignee, p.Users, p.Groups) && a.Tenants.Has(w.view.dict().Process(int64(c.Process)).Tenant)
	}
	if delete(w.ownTasks, c.Key); isOwn && c.Assignment.Open && len(w.ownTasks) < maxOwnTasks {
		w.ownTasks[c.Key] = true
	}
	return wasOwn || isOwn
}

// CanReadAllInstances reports whether the caller may read every process instance.
func (v *View) CanReadAllInstances() bool { return v.access.allowsAll(ReadProcessInstance) }

// CanReadInstancesOf reports whether the caller may read the instances of a process.
func (v *View) CanReadInstancesOf(p projection.Process) bool {
	return v.access.authorize(ReadProcessInstance, p) == nil
}
