package testcase

import (
	"go.yaml.in/yaml/v3"

	"github.com/tutti-io/tutti/client"
	"github.com/tutti-io/tutti/tuttitest"
)

// mockBehaviors lists the keywords that configure a mock worker, with their parsers.
var mockBehaviors = []struct {
	name string
	read func(*object) func(*tuttitest.JobMock)
}{
	{"complete", func(o *object) func(*tuttitest.JobMock) {
		variables := o.variables("complete")
		return func(s *tuttitest.JobMock) { s.Completes(orNil(variables)) }
	}},
	{"fail", func(o *object) func(*tuttitest.JobMock) {
		message := o.string("fail")
		return func(s *tuttitest.JobMock) { s.Fails(message) }
	}},
	{"incident", func(o *object) func(*tuttitest.JobMock) {
		message := o.string("incident")
		return func(s *tuttitest.JobMock) { s.RaisesIncident(message) }
	}},
	{"throw", func(o *object) func(*tuttitest.JobMock) {
		code, variables := o.string("throw"), o.variables("variables")
		return func(s *tuttitest.JobMock) { s.Throws(code, orNil(variables)) }
	}},
	{"activate", readActivate},
	{"finish", readFinish},
	{"deny", func(o *object) func(*tuttitest.JobMock) {
		reason := o.string("deny")
		return func(s *tuttitest.JobMock) { s.Denies(reason) }
	}},
	{"correct", func(o *object) func(*tuttitest.JobMock) {
		corrections := readCorrections(o, "correct")
		return func(s *tuttitest.JobMock) { s.Corrects(*corrections) }
	}},
}

// mockBehaviorNames lists the keywords of mockBehaviors for error messages.
const mockBehaviorNames = "complete, fail, throw, activate, finish, deny, correct or incident"

// readMockBehaviors parses one behavior or a list. A list applies to successive jobs, and its last entry repeats.
func readMockBehaviors(r *reader, node *yaml.Node) (list []func(*tuttitest.JobMock)) {
	switch {
	case !r.countValue(node):
		return nil
	case node.Kind == yaml.AliasNode:
		return readMockBehaviors(r, node.Alias)
	case node.Kind == yaml.SequenceNode:
		for _, item := range node.Content {
			list = append(list, readMockBehaviors(r, item)...)
		}
		return list
	case node.Kind == yaml.ScalarNode && (node.Tag == "!!null" || node.Value == "complete"):
		return []func(*tuttitest.JobMock){func(s *tuttitest.JobMock) { s.Completes(nil) }}
	case node.Kind == yaml.ScalarNode && node.Value == "finish":
		return []func(*tuttitest.JobMock){func(s *tuttitest.JobMock) { s.Finishes() }}
	case node.Kind == yaml.ScalarNode:
		r.errorf(node, "expected a mock behavior (%s), found %q", mockBehaviorNames, node.Value)
		return nil
	}
	o := r.object(node, "a mock worker")
	for _, a := range mockBehaviors {
		if o.has(a.name) {
			list = append(list, a.read(o))
			o.rejectUnknownFields()
			return list
		}
	}
	r.errorf(node, "expected a mock behavior (%s), found %s", mockBehaviorNames, o.describeKeys())
	return nil
}

// readActivate parses the ad-hoc elements to activate: one ID, or a mapping from IDs to variables.
func readActivate(o *object) func(*tuttitest.JobMock) {
	if node := o.field("activate"); node.Kind != yaml.MappingNode {
		element := o.requiredString("activate")
		return func(s *tuttitest.JobMock) { s.Activates(element, nil) }
	}
	elements := o.optionalObject("activate")
	ids, variables := elements.fieldNames(), map[string]map[string]any{}
	if len(ids) == 0 {
		o.r.errorf(o.node, "activate: expected an element, found none")
	}
	for _, id := range ids {
		variables[id] = elements.variables(id)
	}
	return func(s *tuttitest.JobMock) {
		s.Activates(ids[0], orNil(variables[ids[0]]))
		for _, id := range ids[1:] {
			s.AlsoActivates(id, orNil(variables[id]))
		}
	}
}

// readFinish parses whether an ad-hoc sub-process waits for its active elements or cancels them.
func readFinish(o *object) func(*tuttitest.JobMock) {
	switch mode := o.string("finish"); mode {
	case "":
		return func(s *tuttitest.JobMock) { s.Finishes() }
	case "at once":
		return func(s *tuttitest.JobMock) { s.FinishesImmediately() }
	default:
		o.r.errorf(o.node, `finish: expected no value, or "at once" to cancel active elements, found %q`, mode)
		return nil
	}
}

// readCorrections parses a task listener's corrections. Absent fields stay unchanged; empty values clear them.
func readCorrections(o *object, name string) *client.JobResultCorrections {
	node := o.field(name)
	if node == nil || node.Tag == "!!null" {
		return nil
	}
	c, to := o.r.object(node, name), &client.JobResultCorrections{}
	named := func(name string) bool { return c.has(name) && c.fields[name].Tag != "!!null" }
	if assignee := c.string("assignee"); named("assignee") {
		to.Assignee = client.NotNull(assignee)
	}
	if priority := c.number("priority", 0); named("priority") {
		to.Priority = client.NotNull(priority)
	}
	date := func(name string) client.DateChange {
		switch at := c.time(name); {
		case !at.IsZero():
			return client.SetDate(at)
		case named(name):
			return client.ClearDate()
		}
		return client.DateChange{}
	}
	to.DueDate, to.FollowUpDate = date("dueDate"), date("followUpDate")
	to.CandidateUsers, to.CandidateGroups = c.strings("candidateUsers"), c.strings("candidateGroups")
	c.rejectUnknownFields()
	return to
}
