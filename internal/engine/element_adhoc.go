package engine

import (
	"fmt"
	"maps"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/feel"
	"github.com/tutti-io/tutti/internal/engine/record"
)

// init registers the element types that this file implements.
func init() {
	register(bpmn.AdHocSubProcess, elementKind{
		behavior:         adHoc{},
		isScope:          true,
		isDone:           isAdHocDone,
		onChildCompleted: onAdHocChildCompleted,
	})
	register(bpmn.AdHocInnerInstance, elementKind{behavior: adHocInner{}, isScope: true, subscribesAfterStart: true})
}

// adHoc is the behavior of ad-hoc sub-processes. An expression, a command or a job worker such as an AI agent activates
// its activities, each in its own inner instance.
type adHoc struct{ passThrough }

// adHocElements is the name of the variable that describes the activatable elements to workers.
const adHocElements = "adHocSubProcessElements"

func (adHoc) begin(tx *Tx, n *Node) (bool, *Failure) {
	initAdHocVariables(tx, n)
	first, f := evaluateActiveElements(tx, n)
	if f != nil {
		return false, f
	}
	if n.Element.Job != nil {
		j, f := prepareAdHocJob(tx, n)
		if f != nil {
			return false, f
		}
		tx.Jobs.create(n, j)
	}
	for _, el := range first {
		startAdHocActivity(tx, n, el, nil)
	}
	return true, nil
}

// initAdHocVariables creates the local variables of a new ad-hoc sub-process or of one of its inner instances.
// It does nothing for other elements.
func initAdHocVariables(tx *Tx, n *Node) {
	switch n.Element.Type {
	case bpmn.AdHocSubProcess:
		tx.Variables.SetLocal(n, adHocElements, describeActivities(n.Element.AdHoc))
		if name := n.Element.AdHoc.OutputCollection; name != "" {
			tx.Variables.SetLocal(n, name, []byte("[]"))
		}
	case bpmn.AdHocInnerInstance:
		if name := OutputVariableName(n.Element.Scope.AdHoc.OutputElement); name != "" {
			tx.Variables.SetLocal(n, name, []byte("null"))
		}
	}
}

// StartsNewInnerInstance reports whether activating target needs a new instance of the enclosing scope even if one is
// active: each activity started in an ad-hoc sub-process has its own inner instance.
func StartsNewInnerInstance(scope, target *bpmn.Element) bool {
	return scope.Type == bpmn.AdHocInnerInstance && target.Scope == scope && len(target.Incoming) == 0
}

// leave propagates the output collection.
func (adHoc) leave(tx *Tx, n *Node) ([]*bpmn.Flow, *Failure) {
	if name := n.Element.AdHoc.OutputCollection; name != "" {
		if v := tx.State.Variable(n.Instance.Key, name); v != nil {
			tx.Variables.setNearest(tx.Instances.Parent(n), name, v.Value)
		}
	}
	return n.Element.Outgoing, nil
}

// evaluateActiveElements returns the activities to activate when an ad-hoc sub-process starts.
func evaluateActiveElements(tx *Tx, n *Node) ([]*bpmn.Element, *Failure) {
	x := n.Element.AdHoc.ActiveElements
	ids, f := tx.Expressions.evaluateStrings(x, tx.Variables.InScope(n.Instance.Key))
	if f != nil {
		return nil, f
	}
	out := make([]*bpmn.Element, len(ids))
	for i, id := range ids {
		if out[i] = findAdHocActivity(n.Element.AdHoc, id); out[i] == nil {
			return nil, &Failure{Type: ExtractValueError, Message: fmt.Sprintf(
				"The expression '%s' must return ids of activities that ad-hoc sub-process '%s' can activate, but '%s' is not one.",
				x.Source, n.Element.ID, id)}
		}
	}
	return out, nil
}

func findAdHocActivity(a *bpmn.AdHoc, id string) *bpmn.Element {
	for _, el := range a.Activities {
		if el.ID == id {
			return el
		}
	}
	return nil
}

// startAdHocActivity activates el in a new inner instance with the local variables vars.
func startAdHocActivity(tx *Tx, n *Node, el *bpmn.Element, vars []byte) {
	n.Instance.Tokens++
	tx.Instances.MarkDirty(n.Instance)
	tx.Schedule(n.Instance.Root, Step{
		Op:      OpActivate,
		Key:     n.Instance.Key,
		Element: int32(n.Element.Inner.Index),
		Flow:    int32(el.Index) + 1,
		Data:    vars,
	})
}

// adHocInner is the behavior of an inner instance: the scope of one activated element and its successors.
type adHocInner struct{ passThrough }

func (adHocInner) begin(tx *Tx, n *Node) (bool, *Failure) {
	initAdHocVariables(tx, n)
	tx.Variables.SetLocals(n, n.Instance.Payload)
	n.Instance.Payload = nil
	tx.Lifecycle.startElement(n, n.Instance.FlowIn-1, nil)
	return true, nil
}

// joinAcrossInnerInstances moves a token from an inner instance to a join in the ad-hoc sub-process itself. When the
// join fires, it continues in a new inner instance.
func joinAcrossInnerInstances(tx *Tx, inner *Node, f *bpmn.Flow) {
	if n := tx.Instances.Parent(inner); !IsClosing(n) {
		n.Instance.Tokens++
		tx.Instances.MarkDirty(n.Instance)
		if joinParallel(tx, n, f) {
			tx.Schedule(n.Instance.Root, Step{
				Op:      OpActivate,
				Key:     n.Instance.Key,
				Element: int32(n.Element.Inner.Index),
				Flow:    int32(f.Target.Index) + 1,
			})
		}
	}
	tx.Lifecycle.consumeToken(inner)
}

// joinsSeparateActivities reports whether the incoming flows of a gateway originate from separately activated elements.
func joinsSeparateActivities(gateway *bpmn.Element) bool {
	var first map[*bpmn.Element]bool
	for i, f := range gateway.Incoming {
		from := map[*bpmn.Element]bool{}
		collectOrigins(f.Source, from, map[*bpmn.Element]bool{})
		if i > 0 && !maps.Equal(first, from) {
			return true
		}
		first = from
	}
	return false
}

// collectOrigins adds to found the elements without incoming flows from which el is reachable.
func collectOrigins(el *bpmn.Element, found, seen map[*bpmn.Element]bool) {
	if el.Type == bpmn.BoundaryEvent {
		el = el.AttachedTo
	}
	if seen[el] {
		return
	}
	seen[el] = true
	if len(el.Incoming) == 0 {
		found[el] = true
	}
	for _, f := range el.Incoming {
		collectOrigins(f.Source, found, seen)
	}
}

// isAdHocDone reports whether an ad-hoc sub-process without active children completes instead of waiting.
func isAdHocDone(n *Node) bool {
	return n.Instance.Fulfilled || n.Instance.Interrupted ||
		n.Element.Job == nil && n.Element.AdHoc.CompletionCondition.IsZero()
}

// onAdHocChildCompleted collects the child's output and evaluates the completion condition.
func onAdHocChildCompleted(tx *Tx, n, child *Node) *Failure {
	a := n.Element.AdHoc
	list, f := appendAdHocOutput(tx, n, child)
	if f != nil {
		return f
	}
	done := n.Instance.Fulfilled || n.Instance.Interrupted
	if !done && !a.CompletionCondition.IsZero() {
		vars := variablesWithOutput{tx.Variables.InScope(n.Instance.Key), a.OutputCollection, list}
		if done, f = tx.Expressions.evaluateBool(a.CompletionCondition, vars); f != nil {
			return f
		}
	}
	var j *record.Job
	if n.Element.Job != nil && !IsClosing(n) && !done { // a new job lets the worker choose the next activities
		if j, f = prepareAdHocJob(tx, n); f != nil {
			return f
		}
	}
	if list != nil {
		tx.Variables.SetLocal(n, a.OutputCollection, list)
	}
	if j != nil {
		tx.Jobs.Cancel(n)
		tx.Jobs.create(n, j)
	}
	if done && !n.Instance.Fulfilled && !n.Instance.Interrupted {
		fulfillAdHoc(tx, n, a.CancelRemaining, child.Instance.Key)
	}
	return nil
}

// variablesWithOutput lets a completion condition read the new output collection before it is stored. Storing it first
// would collect the output twice if the condition fails and is retried.
type variablesWithOutput struct {
	ScopeVariables
	name       string
	collection []byte // nil if there is no new output
}

// Lookup implements feel.Variables.
func (v variablesWithOutput) Lookup(name string) (feel.Value, bool) {
	if name == v.name && v.collection != nil {
		return feel.TrustedJSON(v.collection), true
	}
	return v.ScopeVariables.Lookup(name)
}

// appendAdHocOutput returns the output collection with the child's output element appended, or nil if there is none.
func appendAdHocOutput(tx *Tx, n, child *Node) ([]byte, *Failure) {
	a := n.Element.AdHoc
	if a.OutputCollection == "" || child.Element.Type != bpmn.AdHocInnerInstance &&
		child.Element.Type != bpmn.EventSubProcess {
		return nil, nil
	}
	r, f := tx.Expressions.evaluate(a.OutputElement, tx.Variables.InScope(child.Instance.Key))
	if f != nil {
		return nil, f
	}
	list := feel.List()
	if v := tx.State.Variable(n.Instance.Key, a.OutputCollection); v != nil {
		list = feel.TrustedJSON(v.Value)
	}
	items, ok := list.AsList()
	if !ok {
		return nil, &Failure{Type: ExtractValueError, Message: fmt.Sprintf(
			"A result of '%s' cannot be added to the output collection '%s', which must be an ARRAY but is %s. "+
				"Check whether another element overwrites this variable.",
			n.Element.ID, a.OutputCollection, list.TypeName())}
	}
	return feel.List(append(items[:len(items):len(items)], r.Value)...).AppendJSON(nil), nil
}

// fulfillAdHoc marks the completion condition as fulfilled. If cancelRemaining is set, it terminates all active
// children but the one with the key except.
func fulfillAdHoc(tx *Tx, n *Node, cancelRemaining bool, except int64) {
	n.Instance.Fulfilled = true
	tx.Instances.MarkDirty(n.Instance)
	tx.Jobs.Cancel(n)
	if cancelRemaining {
		tx.Lifecycle.drainScope(n, except)
	}
	if n.Instance.Tokens == 0 {
		tx.Schedule(n.Instance.Root, Step{Op: opComplete, Key: n.Instance.Key})
	}
}

// prepareAdHocJob prepares the job whose worker chooses the next activities.
func prepareAdHocJob(tx *Tx, n *Node) (*record.Job, *Failure) {
	j, f := tx.Jobs.prepare(n, n.Element.Job)
	if f == nil {
		j.JobKind = kindAdHocJob
	}
	return j, f
}
