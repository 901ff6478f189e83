package projection

import (
	"context"
	"maps"
	"slices"
	"sync"

	"github.com/tutti-io/tutti/internal/engine/record"
)

// Change is an entry of the change feed: a row was inserted, updated or deleted.
type Change struct {
	Kind     record.Kind
	Gone     bool
	Process  int32 // the number of the row's Process, or 0
	Key      int64
	Instance int64 // the key of the row's process instance, or 0
	People   *People
}

// Assignment lists the users and groups that may see a user task because it names them.
type People struct {
	Open          bool // the task is in the state CREATED
	Assignee      string
	Users, Groups []string
}

// Positions maps partitions to positions in their logs.
type Positions map[int32]int64

// The change feed retains at most this many changes (2 MB) and transactions.
const (
	NewsKept         = 1 << 16
	transactionsKept = 1 << 12
)

// changeFeed is a ring buffer of recent changes. Consumers poll it, so they cannot block the writer. A consumer that
// falls behind is notified that it has lost changes.
type news struct {
	mu      sync.Mutex
	next    []Change // the current transaction's changes; only the writer uses it
	ring    []Change
	count   int64 // the number of changes ever published
	told    []told
	forgot  Positions // changes up to these positions have been evicted
	reached Positions // the positions of the latest published changes
}

// feedTransaction is the range of changes that one transaction published.
type told struct {
	begin, end int64
	reached    Positions // only of the partitions in the transaction
}

// reset empties the feed and restarts it after the given positions.
func (n *news) begin(after Positions) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.told, n.forgot, n.reached = nil, maps.Clone(after), maps.Clone(after)
}

// add records a row that is about to be written.
func (n *news) add(t *table, r record.Record, row []any) {
	c := Change{Kind: t.kind, Key: r.RecordKey()}
	if t.at.belongs >= 0 {
		c.Process = int32(whole(row[t.at.belongs]))
	}
	if t.at.instance >= 0 {
		c.Instance = whole(row[t.at.instance])
	} else if t.kind == record.KindProcessInstance {
		c.Instance = c.Key
	}
	if task, ok := r.(*record.UserTask); ok {
		c.People = &People{task.State == "CREATED", task.Assignee, task.CandidateUsers, task.CandidateGroups}
	}
	n.next = append(n.next, c)
}

// recordDeletions adds rows to the change feed. It must run before they are deleted, because it reads their owners.
func (w *writer) gone(ctx context.Context, t *table, keys []int64) error {
	belongs, instance := "0", "0"
	if t.at.belongs >= 0 {
		belongs = t.stored[t.at.belongs].Name
	}
	switch {
	case t.at.instance >= 0:
		instance = t.stored[t.at.instance].Name
	case t.kind == record.KindProcessInstance:
		instance = "key"
	}
	for some := range slices.Chunk(keys, rowsPerStatement) {
		err := w.queryIn(ctx, "SELECT key, ifnull("+belongs+", 0), ifnull("+instance+", 0) FROM "+t.Table+" WHERE key IN ", some, "", func(scan func(...any) error) error {
			c := Change{Kind: t.kind, Gone: true}
			err := scan(&c.Key, &c.Process, &c.Instance)
			w.news.next = append(w.news.next, c)
			return err
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// publish makes the changes of a committed transaction visible and evicts the oldest transactions.
func (n *news) tell(reached Positions) {
	n.mu.Lock()
	defer n.mu.Unlock()
	for _, c := range n.next {
		if len(n.ring) < NewsKept {
			n.ring = append(n.ring, c)
		} else {
			n.ring[n.count%NewsKept] = c
		}
		n.count++
	}
	n.told = append(n.told, told{n.count - int64(len(n.next)), n.count, reached})
	n.next = n.next[:0]
	maps.Copy(n.reached, reached)
	old := 0
	for old < len(n.told) && (n.count-n.told[old].begin > NewsKept || len(n.told)-old > transactionsKept) {
		maps.Copy(n.forgot, n.told[old].reached)
		old++
	}
	n.told = n.told[old:]
}

// Changes copies the changes after the given positions into a buffer, in order and in whole transactions. It returns
// their number and the positions for the next call. lost is true if the changes were evicted or the first transaction
// exceeds the buffer; the caller must then reload its data and continue from upTo. Rows that DeleteExpired and Purge
// remove are not reported.
func (s *Store) Changes(after Positions, into []Change) (n int, upTo Positions, lost bool) {
	w := &s.writer.news
	w.mu.Lock()
	defer w.mu.Unlock()
	if beyond(w.forgot, after) {
		return 0, maps.Clone(w.reached), true
	}
	upTo = maps.Clone(after)
	if upTo == nil {
		upTo = Positions{}
	}
	for _, t := range w.told {
		if !beyond(t.reached, after) {
			continue
		}
		if int64(len(into)-n) < t.end-t.begin {
			if n == 0 {
				return 0, maps.Clone(w.reached), true
			}
			break
		}
		for i := t.begin; i < t.end; i++ {
			into[n] = w.ring[i%NewsKept]
			n++
		}
		maps.Copy(upTo, t.reached)
	}
	return n, upTo, false
}

// isAhead reports whether a is greater than b for any partition.
func beyond(these, those Positions) bool {
	for partition, position := range these {
		if position > those[partition] {
			return true
		}
	}
	return false
}

// Positions returns the positions up to which all batches are visible to searches.
func (s *Store) Positions() Positions {
	s.mu.Lock()
	defer s.mu.Unlock()
	return maps.Clone(s.projected)
}
