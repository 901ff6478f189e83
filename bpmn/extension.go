package bpmn

import (
	"regexp"
	"strconv"
	"strings"
)

// singletonExtensions are the zeebe elements that may occur only once per element.
var singletonExtensions = map[string]bool{
	"taskDefinition":        true,
	"ioMapping":             true,
	"taskHeaders":           true,
	"assignmentDefinition":  true,
	"taskSchedule":          true,
	"priorityDefinition":    true,
	"formDefinition":        true,
	"userTask":              true,
	"script":                true,
	"calledDecision":        true,
	"calledElement":         true,
	"loopCharacteristics":   true,
	"subscription":          true,
	"publishMessage":        true,
	"executionListeners":    true,
	"taskListeners":         true,
	"agentDefinition":       true,
	"adHoc":                 true,
	"versionTag":            true,
	"conditionalFilter":     true,
	"linkedResources":       true,
	"properties":            true,
	"jobPriorityDefinition": true,
}

// extension returns the named zeebe extension element of n, or nil, and marks it as read.
func extension(n *node, name string) (found *node) {
	if ext := n.child("extensionElements"); ext != nil {
		found = ext.childIn(spaceZeebe, name)
	}
	if found != nil {
		found.isRead = true
	}
	return found
}

// checkExtensions rejects duplicate singleton extensions.
func (b *builder) checkExtensions(n *node) {
	ext := n.child("extensionElements")
	if ext == nil {
		return
	}
	for c := ext.first; c != nil; c = c.next {
		if c.space == spaceZeebe && singletonExtensions[c.name] && ext.childIn(spaceZeebe, c.name) != c {
			b.addf(c, "the element occurs twice in the extensions; only one is allowed")
		}
	}
}

// eachZeebeChild calls f for each zeebe child of n with the given name.
func eachZeebeChild(n *node, name string, f func(c *node)) {
	if n == nil {
		return
	}
	for c := n.first; c != nil; c = c.next {
		if c.space == spaceZeebe && c.name == name {
			c.isRead = true
			f(c)
		}
	}
}

// job reads the task definition, headers and priority. It returns nil without zeebe:taskDefinition.
func (pb *processBuilder) job(n *node) *Job {
	def := extension(n, "taskDefinition")
	if def == nil {
		return nil
	}
	j := &Job{
		Type:     pb.requiredExpression(def, "type", def.attr("type"), staticOrFEEL),
		Retries:  pb.retries(def),
		Headers:  pb.headers(n),
		Priority: pb.jobPriority(n),
	}
	if j.Priority.IsZero() {
		j.Priority = pb.defaultJobPriority
	}
	pb.checkLength(def, "type", j.Type)
	return j
}

// jobPriority reads the job priority of a task or process: a 32-bit integer or an expression.
func (b *builder) jobPriority(n *node) Expression {
	def := extension(n, "jobPriorityDefinition")
	if def == nil {
		return Expression{}
	}
	x := b.expression(def, "priority", def.attr("priority"), staticOrFEEL)
	if _, err := strconv.ParseInt(strings.TrimSpace(x.Source), 10, 32); x.Static && err != nil {
		b.addf(def, "priority is '%s'; expected a whole number from -2147483648 to 2147483647 or an expression, "+
			"which begins with '='", clip(x.Source))
	}
	return x
}

// retries reads the retries of a job or listener: a whole number or an expression.
func (b *builder) retries(n *node) Expression {
	src := n.attr("retries")
	x := b.expression(n, "retries", src, staticOrFEEL)
	if x.Static && !isInteger(src) {
		b.addf(n, "retries is '%s'; expected a whole number or an expression, which begins with '='", clip(src))
	}
	return x
}

func isInteger(s string) bool {
	s = strings.TrimPrefix(s, "-")
	return s != "" && len(s) <= 9 && strings.Trim(s, "0123456789") == ""
}

// maxNameLength bounds names, job types and the like.
const maxNameLength = 32_768

func (b *builder) checkLength(n *node, what string, x Expression) {
	if x.Static && len(x.Source) > maxNameLength {
		b.addf(n, "%s has %d bytes; at most %d are accepted", what, len(x.Source), maxNameLength)
	}
}

// headers reads the custom headers, skipping those with an empty key or value.
func (b *builder) headers(n *node) []Header { return b.headerList(extension(n, "taskHeaders")) }

// headerList reads a zeebe:taskHeaders element, which may be nil.
func (b *builder) headerList(n *node) []Header {
	var out []Header
	seen := map[string]bool{}
	eachZeebeChild(n, "header", func(c *node) {
		h := Header{c.attr("key"), c.attr("value")}
		if seen[h.Key] && h.Key != "" {
			b.addf(c, "the header '%s' is given twice", clip(h.Key))
		}
		seen[h.Key] = true
		if h.Key != "" && h.Value != "" {
			out = append(out, h)
		}
	})
	return out
}

func readProperties(n *node) []Property {
	var out []Property
	eachZeebeChild(extension(n, "properties"), "property", func(c *node) {
		out = append(out, Property{c.attr("name"), c.attr("value")})
	})
	return out
}

// targetPattern matches a valid mapping target: names joined by dots.
var targetPattern = regexp.MustCompile(`^[a-zA-Z_][a-zA-Z0-9_]*(\.[a-zA-Z_][a-zA-Z0-9_]*)*$`)

// reservedNames are FEEL keywords, which cannot be mapping targets.
var reservedNames = map[string]bool{
	"null":     true,
	"true":     true,
	"false":    true,
	"function": true,
	"if":       true,
	"then":     true,
	"else":     true,
	"for":      true,
	"between":  true,
	"instance": true,
	"of":       true,
}

// mappings reads the input or output mappings.
func (b *builder) mappings(n *node, name string) []Mapping {
	var out []Mapping
	source := b.expression
	f := staticOrFEEL
	if name == "output" {
		source, f = b.requiredExpression, feelOnly
	}
	eachZeebeChild(extension(n, "ioMapping"), name, func(c *node) {
		m := Mapping{
			Source:    source(c, "source", c.attr("source"), f),
			RawTarget: c.attr("target"),
		}
		if name == "input" {
			b.checkSecretReferences(c, m.Source)
		}
		switch {
		case m.RawTarget == "":
			b.addf(c, "target must be present and not empty")
		case !targetPattern.MatchString(m.RawTarget):
			b.addf(c, "target is '%s'; expected a variable name or names joined by dots, of letters, digits and '_', not "+
				"beginning with a digit", clip(m.RawTarget))
		case reservedNames[m.RawTarget]:
			b.addf(c, "target is '%s', a reserved word in FEEL; choose another name", m.RawTarget)
		default:
			m.Target = strings.Split(m.RawTarget, ".")
		}
		out = append(out, m)
	})
	return out
}

// listeners reads the execution listeners of the given kinds.
func (b *builder) listeners(n *node, want func(ListenerEvent) bool) []Listener {
	var out []Listener
	eachZeebeChild(extension(n, "executionListeners"), "executionListener", func(c *node) {
		var l Listener
		switch c.attr("eventType") {
		case "start":
			l.Event = ListenerStart
		case "end":
			l.Event = ListenerEnd
		case "cancel":
			l.Event = ListenerCancel
		case "beforeAll":
			l.Event = ListenerBeforeAll
		default:
			b.addf(c, "eventType is '%s'; expected start or end, beforeAll on a multi-instance activity, "+
				"or cancel on the process", clip(c.attr("eventType")))
			return
		}
		if !want(l.Event) {
			return
		}
		l.Type = b.requiredExpression(c, "type", c.attr("type"), staticOrFEEL)
		l.Retries = b.retries(c)
		l.Headers = b.headerList(c.childIn(spaceZeebe, "taskHeaders"))
		b.checkLength(c, "type", l.Type)
		for _, other := range out {
			if other.Event == l.Event && other.Type.Source == l.Type.Source {
				b.addf(c, "there are two %s listeners of the type '%s'; each combination must be unique",
					l.Event, clip(l.Type.Source))
			}
		}
		out = append(out, l)
	})
	return out
}

// taskListenerEvents maps the values of the eventType attribute, including aliases, to events.
var taskListenerEvents = map[string]TaskListenerEvent{
	"creating": TaskCreating, "create": TaskCreating, "assigning": TaskAssigning, "assignment": TaskAssigning,
	"updating": TaskUpdating, "update": TaskUpdating, "completing": TaskCompleting, "complete": TaskCompleting,
	"canceling": TaskCanceling, "cancel": TaskCanceling,
}

func (b *builder) taskListeners(n *node) []TaskListener {
	var out []TaskListener
	eachZeebeChild(extension(n, "taskListeners"), "taskListener", func(c *node) {
		event, ok := taskListenerEvents[c.attr("eventType")]
		if !ok {
			b.addf(c, "eventType is '%s'; expected creating, assigning, updating, completing or canceling",
				clip(c.attr("eventType")))
			return
		}
		l := TaskListener{
			Event:   event,
			Type:    b.requiredExpression(c, "type", c.attr("type"), staticOrFEEL),
			Retries: b.retries(c),
		}
		b.checkLength(c, "type", l.Type)
		out = append(out, l)
	})
	return out
}

// binding reads bindingType and versionTag.
func (b *builder) binding(n *node) (Binding, string) {
	tag := n.attr("versionTag")
	if tag != "" && n.attr("bindingType") != "versionTag" {
		b.addf(n, "versionTag is '%s', which has a meaning only with bindingType=\"versionTag\"", clip(tag))
	}
	switch v := n.attr("bindingType"); v {
	case "", "latest":
		return BindingLatest, ""
	case "deployment":
		return BindingDeployment, ""
	case "versionTag":
		if tag == "" {
			b.addf(n, "bindingType is versionTag, so versionTag must be present and not empty")
		}
		return BindingVersionTag, tag
	default:
		b.addf(n, "bindingType is '%s'; expected latest, deployment or versionTag", clip(v))
		return BindingLatest, ""
	}
}

func (b *builder) linkedResources(n *node) []LinkedResource {
	var out []LinkedResource
	eachZeebeChild(extension(n, "linkedResources"), "linkedResource", func(c *node) {
		r := LinkedResource{
			ResourceID:   b.requiredExpression(c, "resourceId", c.attr("resourceId"), staticOrFEEL),
			ResourceType: c.attr("resourceType"),
			LinkName:     c.attr("linkName"),
		}
		if r.ResourceType == "" {
			b.addf(c, "resourceType must be present and not empty")
		}
		// Unlike elsewhere, a tag without binding and a binding without tag are accepted here: such models exist and run.
		r.VersionTag = c.attr("versionTag")
		switch v := c.attr("bindingType"); v {
		case "", "latest":
		case "deployment":
			r.Binding = BindingDeployment
		case "versionTag":
			r.Binding = BindingVersionTag
		default:
			b.addf(c, "bindingType is '%s'; expected latest, deployment or versionTag", clip(v))
		}
		out = append(out, r)
	})
	return out
}
