package stream

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"log/slog"
	"math"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/storage/journal"
)

const entryBytes = 100

var errInjected = errors.New("injected failure")

// fixture is the Source and the Sink of a runner with one partition and one exporter. It runs on synctest's clock.
type fixture struct {
	t        *testing.T
	runner   *Runner
	exporter *Exporter

	mu              sync.Mutex
	log             []journal.Entry
	head, cursor    int64
	reads, advances int
	readErr         error
	advanceErr      error // returned after the cursor has moved
	status          string
	capacity        int // the sink fails after this many further events
	hangs           bool
	received        []string
}

func withFixture(t *testing.T, test func(*fixture)) {
	synctest.Test(t, func(t *testing.T) {
		f := &fixture{t: t, cursor: NoCursor, status: Exporting, capacity: math.MaxInt}
		f.exporter = &Exporter{Name: "e", Sink: f, MaxBacklogBytes: 1 << 30,
			Accepts: func(e record.Event) bool { return e.Action != record.Updated }}
		f.runner = f.newRunner(f.exporter)
		defer f.crash()
		test(f)
	})
}

func (f *fixture) newRunner(exporters ...*Exporter) *Runner {
	return NewRunner(Options{Source: f, Exporters: exporters, Logger: slog.New(slog.DiscardHandler),
		Now:    func() int64 { return time.Now().UnixMilli() },
		Status: func() (s string) { f.locked(func() { s = f.status }); return s }})
}

func (f *fixture) locked(do func()) {
	f.mu.Lock()
	defer f.mu.Unlock()
	do()
}

func (f *fixture) entriesAfter(position int64) []journal.Entry {
	return slices.DeleteFunc(slices.Clone(f.log), func(e journal.Entry) bool { return e.Position <= position })
}

func (f *fixture) Read(_ context.Context, _ int32, after int64) iter.Seq2[journal.Entry, error] {
	return func(yield func(journal.Entry, error) bool) {
		f.mu.Lock()
		defer f.mu.Unlock()
		f.reads++
		for _, e := range f.entriesAfter(after) {
			if !yield(e, f.readErr) {
				return
			}
		}
	}
}

func (f *fixture) Backlog(_ context.Context, _ int32, after int64) (b Backlog, _ error) {
	f.locked(func() {
		b.Head = f.head
		if rest := f.entriesAfter(after); len(rest) > 0 {
			b.First, b.FirstTime, b.Bytes = rest[0].Position, rest[0].Time, int64(len(rest))*entryBytes
		}
	})
	return b, nil
}

func (f *fixture) Cursor(context.Context, string, int32) (cursor int64, _ error) {
	f.locked(func() { cursor = f.cursor })
	return cursor, nil
}

func (f *fixture) Advance(_ context.Context, _ string, _ int32, from, to int64) error {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.advances++; f.cursor != from {
		return ErrCursorMoved
	}
	f.cursor = to
	return f.advanceErr
}

func (f *fixture) Export(ctx context.Context, events []Event) (int, error) {
	if f.hangs {
		<-ctx.Done()
		return 0, ctx.Err()
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	for i, e := range events {
		switch {
		case f.capacity == 0:
			return i, errInjected
		case e.Gap != nil:
			f.received = append(f.received, fmt.Sprintf("gap%d-%d", e.Gap.First, e.Gap.Last))
		default:
			f.received = append(f.received, fmt.Sprintf("%d.%d", e.Position, e.Index))
		}
		f.capacity--
	}
	return len(events), nil
}

func (f *fixture) start() {
	if err := f.runner.Start(f.t.Context(), 1, f.head); err != nil {
		f.t.Fatal(err)
	}
}

func (f *fixture) crash() {
	ctx, cancel := context.WithCancel(f.t.Context())
	cancel()
	f.runner.Stop(ctx, 1)
}

// append writes an entry without notifying the runner. Without actions it has no Events record.
func (f *fixture) append(actions ...record.Action) journal.Entry {
	e := journal.Entry{Partition: 1, Position: f.head + 1, Time: time.Now().UnixMilli(),
		Records: []record.Record{&record.Incident{}}}
	if len(actions) > 0 {
		events := &record.Events{}
		for _, a := range actions {
			events.List = append(events.List, record.Event{Action: a, Entity: e.Records[0]})
		}
		e.Records = append(e.Records, events)
	}
	f.locked(func() { f.head, f.log = e.Position, append(f.log, e) })
	return e
}

func (f *fixture) commit(entries int) {
	for range entries {
		f.runner.Notify(f.append(record.Created))
	}
}

// expect advances the clock by 30 seconds, trims the log, and checks the new events and the stored cursor.
func (f *fixture) expect(events string, cursor int64) {
	f.t.Helper()
	time.Sleep(30 * time.Second)
	f.mu.Lock()
	defer f.mu.Unlock()
	if got := strings.Join(f.received, " "); got != events || f.cursor != cursor {
		f.t.Fatalf("got events %.200q and cursor %d, want %.200q and %d", got, f.cursor, events, cursor)
	}
	f.log, f.received = f.entriesAfter(f.runner.TrimLimit(1)), nil
}

func (f *fixture) repairSink() { f.locked(func() { f.capacity = math.MaxInt }) }

func eventRange(first, last int) string {
	var all []string
	for p := first; p <= last; p++ {
		all = append(all, fmt.Sprintf("%d.0", p))
	}
	return strings.Join(all, " ")
}

func TestHealthySinkNeedsNoReadsAndFewCursorWrites(t *testing.T) {
	withFixture(t, func(f *fixture) {
		f.append() // predates the exporter
		f.start()
		for range 900 {
			f.commit(1)
			time.Sleep(time.Millisecond)
		}
		f.expect(eventRange(2, 901), 901)
		if f.reads != 0 || f.advances != 3 || len(f.log) != 0 {
			f.t.Errorf("%d reads, %d cursor writes, %d untrimmed; want 0, 3, 0", f.reads, f.advances, len(f.log))
		}
	})
}

func TestPartialDeliveryResumesWithTheSameIndexes(t *testing.T) {
	withFixture(t, func(f *fixture) {
		f.capacity = 2
		f.start()
		f.commit(1)
		f.runner.Notify(f.append(record.Created, record.Updated, record.Resolved, record.Created))
		f.expect("1.0 2.0", 1)
		f.locked(func() { f.capacity = 1 })
		f.expect("2.2", 1)
		f.crash()
		f.expect("", 1)
		f.repairSink()
		f.start()
		f.expect("2.0 2.2 2.3", 2)
	})
}

func TestOverflowingBufferFallsBackToTheSource(t *testing.T) {
	withFixture(t, func(f *fixture) {
		f.capacity = 0
		f.start()
		f.commit(1)
		synctest.Wait()
		f.commit(29_999)
		f.append(record.Created) // not acknowledged
		f.repairSink()
		f.expect(eventRange(1, 30_000), 30_000)
		if f.reads < 2 {
			f.t.Errorf("%d reads, want several bounded ones", f.reads)
		}
	})
}

func TestSourceFailures(t *testing.T) {
	withFixture(t, func(f *fixture) {
		f.start()
		f.locked(func() { f.readErr, f.advanceErr = errInjected, errInjected })
		f.append(record.Created)
		f.commit(1)
		f.append(record.Created) // not acknowledged until the next commit
		f.expect("", 0)
		f.locked(func() { f.readErr = nil })
		f.expect("1.0 2.0", 2)
		f.locked(func() { f.cursor = 3 }) // a late write of another leader
		f.commit(1)
		f.expect("3.0 4.0", 4)
	})
}

func TestHangingSinkHasBoundedBacklogAndReceivesGapAfterRestart(t *testing.T) {
	withFixture(t, func(f *fixture) {
		f.hangs, f.exporter.MaxBacklogBytes = true, 3*entryBytes
		f.start()
		f.commit(10)
		f.expect("", 0)
		got, err := f.newRunner(f.exporter).Statuses(f.t.Context(), 1) // on a node that leads no partition
		want := ExporterStatus{Name: "e", Status: Exporting, LagMillis: 30_000, BacklogBatches: 3, BacklogBytes: 300,
			SkippedBatches: 7}
		if err != nil || got[0] != want || f.runner.BlockedBy(1) != "" {
			f.t.Errorf("got %+v, error %v; want %+v", got, err, want)
		}
		f.crash()
		f.hangs = false
		f.start()
		f.expect("gap1-7 8.0 9.0 10.0", 10)
	})
}

func TestSkippedBatchesAreCountedOnce(t *testing.T) {
	withFixture(t, func(f *fixture) {
		f.capacity, f.exporter.MaxBacklogBytes = 0, 2*entryBytes
		f.start()
		f.commit(1)
		f.expect("", 0)
		f.commit(7)
		f.expect("", 0)
		before, _ := f.runner.Statuses(f.t.Context(), 1)
		f.repairSink()
		f.expect("1.0 gap2-6 7.0 8.0", 8)
		after, _ := f.runner.Statuses(f.t.Context(), 1)
		if before[0].SkippedBatches != 5 || before[0].Error == "" || after[0].SkippedBatches != 5 || after[0].Error != "" {
			f.t.Errorf("got %+v before and %+v after the repair", before, after)
		}
	})
}

func TestBackpressureKeepsEveryEvent(t *testing.T) {
	withFixture(t, func(f *fixture) {
		f.capacity, f.exporter.MaxBacklogBytes, f.exporter.Backpressure = 0, 3*entryBytes, true
		f.start()
		f.commit(5)
		f.expect("", 0)
		if f.runner.BlockedBy(1) != "e" || len(f.log) != 5 {
			f.t.Errorf("blocked by %q with %d entries, want e and 5", f.runner.BlockedBy(1), len(f.log))
		}
		f.repairSink()
		f.expect(eventRange(1, 5), 5)
		if f.runner.BlockedBy(1) != "" {
			f.t.Error("still blocked")
		}
	})
}

func TestRemovedExporterReleasesTheLogAndReturnsToAGap(t *testing.T) {
	withFixture(t, func(f *fixture) {
		f.cursor, f.runner = 0, f.newRunner()
		f.start()
		f.commit(2)
		f.expect("", 0)
		f.append()
		f.append()
		f.runner = f.newRunner(f.exporter)
		f.start()
		f.commit(1)
		f.expect("gap1-4 5.0", 5)
	})
}

func TestPause(t *testing.T) {
	withFixture(t, func(f *fixture) {
		f.status = Paused
		f.start()
		f.commit(2)
		f.expect("", 0)
		f.locked(func() { f.status = SoftPaused })
		f.expect("1.0 2.0", 0)
		f.locked(func() { f.status = Exporting })
		f.expect("", 2)
	})
}

func TestStopFlushesAndAbandonLeavesAGap(t *testing.T) {
	withFixture(t, func(f *fixture) {
		f.capacity = 2
		f.start()
		f.commit(2)
		f.runner.Stop(f.t.Context(), 1)
		f.expect("1.0 2.0", 2)
		f.start()
		f.commit(2)
		for range 2 { // the gap survives a second purge
			f.runner.Abandon(f.t.Context())
			f.log, f.head, f.cursor = nil, 0, NoCursor
			f.start()
		}
		f.repairSink()
		f.commit(1)
		f.expect("gap3-4 1.0", 1)
	})
}
