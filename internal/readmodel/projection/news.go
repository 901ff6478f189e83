package projection

import (
	"context"
	"maps"
	"slices"
	"sync"

	"github.com/tutti-io/tutti/internal/engine/record"
)

// Change says that an entity has a new row, another one, or none any more.
type Change struct {
	Kind     record.Kind
	Gone     bool
	Process  int32 // the process or decision that it belongs to, as Names has it; 0 where there is none
	Key      int64
	Instance int64 // the process instance that it belongs to; 0 where there is none
	People   *People
}

// People are those whom a user task names, as they may see it for that. Other rows have none.
type People struct {
	Open          bool // the task waits for them
	Assignee      string
	Users, Groups []string
}

// Positions are places in the logs of partitions.
type Positions map[int32]int64

// How much news is kept: 2 MB, and of how many transactions.
const (
	NewsKept         = 1 << 16
	transactionsKept = 1 << 12
)

// news keeps what changed last, for those who come and look. The writer knows none of them, so nobody can hold it up: who comes
// too late is told so.
type news struct {
	mu      sync.Mutex
	next    []Change // of the transaction under way; only the writer's
	ring    []Change
	count   int64 // how many there ever were; the last one is at (count-1) % NewsKept
	told    []told
	forgot  Positions // up to where news is gone
	reached Positions // up to where there is some
}

// told is what one transaction has told.
type told struct {
	begin, end int64
	reached    Positions // of the partitions that it took batches of
}

// begin forgets everything: there is news of what comes after some positions.
func (n *news) begin(after Positions) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.told, n.forgot, n.reached = nil, maps.Clone(after), maps.Clone(after)
}

// add notes a row that is about to be written.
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

// gone notes rows that are about to be removed. Where they belonged can only be read before that.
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

// tell lets others see what the transaction has changed, once it is committed.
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

// Changes copies what changed behind some positions, in order, as many whole transactions of it as there is room for, and tells
// how many changes that were and up to where they lead: from there one goes on. Lost: what follows is gone, or one transaction
// is more than there is room for; look at everything, and go on from upTo. Rows that Retain and Purge remove are not told.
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

// beyond tells whether some positions lead behind others anywhere.
func beyond(these, those Positions) bool {
	for partition, position := range these {
		if position > those[partition] {
			return true
		}
	}
	return false
}

// Positions are those up to where searches see everything.
func (s *Store) Positions() Positions {
	s.mu.Lock()
	defer s.mu.Unlock()
	return maps.Clone(s.projected)
}
