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
	Kind       record.Kind
	Deleted    bool
	Process    int32 // the number of the row's Process, or 0
	Key        int64
	Instance   int64 // the key of the row's process instance, or 0
	Assignment *Assignment
}

// Assignment lists the users and groups that may see a user task because it names them.
type Assignment struct {
	Open          bool // the task is in the state CREATED
	Assignee      string
	Users, Groups []string
}

// Positions maps partitions to positions in their logs.
type Positions map[int32]int64

// raise sets each position to the larger of both.
func (p Positions) raise(to Positions) {
	for partition, position := range to {
		p[partition] = max(p[partition], position)
	}
}

// The change feed retains at most this many changes (2 MB) and transactions.
const (
	ChangeFeedCapacity  = 1 << 16
	maxFeedTransactions = 1 << 12
)

// changeFeed is a ring buffer of recent changes. Consumers poll it, so they cannot block the writer. A consumer that
// falls behind is notified that it has lost changes.
type changeFeed struct {
	mu           sync.Mutex
	pending      []Change // the current transaction's changes; only the writer uses it
	ring         []Change
	count        int64 // the number of changes ever published
	transactions []feedTransaction
	evicted      Positions // changes up to these positions have been evicted
	reached      Positions // the positions of the latest published changes
}

// feedTransaction is the range of changes that one transaction published.
type feedTransaction struct {
	begin, end int64
	reached    Positions // only of the partitions in the transaction
}

// reset empties the feed and restarts it after the given positions.
func (f *changeFeed) reset(after Positions) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.transactions, f.evicted, f.reached = nil, maps.Clone(after), maps.Clone(after)
}

// add records a row that is about to be written.
func (f *changeFeed) add(t *table, r record.Record, row []any) {
	c := Change{Kind: t.kind, Key: r.RecordKey()}
	if t.indexOf.owner >= 0 {
		c.Process = int32(int64OrZero(row[t.indexOf.owner]))
	}
	if t.indexOf.instance >= 0 {
		c.Instance = int64OrZero(row[t.indexOf.instance])
	} else if t.kind == record.KindProcessInstance {
		c.Instance = c.Key
	}
	if task, ok := r.(*record.UserTask); ok {
		c.Assignment = &Assignment{task.State == "CREATED", task.Assignee, task.CandidateUsers, task.CandidateGroups}
	}
	f.pending = append(f.pending, c)
}

// recordDeletions adds rows to the change feed. It must run before they are deleted, because it reads their owners.
func (w *writer) recordDeletions(ctx context.Context, t *table, keys []int64) error {
	owner, instance := "0", "0"
	if t.indexOf.owner >= 0 {
		owner = t.stored[t.indexOf.owner].Name
	}
	switch {
	case t.indexOf.instance >= 0:
		instance = t.stored[t.indexOf.instance].Name
	case t.kind == record.KindProcessInstance:
		instance = "key"
	}
	for chunk := range slices.Chunk(keys, w.chunkSize) {
		err := w.queryIn(ctx, "SELECT key, ifnull("+owner+", 0), ifnull("+instance+", 0) FROM "+t.Table+" WHERE key IN ",
			chunk, "", func(scan func(...any) error) error {
				c := Change{Kind: t.kind, Deleted: true}
				err := scan(&c.Key, &c.Process, &c.Instance)
				w.changeFeed.pending = append(w.changeFeed.pending, c)
				return err
			})
		if err != nil {
			return err
		}
	}
	return nil
}

// publish makes the changes of a committed transaction visible and evicts the oldest transactions.
func (f *changeFeed) publish(changes []Change, reached Positions) {
	f.mu.Lock()
	defer f.mu.Unlock()
	for _, c := range changes {
		if len(f.ring) < ChangeFeedCapacity {
			f.ring = append(f.ring, c)
		} else {
			f.ring[f.count%ChangeFeedCapacity] = c
		}
		f.count++
	}
	f.transactions = append(f.transactions, feedTransaction{f.count - int64(len(changes)), f.count, maps.Clone(reached)})
	f.reached.raise(reached)
	old := 0
	for old < len(f.transactions) &&
		(f.count-f.transactions[old].begin > ChangeFeedCapacity || len(f.transactions)-old > maxFeedTransactions) {
		f.evicted.raise(f.transactions[old].reached)
		old++
	}
	f.transactions = f.transactions[old:]
}

// Changes copies the changes after the given positions into a buffer, in order and in whole transactions. It returns
// their number and the positions for the next call. lost is true if the changes were evicted or the first transaction
// exceeds the buffer; the caller must then reload its data and continue from upTo. Rows that DeleteExpired and Purge
// remove are not reported.
func (s *Store) Changes(after Positions, into []Change) (n int, upTo Positions, lost bool) {
	f := &s.writer.changeFeed
	f.mu.Lock()
	defer f.mu.Unlock()
	if isAhead(f.evicted, after) {
		return 0, maps.Clone(f.reached), true
	}
	upTo = maps.Clone(after)
	if upTo == nil {
		upTo = Positions{}
	}
	for _, t := range f.transactions {
		if !isAhead(t.reached, after) {
			continue
		}
		if int64(len(into)-n) < t.end-t.begin {
			if n == 0 {
				return 0, maps.Clone(f.reached), true
			}
			break
		}
		for i := t.begin; i < t.end; i++ {
			into[n] = f.ring[i%ChangeFeedCapacity]
			n++
		}
		upTo.raise(t.reached)
	}
	return n, upTo, false
}

// isAhead reports whether a is greater than b for any partition.
func isAhead(a, b Positions) bool {
	for partition, position := range a {
		if position > b[partition] {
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
