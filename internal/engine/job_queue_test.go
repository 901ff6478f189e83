package engine_test

import (
	"cmp"
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/commands"
	"github.com/tutti-io/tutti/internal/engine/record"
)

// commandDriver routes commands as a cluster does and runs until idle after each.
type commandDriver struct {
	*testCluster
	t *testing.T
}

func newCommandDriver(t *testing.T, partitions int32, model string) commandDriver {
	d := commandDriver{newTestCluster(partitions), t}
	deployText(t, d.testCluster, model)
	t.Cleanup(func() {
		d.wait(7_200_000) // lets messages expire
		if left, err := d.cancelAll(); err != nil || len(left)+len(d.violations) > 0 {
			t.Errorf("error %v, leftovers %v, violations %v", err, left, d.violations)
		}
	})
	return d
}

func (d commandDriver) submit(cmd engine.Command) uint64 {
	partition := int32(1)
	switch route := commands.TraitsOf(cmd).Route; route.To {
	case commands.ByKey:
		partition = engine.PartitionOf(route.Key)
	case commands.ByCorrelation:
		partition = d.routing().CorrelationPartition(route.CorrelationKey)
	}
	return d.send(partition, cmd)[0]
}

func (d commandDriver) wait(millis int64) {
	d.t.Helper()
	if err := d.advance(millis); err != nil {
		d.t.Fatal(err)
	}
}

func (d commandDriver) accept(cmd engine.Command) any {
	d.t.Helper()
	id := d.submit(cmd)
	d.wait(0)
	reply, ok := d.replies[id]
	if !ok || reply.rejection != nil {
		d.t.Fatalf("%+v: got response %t, rejection %v", cmd, ok, reply.rejection)
	}
	return reply.value
}

func (d commandDriver) reject(cmd engine.Command, code string) string {
	d.t.Helper()
	id := d.submit(cmd)
	d.wait(0)
	r := d.replies[id].rejection
	if r == nil || string(r.Code) != code {
		d.t.Fatalf("%+v: got %v, want %s", cmd, r, code)
	}
	return r.Error()
}

func (d commandDriver) create(businessID, variables string) int64 {
	d.t.Helper()
	cmd := &engine.CreateInstance{ProcessID: "p", BusinessID: businessID, Variables: []byte(variables)}
	return d.accept(cmd).(*engine.Created).Key
}

func (d commandDriver) activate(limit int, withLease bool) []engine.ActivatedJob {
	d.t.Helper()
	return d.accept(&engine.ActivateJobs{Type: "a", Timeout: 1000, Max: limit,
		WithLease: withLease}).(*engine.Activated).Jobs
}

// expectRecords compares the non-empty descriptions of the records of type R, oldest first.
func expectRecords[R record.Record](d commandDriver, want string, describe func(R) string) {
	d.t.Helper()
	var got []string
	for _, id := range d.order {
		if r, ok := d.readModel[id].(R); ok && describe(r) != "" {
			got = append(got, describe(r))
		}
	}
	if strings.Join(got, " ") != want {
		d.t.Fatalf("got %q, want %q", got, want)
	}
}

func TestJobPriorityComesFromTaskOrProcess(t *testing.T) {
	d := newCommandDriver(t, 1, `process p jobpriority="=n"
start s -> service a type=a on.start=a -> send b type=a jobpriority=-2147483648 -> script c type=a jobpriority=0
c -> rule d type=a jobpriority="=n + 1"`)
	d.create("", `{"n":2147483647}`)
	for range 4 {
		d.accept(&engine.CompleteJob{Key: d.activate(1, false)[0].Key})
	}
	expectRecords(d, "0 2147483647 -2147483648 0", func(j *record.Job) string { return fmt.Sprint(j.Priority) })
	expectRecords(d, "d", func(i *record.Incident) string { return i.ElementID })
	for _, invalid := range []string{"high", "1.5", "2147483648", `"=1 +"`} {
		for _, model := range []string{"process q jobpriority=%s\nstart s",
			"process q\nstart s -> service a type=a jobpriority=%s"} {
			_, r, _ := d.deploy(fileOf(t, "q.bpmn", fmt.Sprintf(model, invalid)))
			if r == nil || !strings.Contains(r.Error(), "priority") {
				t.Errorf("priority %s: got %v", invalid, r)
			}
		}
	}
}

// TestActivationOrderMatchesSortedList compares the queues with a list, for few and for very many distinct priorities.
func TestActivationOrderMatchesSortedList(t *testing.T) {
	type job struct {
		key               int64
		priority          int32
		activated, leased bool
	}
	for _, spread := range []int32{3, 100_000} {
		d := newCommandDriver(t, 1, "process p\nstart s -> service a type=a jobpriority=\"=n\"")
		d.skipChecks = true
		random := rand.New(rand.NewPCG(1, uint64(spread)))
		priority := func() int32 {
			if random.IntN(10) == 0 {
				return []int32{math.MinInt32, 0, math.MaxInt32}[random.IntN(3)]
			}
			return random.Int32N(2*spread) - spread
		}
		var jobs []*job
		d.onRecord = func(r record.Record) {
			if j, ok := r.(*record.Job); ok && j.State == "CREATED" {
				jobs = append(jobs, &job{key: j.Key, priority: j.Priority})
			}
		}
		d.activate(1, true) // the ranges start empty
		for step := range 1000 {
			switch action := random.IntN(40); {
			case step < 350 || action < 5:
				d.create("", fmt.Sprintf(`{"n":%d}`, priority()))
			case step == 900:
				d.partition(1).engine.ResetCaches()
			case action < 15:
				j := jobs[random.IntN(len(jobs))]
				j.priority = priority()
				d.accept(&engine.UpdateJob{Key: j.key, Priority: &j.priority})
			case action == 15:
				d.wait(1000)
				for _, j := range jobs {
					j.activated = false
				}
			default:
				slices.SortFunc(jobs, func(a, b *job) int {
					return cmp.Or(cmp.Compare(b.priority, a.priority), cmp.Compare(a.key, b.key))
				})
				limit, withLease := 1+random.IntN(20), action < 20
				var got, want []int64
				for _, j := range jobs {
					if len(want) < limit && !j.activated && (withLease || !j.leased) {
						want, j.activated, j.leased = append(want, j.key), true, withLease
					}
				}
				for _, j := range d.activate(limit, withLease) {
					got = append(got, j.Key)
				}
				if !slices.Equal(got, want) {
					t.Fatalf("spread %d, step %d: got %v, want %v", spread, step, got, want)
				}
			}
		}
	}
}

func TestJobLeaseFencesEarlierActivations(t *testing.T) {
	d := newCommandDriver(t, 1, "process p\nstart s -> service a type=a")
	d.create("", `{}`)
	first := d.activate(1, true)[0]
	d.wait(1000)
	d.create("", `{}`)
	plain := d.activate(5, false)
	if len(plain) != 1 || plain[0].Key == first.Key || plain[0].LeaseToken != "" {
		t.Fatalf("a worker without leases got %v", plain)
	}
	d.accept(&engine.CompleteJob{Key: plain[0].Key, LeaseToken: "ignored"})

	tx := d.partition(1).engine.Begin(d.partition(1).state(), d.now)
	tx.Process(&engine.ActivateJobs{Type: "a", Max: 1}, engine.Call{})
	if n := tx.End().Counts.Jobs[slices.Index(engine.JobActions[:], "skipped")]; n != 1 {
		t.Errorf("counted %d skips, want 1", n)
	}

	key, latest, retries := first.Key, d.activate(1, true)[0].LeaseToken, int32(2)
	for _, token := range []string{"", first.LeaseToken} {
		for _, cmd := range []engine.Command{&engine.CompleteJob{Key: key, LeaseToken: token},
			&engine.FailJob{Key: key, LeaseToken: token}, &engine.ThrowError{Key: key, LeaseToken: token}} {
			if text := d.reject(cmd, "INVALID_STATE"); strings.Contains(text, latest) ||
				strings.Contains(text, first.LeaseToken) {
				t.Errorf("the rejection reveals a token: %s", text)
			}
		}
	}
	d.reject(&engine.UpdateJob{Key: key, Retries: &retries, LeaseToken: first.LeaseToken}, "INVALID_STATE")
	d.accept(&engine.UpdateJob{Key: key, Retries: &retries})
	d.wait(1000)
	d.partition(1).engine = commands.NewEngine(engine.Options{Partition: 1}) // as after a failover
	d.reject(&engine.CompleteJob{Key: key}, "INVALID_STATE")
	d.accept(&engine.CompleteJob{Key: key, LeaseToken: latest})
}
