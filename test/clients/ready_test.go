package clients

import (
	"encoding/xml"
	"fmt"
	"slices"
	"strings"
)

// ready gives a model what it lacks to run, as somebody would who takes a drawing to a cluster: processes become executable, tasks get
// the type of a job, events their names and times, gateways their conditions, and what nothing leads to a start event. What is there
// stays: what the model's author drew wrong stays wrong.
func ready(data []byte) (string, error) {
	root, err := parseXML(data)
	if err != nil {
		return "", err
	}
	m := &readying{root: root}
	zeebe := xml.Attr{Name: xml.Name{Space: "xmlns", Local: "zeebe"}, Value: "http://camunda.org/schema/zeebe/1.0"}
	if !slices.Contains(root.attrs, zeebe) {
		root.attrs = append(root.attrs, zeebe)
	}
	root.each(func(e *element) {
		if e.prefix == root.prefix {
			m.element(e)
		}
	})
	if p := root.first("process"); p != nil {
		at := slices.Index(root.children, any(p)) + 1
		for _, e := range m.added {
			root.children = slices.Insert(root.children, at, any(e))
		}
	}
	var b strings.Builder
	root.write(&b)
	return b.String(), nil
}

type readying struct {
	root  *element
	added []*element // further elements of the file: messages, signals, errors, escalations
}

// child makes an element of BPMN.
func (m *readying) child(name string, text string) *element {
	return &element{prefix: m.root.prefix, name: name, children: []any{escape(text)}}
}

func (m *readying) element(e *element) {
	switch e.name {
	case "process":
		e.set("isExecutable", "true")
		m.start(e)
	case "subProcess":
		if e.attr("triggeredByEvent") != "true" {
			m.start(e)
		}
	case "boundaryEvent":
		if !slices.ContainsFunc(e.elements(""), func(x *element) bool { return strings.HasSuffix(x.name, "EventDefinition") }) {
			timer := m.child("timerEventDefinition", "")
			timer.parent = e
			e.children = append(e.children, timer)
		}
	case "task":
		e.name = "serviceTask"
		m.element(e)
	case "serviceTask", "sendTask", "businessRuleTask", "scriptTask":
		if !slices.ContainsFunc([]string{"taskDefinition", "calledDecision", "script"}, func(name string) bool { return m.has(e, name) }) {
			m.extend(e, "taskDefinition", "type", "work")
		}
	case "callActivity":
		if !m.has(e, "calledElement") {
			m.extend(e, "calledElement", "processId", "called")
		}
	case "multiInstanceLoopCharacteristics":
		if !m.has(e, "loopCharacteristics") {
			m.extend(e, "loopCharacteristics", "inputCollection", "=[1, 2]")
		}
		m.expression(e.first("completionCondition"), "=false")
	case "message":
		m.name(e)
		if !m.has(e, "subscription") {
			m.extend(e, "subscription", "correlationKey", `="key"`)
		}
	case "signal":
		m.name(e)
	case "error", "escalation":
		if e.attr(e.name+"Code") == "" {
			e.set(e.name+"Code", "code-"+e.attr("id"))
		}
	case "receiveTask":
		m.refer(e, "message")
	case "messageEventDefinition", "signalEventDefinition", "errorEventDefinition", "escalationEventDefinition":
		m.event(e)
	case "linkEventDefinition":
		m.name(e)
	case "timerEventDefinition":
		m.timer(e)
	case "conditionalEventDefinition":
		m.expression(e.first("condition"), "=go")
	case "sequenceFlow":
		m.flow(e)
	}
}

// nodes are what a token can be at; those of these names need something that leads to them.
var nodes = strings.Fields(`task userTask manualTask serviceTask sendTask receiveTask businessRuleTask scriptTask callActivity subProcess adHocSubProcess
	exclusiveGateway inclusiveGateway parallelGateway eventBasedGateway intermediateCatchEvent intermediateThrowEvent endEvent`)

// start gives a scope without start event one, with flows to all that nothing leads to.
func (m *readying) start(scope *element) {
	if scope.first("startEvent") != nil {
		return
	}
	reached := map[string]bool{}
	for _, f := range scope.elements("sequenceFlow") {
		reached[f.attr("targetRef")] = true
	}
	id := "start-" + scope.attr("id")
	start := m.child("startEvent", "")
	start.set("id", id)
	added := []any{start}
	for _, e := range scope.elements("") {
		if !slices.Contains(nodes, e.name) || reached[e.attr("id")] || e.attr("id") == "" || e.attr("triggeredByEvent") == "true" ||
			e.attr("isForCompensation") == "true" || e.first("linkEventDefinition") != nil {
			continue
		}
		flow := m.child("sequenceFlow", "")
		flow.set("id", fmt.Sprintf("%s-%d", id, len(added)))
		flow.set("sourceRef", id)
		flow.set("targetRef", e.attr("id"))
		added = append(added, flow)
	}
	for _, x := range added {
		x.(*element).parent = scope
	}
	at := len(scope.children)
	for i, c := range scope.children {
		if e, ok := c.(*element); ok && slices.Contains([]string{"association", "group", "textAnnotation"}, e.name) {
			at = i
			break
		}
	}
	scope.children = slices.Insert(scope.children, at, added...)
}

func (m *readying) name(e *element) {
	if e.attr("name") == "" {
		e.set("name", "name-"+e.attr("id"))
	}
}

// has tells whether an element has an extension of the cluster's.
func (m *readying) has(e *element, name string) bool {
	ext := e.first("extensionElements")
	return ext != nil && slices.ContainsFunc(ext.elements(name), func(x *element) bool { return x.prefix == "zeebe" })
}

func (m *readying) extend(e *element, name, attr, value string) {
	ext := e.first("extensionElements")
	if ext == nil {
		ext = m.child("extensionElements", "")
		at := 0
		if docs := e.elements("documentation"); len(docs) > 0 {
			at = slices.Index(e.children, any(docs[len(docs)-1])) + 1
		}
		e.children = slices.Insert(e.children, at, any(ext))
	}
	x := &element{prefix: "zeebe", name: name}
	x.set(attr, value)
	ext.children = append(ext.children, x)
}

// expression replaces what is no FEEL, as expressions of other engines are not.
func (m *readying) expression(e *element, otherwise string) {
	if e != nil && !strings.HasPrefix(e.text(), "=") {
		e.children = []any{escape(otherwise)}
	}
}

func (m *readying) event(e *element) {
	what := strings.TrimSuffix(e.name, "EventDefinition")
	throwing := e.parent != nil && (e.parent.name == "endEvent" || e.parent.name == "intermediateThrowEvent")
	if what == "message" && throwing && !m.has(e.parent, "taskDefinition") {
		m.extend(e.parent, "taskDefinition", "type", "work")
	}
	if throwing || what == "message" || what == "signal" {
		m.refer(e, what)
	}
}

// refer gives an element that names no message, signal, error or escalation one of its own.
func (m *readying) refer(e *element, what string) {
	if e.attr(what+"Ref") != "" {
		return
	}
	id := fmt.Sprintf("added-%s-%d", what, len(m.added))
	to := m.child(what, "")
	to.set("id", id)
	m.added = append(m.added, to)
	m.element(to)
	e.set(what+"Ref", id)
}

func (m *readying) timer(e *element) {
	for _, name := range []string{"timeDate", "timeDuration", "timeCycle"} {
		if t := e.first(name); t != nil {
			if text := t.text(); text == "" || strings.Contains(text, "{") {
				t.children = []any{map[string]string{"timeDate": "2030-01-01T00:00:00Z", "timeDuration": "PT1H", "timeCycle": "R2/PT1H"}[name]}
			}
			return
		}
	}
	name, text := "timeDuration", "PT1H"
	if e.parent.name == "startEvent" && e.parent.parent.attr("triggeredByEvent") != "true" {
		name, text = "timeCycle", "R2/PT1H"
	}
	e.children = append(e.children, m.child(name, text))
}

// flow gives a flow out of a gateway that decides a condition where it needs one.
func (m *readying) flow(e *element) {
	condition := e.first("conditionExpression")
	m.expression(condition, "=true")
	if condition != nil || e.parent == nil {
		return
	}
	out := 0
	for _, f := range e.parent.elements("sequenceFlow") {
		if f.attr("sourceRef") == e.attr("sourceRef") {
			out++
		}
	}
	for _, from := range slices.Concat(e.parent.elements("exclusiveGateway"), e.parent.elements("inclusiveGateway")) {
		if from.attr("id") == e.attr("sourceRef") && out > 1 && from.attr("default") != e.attr("id") {
			e.children = append(e.children, m.child("conditionExpression", "=true"))
		}
	}
}
