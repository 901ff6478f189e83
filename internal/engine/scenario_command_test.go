package engine_test

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/cockroachdb/datadriven"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/batchop"
	"github.com/tutti-io/tutti/internal/engine/deployment"
	"github.com/tutti-io/tutti/internal/engine/globaltables"
	"github.com/tutti-io/tutti/internal/engine/migration"
	"github.com/tutti-io/tutti/internal/engine/modification"
)

// arguments holds the arguments of a scenario command. A first argument without a value is the subject.
type arguments struct {
	subject string
	values  map[string][]string
	input   []byte
}

func readArguments(d *datadriven.TestData) *arguments {
	a := &arguments{values: map[string][]string{}}
	for i, arg := range d.CmdArgs {
		if i == 0 && len(arg.Vals) == 0 {
			a.subject = arg.Key
			continue
		}
		a.values[arg.Key] = arg.Vals
	}
	if d.Input != "" {
		a.input = []byte(d.Input)
	}
	return a
}

func (a *arguments) has(name string) bool { _, ok := a.values[name]; return ok }

func (a *arguments) text(name string) string { return strings.Join(a.values[name], ",") }

func (a *arguments) list(name string) []string {
	var out []string
	for _, v := range a.values[name] {
		if v != "" {
			out = append(out, v)
		}
	}
	return out
}

func (a *arguments) int(name string, fallback int64) int64 {
	if !a.has(name) {
		return fallback
	}
	n, err := strconv.ParseInt(a.text(name), 10, 64)
	if err != nil {
		panic(err)
	}
	return n
}

func (a *arguments) millis(name string) int64 {
	if !a.has(name) {
		return 0
	}
	d, err := time.ParseDuration(a.text(name))
	if err != nil {
		panic(err)
	}
	return d.Milliseconds()
}

// command executes one scenario command and returns its formatted response.
func (s *scenario) command(d *datadriven.TestData) (string, error) {
	a := readArguments(d)
	switch d.Cmd {
	case "deploy":
		return s.deployFiles(a)
	case "advance":
		t, err := time.ParseDuration(a.subject)
		if err != nil {
			return "", err
		}
		return "", s.advance(t.Milliseconds())
	case "downtime":
		t, err := time.ParseDuration(a.subject)
		s.now += t.Milliseconds()
		return "", err
	case "state":
		return s.dump(), nil
	}
	partition, cmd, err := s.parse(d.Cmd, a)
	if err != nil {
		return "", err
	}
	return s.request(partition, cmd)
}

// request sends commands and returns their formatted responses. Requests without a response yet become pending.
func (s *scenario) request(partition int32, cmds ...engine.Command) (string, error) {
	ids := s.send(partition, cmds...)
	if err := s.runUntilIdle(); err != nil {
		return "", err
	}
	var out []string
	for _, id := range ids {
		r, ok := s.replies[id]
		if !ok {
			s.pending = append(s.pending, id)
			continue
		}
		if text := s.formatReply(r); text != "" {
			out = append(out, text)
		}
	}
	return strings.Join(out, "\n"), nil
}

// deployFiles deploys the models of the input: one file, or several after lines of the form `--- name`.
func (s *scenario) deployFiles(a *arguments) (string, error) {
	var files []*deployment.File
	name := "model.bpmn"
	if a.has("file") {
		name = a.text("file")
	}
	for i, part := range strings.Split("\n"+string(a.input), "\n--- ") {
		text := part
		if i > 0 {
			name, text, _ = strings.Cut(part, "\n")
		}
		if strings.TrimSpace(text) == "" {
			continue
		}
		content := text
		if strings.HasSuffix(name, ".bpmn") && !strings.HasPrefix(strings.TrimSpace(text), "<") {
			xml, err := modelXML(text)
			if err != nil {
				return "", err
			}
			content = xml
		}
		files = append(files, &deployment.File{Name: name, Content: []byte(content)})
	}
	d, rejection, err := s.deploy(files...)
	if err != nil {
		return "", err
	}
	return s.formatReply(testReply{d, rejection}), nil
}

// key resolves a label to a key and its partition.
func (s *scenario) key(prefix, label string) (int64, int32) {
	if n, err := strconv.ParseInt(label, 10, 64); err == nil {
		return n, 1
	}
	key := s.keys[prefix+label]
	if key == 0 {
		if label != "" && !strings.HasPrefix(label, "nothing") {
			s.violations = append(s.violations, fmt.Sprintf("unknown label %q; use 'nothing' for a missing key", prefix+label))
		}
		return 1, 1
	}
	return key, engine.PartitionOf(key)
}

func (s *scenario) parse(name string, a *arguments) (int32, engine.Command, error) {
	switch name {
	case "create":
		return s.parseCreate(a)
	case "publish":
		return s.routing().CorrelationPartition(a.text("key")), &engine.PublishMessage{
			Name:           a.subject,
			CorrelationKey: a.text("key"),
			ID:             a.text("id"),
			TimeToLive:     a.millis("ttl"),
			Variables:      a.input,
		}, nil
	case "correlate":
		return s.routing().CorrelationPartition(a.text("key")), &engine.CorrelateMessage{
			Name:           a.subject,
			CorrelationKey: a.text("key"),
			Variables:      a.input,
		}, nil
	case "signal":
		return 1, &engine.BroadcastSignal{Name: a.subject, Variables: a.input}, nil
	case "activate":
		cmd := &engine.ActivateJobs{
			Type:    a.subject,
			Worker:  "w",
			Timeout: 60_000,
			Max:     int(a.int("max", 10)),
			Fetch:   a.list("fetch"),
		}
		if a.has("timeout") {
			cmd.Timeout = a.millis("timeout")
		}
		return int32(a.int("on", 1)), cmd, nil
	case "pin":
		at, err := time.Parse(time.RFC3339, a.subject)
		return int32(a.int("on", 1)), &engine.PinClock{At: at.UnixMilli()}, err
	case "reset-clock":
		return int32(a.int("on", 1)), &engine.ResetClock{}, nil
	case "cancel":
		key, p := s.key("", a.subject)
		return p, &engine.CancelInstance{Key: key}, nil
	case "suspend":
		key, p := s.key("", a.subject)
		return p, &engine.SuspendInstance{Key: key}, nil
	case "resume":
		key, p := s.key("", a.subject)
		return p, &engine.ResumeInstance{Key: key}, nil
	case "set":
		key, p := s.key("", a.subject)
		return p, &engine.SetVariables{Scope: key, Variables: a.input, Local: a.has("local")}, nil
	case "resolve":
		key, p := s.key("incident:", a.subject)
		return p, &engine.ResolveIncident{Key: key}, nil
	case "resolve-all":
		key, p := s.key("", a.subject)
		return p, &batchop.ResolveInstanceIncidents{ProcessInstance: key}, nil
	case "delete":
		key, _ := s.key("", a.subject+":v"+a.text("version"))
		return 1, &deployment.DeleteResource{Key: key}, nil
	case "create-cluster-variable", "update-cluster-variable", "delete-cluster-variable":
		change := map[string]globaltables.Change{
			"create-cluster-variable": globaltables.Create,
			"update-cluster-variable": globaltables.Update,
			"delete-cluster-variable": globaltables.Delete,
		}[name]
		return 1, &globaltables.ChangeClusterVariable{
			Change: change,
			Tenant: a.text("tenant"),
			Name:   a.subject,
			Value:  a.input,
		}, nil
	case "modify":
		key, p := s.key("", a.subject)
		return p, s.modification(key, a), nil
	case "migrate":
		key, p := s.key("", a.subject)
		target, _ := s.key("", a.text("to"))
		cmd := &migration.MigrateInstance{Key: key, Target: target}
		for _, m := range a.list("map") {
			from, to, _ := strings.Cut(m, ">")
			cmd.Mapping = append(cmd.Mapping, migration.Mapping{From: from, To: cmp.Or(to, from)})
		}
		return p, cmd, nil
	case "conditionals":
		return 1, &engine.EvaluateConditionals{Variables: a.input}, nil
	case "evaluate":
		return 1, &engine.EvaluateDecision{ID: a.subject, Variables: a.input}, nil
	}
	return s.parseWork(name, a)
}

func (s *scenario) parseCreate(a *arguments) (int32, engine.Command, error) {
	cmd := &engine.CreateInstance{
		ProcessID:      a.subject,
		Version:        int32(a.int("version", -1)),
		Variables:      a.input,
		Start:          a.list("start"),
		TerminateAfter: a.list("after"),
		Await:          a.has("await"),
		Fetch:          a.list("fetch"),
		Tags:           a.list("tags"),
		BusinessID:     a.text("business"),
	}
	if a.has("bykey") {
		cmd.DefinitionKey, _ = s.key("", a.subject+":v"+a.text("bykey"))
	}
	return int32(a.int("on", 1)), cmd, nil
}

// parseWork parses the commands for jobs, user tasks and ad-hoc sub-processes.
func (s *scenario) parseWork(name string, a *arguments) (int32, engine.Command, error) {
	prefix := "job:"
	switch name {
	case "start":
		prefix = ""
	case "assign", "unassign", "complete-task", "update-task":
		prefix = "task:"
	}
	key, p := s.key(prefix, a.subject)
	switch name {
	case "complete":
		cmd := &engine.CompleteJob{Key: key, Variables: a.input, Task: taskResult(a)}
		if a.has("start") || a.has("fulfilled") || a.has("cancel-rest") {
			cmd.AdHoc = &engine.AdHocResult{
				Activate:        activities(a),
				Fulfilled:       a.has("fulfilled"),
				CancelRemaining: a.has("cancel-rest"),
			}
		}
		return p, cmd, nil
	case "start":
		return p, &engine.ActivateActivities{
			AdHoc:           key,
			Activities:      activities(a),
			CancelRemaining: a.has("cancel-rest"),
		}, nil
	case "fail":
		return p, &engine.FailJob{
			Key:       key,
			Retries:   int32(a.int("retries", 0)),
			Message:   a.text("message"),
			Backoff:   a.millis("backoff"),
			Variables: a.input,
		}, nil
	case "throw":
		return p, &engine.ThrowError{Key: key, Code: a.text("code"), Message: a.text("message"), Variables: a.input}, nil
	case "update":
		cmd := &engine.UpdateJob{Key: key}
		if a.has("retries") {
			n := int32(a.int("retries", 0))
			cmd.Retries = &n
		}
		if a.has("timeout") {
			n := a.millis("timeout")
			cmd.Timeout = &n
		}
		return p, cmd, nil
	case "assign":
		return p, &engine.AssignTask{
			Key:           key,
			Assignee:      a.text("to"),
			AllowOverride: !a.has("no-override"),
			Action:        a.text("action"),
		}, nil
	case "unassign":
		return p, &engine.UnassignTask{Key: key}, nil
	case "complete-task":
		return p, &engine.CompleteTask{Key: key, Variables: a.input, Action: a.text("action")}, nil
	case "update-task":
		return p, &engine.UpdateTask{Key: key, TaskChange: taskChange(a), Action: a.text("action")}, nil
	}
	return 0, nil, fmt.Errorf("unknown command %q", name)
}

// activities parses start=(a,b). The input holds the variables of each activity.
func activities(a *arguments) (out []engine.Activity) {
	for _, id := range a.list("start") {
		out = append(out, engine.Activity{ElementID: id, Variables: a.input})
	}
	return out
}

// modification parses start=a, end=b, move=a>b, in=scope and beside. The input holds the variables of the activations.
func (s *scenario) modification(key int64, a *arguments) *modification.ModifyInstance {
	cmd := &modification.ModifyInstance{Key: key}
	in, _ := s.key("", a.text("in"))
	if !a.has("in") {
		in = 0
	}
	from := func(name string) modification.Termination {
		if k := s.keys[name]; k != 0 && strings.Contains(name, "/") {
			return modification.Termination{Instance: k}
		}
		return modification.Termination{ElementID: name}
	}
	to := func(id string) modification.Activation {
		t := modification.Activation{ElementID: id, Ancestor: in}
		if a.input != nil {
			t.Variables = []modification.ScopedVariables{{ScopeID: a.text("scope"), Variables: a.input}}
		}
		return t
	}
	for _, id := range a.list("start") {
		cmd.Activate = append(cmd.Activate, to(id))
	}
	for _, id := range a.list("end") {
		cmd.Terminate = append(cmd.Terminate, from(id))
	}
	for _, m := range a.list("move") {
		source, target, _ := strings.Cut(m, ">")
		cmd.Move = append(cmd.Move, modification.Movement{
			From:           from(source),
			To:             to(target),
			UseSourceScope: a.has("beside"),
		})
	}
	return cmd
}

func taskResult(a *arguments) *engine.TaskResult {
	r := &engine.TaskResult{Denied: a.has("deny"), Reason: a.text("deny")}
	if c := taskChange(a); c != (engine.TaskChange{}) {
		r.Corrections = &c
	}
	if *r == (engine.TaskResult{}) {
		return nil
	}
	return r
}

func taskChange(a *arguments) (c engine.TaskChange) {
	texts := func(name string) *[]string {
		if !a.has(name) {
			return nil
		}
		l := a.list(name)
		return &l
	}
	text := func(name string) *string {
		if !a.has(name) {
			return nil
		}
		v := a.text(name)
		return &v
	}
	c.Assignee, c.CandidateGroups, c.CandidateUsers = text("assignee"), texts("groups"), texts("users")
	c.DueDate, c.FollowUpDate = text("due"), text("followup")
	if a.has("priority") {
		n := int32(a.int("priority", 0))
		c.Priority = &n
	}
	return c
}
