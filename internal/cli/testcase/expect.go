package testcase

import (
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/tutti-io/tutti/client"
	"github.com/tutti-io/tutti/tuttitest"
)

// check is one thing that is expected of an instance.
type check func(*play, *tuttitest.Instance)

// readExpect reads all that is expected at a moment. The checks run in the order of this list, whatever that of the file is.
func readExpect(o *object) func(*play) {
	process, node := o.text("process"), o.take("expect")
	if node.Kind == yaml.ScalarNode { // "expect: completed" is short for its state
		is := readState(o, "expect")
		return func(p *play) { is(p, p.instance(process)) }
	}
	e := o.r.object(node, "expect")
	var checks []check
	for _, known := range []struct {
		name string
		read func(*object, string) check
	}{
		{"state", readState}, {"active", elementsAre((*tuttitest.Instance).WaitsOnlyAt)}, {"path", elementsAre((*tuttitest.Instance).PassedInOrder)},
		{"terminated", elementsAre((*tuttitest.Instance).HasTerminatedElements)}, {"never", elementsAre((*tuttitest.Instance).NeverReached)}, {"variables", readVariables},
		{"noVariables", elementsAre((*tuttitest.Instance).HasNoVariable)}, {"incident", readIncident}, {"message", readMessage}, {"task", readTask},
		{"jobs", readJobs}, {"decisions", readDecisions},
	} {
		if e.has(known.name) {
			checks = append(checks, known.read(e, known.name))
		} else {
			e.take(known.name)
		}
	}
	e.end()
	return func(p *play) {
		i := p.instance(process)
		for _, holds := range checks {
			holds(p, i)
		}
	}
}

func elementsAre(assert func(*tuttitest.Instance, ...string) *tuttitest.Instance) func(*object, string) check {
	return func(o *object, name string) check {
		ids := o.texts(name)
		return func(_ *play, i *tuttitest.Instance) { assert(i, ids...) }
	}
}

func readState(o *object, name string) check {
	states := map[string]func(*tuttitest.Instance) *tuttitest.Instance{"active": (*tuttitest.Instance).IsActive,
		"completed": (*tuttitest.Instance).IsCompleted, "terminated": (*tuttitest.Instance).IsTerminated}
	text := o.text(name)
	is := states[strings.ToLower(text)]
	if is == nil {
		o.r.problem(o.members[name], "%s: expected active, completed or terminated, found %q", name, text)
	}
	return func(_ *play, i *tuttitest.Instance) { is(i) }
}

func readVariables(o *object, name string) check {
	variables := o.variables(name)
	return func(_ *play, i *tuttitest.Instance) { i.HasVariables(variables) }
}

// readIncident reads "none", an element, or an element with the kind and a part of the message.
func readIncident(o *object, name string) check {
	if node := o.take(name); node.Kind == yaml.ScalarNode {
		if element := node.Value; element != "none" {
			return func(_ *play, i *tuttitest.Instance) { i.HasIncidentAt(element) }
		}
		return func(_ *play, i *tuttitest.Instance) { i.HasNoIncident() }
	}
	about := o.r.object(o.members[name], "incident")
	element, kind, message := about.need("elementId"), about.text("errorType"), about.text("errorMessage")
	about.end()
	return func(_ *play, i *tuttitest.Instance) {
		incident := i.HasIncidentAt(element).MessageContains(message)
		if kind != "" {
			incident.HasType(client.IncidentErrorType(kind))
		}
	}
}

func readMessage(o *object, name string) check {
	m := o.r.object(o.take(name), "message")
	message, key := m.need("name"), m.text("correlationKey")
	m.end()
	return func(_ *play, i *tuttitest.Instance) { i.WaitsForMessage(message, key) }
}

// readTask reads what is expected of a user task; one that is named is open unless another state is.
func readTask(o *object, name string) check {
	k := o.r.object(o.take(name), "task")
	element, checks := k.need("elementId"), taskChecks(k)
	state := strings.ToUpper(k.text("state"))
	k.end()
	return func(p *play, i *tuttitest.Instance) {
		task := i.Task(element)
		if want := client.UserTaskState(state); state != "" && task.Result().State != want {
			p.t.Errorf("%s: user task %s: expected it to be %s, but it is %s", i, element, want, task.Result().State)
		}
		for _, holds := range checks {
			holds(task)
		}
	}
}

// taskChecks are those that both forms of files have.
func taskChecks(k *object) (checks []func(*tuttitest.Task)) {
	add := func(name string, holds func(*tuttitest.Task)) {
		if k.has(name) {
			checks = append(checks, holds)
		}
	}
	assignee, title, form := k.text("assignee"), k.text("name"), k.text("formId")
	add("assignee", func(t *tuttitest.Task) { t.IsAssignedTo(assignee) })
	add("name", func(t *tuttitest.Task) { t.HasName(title) })
	add("formId", func(t *tuttitest.Task) { t.HasForm(form) })
	groups, users, priority := k.texts("candidateGroups"), k.texts("candidateUsers"), k.number("priority", 0)
	add("candidateGroups", func(t *tuttitest.Task) { t.HasCandidateGroups(groups...) })
	add("candidateUsers", func(t *tuttitest.Task) { t.HasCandidateUsers(users...) })
	add("priority", func(t *tuttitest.Task) { t.HasPriority(priority) })
	due, follow := k.time("dueDate"), k.time("followUpDate")
	add("dueDate", func(t *tuttitest.Task) { t.IsDueAt(due) })
	add("followUpDate", func(t *tuttitest.Task) { t.HasFollowUpDate(follow) })
	return checks
}

// readJobs reads how often the workers of the test were called, by job type.
func readJobs(o *object, name string) check {
	jobs := o.r.object(o.take(name), "jobs")
	var types []string
	times := map[string]int{}
	for jobType := range jobs.members {
		times[jobType] = jobs.number(jobType, 0)
		types = append(types, jobType)
	}
	slices.Sort(types)
	return func(p *play, _ *tuttitest.Instance) {
		for _, jobType := range types {
			p.worker(jobType).WasCalled(times[jobType])
		}
	}
}

// readDecisions reads the results of decisions that the instance had made, by decision.
func readDecisions(o *object, name string) check {
	decisions := o.variables(name)
	var ids []string
	for id := range decisions {
		ids = append(ids, id)
	}
	slices.Sort(ids)
	return func(_ *play, i *tuttitest.Instance) {
		for _, id := range ids {
			i.Decision(id).HasResult(decisions[id])
		}
	}
}
