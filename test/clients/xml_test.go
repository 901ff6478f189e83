//go:build integration

package clients

import (
	"bytes"
	"encoding/xml"
	"fmt"
	"io"
	"strings"

	"github.com/tutti-io/tutti/internal/xmlread"
)

// element is an editable XML element that preserves namespace prefixes.
type element struct {
	prefix, name string
	attrs        []xml.Attr
	children     []any // *element or escaped text
	parent       *element
}

func parseXML(data []byte) (*element, error) {
	d := xml.NewDecoder(bytes.NewReader(xmlread.UTF8(data)))
	top := &element{}
	at := top
	for {
		token, err := d.RawToken()
		if err == io.EOF {
			break
		}
		if err != nil {
			return nil, err
		}
		switch t := token.(type) {
		case xml.StartElement:
			e := &element{prefix: t.Name.Space, name: t.Name.Local, attrs: t.Copy().Attr, parent: at}
			at.children = append(at.children, e)
			at = e
		case xml.EndElement:
			if at.parent == nil {
				return nil, fmt.Errorf("</%s> ends nothing", t.Name.Local)
			}
			at = at.parent
		case xml.CharData:
			at.children = append(at.children, escape(string(t)))
		}
	}
	if len(top.elements("")) != 1 || at != top {
		return nil, fmt.Errorf("the file is not one element")
	}
	return top.elements("")[0], nil
}

func escape(s string) string {
	var b strings.Builder
	_ = xml.EscapeText(&b, []byte(s)) // writing to a strings.Builder cannot fail
	return b.String()
}

func (e *element) write(b *strings.Builder) {
	name := e.name
	if e.prefix != "" {
		name = e.prefix + ":" + name
	}
	b.WriteString("<" + name)
	for _, a := range e.attrs {
		prefix := ""
		if a.Name.Space != "" {
			prefix = a.Name.Space + ":"
		}
		fmt.Fprintf(b, ` %s%s="%s"`, prefix, a.Name.Local, escape(a.Value))
	}
	b.WriteString(">")
	for _, c := range e.children {
		if child, ok := c.(*element); ok {
			child.write(b)
		} else {
			b.WriteString(c.(string))
		}
	}
	b.WriteString("</" + name + ">")
}

// elements lists the children of a name, or all when it is empty.
func (e *element) elements(name string) (out []*element) {
	for _, c := range e.children {
		if child, ok := c.(*element); ok && (name == "" || child.name == name) {
			out = append(out, child)
		}
	}
	return out
}

func (e *element) first(name string) *element {
	if all := e.elements(name); len(all) > 0 {
		return all[0]
	}
	return nil
}

// each visits an element and all below it.
func (e *element) each(visit func(*element)) {
	visit(e)
	for _, c := range e.elements("") {
		c.each(visit)
	}
}

func (e *element) attr(name string) string {
	for _, a := range e.attrs {
		if a.Name.Local == name && a.Name.Space == "" {
			return a.Value
		}
	}
	return ""
}

func (e *element) set(name, value string) {
	for i, a := range e.attrs {
		if a.Name.Local == name && a.Name.Space == "" {
			e.attrs[i].Value = value
			return
		}
	}
	e.attrs = append(e.attrs, xml.Attr{Name: xml.Name{Local: name}, Value: value})
}

func (e *element) text() string {
	var b strings.Builder
	for _, c := range e.children {
		if s, ok := c.(string); ok {
			b.WriteString(s)
		}
	}
	return strings.TrimSpace(b.String())
}
