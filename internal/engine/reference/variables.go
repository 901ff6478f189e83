package reference

import (
	"maps"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/feel"
)

// merge returns the union of the maps. Later values win.
func merge(all ...Variables) Variables {
	merged := Variables{}
	for _, v := range all {
		maps.Copy(merged, v)
	}
	return merged
}

// owner returns the nearest scope from i upwards that has a variable, or else the process.
func (i *instance) owner(name string) *instance {
	for ; !i.isProcess(); i = i.parent {
		if _, ok := i.variables[name]; ok {
			break
		}
	}
	return i
}

// evaluate evaluates an expression in the scope of i, which may be nil. The overlays hide the scope's variables, and
// later overlays hide earlier ones.
func evaluate(x bpmn.Expression, i *instance, overlays ...Variables) (feel.Value, bool) {
	if x.Parsed == nil {
		return feel.String(x.Source), true
	}
	value, _, err := x.Parsed.Evaluate(feel.VariablesFunc(func(name string) (feel.Value, bool) {
		return lookup(name, i, overlays...)
	}), nil)
	return value, err == nil
}

func lookup(name string, i *instance, overlays ...Variables) (feel.Value, bool) {
	text, ok := merge(overlays...)[name]
	if !ok && i != nil {
		text, ok = i.owner(name).variables[name]
	}
	if !ok {
		return feel.Value{}, false
	}
	return feel.TrustedJSON([]byte(text)), true
}

func toJSON(v feel.Value) string { return string(v.AppendJSON(nil)) }

func evaluateJSON(x bpmn.Expression, i *instance, overlays ...Variables) (string, bool) {
	value, ok := evaluate(x, i, overlays...)
	return toJSON(value), ok
}

func evaluateBool(x bpmn.Expression, i *instance, overlays ...Variables) (isTrue, ok bool) {
	value, _ := evaluate(x, i, overlays...)
	return value.AsBool()
}

// change is the creation or update of a variable.
type change struct {
	scope *instance
	name  string
	isNew bool
}

// write writes each variable to the scope that owner returns.
func (w *world) write(variables Variables, owner func(name string) *instance) {
	for name, value := range variables {
		scope := owner(name)
		if scope.isProcess() {
			scope.written = merge(scope.written, Variables{name: value})
		}
		if old, exists := scope.variables[name]; old != value {
			scope.variables = merge(scope.variables, Variables{name: value})
			w.changes = append(w.changes, change{scope, name, !exists})
		}
	}
}

func (w *world) setLocal(i *instance, variables Variables) {
	for name, value := range variables {
		if i.copies[name] != "" && i.variables[name] != value {
			i.copies = merge(i.copies, Variables{name: ""})
		}
	}
	w.write(variables, func(string) *instance { return i })
}

// propagate writes each variable to the nearest scope from i upwards that has it. It passes an iteration's copy.
func (w *world) propagate(i *instance, variables Variables) {
	w.write(variables, func(name string) *instance {
		scope := i.owner(name)
		for scope.copies[name] != "" {
			scope.variables = merge(scope.variables, Variables{name: variables[name]})
			scope = scope.parent.owner(name)
		}
		return scope
	})
}

// propagateResult propagates variables from a completing instance. Tutti: an iteration keeps a local copy of those
// that its output element reads, so that parallel iterations cannot overwrite them.
func (w *world) propagateResult(i *instance, variables Variables) {
	if i.loop.index > 0 && i.phase == completing && i.parent.el.Loop.OutputElement.Parsed != nil {
		for _, name := range i.parent.el.Loop.OutputElement.Parsed.Variables() {
			if value := variables[name]; value != "" && i.variables[name] == "" {
				i.copies, i.variables = merge(i.copies, Variables{name: value}), merge(i.variables, Variables{name: value})
			}
		}
	}
	w.propagate(i, variables)
}

// outputScope returns the scope from which the variables of output mappings and end listeners propagate. The local
// variables of an iteration, such as its output element, are never propagated.
func (i *instance) outputScope() *instance {
	if i.isProcess() || i.loop.index > 0 {
		return i
	}
	return i.parent
}

// ignoresMappings reports whether an element is a manual or undefined task. Tutti: they ignore their mappings.
func ignoresMappings(el *bpmn.Element) bool {
	return el.Type == bpmn.ManualTask || el.Type == bpmn.UndefinedTask
}

// applyInputs applies the input mappings and reports whether all succeeded. Tutti: when they are applied again, a
// variable that has been changed since keeps its value, and no mapping reads its own earlier result.
func (w *world) applyInputs(i *instance) bool {
	if len(i.el.Inputs) == 0 || ignoresMappings(i.el) {
		return true
	}
	if i.mapped == nil {
		i.unmapped = i.variables
	}
	changed, mapped := merge(i.variables), Variables{}
	maps.DeleteFunc(changed, func(name, value string) bool { return i.mapped[name] == value })
	for _, m := range i.el.Inputs {
		name := m.Target[0]
		if _, isChanged := changed[name]; isChanged && i.mapped != nil {
			continue
		}
		value, ok := evaluate(m.Source, i.parent, i.unmapped, changed, mapped)
		if !ok {
			return false
		}
		old, _ := lookup(name, nil, mapped)
		mapped[name] = toJSON(put(old, m.Target[1:], value))
	}
	i.mapped = merge(i.mapped, mapped)
	w.setLocal(i, mapped)
	return true
}

// put returns object with value at the path.
func put(object feel.Value, path []string, value feel.Value) feel.Value {
	if len(path) == 0 {
		return value
	}
	if object.Keys() == nil {
		object = feel.NewContext()
	}
	inner, _ := object.Get(path[0])
	return object.With(path[0], put(inner, path[1:], value))
}

// applyOutputs propagates the result of an instance, or what its output mappings select, and reports whether all
// mappings succeeded.
func (w *world) applyOutputs(i *instance) bool {
	el, result := i.el, i.result
	if el.Type == bpmn.EventBasedGateway || el.Handler != nil || ignoresMappings(el) {
		return true // the first two pass their result on
	}
	switch i.result = nil; {
	case len(el.Outputs) > 0:
		w.setLocal(i, result)
		return w.applyOutputMappings(i)
	case el.Called != nil && !el.Called.PropagateAllChild:
		// Tutti: end listeners and the output element can read what is not propagated.
		if len(listenersOf(el, bpmn.ListenerEnd)) > 0 || i.loop.index > 0 && outputCollection(el.Scope) != "" {
			w.setLocal(i, result)
		}
	case hasLocalEventVariables(el):
		if el.Event != bpmn.ErrorEvent {
			w.propagate(i.parent, i.variables)
		}
	default:
		w.propagateResult(i, result)
	}
	return true
}

// hasLocalEventVariables reports whether the variables of an event become local when it is activated. Tutti: they are
// also propagated, except those of an error.
func hasLocalEventVariables(el *bpmn.Element) bool {
	return el.Type == bpmn.BoundaryEvent && el.Handler == nil ||
		el.Type == bpmn.StartEvent && el.Scope.Type == bpmn.ProcessType
}

func (w *world) applyOutputMappings(i *instance) bool {
	mapped := Variables{}
	for _, m := range i.el.Outputs {
		value, ok := evaluate(m.Source, i, i.returned, i.variables, mapped)
		if !ok {
			w.exposeReturned(i)
			return false
		}
		old, _ := lookup(m.Target[0], i.outputScope(), mapped)
		mapped[m.Target[0]] = toJSON(put(old, m.Target[1:], value))
	}
	w.propagateResult(i.outputScope(), mapped)
	return true
}

// exposeReturned prepares a call activity for the retry of its output mappings. Tutti: the called process's variables
// that they read become local if they differ from the visible ones, so that an operator can correct them.
func (w *world) exposeReturned(i *instance) {
	for _, m := range i.el.Outputs {
		for _, name := range m.Source.Parsed.Variables() {
			if value := i.returned[name]; value != "" && i.variables[name] == "" && i.owner(name).variables[name] != value {
				w.setLocal(i, Variables{name: value})
			}
		}
	}
	i.returned = nil
}
