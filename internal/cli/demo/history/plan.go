package history

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"math"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/tutti-io/tutti/client"
)

// All work in slowRegion takes slowdown times as long as elsewhere.
const (
	slowRegion = "south"
	slowdown   = 9
)

var (
	regions    = []string{"north", "east", "west", "central", slowRegion}
	firstNames = []string{"Amara", "Björn", "Chloé", "Diego", "Elif", "Farid", "Grace", "Hana", "Ivan", "Julia"}
	lastNames  = []string{"Andersen", "Costa", "Dubois", "Ito", "Kowalski", "Müller", "Novak", "O'Brien", "Patel"}
)

// action is one or more API calls at a point in time.
type action struct {
	age     time.Duration // the time before the end of the history
	subject string        // for error messages
	run     func(context.Context) error
}

// planActions returns all actions of the history, oldest first.
func (s *seeder) planActions() []action {
	actions := []action{
		{period, "users", s.createIdentities},
		{period, "release 1", func(ctx context.Context) error { return s.deploy(ctx, 1) }},
		{secondReleaseAge, "release 2", func(ctx context.Context) error { return s.deploy(ctx, 2) }},
	}
	random := rand.New(rand.NewPCG(1, 2))
	var instances []*instance
	for _, c := range cohorts {
		for n := 0; n < c.count; {
			i := &instance{seeder: s, cohort: c, random: random, region: regions[n%len(regions)]}
			if i.plan() {
				instances = append(instances, i)
				n++
			}
		}
	}
	slices.SortStableFunc(instances, func(a, b *instance) int { return cmp.Compare(b.actions[0].age, a.actions[0].age) })
	started := map[*process]int{}
	for _, i := range instances {
		p := i.cohort.process
		started[p]++
		i.businessID = fmt.Sprintf("%s-%d", p.idPrefix, 10000+started[p])
		i.variables["reference"] = i.businessID
		for _, a := range i.actions {
			a.subject = i.businessID
			actions = append(actions, a)
		}
	}
	slices.SortStableFunc(actions, func(a, b action) int { return cmp.Compare(b.age, a.age) })
	return actions
}

// instance is a root process instance with the actions that run it and its child instances.
type instance struct {
	*seeder
	cohort             cohort
	random             *rand.Rand
	region, businessID string
	variables          object
	actions            []action
	age                time.Duration // of the next action to plan

	// These fields are set while the actions run.
	key  client.ProcessInstanceKey
	jobs []client.ActivatedJobResult // activated and not yet finished
	task client.UserTaskKey
}

func pick[T any](random *rand.Rand, values []T) T { return values[random.IntN(len(values))] }

// plan draws the start time, variables and durations. It reports false if the instance would not reach its cohort's
// outcome before the present.
func (i *instance) plan() bool {
	p := i.cohort.process
	i.age = time.Duration(i.random.Int64N(int64(cmp.Or(i.cohort.maxAge, period)))).Truncate(time.Millisecond)
	i.variables = object{"region": i.region, "requester": pick(i.random, firstNames) + " " + pick(i.random, lastNames)}
	if p.medianAmount > 0 {
		i.variables["amount"] = math.Round(i.logNormal(p.medianAmount, 0.8)*100) / 100
	}
	if slices.ContainsFunc(p.steps, func(s step) bool { return s.kind == userTask }) {
		i.variables["priority"] = pick(i.random, []int{20, 50, 50, 50, 70, 90})
	}
	for _, name := range slices.Sorted(maps.Keys(p.choices)) {
		i.variables[name] = pick(i.random, p.choices[name])
	}
	maps.Copy(i.variables, i.cohort.variables)
	i.addAction(0, i.start)
	shouldComplete := i.cohort.element == "" || i.cohort.outcome == recovers
	return i.planProcess(p) == shouldComplete && i.age > 0
}

func (i *instance) logNormal(median, sigma float64) float64 {
	return median * math.Exp(sigma*i.random.NormFloat64())
}

// addAction plans an action after a random delay with the given median.
func (i *instance) addAction(delay time.Duration, run func(context.Context) error) {
	if i.region == slowRegion {
		delay *= slowdown
	}
	i.age -= time.Duration(i.logNormal(float64(delay), 0.5)).Truncate(time.Millisecond)
	i.actions = append(i.actions, action{age: i.age, run: run})
}

// planProcess plans the steps of a process and reports whether it completes.
func (i *instance) planProcess(p *process) bool {
	release := 1
	if i.age <= secondReleaseAge {
		release = 2
	}
	for _, s := range p.stepsOf(release) {
		amount, isNumber := i.variables["amount"].(float64)
		switch {
		case s.amountAbove > 0 && !isNumber:
			return false // the gateway has an incident
		case s.amountAbove > 0 && amount <= s.amountAbove:
		case s.id() == i.cohort.element:
			if i.planOutcome(s); i.cohort.outcome != recovers {
				return false
			}
		case s.kind == callActivity:
			if !i.planProcess(s.child) {
				return false
			}
		default:
			i.planStep(s)
		}
	}
	return true
}

// addStepAction is addAction for an action that applies to a step.
func (i *instance) addStepAction(delay time.Duration, s step, run func(context.Context, step) error) {
	i.addAction(delay, func(ctx context.Context) error { return run(ctx, s) })
}

// planStep plans the actions that complete a step.
func (i *instance) planStep(s step) {
	switch s.kind {
	case serviceTask, multiInstanceTask, agentTask:
		i.addStepAction(0, s, i.activateJobs)
		for range i.jobCount(s) {
			i.addStepAction(s.duration, s, i.completeJob)
		}
	case userTask:
		assignee := i.planAssignment(s)
		i.addAction(s.duration/2, func(ctx context.Context) error {
			return i.users[assignee].CompleteTask(ctx, i.task, s.result)
		})
	case jobBasedUserTask:
		i.addStepAction(s.duration, s, i.completeJobBasedTask)
	case messageEvent:
		i.addAction(s.duration, func(ctx context.Context) error {
			_, err := i.Cluster.Correlate(ctx, s.id(), i.businessID, nil)
			return err
		})
	case timerEvent:
		i.age -= s.duration
	case businessRuleTask, callActivity: // the engine completes them
	}
}

func (i *instance) planAssignment(s step) (assignee string) {
	assignee = pick(i.random, membersOf(s.group))
	i.addAction(s.duration/2, func(ctx context.Context) error { return i.claimTask(ctx, assignee) })
	return assignee
}

// planOutcome plans the actions at the element that the cohort names.
func (i *instance) planOutcome(s step) {
	const reactionTime = 2 * time.Hour // of the operator
	switch i.cohort.outcome {
	case stays:
		if s.kind == userTask && i.random.IntN(2) == 0 {
			i.planAssignment(s)
		}
	case fails, recovers:
		i.addStepAction(0, s, i.activateJobs)
		for n := range i.jobCount(s) {
			if n%3 == 0 { // only some iterations of a multi-instance task fail
				i.addAction(s.duration, i.failJob)
			} else {
				i.addStepAction(s.duration, s, i.completeJob)
			}
		}
		if i.cohort.outcome == recovers {
			i.addAction(reactionTime, i.resolveIncident)
			i.planStep(s)
		}
	case canceled:
		i.addAction(reactionTime, func(ctx context.Context) error { return i.users[operator].Cancel(ctx, i.key) })
	case suspended:
		i.addAction(reactionTime, func(ctx context.Context) error { return i.users[operator].Suspend(ctx, i.key) })
	}
}

func (i *instance) jobCount(s step) int {
	if items, ok := i.variables["items"].([]string); ok && s.kind == multiInstanceTask {
		return len(items)
	}
	return 1
}
