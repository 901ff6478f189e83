package cluster

import (
	"context"
	"errors"
	"runtime"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/vfs/errorfs"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/storage/disk"
)

// sharedDisk simulates a 1 GiB disk that other programs fill. Writes fail when no space is left.
type sharedDisk struct {
	vfs.FS
	others atomic.Uint64
}

const diskSize = 1 << 30

func (d *sharedDisk) space() (disk.Space, error) {
	taken := d.others.Load()
	if _, err := d.Stat("reserve"); err == nil {
		taken += diskSize / 40
	}
	return disk.Space{Free: diskSize - min(diskSize, taken), Total: diskSize}, nil
}

func (d *sharedDisk) String() string { return "a disk that others share" }

// MaybeError implements errorfs.Injector.
func (d *sharedDisk) MaybeError(op errorfs.Op) error {
	if s, _ := d.space(); s.Free == 0 && (op.Kind == errorfs.OpFileWrite || op.Kind == errorfs.OpCreate) {
		return syscall.ENOSPC
	}
	return nil
}

func isExhausted(err error) bool {
	var r *engine.Rejection
	return errors.As(err, &r) && r.Code == engine.ResourceExhausted
}

// retryUntil repeats a command until reached accepts its result.
func retryUntil(t *testing.T, c *Cluster, cmd engine.Command, what string, reached func(error) bool) {
	t.Helper()
	var err error
	for begin := time.Now(); time.Since(begin) < 30*time.Second; {
		ctx, cancel := context.WithTimeout(t.Context(), 100*time.Millisecond) // a write may block on a full disk
		_, err = c.partitions()[0].Do(ctx, engine.Caller{}, cmd)
		cancel()
		if reached(err) {
			return
		}
		runtime.Gosched()
	}
	t.Fatalf("%s: not reached, %v", what, err)
}

// As the disk fills, new work is rejected first, then all commands. The cluster recovers when space is freed.
func TestFullDiskRejectsCommandsUntilSpaceIsFreed(t *testing.T) {
	d := &sharedDisk{FS: vfs.NewMem()}
	c, err := Open(Options{FS: errorfs.Wrap(d.FS, d), Space: d.space})
	if err != nil {
		t.Fatal(err)
	}
	defer mustClose(t, c)
	deploy(t, c, "testdata/one-task.bpmn")
	for range 5 {
		create(t, c, "one-task")
	}
	start := &engine.CreateInstance{ProcessID: "one-task", Version: -1}
	worked := func(err error) bool { return err == nil }

	d.others.Store(diskSize - diskSize/20)
	retryUntil(t, c, start, "refusing new work", isExhausted)
	if n := completeJobs(t, c, 1, 0); n != 1 || c.Err() != nil || !strings.Contains(c.DiskWarning(), "MiB left") {
		t.Errorf("short of space %d jobs were done, want 1; %v; %q", n, c.Err(), c.DiskWarning())
	}

	d.others.Store(diskSize - diskSize/40) // all but the reserve
	retryUntil(t, c, &engine.SetVariables{}, "refusing everything", func(error) bool {
		_, err := d.Stat("reserve")
		return err != nil
	})
	if n := completeJobs(t, c, 1, 0); n != 1 {
		t.Errorf("with the reserve given up %d jobs were done, want 1", n)
	}

	d.others.Store(diskSize)
	retryUntil(t, c, &engine.CancelInstance{Key: 1}, "refusing everything", isExhausted)
	d.others.Store(0)
	retryUntil(t, c, start, "taking new work again", worked)
	if n := completeJobs(t, c, 10, 0); n < 4 || c.Err() != nil || c.DiskWarning() != "" {
		t.Errorf("with room again %d jobs were done, want all that were left; %v; %q", n, c.Err(), c.DiskWarning())
	}
}

// The command is submitted before the monitor detects the full disk.
func TestWriteWaitsForDiskSpace(t *testing.T) {
	d := &sharedDisk{FS: vfs.NewMem()}
	c, err := Open(Options{FS: errorfs.Wrap(d.FS, d), Space: d.space})
	if err != nil {
		t.Fatal(err)
	}
	defer mustClose(t, c)
	deploy(t, c, "testdata/one-task.bpmn")
	answered := make(chan error, 1)
	d.others.Store(diskSize)
	if err := c.localPartition(1).Send(&engine.CreateInstance{ProcessID: "one-task", Version: -1},
		func(_ any, err error) { answered <- err }); err != nil {
		t.Fatal(err)
	}
	retryUntil(t, c, &engine.CreateInstance{ProcessID: "one-task", Version: -1}, "refusing everything", isExhausted)
	select {
	case err := <-answered:
		t.Fatalf("a command was answered while nothing could be written: %v", err)
	default:
	}
	d.others.Store(0)
	if err := <-answered; err != nil {
		t.Error(err)
	}
}

func TestOpenFailsOnFullDisk(t *testing.T) {
	d := &sharedDisk{FS: vfs.NewMem()}
	d.others.Store(diskSize)
	if _, err := Open(Options{FS: errorfs.Wrap(d.FS, d), Space: d.space}); !errors.Is(err, disk.ErrFull) ||
		strings.Contains(err.Error(), "\n") {
		t.Errorf("expected one sentence that the disk is full, got: %v", err)
	}
}
