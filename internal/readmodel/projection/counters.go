package projection

import (
	"bytes"
	"context"
	"encoding/binary"
	"fmt"
	"slices"
	"sync"

	"github.com/tutti-io/tutti/internal/engine/record"
)

// Count is a number of instances by state. A running instance with an incident counts only as Failed.
type Count struct {
	Active, Failed, Completed, Terminated int64
	Suspended                             int64 // the part of Active and Failed that is suspended
}

// All returns the sum over all states.
func (c Count) All() int64 { return c.Active + c.Failed + c.Completed + c.Terminated }

// Dimension is the attribute by which instances are counted.
type Dimension uint8

// Process instances are counted by process and by process definition, element instances by element.
const (
	ByProcess Dimension = iota
	ByDefinition
	ByElement
	dimensionCount
)

// countedColumn links a dimension to the column that holds its interned number.
type countedColumn struct {
	by     Dimension
	column string
}

// countedBy lists the dimensions of each counted record kind.
var countedBy = map[record.Kind][]countedColumn{
	record.KindProcessInstance: {{ByProcess, "process"}, {ByDefinition, "definition"}},
	record.KindElementInstance: {{ByElement, "element"}},
}

// counters holds the exact instance counts in memory and updates them at each commit. Each transaction appends one row
// of deltas to the table tally. When the deltas outgrow the totals, one row of totals replaces them. A transaction
// therefore costs one small write however many counts it changes, and Open reads little.
type counters struct {
	mu          sync.RWMutex            // guards sums and sequence
	sums        [dimensionCount][]Count // by interned number; index 0 is the grand total
	sequence    int64                   // the ID of the last stored row
	added       [dimensionCount][]Count // the current transaction's deltas
	touched     [dimensionCount][]int64 // the indexes of added that may be non-zero
	totalsBytes int                     // the size of the row of totals
	deltaBytes  int                     // the size of the rows after it
	row         []byte
	saved       bool // the current transaction has written a row
}

// minCompactionBytes is the size up to which deltas are never compacted.
const minCompactionBytes = 16 << 10

// counterFor returns the field of c that counts a state, or nil if the state is not counted.
func counterFor(c *Count, state, incident int64) *int64 {
	switch isRunning := state == TextActive || state >= FirstUnseededText; { // see isSuspended
	case isRunning && incident == 1:
		return &c.Failed
	case isRunning:
		return &c.Active
	case state == TextCompleted:
		return &c.Completed
	case state == TextTerminated:
		return &c.Terminated
	}
	return nil
}

// add adds n, which may be negative, to a counter and to its dimension's total.
func (t *counters) add(by Dimension, number, state, incident, n int64) {
	for _, i := range [...]int64{0, number} {
		t.grow(by, i)
		c := &t.added[by][i]
		if *c == (Count{}) {
			t.touched[by] = append(t.touched[by], i) // a duplicate if the delta had returned to zero
		}
		if s := counterFor(c, state, incident); s != nil {
			*s += n
		}
		if state >= FirstUnseededText {
			c.Suspended += n
		}
		if number == 0 {
			return
		}
	}
}

// save stores the transaction's deltas, or compacts all rows into one.
func (t *counters) save(ctx context.Context, w *writer) error {
	for by := range t.touched {
		slices.Sort(t.touched[by])
		t.touched[by] = slices.Compact(t.touched[by])
	}
	if w.isShared {
		return t.saveShared(ctx, w.db)
	}
	t.row = t.row[:0]
	for by := range t.touched {
		t.row = appendCounts(t.row, t.added[by], t.touched[by])
	}
	if len(t.row) == int(dimensionCount) { // only empty lists
		return nil
	}
	t.saved = true
	if t.deltaBytes += len(t.row); t.deltaBytes <= max(t.totalsBytes, minCompactionBytes) {
		return w.exec(ctx, "INSERT INTO tally VALUES (?, ?)", t.sequence+1, t.row)
	}
	t.row = t.row[:0]
	for by := range t.sums {
		sums := make([]Count, max(len(t.sums[by]), len(t.added[by])))
		copy(sums, t.sums[by])
		var indexes []int64
		for i := range sums {
			if i < len(t.added[by]) {
				sums[i].add(t.added[by][i])
			}
			if sums[i] != (Count{}) {
				indexes = append(indexes, int64(i))
			}
		}
		t.row = appendCounts(t.row, sums, indexes)
	}
	t.totalsBytes, t.deltaBytes = len(t.row), 0
	if err := w.exec(ctx, "DELETE FROM tally"); err != nil {
		return err
	}
	return w.exec(ctx, "INSERT INTO tally VALUES (?, ?)", t.sequence+1, t.row)
}

// endTransaction applies the deltas of a committed transaction and discards those of a failed one.
func (t *counters) endTransaction(committed bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for by := range t.touched {
		for _, i := range t.touched[by] {
			if committed {
				for int64(len(t.sums[by])) <= i {
					t.sums[by] = append(t.sums[by], Count{})
				}
				t.sums[by][i].add(t.added[by][i])
			}
			t.added[by][i] = Count{}
		}
		t.touched[by] = t.touched[by][:0]
	}
	if committed && t.saved {
		t.sequence++
	}
	t.saved = false
}

func (c *Count) add(o Count) {
	c.Active += o.Active
	c.Failed += o.Failed
	c.Completed += o.Completed
	c.Terminated += o.Terminated
	c.Suspended += o.Suspended
}

// hasSuspendedFlag is set in an encoded index if Count.Suspended follows the other counts.
const hasSuspendedFlag = 1 << 32

// appendCounts encodes the counts at the given indexes.
func appendCounts(dst []byte, counts []Count, indexes []int64) []byte {
	dst = binary.AppendUvarint(dst, uint64(len(indexes)))
	for _, i := range indexes {
		c := counts[i]
		values, length := [...]int64{c.Active, c.Failed, c.Completed, c.Terminated, c.Suspended}, 4
		if c.Suspended != 0 {
			i, length = i|hasSuspendedFlag, 5
		}
		dst = binary.AppendUvarint(dst, uint64(i))
		for _, n := range values[:length] {
			dst = binary.AppendVarint(dst, n)
		}
	}
	return dst
}

// load reads the stored counters. If there are none, it counts the rows.
func (t *counters) load(ctx context.Context, w *writer) error {
	err := w.db.Query(ctx, "SELECT id, changes FROM tally ORDER BY id", nil, func(scan func(...any) error) error {
		var row []byte
		if err := scan(&t.sequence, &row); err != nil {
			return err
		}
		if t.totalsBytes == 0 {
			t.totalsBytes = len(row)
		} else {
			t.deltaBytes += len(row)
		}
		return t.decode(row)
	})
	t.endTransaction(true)
	if err != nil || t.sequence > 0 {
		return err
	}
	return w.transaction(ctx, CursorMove{}, w.recountAll)
}

// decode adds the counts in a stored row to the current deltas.
func (t *counters) decode(row []byte) error {
	r := bytes.NewReader(row)
	for by := range dimensionCount {
		length, err := binary.ReadUvarint(r)
		for range length {
			var number uint64
			var n [5]int64
			if number, err = binary.ReadUvarint(r); err != nil || number&^hasSuspendedFlag > 1<<31 {
				return fmt.Errorf("the read model's counts are damaged: %w", err)
			}
			stored := n[:4]
			if number&hasSuspendedFlag != 0 {
				number, stored = number&^hasSuspendedFlag, n[:]
			}
			for i := range stored {
				n[i], err = binary.ReadVarint(r)
			}
			t.addCount(by, int64(number), Count{n[0], n[1], n[2], n[3], n[4]})
		}
		if err != nil {
			return fmt.Errorf("the read model's counts are damaged: %w", err)
		}
	}
	return nil
}

// recountAll recomputes the counters and blocks from the rows, and discards the rollups.
func (w *writer) recountAll(ctx context.Context) error {
	w.trimActiveCache(true)
	t := &w.counters
	for by := range t.sums {
		clear(t.added[by])
		for i, c := range t.sums[by] {
			if c != (Count{}) {
				t.grow(Dimension(by), int64(i))
				t.touched[by] = append(t.touched[by], int64(i))
				t.added[by][i] = Count{-c.Active, -c.Failed, -c.Completed, -c.Terminated, -c.Suspended}
			}
		}
	}
	for _, counted := range []*table{ProcessInstances.table, ElementInstances.table} {
		if err := w.countStoredRows(ctx, counted, "", nil, 1); err != nil {
			return err
		}
	}
	return w.exec(ctx, rebuildBlocks+";"+resetRollups)
}

// addCount adds a delta to a single counter.
func (t *counters) addCount(by Dimension, number int64, delta Count) {
	t.grow(by, number)
	t.touched[by] = append(t.touched[by], number)
	t.added[by][number].add(delta)
}

// grow extends the deltas of a dimension to include number.
func (t *counters) grow(by Dimension, number int64) {
	if missing := number + 1 - int64(len(t.added[by])); missing > 0 {
		t.added[by] = append(t.added[by], make([]Count, missing)...)
	}
}

// countStoredRows adds n to the counters for each row that where and keys select. An empty where selects all rows.
func (w *writer) countStoredRows(ctx context.Context, t *table, where string, keys []int64, n int64) error {
	by := countedBy[t.kind]
	if by == nil || len(keys) == 0 && where != "" {
		return nil
	}
	query, group := "SELECT ifnull(state,0), ifnull(has_incident,0), count(*)", " GROUP BY state, has_incident"
	for _, c := range by {
		query += ", ifnull(" + c.column + ",0)"
		group += ", " + c.column
	}
	var state, incident, rows int64
	numbers := make([]int64, len(by))
	into := []any{&state, &incident, &rows}
	for i := range numbers {
		into = append(into, &numbers[i])
	}
	return w.queryIn(ctx, query+" FROM "+t.Table+where, keys, group, func(scan func(...any) error) error {
		err := scan(into...)
		for i, c := range by {
			w.counters.add(c.by, numbers[i], state, incident, n*rows)
		}
		return err
	})
}

// Counts gives read access to the instance counters. It is valid only within the callback of Store.Count.
type Counts struct{ t *counters }

// Of returns the count for the number of a process, definition or element. Number 0 returns the grand total.
func (c Counts) Of(by Dimension, number int64) Count {
	if sums := c.t.sums[by]; number < int64(len(sums)) {
		return sums[number]
	}
	return Count{}
}

// Sum returns the combined count for several numbers.
func (c Counts) Sum(by Dimension, numbers []int64) (sum Count) {
	for _, n := range numbers {
		sum.add(c.Of(by, n))
	}
	return sum
}

// Sequence returns the ID of the last row of the table tally that the counts include. The counts are exact for a
// snapshot whose last row has the same ID.
func (c Counts) Sequence() int64 { return c.t.sequence }

// Count calls read with the current counters. read must be fast, because it blocks the writer. In a shared
// store, the changes of other nodes appear with a delay of up to countersMaxAge.
func (s *Store) Count(read func(Counts)) {
	t := &s.writer.counters
	t.mu.RLock()
	defer t.mu.RUnlock()
	read(Counts{t})
}
