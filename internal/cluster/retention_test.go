package cluster

import (
	"bytes"
	"context"
	"log/slog"
	"strings"
	"sync/atomic"
	"testing"
	"time"
)

func TestRetentionDeletesAndLogsExpiredInstances(t *testing.T) {
	var log bytes.Buffer
	var now atomic.Int64
	now.Store(time.Now().UnixMilli())
	c, err := Open(Options{Now: now.Load})
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	deploy(t, c, "testdata/one-task.bpmn")
	for range 3 {
		create(t, c, "one-task")
	}
	for done := 0; done < 2; {
		done += completeJobs(t, c, 2-done, time.Second)
	}
	if err := c.WaitVisible(context.Background()); err != nil {
		t.Fatal(err)
	}
	// The cluster has no retention of its own, so only this housekeeper deletes instances.
	keeper := &housekeeper{c: &Cluster{
		store: c.store, background: c.background,
		opts: Options{Retention: time.Hour, Now: now.Load, Logger: slog.New(slog.NewTextHandler(&log, nil))},
	}}
	keeper.applyRetention()
	if strings.Contains(log.String(), "removed") {
		t.Errorf("too early: %s", &log)
	}
	now.Add(2 * time.Hour.Milliseconds())
	keeper.applyRetention()
	if !strings.Contains(log.String(), "processInstances=2") {
		t.Errorf("the log does not report two deletions: %s", &log)
	}
	if !strings.Contains(log.String(), "rows=1") {
		t.Errorf("the log does not report the deletion of the deployment's audit entry: %s", &log)
	}
	if left := countWhenIdle(t, c, "ACTIVE"); left != 1 {
		t.Errorf("%d instances are left, want the active one", left)
	}
}

func TestRetentionPerProcess(t *testing.T) {
	c := openIn(t, "", 1)
	defer c.Close()
	checkRetentionPerProcess(t, c)
}

// checkRetentionPerProcess applies several settings to an instance that ended two hours ago.
func checkRetentionPerProcess(t *testing.T, c *Cluster) {
	deploy(t, c, "testdata/one-task.bpmn")
	for _, step := range []struct {
		process        string
		own, otherwise time.Duration
		wantDeleted    int
	}{
		{"one-task", time.Hour, 0, 1},
		{"one-task", 0, time.Hour, 0},
		{"one-task", 3 * time.Hour, time.Hour, 0},
		{"another", time.Hour, 0, 0},
		{"another", 0, time.Hour, 4}, // including the three that were kept
	} {
		create(t, c, "one-task")
		completeJobs(t, c, 1, time.Minute)
		before := countWhenIdle(t, c, "COMPLETED")
		keeper := &housekeeper{c: &Cluster{store: c.store, background: c.background, opts: Options{
			Retention: step.otherwise, ProcessRetention: map[string]time.Duration{step.process: step.own},
			Now: time.Now().Add(2 * time.Hour).UnixMilli, Logger: c.opts.Logger,
		}}}
		keeper.applyRetention()
		if deleted := before - countWhenIdle(t, c, "COMPLETED"); int(deleted) != step.wantDeleted {
			t.Errorf("%+v: deleted %d instances", step, deleted)
		}
	}
}
