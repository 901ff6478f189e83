package backup

import (
	"context"
	"errors"
	"io"
	"log/slog"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"
)

func options(dir string, take func(context.Context, io.Writer) error) Options {
	return Options{
		Dir:          dir,
		WriteArchive: take,
		Spare:        func() uint64 { return math.MaxUint64 },
		Version:      "1.2",
		Partitions:   func() int32 { return 3 },
		Logger:       slog.New(slog.DiscardHandler),
	}
}

func openRepository(t *testing.T, o Options) *Repository {
	t.Helper()
	s, err := OpenRepository(o)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(s.Close)
	return s
}

func writeSample(_ context.Context, w io.Writer) error {
	return Write(w, Manifest{Partitions: 3}, data)
}

// runBackup starts a backup and waits for it to finish.
func runBackup(t *testing.T, s *Repository, part Part, id int64) Info {
	t.Helper()
	id, err := s.Begin(part, id)
	if err != nil {
		t.Fatal(err)
	}
	s.background.Wait()
	i, err := s.Get(part, id)
	if err != nil {
		t.Fatal(err)
	}
	return i
}

func ids(list []Info) (ids []int64) {
	for _, i := range list {
		ids = append(ids, i.ID)
	}
	return ids
}

func TestBackupsSurviveRestart(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "backups")
	s := openRepository(t, options(dir, writeSample))
	for _, id := range []int64{7, 9} {
		if i := runBackup(t, s, Runtime, id); i.State != Completed || i.Bytes == 0 {
			t.Errorf("%+v", i)
		}
	}
	s.Close()
	s = openRepository(t, options(dir, writeSample))
	if got := ids(s.List(Runtime)); !slices.Equal(got, []int64{9, 7}) {
		t.Errorf("after a restart there are %v", got)
	}
	f, err := os.Open(filepath.Join(dir, "backup-7.tar"))
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	if found, err := Check(f); err != nil || !found.Verified {
		t.Errorf("%+v, %v", found, err)
	}
	for _, id := range []int64{8, 9} {
		if _, err := s.Begin(Runtime, id); !errors.Is(err, ErrIDConflict) {
			t.Errorf("%d is no greater than 9: %v", id, err)
		}
	}
	if i := runBackup(t, s, Runtime, 0); i.ID <= 9 || i.State != Completed {
		t.Errorf("without an id: %+v", i)
	}
}

// A copy of the directory, taken during the backup, simulates a crash.
func TestInterruptedBackupFails(t *testing.T) {
	dir, begun := t.TempDir(), make(chan struct{})
	s := openRepository(t, options(dir, func(ctx context.Context, w io.Writer) error {
		_, _ = w.Write([]byte("half of it"))
		close(begun)
		<-ctx.Done()
		return ctx.Err()
	}))
	if _, err := s.Begin(Runtime, 7); err != nil {
		t.Fatal(err)
	}
	<-begun
	killed := t.TempDir()
	if err := os.CopyFS(killed, os.DirFS(dir)); err != nil {
		t.Fatal(err)
	}
	s.Close()
	for name, dir := range map[string]string{"stopped": dir, "killed": killed} {
		s := openRepository(t, options(dir, writeSample))
		i, err := s.Get(Runtime, 7)
		if err != nil || i.State != Failed || i.Reason == "" {
			t.Errorf("%s: %+v, %v", name, i, err)
		}
		if files, _ := filepath.Glob(filepath.Join(dir, "*.tar*")); len(files) > 0 {
			t.Errorf("%s: left behind %v", name, files)
		}
	}
}

func TestRepositoryIsLocked(t *testing.T) {
	dir, begun, on := t.TempDir(), make(chan struct{}), make(chan struct{})
	first := openRepository(t, options(dir, func(ctx context.Context, w io.Writer) error {
		close(begun)
		<-on
		return writeSample(ctx, w)
	}))
	if _, err := first.Begin(Runtime, 7); err != nil {
		t.Fatal(err)
	}
	<-begun
	if second, err := OpenRepository(options(dir, writeSample)); err == nil ||
		!strings.Contains(err.Error(), "another server") {
		t.Errorf("a second server opened the directory: %+v, %v", second, err)
	}
	close(on)
	first.background.Wait()
	if i, err := first.Get(Runtime, 7); err != nil || i.State != Completed {
		t.Errorf("%+v, %v", i, err)
	}
	first.Close()
	if i, err := openRepository(t, options(dir, writeSample)).Get(Runtime, 7); err != nil || i.State != Completed {
		t.Errorf("after closing the first repository: %+v, %v", i, err)
	}
}

func TestFullDiskFailsBackup(t *testing.T) {
	o := options(t.TempDir(), writeSample)
	o.Spare = func() uint64 { return 1 << 20 }
	if i := runBackup(t, openRepository(t, o), Runtime, 7); i.State != Failed {
		t.Errorf("%+v", i)
	}
}

// Backup scripts for Camunda 8 request history and then runtime under the same id.
func TestHistoryAndRuntimeParts(t *testing.T) {
	taken := 0
	s := openRepository(t, options(t.TempDir(), func(ctx context.Context, w io.Writer) error {
		taken++
		return writeSample(ctx, w)
	}))
	for _, part := range []Part{History, Runtime} {
		if i := runBackup(t, s, part, 7); i.State != Completed {
			t.Errorf("%s: %+v", part, i)
		}
	}
	if taken != 2 {
		t.Errorf("took %d snapshots, want 2", taken)
	}
	if err := s.Delete(Runtime, 7); err != nil {
		t.Error(err)
	}
	if i, err := s.Get(History, 7); err != nil || i.State != Completed {
		t.Errorf("the history part was deleted too: %+v, %v", i, err)
	}
	if err := s.Delete(History, 7); err != nil {
		t.Error(err)
	}
	if files, _ := filepath.Glob(filepath.Join(s.opts.Dir, "backup-*")); len(files) > 0 {
		t.Errorf("left behind: %v", files)
	}
}

func TestPendingBackupsAreBounded(t *testing.T) {
	slow := make(chan struct{})
	s := openRepository(t, options(t.TempDir(), func(ctx context.Context, w io.Writer) error {
		<-slow
		return writeSample(ctx, w)
	}))
	defer close(slow)
	for range maxPending {
		if _, err := s.Begin(Runtime, 0); err != nil {
			t.Fatal(err)
		}
	}
	for _, id := range []int64{0, time.Now().Add(time.Hour).UnixMilli()} {
		if _, err := s.Begin(Runtime, id); !errors.Is(err, ErrBusy) {
			t.Errorf("with %d pending, Begin(%d) = %v, want ErrBusy", maxPending, id, err)
		}
	}
}

func TestRetentionKeepsNewest(t *testing.T) {
	o := options(t.TempDir(), writeSample)
	o.Retention = time.Nanosecond
	s := openRepository(t, o)
	for id := int64(1); id <= 3; id++ {
		runBackup(t, s, Runtime, id)
	}
	if got := ids(s.List(Runtime)); !slices.Equal(got, []int64{3}) {
		t.Errorf("kept %v", got)
	}
}

func TestMissingArchiveIsIncomplete(t *testing.T) {
	s := openRepository(t, options(t.TempDir(), writeSample))
	runBackup(t, s, Runtime, 7)
	if err := os.Remove(filepath.Join(s.opts.Dir, "backup-7.tar")); err != nil {
		t.Fatal(err)
	}
	if i, err := s.Get(Runtime, 7); err != nil || i.State != Incomplete {
		t.Errorf("%+v, %v", i, err)
	}
}

// The first backup is due immediately. After a restart the schedule continues from the newest backup.
func TestSchedule(t *testing.T) {
	s := openRepository(t, options(t.TempDir(), writeSample))
	left := 2
	s.Schedule(func(after time.Time) (time.Time, bool) { left--; return after, left >= 0 })
	s.background.Wait()
	got := s.List(Runtime)
	if len(got) != 3 || got[0].State != Completed || !got[0].Scheduled {
		t.Fatalf("%+v", got)
	}
	s.Close()
	s = openRepository(t, s.opts)
	s.Schedule(func(after time.Time) (time.Time, bool) {
		if !after.Equal(got[0].CreatedAt) {
			t.Errorf("the last backup was at %v, but the schedule continues from %v", got[0].CreatedAt, after)
		}
		return after, false
	})
	s.background.Wait()
}

func TestNodesShareLocationAndSchedule(t *testing.T) {
	begun := make(chan struct{}, 2)
	o := options(t.TempDir(), func(ctx context.Context, _ io.Writer) error {
		begun <- struct{}{}
		<-ctx.Done()
		return ctx.Err()
	})
	o.IsShared = true
	leader, isLeading := openRepository(t, o), make(chan bool)
	o.RunsSchedule = func() bool { return <-isLeading }
	successor, continuesFrom := openRepository(t, o), make(chan time.Time, 1)
	successor.Schedule(func(after time.Time) (time.Time, bool) { continuesFrom <- after; return after, false })
	isLeading <- false
	leader.Schedule(func(after time.Time) (time.Time, bool) { return after, false })
	<-begun
	isLeading <- true
	at, list := <-continuesFrom, successor.List(Runtime)
	if len(list) != 1 || list[0].State != InProgress || !list[0].CreatedAt.Equal(at) {
		t.Fatalf("the successor continues from %v and lists %+v", at, list)
	}
	if _, err := successor.Begin(History, list[0].ID); !errors.Is(err, ErrBusy) {
		t.Errorf("replacing the running backup of another node: %v", err)
	}
	crashed := `{"id":1,"parts":["runtime"],"state":"IN_PROGRESS","updatedAt":"2020-01-01T00:00:00Z"}`
	if err := os.WriteFile(filepath.Join(o.Dir, "backup-1.json"), []byte(crashed), 0o600); err != nil {
		t.Fatal(err)
	}
	if i, err := successor.Get(Runtime, 1); err != nil || i.State != Failed {
		t.Errorf("the backup of a crashed node: %+v, %v", i, err)
	}
}
