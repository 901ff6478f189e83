package apigen

import (
	"fmt"
	"math"
	"strings"
)

// Server generates the files of package contract: types, validating decoders, encoders and the operation table.
func Server(m *Model) ([]File, error) {
	s := &serverGenerator{model: m, rules: map[string]string{}}
	return emitAll([]fileSpec{
		{"gen_names.go", s.emitKeysAndEnums},
		{"gen_types.go", s.emitStructs},
		{"gen_decode.go", s.emitDecoders},
		{"gen_encode.go", s.emitEncoders},
		{"gen_search.go", s.emitSearchMethods},
		{"gen_operations.go", s.emitOperations},
		{"gen_rules.go", s.emitRules}, // last, because the other emitters register the rules
	})
}

// serverGenerator holds the state of one call of Server.
type serverGenerator struct {
	model       *Model
	rules       map[string]string // variable name of each validation rule, by its Go expression
	ruleNames   []string
	ruleExprs   []string
	anyOptional bool // some response has an optional field
}

func (s *serverGenerator) emitKeysAndEnums() *emitter {
	e := newFile("contract")
	for _, k := range s.model.Keys {
		e.comment("", docSentence(k.Name, k.Doc, "is a key, a decimal string on the wire.", true))
		e.line("type %s int64", k.Name)
		e.line("")
	}
	for _, enum := range s.model.Enums {
		e.comment("", docSentence(enum.Name, enum.Doc, "One of the values below.", false))
		e.line("type %s string", enum.Name)
		e.line("")
		e.line("const (")
		for _, v := range enum.Values {
			e.line("%s%s %s = %q", enum.Name, goName(v), enum.Name, v)
		}
		e.line(")")
		e.line("")
		e.line("var %s = []string{%s}", enumValuesName(enum), joinQuoted(enum.Values))
		e.line("")
		e.line("// Valid reports whether the contract defines the value.")
		e.line("func (v %s) Valid() bool { return isEnumValue(%s, string(v)) }", enum.Name, enumValuesName(enum))
		e.line("")
	}
	return e
}

func enumValuesName(e *Enum) string { return "valuesOf" + e.Name }

func joinQuoted(values []string) string {
	var b strings.Builder
	for i, v := range values {
		if i > 0 {
			b.WriteString(", ")
		}
		fmt.Fprintf(&b, "%q", v)
	}
	return b.String()
}

func (s *serverGenerator) emitStructs() *emitter {
	e := newFile("contract", "time")
	for _, o := range s.model.Objects {
		if o.isResponseUnion() {
			e.comment("", o.Name+" is a union. "+variantsDoc(o))
			e.line("type %s struct{ Variant }\n", o.Name)
			continue
		}
		doc := docSentence(o.Name, o.Doc, "", false)
		if o.Union != nil {
			doc = strings.TrimSpace(doc + "\n" + unionDoc(o.Union))
			if o.Doc == "" {
				doc = o.Name + " is a union. " + unionDoc(o.Union)
			}
		}
		e.comment("", doc)
		e.line("type %s struct {", o.Name)
		for _, f := range o.Fields {
			e.comment("\t", fieldDoc(f))
			e.line("\t%s %s", f.GoName, s.fieldType(f))
		}
		e.line("}")
		e.line("")
	}
	return e
}

func unionDoc(u *Union) string {
	var choices []string
	for _, v := range u.Variants {
		if u.Discriminator != "" {
			choices = append(choices, fmt.Sprintf("%q", v.Value))
			continue
		}
		choices = append(choices, strings.Join(v.Required, " and "))
	}
	if u.Discriminator != "" {
		return goName(u.Discriminator) + " selects the variant: " + strings.Join(choices, ", ") + "."
	}
	return "It has one of: " + strings.Join(choices, ", ") + "."
}

func fieldDoc(f *Field) string {
	doc := f.Doc
	if f.Deprecated {
		// Not a "Deprecated:" comment, because the server must still set the field.
		doc = strings.TrimSpace(doc + "\nOnly for older clients.")
	}
	return doc
}

// goType returns the Go type of t, without a wrapper for absence or null.
func (s *serverGenerator) goType(t *Type) string {
	switch t.Kind {
	case String:
		return "string"
	case Bool:
		return "bool"
	case Int32:
		return "int32"
	case Int64:
		return "int64"
	case Time:
		return "time.Time"
	case KeyKind, EnumKind, ObjectKind:
		return t.declaredName()
	case List:
		return "[]" + s.goType(t.Elem)
	case Map:
		return "map[string]" + s.goType(t.Elem)
	case AnyJSON, JSONObject, StringOrNumber:
		return "JSON"
	case FilterKind:
		return "Filter[" + s.goType(t.Elem) + "]"
	case SortKind:
		return "[]SortField"
	case PageKind:
		return "Page"
	case Binary:
		return "[]byte"
	}
	panic(fmt.Sprintf("type of unknown kind %d", t.Kind))
}

// isOptional reports whether the Go type of f must represent absence or null.
func isOptional(f *Field) bool {
	return f.Nullable || !f.Required && f.Default == nil
}

// isScalar reports whether the Go type of t has no nil value.
func isScalar(t *Type) bool {
	switch t.Kind {
	case String, Bool, Int32, Int64, Time, KeyKind, EnumKind:
		return true
	}
	return false
}

func (s *serverGenerator) fieldType(f *Field) string {
	t := s.goType(f.Type)
	switch {
	case isOptional(f) && isScalar(f.Type):
		return "Opt[" + t + "]"
	case isOptional(f) && f.Type.Kind == ObjectKind:
		return "*" + t
	}
	return t
}

// patterns maps a regular expression to a faster hand-written matcher in package contract and a description for errors.
var patterns = map[string][2]string{
	`^[\p{L}_][\p{L}\p{N}_\-\.]*$`: {"isXMLName",
		"an id that begins with a letter or an underscore, followed by letters, digits, '_', '-' and '.'"},
	`^[^\x00-\x1F\x7F-\x9F]+$`: {"isIdentityID", "an id without control characters"},
	`^[A-Za-z][A-Za-z0-9_\-:.]{0,99}$`: {"isTag",
		"a tag that begins with a letter, followed by letters, digits, '_', '-', ':' and '.'"},
	`^[a-zA-Z0-9_~@.+-]+$`:  {"isASCIIName", "a name of letters (A-Z, a-z), digits and any of _~@.+-"},
	`^[a-zA-Z0-9_~@.+\-]+$`: {"isASCIIName", "a name of letters (A-Z, a-z), digits and any of _~@.+-"},
	`^\d*\*$`:               {"isNumberPrefix", "a '*', optionally preceded by digits"},
	`^[0-9]+-[0-9]+$`:       {"isNumberPair", "two whole numbers joined by '-'"},
	`^(?:[A-Za-z0-9+/]{4})*(?:[A-Za-z0-9+/]{2}(?:==)?|[A-Za-z0-9+/]{3}=)?$`: {"isBase64", "a base64 string"},
}

// stringRule returns an expression for the validation rule of a string type, or "nil" if it has no constraints.
func (s *serverGenerator) stringRule(t *Type) string {
	var parts []string
	if t.MinLen > 0 {
		parts = append(parts, fmt.Sprintf("min: %d", t.MinLen))
	}
	if t.MaxLen > 0 {
		parts = append(parts, fmt.Sprintf("max: %d", t.MaxLen))
	}
	if t.Pattern != "" {
		check, ok := patterns[t.Pattern]
		if !ok {
			check = [2]string{fmt.Sprintf("regexp.MustCompile(%q).MatchString", t.Pattern), "a match of " + t.Pattern}
		}
		parts = append(parts, "match: "+check[0], fmt.Sprintf("shape: %q", check[1]))
	}
	return s.internRule("string", "stringRule", parts)
}

func (s *serverGenerator) listRule(t *Type) string {
	var parts []string
	if t.MinLen > 0 {
		parts = append(parts, fmt.Sprintf("min: %d", t.MinLen))
	}
	if t.MaxLen > 0 {
		parts = append(parts, fmt.Sprintf("max: %d", t.MaxLen))
	}
	return s.internRule("list", "listRule", parts)
}

// internRule registers a validation rule once and returns an expression for its address, or "nil" if parts is empty.
func (s *serverGenerator) internRule(prefix, goType string, parts []string) string {
	if len(parts) == 0 {
		return "nil"
	}
	expression := goType + "{" + strings.Join(parts, ", ") + "}"
	name, ok := s.rules[expression]
	if !ok {
		name = fmt.Sprintf("%sRule%d", prefix, len(s.ruleNames)+1)
		s.rules[expression] = name
		s.ruleNames = append(s.ruleNames, name)
		s.ruleExprs = append(s.ruleExprs, expression)
	}
	return "&" + name
}

func (s *serverGenerator) emitRules() *emitter {
	var imports []string
	if strings.Contains(strings.Join(s.ruleExprs, ""), "regexp.") {
		imports = append(imports, "regexp")
	}
	e := newFile("contract", imports...)
	e.line("var (")
	for i, name := range s.ruleNames {
		e.line("%s = %s", name, s.ruleExprs[i])
	}
	e.line(")")
	return e
}

func numberBounds(t *Type) (string, string) {
	low, high := int64(math.MinInt32), int64(math.MaxInt32)
	if t.Kind == Int64 {
		low, high = math.MinInt64, math.MaxInt64
	}
	if t.Min != nil {
		low = *t.Min
	}
	if t.Max != nil {
		high = *t.Max
	}
	return intLiteral(low), intLiteral(high)
}

func intLiteral(n int64) string {
	switch n {
	case math.MinInt32:
		return "math.MinInt32"
	case math.MaxInt32:
		return "math.MaxInt32"
	case math.MinInt64:
		return "math.MinInt64"
	case math.MaxInt64:
		return "math.MaxInt64"
	}
	return fmt.Sprint(n)
}
