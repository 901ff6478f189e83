package apigen

import (
	"fmt"
	"strings"
)

// emitDecoders emits a decode method for every object of a request.
func (s *serverGenerator) emitDecoders() *emitter {
	e := newFile("contract", "math", "time")
	for _, o := range s.model.Objects {
		if o.InRequest && !s.isForm(o) {
			s.emitDecoder(e, o)
		}
	}
	e.line("var _ time.Time")
	return e
}

// isForm reports whether o is a multipart body. Handlers decode those themselves.
func (s *serverGenerator) isForm(o *Object) bool {
	for _, op := range s.model.Operations {
		if op.Form == o {
			return true
		}
	}
	return false
}

func fieldTableName(o *Object) string { return "fieldsOf" + o.Name }

// emitFieldTable emits the decoder's metadata for o and returns the bit mask of its required fields.
func (s *serverGenerator) emitFieldTable(e *emitter, o *Object) uint64 {
	var names []string
	var required uint64
	for i, f := range o.Fields {
		names = append(names, f.Name)
		if f.Required && !f.Nullable { // many clients omit null fields
			required |= 1 << uint(i)
		}
	}
	e.line("var %s = fieldTable{names: []string{%s}, required: %#x, closed: %t}",
		fieldTableName(o), joinQuoted(names), required, o.Closed)
	e.line("")
	return required
}

func (s *serverGenerator) emitDecoder(e *emitter, o *Object) {
	required := s.emitFieldTable(e, o)
	e.line("func (v *%s) decode(r *reader) {", o.Name)
	for _, f := range o.Fields {
		if value := s.defaultValue(f); value != "" {
			e.line("v.%s = %s", f.GoName, value)
		}
	}
	e.line("if !r.openObject() {\nreturn\n}")
	if len(o.Fields) > 0 {
		e.line("var seen uint64")
	}
	e.line("for r.nextField() {\nswitch string(r.name) {")
	for i, f := range o.Fields {
		e.line("case %q:", f.Name)
		e.line("if %s {", s.decodeCondition(f, i))
		s.emitFieldDecoding(e, f)
		e.line("}")
	}
	e.line("default:\nr.skipUnknown(&%s)\n}\n}", fieldTableName(o))
	if required != 0 {
		e.line("r.checkRequired(&%s, seen)", fieldTableName(o))
	}
	s.emitUnionChecks(e, o)
	for _, f := range o.Fields {
		if f.Type.Kind == List && f.Type.Unique {
			e.line("checkUnique(r, v.%s, %q)", f.GoName, f.Name)
		}
	}
	e.line("}")
	e.line("")
}

func (s *serverGenerator) defaultValue(f *Field) string {
	if f.Type.Kind == PageKind {
		return "Page{Limit: defaultLimit}"
	}
	if f.Default == nil || f.Required || f.Nullable {
		return ""
	}
	switch f.Type.Kind {
	case EnumKind:
		return f.Type.Enum.Name + goName(f.Default.Text())
	case String:
		if f.Default.Text() == "" {
			return ""
		}
		return fmt.Sprintf("%q", f.Default.Text())
	case Int32, Int64:
		if n, _ := f.Default.Int(); n != 0 {
			return fmt.Sprint(n)
		}
	case Bool:
		if f.Default.Bool() {
			return "true"
		}
	}
	return ""
}

// decodeCondition returns the Go condition under which the value of f is decoded.
func (s *serverGenerator) decodeCondition(f *Field, bit int) string {
	switch {
	case f.Nullable && isScalar(f.Type):
		return fmt.Sprintf("r.nullable(&seen, %d, &v.%s.state)", bit, f.GoName)
	case f.Required && !f.Nullable:
		return fmt.Sprintf("r.required(&seen, %d)", bit)
	}
	return fmt.Sprintf("r.optional(&seen, %d)", bit)
}

func (s *serverGenerator) emitFieldDecoding(e *emitter, f *Field) {
	value := s.decodeExpr(f.Type)
	switch {
	case f.Type.Kind == ObjectKind && isOptional(f):
		e.line("v.%s = new(%s)", f.GoName, f.Type.Object.Name)
		e.line("v.%s.decode(r)", f.GoName)
	case f.Type.Kind == ObjectKind:
		e.line("v.%s.decode(r)", f.GoName)
	case isOptional(f) && isScalar(f.Type):
		e.line("v.%s = Some(%s)", f.GoName, value)
	default:
		e.line("v.%s = %s", f.GoName, value)
	}
}

// decodeExpr returns a Go expression that decodes a value of type t.
func (s *serverGenerator) decodeExpr(t *Type) string {
	switch t.Kind {
	case String:
		return "r.string(" + s.stringRule(t) + ")"
	case Bool:
		return "r.bool()"
	case Int32:
		low, high := numberBounds(t)
		return fmt.Sprintf("r.int32(%s, %s)", low, high)
	case Int64:
		low, high := numberBounds(t)
		return fmt.Sprintf("r.integer(%s, %s)", low, high)
	case Time:
		if t.MayBeEmpty {
			return "r.timeOrEmpty()"
		}
		return "r.time()"
	case KeyKind:
		return t.Name + "(r.key())"
	case EnumKind:
		return fmt.Sprintf("%s(r.enum(%s))", t.Enum.Name, enumValuesName(t.Enum))
	case AnyJSON:
		return "r.raw()"
	case JSONObject:
		return "r.rawObject()"
	case StringOrNumber:
		return "r.stringOrNumber()"
	case Map:
		return fmt.Sprintf("readMap(r, %s, %s)", s.listRule(t), s.decodeFunc(t.Elem))
	case ObjectKind:
		return "readObject[" + t.Object.Name + "](r)"
	case List:
		return fmt.Sprintf("readList(r, %s, %s)", s.listRule(t), s.decodeFunc(t.Elem))
	case FilterKind:
		return fmt.Sprintf("readFilter(r, %s, %s)", filterOperatorMask(t.Operators), s.decodeFunc(t.Elem))
	case SortKind:
		return fmt.Sprintf("r.sort([]string{%s})", joinQuoted(t.Fields))
	case PageKind:
		return "r.page(" + pageModeMask(t.PageModes) + ")"
	}
	panic(fmt.Sprintf("package contract has no decoder for kind %d", t.Kind))
}

// decodeFunc returns a Go expression for a function that decodes a value of type t.
func (s *serverGenerator) decodeFunc(t *Type) string {
	if t.Kind == ObjectKind {
		return "readObject[" + t.Object.Name + "]"
	}
	if t.Kind == String && s.stringRule(t) == "nil" {
		return "readString"
	}
	return fmt.Sprintf("func(r *reader) %s { return %s }", s.goType(t), s.decodeExpr(t))
}

func filterOperatorMask(operators []string) string {
	parts := []string{"basicOps"}
	for _, op := range operators {
		switch op {
		case "$notIn":
			parts = append(parts, "notInOp")
		case "$like":
			parts = append(parts, "likeOp")
		case "$gt":
			parts = append(parts, "ordinalOps")
		}
	}
	return strings.Join(parts, "|")
}

func pageModeMask(forms []string) string {
	var parts []string
	for _, f := range forms {
		parts = append(parts, "page"+goName(f))
	}
	return strings.Join(parts, "|")
}

// emitUnionChecks emits the code that selects and validates the variant of a union.
func (s *serverGenerator) emitUnionChecks(e *emitter, o *Object) {
	u := o.Union
	if u == nil {
		return
	}
	bit := map[string]int{}
	for i, f := range o.Fields {
		bit[f.Name] = i
	}
	if u.Discriminator == "" {
		var choice uint64
		for _, v := range u.Variants {
			choice |= 1 << uint(bit[v.Required[0]]) // the handler tells apart variants that share this field
		}
		e.line("r.checkOneOf(&%s, seen, %#x)", fieldTableName(o), choice)
		return
	}
	field := goName(u.Discriminator)
	e.line("if !v.%s.IsSet() {", field)
	if u.DiscriminatorRequired {
		e.line("r.violateAt(%q, \"is required\")\nreturn\n}", u.Discriminator)
	} else {
		e.line("v.%s = Some(%q)", field, u.Variants[0].Value)
		for _, v := range u.Variants[1:] {
			var own uint64
			for _, name := range v.UniqueFields {
				own |= 1 << uint(bit[name])
			}
			e.line("if seen&%#x != 0 {\nv.%s = Some(%q)\n}", own, field, v.Value)
		}
		e.line("}")
	}
	var values []string
	e.line("switch v.%s.Value() {", field)
	for _, v := range u.Variants {
		values = append(values, v.Value)
		var needed uint64
		for _, name := range v.Required {
			if name != u.Discriminator {
				needed |= 1 << uint(bit[name])
			}
		}
		if needed != 0 {
			e.line("case %q:\nr.checkRequired(&fieldTable{names: %s.names, required: %#x}, seen)",
				v.Value, fieldTableName(o), needed)
		}
	}
	e.line("}")
	e.line("r.checkVariant(%q, v.%s.Value(), %s)", u.Discriminator, field, joinQuoted(values))
}
