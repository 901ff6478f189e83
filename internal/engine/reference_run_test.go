package engine_test

import (
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"github.com/cockroachdb/datadriven"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/feel"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/deployment"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/reference"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// maxEventsPerCommand is the number of activations and completions after which a command counts as an endless loop.
const maxEventsPerCommand = 400

var errEndless = errors.New("endless loop")

// referenceRun executes commands on the engine, and derives from its records what the interpreter has to match.
type referenceRun struct {
	scenario
	processes []*bpmn.Process
	commands  []string // in the language of the rule files
	exchanges []reference.Exchange
	isEndless bool // the last command did not finish

	trace     []reference.Event
	instances map[int64]*observedInstance // the active ones, and those that ended during the current command
	ended     []*observedInstance
	features  map[string]int // counts the jobs and incidents by kind
}

type observedInstance struct {
	reference.Instance
	key, scope int64
	el         *bpmn.Element
	jobKey     int64
	threwError bool // its job has thrown an error
}

// newReferenceRun deploys a model. If threshold is not 0, all thresholds of the engine have that value.
func newReferenceRun(d *deployment.Deploy, threshold int, partitions int32) (*referenceRun, error) {
	r := &referenceRun{instances: map[int64]*observedInstance{}, features: map[string]int{}}
	r.processes = d.Files[0].Processes.Processes
	r.reset(partitions)
	r.skipChecks = true
	for _, p := range r.partitions {
		p.engine.Options().EventKinds = 0
		p.engine.Tuning().OnEmit = r.observe
		if threshold > 0 {
			p.engine.Tuning().SetThresholds(threshold)
			p.cache = state.NewCache(threshold << 9) // also bounds the write buffer to a few rows
		}
	}
	r.send(1, d)
	return r, r.runUntilIdle()
}

func (r *referenceRun) observe(rec record.Record) {
	switch v := rec.(type) {
	case *record.ProcessInstance:
		r.observeState(v.Key, v.ParentElement, v.Definition.ID, v.Definition.ID, v.State)
	case *record.ElementInstance:
		r.observeState(v.Key, v.ScopeKey, v.DefinitionID, v.ElementID, v.State)
	case *record.Variable:
		r.instances[v.ScopeKey].Variables[v.Name] = string(v.Value)
	case *record.Job:
		i := r.instances[v.ElementInstance]
		r.keys["job:"+r.labels[i.key]] = v.Key
		if v.State == "COMPLETED" {
			r.features["job "+v.JobKind+" "+v.ListenerEvent]++
		}
		if v.State != "COMPLETED" && v.State != "CANCELED" {
			i.Job, i.jobKey = reference.Job{Type: v.Type, Retries: int(v.Retries)}, v.Key
			i.threwError = v.State == "ERROR_THROWN"
		} else if v.Key == i.jobKey {
			i.Job = reference.Job{}
		}
	case *record.UserTask:
		i := r.instances[v.ElementInstance]
		r.keys["task:"+r.labels[i.key]], i.Task = v.Key, reference.Task{State: v.State}
		if v.State == "CREATED" || v.State == "COMPLETED" {
			i.Task.Assignee, i.Task.Priority = v.Assignee, int(v.Priority)
		}
	case *record.Incident:
		i := r.instances[v.ElementInstance]
		r.keys["incident:"+r.labels[i.key]], i.Incident = v.Key, v.ErrorType
		if v.State == engine.StateResolved {
			i.Incident = ""
		} else {
			r.features["incident "+v.ErrorType]++
		}
	}
}

func (r *referenceRun) observeState(key, scope int64, processID, elementID, state string) {
	i := r.instances[key]
	if i == nil {
		p := r.processes[slices.IndexFunc(r.processes, func(p *bpmn.Process) bool { return p.ID == processID })]
		i = &observedInstance{key: key, scope: scope, el: p.ByID(elementID)}
		if elementID == processID {
			i.el = p.Root
		} else if outer := r.instances[scope].el; outer == i.el {
			i.el = outer.Inner
		}
		i.Variables, r.instances[key] = reference.Variables{}, i
		r.label(key, elementID)
		r.trace = append(r.trace, reference.Event{Key: key, Scope: scope, Element: elementID})
	}
	if state == engine.StateCompleted && i.State != state {
		r.trace = append(r.trace, reference.Event{Completed: true, Key: key, Scope: scope, Element: elementID})
	}
	if i.State = state; len(r.trace) > maxEventsPerCommand {
		panic(errEndless)
	}
}

// execute runs a command until the engine is idle. It skips a command for an instance that does not exist.
func (r *referenceRun) execute(line string) (err error) {
	words, variables, hasVariables := strings.Cut(line, " {")
	name, args, err := datadriven.ParseLine(words)
	if err != nil || r.isEndless {
		return err
	}
	data := &datadriven.TestData{Cmd: name, CmdArgs: args}
	if hasVariables {
		data.Input = "{" + variables
	}
	a := readArguments(data)
	x := reference.Exchange{Command: referenceCommand(name, a, r.keys[a.subject])}
	defer func() {
		if cause := recover(); cause == errEndless {
			r.isEndless, x.IsEndless, x.Trace = true, true, r.trace
			r.exchanges = append(r.exchanges, x)
		} else if cause != nil {
			err = fmt.Errorf("the engine panicked: %v", cause)
		}
	}()
	var partition int32
	var command engine.Command
	if name != "advance" {
		if partition, command, err = r.parse(name, a); err != nil || r.violations != nil ||
			name == "create" && r.processes[len(r.processes)-1].ID != a.subject {
			r.violations = nil
			return err
		}
	}
	r.commands, r.trace = append(r.commands, line), nil
	if command == nil {
		err = r.advance(x.Command.Millis)
	} else {
		id := r.send(partition, command)[0]
		x.Rejected = r.replies[id].rejection != nil
		err = r.runUntilIdle()
	}
	x.Trace, x.Instances = r.trace, r.takeInstances()
	r.exchanges = append(r.exchanges, x)
	return err
}

// takeInstances returns the visible state of the instances, and forgets those that have ended.
func (r *referenceRun) takeInstances() map[int64]reference.Instance {
	visible := map[int64]reference.Instance{}
	for _, key := range sortedKeys(r.instances) {
		i := r.instances[key]
		if i.threwError && i.Incident == "" { // the error was caught
			i.Job = reference.Job{}
		}
		v := i.Instance
		v.Variables = maps.Clone(i.Variables)
		switch {
		case i.State == engine.StateCompleted || i.State == engine.StateTerminated:
			delete(r.instances, key)
			r.ended = append(r.ended, i)
		case i.el.Loop != nil && v.Variables[i.el.Loop.OutputCollection] != "":
			// The records of an active output collection may lack the latest results, which jobs and expressions see.
			p := r.partition(engine.PartitionOf(key)) // reading merges them, so read a copy
			all, _ := engine.VisibleVariables(p.engine.Begin(state.NewTx(p.kv.Clone(), p.number), r.now), key)
			collection, _ := feel.TrustedJSON(all).Get(i.el.Loop.OutputCollection)
			v.Variables[i.el.Loop.OutputCollection] = string(collection.AppendJSON(nil))
		}
		visible[key] = v
	}
	return visible
}

func referenceCommand(name string, a *arguments, target int64) reference.Command {
	c := reference.Command{
		Name: name, Subject: a.subject, Target: target, Variables: reference.Variables{}, Local: a.has("local"),
		Millis: a.millis("ttl"), CorrelationKey: a.text("key"), MessageID: a.text("id"),
		Retries: int(a.int("retries", 0)), ErrorCode: a.text("code"),
		Assignee: a.text("to") + a.text("assignee"), Priority: int(a.int("priority", 0)),
		Deny: a.has("deny"), NoOverride: a.has("no-override"),
		Activities: a.list("start"), Fulfilled: a.has("fulfilled"), CancelRemaining: a.has("cancel-rest"),
	}
	if duration, err := time.ParseDuration(a.subject); err == nil {
		c.Millis = duration.Milliseconds()
	}
	if a.input != nil {
		for name, value := range feel.TrustedJSON(a.input).Entries() {
			c.Variables[name] = string(value.AppendJSON(nil))
		}
	}
	return c
}

// commandGenerator chooses commands that mostly fit the state of a run.
type commandGenerator struct {
	*rand.Rand
	run     *referenceRun
	options []string // a command occurs as often as its weight
}

func (g *commandGenerator) pick(options ...string) string { return options[g.IntN(len(options))] }

func (g *commandGenerator) add(weight int, words ...string) {
	command := strings.Join(words, "")
	for range weight {
		g.options = append(g.options, command)
	}
}

func (g *commandGenerator) variables() string {
	return g.pick("", "", ` {"x":0}`, ` {"x":1}`, ` {"x":1}`, ` {"x":2,"r":1}`, ` {"y":1}`, ` {"x":0,"y":2}`, ` {"r":1}`,
		` {"r":2,"z":1}`, ` {"k":"b"}`, ` {"z":null,"o":{"d":1}}`)
}

func (g *commandGenerator) create() string {
	return "create p " + g.pick(`{"x":0,"y":0,"z":1,"k":"a"}`, `{"x":0,"y":0,"z":1,"k":"a"}`,
		`{"x":1,"y":2,"z":0,"k":"a"}`, `{"x":2,"y":1,"k":"b"}`, `{"y":0,"z":2,"k":"a"}`, `{"z":1}`)
}

func (g *commandGenerator) advance() string { return "advance " + g.pick("5s", "10s", "10s", "30s") }

func (g *commandGenerator) publish(name string) string {
	return "publish " + name + g.pick(" key=a", " key=a", " key=a", " key=b") +
		g.pick("", " ttl=10s", " ttl=1h", " ttl=1h", " ttl=1h id=1") + g.variables()
}

// enclosing returns the nearest instance from i upwards, also across call activities, that matches, or nil.
func (g *commandGenerator) enclosing(i *observedInstance, matches func(*bpmn.Element) bool) *observedInstance {
	for i != nil && !matches(i.el) {
		i = g.run.instances[i.scope]
	}
	return i
}

func (g *commandGenerator) next() string {
	g.options = g.options[:0]
	keys := sortedKeys(g.run.instances)
	if len(keys) == 0 {
		g.add(40, g.create())
	}
	g.add(1, g.pick(g.create(), "conditionals"+g.pick(` {"x":1}`, ` {"x":0}`)))
	g.add(1, g.advance())
	g.add(2, g.publish(g.pick("m1", "m2", "m3")))
	g.add(1, "signal ", g.pick("s1", "s2", "begin"), g.variables())
	for _, key := range keys {
		g.addCommandsFor(g.run.instances[key])
	}
	return g.pick(g.options...)
}

func (g *commandGenerator) addCommandsFor(i *observedInstance) {
	label, events := g.run.labels[i.key], engine.CatchEvents(i.el)
	set := "set " + label + g.pick("", "", " local") +
		g.pick(` {"x":1}`, ` {"x":0}`, ` {"y":2}`, ` {"x":2,"y":1}`, ` {"z":1,"k":"a"}`, ` {"all":[0,0,0]}`)
	g.add(1, set)
	switch {
	case i.State == engine.StateSuspended:
		g.add(4, "resume ", label)
		g.add(1, g.pick("suspend ", "cancel ", "resume "), label)
	case i.el.Type == bpmn.ProcessType:
		g.add(1, g.pick("suspend ", "suspend ", "suspend ", "resume ", "cancel "), label)
	case i.el.Called != nil || len(events) > 1:
		if p := g.enclosing(i, func(el *bpmn.Element) bool { return el.Scope == nil }); p.State != engine.StateSuspended {
			g.add(6, "suspend ", g.run.labels[p.key])
		}
	}
	for _, event := range events {
		switch event.Event {
		case bpmn.TimerEvent:
			g.add(3, g.advance())
		case bpmn.MessageEvent:
			g.add(4, g.publish(event.Message.Name))
		case bpmn.SignalEvent:
			g.add(3, "signal ", event.Signal.Name.Source, g.variables())
		case bpmn.ConditionalEvent:
			g.add(2, set)
		}
	}
	activities := ""
	if i.el.AdHoc != nil {
		all := i.el.AdHoc.Activities
		activities = " start=(" + all[g.IntN(len(all))].ID + g.pick("", ","+all[0].ID) + ")" + g.pick("", "", " cancel-rest")
		g.add(3, "start ", label, activities, g.variables())
	}
	if i.Incident != "" {
		g.add(4, "resolve ", label)
		g.add(3, "set ", label, ` {"z":1,"k":"a"}`)
	}
	if i.Task.State != "" {
		weight := 1
		if i.Task.State == "CREATED" {
			weight = 7
		}
		g.add(weight, "complete-task ", label, g.variables())
		g.add(weight, g.pick("assign "+label+" to=bob", "assign "+label+" to=eve no-override", "unassign "+label,
			"update-task "+label+" priority=10", set))
	}
	if i.Job.Type != "" {
		g.addJobCommands(i, label, activities)
	}
}

func (g *commandGenerator) addJobCommands(i *observedInstance, label, activities string) {
	result := g.variables()
	switch {
	case strings.HasSuffix(i.Task.State, "ING"):
		result = g.pick("", "", "", " deny=no", " priority=70", " assignee=joe", result)
	case i.el.AdHoc != nil && i.Job.Type == "agent":
		result = g.pick(activities, activities, " fulfilled", " fulfilled cancel-rest") + result
	}
	if i.Incident != "" {
		g.add(4, "update ", label, " retries=1")
		g.add(1, "complete ", label, result)
		return
	}
	g.add(12, "complete ", label, result)
	g.add(1, "fail ", label, g.pick(" retries=0", " retries=1"), g.variables())
	weight := 1
	if i.el.Job != nil && g.enclosing(i, func(el *bpmn.Element) bool {
		return slices.ContainsFunc(engine.CatchEvents(el), func(event *bpmn.Element) bool { return event.Error != nil })
	}) != nil {
		weight = 8
	}
	g.add(weight, "throw ", label, g.pick(" code=E1", " code=E1", " code=E2"), g.variables())
}
