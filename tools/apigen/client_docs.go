package apigen

import (
	"fmt"
	"strings"
)

// usageDocs describes each object by the first operation or object that refers to it.
func usageDocs(m *Model) map[*Object]string {
	r := map[*Object]string{}
	note := func(o *Object, format string, args ...any) {
		if o != nil && r[o] == "" {
			r[o] = fmt.Sprintf(format, args...)
		}
	}
	for _, op := range m.Operations {
		note(op.Body, "is the request body of [Client.%s].", op.GoName)
		if op.Body != nil && op.Body.Search {
			if f := findField(op.Body, "filter"); f != nil {
				note(f.Type.Object, "is the filter of [Client.%s]. All conditions that are set must match.", op.GoName)
			}
		}
		if op.Result == nil {
			continue
		}
		note(op.Result.Object, "is the response of [Client.%s].", op.GoName)
		if op.Result.Kind == ObjectKind {
			if items := findField(op.Result.Object, "items"); items != nil && items.Type.Elem != nil {
				note(items.Type.Elem.Object, "is an item returned by [Client.%s].", op.GoName)
			}
		}
	}
	for changed := true; changed; {
		changed = false
		for _, o := range m.Objects {
			if r[o] == "" {
				continue
			}
			for _, f := range o.Fields {
				t := f.Type
				for t.Elem != nil {
					t = t.Elem
				}
				if t.Object != nil && r[t.Object] == "" {
					note(t.Object, "is used in [%s.%s].", o.Name, f.GoName)
					changed = true
				}
			}
		}
	}
	return r
}

// typeDoc returns the doc comment of o: its description, or else its usage.
func (c *clientGenerator) typeDoc(o *Object) string {
	if doc := c.docSentence(o.Name, o.Doc); doc != "" {
		return doc
	}
	if role := c.usageDocs[o]; role != "" {
		return o.Name + " " + role
	}
	return fmt.Sprintf("%s is %s.", o.Name, withArticle(phrase(o.Name)))
}

// linkingVerbs maps the first word of a description to the verb that links it to the type's name.
var linkingVerbs = map[string]string{"One": "is", "Changes": "holds", "Whether": "indicates"}

// docSentence joins a type's name and description into a Go doc comment.
func (c *clientGenerator) docSentence(name, doc string) string {
	first, _, _ := strings.Cut(doc, " ")
	if verb, ok := linkingVerbs[first]; ok {
		return strings.Join(strings.Fields(name+" "+verb+" "+strings.ToLower(doc[:1])+doc[1:]), " ")
	}
	return docSentence(name, doc, "", false)
}

// variantsDoc returns a sentence that lists the variants of a union.
func variantsDoc(o *Object) string {
	var names []string
	for _, v := range o.Union.Variants {
		names = append(names, "["+v.Object.Name+"]")
	}
	last := len(names) - 1
	if last == 0 {
		return "The only variant is " + names[0] + "."
	}
	return "It is one of " + strings.Join(names[:last], ", ") + " or " + names[last] + "."
}
