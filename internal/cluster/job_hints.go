package cluster

import (
	"maps"
	"sync"
	"time"

	"github.com/tutti-io/tutti/internal/engine"
)

// localWorkerHeadStart delays a hint while workers poll this node, because a job that they take costs no calls.
const localWorkerHeadStart = 100 * time.Millisecond

// jobHints notifies other nodes of new jobs. A node subscribes to a queue by polling it, and gets at most one hint per
// poll. Hints may be lost; the sweep makes up for that.
type jobHints struct {
	mu     sync.Mutex
	queues map[engine.JobQueue]*hintQueue // at most maxPolls
}

// hintQueue is a job queue that other nodes have polled recently.
type hintQueue struct {
	subscribers  map[*peer]none
	pending      map[int32]*time.Timer // by local partition
	remotePollAt map[*peer]time.Time
	localPollAt  time.Time
}

func (h *jobHints) subscribe(node *peer, queues []engine.JobQueue) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.queues == nil || len(h.queues) > maxPolls {
		h.queues = map[engine.JobQueue]*hintQueue{}
	}
	for _, name := range queues {
		q := h.queues[name]
		if q == nil {
			q = &hintQueue{
				subscribers: map[*peer]none{}, pending: map[int32]*time.Timer{}, remotePollAt: map[*peer]time.Time{},
			}
			h.queues[name] = q
		}
		q.subscribers[node], q.remotePollAt[node] = none{}, time.Now()
	}
}

// each calls visit under the lock for those of the queues that other nodes have polled.
func (h *jobHints) each(queues []engine.JobQueue, visit func(engine.JobQueue, *hintQueue)) {
	h.mu.Lock()
	defer h.mu.Unlock()
	for _, name := range queues {
		if q := h.queues[name]; q != nil {
			visit(name, q)
		}
	}
}

func (h *jobHints) recordLocalPoll(queues []engine.JobQueue) {
	h.each(queues, func(_ engine.JobQueue, q *hintQueue) { q.localPollAt = time.Now() })
}

// isPolledBy reports whether a node has recently asked for jobs of one of the queues.
func (h *jobHints) isPolledBy(node *peer, queues []engine.JobQueue) (isPolled bool) {
	h.each(queues, func(_ engine.JobQueue, q *hintQueue) { isPolled = isPolled || !q.remotePollAt[node].IsZero() })
	return isPolled
}

// schedule sends hints about new jobs on a partition, unless cancel is called first.
func (h *jobHints) schedule(partition int32, queues []engine.JobQueue) {
	h.each(queues, func(name engine.JobQueue, q *hintQueue) {
		if len(q.subscribers) == 0 || q.pending[partition] != nil {
			return
		}
		var delay time.Duration
		if time.Since(q.localPollAt) < sweepInterval {
			delay = localWorkerHeadStart
		}
		q.pending[partition] = time.AfterFunc(delay, func() { h.send(partition, name, q) })
	})
}

// cancel drops the delayed hints for queues that a worker has emptied.
func (h *jobHints) cancel(partition int32, queues []engine.JobQueue) {
	h.each(queues, func(_ engine.JobQueue, q *hintQueue) {
		if timer := q.pending[partition]; timer != nil && time.Since(q.localPollAt) < sweepInterval {
			timer.Stop()
			delete(q.pending, partition)
		}
	})
}

func (h *jobHints) send(partition int32, name engine.JobQueue, q *hintQueue) {
	h.mu.Lock()
	defer h.mu.Unlock()
	for node := range q.subscribers {
		group := node.m.background
		group.Go(func() { _, _ = callJobHint.sendWithinLease(group.Context(), node, name) })
	}
	clear(q.subscribers)
	delete(q.pending, partition)
}

// expire forgets the queues that no other node has polled for several sweeps.
func (h *jobHints) expire() {
	h.mu.Lock()
	defer h.mu.Unlock()
	maps.DeleteFunc(h.queues, func(_ engine.JobQueue, q *hintQueue) bool {
		maps.DeleteFunc(q.remotePollAt, func(_ *peer, at time.Time) bool { return time.Since(at) > 3*sweepInterval })
		return len(q.remotePollAt) == 0
	})
}
