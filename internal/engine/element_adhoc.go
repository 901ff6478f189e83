package engine

import (
	"fmt"
	"maps"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/feel"
	"github.com/tutti-io/tutti/internal/engine/record"
)

func init() {
	register(bpmn.AdHocSubProcess, kind{behavior: adHoc{}, scope: true, isDone: adHocDone, childLeaves: (*Batch).adHocChildLeaves})
	register(bpmn.AdHocInnerInstance, kind{behavior: adHocInner{}, scope: true, startsInside: true})
}

// adHoc holds activities of which any may be started at any time, each with the path behind it in an inner instance of its own. Which ones start
// is said by an expression of the model, by a command, or by the worker of its job: AI agents are built so.
type adHoc struct{ passing }

// adHocElements is the variable that tells workers what can be started.
const adHocElements = "adHocSubProcessElements"

func (adHoc) begin(b *Batch, n *node) (bool, *failure) {
	b.initAdHocVariables(n)
	first, f := b.activeElements(n)
	if f != nil {
		return false, f
	}
	if n.el.Job != nil {
		j, f := b.workerJob(n)
		if f != nil {
			return false, f
		}
		b.createJob(n, j)
	}
	for _, el := range first {
		b.enterAdHoc(n, el, nil)
	}
	return true, nil
}

// initAdHocVariables creates the local variables of a new ad-hoc sub-process or of one of its inner instances.
// It does nothing for other elements.
func (b *Batch) initAdHocVariables(n *node) {
	switch n.el.Type {
	case bpmn.AdHocSubProcess:
		b.setLocal(n, adHocElements, describeActivities(n.el.AdHoc))
		if name := n.el.AdHoc.OutputCollection; name != "" {
			b.setLocal(n, name, []byte("[]"))
		}
	case bpmn.AdHocInnerInstance:
		if name := resultName(n.el.Scope.AdHoc.OutputElement); name != "" {
			b.setLocal(n, name, []byte("null"))
		}
	}
}

// startsNewInnerInstance reports whether activating target needs a new instance of the enclosing scope even if one is
// active: each activity started in an ad-hoc sub-process has its own inner instance.
func startsNewInnerInstance(scope, target *bpmn.Element) bool {
	return scope.Type == bpmn.AdHocInnerInstance && target.Scope == scope && len(target.Incoming) == 0
}

// leave takes the output collection up.
func (adHoc) leave(b *Batch, n *node) ([]*bpmn.Flow, *failure) {
	if name := n.el.AdHoc.OutputCollection; name != "" {
		if v := b.tx.Variable(n.inst.Key, name); v != nil {
			b.setNearest(b.parent(n), name, v.Value)
		}
	}
	return n.el.Outgoing, nil
}

// activeElements evaluates which activities start at once.
func (b *Batch) activeElements(n *node) ([]*bpmn.Element, *failure) {
	x := n.el.AdHoc.ActiveElements
	ids, f := b.evaluateTexts(x, scopeVariables{b, n.inst.Key})
	if f != nil {
		return nil, f
	}
	out := make([]*bpmn.Element, len(ids))
	for i, id := range ids {
		if out[i] = activity(n.el.AdHoc, id); out[i] == nil {
			return nil, &failure{Type: extractValueError, Message: fmt.Sprintf(
				"The expression '%s' must give ids of activities that ad-hoc sub-process '%s' can start, but '%s' is none.", x.Source, n.el.ID, id)}
		}
	}
	return out, nil
}

func activity(a *bpmn.AdHoc, id string) *bpmn.Element {
	for _, el := range a.Activities {
		if el.ID == id {
			return el
		}
	}
	return nil
}

// enterAdHoc starts an activity in an inner instance, whose own the variables are.
func (b *Batch) enterAdHoc(n *node, el *bpmn.Element, vars []byte) {
	n.inst.Tokens++
	b.put(n.inst)
	b.push(n.inst.Root, step{Op: opActivate, Key: n.inst.Key, Element: int32(n.el.Inner.Index), Flow: int32(el.Index) + 1, Data: vars})
}

// adHocInner is the scope of one started activity and the path behind it.
type adHocInner struct{ passing }

func (adHocInner) begin(b *Batch, n *node) (bool, *failure) {
	b.initAdHocVariables(n)
	b.setLocals(n, n.inst.TriggerVars)
	n.inst.TriggerVars = nil
	b.startElement(n, n.inst.FlowIn-1, nil)
	return true, nil
}

// joinOutside takes the token of a started activity's path to a gateway where paths of others come too: they meet in the ad-hoc sub-process, and what is
// behind the gateway has an inner instance of its own.
func (b *Batch) joinOutside(inner *node, f *bpmn.Flow) {
	if n := b.parent(inner); !closed(n) {
		n.inst.Tokens++
		b.put(n.inst)
		if b.join(n, f) {
			b.push(n.inst.Root, step{Op: opActivate, Key: n.inst.Key, Element: int32(n.el.Inner.Index), Flow: int32(f.Target.Index) + 1})
		}
	}
	b.tokenGone(inner)
}

// joinsActivities tells whether the flows into a gateway of an ad-hoc sub-process come from activities that are started one by one.
func joinsActivities(gateway *bpmn.Element) bool {
	var first map[*bpmn.Element]bool
	for i, f := range gateway.Incoming {
		from := map[*bpmn.Element]bool{}
		startsBefore(f.Source, from, map[*bpmn.Element]bool{})
		if i > 0 && !maps.Equal(first, from) {
			return true
		}
		first = from
	}
	return false
}

// startsBefore collects the activities from which a path leads to an element.
func startsBefore(el *bpmn.Element, found, seen map[*bpmn.Element]bool) {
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
		startsBefore(f.Source, found, seen)
	}
}

// adHocDone tells whether an ad-hoc sub-process without anything active is complete, or waits for more to be started.
func adHocDone(n *node) bool {
	return n.inst.Fulfilled || n.inst.Interrupted || n.el.Job == nil && n.el.AdHoc.CompletionCondition.IsZero()
}

// adHocChildLeaves collects the result of what has ended, and sees whether that was all. It may run again when it fails.
func (b *Batch) adHocChildLeaves(n, child *node) *failure {
	a := n.el.AdHoc
	list, f := b.withResult(n, child)
	if f != nil {
		return f
	}
	done := n.inst.Fulfilled || n.inst.Interrupted
	if !done && !a.CompletionCondition.IsZero() {
		if done, f = b.evaluateBool(a.CompletionCondition, scopeVariables{b, n.inst.Key}); f != nil {
			return f
		}
	}
	var j *record.Job
	if n.el.Job != nil && !closed(n) && !done { // its worker decides what is next
		if j, f = b.workerJob(n); f != nil {
			return f
		}
	}
	if list != nil {
		b.setLocal(n, a.OutputCollection, list)
	}
	if j != nil {
		b.cancelJob(n)
		b.createJob(n, j)
	}
	if done && !n.inst.Fulfilled && !n.inst.Interrupted {
		b.fulfil(n, a.CancelRemaining, child.inst.Key)
	}
	return nil
}

// withResult is the output collection with the result of an inner instance behind it, nil when none is collected.
func (b *Batch) withResult(n, child *node) ([]byte, *failure) {
	a := n.el.AdHoc
	if a.OutputCollection == "" || child.el.Type != bpmn.AdHocInnerInstance && child.el.Type != bpmn.EventSubProcess {
		return nil, nil
	}
	r, f := b.evaluate(a.OutputElement, scopeVariables{b, child.inst.Key})
	if f != nil {
		return nil, f
	}
	list := feel.List()
	if v := b.tx.Variable(n.inst.Key, a.OutputCollection); v != nil {
		list = feel.TrustedJSON(v.Value)
	}
	items, ok := list.AsList()
	if !ok {
		return nil, &failure{Type: extractValueError, Message: fmt.Sprintf(
			"A result of '%s' cannot be put into the output collection '%s', which is no ARRAY any more but %s. Do several elements write to this variable?",
			n.el.ID, a.OutputCollection, list.TypeName())}
	}
	return feel.List(append(items[:len(items):len(items)], r.Value)...).AppendJSON(nil), nil
}

// fulfil lets an ad-hoc sub-process complete: at once, or with what is still active in it.
func (b *Batch) fulfil(n *node, cancelRest bool, except int64) {
	n.inst.Fulfilled = true
	b.put(n.inst)
	b.cancelJob(n)
	if cancelRest {
		b.drainScope(n, except)
	}
	if n.inst.Tokens == 0 {
		b.push(n.inst.Root, step{Op: opComplete, Key: n.inst.Key})
	}
}

// workerJob prepares the job whose worker says what starts next.
func (b *Batch) workerJob(n *node) (*record.Job, *failure) {
	j, f := b.prepareJob(n, n.el.Job)
	if f == nil {
		j.JobKind = kindAdHocJob
	}
	return j, f
}

// describeActivities tells a worker what it can start, with the parameters that a language model is to give.
func describeActivities(a *bpmn.AdHoc) []byte {
	items := make([]feel.Value, len(a.Activities))
	for i, el := range a.Activities {
		items[i] = context("elementId", feel.String(el.ID), "elementName", text(el.Name), "documentation", text(el.Documentation),
			"properties", describeProperties(el), "parameters", describeParameters(el))
	}
	return feel.List(items...).AppendJSON(nil)
}

func describeProperties(el *bpmn.Element) feel.Value {
	var entries []feel.Entry
	for _, p := range inside(el).Properties {
		entries = append(entries, feel.Entry{Key: p.Name, Value: text(p.Value)})
	}
	if entries == nil {
		return feel.Null
	}
	return feel.NewContext(entries...)
}

func describeParameters(el *bpmn.Element) feel.Value {
	var items []feel.Value
	for _, m := range inside(el).Inputs {
		if m.Source.Parsed == nil {
			continue
		}
		for _, p := range m.Source.Parsed.AIParameters() {
			items = append(items, context("name", feel.String(p.Name), "description", p.Description, "type", p.Type, "schema", p.Schema, "options", p.Options))
		}
	}
	if items == nil {
		return feel.Null
	}
	return feel.List(items...)
}

// inside is the activity itself where el is the body of its repetitions.
func inside(el *bpmn.Element) *bpmn.Element {
	if el.Type == bpmn.MultiInstanceBody {
		return el.Inner
	}
	return el
}

func text(s string) feel.Value {
	if s == "" {
		return feel.Null
	}
	return feel.String(s)
}

// context makes a context of names and values, leaving out what is null.
func context(pairs ...any) feel.Value {
	var entries []feel.Entry
	for i := 0; i < len(pairs); i += 2 {
		if v := pairs[i+1].(feel.Value); !v.IsNull() {
			entries = append(entries, feel.Entry{Key: pairs[i].(string), Value: v})
		}
	}
	return feel.NewContext(entries...)
}
