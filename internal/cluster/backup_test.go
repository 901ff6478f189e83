package cluster

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/readmodel/projection"
	"github.com/tutti-io/tutti/internal/storage/backup"
	"github.com/tutti-io/tutti/internal/storage/datadir"
	"github.com/tutti-io/tutti/internal/storage/document"
)

// unpack extracts a backup into a new data directory.
func unpack(t *testing.T, from io.Reader) (dir string) {
	t.Helper()
	dir = t.TempDir()
	if _, err := backup.Unpack(from, dir); err != nil {
		t.Fatal(err)
	}
	return dir
}

// operationTimes holds the logical times at which the creation of an instance began and was acknowledged.
type operationTimes struct{ begun, acknowledged int64 }

// backupLoad creates tagged instances, each with a document of the same name, and completes some of them.
type backupLoad struct {
	c       *Cluster
	t       *testing.T
	clock   atomic.Int64
	mu      sync.Mutex
	marks   map[string]operationTimes
	workers sync.WaitGroup
}

func (l *backupLoad) work(worker int, stop <-chan struct{}) {
	for n := 0; ; n++ {
		select {
		case <-stop:
			return
		default:
		}
		tag := fmt.Sprintf("%d-%d", worker, n)
		m := operationTimes{begun: l.clock.Add(1)}
		draft, err := l.c.Documents().NewDraft(strings.NewReader("the order of " + tag))
		if err == nil {
			_, err = l.c.Documents().Commit(l.t.Context(), draft, document.Document{ID: tag, FileName: "order.txt"})
		}
		if err != nil {
			l.t.Error(err)
			return
		}
		mustExecute(l.t, l.c, &engine.CreateInstance{
			ProcessID: "one-task",
			Version:   -1,
			Tags:      []string{tag},
			Variables: []byte(`{"order":"` + tag + `"}`),
		})
		m.acknowledged = l.clock.Add(1)
		l.mu.Lock()
		l.marks[tag] = m
		l.mu.Unlock()
		if n%2 == 0 {
			completeJobs(l.t, l.c, 1, 0)
		}
	}
}

// tags returns the tags of all process instances in the read model.
func tags(t *testing.T, c *Cluster) (found []string) {
	t.Helper()
	if err := c.WaitVisible(t.Context()); err != nil {
		t.Fatal(err)
	}
	rows, err := c.store.Readers().Query(
		"SELECT l.value FROM label l JOIN process_instance p ON p.key = l.owner WHERE l.kind = ?",
		projection.LabelInstanceTag)
	if err != nil {
		t.Fatal(err)
	}
	defer rows.Close()
	for rows.Next() {
		var tag string
		if err := rows.Scan(&tag); err != nil {
			t.Fatal(err)
		}
		found = append(found, tag)
	}
	return found
}

// A backup must match one point in time after it was requested: it contains every instance acknowledged before that
// point exactly once, with its document, and none started later.
func TestBackupUnderLoadIsConsistent(t *testing.T) {
	l := &backupLoad{c: openPopulated(t, t.TempDir()), t: t, marks: map[string]operationTimes{}}
	stop := make(chan struct{})
	for worker := range 4 {
		l.workers.Go(func() { l.work(worker, stop) })
	}
	type taken struct {
		asked int64
		dir   string
	}
	var backups []taken
	for range 2 {
		for before := l.clock.Load(); l.clock.Load() < before+60; {
			create(t, l.c, "paid")
		}
		b := taken{l.clock.Add(1), filepath.Join(t.TempDir(), "data")}
		var archive bytes.Buffer
		if err := l.c.Backup(t.Context(), &archive); err != nil {
			t.Fatal(err)
		}
		// Restore compares the state with the read model.
		if done, err := datadir.Restore(t.Context(), &archive, b.dir); err != nil || len(done.Warnings) > 0 {
			t.Fatalf("%+v, %v", done, err)
		}
		backups = append(backups, b)
	}
	close(stop)
	l.workers.Wait()
	mustClose(t, l.c)
	for _, b := range backups {
		l.compare(b.asked, b.dir)
	}
}

func (l *backupLoad) compare(asked int64, dir string) {
	t := l.t
	t.Helper()
	c := openIn(t, dir, 2)
	defer mustClose(t, c)
	restored := map[string]bool{}
	latest := asked // start time of the newest restored instance
	for _, tag := range tags(t, c) {
		if restored[tag] {
			t.Errorf("%s is duplicated", tag)
		}
		restored[tag] = true
		latest = max(latest, l.marks[tag].begun)
		if file, err := c.Documents().Open(t.Context(), tag); err != nil {
			t.Errorf("%s has lost its document: %v", tag, err)
		} else {
			_ = file.Close()
		}
	}
	for tag, m := range l.marks {
		if !restored[tag] && m.acknowledged < latest {
			t.Errorf("%s was acknowledged at %d but is missing; the backup was requested at %d and includes a command from %d",
				tag, m.acknowledged, asked, latest)
		}
	}
	if len(restored) == 0 || len(restored) == len(l.marks) {
		t.Errorf("%d of %d are in the backup: the load did not overlap it", len(restored), len(l.marks))
	}
	completeJobs(t, c, 1000, 0)
	if key := create(t, c, "one-task"); !slices.Contains(visibleKeys(t, c, running)["process_instance"], key) {
		t.Errorf("instance %d was made on the copy and is not found", key)
	}
}

// After a restore the two histories diverge, so equal keys mean different things.
func TestRestoredReadModelIsRejectedByOriginalJournal(t *testing.T) {
	original := newUsedDataDir(t)
	c := openIn(t, original, 1)
	var archive bytes.Buffer
	if err := c.Backup(t.Context(), &archive); err != nil {
		t.Fatal(err)
	}
	mustClose(t, c)
	restored := unpack(t, &archive)
	for range 2 {
		addInstances(t, original)
		addInstances(t, restored)
	}
	replace(t, filepath.Join(original, "read.db"), filepath.Join(restored, "read.db"))
	if mixed, err := Open(Options{Dir: original, Partitions: 1}); !errors.Is(err, projection.ErrForeign) {
		if err == nil {
			mustClose(t, mixed)
		}
		t.Errorf("got %v, want ErrForeign", err)
	}
}

func TestCloseCancelsBackup(t *testing.T) {
	for range 10 {
		c := openIn(t, t.TempDir(), 1)
		ended := make(chan error, 1)
		go func() {
			var err error
			for err == nil {
				err = c.Backup(t.Context(), io.Discard)
			}
			ended <- err
		}()
		mustClose(t, c)
		if err := <-ended; !errors.Is(err, ErrNoBackup) {
			t.Errorf("a backup of a closed cluster: %v", err)
		}
	}
}

func TestBackupRequiresDataDir(t *testing.T) {
	c := openIn(t, "", 1)
	defer mustClose(t, c)
	var archive bytes.Buffer
	if err := c.Backup(t.Context(), &archive); !errors.Is(err, ErrNoBackup) || archive.Len() > 0 {
		t.Errorf("a cluster in memory: %v, and %d bytes", err, archive.Len())
	}
}
