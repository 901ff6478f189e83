package engine_test

import (
	"fmt"
	"reflect"
	"regexp"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/batchop"
	"github.com/tutti-io/tutti/internal/engine/commands"
	"github.com/tutti-io/tutti/internal/engine/globaltables"
	"github.com/tutti-io/tutti/internal/engine/migration"
	"github.com/tutti-io/tutti/internal/engine/modification"
	"github.com/tutti-io/tutti/internal/engine/record"
)

// operatorCommand returns a command for batch operations, global listeners, cluster variables or conditional starts.
func (s *simulation) operatorCommand() engine.Command {
	switch s.r.IntN(9) {
	case 0, 8:
		l := globaltables.NewGlobalListener(fmt.Sprintf("l%d", s.r.IntN(2)), fmt.Sprintf("work%d", s.r.IntN(2)),
			[]string{[]string{engine.AllEvents, "creating", "assigning", "updating", "completing", "canceling"}[s.r.IntN(6)]})
		l.After = s.r.IntN(2) == 0
		return &globaltables.ChangeGlobalListener{Change: globaltables.Change(1 + s.r.IntN(3)), Listener: l}
	case 1:
		return &engine.EvaluateConditionals{Variables: s.vars()}
	case 2, 3:
		return &globaltables.ChangeClusterVariable{
			Change: globaltables.Change(1 + s.r.IntN(3)),
			Tenant: []string{"", engine.DefaultTenant}[s.r.IntN(2)],
			Name:   []string{"x", "y"}[s.r.IntN(2)],
			Value:  []byte(fmt.Sprint(s.r.IntN(4))),
		}
	case 4, 5:
		if n := len(s.batches); n > 0 {
			key := s.batches[n-1]
			return []engine.Command{&batchop.Suspend{Key: key}, &batchop.Resume{Key: key},
				&batchop.Cancel{Key: key}}[s.r.IntN(3)]
		}
	}
	return s.batchOperation()
}

// batchOperation creates a batch operation and returns the command that adds its items or abandons it.
func (s *simulation) batchOperation() engine.Command {
	c := &batchop.Create{
		Type: []string{record.BatchCancel, record.BatchResolve, record.BatchMigrate, record.BatchModify,
			record.BatchDelete, record.BatchSuspend, record.BatchResume}[s.r.IntN(7)],
	}
	add := &batchop.AddItems{}
	for _, p := range s.cluster.partitions {
		snap := takeSnapshot(p)
		for _, key := range sortedKeys(snap.processes) {
			if s.r.IntN(2) == 0 {
				continue
			}
			switch c.Type {
			case record.BatchMigrate:
				if m := s.migrate(snap, key); c.Target == 0 {
					c.Target, c.Mappings = m.Target, m.Mapping
				}
			case record.BatchModify:
				c.Mappings = append(c.Mappings[:0], migration.Mapping{From: s.element(snap, key), To: s.element(snap, key)})
			}
			add.Items = append(add.Items, batchop.Item{
				Key:             key,
				ProcessInstance: key,
				DefinitionID:    snap.processes[key].ProcessID,
			})
		}
		if c.Type == record.BatchResolve {
			add.Items = nil
			for _, key := range sortedKeys(snap.incidents) {
				add.Items = append(add.Items, batchop.Item{Key: key, ProcessInstance: snap.incidents[key].ProcessInstance})
			}
		}
	}
	if c.Type == record.BatchMigrate && len(c.Mappings) == 0 {
		c.Mappings = []migration.Mapping{{From: "missing", To: "missing"}} // an empty plan is rejected
	}
	key, ok := s.cluster.replies[s.send(1, c)[0]].value.(int64)
	if !ok {
		s.failf("no batch operation: %+v", c)
	}
	add.Batch, s.batches = key, append(s.batches, key)
	if s.r.IntN(3) == 0 {
		s.send(1, &batchop.Suspend{Key: key})
	}
	switch s.r.IntN(10) {
	case 0:
		return &batchop.Abandon{Key: key}
	case 1: // the item search never finishes
		add.Cursor = []byte("more")
	}
	return add
}

// suspendOrResume returns a command that suspends or resumes a random process instance.
func (s *simulation) suspendOrResume(snap *stateSnapshot) engine.Command {
	if len(snap.suspended) > 0 && s.r.IntN(2) == 0 {
		return &engine.ResumeInstance{Key: anyKey(s.r, snap.suspended)}
	}
	return &engine.SuspendInstance{Key: anyKey(s.r, snap.processes)}
}

// taskCommand returns a random command for a user task.
func (s *simulation) taskCommand(key int64) engine.Command {
	switch s.r.IntN(6) {
	case 0:
		return &engine.AssignTask{Key: key, Assignee: "a", AllowOverride: s.r.IntN(2) == 0}
	case 1:
		return &engine.UnassignTask{Key: key}
	case 2:
		priority := int32(s.r.IntN(100))
		return &engine.UpdateTask{Key: key, TaskChange: engine.TaskChange{Priority: &priority}}
	}
	return &engine.CompleteTask{Key: key, Variables: s.vars()}
}

// endedInstances returns a random subset of a partition's ended process instances.
func (s *simulation) endedInstances(partition int32) (keys []int64) {
	for _, id := range s.cluster.order {
		i, ok := s.cluster.readModel[id].(*record.ProcessInstance)
		if ok && engine.PartitionOf(i.Key) == partition && i.EndedAt != 0 && s.r.IntN(3) == 0 {
			keys = append(keys, i.Key)
		}
	}
	return keys
}

// element returns a random element id, usually one from the instance's process.
func (s *simulation) element(snap *stateSnapshot, instance int64) string {
	i := snap.instances[instance]
	if i == nil || s.r.IntN(8) == 0 {
		return fmt.Sprintf("a%d", 1+s.r.IntN(25))
	}
	e := s.cluster.partition(engine.PartitionOf(instance))
	elements := e.engine.Begin(e.state(), s.cluster.now).Definitions.Model(i.Definition).Process.Elements
	return elements[s.r.IntN(len(elements))].ID
}

// elementOf returns the element of an instance, or nil if it has ended.
func (s *simulation) elementOf(key int64) *bpmn.Element {
	e := s.cluster.partition(engine.PartitionOf(key))
	if n := e.engine.Begin(e.state(), s.cluster.now).Instances.Node(key); n != nil {
		return n.Element
	}
	return nil
}

// modify returns a random modification.
func (s *simulation) modify(snap *stateSnapshot, key int64) *modification.ModifyInstance {
	c := &modification.ModifyInstance{Key: key}
	id := func() string { return s.element(snap, key) }
	live := id()
	for _, k := range sortedKeys(snap.instances) {
		if i := snap.instances[k]; i.Process == key && i.Scope != 0 && s.r.IntN(2) == 0 {
			if el := s.elementOf(k); el != nil {
				live = el.ID
			}
		}
	}
	switch s.r.IntN(3) {
	case 0:
		c.Activate = []modification.Activation{
			{ElementID: id(), Variables: []modification.ScopedVariables{{Variables: s.vars()}}},
		}
	case 1:
		c.Terminate = []modification.Termination{{ElementID: live}}
	case 2:
		c.Move = []modification.Movement{
			{
				From:           modification.Termination{ElementID: live},
				To:             modification.Activation{ElementID: id()},
				UseSourceScope: s.r.IntN(2) == 0,
			},
		}
	}
	return c
}

// activate returns a command that activates elements of a random ad-hoc sub-process.
func (s *simulation) activate(snap *stateSnapshot) *engine.ActivateActivities {
	c := &engine.ActivateActivities{Activities: s.activities(), CancelRemaining: s.r.IntN(3) == 0}
	for _, key := range sortedKeys(snap.instances) {
		if el := s.elementOf(key); el != nil && el.AdHoc != nil && (c.AdHoc == 0 || s.r.IntN(2) == 0) {
			c.AdHoc = key
			if s.r.IntN(4) > 0 {
				c.Activities = []engine.Activity{
					{ElementID: el.AdHoc.Activities[s.r.IntN(len(el.AdHoc.Activities))].ID, Variables: s.vars()},
				}
			}
		}
	}
	return c
}

// checkBatchOperations checks that every batch operation has ended and counted each item once.
func (s *simulation) checkBatchOperations() {
	for _, r := range s.cluster.readModel {
		if o, ok := r.(*record.BatchOperation); ok &&
			(o.EndedAt == 0 || o.State == "COMPLETED" && o.Total != o.Completed+o.Failed) {
			s.failf("batch operation %+v has not ended or has wrong counts", o)
		}
		if i, ok := r.(*record.BatchItem); ok && i.State == record.BatchActive {
			s.failf("item %+v of a batch operation has not ended", i)
		}
	}
}

// maybeAddNoise adds the noisy processes to one in five simulations. In half of those, every third instance panics at
// one kind of step.
func (s *simulation) maybeAddNoise() {
	if s.r.IntN(5) > 0 {
		return
	}
	s.model += noisyModels
	s.processes = append(s.processes, "round", "wide", "long")
	at := []engine.Op{engine.OpActivate, engine.OpTakeFlow, engine.OpComplete, engine.OpStartItems,
		engine.OpEvent}[s.r.IntN(5)]
	fails := s.r.IntN(2) == 0
	for _, p := range s.cluster.partitions {
		p.engine.Tuning().MaxHops = 60
		if fails {
			p.engine.Tuning().BeforeStep = func(s engine.Step) {
				if s.Op == at && s.Root%3 == 0 {
					panic("injected panic")
				}
			}
		}
	}
}

// coverage counts the accepted commands and activated element types of all simulations.
type coverage map[string]int

func (s *simulation) count(command string) { s.coverage[command[strings.IndexByte(command, '.')+1:]]++ }

// notSimulated matches the identity, decision and clock commands, which other tests cover.
var notSimulated = regexp.MustCompile(
	`^(CreateAdmin|Change(User|Container|Membership|MappingRule|Authorization)|(En|Dis)ableUser|.*APIToken|` +
		`End(Session|UserSessions)|.*Decision.*|PinClock|ResetClock)$`)

// checkComplete reports API commands and element types that no simulation has covered.
func (r coverage) checkComplete(t *testing.T) {
	for _, commandType := range commands.Types() {
		name, cmd := commandType.Elem().Name(), reflect.New(commandType.Elem()).Interface().(engine.Command)
		if c, ok := cmd.(*batchop.Create); ok {
			c.Type = record.BatchCancel // its operation depends on the type
		}
		if r[name] == 0 && commands.TraitsOf(cmd).Operation != "" && !notSimulated.MatchString(name) {
			t.Errorf("no simulation has executed %s", name)
		}
	}
	for i := range 256 {
		at := bpmn.ElementType(i)
		// process instances have their own record kind
		if engine.SupportsType(i) && r[at.String()] == 0 && at != engine.UnreadableType && at != bpmn.ProcessType {
			t.Errorf("no simulation has entered an element of type %s", at)
		}
	}
}

// activityID matches the ids that alternate between versions, so that migrations have elements to map.
var activityID = regexp.MustCompile(`\b(a\d+)\b`)

func (s *simulation) renamed(text string) string {
	if s.version%2 == 0 {
		return text
	}
	return activityID.ReplaceAllString(text, "${1}v")
}

// counterpart returns the id that an element has in the version p.
func counterpart(p *bpmn.Process, id string) string {
	for _, other := range []string{id, id + "v", strings.TrimSuffix(id, "v")} {
		if p.ByID(other) != nil {
			return other
		}
	}
	return id
}
