package engine_test

import (
	"fmt"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/datadriven"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/deployment"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// TestScenarios runs the files in testdata, in which each command is followed by its effects and response. Keys are
// shown as labels. The flag -rewrite records the output again.
//
// The invariants are checked after each command. At the end of a file and at each "cluster" command, all instances are
// canceled and no state may remain.
func TestScenarios(t *testing.T) {
	files, err := filepath.Glob("testdata/*/*.txt")
	if err != nil || len(files) == 0 {
		t.Fatalf("no scenarios: %v", err)
	}
	for _, file := range files {
		name := strings.TrimSuffix(strings.TrimPrefix(file, "testdata/"), ".txt")
		t.Run(name, func(t *testing.T) {
			s := &scenario{}
			s.reset(1)
			datadriven.RunTest(t, file, func(t *testing.T, d *datadriven.TestData) string {
				s.line = d.Pos
				return s.run(t, d)
			})
			s.end(t)
		})
	}
}

// TestScenariosOneStepAtATime runs the scenarios with one step per transaction and checks only the invariants.
func TestScenariosOneStepAtATime(t *testing.T) {
	files, err := filepath.Glob("testdata/*/*.txt")
	if err != nil {
		t.Fatal(err)
	}
	for _, file := range files {
		if strings.Contains(file, "limits/") {
			continue
		}
		name := strings.TrimSuffix(strings.TrimPrefix(file, "testdata/"), ".txt")
		t.Run(name, func(t *testing.T) {
			s := &scenario{stepLimit: 1}
			s.reset(1)
			datadriven.RunTest(t, file, func(t *testing.T, d *datadriven.TestData) string {
				s.line = d.Pos
				s.run(t, d)
				return d.Expected
			})
			s.end(t)
		})
	}
}

// scenario is the state of one file's run.
type scenario struct {
	*testCluster
	stepLimit int
	line      string
	labels    map[int64]string
	keys      map[string]int64 // by label; the newest of jobs, tasks and incidents by "job:" and element label
	used      map[string]int
	shown     map[entityID]string
	events    []string
	pending   []uint64 // requests without a response yet
}

func (s *scenario) reset(partitions int32) {
	s.testCluster = newTestCluster(partitions)
	s.labels, s.keys, s.used, s.shown = map[int64]string{}, map[string]int64{}, map[string]int{}, map[entityID]string{}
	s.events, s.pending = nil, nil
	s.onRecord = s.logRecord
	if s.stepLimit > 0 {
		for _, p := range s.partitions {
			p.engine.Tuning().StepLimit = s.stepLimit
		}
	}
}

// end cancels all instances and reports leftover state.
func (s *scenario) end(t *testing.T) {
	t.Helper()
	left, err := s.cancelAll()
	if err != nil {
		t.Errorf("%s: at the end: %v", s.line, err)
	}
	for _, l := range left {
		t.Errorf("%s: left behind: %s", s.line, nameKeys(l, s.labels))
	}
	s.reportViolations(t)
}

func (s *scenario) reportViolations(t *testing.T) {
	t.Helper()
	for _, b := range s.violations {
		t.Errorf("%s: %s", s.line, nameKeys(b, s.labels))
	}
	s.violations = nil
}

// label assigns a readable name to an entity: its id, with a suffix such as "/2" for later instances.
func (s *scenario) label(key int64, id string) string {
	if l, ok := s.labels[key]; ok {
		return l
	}
	s.used[id]++
	l := id
	if n := s.used[id]; n > 1 {
		l += "/" + strconv.Itoa(n)
	}
	s.labels[key], s.keys[l] = l, key
	return l
}

// run executes one command of a file.
func (s *scenario) run(t *testing.T, d *datadriven.TestData) string {
	t.Helper()
	if d.Cmd == "cluster" {
		return s.replaceCluster(t, d)
	}
	response, err := s.command(d)
	if err == nil {
		err = s.runUntilIdle()
	}
	if err != nil {
		t.Fatalf("%s: %v", d.Pos, err)
	}
	s.checkIdleInvariants()
	s.reportViolations(t)
	var out strings.Builder
	for _, e := range s.events {
		out.WriteString(e + "\n")
	}
	s.events = nil
	if response != "" {
		out.WriteString(response + "\n")
	}
	s.flushPending(&out)
	return nameKeys(out.String(), s.labels)
}

// flushPending writes the responses that have arrived for pending requests.
func (s *scenario) flushPending(out *strings.Builder) {
	var open []uint64
	for _, id := range s.pending {
		r, ok := s.replies[id]
		if !ok {
			open = append(open, id)
			continue
		}
		if text := s.formatReply(r); text != "" {
			out.WriteString(text + "\n")
		}
	}
	s.pending = open
}

func (s *scenario) replaceCluster(t *testing.T, d *datadriven.TestData) string {
	s.end(t)
	partitions := 1
	if d.HasArg("partitions") {
		d.ScanArgs(t, "partitions", &partitions)
	}
	s.reset(int32(partitions))
	s.duplicate = d.HasArg("duplicate")
	if d.HasArg("steps") {
		limit := 0
		d.ScanArgs(t, "steps", &limit)
		for _, p := range s.partitions {
			p.engine.Tuning().StepLimit = limit
		}
	}
	return ""
}

func (s *scenario) formatReply(r testReply) string {
	if r.rejection != nil {
		return "! " + oneLine(r.rejection.Error())
	}
	switch v := r.value.(type) {
	case *engine.Created:
		if v.Variables != nil {
			return fmt.Sprintf("= %s %s", s.labels[v.Key], v.Variables)
		}
		return "= " + s.labels[v.Key]
	case *engine.Activated:
		var out []string
		for _, j := range v.Jobs {
			text := fmt.Sprintf("= job %s %s retries=%d", s.labels[j.ElementInstance], j.Variables, j.Retries)
			for _, h := range j.Headers {
				text += fmt.Sprintf(" %s=%s", h.Name, h.Value)
			}
			out = append(out, text)
		}
		if len(out) == 0 {
			return "= no jobs"
		}
		return strings.Join(out, "\n")
	case *engine.ConditionalsEvaluated:
		var out []string
		for _, c := range v.Started {
			out = append(out, "= "+s.labels[c.Key])
		}
		return strings.Join(out, "\n")
	case *engine.Correlated:
		return "= " + s.labels[v.ProcessInstance]
	case *engine.Evaluated:
		if v.Failure != "" {
			return "= failed at " + v.FailedDecision + ": " + oneLine(v.Failure)
		}
		return "= " + string(v.Output)
	case *deployment.Deployed:
		return s.formatDeployed(v)
	}
	return ""
}

func (s *scenario) formatDeployed(d *deployment.Deployed) string {
	var out []string
	add := func(key int64, id string, version int32) {
		name := id + ":v" + strconv.Itoa(int(version))
		s.labels[key], s.keys[name] = name, key
		out = append(out, "= "+name)
	}
	for _, p := range d.Processes {
		add(p.Key, p.ID, p.Version)
	}
	for _, r := range d.Requirements {
		add(r.Key, r.ID, r.Version)
	}
	for _, x := range d.Decisions {
		add(x.Key, x.ID, x.Version)
	}
	for _, f := range d.Forms {
		add(f.Key, f.ID, f.Version)
	}
	for _, r := range d.Resources {
		add(r.Key, r.ID, r.Version)
	}
	return strings.Join(out, "\n")
}

// logRecord adds a record to the output unless its description is unchanged.
func (s *scenario) logRecord(r record.Record) {
	text := s.describe(r)
	id := entityID{r.Kind(), r.RecordKey()}
	if text == "" || s.shown[id] == text {
		return
	}
	s.shown[id] = text
	if last := len(s.events) - 1; last >= 0 && strings.HasPrefix(text, "completed ") &&
		s.events[last] == "activated "+text[10:] {
		s.events[last] = "passed " + text[10:]
		return
	}
	s.events = append(s.events, text)
}

var lifecycleVerbs = map[string]string{
	engine.StateActive:     "activated",
	engine.StateSuspended:  "suspended",
	engine.StateCompleted:  "completed",
	engine.StateTerminated: "terminated",
}

func (s *scenario) describe(r record.Record) string {
	switch r := r.(type) {
	case *record.ProcessInstance:
		return lifecycleVerbs[r.State] + " " + s.label(r.Key, r.Definition.ID)
	case *record.ElementInstance:
		return lifecycleVerbs[r.State] + " " + s.label(r.Key, r.ElementID)
	case *record.Variable:
		return fmt.Sprintf("variable %s.%s = %s", s.labels[r.ScopeKey], r.Name, r.Value)
	case *record.Incident:
		el := s.labels[r.ElementInstance]
		s.labels[r.Key], s.keys["incident:"+el] = "incident of "+el, r.Key
		if r.State == engine.StateResolved {
			return "resolved incident of " + el
		}
		return fmt.Sprintf("incident %s %s: %s", el, r.ErrorType, oneLine(r.Message))
	case *record.Job:
		return s.describeJob(r)
	case *record.UserTask:
		return s.describeTask(r)
	case *record.MessageSubscription:
		if r.ElementInstance == 0 {
			return fmt.Sprintf("start subscription %s %s '%s'", r.ElementID, r.State, r.MessageName)
		}
		return fmt.Sprintf("subscription %s %s %s '%s' '%s'", s.labels[r.ElementInstance], r.ElementID, r.State,
			r.MessageName, r.CorrelationKey)
	case *record.Correlation:
		return fmt.Sprintf("correlated '%s' '%s' with %s", r.MessageName, r.CorrelationKey, r.ElementID)
	case *record.DecisionInstance:
		return fmt.Sprintf("decision %s %s %s", r.DefinitionID, r.State, r.Result)
	case *record.ProcessDefinition:
		if r.State != engine.StateActive {
			return fmt.Sprintf("%s %s:v%d", strings.ToLower(r.State), r.ID, r.Version)
		}
	}
	return ""
}

func (s *scenario) describeJob(r *record.Job) string {
	el := s.labels[r.ElementInstance]
	s.labels[r.Key], s.keys["job:"+el] = "job of "+el, r.Key
	text := fmt.Sprintf("job %s %s type=%s retries=%d", el, r.State, r.Type, r.Retries)
	if r.Priority != 0 {
		text += fmt.Sprintf(" priority=%d", r.Priority)
	}
	for _, h := range r.Headers {
		// task headers are shown on activation only
		if r.JobKind != engine.KindTaskJob || !strings.HasPrefix(h.Name, engine.TaskHeaderPrefix) {
			text += fmt.Sprintf(" %s=%s", h.Name, h.Value)
		}
	}
	return text
}

func (s *scenario) describeTask(r *record.UserTask) string {
	el := s.labels[r.ElementInstance]
	s.labels[r.Key], s.keys["task:"+el] = "task of "+el, r.Key
	text := fmt.Sprintf("task %s %s priority=%d", el, r.State, r.Priority)
	for _, p := range [][2]string{
		{"assignee", r.Assignee},
		{"groups", strings.Join(r.CandidateGroups, ",")},
		{"users", strings.Join(r.CandidateUsers, ",")},
		{"due", r.DueDate},
		{"followup", r.FollowUpDate},
		{"external", r.ExternalForm},
	} {
		if p[1] != "" {
			text += fmt.Sprintf(" %s=%s", p[0], p[1])
		}
	}
	if r.FormKey != 0 {
		text += " form=" + s.labels[r.FormKey]
	}
	return text
}

// dump formats the tree of active element instances and their wait states.
func (s *scenario) dump() string {
	var out strings.Builder
	for _, p := range s.partitions {
		snap := takeSnapshot(p)
		tx := p.engine.Begin(p.state(), s.now)
		var write func(key int64, depth int)
		write = func(key int64, depth int) {
			n := tx.Instances.Node(key)
			fmt.Fprintf(&out, "%s%s %s", strings.Repeat("  ", depth), s.labels[key], n.Instance.Stage)
			s.dumpWaits(&out, n, snap)
			p.state().EachVariable(key, func(name string, v *state.Variable) bool {
				fmt.Fprintf(&out, " %s=%s", name, v.Value)
				return true
			})
			out.WriteByte('\n')
			for _, child := range p.state().Children(key) {
				write(child, depth+1)
			}
			if n.Instance.Called != 0 {
				write(n.Instance.Called, depth+1)
			}
		}
		p.state().Inspect(func(e state.Entry) {
			switch v := e.Value.(type) {
			case *state.Process:
				if v.Parent == 0 {
					if len(s.partitions) > 1 {
						fmt.Fprintf(&out, "partition %d: ", p.number)
					}
					write(v.Key, 0)
				}
			case *state.Message:
				fmt.Fprintf(&out, "message '%s' '%s' expires in %s\n",
					v.Name, v.CorrelationKey, time.Duration(v.ExpiresAt-s.now)*time.Millisecond)
			}
		})
	}
	return strings.TrimSuffix(out.String(), "\n")
}

func (s *scenario) dumpWaits(out *strings.Builder, n *engine.Node, snap *stateSnapshot) {
	i := n.Instance
	if engine.IsScope(n.Element) {
		fmt.Fprintf(out, " tokens=%d", i.Tokens)
	}
	if i.Incidents > 0 {
		fmt.Fprintf(out, " incidents=%d", i.Incidents)
	}
	if j := snap.jobs[i.Job]; j != nil {
		fmt.Fprintf(out, " job=%s", j.State)
		if j.Activated {
			fmt.Fprintf(out, ",activated")
		}
	}
	if t := snap.tasks[i.UserTask]; t != nil {
		fmt.Fprintf(out, " task=%s", t.State)
	}
	for _, el := range n.Model.Process.Elements {
		for _, t := range snap.timers {
			if t.Instance == i.Key && t.Element == int32(el.Index) {
				fmt.Fprintf(out, " timer(%s in %s)", el.ID, time.Duration(t.DueAt-s.now)*time.Millisecond)
			}
		}
		for _, sub := range snap.subs {
			if sub.Instance == i.Key && sub.Element == int32(el.Index) {
				fmt.Fprintf(out, " message(%s '%s' '%s')", el.ID, sub.Name, sub.CorrelationKey)
			}
		}
		for _, sub := range snap.signals {
			if sub.Instance == i.Key && sub.Element == int32(el.Index) {
				fmt.Fprintf(out, " signal(%s '%s')", el.ID, sub.Name)
			}
		}
	}
}
