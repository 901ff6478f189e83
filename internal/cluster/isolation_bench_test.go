package cluster

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/migration"
	"github.com/tutti-io/tutti/internal/engine/modification"
	"github.com/tutti-io/tutti/internal/engine/state"
)

const wide = `<bpmn:serviceTask id="a"><bpmn:extensionElements><zeebe:taskDefinition type="wide"/></bpmn:extensionElements>
<bpmn:multiInstanceLoopCharacteristics><bpmn:extensionElements><zeebe:loopCharacteristics inputCollection="=items" inputElement="item"/></bpmn:extensionElements>
</bpmn:multiInstanceLoopCharacteristics></bpmn:serviceTask>` + toEnd

// BenchmarkLatencyBesideLargeInstance measures a small instance alone and while an instance with 50,000 jobs is
// started, migrated and canceled.
func BenchmarkLatencyBesideLargeInstance(b *testing.B) {
	for range b.N {
		c := openIn(b, b.TempDir(), 1)
		deployProcess(b, c, "nothing", manualTask)
		deployProcess(b, c, "large", wide)
		alone := time.Now()
		measureSmallInstances(b, c, "alone", func() bool { return time.Since(alone) > 5*time.Second })
		large := start(b, c.partitions()[0], "large", `{"items":[`+strings.Repeat("1,", 49_999)+`1]}`)
		measureSmallInstances(b, c, "opening", func() bool { return hasNoQueuedSteps(c) })
		began := time.Now()
		mustExecute(b, c, &modification.ModifyInstance{Key: large, Activate: []modification.Activation{{ElementID: "e"}}})
		b.ReportMetric(float64(time.Since(began).Microseconds())/1000, "ms-modifying")
		next := deployProcess(b, c, "large", "<!-- the same -->"+wide)
		migrated, began := make(chan any, 1), time.Now()
		go func() {
			migrated <- mustExecute(b, c, &migration.MigrateInstance{
				Key:     large,
				Target:  next.Processes[0].Key,
				Mapping: []migration.Mapping{{From: "a", To: "a"}, {From: "e", To: "e"}},
			})
		}()
		measureSmallInstances(b, c, "migrating", func() bool { return len(migrated) > 0 })
		b.ReportMetric(time.Since(began).Seconds(), "s-migrated")
		mustExecute(b, c, &engine.CancelInstance{Key: large})
		measureSmallInstances(b, c, "cancelling", func() bool { return hasNoQueuedSteps(c) })
		if err := c.Close(); err != nil {
			b.Fatal(err)
		}
	}
}

const collecting = `<bpmn:serviceTask id="a"><bpmn:extensionElements><zeebe:taskDefinition type="collect"/></bpmn:extensionElements>
<bpmn:multiInstanceLoopCharacteristics><bpmn:extensionElements><zeebe:loopCharacteristics inputCollection="=items" inputElement="item" outputCollection="results" outputElement="=&quot;the result of &quot; + string(item)"/></bpmn:extensionElements>
</bpmn:multiInstanceLoopCharacteristics></bpmn:serviceTask>` + toEnd

// BenchmarkLatencyBesideOutputCollection measures a small instance while another collects 50,000 job results in a list.
func BenchmarkLatencyBesideOutputCollection(b *testing.B) {
	for range b.N {
		c := openIn(b, b.TempDir(), 1)
		deployProcess(b, c, "nothing", manualTask)
		deployProcess(b, c, "large", collecting)
		start(b, c.partitions()[0], "large", `{"items":[`+strings.Repeat("1,", 49_999)+`1]}`)
		for !hasNoQueuedSteps(c) {
			time.Sleep(time.Millisecond)
		}
		var left atomic.Int32
		left.Store(50_000)
		go func() {
			for left.Load() > 0 {
				jobs := mustExecute(b, c, &engine.ActivateJobs{
					Type:    "collect",
					Max:     100,
					Timeout: 60_000,
					Fetch:   []string{"item"},
					Tenants: []string{engine.DefaultTenant},
				}).(*engine.Activated).Jobs
				for _, j := range jobs {
					mustExecute(b, c, &engine.CompleteJob{Key: j.Key, Variables: []byte("{}")})
				}
				left.Add(-int32(len(jobs)))
			}
		}()
		measureSmallInstances(b, c, "collecting", func() bool { return left.Load() <= 0 && hasNoQueuedSteps(c) })
		if err := c.Close(); err != nil {
			b.Fatal(err)
		}
	}
}

const costly = `<bpmn:scriptTask id="a"><bpmn:extensionElements><zeebe:script expression="=count(for i in 1..200000 ` +
	`return i)" resultVariable="n"/></bpmn:extensionElements></bpmn:scriptTask>` + toEnd

// BenchmarkLatencyBesideExpensiveSteps measures a small instance while 60 others evaluate a slow expression.
func BenchmarkLatencyBesideExpensiveSteps(b *testing.B) {
	for range b.N {
		c := openIn(b, b.TempDir(), 1)
		deployProcess(b, c, "nothing", manualTask)
		deployProcess(b, c, "costly", costly)
		began := time.Now()
		mustExecute(b, c, &engine.CreateInstance{ProcessID: "costly", Version: -1, Variables: []byte("{}"), Await: true})
		b.ReportMetric(float64(time.Since(began).Milliseconds()), "ms-one-costly")
		var all sync.WaitGroup
		var left atomic.Int32
		for range 60 {
			left.Add(1)
			all.Go(func() {
				mustExecute(b, c, &engine.CreateInstance{ProcessID: "costly", Version: -1, Variables: []byte("{}"), Await: true})
				left.Add(-1)
			})
		}
		measureSmallInstances(b, c, "small", func() bool { return left.Load() == 0 })
		all.Wait()
		if err := c.Close(); err != nil {
			b.Fatal(err)
		}
	}
}

// BenchmarkLatencyBesideManyJoins measures a small instance while 4,000 inclusive joins wait for a token that passes
// 12,000 tasks.
func BenchmarkLatencyBesideManyJoins(b *testing.B) {
	const joins, way = 4_000, 12_000
	var m strings.Builder
	flow := func(from, to string) {
		fmt.Fprintf(&m, `<bpmn:sequenceFlow id="%s-%s" sourceRef="%[1]s" targetRef="%s"/>`, from, to)
	}
	m.WriteString(`<bpmn:parallelGateway id="a"/><bpmn:parallelGateway id="q"/>` + toEnd)
	last := "a"
	for i := range way {
		next := fmt.Sprint("t", i)
		fmt.Fprintf(&m, `<bpmn:manualTask id="%s"/>`, next)
		flow(last, next)
		last = next
	}
	flow(last, "q")
	for i := range joins {
		join := fmt.Sprint("j", i)
		fmt.Fprintf(&m, `<bpmn:inclusiveGateway id="%s"/>`, join)
		flow("a", join)
		flow("q", join)
	}
	for range b.N {
		c := openIn(b, b.TempDir(), 1)
		deployProcess(b, c, "nothing", manualTask)
		deployProcess(b, c, "joins", m.String())
		alone := time.Now()
		measureSmallInstances(b, c, "alone", func() bool { return time.Since(alone) > 5*time.Second })
		began := time.Now()
		start(b, c.partitions()[0], "joins", "{}")
		measureSmallInstances(b, c, "joining", func() bool { return hasNoQueuedSteps(c) })
		b.ReportMetric(time.Since(began).Seconds(), "s-joins")
		if err := c.Close(); err != nil {
			b.Fatal(err)
		}
	}
}

// measureSmallInstances runs small instances sequentially until done returns true, and reports the maximum and p99
// latency.
func measureSmallInstances(b *testing.B, c *Cluster, when string, done func() bool) {
	var took []float64
	for !done() {
		began := time.Now()
		if r := mustExecute(b, c, &engine.CreateInstance{
			ProcessID: "nothing",
			Version:   -1,
			Variables: []byte("{}"),
			Await:     true,
		}); r == nil {
			b.Fatal("a small instance did not end")
		}
		took = append(took, float64(time.Since(began).Microseconds())/1000)
	}
	slices.Sort(took)
	b.ReportMetric(took[len(took)-1], "ms-"+when)
	b.ReportMetric(took[len(took)*99/100], "p99-ms-"+when)
}

// hasNoQueuedSteps reports whether no instance of partition 1 awaits a time slice.
func hasNoQueuedSteps(c *Cluster) bool {
	waits := false
	if err := c.journal.View(1, func(tx *state.Tx) { _, _, waits = tx.Queues.NextTicket(0, math.MaxInt64) }); err != nil {
		panic(fmt.Sprint("the state cannot be read: ", err))
	}
	return !waits
}

// BenchmarkOneTaskBesideMany is BenchmarkOneTask with 100,000 active and 100,000 finished instances. TUTTI_MANY
// overrides the number; TUTTI_MANY_DATA names a directory that keeps them between runs.
func BenchmarkOneTaskBesideMany(b *testing.B) {
	many := 100_000
	if s := os.Getenv("TUTTI_MANY"); s != "" {
		many, _ = strconv.Atoi(s)
	}
	dir := cmp.Or(os.Getenv("TUTTI_MANY_DATA"), b.TempDir())
	made := filepath.Join(dir, "made")
	_, err := os.Stat(made)
	c := openIn(b, dir, 1)
	defer c.Close()
	if err != nil {
		makeMany(b, c, many)
		if err := os.WriteFile(made, nil, 0o600); err != nil {
			b.Fatal(err)
		}
	}
	benchOneTask(b, c)
}

func makeMany(b *testing.B, c *Cluster, many int) {
	deploy(b, c, "testdata/one-task.bpmn")
	deployProcess(b, c, "nothing", manualTask)
	deployProcess(b, c, "waits", `<bpmn:serviceTask id="a"><bpmn:extensionElements>`+
		`<zeebe:taskDefinition type="never"/></bpmn:extensionElements></bpmn:serviceTask>`+toEnd)
	under := make(chan struct{}, 256) // bounds concurrency, since Send bypasses the limiter
	for range many {
		for _, process := range []string{"nothing", "waits"} {
			under <- struct{}{}
			cmd := &engine.CreateInstance{ProcessID: process, Version: -1, Variables: []byte(`{"orderId":"A-17"}`)}
			err := c.localPartition(1).Send(cmd, func(_ any, err error) {
				if err != nil {
					panic(err)
				}
				<-under
			})
			if err != nil {
				b.Fatal(err)
			}
		}
	}
	for range cap(under) {
		under <- struct{}{}
	}
	if err := c.WaitVisible(context.Background()); err != nil {
		b.Fatal(err)
	}
}
