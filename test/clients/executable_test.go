//go:build integration

package clients

import (
	"encoding/xml"
	"fmt"
	"slices"
	"strings"
)

// makeExecutable adds what a drawing needs to run: job types, event names, timer definitions, conditions and start
// events. It does not correct modeling errors.
func makeExecutable(data []byte) (string, error) {
	root, err := parseXML(data)
	if err != nil {
		return "", err
	}
	m := &modelCompleter{root: root}
	zeebe := xml.Attr{Name: xml.Name{Space: "xmlns", Local: "zeebe"}, Value: "http://camunda.org/schema/zeebe/1.0"}
	if !slices.Contains(root.attrs, zeebe) {
		root.attrs = append(root.attrs, zeebe)
	}
	root.each(func(e *element) {
		if e.prefix == root.prefix {
			m.complete(e)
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

type modelCompleter struct {
	root  *element
	added []*element // new root elements: messages, signals, errors and escalations
}

// newElement returns an element in the BPMN namespace.
func (m *modelCompleter) newElement(name string, text string) *element {
	return &element{prefix: m.root.prefix, name: name, children: []any{escape(text)}}
}

func (m *modelCompleter) complete(e *element) {
	switch e.name {
	case "process":
		e.set("isExecutable", "true")
		m.ensureStartEvent(e)
	case "subProcess":
		if e.attr("triggeredByEvent") != "true" {
			m.ensureStartEvent(e)
		}
	case "boundaryEvent":
		if !slices.ContainsFunc(e.elements(""), func(x *element) bool {
			return strings.HasSuffix(x.name, "EventDefinition")
		}) {
			timer := m.newElement("timerEventDefinition", "")
			timer.parent = e
			e.children = append(e.children, timer)
		}
	case "task":
		e.name = "serviceTask"
		m.complete(e)
	case "serviceTask", "sendTask", "businessRuleTask", "scriptTask":
		if !slices.ContainsFunc([]string{"taskDefinition", "calledDecision", "script"}, func(name string) bool {
			return m.hasExtension(e, name)
		}) {
			m.addExtension(e, "taskDefinition", "type", "work")
		}
	case "callActivity":
		if !m.hasExtension(e, "calledElement") {
			m.addExtension(e, "calledElement", "processId", "called")
		}
	case "multiInstanceLoopCharacteristics":
		if !m.hasExtension(e, "loopCharacteristics") {
			m.addExtension(e, "loopCharacteristics", "inputCollection", "=[1, 2]")
		}
		m.ensureFEEL(e.first("completionCondition"), "=false")
	case "message":
		m.ensureName(e)
		if !m.hasExtension(e, "subscription") {
			m.addExtension(e, "subscription", "correlationKey", `="key"`)
		}
	case "signal":
		m.ensureName(e)
	case "error", "escalation":
		if e.attr(e.name+"Code") == "" {
			e.set(e.name+"Code", "code-"+e.attr("id"))
		}
	case "receiveTask":
		m.ensureReference(e, "message")
	case "messageEventDefinition", "signalEventDefinition", "errorEventDefinition", "escalationEventDefinition":
		m.completeEvent(e)
	case "linkEventDefinition":
		m.ensureName(e)
	case "timerEventDefinition":
		m.completeTimer(e)
	case "conditionalEventDefinition":
		m.ensureFEEL(e.first("condition"), "=go")
	case "sequenceFlow":
		m.ensureCondition(e)
	}
}

// flowNodeNames lists the elements that need an incoming sequence flow.
var flowNodeNames = strings.Fields(
	`task userTask manualTask serviceTask sendTask receiveTask businessRuleTask scriptTask callActivity subProcess adHocSubProcess
	exclusiveGateway inclusiveGateway parallelGateway eventBasedGateway intermediateCatchEvent intermediateThrowEvent endEvent`)

// ensureStartEvent adds a start event to a scope without one, connected to every node without incoming flows.
func (m *modelCompleter) ensureStartEvent(scope *element) {
	if scope.first("startEvent") != nil {
		return
	}
	reached := map[string]bool{}
	for _, f := range scope.elements("sequenceFlow") {
		reached[f.attr("targetRef")] = true
	}
	id := "start-" + scope.attr("id")
	start := m.newElement("startEvent", "")
	start.set("id", id)
	added := []any{start}
	for _, e := range scope.elements("") {
		if !slices.Contains(flowNodeNames, e.name) || reached[e.attr("id")] || e.attr("id") == "" ||
			e.attr("triggeredByEvent") == "true" ||
			e.attr("isForCompensation") == "true" || e.first("linkEventDefinition") != nil {
			continue
		}
		flow := m.newElement("sequenceFlow", "")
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

func (m *modelCompleter) ensureName(e *element) {
	if e.attr("name") == "" {
		e.set("name", "name-"+e.attr("id"))
	}
}

// hasExtension reports whether e has the named zeebe extension element.
func (m *modelCompleter) hasExtension(e *element, name string) bool {
	ext := e.first("extensionElements")
	return ext != nil && slices.ContainsFunc(ext.elements(name), func(x *element) bool { return x.prefix == "zeebe" })
}

func (m *modelCompleter) addExtension(e *element, name, attr, value string) {
	ext := e.first("extensionElements")
	if ext == nil {
		ext = m.newElement("extensionElements", "")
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

// ensureFEEL replaces the content of e unless it is a FEEL expression.
func (m *modelCompleter) ensureFEEL(e *element, otherwise string) {
	if e != nil && !strings.HasPrefix(e.text(), "=") {
		e.children = []any{escape(otherwise)}
	}
}

func (m *modelCompleter) completeEvent(e *element) {
	what := strings.TrimSuffix(e.name, "EventDefinition")
	throwing := e.parent != nil && (e.parent.name == "endEvent" || e.parent.name == "intermediateThrowEvent")
	if what == "message" && throwing && !m.hasExtension(e.parent, "taskDefinition") {
		m.addExtension(e.parent, "taskDefinition", "type", "work")
	}
	if throwing || what == "message" || what == "signal" {
		m.ensureReference(e, what)
	}
}

// ensureReference adds a message, signal, error or escalation for an element that refers to none.
func (m *modelCompleter) ensureReference(e *element, what string) {
	if e.attr(what+"Ref") != "" {
		return
	}
	id := fmt.Sprintf("added-%s-%d", what, len(m.added))
	to := m.newElement(what, "")
	to.set("id", id)
	m.added = append(m.added, to)
	m.complete(to)
	e.set(what+"Ref", id)
}

func (m *modelCompleter) completeTimer(e *element) {
	for _, name := range []string{"timeDate", "timeDuration", "timeCycle"} {
		if t := e.first(name); t != nil {
			if text := t.text(); text == "" || strings.Contains(text, "{") {
				t.children = []any{map[string]string{
					"timeDate":     "2030-01-01T00:00:00Z",
					"timeDuration": "PT1H",
					"timeCycle":    "R2/PT1H",
				}[name]}
			}
			return
		}
	}
	name, text := "timeDuration", "PT1H"
	if e.parent.name == "startEvent" && e.parent.parent.attr("triggeredByEvent") != "true" {
		name, text = "timeCycle", "R2/PT1H"
	}
	e.children = append(e.children, m.newElement(name, text))
}

// ensureCondition adds a condition to a sequence flow whose gateway requires one.
func (m *modelCompleter) ensureCondition(e *element) {
	condition := e.first("conditionExpression")
	m.ensureFEEL(condition, "=true")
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
			e.children = append(e.children, m.newElement("conditionExpression", "=true"))
		}
	}
}
