package testcase

import (
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/tutti-io/tutti/client"
	"github.com/tutti-io/tutti/tuttitest"
)

// check is an assertion about a process instance.
type check func(*execution, *tuttitest.Instance)

// readExpect parses an expect step. Checks run in the order listed here, regardless of their order in the file.
func readExpect(o *object) func(*execution) {
	process, node := o.string("process"), o.field("expect")
	if node.Kind == yaml.ScalarNode { // "expect: completed" is short for {state: completed}
		is := readStateCheck(o, "expect")
		return func(p *execution) { is(p, p.instance(process)) }
	}
	e := o.r.object(node, "expect")
	var checks []check
	for _, known := range []struct {
		name string
		read func(*object, string) check
	}{
		{"state", readStateCheck},
		{"active", listCheckReader((*tuttitest.Instance).WaitsOnlyAt)},
		{"path", listCheckReader((*tuttitest.Instance).PassedInOrder)},
		{"terminated", listCheckReader((*tuttitest.Instance).HasTerminatedElements)},
		{"never", listCheckReader((*tuttitest.Instance).NeverReached)},
		{"variables", readVariablesCheck},
		{"noVariables", listCheckReader((*tuttitest.Instance).HasNoVariable)},
		{"incident", readIncident},
		{"message", readMessageCheck},
		{"task", readTask},
		{"jobs", readJobs},
		{"decisions", readDecisions},
	} {
		if e.has(known.name) {
			checks = append(checks, known.read(e, known.name))
		} else {
			e.field(known.name)
		}
	}
	e.rejectUnknownFields()
	return func(p *execution) {
		i := p.instance(process)
		for _, verify := range checks {
			verify(p, i)
		}
	}
}

// listCheckReader returns a parser for a check that takes a list of element IDs or variable names.
func listCheckReader(assert func(*tuttitest.Instance, ...string) *tuttitest.Instance) func(*object, string) check {
	return func(o *object, name string) check {
		ids := o.strings(name)
		return func(_ *execution, i *tuttitest.Instance) { assert(i, ids...) }
	}
}

func readStateCheck(o *object, name string) check {
	states := map[string]func(*tuttitest.Instance) *tuttitest.Instance{"active": (*tuttitest.Instance).IsActive,
		"completed": (*tuttitest.Instance).IsCompleted, "terminated": (*tuttitest.Instance).IsTerminated}
	text := o.string(name)
	is := states[strings.ToLower(text)]
	if is == nil {
		o.r.errorf(o.fields[name], "%s: expected active, completed or terminated, found %q", name, text)
	}
	return func(_ *execution, i *tuttitest.Instance) { is(i) }
}

func readVariablesCheck(o *object, name string) check {
	variables := o.variables(name)
	return func(_ *execution, i *tuttitest.Instance) { i.HasVariables(variables) }
}

// readIncident parses "none", an element ID, or a mapping with elementId, errorType and errorMessage.
func readIncident(o *object, name string) check {
	if node := o.field(name); node.Kind == yaml.ScalarNode {
		if element := node.Value; element != "none" {
			return func(_ *execution, i *tuttitest.Instance) { i.HasIncidentAt(element) }
		}
		return func(_ *execution, i *tuttitest.Instance) { i.HasNoIncident() }
	}
	about := o.r.object(o.fields[name], "incident")
	element, kind, message := about.requiredString("elementId"), about.string("errorType"), about.string("errorMessage")
	about.rejectUnknownFields()
	return func(_ *execution, i *tuttitest.Instance) {
		incident := i.HasIncidentAt(element).MessageContains(message)
		if kind != "" {
			incident.HasType(client.IncidentErrorType(kind))
		}
	}
}

func readMessageCheck(o *object, name string) check {
	m := o.r.object(o.field(name), "message")
	message, key := m.requiredString("name"), m.string("correlationKey")
	m.rejectUnknownFields()
	return func(_ *execution, i *tuttitest.Instance) { i.WaitsForMessage(message, key) }
}

// readTask parses the expectations for a user task.
func readTask(o *object, name string) check {
	k := o.r.object(o.field(name), "task")
	element, checks := k.requiredString("elementId"), readTaskChecks(k)
	state := strings.ToUpper(k.string("state"))
	k.rejectUnknownFields()
	return func(p *execution, i *tuttitest.Instance) {
		task := i.Task(element)
		if want := client.UserTaskState(state); state != "" && task.Result().State != want {
			p.t.Errorf("%s: user task %s: expected it to be %s, but it is %s", i, element, want, task.Result().State)
		}
		for _, verify := range checks {
			verify(task)
		}
	}
}

// readTaskChecks parses the user task assertions that both file formats share.
func readTaskChecks(k *object) (checks []func(*tuttitest.Task)) {
	add := func(name string, verify func(*tuttitest.Task)) {
		if k.has(name) {
			checks = append(checks, verify)
		}
	}
	assignee, title, form := k.string("assignee"), k.string("name"), k.string("formId")
	add("assignee", func(t *tuttitest.Task) { t.IsAssignedTo(assignee) })
	add("name", func(t *tuttitest.Task) { t.HasName(title) })
	add("formId", func(t *tuttitest.Task) { t.HasForm(form) })
	groups, users, priority := k.strings("candidateGroups"), k.strings("candidateUsers"), k.number("priority", 0)
	add("candidateGroups", func(t *tuttitest.Task) { t.HasCandidateGroups(groups...) })
	add("candidateUsers", func(t *tuttitest.Task) { t.HasCandidateUsers(users...) })
	add("priority", func(t *tuttitest.Task) { t.HasPriority(priority) })
	due, follow := k.time("dueDate"), k.time("followUpDate")
	add("dueDate", func(t *tuttitest.Task) { t.IsDueAt(due) })
	add("followUpDate", func(t *tuttitest.Task) { t.HasFollowUpDate(follow) })
	return checks
}

// readJobs parses the expected number of mock worker calls by job type.
func readJobs(o *object, name string) check {
	jobs := o.r.object(o.field(name), "jobs")
	var types []string
	times := map[string]int{}
	for jobType := range jobs.fields {
		times[jobType] = jobs.number(jobType, 0)
		types = append(types, jobType)
	}
	slices.Sort(types)
	return func(p *execution, _ *tuttitest.Instance) {
		for _, jobType := range types {
			p.worker(jobType).WasCalled(times[jobType])
		}
	}
}

// readDecisions parses the expected results by decision ID.
func readDecisions(o *object, name string) check {
	decisions := o.variables(name)
	var ids []string
	for id := range decisions {
		ids = append(ids, id)
	}
	slices.Sort(ids)
	return func(_ *execution, i *tuttitest.Instance) {
		for _, id := range ids {
			i.Decision(id).HasResult(decisions[id])
		}
	}
}
