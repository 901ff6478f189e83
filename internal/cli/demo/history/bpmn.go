package history

import (
	"fmt"
	"html"
	"strings"
)

// Diagram coordinates: all nodes are on one row, and flows that skip a step run below it.
const (
	rowY    = 160
	bypassY = 260
	nodeGap = 60
)

const definitionsXML = `<?xml version="1.0" encoding="UTF-8"?>
<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0"
  xmlns:bpmndi="http://www.omg.org/spec/BPMN/20100524/DI" xmlns:dc="http://www.omg.org/spec/DD/20100524/DC"
  xmlns:di="http://www.omg.org/spec/DD/20100524/DI" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
  id="%[1]s-definitions" targetNamespace="http://example.com/demo">
%[3]s<process id="%[1]s" name="%[2]s" isExecutable="true">
%[4]s</process>
<bpmndi:BPMNDiagram id="diagram"><bpmndi:BPMNPlane id="plane" bpmnElement="%[1]s">
%[5]s</bpmndi:BPMNPlane></bpmndi:BPMNDiagram>
</definitions>
`

// node is a BPMN flow node. Its attributes, extensions and children are XML.
type node struct {
	tag, id, name                    string
	attributes, extensions, children string
	condition                        string // of the incoming sequence flow
}

type modelWriter struct {
	messages, elements, shapes strings.Builder
	lastID                     string
	right                      int // the right edge of the last node
}

// renderBPMN returns the model of a process with its diagram.
func renderBPMN(p *process, release int) []byte {
	w := &modelWriter{right: 100}
	w.appendNode(node{tag: "startEvent", id: "start", name: p.startName})
	for _, s := range p.stepsOf(release) {
		n := s.node()
		if s.kind == messageEvent {
			fmt.Fprintf(&w.messages, `<message id="%s-message" name="%[1]s"><extensionElements>`+
				`<zeebe:subscription correlationKey="=reference"/></extensionElements></message>`+"\n", n.id)
		}
		if s.amountAbove == 0 {
			w.appendNode(n)
			continue
		}
		split, join, skip := n.id+"-split", n.id+"-join", "skip-"+n.id
		from := w.appendNode(node{tag: "exclusiveGateway", id: split, name: fmt.Sprintf("Over %.0f?", s.amountAbove),
			attributes: fmt.Sprintf(" default=%q", skip)})
		n.condition = fmt.Sprintf("=amount > %.0f", s.amountAbove)
		w.appendNode(n)
		to := w.appendNode(node{tag: "exclusiveGateway", id: join})
		w.addFlow(skip, "No", split, join, "", [][2]int{{from, rowY + 25}, {from, bypassY}, {to, bypassY}, {to, rowY + 25}})
	}
	w.appendNode(node{tag: "endEvent", id: "end", name: p.endName})
	return fmt.Appendf(nil, definitionsXML, p.id, p.name, &w.messages, &w.elements, &w.shapes)
}

// appendNode adds a node with a sequence flow from the previous one, and returns the x coordinate of its center.
func (w *modelWriter) appendNode(n node) int {
	const bounds = `<dc:Bounds x="%d" y="%d" width="%d" height="%d"/>`
	left, width, height, marker, label := w.right+nodeGap, 100, 80, "", ""
	switch {
	case strings.HasSuffix(n.tag, "Event"):
		width, height = 36, 36
	case strings.HasSuffix(n.tag, "Gateway"):
		width, height, marker = 50, 50, ` isMarkerVisible="true"`
		label = fmt.Sprintf("<bpmndi:BPMNLabel>"+bounds+"</bpmndi:BPMNLabel>", left-20, rowY-48, 90, 14)
	}
	if n.extensions != "" {
		n.children = "<extensionElements>" + n.extensions + "</extensionElements>" + n.children
	}
	fmt.Fprintf(&w.elements, "  <%s id=%q name=%q%s>%s</%[1]s>\n", n.tag, n.id, n.name, n.attributes, n.children)
	fmt.Fprintf(&w.shapes, `  <bpmndi:BPMNShape id="%s-di" bpmnElement=%q%s>`+bounds+"%s</bpmndi:BPMNShape>\n",
		n.id, n.id, marker, left, rowY-height/2, width, height, label)
	if w.lastID != "" {
		name, condition := "", ""
		if n.condition != "" {
			name = "Yes"
			condition = `<conditionExpression xsi:type="tFormalExpression">` + html.EscapeString(n.condition) +
				"</conditionExpression>"
		}
		w.addFlow("to-"+n.id, name, w.lastID, n.id, condition, [][2]int{{w.right, rowY}, {left, rowY}})
	}
	w.lastID, w.right = n.id, left+width
	return left + width/2
}

func (w *modelWriter) addFlow(id, name, source, target, children string, waypoints [][2]int) {
	fmt.Fprintf(&w.elements, "  <sequenceFlow id=%q name=%q sourceRef=%q targetRef=%q>%s</sequenceFlow>\n",
		id, name, source, target, children)
	fmt.Fprintf(&w.shapes, `  <bpmndi:BPMNEdge id="%s-di" bpmnElement=%q>`, id, id)
	for _, p := range waypoints {
		fmt.Fprintf(&w.shapes, `<di:waypoint x="%d" y="%d"/>`, p[0], p[1])
	}
	w.shapes.WriteString("</bpmndi:BPMNEdge>\n")
}

func (s step) node() node {
	n := node{id: s.id(), name: s.name}
	switch s.kind {
	case serviceTask, multiInstanceTask, agentTask:
		n.tag, n.extensions = "serviceTask", fmt.Sprintf("<zeebe:taskDefinition type=%q/>", n.id)
		if s.kind == agentTask {
			n.extensions += `<zeebe:agentDefinition agentType="external"/>`
		}
		if s.kind == multiInstanceTask {
			n.children = `<multiInstanceLoopCharacteristics><extensionElements><zeebe:loopCharacteristics ` +
				`inputCollection="=items" inputElement="item"/></extensionElements></multiInstanceLoopCharacteristics>`
		}
	case userTask, jobBasedUserTask:
		n.tag, n.extensions = "userTask", fmt.Sprintf(`<zeebe:assignmentDefinition candidateGroups=%q/>`+
			`<zeebe:taskSchedule dueDate='=now() + duration("P3D")'/>`, s.group)
		if s.kind == userTask {
			n.extensions += `<zeebe:userTask/><zeebe:priorityDefinition priority="=priority"/>`
		}
		if s.form != "" {
			n.extensions += fmt.Sprintf("<zeebe:formDefinition formId=%q/>", s.form)
		}
	case businessRuleTask:
		n.tag = "businessRuleTask"
		n.extensions = fmt.Sprintf("<zeebe:calledDecision decisionId=%q resultVariable=%[1]q/>", s.decision)
	case callActivity:
		n.tag, n.extensions = "callActivity", fmt.Sprintf("<zeebe:calledElement processId=%q/>", s.child.id)
	case messageEvent:
		n.tag, n.children = "intermediateCatchEvent", fmt.Sprintf(`<messageEventDefinition messageRef="%s-message"/>`, n.id)
	case timerEvent:
		n.tag, n.children = "intermediateCatchEvent", fmt.Sprintf(`<timerEventDefinition><timeDuration `+
			`xsi:type="tFormalExpression">P%dD</timeDuration></timerEventDefinition>`, s.duration/day)
	}
	return n
}
