package bpmn

import "bytes"

// namespace identifies an XML namespace.
type namespace uint8

const (
	spaceNone  namespace = iota // no namespace: BPMN's own attributes
	spaceBPMN                   // bpmn:
	spaceZeebe                  // zeebe:
	spaceXSI                    // xsi:
	spaceOther                  // anything else: diagrams, other vendors
)

const (
	uriBPMN  = "http://www.omg.org/spec/BPMN/20100524/MODEL"
	uriZeebe = "http://camunda.org/schema/zeebe/1.0"
	uriXSI   = "http://www.w3.org/2001/XMLSchema-instance"
)

func namespaceOf(uri string) namespace {
	switch uri {
	case "":
		return spaceNone
	case uriBPMN:
		return spaceBPMN
	case uriZeebe:
		return spaceZeebe
	case uriXSI:
		return spaceXSI
	}
	return spaceOther
}

// node is one XML element. Elements of foreign namespaces are counted and checked but not kept.
type node struct {
	space               namespace
	name                string
	attrs               []attr
	text                []byte
	line                int
	parent, first, last *node
	next                *node // sibling
	process             *node // the bpmn:process around it, itself included
	// outer is the element that flows connect to, and inner is the scope of the node's children. They differ for
	// multi-instance activities and ad-hoc sub-processes.
	outer, inner *Element
	isRead       bool // a zeebe element that the builder has used
}

type attr struct {
	space namespace
	name  string
	value string
}

// attr returns the value of an attribute without namespace, or "" if it is missing.
func (n *node) attr(name string) string {
	v, _ := n.lookupAttr(name)
	return v
}

func (n *node) lookupAttr(name string) (string, bool) {
	for i := range n.attrs {
		if n.attrs[i].space == spaceNone && n.attrs[i].name == name {
			return n.attrs[i].value, true
		}
	}
	return "", false
}

// is reports whether n is the BPMN element of that name.
func (n *node) is(name string) bool { return n.space == spaceBPMN && n.name == name }

// isExecutable reports whether n is an executable process or inside one.
func (n *node) isExecutable() bool {
	return n.process != nil && boolAttr(n.process, "isExecutable", false)
}

// child finds the first child of that name in the BPMN namespace.
func (n *node) child(name string) *node { return n.childIn(spaceBPMN, name) }

// childIn returns the first child with the given namespace and name, or nil.
func (n *node) childIn(s namespace, name string) *node {
	for c := n.first; c != nil; c = c.next {
		if c.space == s && c.name == name {
			return c
		}
	}
	return nil
}

// content returns the text directly inside n without the white space around it.
func (n *node) content() string { return string(bytes.TrimSpace(n.text)) }

// nextInPreorder returns the next node below root in document order, or nil.
func (n *node) nextInPreorder(root *node) *node {
	if n.first != nil {
		return n.first
	}
	return n.skipSubtree(root)
}

// skipSubtree is like nextInPreorder but skips n's descendants.
func (n *node) skipSubtree(root *node) *node {
	for n != root {
		if n.next != nil {
			return n.next
		}
		n = n.parent
	}
	return nil
}
