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
		store: c.store,
		opts:  Options{Retention: time.Hour, Now: now.Load, Logger: slog.New(slog.NewTextHandler(&log, nil))},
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
	if left := countWhenIdle(t, c, "ACTIVE"); left != 1 {
		t.Errorf("%d instances are left, want the active one", left)
	}
}
