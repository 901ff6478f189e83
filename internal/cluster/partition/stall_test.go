package partition

import (
	"context"
	"errors"
	"sync"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/tutti-io/tutti/internal/engine"
)

// stallingFS is a file system whose syncs can be blocked.
type stallingFS struct {
	vfs.FS
	mu      sync.Mutex
	stalled chan struct{} // closed to resume; nil when not stalled
}

func newStallingFS() *stallingFS { return &stallingFS{FS: vfs.NewMem()} }

// stall blocks all syncs until resume is called.
func (f *stallingFS) stall() (resume func()) {
	f.mu.Lock()
	defer f.mu.Unlock()
	stalled := make(chan struct{})
	f.stalled = stalled
	return sync.OnceFunc(func() {
		f.mu.Lock()
		defer f.mu.Unlock()
		f.stalled = nil
		close(stalled)
	})
}

func (f *stallingFS) wait() {
	f.mu.Lock()
	stalled := f.stalled
	f.mu.Unlock()
	if stalled != nil {
		<-stalled
	}
}

func (f *stallingFS) wrap(file vfs.File, err error) (vfs.File, error) {
	if err != nil {
		return nil, err
	}
	return stallingFile{file, f}, nil
}

func (f *stallingFS) Create(name string, c vfs.DiskWriteCategory) (vfs.File, error) {
	return f.wrap(f.FS.Create(name, c))
}

func (f *stallingFS) OpenReadWrite(name string, c vfs.DiskWriteCategory, o ...vfs.OpenOption) (vfs.File, error) {
	return f.wrap(f.FS.OpenReadWrite(name, c, o...))
}

func (f *stallingFS) ReuseForWrite(oldName, newName string, c vfs.DiskWriteCategory) (vfs.File, error) {
	return f.wrap(f.FS.ReuseForWrite(oldName, newName, c))
}

type stallingFile struct {
	vfs.File
	fs *stallingFS
}

func (f stallingFile) Sync() error {
	f.fs.wait()
	return f.File.Sync()
}

func (f stallingFile) SyncData() error {
	f.fs.wait()
	return f.File.SyncData()
}

func (f stallingFile) SyncTo(length int64) (bool, error) {
	f.fs.wait()
	return f.File.SyncTo(length)
}

// The activation must time out even though its response is still needed to release the jobs.
func TestJobActivationTimesOutOnStalledDisk(t *testing.T) {
	fs := newStallingFS()
	r, err := openFixture(fs)
	if err != nil {
		t.Fatal(err)
	}
	defer r.close()
	resume := fs.stall()
	defer resume()
	// A write, which blocks the commit loop.
	if err := r.partition.Send(&engine.BroadcastSignal{Name: "first"}, func(any, error) {}); err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithTimeout(t.Context(), 50*time.Millisecond)
	defer cancel()
	_, err = r.partition.Do(ctx, engine.Caller{}, &engine.ActivateJobs{
		Type:    "nothing",
		Worker:  "w",
		Timeout: 1000,
		Max:     1,
		Tenants: []string{engine.DefaultTenant},
	})
	var rejection *engine.Rejection
	if !errors.As(err, &rejection) || rejection.Code != engine.DeadlineExceeded {
		t.Errorf("want DeadlineExceeded, got %v", err)
	}
}
