package apigen

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"
)

// Integer fields that hold a duration in milliseconds, or a Unix time in milliseconds.
var (
	durationFields  = []string{"timeout", "requestTimeout", "retryBackOff", "timeToLive"}
	timestampFields = []string{"ActivatedJobResult.deadline", "ClockPinRequest.timestamp", "TimerWaitStateDetails.dueDate"}
)

// goType returns the Go type of f's value, without a wrapper for absence or null.
func (c *clientGenerator) goType(o *Object, f *Field) string {
	switch {
	case f.Type.Kind == Int64 && slices.Contains(durationFields, f.Name):
		return "Duration"
	case f.Type.Kind == Int64 && o != nil && slices.Contains(timestampFields, o.Name+"."+f.Name):
		return "Instant"
	case f.Type.Kind == SortKind:
		return "[]Sort[" + searchedEntity(o.Name) + "SortField]"
	}
	return c.valueType(f.Type)
}

func (c *clientGenerator) valueType(t *Type) string {
	switch t.Kind {
	case String:
		if key := stringKeyName(t); key != "" {
			return key
		}
		return "string"
	case Bool:
		return "bool"
	case Int32:
		return "int"
	case Int64:
		return "int64"
	case Time:
		if t.MayBeEmpty {
			return "DateChange"
		}
		return "time.Time"
	case KeyKind, EnumKind, ObjectKind:
		return t.declaredName()
	case List:
		return "[]" + c.valueType(t.Elem)
	case Map:
		return "map[string]" + c.valueType(t.Elem)
	case AnyJSON, StringOrNumber:
		return "Value"
	case JSONObject:
		return "Object"
	case FilterKind:
		return "Filter[" + c.valueType(t.Elem) + "]"
	case PageKind:
		return pageTypes[strings.Join(t.PageModes, " ")]
	case Binary:
		return "File"
	}
	panic(fmt.Sprintf("type of unknown kind %d", t.Kind))
}

// pageTypes maps the pagination modes of a search to the client's page type.
var pageTypes = map[string]string{"from after before": "Page", "from": "OffsetPage", "after": "CursorPage"}

// fieldType returns the declared Go type of f. It adds a wrapper for absence or null unless the zero value expresses
// it.
func (c *clientGenerator) fieldType(o *Object, f *Field) string {
	t := c.goType(o, f)
	switch {
	case f.Type.Kind == ObjectKind && f.Type.Object.Union == nil && !f.Type.Object.Filter && (f.Nullable || !f.Required):
		return "*" + t
	case !isScalar(f.Type) || t == "DateChange":
		return t
	case isExactFilter(o, f) || zeroMeansAbsent(o, f):
		return t
	case f.Nullable:
		return "Nullable[" + t + "]"
	case !f.Required:
		return "Opt[" + t + "]"
	}
	return t
}

// isExactFilter reports whether f is an optional equality filter for which the empty string means no condition.
func isExactFilter(o *Object, f *Field) bool {
	if o == nil || !o.Filter || f.Required {
		return false
	}
	return f.Type.Kind == String || f.Type.Kind == KeyKind || f.Type.Kind == EnumKind
}

// zeroMeansAbsent reports whether an optional request field needs no wrapper because its zero value is the default or
// is invalid. This is not so in updates, where an empty string clears a value, or in filters.
func zeroMeansAbsent(o *Object, f *Field) bool {
	version := f.Type.Kind == Int32 && strings.HasSuffix(strings.ToLower(f.Name), "version")
	if f.Required || o != nil && (o.InResponse && !o.InRequest || o.Filter && !version || isUpdate(o)) {
		return false
	}
	if f.Default != nil && f.Default.Scalar != nil &&
		slices.Contains([]string{"", "0", "false"}, fmt.Sprint(f.Default.Scalar)) {
		return true
	}
	switch f.Type.Kind {
	case String, KeyKind, EnumKind, Time:
		return true
	case Int32, Int64:
		return slices.Contains(durationFields, f.Name) || version || f.Type.Min != nil && *f.Type.Min > 0
	}
	return false
}

// isUpdate reports whether o describes changes to an entity.
func isUpdate(o *Object) bool {
	if strings.HasSuffix(o.Name, "Changeset") || strings.HasSuffix(o.Name, "Corrections") {
		return true
	}
	return strings.Contains(o.Name, "Update") && findField(o, "changeset") == nil
}

// jsonTag returns the struct tag of f. Nil lists, maps and unions are omitted even if required, so that the server
// reports them as missing.
func jsonTag(f *Field) string {
	omit := ""
	if !f.Required || f.Type.Kind == List || f.Type.Kind == Map ||
		f.Type.Kind == ObjectKind && f.Type.Object.Union != nil {
		omit = ",omitzero"
	}
	return fmt.Sprintf("`json:\"%s%s\"`", f.Name, omit)
}

func (c *clientGenerator) emitRequestTypes() *emitter {
	return c.emitObjects(func(o *Object) bool { return o.InRequest })
}

func (c *clientGenerator) emitResponseTypes() *emitter {
	return c.emitObjects(func(o *Object) bool { return !o.InRequest })
}

func (c *clientGenerator) emitObjects(wanted func(*Object) bool) *emitter {
	variants := map[*Object]bool{}
	for _, o := range c.model.Objects {
		if wanted(o) && o.Union != nil {
			for _, v := range o.Union.Variants {
				variants[v.Object] = true
			}
		}
	}
	body := &emitter{}
	for _, o := range c.model.Objects {
		switch {
		case !wanted(o) || variants[o]:
		case o.Union != nil:
			c.emitUnion(body, o)
		case c.isForm(o):
			c.emitForm(body, o)
		default:
			c.emitStruct(body, o)
		}
	}
	var imports []string
	for _, path := range []string{"encoding/json", "time"} {
		if strings.Contains(body.b.String(), path[strings.LastIndex(path, "/")+1:]+".") {
			imports = append(imports, path)
		}
	}
	e := newFile("client", imports...)
	e.b.Write(body.b.Bytes())
	return e
}

func (c *clientGenerator) emitStruct(e *emitter, o *Object) {
	c.declare(o.Name, "an object")
	e.comment("", c.typeDoc(o))
	e.line("type %s struct {", o.Name)
	c.emitFields(e, o, "")
	e.line("}")
	e.line("")
	c.emitRequestTimeout(e, o)
	c.emitUnionFieldDecoder(e, o)
}

// emitRequestTimeout emits the method that tells the client how long the server may hold the request.
func (c *clientGenerator) emitRequestTimeout(e *emitter, o *Object) {
	f := findField(o, "requestTimeout")
	if f == nil || !o.InRequest {
		return
	}
	e.line("func (v %s) waits() time.Duration { return time.Duration(v.RequestTimeout) }", o.Name)
	e.line("")
}

func (c *clientGenerator) emitFields(e *emitter, o *Object, discriminator string) {
	for _, f := range o.Fields {
		if f.Name == discriminator {
			continue
		}
		e.comment("\t", clientFieldDoc(f))
		e.line("\t%s %s %s", f.GoName, c.fieldType(o, f), jsonTag(f))
	}
}

func clientFieldDoc(f *Field) string {
	doc := f.Doc
	if f.Type.Kind == Int64 && slices.Contains(durationFields, f.Name) {
		doc = strings.TrimSuffix(doc, ", in milliseconds.") + "."
		doc = strings.ReplaceAll(strings.ReplaceAll(doc, ", in milliseconds", ""), "..", ".")
	}
	if text := defaultText(f); text != "" {
		doc = strings.TrimSpace(fmt.Sprintf("%s Default: %s.", doc, text))
	}
	if f.Deprecated {
		doc = strings.TrimSpace(doc + "\n\nDeprecated: only older clusters need it.")
	}
	return doc
}

// defaultText formats the default value of f, or returns "" if it is the zero value.
func defaultText(f *Field) string {
	if f.Default == nil || f.Default.Scalar == nil {
		return ""
	}
	text := fmt.Sprint(f.Default.Scalar)
	if ms, err := strconv.Atoi(text); err == nil && slices.Contains(durationFields, f.Name) {
		text = (time.Duration(ms) * time.Millisecond).String()
	}
	if slices.Contains([]string{"0", "0s", "false"}, text) {
		return ""
	}
	return text
}

// emitUnion emits a sealed interface and its variants.
func (c *clientGenerator) emitUnion(e *emitter, o *Object) {
	c.declare(o.Name, "a choice")
	e.comment("", c.typeDoc(o)+" "+variantsDoc(o))
	e.line("type %s interface {", o.Name)
	e.line("is%s()", o.Name)
	if hasTenant(o) {
		e.line("inTenant(*Client) %s", o.Name)
	}
	e.line("}")
	e.line("")
	for _, v := range o.Union.Variants {
		c.emitVariant(e, o, v)
	}
	c.emitUnionDecoder(e, o)
}

func (c *clientGenerator) emitVariant(e *emitter, o *Object, v *Variant) {
	name := c.declare(v.Object.Name, "a variant of "+o.Name)
	if v.Object.Doc != "" {
		e.comment("", c.docSentence(name, v.Object.Doc))
	} else {
		e.comment("", fmt.Sprintf("%s is a variant of %s.", name, o.Name))
	}
	e.line("type %s struct {", name)
	c.emitFields(e, v.Object, o.Union.Discriminator)
	e.line("}")
	e.line("")
	e.line("func (%s) is%s() {}", name, o.Name)
	e.line("")
	c.emitVariantTenant(e, o, v.Object)
	if f := findField(v.Object, "requestTimeout"); f != nil {
		e.line("func (v %s) waits() time.Duration { return time.Duration(v.RequestTimeout) }", name)
		e.line("")
	}
	if o.Union.Discriminator == "" {
		return
	}
	e.line("// MarshalJSON encodes the variant with its discriminator field.")
	e.line("func (v %s) MarshalJSON() ([]byte, error) {", name)
	e.line("type plain %s", name)
	e.line("return json.Marshal(struct {")
	e.line("Choice string `json:%q`", o.Union.Discriminator)
	e.line("plain")
	e.line("}{%q, plain(v)})", v.Value)
	e.line("}")
	e.line("")
}

// hasTenant reports whether the client's default tenant applies to the request body o.
func hasTenant(o *Object) bool {
	f := findField(o, "tenantId")
	return f != nil && !o.Search && !f.Required && f.Type.Kind == String
}

// emitVariantTenant emits the method that fills in the default tenant of a union variant.
func (c *clientGenerator) emitVariantTenant(e *emitter, union, variant *Object) {
	if !hasTenant(union) {
		return
	}
	if !hasTenant(variant) {
		panic(fmt.Sprintf("%s has a tenant and its choice %s does not", union.Name, variant.Name))
	}
	e.line("func (v %s) inTenant(c *Client) %s {", variant.Name, union.Name)
	e.line("v.TenantID = c.tenant(v.TenantID)")
	e.line("return v")
	e.line("}")
	e.line("")
}

func (c *clientGenerator) isForm(o *Object) bool {
	return slices.ContainsFunc(c.model.Operations, func(op *Operation) bool { return op.Form == o })
}

// emitForm emits a multipart request type and the method that writes its parts.
func (c *clientGenerator) emitForm(e *emitter, o *Object) {
	c.declare(o.Name, "a form")
	e.comment("", c.typeDoc(o)+" It is sent as multipart/form-data; files are streamed.")
	e.line("type %s struct {", o.Name)
	for _, f := range o.Fields {
		e.comment("\t", f.Doc)
		e.line("\t%s %s", f.GoName, c.fieldType(o, f))
	}
	e.line("}")
	e.line("")
	e.line("func (r %s) parts(w *formWriter) {", o.Name)
	for _, f := range o.Fields {
		switch {
		case f.Type.Kind == Binary:
			e.line("w.file(%q, r.%s)", f.Name, f.GoName)
		case f.Type.Kind == List && f.Type.Elem.Kind == Binary:
			e.line("for _, f := range r.%s {\nw.file(%q, f)\n}", f.GoName, f.Name)
		case f.Type.Kind == ObjectKind:
			e.line("if r.%s != nil {\nw.json(%q, r.%s)\n}", f.GoName, f.Name, f.GoName)
		case f.Type.Kind == List:
			e.line("for _, v := range r.%s {\nw.json(%q, v)\n}", f.GoName, f.Name)
		default:
			e.line("if r.%s != \"\" {\nw.text(%q, r.%s)\n}", f.GoName, f.Name, f.GoName)
		}
	}
	e.line("}")
	e.line("")
}
