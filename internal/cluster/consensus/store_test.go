package consensus

import (
	"fmt"
	"log/slog"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/vfs/errorfs"
	"go.etcd.io/raft/v3/raftpb"
)

func openTestStore(t *testing.T, disk vfs.FS) *store {
	t.Helper()
	s, err := openStore("raft", disk, 64<<10, slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// write saves entries of a term.
func write(t *testing.T, s *store, term uint64, indexes ...uint64) {
	t.Helper()
	var entries []*raftpb.Entry
	for _, i := range indexes {
		entries = append(entries, &raftpb.Entry{Index: &i, Term: &term, Data: fmt.Append(nil, term, i)})
	}
	if err := s.save(&raftpb.HardState{Term: &term, Commit: new(uint64(0))}, nil, entries, true); err != nil {
		t.Fatal(err)
	}
}

// crashAt takes a copy of the disk at an operation on it, as a power cut would leave it.
type crashAt struct {
	at    int64
	count atomic.Int64
	take  func()
	once  sync.Once
}

func (c *crashAt) String() string { return "crash" }

func (c *crashAt) MaybeError(errorfs.Op) error {
	if c.count.Add(1) == c.at {
		c.once.Do(c.take)
	}
	return nil
}

// TestACrashAtAnyOperation crashes the store at operations on its file system, with none, some or all of what was not
// synced. What save had promised is there, and the log has no gap and no two ends.
func TestACrashAtAnyOperation(t *testing.T) {
	count := &crashAt{}
	script(t, errorfs.Wrap(vfs.NewCrashableMem(), count), func(uint64, uint64) {})
	total := count.count.Load()
	for at := int64(1); at <= total; at += max(1, total/100) {
		disk := vfs.NewCrashableMem()
		var mu sync.Mutex
		var term, last uint64
		var left *vfs.MemFS
		crash := &crashAt{at: at}
		var promisedTerm, promisedLast uint64
		crash.take = func() {
			mu.Lock()
			promisedTerm, promisedLast = term, last // first what was promised, then the disk
			mu.Unlock()
			left = disk.CrashClone(vfs.CrashCloneCfg{
				UnsyncedDataPercent: []int{0, 30, 100}[at%3],
				RNG:                 rand.New(rand.NewPCG(uint64(at), 7)),
			})
		}
		script(t, errorfs.Wrap(disk, crash), func(t, l uint64) {
			mu.Lock()
			term, last = t, l
			mu.Unlock()
		})
		if left == nil { // it took fewer operations this time
			continue
		}
		s := openTestStore(t, left)
		if got := s.hard.GetTerm(); got < promisedTerm {
			t.Errorf("crash at operation %d: term %d, %d was promised", at, got, promisedTerm)
		}
		start, end := s.bounds()
		if s.hard.GetTerm() == promisedTerm && end < promisedLast {
			t.Errorf("crash at operation %d: the log ends at %d, %d was promised", at, end, promisedLast)
		}
		if end > start {
			found, err := s.entries(start+1, end+1, 1<<30)
			if err != nil || uint64(len(found)) != end-start {
				t.Errorf("crash at operation %d: %d entries from %d to %d, %v", at, len(found), start+1, end, err)
			}
			for _, e := range found {
				if string(e.GetData()) != fmt.Sprint(e.GetTerm(), e.GetIndex()) {
					t.Errorf("crash at operation %d: entry %d of term %d is %q", at, e.GetIndex(), e.GetTerm(), e.GetData())
				}
			}
		}
		_ = s.close()
	}
}

// script writes terms that each remove some of the one before, and trims.
func script(t *testing.T, disk vfs.FS, promised func(term, last uint64)) {
	t.Helper()
	s := openTestStore(t, disk)
	for term := uint64(1); term <= 20; term++ {
		from := 1 + 3*(term-1)
		write(t, s, term, from, from+1)
		promised(term, from+1)
		write(t, s, term, from+2, from+3, from+4, from+5)
		promised(term, from+5)
		if term%4 == 0 {
			if err := s.trim(from); err != nil {
				t.Fatal(err)
			}
		}
	}
	_ = s.close()
}

// TestHowMuchOfTheLogStays lets a log grow by 10 bytes an entry and a tick.
func TestHowMuchOfTheLogStays(t *testing.T) {
	var grown trimmer
	now := mark{}
	for now.index < 5*maxMarks {
		now = mark{now.index + 1, now.bytes + 10, now.tick + 1}
		grown.grown(now)
	}
	if len(grown.marks) > maxMarks {
		t.Errorf("%d marks", len(grown.marks))
	}
	for _, c := range []struct {
		bytes, ticks uint64
		atLeast      uint64 // entries that stay
	}{{1000, 1 << 60, 100}, {1 << 60, 300, 300}, {20_000, 300, 300}, {1 << 60, 1 << 60, now.index}} {
		stays := now.index - grown.behind(now, c.bytes, c.ticks)
		if most := c.atLeast + c.atLeast/2 + 100; stays < c.atLeast || stays > most {
			t.Errorf("%d bytes or %d ticks: %d entries stay, %d to %d were expected", c.bytes, c.ticks, stays, c.atLeast, most)
		}
	}
}
