package xmlread

import (
	"encoding/xml"
	"unicode/utf8"
)

// declareNamespaces binds the prefixes that t declares.
func (r *reader) declareNamespaces(t xml.StartElement) error {
	for i := range t.Attr {
		a := &t.Attr[i]
		switch {
		case a.Name.Space == "xmlns":
			if a.Value == "" || a.Name.Local == "xmlns" || (a.Name.Local == "xml") != (a.Value == XML) {
				return r.errorf("the namespace declaration xmlns:%s=\"%s\" is not allowed", Clip(a.Name.Local), Clip(a.Value))
			}
			r.bind(a.Name.Local, a.Value)
		case isNamespaceDeclaration(a.Name):
			r.bind("", a.Value)
		}
	}
	return nil
}

func isNamespaceDeclaration(name xml.Name) bool {
	return name.Space == "xmlns" || name.Space == "" && name.Local == "xmlns"
}

// bind maps a prefix to a namespace and saves the previous binding for unbind.
func (r *reader) bind(prefix, uri string) {
	r.undo = append(r.undo, binding{prefix, r.bound[prefix]})
	r.bound[prefix] = uri
}

// unbind restores the bindings that a closing element replaced.
func (r *reader) unbind(to int) {
	for len(r.undo) > to {
		last := r.undo[len(r.undo)-1]
		r.undo = r.undo[:len(r.undo)-1]
		r.bound[last.prefix] = last.uri
	}
}

// resolve returns the namespace URI of a prefix.
func (r *reader) resolve(prefix string) (string, bool) {
	uri := r.bound[prefix]
	return uri, uri != "" || prefix == ""
}

// readAttributes validates and resolves t's attributes, even for skipped elements.
func (r *reader) readAttributes(t xml.StartElement) error {
	r.element.Attributes = r.element.Attributes[:0]
	var seen map[xml.Name]bool
	if len(t.Attr) > fewAttributes {
		seen = make(map[xml.Name]bool, len(t.Attr))
	}
	for i := range t.Attr {
		a := &t.Attr[i]
		if isDuplicate(t.Attr, i, seen) {
			return r.errorf("<%s> has the attribute %s twice", rawName(t.Name), rawName(a.Name))
		}
		if isNamespaceDeclaration(a.Name) {
			continue
		}
		uri := ""
		if a.Name.Space != "" { // the default namespace does not apply to attributes
			var ok bool
			if uri, ok = r.resolve(a.Name.Space); !ok {
				return r.errorf("the prefix of the attribute %s is not declared; add %s",
					rawName(a.Name), suggestedDeclaration(a.Name.Space))
			}
		}
		r.element.Attributes = append(r.element.Attributes, Attribute{uri, a.Name.Local, a.Value})
	}
	return nil
}

// wellKnownPrefixes maps the usual prefixes in models to their namespaces.
var wellKnownPrefixes = map[string]string{
	"bpmn":   "http://www.omg.org/spec/BPMN/20100524/MODEL",
	"bpmndi": "http://www.omg.org/spec/BPMN/20100524/DI",
	"dc":     "http://www.omg.org/spec/DD/20100524/DC",
	"di":     "http://www.omg.org/spec/DD/20100524/DI",
	"xsi":    "http://www.w3.org/2001/XMLSchema-instance",
	"zeebe":  "http://camunda.org/schema/zeebe/1.0",
}

// suggestedDeclaration returns the xmlns attribute that would declare prefix.
func suggestedDeclaration(prefix string) string {
	uri := wellKnownPrefixes[prefix]
	if uri == "" {
		uri = "…"
	}
	return "xmlns:" + Clip(prefix) + `="` + uri + `"`
}

// fewAttributes is the number up to which comparing all pairs is cheaper than a set.
const fewAttributes = 12

// isDuplicate reports whether attrs[i] repeats an earlier name. seen is nil for short lists.
func isDuplicate(attrs []xml.Attr, i int, seen map[xml.Name]bool) bool {
	name := attrs[i].Name
	if seen != nil {
		before := seen[name]
		seen[name] = true
		return before
	}
	for j := range attrs[:i] {
		if attrs[j].Name == name {
			return true
		}
	}
	return false
}

// rawName formats n as prefix:local for error messages.
func rawName(n xml.Name) string {
	if n.Space != "" {
		return Clip(n.Space + ":" + n.Local)
	}
	return Clip(n.Local)
}

// Clip truncates input that is quoted in a message.
func Clip(s string) string {
	const most = 200
	if len(s) <= most {
		return s
	}
	cut := most
	for cut > 0 && !utf8.RuneStart(s[cut]) {
		cut--
	}
	return s[:cut] + "…"
}
