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

// operate does what operators do: to many instances at once, to all user tasks, to what all partitions hold.
func (s *simulation) operate() engine.Command {
	switch s.r.IntN(9) {
	case 0, 8:
		l := globaltables.NewGlobalListener(fmt.Sprintf("l%d", s.r.IntN(2)), fmt.Sprintf("work%d", s.r.IntN(2)), []string{[]string{engine.AllEvents, "creating", "assigning", "updating", "completing", "canceling"}[s.r.IntN(6)]})
		l.After = s.r.IntN(2) == 0
		return &globaltables.ChangeGlobalListener{Change: globaltables.Change(1 + s.r.IntN(3)), Listener: l}
	case 1:
		return &engine.EvaluateConditionals{Variables: s.vars()}
	case 2, 3:
		return &globaltables.ChangeClusterVariable{Change: globaltables.Change(1 + s.r.IntN(3)), Tenant: []string{"", engine.DefaultTenant}[s.r.IntN(2)],
			Name: []string{"x", "y"}[s.r.IntN(2)], Value: []byte(fmt.Sprint(s.r.IntN(4)))}
	case 4, 5:
		if n := len(s.batches); n > 0 {
			key := s.batches[n-1]
			return []engine.Command{&batchop.Suspend{Key: key}, &batchop.Resume{Key: key}, &batchop.Cancel{Key: key}}[s.r.IntN(3)]
		}
	}
	return s.batch()
}

// batch makes a batch operation and returns the command that gives it things to work on, all over the cluster.
func (s *simulation) batch() engine.Command {
	c := &batchop.Create{Type: []string{record.BatchCancel, record.BatchResolve, record.BatchMigrate, record.BatchModify, record.BatchDelete}[s.r.IntN(5)]}
	add := &batchop.AddItems{}
	for _, p := range s.w.parts {
		pic := takePicture(p)
		for _, key := range sortedKeys(pic.processes) {
			if s.r.IntN(2) == 0 {
				continue
			}
			switch c.Type {
			case record.BatchMigrate:
				if m := s.migrate(pic, key); c.Target == 0 {
					c.Target, c.Mappings = m.Target, m.Mapping
				}
			case record.BatchModify:
				c.Mappings = append(c.Mappings[:0], migration.Mapping{From: s.element(pic, key), To: s.element(pic, key)})
			}
			add.Items = append(add.Items, batchop.Item{Key: key, ProcessInstance: key, DefinitionID: pic.processes[key].ProcessID})
		}
		if c.Type == record.BatchResolve {
			add.Items = nil
			for _, key := range sortedKeys(pic.incidents) {
				add.Items = append(add.Items, batchop.Item{Key: key, ProcessInstance: pic.incidents[key].ProcessInstance})
			}
		}
	}
	if c.Type == record.BatchMigrate && len(c.Mappings) == 0 {
		c.Mappings = []migration.Mapping{{From: "missing", To: "missing"}} // an empty plan is rejected
	}
	key, ok := s.w.replies[s.send(1, c)[0]].value.(int64)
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
	case 1: // nobody says that these were all
		add.Cursor = []byte("more")
	}
	return add
}

// taskCommand is what people do to a user task.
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

// ended are some process instances of a partition that have ended.
func (s *simulation) ended(partition int32) (keys []int64) {
	for _, id := range s.w.order {
		i, ok := s.w.readModel[id].(*record.ProcessInstance)
		if ok && engine.PartitionOf(i.Key) == partition && i.State != engine.StateActive && s.r.IntN(3) == 0 {
			keys = append(keys, i.Key)
		}
	}
	return keys
}

// element names an element of an instance's process, mostly.
func (s *simulation) element(pic *picture, instance int64) string {
	i := pic.instances[instance]
	if i == nil || s.r.IntN(8) == 0 {
		return fmt.Sprintf("a%d", 1+s.r.IntN(25))
	}
	e := s.w.part(engine.PartitionOf(instance))
	elements := e.e.Begin(e.tx(), s.w.now).Definitions.Model(i.Definition).Process.Elements
	return elements[s.r.IntN(len(elements))].ID
}

// elementOf is the element of an instance; nil when it has ended since it was seen.
func (s *simulation) elementOf(key int64) *bpmn.Element {
	e := s.w.part(engine.PartitionOf(key))
	if n := e.e.Begin(e.tx(), s.w.now).Instances.Node(key); n != nil {
		return n.Element
	}
	return nil
}

// modify starts, ends or moves elements.
func (s *simulation) modify(pic *picture, key int64) *modification.ModifyInstance {
	c := &modification.ModifyInstance{Key: key}
	id := func() string { return s.element(pic, key) }
	live := id()
	for _, k := range sortedKeys(pic.instances) {
		if i := pic.instances[k]; i.Process == key && i.Scope != 0 && s.r.IntN(2) == 0 {
			if el := s.elementOf(k); el != nil {
				live = el.ID
			}
		}
	}
	switch s.r.IntN(3) {
	case 0:
		c.Activate = []modification.Activation{{ElementID: id(), Variables: []modification.ScopedVariables{{Variables: s.vars()}}}}
	case 1:
		c.Terminate = []modification.Termination{{ElementID: live}}
	case 2:
		c.Move = []modification.Movement{{From: modification.Termination{ElementID: live}, To: modification.Activation{ElementID: id()}, UseSourceScope: s.r.IntN(2) == 0}}
	}
	return c
}

// activate starts activities in an ad-hoc sub-process, where there is one.
func (s *simulation) activate(pic *picture) *engine.ActivateActivities {
	c := &engine.ActivateActivities{Activities: s.activities(), CancelRemaining: s.r.IntN(3) == 0}
	for _, key := range sortedKeys(pic.instances) {
		if el := s.elementOf(key); el != nil && el.AdHoc != nil && (c.AdHoc == 0 || s.r.IntN(2) == 0) {
			c.AdHoc = key
			if s.r.IntN(4) > 0 {
				c.Activities = []engine.Activity{{ElementID: el.AdHoc.Activities[s.r.IntN(len(el.AdHoc.Activities))].ID, Variables: s.vars()}}
			}
		}
	}
	return c
}

// checkBatches wants every batch operation to have ended, and to have counted each of its items once.
func (s *simulation) checkBatches() {
	for _, r := range s.w.readModel {
		if o, ok := r.(*record.BatchOperation); ok && (o.EndedAt == 0 || o.State == "COMPLETED" && o.Total != o.Completed+o.Failed) {
			s.failf("batch operation %+v has not ended well", o)
		}
		if i, ok := r.(*record.BatchItem); ok && i.State == record.BatchActive {
			s.failf("item %+v of a batch operation has not ended", i)
		}
	}
}

// disturbed makes one in five simulations hostile: there are instances that go round for ever and others that are wide, and in half of these
// simulations the engine panics at one kind of step of every third instance.
func (s *simulation) disturbed() {
	if s.r.IntN(5) > 0 {
		return
	}
	s.model += hostileModels
	s.processes = append(s.processes, "round", "wide", "long")
	at := []engine.Op{engine.OpActivate, engine.OpTakeFlow, engine.OpComplete, engine.OpStartItems, engine.OpEvent}[s.r.IntN(5)]
	fails := s.r.IntN(2) == 0
	for _, p := range s.w.parts {
		p.e.Tuning().MaxHops = 60
		if fails {
			p.e.Tuning().BeforeStep = func(s engine.Step) {
				if s.Op == at && s.Root%3 == 0 {
					panic("a defect")
				}
			}
		}
	}
}

// reached is what simulations did, over all of them: commands that were accepted, elements that were entered, incidents that were raised.
type reached map[string]int

func (s *simulation) count(command string) { s.reached[command[strings.IndexByte(command, '.')+1:]]++ }

// elsewhere are operations that simulations leave to other tests: those of people, of decisions, and of clocks.
var elsewhere = regexp.MustCompile(`^(CreateAdmin|Change(User|Body|Membership|MappingRule|Authorization)|.*Decision.*|PinClock|ResetClock)$`)

// complete tells which operations of the API and which elements no simulation reached.
func (r reached) complete(t *testing.T) {
	for _, commandType := range commands.Types() {
		name, cmd := commandType.Elem().Name(), reflect.New(commandType.Elem()).Interface().(engine.Command)
		if c, ok := cmd.(*batchop.Create); ok {
			c.Type = record.BatchCancel // its operation depends on the type
		}
		if r[name] == 0 && commands.TraitsOf(cmd).Operation != "" && !elsewhere.MatchString(name) {
			t.Errorf("no simulation has done %s", name)
		}
	}
	for i := range 256 {
		at := bpmn.ElementType(i)
		if engine.SupportsType(i) && r[at.String()] == 0 && at != engine.UnreadableType && at != bpmn.ProcessType { // processes are told as instances of their own
			t.Errorf("no simulation has entered an element of type %s", at)
		}
	}
}

// rename gives the activities of a model other ids, or their old ones back, so that a migration has something to map.
var activityID = regexp.MustCompile(`\b(a\d+)\b`)

func (s *simulation) renamed(text string) string {
	if s.version%2 == 0 {
		return text
	}
	return activityID.ReplaceAllString(text, "${1}v")
}

// counterpart finds the element of another version that took an element's place.
func counterpart(p *bpmn.Process, id string) string {
	for _, other := range []string{id, id + "v", strings.TrimSuffix(id, "v")} {
		if p.ByID(other) != nil {
			return other
		}
	}
	return id
}
