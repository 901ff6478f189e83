package apigen

import "fmt"

// emitSearchMethods emits the methods that expose filters, sorting and paging in a generic form.
func (s *serverGenerator) emitSearchMethods() *emitter {
	e := newFile("contract")
	for _, o := range s.model.Objects {
		if o.Filter && o.Name != variableFilter {
			s.emitConditions(e, o)
		}
	}
	for _, o := range s.model.Objects {
		if o.Search {
			s.emitSearchRequestMethods(e, o)
		}
	}
	return e
}

// variableFilter names the filter schema for variable values, whose conversion is hand-written in package contract.
const variableFilter = "VariableValueFilterProperty"

func (s *serverGenerator) emitConditions(e *emitter, o *Object) {
	e.line("// Conditions returns the filter's conditions, all of which must match.")
	e.line("func (v *%s) Conditions() []Condition {", o.Name)
	e.line("var c []Condition")
	for _, f := range o.Fields {
		value := "v." + f.GoName
		switch {
		case f.Type.Kind == FilterKind:
			e.line("c = addFilter(c, %q, %s, %s)", f.Name, value, s.valueConverter(f.Type.Elem))
		case f.Type.Kind == Map:
			e.line("c = addEntries(c, %q, %s)", f.Name, value)
		case f.Type.Kind == List && f.Type.Elem.Kind == ObjectKind && f.Type.Elem.Object.Name == variableFilter:
			e.line("c = addVariables(c, %q, %s)", f.Name, value)
		case f.Type.Kind == List && f.Type.Elem.Kind == ObjectKind:
			e.line("if len(%s) > 0 {", value)
			e.line("or := Condition{Field: %q, Op: OpOr}", f.Name)
			e.line("for i := range %s {\nor.Any = append(or.Any, %s[i].Conditions())\n}", value, value)
			e.line("c = append(c, or)\n}")
		case f.Type.Kind == List && f.Type.Elem.Kind == FilterKind:
			e.line("for _, f := range %s {\nc = addFilter(c, %q, f, %s)\n}", value, f.Name, s.valueConverter(f.Type.Elem.Elem))
		case f.Type.Kind == List:
			op := "OpIn"
			if f.Type.Unique {
				op = "OpHasAll"
			}
			name := f.Name
			e.line("c = addList(c, %q, %s, %s, %s)", name, op, value, s.valueConverter(f.Type.Elem))
		case isOptional(f):
			e.line("c = addEqual(c, %q, %s, %s)", f.Name, value, s.valueConverter(f.Type))
		default:
			e.line("c = addEqual(c, %q, Some(%s), %s)", f.Name, value, s.valueConverter(f.Type))
		}
	}
	e.line("return c\n}")
	e.line("")
}

// valueConverter returns the name of the function that converts a value of type t to a filter operand.
func (s *serverGenerator) valueConverter(t *Type) string {
	switch t.Kind {
	case String, EnumKind:
		return "stringValue[" + s.goType(t) + "]"
	case Int32, Int64, KeyKind:
		return "numberValue[" + s.goType(t) + "]"
	case Time:
		return "timeValue"
	case Bool:
		return "boolValue"
	}
	panic(fmt.Sprintf("comparing with a type of unknown kind %d", t.Kind))
}

func (s *serverGenerator) emitSearchRequestMethods(e *emitter, o *Object) {
	sorting, conditions := "nil", "nil"
	var filter *Field
	for _, f := range o.Fields {
		switch {
		case f.Type.Kind == SortKind:
			sorting = "v." + f.GoName
		case f.Name == "filter":
			filter = f
		}
	}
	e.line("// Paging returns the requested page.")
	e.line("func (v *%s) Paging() Page { return v.Page.paging() }", o.Name)
	e.line("")
	e.line("// Sorting returns the requested order; empty means any stable order.")
	e.line("func (v *%s) Sorting() []SortField { return %s }", o.Name, sorting)
	e.line("")
	e.line("// Conditions returns the search's conditions, all of which must match.")
	e.line("func (v *%s) Conditions() []Condition {", o.Name)
	if filter != nil {
		conditions = "v.Filter.Conditions()"
		if isOptional(filter) {
			e.line("if v.Filter == nil {\nreturn nil\n}")
		}
	}
	e.line("return %s\n}", conditions)
	e.line("")
}
