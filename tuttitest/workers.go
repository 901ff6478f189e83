package tuttitest

import (
	"bytes"
	"context"
	"encoding/json"
	"io"
	"maps"
	"net/http"
	"sync"
	"time"

	"github.com/tutti-io/tutti/client"
)

// workerTracker detects when the real workers on the test's client are idle: none has a job, and each has had an empty
// poll since the cluster became idle. Long polls are split into short ones to observe this.
type workerTracker struct {
	mu      sync.Mutex
	changed *sync.Cond
	round   int                    // incremented by each waitIdle
	idle    map[*client.Worker]int // the round of each worker's last empty poll
}

// shortPollTimeout is the length of the short polls into which a long poll is split.
const shortPollTimeout = 5 * time.Millisecond

// defaultPollTimeout applies to long polls that do not set a timeout.
const defaultPollTimeout = 10 * time.Second

// interceptPolls wraps the cluster's handler to track the workers' job activation requests.
func (s *state) interceptPolls(cluster http.Handler) http.Handler {
	marked := s.markDirty(cluster)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		worker := client.WorkerFromContext(r.Context())
		if worker == nil {
			marked.ServeHTTP(w, r)
			return
		}
		body := map[string]any{}
		text, _ := io.ReadAll(r.Body)
		_ = json.Unmarshal(text, &body)
		timeout, _ := body["requestTimeout"].(float64)
		r.Body = io.NopCloser(bytes.NewReader(text))
		if timeout < 0 { // RunOnce is synchronous and needs no tracking
			s.workers.remove(worker)
			marked.ServeHTTP(w, r)
			return
		}
		if timeout == 0 {
			timeout = float64(defaultPollTimeout.Milliseconds())
		}
		body["requestTimeout"] = shortPollTimeout.Milliseconds()
		text, _ = json.Marshal(body)
		got := s.pollJobs(r.Context(), worker, time.Duration(timeout)*time.Millisecond, func() *response {
			again, resp := r.Clone(r.Context()), &response{header: http.Header{}, status: http.StatusOK}
			again.Body, again.ContentLength = io.NopCloser(bytes.NewReader(text)), int64(len(text))
			cluster.ServeHTTP(resp, again)
			return resp
		})
		maps.Copy(w.Header(), got.header)
		w.WriteHeader(got.status)
		_, _ = w.Write(got.body.Bytes())
	})
}

// pollJobs repeats a short poll until it returns jobs, fails, timeout expires or ctx is done. A canceled poll returns
// immediately, so repeating it would flood the partition.
func (s *state) pollJobs(
	ctx context.Context, worker *client.Worker, timeout time.Duration, once func() *response,
) *response {
	for end := time.Now().Add(timeout); ; {
		round := s.workers.currentRound()
		got := once()
		var found struct{ Jobs []json.RawMessage }
		if got.status != http.StatusOK || json.Unmarshal(got.body.Bytes(), &found) != nil || len(found.Jobs) > 0 {
			s.dirty.Store(true)
			return got
		}
		s.workers.recordEmptyPoll(worker, round)
		if ctx.Err() != nil || time.Now().After(end) {
			return got
		}
	}
}

// add is the OnStart hook. It tracks a worker before its first poll, which may be delayed.
func (w *workerTracker) add(worker *client.Worker) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.idle[worker] = 0
	go func() {
		<-worker.Done()
		w.remove(worker)
	}()
}

// remove stops tracking a worker.
func (w *workerTracker) remove(worker *client.Worker) {
	w.mu.Lock()
	defer w.mu.Unlock()
	delete(w.idle, worker)
	w.changed.Broadcast()
}

// currentRound returns the number of the current idle check, with which empty polls are tagged.
func (w *workerTracker) currentRound() int {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.round
}

// recordEmptyPoll records that worker found no jobs. round counts the waitIdle calls before the poll.
func (w *workerTracker) recordEmptyPoll(worker *client.Worker, round int) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if _, works := w.idle[worker]; works {
		w.idle[worker] = round
		w.changed.Broadcast()
	}
}

// jobFinished is the OnJobEnd hook. It wakes waitIdle.
func (w *workerTracker) jobFinished(*client.Job) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.changed.Broadcast()
}

// waitIdle blocks until all workers are idle. It returns false if ctx is done first.
func (w *workerTracker) waitIdle(ctx context.Context) bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.round++
	defer context.AfterFunc(ctx, func() {
		w.mu.Lock()
		defer w.mu.Unlock()
		w.changed.Broadcast()
	})()
	for ctx.Err() == nil {
		if w.allIdle() {
			return true
		}
		w.changed.Wait()
	}
	return false
}

func (w *workerTracker) allIdle() bool {
	for worker, round := range w.idle {
		if round < w.round || worker.Stats().Running > 0 {
			return false
		}
	}
	return true
}
