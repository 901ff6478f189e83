package cluster

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// mustExecute executes a command that must succeed.
func mustExecute(t testing.TB, c *Cluster, cmd engine.Command) any {
	t.Helper()
	v, err := c.Execute(context.Background(), identity.Principal{}, cmd)
	if err != nil {
		t.Fatal(err)
	}
	return v
}

// mustExecuteOn is like mustExecute for a specific partition.
func mustExecuteOn(t testing.TB, p *partitionHandle, cmd engine.Command) any {
	t.Helper()
	v, err := p.Do(context.Background(), engine.Caller{}, cmd)
	if err != nil {
		t.Fatal(err)
	}
	return v
}

// countWhenIdle waits until the cluster is idle and returns the number of instances in a state.
func countWhenIdle(t testing.TB, c *Cluster, state string) (count int) {
	t.Helper()
	ctx := context.Background()
	if _, err := c.WaitIdle(ctx); err != nil {
		t.Fatal(err)
	}
	if err := c.WaitVisible(ctx); err != nil {
		t.Fatal(err)
	}
	err := c.store.Readers().QueryRow(
		"SELECT count(*) FROM process_instance WHERE state = (SELECT id FROM text WHERE value = ?)", state).Scan(&count)
	if err != nil {
		t.Fatal(err)
	}
	return count
}

// startAndCorrelate creates instances and publishes a message for each, without waiting for the correlation.
func startAndCorrelate(t testing.TB, c *Cluster, from, to int) {
	t.Helper()
	for i := from; i < to; i++ {
		key := fmt.Sprintf("order-%d", i)
		mustExecute(t, c, &engine.CreateInstance{
			ProcessID: "paid",
			Version:   -1,
			Variables: fmt.Appendf(nil, `{"orderId":%q}`, key),
		})
		mustExecute(t, c, &engine.PublishMessage{Name: "paid", CorrelationKey: key, TimeToLive: 60_000})
	}
}

func TestWaitIdleCoversMessagesAndTimers(t *testing.T) {
	for _, partitions := range []int32{1, 3} {
		c := openIn(t, "", partitions)
		deploy(t, c, "testdata/paid.bpmn")
		pin := time.Now().UnixMilli()
		for round := range 5 {
			mustExecute(t, c, &engine.PinClock{At: pin})
			startAndCorrelate(t, c, round*50, round*50+50)
			idle, err := c.WaitIdle(t.Context())
			if want := (IdleState{NextDue: pin + time.Minute.Milliseconds()}); idle != want || err != nil { // the messages' TTL
				t.Errorf("%d partitions, round %d: %+v, %v, want %+v", partitions, round, idle, err, want)
			}
			if got := countWhenIdle(t, c, "ACTIVE"); got != 50 {
				t.Errorf("%d partitions, round %d: %d instances wait for their hour, want 50", partitions, round, got)
			}
			pin += time.Hour.Milliseconds()
			mustExecute(t, c, &engine.PinClock{At: pin})
			if got := countWhenIdle(t, c, "COMPLETED"); got != round*50+50 {
				t.Errorf("%d partitions, round %d: %d instances are completed, want %d", partitions, round, got, round*50+50)
			}
		}
		if err := c.Close(); err != nil {
			t.Error(err)
		}
	}
}

// The timer is overdue by the system clock but not by the pinned clock.
func TestPinnedClockDoesNotBusyLoop(t *testing.T) {
	c := openIn(t, "", 1)
	defer c.Close()
	deploy(t, c, "testdata/paid.bpmn")
	pin := time.Now().Add(-48 * time.Hour).UnixMilli()
	mustExecute(t, c, &engine.PinClock{At: pin})
	startAndCorrelate(t, c, 0, 1)
	before := c.localPartition(1).Stats().Batches.Load()
	for range 200 {
		if _, err := c.WaitIdle(t.Context()); err != nil {
			t.Fatal(err)
		}
	}
	if n := c.localPartition(1).Stats().Batches.Load() - before; n > 210 {
		t.Errorf("%d batches for 200 commands", n)
	}
	mustExecute(t, c, &engine.ResetClock{})
	if got := countWhenIdle(t, c, "COMPLETED"); got != 1 {
		t.Errorf("%d instances are completed once the clock goes on, want 1", got)
	}
}

func TestPurgeEmptiesAllTables(t *testing.T) {
	for _, partitions := range []int32{1, 3} {
		c := openIn(t, "", partitions)
		var last int64
		for round := range 3 {
			deployed := deploy(t, c, "testdata/paid.bpmn")
			if d := deployed.Processes[0]; d.Version != 1 || d.Key <= last {
				t.Errorf("round %d: version %d with key %d, want version 1 and a key above %d", round, d.Version, d.Key, last)
			}
			last = deployed.Processes[0].Key
			deploy(t, c, "testdata/one-task.bpmn")
			create(t, c, "one-task")
			if idle, err := c.WaitIdle(t.Context()); !idle.NewJobs || err != nil {
				t.Errorf("round %d: %+v, %v, want new jobs", round, idle, err)
			}
			if idle, err := c.WaitIdle(t.Context()); idle.NewJobs || err != nil {
				t.Errorf("round %d: %+v, %v, want no new jobs the second time", round, idle, err)
			}
			startAndCorrelate(t, c, 0, 20)
			mustExecute(t, c, &engine.PinClock{At: 1})
			if got := countWhenIdle(t, c, "ACTIVE"); got != 21 {
				t.Errorf("round %d: %d instances, want 21", round, got)
			}
			if err := c.Purge(t.Context()); err != nil {
				t.Fatal(err)
			}
			checkEmpty(t, c)
		}
		if err := c.Close(); err != nil {
			t.Error(err)
		}
	}
	durable := openIn(t, t.TempDir(), 1)
	defer durable.Close()
	if err := durable.Purge(t.Context()); err == nil {
		t.Error("a cluster with a data directory was purged")
	}
}

func checkEmpty(t *testing.T, c *Cluster) {
	t.Helper()
	for _, p := range c.partitions() {
		c.journal.View(p.number, func(tx *state.Tx) {
			tx.Inspect(func(e state.Entry) {
				if e.Table != "meta" {
					t.Errorf("partition %d still has a %s", p.number, e.Table)
				}
			})
			if tx.Meta().ClockPinned {
				t.Errorf("the clock of partition %d is still pinned", p.number)
			}
		})
	}
	rows, err := c.store.Readers().Query("SELECT name FROM sqlite_schema WHERE type = 'table' AND name NOT LIKE 'sqlite%'")
	if err != nil {
		t.Fatal(err)
	}
	defer rows.Close()
	kept := map[string]bool{"position": true, "cluster": true, // store identity
		"text": true, "process": true, "definition": true, "element": true, "tally": true} // dictionaries and counters
	tables := 0
	for rows.Next() {
		var name string
		var count int
		if err := rows.Scan(&name); err != nil {
			t.Fatal(err)
		}
		if err := c.store.Readers().QueryRow("SELECT count(*) FROM " + name).Scan(&count); err != nil {
			t.Fatal(err)
		}
		if tables++; count > 0 && !kept[name] {
			t.Errorf("the read model still has %d rows in %s", count, name)
		}
	}
	if tables < 15 {
		t.Errorf("looked into %d tables", tables)
	}
}
