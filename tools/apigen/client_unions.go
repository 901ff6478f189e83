package apigen

// emitUnionDecoder emits the function that decodes a union in a response by its discriminator.
func (c *clientGenerator) emitUnionDecoder(e *emitter, o *Object) {
	if !o.InResponse {
		return
	}
	e.line("func (UnknownVariant) is%s() {}\n", o.Name)
	e.line("func decode%s(data json.RawMessage) (%s, error) {", o.Name, o.Name)
	e.line("variant, err := readVariant(data, %q)", o.Union.Discriminator)
	e.line("switch variant.Type {")
	for _, v := range o.Union.Variants {
		e.line("case %q:\nreturn decodeAs[%s](data)", v.Value, v.Object.Name)
	}
	e.line("}\nreturn variant, err\n}\n")
}

// emitUnionFieldDecoder emits UnmarshalJSON for a response type with fields that hold a union or a list of unions.
// encoding/json cannot decode into interfaces.
func (c *clientGenerator) emitUnionFieldDecoder(e *emitter, o *Object) {
	var fields []*Field
	for _, f := range o.Fields {
		if o.InResponse && unionOf(f.Type) != nil {
			fields = append(fields, f)
		}
	}
	if len(fields) == 0 {
		return
	}
	e.line("// UnmarshalJSON decodes each union to its variant, or to an [UnknownVariant].")
	e.line("func (v *%s) UnmarshalJSON(data []byte) error {", o.Name)
	e.line("type plain %s", o.Name)
	e.line("return json.Unmarshal(data, &struct {\n*plain")
	for _, f := range fields {
		e.line("%s fieldDecoder `json:%q`", f.GoName, f.Name)
	}
	e.line("}{\n(*plain)(v),")
	for _, f := range fields {
		decoder := "unionDecoder"
		if f.Type.Kind == List {
			decoder = "unionListDecoder"
		}
		e.line("%s(&v.%s, decode%s),", decoder, f.GoName, unionOf(f.Type).Name)
	}
	e.line("})\n}\n")
}

// unionOf returns the union that t is or lists, or nil.
func unionOf(t *Type) *Object {
	if t.Kind == List {
		t = t.Elem
	}
	if t.Kind == ObjectKind && t.Object.Union != nil {
		return t.Object
	}
	return nil
}
