package reference

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/feel"
)

// loop is the state of a multi-instance body or of one of its iterations.
type loop struct {
	items              []string // the input collection as JSON
	created, completed int
	index              int // of an iteration, from 1
}

func outputCollection(el *bpmn.Element) string {
	switch {
	case el.Loop != nil:
		return el.Loop.OutputCollection
	case el.AdHoc != nil:
		return el.AdHoc.OutputCollection
	}
	return ""
}

var variableAccess = regexp.MustCompile(`^=(\w+)(\.\w+)*$`)

// outputVariable returns the variable that an output element accesses, or "" if the expression does more than that.
func outputVariable(x bpmn.Expression) string {
	if match := variableAccess.FindStringSubmatch(x.Source); match != nil {
		return match[1]
	}
	return ""
}

// outputLocals returns the local variable that an output element creates.
func outputLocals(x bpmn.Expression) Variables {
	if name := outputVariable(x); name != "" {
		return Variables{name: "null"}
	}
	return nil
}

func (w *world) beginLoop(body *instance) bool {
	collection, _ := evaluate(body.el.Loop.InputCollection, body)
	items, ok := collection.AsList()
	if !ok {
		return false
	}
	for _, item := range items {
		body.loop.items = append(body.loop.items, toJSON(item))
	}
	if name := body.el.Loop.OutputCollection; name != "" {
		w.setLocal(body, Variables{name: toJSON(feel.List(make([]feel.Value, len(items))...))})
	}
	if len(items) > 0 {
		w.schedule(step{action: iterate, at: body})
	}
	return true
}

func (w *world) iterate(body *instance) {
	definition, state := body.el.Loop, &body.loop
	state.created++
	locals := merge(outputLocals(definition.OutputElement), Variables{"loopCounter": strconv.Itoa(state.created)})
	if definition.InputElement != "" {
		locals[definition.InputElement] = state.items[state.created-1]
	}
	if !definition.Sequential && state.created < len(state.items) {
		w.steps = slices.Insert(w.steps, 0, step{action: iterate, at: body})
	}
	w.enter(step{at: body, el: body.el.Inner, locals: locals})
}

// leaveIteration collects the output of an iteration and evaluates the completion condition. It reports whether both
// expressions are valid.
func (w *world) leaveIteration(i *instance) bool {
	body := i.parent
	definition, state := body.el.Loop, &body.loop
	collection, ok := collect(i, definition.OutputElement)
	if !ok {
		return false
	}
	w.setLocal(body, collection)
	isFulfilled := false
	if !definition.CompletionCondition.IsZero() {
		count := len(state.items)
		if definition.Sequential {
			count = state.created // Tutti: the instances created so far
		}
		isFulfilled, ok = evaluateBool(definition.CompletionCondition, i, Variables{
			"numberOfInstances":           strconv.Itoa(count),
			"numberOfActiveInstances":     strconv.Itoa(count - state.completed - 1),
			"numberOfCompletedInstances":  strconv.Itoa(state.completed + 1),
			"numberOfTerminatedInstances": "0",
		})
	}
	if !ok {
		return false
	}
	state.completed++
	if isFulfilled {
		w.terminateOthers(i)
	} else if definition.Sequential && state.created < len(state.items) {
		w.schedule(step{action: iterate, at: body})
	}
	return true
}

// collect returns the output collection with the output element of an iteration at its index, or with that of an
// ad-hoc path at the end.
func collect(i *instance, outputElement bpmn.Expression) (Variables, bool) {
	name := outputCollection(i.parent.el)
	if name == "" {
		return nil, true
	}
	output, ok := evaluate(outputElement, i)
	collection, _ := lookup(name, i.parent)
	items, isList := collection.AsList()
	if !ok || !isList || i.loop.index > len(items) {
		return nil, false
	}
	if items = slices.Clone(items); i.loop.index > 0 {
		items[i.loop.index-1] = output
	} else {
		items = append(items, output)
	}
	return Variables{name: toJSON(feel.List(items...))}, true
}

func (w *world) beginAdHoc(i *instance) bool {
	definition := i.el.AdHoc
	var elements []string
	for _, a := range definition.Activities {
		elements = append(elements, `{"elementId":"`+a.ID+`"}`) // Tutti: empty fields are omitted
	}
	locals := Variables{"adHocSubProcessElements": "[" + strings.Join(elements, ",") + "]"}
	if definition.OutputCollection != "" {
		locals[definition.OutputCollection] = "[]"
	}
	w.setLocal(i, locals)
	i.waitsForMore = true
	if i.el.Job != nil {
		i.job = Job{i.el.Job.Type.Source, defaultRetries}
		return true
	}
	if definition.ActiveElements.IsZero() {
		return true
	}
	value, _ := evaluate(definition.ActiveElements, i)
	items, ok := value.AsList()
	ids := make([]string, len(items))
	for n, item := range items {
		ids[n], _ = item.AsString()
	}
	return ok && w.activateActivities(i, ids, nil, false)
}

// activateActivities starts one path for each id, and reports whether all ids are valid.
func (w *world) activateActivities(i *instance, ids []string, variables Variables, cancelRemaining bool) bool {
	var paths []step
	for _, id := range ids {
		activity := i.el.Process.ByID(id)
		if !slices.Contains(i.el.AdHoc.Activities, activity) {
			return false
		}
		locals := merge(outputLocals(i.el.AdHoc.OutputElement), variables)
		paths = append(paths, step{action: enter, at: i, el: i.el.Inner, start: activity, locals: locals})
	}
	if cancelRemaining {
		w.terminateContent(i)
	}
	w.steps = append(w.steps, paths...)
	return true
}

// leaveAdHocPath collects the output of a path and decides how its sub-process continues. It reports whether the
// expressions are valid. Tutti: an event sub-process counts as a path, and the condition is evaluated at a path's end.
func (w *world) leaveAdHocPath(path *instance) bool {
	i := path.parent
	definition := i.el.AdHoc
	collection, ok := collect(path, definition.OutputElement)
	switch {
	case !ok:
		return false
	case i.isFulfilled:
	case i.el.Job != nil:
		i.job, i.incident = Job{i.el.Job.Type.Source, defaultRetries}, ""
	case definition.CompletionCondition.IsZero():
		i.waitsForMore = false
	default:
		if i.isFulfilled, ok = evaluateBool(definition.CompletionCondition, i, collection); !ok {
			return false
		}
		if i.waitsForMore = !i.isFulfilled; i.isFulfilled && definition.CancelRemaining {
			w.terminateOthers(path)
		}
	}
	w.setLocal(i, collection)
	return true
}
