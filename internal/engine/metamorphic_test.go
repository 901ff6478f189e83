package engine_test

import (
	"flag"
	"testing"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/commands"
	"github.com/tutti-io/tutti/internal/engine/migration"
	"github.com/tutti-io/tutti/internal/engine/modification"
)

// The metamorphic tests disturb or restructure the cases of the matrix in ways that must not change their outcome.

// The default has no factor in common with the size of any dimension, so the sample covers all their values.
var metamorphicStride = flag.Int("metamorphic.stride", 11, "run every nth case of the matrix; 1 runs all")

func forSampledCases(t *testing.T, test func(t *testing.T, c matrixCase)) {
	for i, c := range matrixCases() {
		if i%*metamorphicStride == 0 {
			t.Run(c.String(), func(t *testing.T) { test(t, c) })
		}
	}
}

func TestMetamorphicWrapping(t *testing.T) {
	forSampledCases(t, func(t *testing.T, c matrixCase) {
		for _, c.wrapper = range []string{"sub", "call"} {
			r := newMatrixRun(t, c)
			r.start(matrixStartVariables())
			r.finishAndExpect(c.expected())
		}
	})
}

// TestMetamorphicRestart replaces the engine at every wait state and commits after every step, so that everything has
// to survive being stored.
func TestMetamorphicRestart(t *testing.T) {
	forSampledCases(t, func(t *testing.T, c matrixCase) {
		r := newMatrixRun(t, c)
		r.beforeEachTask = func() {
			p := r.partition(1)
			p.kv, p.engine = p.kv.Clone(), commands.NewEngine(*p.engine.Options())
			p.engine.Tuning().StepLimit = 1
		}
		r.beforeEachTask()
		r.start(matrixStartVariables())
		r.finishAndExpect(c.expected())
	})
}

// TestMetamorphicMigration migrates all instances back and forth between two identical versions at every wait state.
func TestMetamorphicMigration(t *testing.T) {
	forSampledCases(t, func(t *testing.T, c matrixCase) {
		r := newMatrixRun(t, c)
		first, second := r.deployVersion("first").Processes, r.deployVersion("second").Processes
		otherVersion := map[int64]int64{}
		for i := range first {
			otherVersion[first[i].Key], otherVersion[second[i].Key] = second[i].Key, first[i].Key
		}
		r.beforeEachTask = func() {
			for _, key := range sortedKeys(takeSnapshot(r.partition(1)).processes) {
				m := r.reader().Instances.Node(key).Model
				r.execute(&migration.MigrateInstance{
					Key:     key,
					Target:  otherVersion[m.Definition.Key],
					Mapping: identityMapping(m.Process),
				})
			}
		}
		r.start(matrixStartVariables())
		r.finishAndExpect(c.expected())
	})
}

func identityMapping(p *bpmn.Process) (mapping []migration.Mapping) {
	for _, el := range p.Elements {
		if el.Scope != nil && el.Scope.Inner != el {
			mapping = append(mapping, migration.Mapping{From: el.ID, To: el.ID})
		}
	}
	return mapping
}

func TestMetamorphicJobIncident(t *testing.T) {
	forSampledCases(t, func(t *testing.T, c matrixCase) {
		r := newMatrixRun(t, c)
		r.beforeEachJob = func(key int64) {
			r.execute(&engine.FailJob{Key: key})
			r.execute(&engine.UpdateJob{Key: key, Retries: new(int32(1))})
			r.execute(&engine.ResolveIncident{Key: newestOf(takeSnapshot(r.partition(1)).incidents).Key})
		}
		r.start(matrixStartVariables())
		r.finishAndExpect(c.expected())
	})
}

// startWithIncidents starts the instance with variables on which the activation of the activity fails.
func (r *matrixRun) startWithIncidents() {
	variables := matrixStartVariables()
	variables["base"], variables["offset"] = nil, nil
	r.start(variables)
	for _, listener := range r.execute(
		&engine.ActivateJobs{Type: "before", Max: 3, Timeout: 1000}).(*engine.Activated).Jobs {
		r.completeJob(listener.Job)
	}
	if len(takeSnapshot(r.partition(1)).incidents) == 0 {
		r.t.Fatal("the activation raised no incident")
	}
}

func TestMetamorphicActivationIncident(t *testing.T) {
	forSampledCases(t, func(t *testing.T, c matrixCase) {
		r := newMatrixRun(t, c)
		r.startWithIncidents()
		incidents := takeSnapshot(r.partition(1)).incidents
		r.execute(&engine.SetVariables{
			Scope:     newestOf(incidents).ProcessInstance,
			Variables: []byte(`{"base":200,"offset":0}`),
		})
		for _, key := range sortedKeys(incidents) {
			r.execute(&engine.ResolveIncident{Key: key})
		}
		r.finishAndExpect(c.expected())
	})
}

// TestMetamorphicSkip moves the token from the activity to the last element of its scope. Whatever the activity is,
// the instance completes without its results.
func TestMetamorphicSkip(t *testing.T) {
	forSampledCases(t, func(t *testing.T, c matrixCase) {
		for _, stepLimit := range []int{engine.MaxCommandSteps, 1} {
			r := newMatrixRun(t, c)
			r.partition(1).engine.Tuning().StepLimit = stepLimit
			want := matrixStartVariables()
			if c.activity.name == "script" || c.activity.name == "rule" { // only an incident makes these wait
				r.startWithIncidents()
				want["base"], want["offset"] = nil, nil
			} else {
				r.start(want)
			}
			want["other"] = "new"
			for _, key := range sortedKeys(takeSnapshot(r.partition(1)).instances) {
				if n := r.reader().Instances.Node(key); n.Element.ID == "a" {
					move := modification.Movement{
						From:           modification.Termination{ElementID: "a"},
						To:             modification.Activation{ElementID: "last"},
						UseSourceScope: true,
					}
					r.execute(&modification.ModifyInstance{Key: n.Instance.Process, Move: []modification.Movement{move}})
					break
				}
			}
			r.finishAndExpect(matrixOutcome{State: engine.StateCompleted, Variables: want})
		}
	})
}
