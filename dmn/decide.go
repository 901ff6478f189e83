package dmn

import (
	"slices"

	"github.com/tutti-io/tutti/feel"
)

// evalDecision evaluates d after its required decisions. A cached result is reused, but its trace entries are repeated,
// as in Camunda 8.
func (r *run) evalDecision(d *Decision) (feel.Value, error) {
	if o, ok := r.cache[d]; ok {
		return r.replayTrace(o)
	}
	if err := r.enter(); err != nil {
		return feel.Null, &decisionError{d.ID, err}
	}
	defer r.leave()
	from := len(r.evaluated)
	v, err := r.evalUncached(d)
	if !d.shared {
		return v, err
	}
	if r.cache == nil {
		r.cache = map[*Decision]cachedResult{}
	}
	r.cache[d] = cachedResult{v, err, from, len(r.evaluated)}
	return v, err
}

func (r *run) replayTrace(o cachedResult) (feel.Value, error) {
	for i := o.from; i < o.to; i++ {
		if err := r.appendTrace(r.evaluated[i]); err != nil {
			return feel.Null, err
		}
	}
	return o.value, o.err
}

func (r *run) evalUncached(d *Decision) (feel.Value, error) {
	s := newScope(r.root, len(d.requires)+len(d.invocables))
	for _, required := range d.requires {
		v, err := r.evalDecision(required)
		if err != nil {
			return feel.Null, err
		}
		s.put(required.resultName, v)
	}
	r.putFunctions(s, d.invocables)
	v, err := r.evalTraced(d.logic, s, EvaluatedDecision{ID: d.ID, Name: d.Name, Type: d.Type})
	if err == nil {
		err = checkType(v, d.resultType)
	}
	if err != nil {
		return feel.Null, &decisionError{d.ID, err}
	}
	return v, nil
}

// evalTraced evaluates l and appends entry to the trace, with a null output on failure.
func (r *run) evalTraced(l logic, s *scope, entry EvaluatedDecision) (feel.Value, error) {
	var v feel.Value
	var err error
	if t, ok := l.(*table); ok {
		v, err = t.evalWithTrace(r, s, &entry)
	} else {
		v, err = l.eval(r, s)
	}
	if err != nil {
		v = feel.Null
	}
	entry.Output = v
	if c, ok := l.(*boxedContext); ok && c.result == nil {
		entry.Output = withoutFunctions(v)
	}
	if full := r.appendTrace(entry); full != nil && err == nil {
		err = full
	}
	return v, err
}

// withoutFunctions replaces a context's functions with null, as Camunda 8 does.
func withoutFunctions(v feel.Value) feel.Value {
	entries := make([]feel.Entry, 0, v.Len())
	found := false
	for key, entry := range v.Entries() {
		if entry.Kind() == feel.KindFunction {
			entry, found = feel.Null, true
		}
		entries = append(entries, feel.Entry{Key: key, Value: entry})
	}
	if !found {
		return v
	}
	return feel.NewContext(entries...)
}

func (r *run) putFunctions(s *scope, knows []*invocable) {
	for _, k := range knows {
		if k.logic != nil {
			r.putFunction(s, k.name, r.function(k))
		}
	}
}

// function returns k as a function. Its scope has the run's variables, its own requirements and its parameters, but no
// decision results.
func (r *run) function(k *invocable) *feel.Function {
	if f, ok := r.functions[k]; ok {
		return f
	}
	f := &feel.Function{Name: k.name, Params: paramNames(k.params), Call: func(args []feel.Value) (feel.Value, error) {
		s := newScope(r.root, len(k.invocables)+len(args))
		r.putFunctions(s, k.invocables)
		if err := bindArguments(s, k.params, args); err != nil {
			return feel.Null, err
		}
		return r.invoke(k, s)
	}}
	if r.functions == nil {
		r.functions = map[*invocable]*feel.Function{}
	}
	r.functions[k] = f
	return f
}

func paramNames(params []param) []string {
	names := make([]string, len(params))
	for i, p := range params {
		names[i] = p.name
	}
	return names
}

func bindArguments(s *scope, params []param, args []feel.Value) error {
	for i, p := range params {
		if i >= len(args) {
			return evalErrorf("no value is given for the parameter '%s'", p.name)
		}
		if err := checkType(args[i], p.typeRef); err != nil {
			return evalErrorf("parameter '%s': %w", p.name, err)
		}
		s.put(p.name, args[i])
	}
	return nil
}

func (r *run) invoke(k *invocable, s *scope) (feel.Value, error) {
	if err := r.enter(); err != nil {
		return feel.Null, err
	}
	defer r.leave()
	return r.evalTraced(k.logic, s, EvaluatedDecision{ID: k.id, Name: k.name, Type: k.logic.kind()})
}

// eval invokes the target. Unlike with a FEEL call, the target inherits the caller's scope.
func (i *invocation) eval(r *run, s *scope) (feel.Value, error) {
	if i.target.logic == nil {
		return feel.Null, evalErrorf("the business knowledge model '%s' has no logic", i.target.name)
	}
	inner := newScope(s, len(i.bindings)+len(i.target.invocables))
	if err := evalInto(r, s, inner, i.bindings); err != nil {
		return feel.Null, err
	}
	for _, p := range i.target.params {
		v, ok := inner.Lookup(p.name)
		if !ok {
			return feel.Null, evalErrorf("no value is given for the parameter '%s' of '%s'", p.name, i.target.name)
		}
		if err := checkType(v, p.typeRef); err != nil {
			return feel.Null, evalErrorf("parameter '%s' of '%s': %w", p.name, i.target.name, err)
		}
	}
	r.putFunctions(inner, i.target.invocables)
	return r.invoke(i.target, inner)
}

// evalInto evaluates named logic in one scope and puts the values into another.
func evalInto(r *run, s, into *scope, named []namedLogic) error {
	for _, n := range named {
		v, err := n.logic.eval(r, s)
		if err != nil {
			return err
		}
		into.put(n.name, v)
	}
	return nil
}

func (c *call) eval(r *run, s *scope) (feel.Value, error) {
	inner := newScope(s, len(c.bindings))
	if err := evalInto(r, s, inner, c.bindings); err != nil {
		return feel.Null, err
	}
	return r.evalFEEL(c.expr, inner, nil)
}

func (f *function) eval(r *run, s *scope) (feel.Value, error) {
	made := f.closure(r, s)
	return feel.NewFunction("", made.Params, made.Call), nil
}

// closure binds f to s, which must not change afterwards.
func (f *function) closure(r *run, s *scope) *feel.Function {
	return &feel.Function{Params: paramNames(f.params), Call: func(args []feel.Value) (feel.Value, error) {
		inner := newScope(s, len(args))
		if err := bindArguments(inner, f.params, args); err != nil {
			return feel.Null, err
		}
		if err := r.enter(); err != nil {
			return feel.Null, err
		}
		defer r.leave()
		return f.body.eval(r, inner)
	}}
}

// eval evaluates the output decisions, taking the input decisions' results from s.
func (v *service) eval(r *run, s *scope) (feel.Value, error) {
	inner := r.newRun(s)
	inner.cache = make(map[*Decision]cachedResult, len(v.inputs))
	for _, in := range v.inputs {
		given, _ := s.Lookup(in.resultName)
		inner.cache[in] = cachedResult{value: given}
	}
	entries := make([]feel.Entry, len(v.outputs))
	for i, out := range v.outputs {
		value, err := inner.evalDecision(out)
		if err != nil {
			return feel.Null, err
		}
		entries[i] = feel.Entry{Key: out.resultName, Value: value}
	}
	if len(entries) == 1 {
		return entries[0].Value, nil
	}
	return feel.NewContext(entries...), nil
}

// basicTypes maps the type references that are checked to their value kinds. Other types accept any value.
var basicTypes = map[string][]feel.Kind{
	"string":            {feel.KindString},
	"number":            {feel.KindNumber},
	"boolean":           {feel.KindBoolean},
	"time":              {feel.KindTime},
	"date":              {feel.KindDate},
	"dateTime":          {feel.KindDateTime},
	"dayTimeDuration":   {feel.KindDayTimeDuration},
	"yearMonthDuration": {feel.KindYearMonthDuration},
}

func checkType(v feel.Value, typeRef string) error {
	if len(typeRef) > 5 && typeRef[:5] == "feel:" {
		typeRef = typeRef[5:]
	}
	kinds, known := basicTypes[typeRef]
	if !known || v.IsNull() || slices.Contains(kinds, v.Kind()) {
		return nil
	}
	return evalErrorf("expected a value of type '%s', found %s, which is a %s", typeRef, clip(v.String()), v.Kind())
}
