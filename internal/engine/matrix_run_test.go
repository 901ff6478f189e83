package engine_test

import (
	"encoding/json"
	"maps"
	"slices"
	"testing"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/deployment"
	"github.com/tutti-io/tutti/internal/engine/record"
)

// matrixRun executes one matrixCase, acting as all of its workers and users.
type matrixRun struct {
	*testCluster
	t        *testing.T
	c        matrixCase
	instance int64
	probed   object

	beforeEachTask   func()          // optional; called whenever the instance waits
	beforeEachJob    func(key int64) // optional; called before a job is completed
	afterEachCommand func()          // optional; called before the queued steps of a command run
}

func newMatrixRun(t *testing.T, c matrixCase) *matrixRun {
	r := &matrixRun{testCluster: newTestCluster(1), t: t, c: c}
	r.skipChecks = true
	r.deployVersion("")
	return r
}

// deployVersion deploys the model. A new comment makes a new, otherwise identical version.
func (r *matrixRun) deployVersion(comment string) *deployment.Deployed {
	xml, err := modelXML(r.c.model())
	if err != nil {
		r.t.Fatal(err)
	}
	deployed, rejection, err := r.deploy(
		&deployment.File{Name: "p.bpmn", Content: []byte(xml + "<!-- " + comment + " -->")},
		&deployment.File{Name: "d.dmn", Content: []byte(matrixDecision)})
	if err != nil || rejection != nil {
		r.t.Fatalf("deploying %s: %v, %v", r.c.model(), err, rejection)
	}
	return deployed
}

// execute runs a command that must succeed, and everything that follows from it.
func (r *matrixRun) execute(cmd engine.Command) any {
	r.t.Helper()
	request := r.send(1, cmd)[0]
	if r.afterEachCommand != nil {
		r.afterEachCommand()
	}
	if err := r.runUntilIdle(); err != nil {
		r.t.Fatal(err)
	}
	if rejection := r.replies[request].rejection; rejection != nil {
		r.t.Fatalf("%T: %v", cmd, rejection)
	}
	return r.replies[request].value
}

func (r *matrixRun) encode(v any) []byte {
	doc, err := json.Marshal(v)
	if err != nil {
		r.t.Fatal(err)
	}
	return doc
}

func (r *matrixRun) decode(doc []byte) (v any) {
	if err := json.Unmarshal(doc, &v); err != nil {
		r.t.Fatal(err)
	}
	return v
}

// start creates the process instance and completes the parallel branch.
func (r *matrixRun) start(variables object) {
	r.instance = r.execute(&engine.CreateInstance{ProcessID: "p", Variables: r.encode(variables)}).(*engine.Created).Key
	side := r.execute(&engine.ActivateJobs{Type: "side", Max: 1, Timeout: 1000}).(*engine.Activated).Jobs[0]
	r.execute(&engine.CompleteJob{Key: side.Key, Variables: []byte(`{"other":"new"}`)})
}

// reader returns a transaction for reading the current state.
func (r *matrixRun) reader() *engine.Tx {
	return r.partition(1).engine.Begin(r.partition(1).state(), r.now)
}

func (r *matrixRun) visibleVariables(elementInstance int64) object {
	doc, f := engine.VisibleVariables(r.reader(), elementInstance)
	if f != nil {
		r.t.Fatal(f)
	}
	return r.decode(doc).(object)
}

// calculate does the work of the activity with the variables that its element instance sees.
func (r *matrixRun) calculate(elementInstance int64) []byte {
	vars := r.visibleVariables(elementInstance)
	number := func(name string) float64 {
		n, ok := vars[name].(float64)
		if !ok {
			r.t.Fatalf("%s is not a number in %v", name, vars)
		}
		return n
	}
	return r.encode(object{r.c.resultVariable(): number("item")*10 + number("offset") + number("bonus")})
}

func (r *matrixRun) completeJob(job *record.Job) {
	if r.beforeEachJob != nil {
		r.beforeEachJob(job.Key)
	}
	cmd := &engine.CompleteJob{Key: job.Key}
	switch job.Type {
	case "before":
		cmd.Variables = []byte(`{"bonus":1000}`)
	case "after":
		cmd.Variables = r.encode(object{"result": object{"audited": r.visibleVariables(job.ElementInstance)["result"]}})
	case "probe":
		r.probed = r.visibleVariables(job.ElementInstance)
		if r.c.scope.name == "adHoc" {
			delete(r.probed, engine.AdHocElements)
		}
	default:
		cmd.Variables = r.calculate(job.ElementInstance)
	}
	r.execute(cmd)
}

// completeNewestTask completes the newest job, user task or receive task, so that parallel instances finish out of
// order. It reports whether there was one.
func (r *matrixRun) completeNewestTask() bool {
	if r.beforeEachTask != nil {
		r.beforeEachTask()
	}
	switch open := takeSnapshot(r.partition(1)); {
	case len(open.incidents) > 0:
		r.t.Fatalf("unexpected incident: %+v", newestOf(open.incidents))
	case len(open.jobs) > 0:
		r.completeJob(newestOf(open.jobs))
	case len(open.tasks) > 0:
		task := newestOf(open.tasks)
		r.execute(&engine.CompleteTask{Key: task.Key, Variables: r.calculate(task.ElementInstance)})
	case len(open.subs) > 0:
		sub := open.subs[len(open.subs)-1]
		r.execute(&engine.PublishMessage{
			Name:           sub.Name,
			CorrelationKey: sub.CorrelationKey,
			Variables:      r.calculate(sub.Instance),
		})
	default:
		return false
	}
	return true
}

func newestOf[T any](byKey map[int64]T) T { return byKey[slices.Max(slices.Collect(maps.Keys(byKey)))] }

// finish completes all tasks and returns the outcome as the read model shows it.
func (r *matrixRun) finish() matrixOutcome {
	for tasks := 0; r.completeNewestTask(); tasks++ {
		if tasks > 100 {
			r.t.Fatal("the process instance does not end")
		}
	}
	if left := r.leftovers(r.partition(1)); len(left) > 0 || len(r.violations) > 0 {
		r.t.Errorf("state left behind: %v; violated invariants: %v", left, r.violations)
	}
	outcome := matrixOutcome{Variables: object{}, Probed: r.probed}
	for _, rec := range r.readModel {
		if v, ok := rec.(*record.Variable); ok && v.ScopeKey == r.instance {
			outcome.Variables[v.Name] = r.decode(v.Value)
		}
		if p, ok := rec.(*record.ProcessInstance); ok && p.Key == r.instance {
			outcome.State = p.State
		}
	}
	return outcome
}

func (r *matrixRun) finishAndExpect(expected matrixOutcome) {
	r.t.Helper()
	if got, want := r.encode(r.finish()), r.encode(expected); !slices.Equal(got, want) {
		r.t.Errorf("\n got %s\nwant %s\nmodel:\n%s", got, want, r.c.model())
	}
}
