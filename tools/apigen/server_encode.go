package apigen

import "fmt"

// emitEncoders emits an AppendJSON method for every object of a response.
func (s *serverGenerator) emitEncoders() *emitter {
	e := newFile("contract")
	for _, o := range s.model.Objects {
		if o.InResponse && !o.isResponseUnion() {
			s.emitEncoder(e, o)
		}
	}
	if s.anyOptional {
		e.line("// appendName appends a field name, preceded by a comma unless it is the first.")
		e.line("func appendName(b []byte, name string) []byte {")
		e.line("if b[len(b)-1] != '{' {\nb = append(b, ',')\n}")
		e.line("return append(append(append(b, '\"'), name...), '\"', ':')\n}")
		e.line("")
	}
	for _, op := range s.model.Operations {
		if op.Result == nil || op.Result.Kind != List {
			continue
		}
		e.line("// %sResult is the result of %s.", op.GoName, op.ID)
		e.line("type %sResult %s", op.GoName, s.goType(op.Result))
		e.line("")
		e.line("// AppendJSON appends the value as JSON.")
		e.line("func (v *%sResult) AppendJSON(b []byte) []byte {\nreturn %s\n}", op.GoName, s.encodeExpr(op.Result, "*v"))
		e.line("")
	}
	return e
}

// emitEncoder emits the AppendJSON method of o. Optional fields are written only if set.
func (s *serverGenerator) emitEncoder(e *emitter, o *Object) {
	e.line("// AppendJSON appends the value as JSON.")
	e.line("func (v *%s) AppendJSON(b []byte) []byte {", o.Name)
	all := true
	for _, f := range o.Fields {
		all = all && f.Required
	}
	if !all {
		s.anyOptional = true
		e.line("b = append(b, '{')")
	}
	for i, f := range o.Fields {
		value := s.encodeFieldExpr(f)
		switch {
		case all && i == 0:
			e.line("b = append(b, `{%q:`...)", f.Name)
		case all:
			e.line("b = append(b, `,%q:`...)", f.Name)
		case !f.Required && !f.Nullable && f.Default == nil:
			e.line("if %s {\nb = appendName(b, %q)\nb = %s\n}", s.isSetExpr(f), f.Name, value)
			continue
		default:
			e.line("b = appendName(b, %q)", f.Name)
		}
		if f.Type.Kind == ObjectKind && f.Nullable {
			e.line("if v.%s == nil {\nb = appendNull(b)\n} else {\nb = %s\n}", f.GoName, value)
			continue
		}
		e.line("b = %s", value)
	}
	e.line("return append(b, '}')\n}")
	e.line("")
}

// isSetExpr returns the Go condition under which the optional field f is set.
func (s *serverGenerator) isSetExpr(f *Field) string {
	if isScalar(f.Type) {
		return "v." + f.GoName + ".IsSet()"
	}
	return "v." + f.GoName + " != nil"
}

func (s *serverGenerator) encodeFieldExpr(f *Field) string {
	value := "v." + f.GoName
	if isOptional(f) && isScalar(f.Type) {
		return fmt.Sprintf("appendOpt(b, %s, %s)", value, s.encodeFunc(f.Type))
	}
	if f.Nullable && f.Type.Kind == JSONObject {
		return "appendJSON(b, " + value + ")"
	}
	return s.encodeExpr(f.Type, value)
}

// encodeExpr returns a Go expression that appends value, of type t, to the buffer b.
func (s *serverGenerator) encodeExpr(t *Type, value string) string {
	switch t.Kind {
	case ObjectKind:
		return value + ".AppendJSON(b)"
	case List:
		if t.Elem.Kind == ObjectKind {
			return "appendObjects(b, " + value + ")"
		}
		return fmt.Sprintf("appendList(b, %s, %s)", value, s.encodeFunc(t.Elem))
	case Map:
		if t.Elem.Kind == ObjectKind {
			return fmt.Sprintf("appendMap(b, %s, func(b []byte, v %s) []byte { return v.AppendJSON(b) })",
				value, s.goType(t.Elem))
		}
		return fmt.Sprintf("appendMap(b, %s, %s)", value, s.encodeFunc(t.Elem))
	}
	return fmt.Sprintf("%s(b, %s)", s.encodeFunc(t), value)
}

// encodeFunc returns the name of the function that encodes a scalar of type t.
func (s *serverGenerator) encodeFunc(t *Type) string {
	switch t.Kind {
	case String, EnumKind:
		return "appendString"
	case Bool:
		return "appendBool"
	case Int32, Int64:
		return "appendInt"
	case Time:
		return "appendTime"
	case KeyKind:
		return "appendKey"
	case AnyJSON, StringOrNumber:
		return "appendJSON"
	case JSONObject:
		return "appendJSONObject"
	}
	panic(fmt.Sprintf("writing a type of unknown kind %d", t.Kind))
}
