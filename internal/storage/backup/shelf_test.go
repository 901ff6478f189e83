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
	return Options{Dir: dir, Take: take, Spare: func() uint64 { return math.MaxUint64 }, Version: "1.2", Partitions: 3, Logger: slog.New(slog.DiscardHandler)}
}

func shelf(t *testing.T, o Options) *Shelf {
	t.Helper()
	s, err := OpenShelf(o)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(s.Close)
	return s
}

func whole(_ context.Context, w io.Writer) error {
	return Write(w, About{Partitions: 3}, data)
}

// begin asks for a backup and waits until it has ended.
func begin(t *testing.T, s *Shelf, part Part, id int64) Info {
	t.Helper()
	id, err := s.Begin(part, id)
	if err != nil {
		t.Fatal(err)
	}
	s.working.Wait()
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

func TestBackupsOnAShelfOutliveTheServer(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "backups")
	s := shelf(t, options(dir, whole))
	for _, id := range []int64{7, 9} {
		if i := begin(t, s, Runtime, id); i.State != Completed || i.Bytes == 0 {
			t.Errorf("%+v", i)
		}
	}
	s.Close()
	s = shelf(t, options(dir, whole))
	if got := ids(s.List(Runtime)); !slices.Equal(got, []int64{9, 7}) {
		t.Errorf("after a restart there are %v", got)
	}
	f, err := os.Open(filepath.Join(dir, "backup-7.tar"))
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	if found, err := Check(f); err != nil || !found.Sums {
		t.Errorf("%+v, %v", found, err)
	}
	for _, id := range []int64{8, 9} {
		if _, err := s.Begin(Runtime, id); !errors.Is(err, ErrTaken) {
			t.Errorf("%d is no greater than 9: %v", id, err)
		}
	}
	if i := begin(t, s, Runtime, 0); i.ID <= 9 || i.State != Completed {
		t.Errorf("without an id: %+v", i)
	}
}

// TestAServerThatEndsHasFailedItsBackup stops one while a backup is written, and kills another.
func TestAServerThatEndsHasFailedItsBackup(t *testing.T) {
	dir, begun := t.TempDir(), make(chan struct{})
	s := shelf(t, options(dir, func(ctx context.Context, w io.Writer) error {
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
		s := shelf(t, options(dir, whole))
		i, err := s.Get(Runtime, 7)
		if err != nil || i.State != Failed || i.Reason == "" {
			t.Errorf("%s: %+v, %v", name, i, err)
		}
		if files, _ := filepath.Glob(filepath.Join(dir, "*.tar*")); len(files) > 0 {
			t.Errorf("%s: left behind %v", name, files)
		}
	}
}

// TestTwoServersShareNoShelf: the second is refused and leaves the backup of the first alone, whether it is another one or the same by mistake.
func TestTwoServersShareNoShelf(t *testing.T) {
	dir, begun, on := t.TempDir(), make(chan struct{}), make(chan struct{})
	first := shelf(t, options(dir, func(ctx context.Context, w io.Writer) error { close(begun); <-on; return whole(ctx, w) }))
	if _, err := first.Begin(Runtime, 7); err != nil {
		t.Fatal(err)
	}
	<-begun
	if second, err := OpenShelf(options(dir, whole)); err == nil || !strings.Contains(err.Error(), "another server") {
		t.Errorf("a second server opens the folder: %+v, %v", second, err)
	}
	close(on)
	first.working.Wait()
	if i, err := first.Get(Runtime, 7); err != nil || i.State != Completed {
		t.Errorf("%+v, %v", i, err)
	}
	first.Close()
	if i, err := shelf(t, options(dir, whole)).Get(Runtime, 7); err != nil || i.State != Completed {
		t.Errorf("when the first has ended: %+v, %v", i, err)
	}
}

// TestAFullDiskFailsABackup has a disk with little space left, on which the data may lie too.
func TestAFullDiskFailsABackup(t *testing.T) {
	o := options(t.TempDir(), whole)
	o.Spare = func() uint64 { return 1 << 20 }
	if i := begin(t, shelf(t, o), Runtime, 7); i.State != Failed {
		t.Errorf("%+v", i)
	}
}

// TestBothPartsOfABackup goes the way of scripts for the original: first the history, then what runs, both under one id, and at last both are deleted.
func TestBothPartsOfABackup(t *testing.T) {
	taken := 0
	s := shelf(t, options(t.TempDir(), func(ctx context.Context, w io.Writer) error { taken++; return whole(ctx, w) }))
	for _, part := range []Part{History, Runtime} {
		if i := begin(t, s, part, 7); i.State != Completed {
			t.Errorf("%s: %+v", part, i)
		}
	}
	if taken != 2 {
		t.Errorf("the backup is of the first of two moments: it was taken %d times", taken)
	}
	if err := s.Delete(Runtime, 7); err != nil {
		t.Error(err)
	}
	if i, err := s.Get(History, 7); err != nil || i.State != Completed {
		t.Errorf("the history went too: %+v, %v", i, err)
	}
	if err := s.Delete(History, 7); err != nil {
		t.Error(err)
	}
	if files, _ := filepath.Glob(filepath.Join(s.o.Dir, "backup-*")); len(files) > 0 {
		t.Errorf("left behind: %v", files)
	}
}

// TestBackupsDoNotPileUp has a disk that is slower than those who ask.
func TestBackupsDoNotPileUp(t *testing.T) {
	slow := make(chan struct{})
	s := shelf(t, options(t.TempDir(), func(ctx context.Context, w io.Writer) error { <-slow; return whole(ctx, w) }))
	defer close(slow)
	for range maxWaiting {
		if _, err := s.Begin(Runtime, 0); err != nil {
			t.Fatal(err)
		}
	}
	for _, id := range []int64{0, time.Now().Add(time.Hour).UnixMilli()} {
		if _, err := s.Begin(Runtime, id); !errors.Is(err, ErrBusy) {
			t.Errorf("%d are under way, and another one with the id %d: %v", maxWaiting, id, err)
		}
	}
}

func TestOldBackupsGoAndTheNewestStays(t *testing.T) {
	o := options(t.TempDir(), whole)
	o.Keep = time.Nanosecond
	s := shelf(t, o)
	for id := int64(1); id <= 3; id++ {
		begin(t, s, Runtime, id)
	}
	if got := ids(s.List(Runtime)); !slices.Equal(got, []int64{3}) {
		t.Errorf("kept %v", got)
	}
}

func TestABackupWhoseFileIsGone(t *testing.T) {
	s := shelf(t, options(t.TempDir(), whole))
	begin(t, s, Runtime, 7)
	if err := os.Remove(filepath.Join(s.o.Dir, "backup-7.tar")); err != nil {
		t.Fatal(err)
	}
	if i, err := s.Get(Runtime, 7); err != nil || i.State != Incomplete {
		t.Errorf("%+v, %v", i, err)
	}
}

// TestBackupsThatAreDue has none at first, so that one is due at once, and two more. A restart counts on from the last.
func TestBackupsThatAreDue(t *testing.T) {
	s := shelf(t, options(t.TempDir(), whole))
	left := 2
	s.Schedule(func(after time.Time) (time.Time, bool) { left--; return after, left >= 0 })
	s.working.Wait()
	got := s.List(Runtime)
	if len(got) != 3 || got[0].State != Completed || !got[0].Scheduled {
		t.Fatalf("%+v", got)
	}
	s.Close()
	s = shelf(t, s.o)
	s.Schedule(func(after time.Time) (time.Time, bool) {
		if !after.Equal(got[0].CreatedAt) {
			t.Errorf("the last was of %v, and the next is counted from %v", got[0].CreatedAt, after)
		}
		return after, false
	})
	s.working.Wait()
}
