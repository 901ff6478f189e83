package testcase

import (
	"go.yaml.in/yaml/v3"

	"github.com/tutti-io/tutti/client"
	"github.com/tutti-io/tutti/tuttitest"
)

// answers are what a worker of a test can do with a job, by the word for it.
var answers = []struct {
	name string
	read func(*object) func(*tuttitest.JobMock)
}{
	{"complete", func(o *object) func(*tuttitest.JobMock) {
		variables := o.variables("complete")
		return func(s *tuttitest.JobMock) { s.Completes(given(variables)) }
	}},
	{"fail", func(o *object) func(*tuttitest.JobMock) {
		message := o.text("fail")
		return func(s *tuttitest.JobMock) { s.Fails(message) }
	}},
	{"incident", func(o *object) func(*tuttitest.JobMock) {
		message := o.text("incident")
		return func(s *tuttitest.JobMock) { s.RaisesIncident(message) }
	}},
	{"throw", func(o *object) func(*tuttitest.JobMock) {
		code, variables := o.text("throw"), o.variables("variables")
		return func(s *tuttitest.JobMock) { s.Throws(code, given(variables)) }
	}},
	{"activate", readActivate},
	{"finish", readFinish},
	{"deny", func(o *object) func(*tuttitest.JobMock) {
		reason := o.text("deny")
		return func(s *tuttitest.JobMock) { s.Denies(reason) }
	}},
	{"correct", func(o *object) func(*tuttitest.JobMock) {
		corrections := readCorrections(o, "correct")
		return func(s *tuttitest.JobMock) { s.Corrects(*corrections) }
	}},
}

const knownAnswers = "complete, fail, throw, activate, finish, deny, correct or make an incident"

// readAnswers reads what a worker answers: one thing always, or a list of things one after the other, the last for all jobs to come.
func readAnswers(r *reader, node *yaml.Node) (list []func(*tuttitest.JobMock)) {
	switch {
	case !r.spend(node):
		return nil
	case node.Kind == yaml.AliasNode:
		return readAnswers(r, node.Alias)
	case node.Kind == yaml.SequenceNode:
		for _, one := range node.Content {
			list = append(list, readAnswers(r, one)...)
		}
		return list
	case node.Kind == yaml.ScalarNode && (node.Tag == "!!null" || node.Value == "complete"):
		return []func(*tuttitest.JobMock){func(s *tuttitest.JobMock) { s.Completes(nil) }}
	case node.Kind == yaml.ScalarNode && node.Value == "finish":
		return []func(*tuttitest.JobMock){func(s *tuttitest.JobMock) { s.Finishes() }}
	case node.Kind == yaml.ScalarNode:
		r.problem(node, "expected a worker to %s, found %q", knownAnswers, node.Value)
		return nil
	}
	o := r.object(node, "the answer of a worker")
	for _, a := range answers {
		if o.has(a.name) {
			list = append(list, a.read(o))
			o.end()
			return list
		}
	}
	r.problem(node, "expected a worker to %s, found %s", knownAnswers, o.keys())
	return nil
}

// readActivate reads the elements that the worker of an ad-hoc sub-process starts: one, or several with their variables.
func readActivate(o *object) func(*tuttitest.JobMock) {
	if node := o.take("activate"); node.Kind != yaml.MappingNode {
		element := o.need("activate")
		return func(s *tuttitest.JobMock) { s.Activates(element, nil) }
	}
	elements := o.each("activate")
	ids, variables := elements.names(), map[string]map[string]any{}
	if len(ids) == 0 {
		o.r.problem(o.node, "activate: expected an element, found none")
	}
	for _, id := range ids {
		variables[id] = elements.variables(id)
	}
	return func(s *tuttitest.JobMock) {
		s.Activates(ids[0], given(variables[ids[0]]))
		for _, id := range ids[1:] {
			s.AlsoActivates(id, given(variables[id]))
		}
	}
}

// readFinish reads how an ad-hoc sub-process is done: when what runs in it has ended, or at once.
func readFinish(o *object) func(*tuttitest.JobMock) {
	switch how := o.text("finish"); how {
	case "":
		return func(s *tuttitest.JobMock) { s.Finishes() }
	case "at once":
		return func(s *tuttitest.JobMock) { s.FinishesImmediately() }
	default:
		o.r.problem(o.node, "finish: expected nothing more, or \"at once\", which cancels what still runs, found %q", how)
		return nil
	}
}

// readCorrections reads what a listener changes at its user task. What is not there stays, and an empty value clears.
func readCorrections(o *object, name string) *client.JobResultCorrections {
	node := o.take(name)
	if node == nil || node.Tag == "!!null" {
		return nil
	}
	c, to := o.r.object(node, name), &client.JobResultCorrections{}
	named := func(name string) bool { return c.has(name) && c.members[name].Tag != "!!null" }
	if assignee := c.text("assignee"); named("assignee") {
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
	to.CandidateUsers, to.CandidateGroups = c.texts("candidateUsers"), c.texts("candidateGroups")
	c.end()
	return to
}
