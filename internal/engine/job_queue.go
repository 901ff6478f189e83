package engine

import (
	"math"
	"slices"
	"sort"

	"github.com/tutti-io/tutti/internal/engine/state"
)

// jobRange is the part of a job queue from one position (included) to another (excluded).
type jobRange struct{ from, to state.JobPosition }

// wholeJobQueue contains every position.
var wholeJobQueue = jobRange{
	from: state.JobPosition{Priority: math.MaxInt32},
	to:   state.JobPosition{Priority: math.MinInt32, Key: math.MaxInt64},
}

// jobRanges lists the disjoint parts of a queue that may contain jobs, in order. Activated jobs leave tombstones in the
// store at the start of each priority. Reading only these ranges keeps activation independent of their number.
type jobRanges []jobRange

// maxJobRanges bounds the ranges of one queue. Beyond it, existing ranges grow instead.
const maxJobRanges = 256

// search returns the index of the first range that ends after p.
func (rs jobRanges) search(p state.JobPosition) int {
	return sort.Search(len(rs), func(i int) bool { return p.Before(rs[i].to) })
}

// add returns the ranges extended to contain p.
func (rs jobRanges) add(p state.JobPosition) jobRanges {
	i, isFull := rs.search(p), len(rs) >= maxJobRanges
	switch {
	case i < len(rs) && !p.Before(rs[i].from):
	case i > 0 && (isFull || rs[i-1].to.Priority == p.Priority):
		rs[i-1].to = p.Next()
	case isFull:
		rs[0].from = p
	default:
		return slices.Insert(rs, i, jobRange{p, p.Next()})
	}
	return rs
}

// trim returns the ranges without the positions before p.
func (rs jobRanges) trim(p state.JobPosition) jobRanges {
	rs = slices.Delete(rs, 0, rs.search(p))
	if len(rs) > 0 && rs[0].from.Before(p) {
		rs[0].from = p
	}
	return rs
}

// jobQueueReader reads the positions of one queue in order. No job may be added to the queue while it is in use.
type jobQueueReader struct {
	tx       *Tx
	queue    JobQueue
	ranges   jobRanges
	pageSize int
	page     []state.JobPosition // read from the store but not consumed yet
	next     state.JobPosition   // start of the next page
	skipped  state.JobPosition   // first position that was passed over and may still hold a job
}

// readQueue returns a reader that starts at from, or at the first job if from is nil.
func (js *Jobs) readQueue(q JobQueue, from *JobCursor, pageSize int) jobQueueReader {
	ranges, ok := js.tx.engine.jobRanges[q]
	if !ok {
		evictIfFull(js.tx.engine.jobRanges, js.tx.engine.tuning.CacheEntries)
		ranges = jobRanges{wholeJobQueue}
		js.tx.engine.jobRanges[q] = ranges
	}
	r := jobQueueReader{tx: js.tx, queue: q, ranges: ranges, pageSize: pageSize}
	r.next, r.skipped = wholeJobQueue.from, wholeJobQueue.to
	if from != nil {
		r.next, r.skipped = *from, wholeJobQueue.from
	}
	return r
}

// peek returns the position of the next job, or wholeJobQueue.to at the end.
func (r *jobQueueReader) peek() state.JobPosition {
	for len(r.page) == 0 {
		i := r.ranges.search(r.next)
		if i == len(r.ranges) {
			return wholeJobQueue.to
		}
		r.readPage(r.ranges[i])
	}
	return r.page[0]
}

func (r *jobQueueReader) readPage(within jobRange) {
	if within.from.Before(r.next) {
		within.from = r.next
	}
	var page []state.JobPosition
	size := r.pageSize
	r.tx.State.EachActivatable(r.queue, within.from, within.to, func(p state.JobPosition) bool {
		page = append(page, p)
		return len(page) < size
	})
	r.page, r.next = page, within.to
	if len(page) == size {
		r.next, r.pageSize = page[size-1].Next(), min(2*size, MaxChunk)
	}
}

// consume moves past the job that peek returned, which has left the queue.
func (r *jobQueueReader) consume() { r.page = r.page[1:] }

// skip moves past the job that peek returned, which stays in the queue.
func (r *jobQueueReader) skip() {
	if r.page[0].Before(r.skipped) {
		r.skipped = r.page[0]
	}
	r.consume()
}

// finish records where the remaining jobs start, and reports whether the queue is known to be empty.
func (r *jobQueueReader) finish() (isEmpty bool) {
	first := r.peek()
	if r.skipped.Before(first) {
		first = r.skipped
	}
	if _, isCached := r.tx.engine.jobRanges[r.queue]; isCached {
		r.tx.engine.jobRanges[r.queue] = r.ranges.trim(first)
	}
	return first == wholeJobQueue.to
}

// nextJobReader returns the reader whose next job is activated first, or nil if all are at their end.
func nextJobReader(readers []jobQueueReader) (next *jobQueueReader) {
	first := wholeJobQueue.to
	for i := range readers {
		if p := readers[i].peek(); p.Before(first) {
			next, first = &readers[i], p
		}
	}
	return next
}
