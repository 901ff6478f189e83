package dmn

import (
	"errors"
	"slices"
	"strings"

	"github.com/tutti-io/tutti/feel"
	"github.com/tutti-io/tutti/internal/diagnostic"
	"github.com/tutti-io/tutti/internal/xmlread"
)

// Parse parses and compiles a DMN file. name identifies the file in problems. The error is an *InvalidError.
func Parse(name string, data []byte) (*Requirements, error) {
	b := &builder{
		problems:    problems{diagnostic.Collector{File: name}},
		expressions: map[string]parseResult{},
		tests:       map[string]parseResult{},
		decisions:   map[*node]*Decision{},
		invocables:  map[*node]*invocable{},
		models:      map[string]*node{},
		imports:     map[string]bool{},
	}
	doc, err := readXML(data)
	if err != nil {
		var bad *xmlread.Error
		errors.As(err, &bad)
		b.Problems = append(b.Problems, Problem{File: name, Line: bad.Line, Message: bad.Message})
		return nil, b.Err()
	}
	b.doc, b.warnings.File = doc, name
	model := b.model()
	if err := b.Err(); err != nil {
		return nil, err
	}
	model.file, model.Warnings = name, b.warnings.Sorted()
	return model, nil
}

// builder compiles a document. It continues after a problem in order to find all of them; the result is then discarded.
type builder struct {
	problems
	warnings    problems
	doc         *document
	expressions map[string]parseResult // each distinct text is parsed once
	tests       map[string]parseResult
	decisions   map[*node]*Decision
	invocables  map[*node]*invocable
	models      map[string]*node // business knowledge models and decision services by name, the first of each
	imports     map[string]bool  // namespaces of imported models
	scope       []string         // names defined by the enclosing boxed expressions
}

type parseResult struct {
	expr *feel.Expression
	err  error
}

func (b *builder) model() *Requirements {
	root := b.doc.root
	m := &Requirements{
		ID:        root.attr("id"),
		Name:      root.attr("name"),
		Namespace: root.attr("namespace"),
		Version:   b.doc.version,
		byID:      map[string]*Decision{},
	}
	if m.Name == "" {
		b.addf(root, "", "the definitions have no name; add name=\"…\"")
	}
	if m.ID == "" {
		m.ID = m.Name
	}
	for _, n := range b.doc.dups {
		b.addf(n, "", "the id '%s' is used twice, first in line %d; ids must be unique in a file",
			clip(n.attr("id")), b.doc.ids[n.attr("id")].line)
	}
	for _, n := range root.children {
		name := n.attr("name")
		switch {
		case n.is("import"):
			b.imports[n.attr("namespace")] = true
		case (n.is("businessKnowledgeModel") || n.is("decisionService")) && name != "" && b.models[name] == nil:
			b.models[name] = n
		}
	}
	nodes := root.childrenNamed("decision")
	for _, n := range nodes {
		d := b.declare(n)
		m.decisions = append(m.decisions, d)
		if m.byID[d.ID] == nil {
			m.byID[d.ID] = d
		}
	}
	if b.reportCycles(nodes, requiredDecisions, "decisions") ||
		b.reportCycles(root.childrenNamed("businessKnowledgeModel"), requiredKnowledge, "business knowledge models") {
		return nil // the steps below need an acyclic graph
	}
	for _, n := range nodes {
		b.compileDecision(n, b.decisions[n])
	}
	return m
}

// declare creates a decision without its logic, so that other decisions can reference it.
func (b *builder) declare(n *node) *Decision {
	d := &Decision{ID: n.attr("id"), Name: n.attr("name")}
	if d.Name == "" {
		b.addf(n, "", "the decision has no name; add name=\"…\"")
	}
	if d.ID == "" {
		d.ID = d.Name
	}
	d.resultName = d.ID
	if v := n.child("variable"); v != nil {
		d.resultName, d.resultType = v.attr("name"), v.attr("typeRef")
		if d.resultName == "" {
			b.addf(v, "variable", "the variable of the decision has no name; add name=\"…\"")
		}
	}
	if ext := n.child("extensionElements"); ext != nil {
		for _, c := range ext.children {
			if c.space == spaceZeebe && c.name == "versionTag" {
				d.VersionTag = c.attr("value")
			}
		}
	}
	b.decisions[n] = d
	return d
}

// compileDecision adds the requirements and logic to a declared decision.
func (b *builder) compileDecision(n *node, d *Decision) {
	for _, r := range n.childrenNamed("informationRequirement") {
		if ref := r.child("requiredDecision"); ref != nil {
			if to := b.resolveHref(ref, "decision"); to != nil {
				other := b.decisions[to]
				d.requires = append(d.requires, other)
				other.shared, other.required = other.required, true
			}
		}
	}
	d.invocables = b.requiredInvocables(n)
	b.scope = b.scope[:0]
	for _, r := range d.requires {
		b.scope = append(b.scope, r.resultName)
	}
	for _, k := range d.invocables {
		b.scope = append(b.scope, k.name)
	}
	body := boxedChild(n)
	if body == nil {
		b.addf(n, "",
			"the decision has no logic; expected a decision table, a literal expression or another boxed expression")
		return
	}
	if d.logic = b.logic(body, ""); d.logic != nil {
		d.Type = d.logic.kind()
	}
}

// resolveHref returns the element that ref's href points to, or reports a problem.
func (b *builder) resolveHref(ref *node, kinds ...string) *node {
	href := ref.attr("href")
	prefix, id, ok := strings.Cut(href, "#")
	if !ok {
		b.addf(ref, ref.name, "the reference '%s' is invalid; expected href=\"#id\" of an element of this file", clip(href))
		return nil
	}
	to := b.doc.ids[id]
	switch {
	case to == nil && b.imports[prefix]:
		b.addf(ref, ref.name, "'%s' is an element of an imported model; imports are not read: put all decisions that "+
			"belong together into one file", clip(href))
	case to == nil:
		b.addf(ref, ref.name, "'%s' refers to an element that this file does not have", clip(href))
	case to.parent != b.doc.root || !slices.Contains(kinds, to.name) || to.space != spaceDMN:
		b.addf(ref, ref.name, "'%s' refers to a %s; expected a %s", clip(href), to.name, strings.Join(kinds, " or "))
	default:
		return to
	}
	return nil
}

// requiredDecisions returns n's requiredDecision references.
func requiredDecisions(n *node) (refs []*node) {
	for _, r := range n.childrenNamed("informationRequirement") {
		refs = append(refs, r.childrenNamed("requiredDecision")...)
	}
	return refs
}

func requiredKnowledge(n *node) (refs []*node) {
	for _, r := range n.childrenNamed("knowledgeRequirement") {
		refs = append(refs, r.childrenNamed("requiredKnowledge")...)
	}
	return refs
}

// reportCycles records a problem for each requirement cycle. It is iterative because chains may be long.
func (b *builder) reportCycles(nodes []*node, refs func(*node) []*node, what string) (found bool) {
	type step struct {
		n    *node
		next []*node
	}
	const open, closed = 1, 2
	state := map[*node]int{}
	for _, start := range nodes {
		if state[start] != 0 {
			continue
		}
		state[start] = open
		for stack := []step{{start, refs(start)}}; len(stack) > 0; {
			top := &stack[len(stack)-1]
			if len(top.next) == 0 {
				state[top.n] = closed
				stack = stack[:len(stack)-1]
				continue
			}
			ref := top.next[0]
			top.next = top.next[1:]
			_, id, _ := strings.Cut(ref.attr("href"), "#")
			to := b.doc.ids[id]
			if to == nil || to.name != start.name {
				continue
			}
			switch state[to] {
			case open:
				b.addf(ref, "", "the requirements of the %s form a cycle: it requires '%s', which requires it", what, clip(id))
				found = true
			case 0:
				state[to] = open
				stack = append(stack, step{to, refs(to)})
			}
		}
	}
	return found
}

// requiredInvocables compiles the targets of n's knowledge requirements. As in Camunda 8, unreferenced models are not
// validated.
func (b *builder) requiredInvocables(n *node) (out []*invocable) {
	for _, ref := range requiredKnowledge(n) {
		if to := b.resolveHref(ref, "businessKnowledgeModel", "decisionService"); to != nil {
			out = append(out, b.compileInvocable(to))
		}
	}
	return out
}

func (b *builder) compileInvocable(n *node) *invocable {
	if k := b.invocables[n]; k != nil {
		return k
	}
	k := &invocable{id: n.attr("id"), name: n.attr("name")}
	if k.name == "" {
		b.addf(n, "", "the %s has no name; add name=\"…\"", n.name)
	}
	b.invocables[n] = k
	outer := b.scope
	defer func() { b.scope = outer }()
	b.scope = nil
	if n.is("decisionService") {
		b.service(n, k)
		return k
	}
	k.invocables = b.requiredInvocables(n)
	for _, known := range k.invocables {
		b.scope = append(b.scope, known.name)
	}
	if f := n.child("encapsulatedLogic"); f != nil {
		k.params = b.params(f, "encapsulated logic")
		if body := b.requiredBody(f, "encapsulated logic"); body != nil {
			k.logic = b.logic(body, "")
		}
	}
	return k
}

// service compiles a decision service. Its parameters are its input data and then its input decisions.
func (b *builder) service(n *node, k *invocable) {
	s := &service{}
	for _, ref := range n.childrenNamed("inputData") {
		if to := b.resolveHref(ref, "inputData"); to != nil {
			k.params = append(k.params, param{name: variableName(to)})
		}
	}
	for _, ref := range n.childrenNamed("inputDecision") {
		if to := b.resolveHref(ref, "decision"); to != nil {
			s.inputs = append(s.inputs, b.decisions[to])
			k.params = append(k.params, param{name: b.decisions[to].resultName})
		}
	}
	for _, ref := range n.childrenNamed("outputDecision") {
		if to := b.resolveHref(ref, "decision"); to != nil {
			s.outputs = append(s.outputs, b.decisions[to])
		}
	}
	if len(s.outputs) == 0 {
		b.addf(n, "", "the decision service has no output decision")
	}
	k.logic = s
}

func variableName(n *node) string {
	if v := n.child("variable"); v != nil && v.attr("name") != "" {
		return v.attr("name")
	}
	return n.attr("name")
}
