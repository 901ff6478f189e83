package feel

var contextFunctions = map[string][]builtin{
	"get entries": {fn("context", "c", getEntries), fn("m", "c", getEntries)},
	"get value": {
		fn("context,key", "c*", getValue), fn("m,key", "c*", getValue), fn("context,keys", "c*", getValue),
	},
	"context put":   {fn("context,key,value", "c**", contextPut), fn("context,keys,value", "c**", contextPut)},
	"put":           {fn("context,key,value", "c**", contextPut), fn("context,keys,value", "c**", contextPut)},
	"context merge": {variadic(fn("contexts", "l", contextMerge))},
	"put all":       {variadic(fn("contexts", "l", contextMerge))},
	"context":       {fn("entries", "*", contextOf)},
}

func getEntries(ev *evaluation, a []Value) Value {
	var out []Value
	for k, v := range a[0].Entries() {
		if v.kind == KindFunction {
			continue
		}
		ev.chargeSteps(1)
		ev.chargeBytes(3 * valueSize)
		out = append(out, NewContext(Entry{"key", String(k)}, Entry{"value", v}))
	}
	return ev.newList(out)
}

// dataEntry returns a context entry, or null if it is missing or a function.
func (v Value) dataEntry(key string) Value {
	if e, _ := v.Get(key); e.kind != KindFunction {
		return e
	}
	return Null
}

// getValue implements get value() for a key or a path of keys.
func getValue(ev *evaluation, a []Value) Value {
	if a[1].kind == KindString {
		return a[0].dataEntry(a[1].text())
	}
	if a[1].kind != KindList {
		return invalidArguments(a)
	}
	keys := a[1].items()
	if len(keys) == 0 {
		return Null
	}
	v := a[0]
	for _, k := range keys {
		ev.chargeSteps(1)
		if k.kind != KindString {
			return Null
		}
		v = v.dataEntry(k.text())
	}
	return v
}

func contextPut(ev *evaluation, a []Value) Value {
	switch a[1].kind {
	case KindString:
		return ev.put(a[0], a[1:2], a[2])
	case KindList:
		keys := a[1].items()
		for _, k := range keys {
			if k.kind != KindString {
				return invalidArguments(a)
			}
		}
		if len(keys) == 0 {
			return Null
		}
		return ev.put(a[0], keys, a[2])
	}
	return invalidArguments(a)
}

// put returns c with the entry at the path keys set to v, creating nested contexts as needed.
func (ev *evaluation) put(c Value, keys []Value, v Value) Value {
	ev.enter(1)
	defer ev.leave(1)
	ev.chargeSteps(c.Len())
	ev.chargeBytes((c.Len() + 1) * (valueSize + 16))
	key := keys[0].text()
	if len(keys) > 1 {
		v = ev.put(c.dataEntry(key), keys[1:], v)
	}
	return c.With(key, v)
}

func contextMerge(ev *evaluation, a []Value) Value {
	b := newContextBuilder(4)
	for _, c := range a[0].items() {
		if c.kind != KindContext {
			return Null
		}
		ev.chargeSteps(c.Len())
		ev.chargeBytes(c.Len() * (valueSize + 16))
		b.putAll(c)
	}
	return b.value()
}

// contextOf returns a context of a list of contexts with the entries `key` and `value`.
func contextOf(ev *evaluation, a []Value) Value {
	if a[0].kind != KindList {
		return Null
	}
	b := newContextBuilder(len(a[0].items()))
	for _, e := range a[0].items() {
		ev.chargeSteps(1)
		ev.chargeBytes(valueSize + 16)
		key, _ := e.Get("key")
		value, ok := e.Get("value")
		if key.kind != KindString || !ok {
			return Null
		}
		b.put(key.text(), value)
	}
	return b.value()
}
