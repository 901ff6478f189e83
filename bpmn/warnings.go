package bpmn

import (
	"cmp"
	"slices"
	"strings"
)

// zeebeElements lists the known zeebe: elements with their attributes. An empty parent means bpmn:extensionElements.
var zeebeElements = map[string]struct{ parent, attributes string }{
	"adHoc":                {"", "activeElementsCollection outputCollection outputElement"},
	"agentDefinition":      {"", "agentType"},
	"assignmentDefinition": {"", "assignee candidateGroups candidateUsers"},
	"calledDecision":       {"", "decisionId resultVariable bindingType versionTag"},
	"calledElement": {"", "processId propagateAllChildVariables propagateAllParentVariables " +
		"bindingType versionTag businessId"},
	"conditionalFilter":     {"", "variableNames variableEvents"},
	"executionListeners":    {"", ""},
	"executionListener":     {"executionListeners", "eventType type retries"},
	"formDefinition":        {"", "formId formKey externalReference bindingType versionTag"},
	"ioMapping":             {"", ""},
	"input":                 {"ioMapping", "source target"},
	"output":                {"ioMapping", "source target"},
	"jobPriorityDefinition": {"", "priority"},
	"linkedResources":       {"", ""},
	"linkedResource":        {"linkedResources", "resourceId resourceType linkName bindingType versionTag"},
	"loopCharacteristics":   {"", "inputCollection inputElement outputCollection outputElement"},
	"priorityDefinition":    {"", "priority"},
	"properties":            {"", ""},
	"property":              {"properties", "name value"},
	"publishMessage":        {"", "correlationKey messageId timeToLive"},
	"script":                {"", "expression resultVariable"},
	"subscription":          {"", "correlationKey"},
	"taskDefinition":        {"", "type retries"},
	"taskHeaders":           {"", ""},
	"header":                {"taskHeaders", "key value"},
	"taskListeners":         {"", ""},
	"taskListener":          {"taskListeners", "eventType type retries"},
	"taskSchedule":          {"", "dueDate followUpDate"},
	"userTask":              {"", ""},
	"userTaskForm":          {"", ""},
	"versionTag":            {"", "value"},
}

// collectWarnings returns the warnings of the file, ordered by line. Unknown extensions are not errors, because newer
// versions of modeling tools add their own.
func (b *builder) collectWarnings() []Problem {
	root, warnings := b.doc.root, &b.doc.warnings
	for n := root.first; n != nil; {
		if n.space == spaceZeebe && !checkZeebeElement(n, warnings) {
			n = n.skipSubtree(root)
		} else {
			n = n.nextInPreorder(root)
		}
	}
	warnings.File = b.File
	return warnings.Sorted()
}

// checkZeebeElement warns about the unknown parts of a zeebe: element and reports whether the element itself is valid.
func checkZeebeElement(n *node, warnings *problems) bool {
	known, ok := zeebeElements[n.name]
	if !ok {
		warnings.addf(n, "the extension is unknown and has no effect; check its spelling")
		return false
	}
	isListenerHeaders := n.name == "taskHeaders" && n.parent.name == "executionListener"
	if parent := cmp.Or(known.parent, "extensionElements"); n.parent.name != parent && !isListenerHeaders {
		warnings.addf(n, "the extension has no effect here; move it into <%s>", parent)
		return false
	}
	if n.parent.name == "extensionElements" && n.isExecutable() && !n.isRead && n.name != "properties" {
		warnings.addf(n, "the extension has no effect on this element; change the element's type or remove the extension")
		return false
	}
	if n.name == "conditionalFilter" && n.attr("variableNames") != "" {
		warnings.addf(n, "variableNames has no effect: a change of any variable that the condition reads evaluates it")
	}
	for _, a := range n.attrs {
		if a.space == spaceNone && a.name != "id" && !slices.Contains(strings.Fields(known.attributes), a.name) {
			warnings.addf(n, "the attribute '%s' is unknown and has no effect; check its spelling", clip(a.name))
		}
	}
	return true
}

// warnIgnoredMappings warns about the variable mappings of e that are never applied.
func (b *builder) warnIgnoredMappings(e *Element, n *node) {
	switch {
	case (e.Type.IsGateway() || e.Type == ManualTask || e.Type == UndefinedTask) && len(e.Inputs)+len(e.Outputs) > 0:
		b.doc.warnings.addf(n,
			"variable mappings have no effect on a gateway, manual task or undefined task; use a script task")
	case (e.Type == StartEvent || e.Type == BoundaryEvent) && len(e.Inputs) > 0:
		b.doc.warnings.addf(n, "input mappings have no effect on a start or boundary event; use output mappings")
	case (e.Type == EndEvent || e.Type == IntermediateThrowEvent) && len(e.Inputs) > 0 &&
		e.Event != MessageEvent && e.Event != SignalEvent:
		b.doc.warnings.addf(n, "input mappings have no effect on an event that throws neither a message nor a signal")
	}
}
