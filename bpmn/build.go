package bpmn

import "strings"

// elementTypeOf maps XML names to types. Event sub-processes and multi-instance bodies are detected later.
var elementTypeOf = map[string]ElementType{
	"subProcess":             SubProcess,
	"adHocSubProcess":        AdHocSubProcess,
	"startEvent":             StartEvent,
	"endEvent":               EndEvent,
	"intermediateCatchEvent": IntermediateCatchEvent,
	"intermediateThrowEvent": IntermediateThrowEvent,
	"boundaryEvent":          BoundaryEvent,
	"serviceTask":            ServiceTask,
	"userTask":               UserTaskType,
	"scriptTask":             ScriptTask,
	"businessRuleTask":       BusinessRuleTask,
	"sendTask":               SendTask,
	"receiveTask":            ReceiveTask,
	"manualTask":             ManualTask,
	"task":                   UndefinedTask,
	"exclusiveGateway":       ExclusiveGateway,
	"parallelGateway":        ParallelGateway,
	"inclusiveGateway":       InclusiveGateway,
	"eventBasedGateway":      EventBasedGateway,
	"callActivity":           CallActivity,
}

// unsupportedElements are BPMN flow elements that cannot be executed.
var unsupportedElements = map[string]bool{
	"transaction":        true,
	"complexGateway":     true,
	"choreographyTask":   true,
	"subChoreography":    true,
	"callChoreography":   true,
	"implicitThrowEvent": true,
}

// processBuilder builds one process and remembers the XML node of each element and flow.
type processBuilder struct {
	*builder
	root  *node
	p     *Process
	nodes []*node // by Element.Index
	flows []*node // by Flow.Index

	defaultJobPriority Expression // declared on the process
}

// process builds and checks one executable process.
func (b *builder) process(n *node) *Process {
	p := &Process{
		ID: n.attr("id"), Name: n.attr("name"),
		byID: map[string]*Element{}, flowByID: map[string]*Flow{},
	}
	pb := &processBuilder{builder: b, root: n, p: p, defaultJobPriority: b.jobPriority(n)}
	if p.ID == "" {
		b.addf(n, "the process has no id")
	}
	p.Root = pb.addElement(n, ProcessType, nil)
	pb.collectElements()
	pb.connectFlows()
	pb.attachBoundariesAndDefaults()
	for i, e := range p.Elements {
		pb.readAttributes(e, pb.nodes[i])
	}
	pb.resolveStartEvents()
	pb.resolveLinks()
	pb.resolveCompensation()
	before := len(b.Problems)
	pb.validate()
	if b.opts.SkipValidation {
		b.Problems = b.Problems[:before]
	}
	return p
}

// addElement creates an element and registers it in the process and its scope.
func (pb *processBuilder) addElement(n *node, t ElementType, scope *Element) *Element {
	e := &Element{
		Index:        len(pb.p.Elements),
		Process:      pb.p,
		ID:           n.attr("id"),
		Name:         n.attr("name"),
		Type:         t,
		Line:         n.line,
		xmlName:      n.name,
		Scope:        scope,
		Interrupting: true,
	}
	if doc := n.child("documentation"); doc != nil {
		e.Documentation = doc.content()
	}
	if scope != nil {
		e.Depth = scope.Depth + 1
		scope.Children = append(scope.Children, e)
	}
	pb.p.Elements = append(pb.p.Elements, e)
	pb.nodes = append(pb.nodes, n)
	if n.outer == nil {
		n.outer = e
		if e.ID != "" {
			pb.p.byID[e.ID] = e
		}
	}
	n.inner = e
	return e
}

// collectElements creates the process's elements and flows in document order.
func (pb *processBuilder) collectElements() {
	for n := pb.root.first; n != nil; {
		if n.space != spaceBPMN {
			n = n.skipSubtree(pb.root)
			continue
		}
		scope := n.parent.inner
		t, known := elementTypeOf[n.name]
		switch {
		case known && scope != nil:
			pb.addFlowNode(n, t, scope)
		case n.name == "sequenceFlow" && scope != nil:
			f := &Flow{Index: len(pb.p.Flows), ID: n.attr("id"), Name: n.attr("name")}
			pb.p.Flows = append(pb.p.Flows, f)
			pb.flows = append(pb.flows, n)
			if f.ID != "" {
				pb.p.flowByID[f.ID] = f
			} else {
				pb.addf(n, "the sequence flow has no id")
			}
		case unsupportedElements[n.name]:
			pb.addf(n, "elements of type '%s' are not supported; model it with supported elements", n.name)
			n = n.skipSubtree(pb.root)
			continue
		}
		n = n.nextInPreorder(pb.root)
	}
}

// addFlowNode creates a flow node's element, plus its multi-instance body or ad-hoc inner instance.
func (pb *processBuilder) addFlowNode(n *node, t ElementType, scope *Element) {
	if !scope.Type.IsScope() {
		pb.addf(n, "<%s> is not allowed inside <%s>", n.name, n.parent.name)
		return
	}
	if n.attr("id") == "" {
		pb.addf(n, "the element has no id")
	}
	if t == SubProcess && boolAttr(n, "triggeredByEvent", false) {
		t = EventSubProcess
		if scope.Type == AdHocInnerInstance { // subscribe once per ad-hoc sub-process, not per activated element
			scope = scope.Scope
		}
	}
	if loop := n.child("multiInstanceLoopCharacteristics"); loop != nil && t != EventSubProcess && (t.IsActivity()) {
		body := pb.addElement(n, MultiInstanceBody, scope)
		inner := pb.addElement(n, t, body)
		body.Inner = inner
	} else {
		pb.addElement(n, t, scope)
	}
	n.outer.ForCompensation = boolAttr(n, "isForCompensation", false) // an ad-hoc sub-process reads it before its content
	e := n.inner
	if t == EventSubProcess {
		scope.EventSubProcesses = append(scope.EventSubProcesses, e)
	}
	if t == AdHocSubProcess {
		instance := pb.addElement(n, AdHocInnerInstance, e)
		instance.ID, instance.Name = e.ID+"#innerInstance", ""
		pb.p.byID[instance.ID] = instance
		e.Inner = instance
	}
}

// connectFlows resolves the source and target of each sequence flow.
func (pb *processBuilder) connectFlows() {
	for i, f := range pb.p.Flows {
		n := pb.flows[i]
		f.Source, f.Target = pb.resolveFlowEndpoint(n, "sourceRef"), pb.resolveFlowEndpoint(n, "targetRef")
		if f.Source == nil || f.Target == nil {
			continue
		}
		if f.Source.Scope != f.Target.Scope {
			pb.addf(n,
				"the flow leads from '%s' to '%s' across a sub-process boundary; source and target must be in the same scope",
				f.Source.ID, f.Target.ID)
		}
		f.Source.Outgoing = append(f.Source.Outgoing, f)
		f.Target.Incoming = append(f.Target.Incoming, f)
		if c := n.child("conditionExpression"); c != nil {
			pb.readFlowCondition(f, n, c)
		}
	}
}

func (pb *processBuilder) readFlowCondition(f *Flow, n, c *node) {
	src := c.content()
	if src == "" {
		pb.addf(n, "the condition is empty; expected an expression, which begins with '='")
		return
	}
	x := pb.expression(n, "the condition", src, feelOnly)
	f.Condition = &x
}

func (pb *processBuilder) resolveFlowEndpoint(n *node, attr string) *Element {
	ref := n.attr(attr)
	if ref == "" {
		pb.addf(n, "%s must be present and not empty", attr)
		return nil
	}
	e := pb.refElement(ref)
	if e == nil {
		pb.addf(n, "%s names '%s', which is not a flow node of this process", attr, clip(ref))
	}
	return e
}

// refElement resolves a reference to a flow node of this process, or returns nil.
func (pb *processBuilder) refElement(ref string) *Element {
	n := pb.refNode(ref)
	if n == nil || n.process != pb.root || n == pb.root {
		return nil
	}
	return n.outer
}

// refNode resolves an ID reference. A namespace prefix is ignored because imports are not supported.
func (b *builder) refNode(ref string) *node {
	ref = strings.TrimSpace(ref)
	if n := b.doc.ids[ref]; n != nil {
		return n
	}
	if _, local, ok := strings.Cut(ref, ":"); ok {
		return b.doc.ids[local]
	}
	return nil
}

// attachBoundariesAndDefaults links boundary events to activities and default flows to their sources.
func (pb *processBuilder) attachBoundariesAndDefaults() {
	for i, e := range pb.p.Elements {
		n := pb.nodes[i]
		if e.Type == BoundaryEvent {
			e.Interrupting = boolAttr(n, "cancelActivity", true)
			host := pb.refElement(n.attr("attachedToRef"))
			switch {
			case host == nil || !host.Type.IsActivity():
				pb.addf(n, "a boundary event must be attached to an activity; attachedToRef is '%s'", clip(n.attr("attachedToRef")))
			case host.Scope != e.Scope:
				pb.addf(n, "the activity '%s' that the boundary event is attached to is in another scope", host.ID)
			default:
				e.AttachedTo = host
				host.Boundaries = append(host.Boundaries, e)
			}
		}
		if ref := n.attr("default"); ref != "" && e == n.outer {
			pb.resolveDefaultFlow(e, n, ref)
		}
	}
}

func (pb *processBuilder) resolveDefaultFlow(e *Element, n *node, ref string) {
	for _, f := range e.Outgoing {
		if f.ID == ref {
			e.Default = f
			return
		}
	}
	pb.addf(n, "the default flow '%s' does not start here", clip(ref))
}
