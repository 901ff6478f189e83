package engine_test

import (
	"fmt"
	"strings"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
	"github.com/tutti-io/tutti/internal/storage/codec"
)

// stateSnapshot is the decoded state of a partition.
type stateSnapshot struct {
	instances   map[int64]*state.Instance
	processes   map[int64]*state.Process
	jobs        map[int64]*record.Job
	tasks       map[int64]*state.UserTask
	incidents   map[int64]*record.Incident
	timers      map[int64]*state.Timer
	subs        []*state.ProcessSub
	signals     []*state.SignalSub
	conditions  []*state.ConditionSub
	messages    map[int64]*state.MessageSub
	variables   map[int64]*state.Variable // by their key
	tokens      map[int64]int32           // by scope: actual number of tokens
	resting     map[int64]int32           // by scope: tokens that are not on a flow
	joins       map[joinID][]int32        // incoming flows that have tokens
	activatable map[int64]bool
	due         map[state.Due]bool
	waits       map[int64]bool // instances subscribed to their own event
	stopped     map[int64]bool // root process instances
	suspended   map[int64]bool // process instances
	backlogs    map[int64]*state.Backlog
	deferred    map[int64]bool  // element instances with a deferred or queued step
	scopeBytes  map[int64]int64 // size of the variables of each scope
}

func takeSnapshot(p *testPartition) *stateSnapshot {
	s := &stateSnapshot{
		instances:   map[int64]*state.Instance{},
		processes:   map[int64]*state.Process{},
		jobs:        map[int64]*record.Job{},
		tasks:       map[int64]*state.UserTask{},
		incidents:   map[int64]*record.Incident{},
		timers:      map[int64]*state.Timer{},
		messages:    map[int64]*state.MessageSub{},
		variables:   map[int64]*state.Variable{},
		tokens:      map[int64]int32{},
		resting:     map[int64]int32{},
		joins:       map[joinID][]int32{},
		activatable: map[int64]bool{},
		due:         map[state.Due]bool{},
		waits:       map[int64]bool{},
		suspended:   map[int64]bool{},
		backlogs:    map[int64]*state.Backlog{},
		deferred:    map[int64]bool{},
		stopped:     map[int64]bool{},
		scopeBytes:  map[int64]int64{},
	}
	p.state().EachDue(-1<<63, func(d state.Due) bool { s.due[d] = true; return true })
	p.state().Inspect(func(e state.Entry) {
		switch v := e.Value.(type) {
		case *state.Instance:
			s.instances[v.Key] = v
			s.tokens[v.Scope]++
			s.resting[v.Scope]++
		case *state.Process:
			s.processes[v.Key] = v
		case *record.Job:
			s.jobs[v.Key] = v
		case *state.UserTask:
			s.tasks[v.Key] = v
		case *record.Incident:
			s.incidents[v.Key] = v
		case *state.Timer:
			s.timers[v.Key] = v
		case *state.ProcessSub:
			s.subs = append(s.subs, v)
		case *state.ConditionSub:
			s.conditions = append(s.conditions, v)
		case *state.SignalSub:
			s.signals = append(s.signals, v)
		case *state.MessageSub:
			s.messages[v.Key] = v
		case *state.Variable:
			s.variables[v.Key] = v
			s.scopeBytes[e.Number(0)] += int64(len(e.Key[8:]) + len(v.Value) + len(v.BeforeMapping))
		case *state.Join:
			s.tokens[e.Number(0)] += v.Tokens
			s.resting[e.Number(0)] += v.Tokens
			at := joinID{e.Number(0), int32(e.Number(1))}
			s.joins[at] = append(s.joins[at], int32(e.Number(2)))
		case *state.Backlog:
			s.backlogs[e.Number(0)] = v
		case *state.Suspension:
			s.suspended[e.Number(0)] = v.IsSuspended
		case *state.Blob:
			if e.Table == "queue" || e.Table == "deferred-step" {
				s.countQueuedTokens(v.Data)
			}
		}
		if e.Table == "stopped" {
			s.stopped[e.Number(0)] = true
		}
		if e.Table == "activatable" || e.Table == "activatable-leased" {
			s.activatable[state.Entry{Key: e.Key[len(e.Key)-8:]}.Number(0)] = true
		}
	})
	return s
}

// countQueuedTokens counts the tokens in a row of queued steps.
func (s *stateSnapshot) countQueuedTokens(data []byte) {
	for _, step := range engine.DecodeSteps(data) {
		s.deferred[step.Key] = true
		if step.Op == engine.OpActivate || step.Op == engine.OpTakeFlow {
			s.tokens[step.Key]++
		}
	}
}

// checkInvariants checks the invariants that hold after every transaction.
func (tc *testCluster) checkInvariants(p *testPartition) {
	s := takeSnapshot(p)
	report := func(format string, args ...any) {
		tc.violations = append(tc.violations, fmt.Sprintf("partition %d: ", p.number)+fmt.Sprintf(format, args...))
	}
	tx := p.engine.Begin(p.state(), tc.now)
	for key, i := range s.instances {
		n := tx.Instances.Node(key)
		name := n.Element.ID
		if i.Tokens != s.tokens[key] {
			report("%s (%d) counts %d tokens, but has %d", name, key, i.Tokens, s.tokens[key])
		}
		if i.Resting != s.resting[key]+1 {
			report("%s (%d) counts %d resting tokens, but has %d", name, key, i.Resting-1, s.resting[key])
		}
		if i.Scope != 0 && s.instances[i.Scope] == nil {
			report("the scope of %s (%d) does not exist", name, key)
		}
		if i.Scope == 0 && s.processes[key] == nil {
			report("process instance %s (%d) has no process data", name, key)
		}
		incidents := int32(0)
		if i.Incident != 0 {
			incidents = 1
			if s.incidents[i.Incident] == nil {
				report("the incident of %s (%d) does not exist", name, key)
			}
		}
		for _, below := range s.instances {
			if below.Scope == key || below.Key == i.Called {
				incidents += below.Incidents
			}
		}
		if incidents != i.Incidents {
			report("%s (%d) counts %d incidents, but has %d", name, key, i.Incidents, incidents)
		}
		if i.Job != 0 && s.jobs[i.Job] == nil {
			report("the job of %s (%d) does not exist", name, key)
		}
		if i.UserTask != 0 && s.tasks[i.UserTask] == nil {
			report("the user task of %s (%d) does not exist", name, key)
		}
		if i.Called != 0 && (s.processes[i.Called] == nil || s.processes[i.Called].ParentElement != key) {
			report("the called process instance of %s (%d) does not exist", name, key)
		}
	}
	s.checkOwners(report)
	s.checkDue(report)
	s.checkRootCounters(report)
}

// checkRootCounters checks the totals to which the limits of a root process instance apply.
func (s *stateSnapshot) checkRootCounters(report func(string, ...any)) {
	called, bytes := map[int64]int32{}, map[int64]int64{}
	for key, i := range s.instances {
		if key == i.Root {
			continue
		}
		bytes[i.Root] += s.scopeBytes[key]
		if key == i.Process {
			called[i.Root]++
		}
	}
	for key, p := range s.processes {
		if p.CalledInstances != called[key] || p.VariableBytes != bytes[key] {
			report("process instance %d counts %d called instances and %d bytes, but has %d and %d",
				key, p.CalledInstances, p.VariableBytes, called[key], bytes[key])
		}
	}
}

// checkOwners checks that every entity and its element instance refer to each other.
func (s *stateSnapshot) checkOwners(report func(string, ...any)) {
	for key := range s.processes {
		if s.instances[key] == nil {
			report("process data %d has no instance", key)
		}
	}
	for key, j := range s.jobs {
		if i := s.instances[j.ElementInstance]; i == nil || i.Job != key {
			report("job %d of %s is not referenced by its element instance", key, j.ElementID)
		}
	}
	for key, t := range s.tasks {
		if i := s.instances[t.ElementInstance]; i == nil || i.UserTask != key {
			report("user task %d of %s is not referenced by its element instance", key, t.ElementID)
		}
	}
	for key, n := range s.incidents {
		if i := s.instances[n.ElementInstance]; i == nil || i.Incident != key {
			report("incident %d of %s is not referenced by its element instance", key, n.ElementID)
		}
	}
	own := func(instance int64, element int32, what string) {
		i := s.instances[instance]
		if i == nil || !i.HasSubscriptions {
			report("a %s has no element instance (%d, %+v) that waits", what, instance, i)
		} else if i.Element == element {
			s.waits[instance] = true
		}
	}
	for _, t := range s.timers {
		if t.Instance != 0 {
			own(t.Instance, t.Element, "timer")
		}
	}
	for _, sub := range s.subs {
		own(sub.Instance, sub.Element, "message subscription")
	}
	for _, sub := range s.conditions {
		if sub.Instance != 0 {
			own(sub.Instance, sub.Element, "conditional event")
		}
	}
	for _, sub := range s.signals {
		if sub.Instance != 0 {
			own(sub.Instance, sub.Element, "signal subscription")
		}
	}
}

// checkDue checks the indexes of due times and activatable jobs against the entities.
func (s *stateSnapshot) checkDue(report func(string, ...any)) {
	expected := map[state.Due]bool{}
	for key, j := range s.jobs {
		_, hasSuspension := s.suspended[j.ProcessInstance]
		isDeferred := hasSuspension && s.deferred[j.ElementInstance] && !s.activatable[key]
		if on := !j.Withheld && !j.Activated && !isDeferred; on != s.activatable[key] {
			report("job %d of %s in state %s (activated: %t) is activatable: %t",
				key, j.ElementID, j.State, j.Activated, s.activatable[key])
		}
		if j.Activated {
			expected[state.Due{At: j.Deadline, Kind: state.DueJob, Key: key}] = true
		}
		if j.RetryAt > 0 {
			expected[state.Due{At: j.RetryAt, Kind: state.DueBackoff, Key: key}] = true
		}
	}
	for key := range s.activatable {
		if s.jobs[key] == nil {
			report("job %d is activatable but does not exist", key)
		}
	}
	for key, t := range s.timers {
		expected[state.Due{At: t.DueAt, Kind: state.DueTimer, Key: key}] = true
	}
	for d := range expected {
		if !s.due[d] {
			report("%+v is not in the index of due times", d)
		}
	}
	for d := range s.due {
		if d.Kind != state.DueMessage && !expected[d] {
			report("%+v is in the index of due times, but nothing waits for it", d)
		}
	}
}

// checkIdleInvariants checks an idle cluster: no instance is stuck, both sides of each subscription exist, and the read
// model matches the state.
func (tc *testCluster) checkIdleInvariants() {
	tc.checkClusterVariables()
	messageSubs := map[int64]*state.MessageSub{}
	var all []*stateSnapshot
	for _, p := range tc.partitions {
		s := takeSnapshot(p)
		s.checkOwners(func(string, ...any) {})
		all = append(all, s)
		for key, m := range s.messages {
			messageSubs[key] = m
		}
	}
	for i, s := range all {
		p := tc.partitions[i]
		report := func(format string, args ...any) {
			tc.violations = append(tc.violations, fmt.Sprintf("idle partition %d: ", p.number)+fmt.Sprintf(format, args...))
		}
		for _, sub := range s.subs {
			m := messageSubs[sub.Key]
			if i := s.instances[sub.Instance]; s.suspended[i.Process] && !s.stopped[i.Root] {
				continue // the other side is reported below if it exists
			}
			if m == nil && s.stopped[s.instances[sub.Instance].Root] { // a rejected delivery has deleted the other side
				continue
			}
			if m == nil {
				report("subscription %d to '%s' is missing on the message's partition", sub.Key, sub.Name)
				continue
			}
			if m.Message != 0 {
				report("subscription %d to '%s' is stuck in a delivery", sub.Key, sub.Name)
			}
			delete(messageSubs, sub.Key)
		}
		tx := p.engine.Begin(p.state(), tc.now)
		for key, i := range s.instances {
			if n := tx.Instances.Node(key); !s.stopped[i.Root] && !s.isInWaitState(n) && !s.awaitsResumption(i) &&
				!tc.isUnusedAdHoc(n) {
				report("%s (%d) is stuck in stage %s (%d)", n.Element.ID, key, i.Stage, i.Stage)
			}
		}
		s.checkSuspensions(report)
		s.checkJoins(tx, report)
		tc.checkReadModel(s, report)
	}
	for key, m := range messageSubs {
		tc.violations = append(tc.violations, fmt.Sprintf("message subscription %d to '%s' has no element that waits",
			key, m.Name))
	}
	tc.checkReadModelActive(all)
}

// awaitsResumption reports whether i is in a suspended process instance, or in one called by it.
func (s *stateSnapshot) awaitsResumption(i *state.Instance) bool {
	for p := s.processes[i.Process]; p != nil; p = s.processes[p.Parent] {
		if s.suspended[p.Key] {
			return true
		}
	}
	return false
}

// checkSuspensions checks that an idle partition has finished all suspensions and resumptions.
func (s *stateSnapshot) checkSuspensions(report func(string, ...any)) {
	for key, j := range s.jobs {
		if s.suspended[j.ProcessInstance] && s.activatable[key] && !s.stopped[j.RootInstance] {
			report("job %d of a suspended instance is activatable", key)
		}
	}
	for key, b := range s.backlogs {
		if _, hasSuspension := s.suspended[key]; b.Awaited != 0 || !hasSuspension {
			report("backlog %d is stuck, with %d outstanding replies", key, b.Awaited)
		}
	}
	for key, isSuspended := range s.suspended {
		if i := s.instances[key]; i != nil && !isSuspended && !s.stopped[i.Root] {
			report("the resumption of process instance %d is stuck", key)
		}
	}
}

// isUnusedAdHoc reports whether n is an ad-hoc sub-process that waits for its first activation.
func (tc *testCluster) isUnusedAdHoc(n *engine.Node) bool {
	for _, r := range tc.readModel {
		if i, ok := r.(*record.ElementInstance); ok && i.ScopeKey == n.Instance.Key {
			return false
		}
	}
	return n.Element.Type == bpmn.AdHocSubProcess && n.Instance.Stage == state.Work
}

// isInWaitState reports whether some command or event can continue n.
func (s *stateSnapshot) isInWaitState(n *engine.Node) bool {
	i := n.Instance
	switch {
	case i.Incident != 0 || i.Job != 0:
		return true
	case i.Stage == state.Terminate: // a descendant has canceling listeners
		return i.Tokens > 0 || i.Called != 0
	case i.Stage != state.Work:
		return false
	case engine.IsScope(n.Element):
		return i.Tokens > 0 || n.Element.Type == bpmn.AdHocSubProcess && !engine.IsAdHocDone(n)
	}
	return i.UserTask != 0 || i.Called != 0 || n.Element.Event == bpmn.CompensationEvent && i.Remaining > 0 ||
		s.waits[i.Key] || n.Element.Type == bpmn.EventBasedGateway && i.HasSubscriptions
}

// checkReadModel checks that the read model contains every entity of the state.
func (tc *testCluster) checkReadModel(s *stateSnapshot, report func(string, ...any)) {
	for key, i := range s.instances {
		if i.Scope == 0 {
			r, ok := tc.readModel[entityID{record.KindProcessInstance, key}].(*record.ProcessInstance)
			want := map[bool]string{false: engine.StateActive, true: engine.StateSuspended}[s.suspended[key]]
			if !ok || r.State != want || (r.SuspendedAt != 0) != s.suspended[key] || r.HasIncident != (i.Incidents > 0) {
				report("process instance %d is shown as %+v", key, r)
			}
			continue
		}
		r, ok := tc.readModel[entityID{record.KindElementInstance, key}].(*record.ElementInstance)
		if !ok || r.State != engine.StateActive || r.HasIncident != (i.Incidents > 0) || r.IncidentKey != i.Incident ||
			r.ScopeKey != i.Scope {
			report("element instance %d is shown as %+v", key, r)
		}
	}
	for key, v := range s.variables {
		r, ok := tc.readModel[entityID{record.KindVariable, key}].(*record.Variable)
		if !ok || string(r.Value) != string(v.Value) {
			report("variable %d is shown as %+v, but is %s", key, r, v.Value)
		}
	}
	for key, j := range s.jobs {
		r, ok := tc.readModel[entityID{record.KindJob, key}].(*record.Job)
		if !ok || r.Retries != j.Retries || r.EndedAt != 0 {
			report("job %d is shown as %+v", key, r)
		}
	}
	for key, t := range s.tasks {
		r, ok := tc.readModel[entityID{record.KindUserTask, key}].(*record.UserTask)
		if !ok || string(codec.Encode(r)) != string(codec.Encode(&t.UserTask)) {
			report("user task %d is shown as %+v", key, r)
		}
	}
}

// checkReadModelActive checks that the state contains every entity that the read model shows as active.
func (tc *testCluster) checkReadModelActive(all []*stateSnapshot) {
	for id, r := range tc.readModel {
		open, s := false, all[engine.PartitionOf(id.key)-1]
		switch r := r.(type) {
		case *record.ProcessInstance:
			open = r.EndedAt == 0 && s.instances[id.key] == nil
		case *record.ElementInstance:
			open = r.State == engine.StateActive && s.instances[id.key] == nil
		case *record.Incident:
			open = (r.State == engine.StateActive) != (s.incidents[id.key] != nil)
		case *record.Job:
			open = (r.EndedAt == 0) != (s.jobs[id.key] != nil)
		case *record.UserTask:
			open = (r.CompletedAt == 0) != (s.tasks[id.key] != nil)
		case *record.MessageSubscription:
			if r.ElementInstance != 0 {
				live := false
				for _, sub := range s.subs {
					live = live || sub.Key == id.key && sub.State != "DELETED"
				}
				open = live && r.State == "DELETED" || !live && r.State == "CREATED"
			}
		}
		if open {
			tc.violations = append(tc.violations, fmt.Sprintf("the read model shows %T %+v, which the state does not", r, r))
		}
	}
}

// checkClusterVariables checks that all partitions have the same cluster variables.
func (tc *testCluster) checkClusterVariables() {
	var first string
	for i, p := range tc.partitions {
		var all strings.Builder
		p.state().Inspect(func(e state.Entry) {
			if e.Table == "cluster-variable" {
				fmt.Fprintf(&all, "%x %s\n", e.Key, e.Value.(*state.ClusterVariable).Value)
			}
		})
		if i == 0 {
			first = all.String()
		} else if all.String() != first {
			tc.violations = append(tc.violations, fmt.Sprintf(
				"idle partition %d has other cluster variables than the first:\n%sinstead of\n%s", p.number, all.String(), first))
		}
	}
}
