package client

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptrace"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"
)

func TestSurplusJobsRespectConcurrency(t *testing.T) {
	const jobs = 20
	var handed atomic.Bool
	done := make(chan string, jobs)
	c := newTestClient(t, serve(t, func(w http.ResponseWriter, r *http.Request) {
		if !strings.HasSuffix(r.URL.Path, "/activation") {
			done <- r.URL.Path
			w.WriteHeader(204)
			return
		}
		if handed.Swap(true) {
			_, _ = io.Copy(io.Discard, r.Body)
			<-r.Context().Done()
			return
		}
		var list []string
		for i := range jobs {
			list = append(list, fmt.Sprintf(`{"jobKey": "%d", "retries": 3}`, 1000+i))
		}
		fmt.Fprintf(w, `{"jobs": [%s]}`, strings.Join(list, ","))
	}))
	var running, most atomic.Int32
	two := make(chan struct{})
	w := c.NewWorker("charge", func(context.Context, *Job) (Object, error) {
		if n := running.Add(1); n == 2 && most.Swap(2) < 2 {
			close(two)
		} else if n > most.Load() {
			most.Store(n)
		}
		<-two
		running.Add(-1)
		return Object{}, nil
	}, Concurrency(2))
	if err := w.Start(t.Context()); err != nil {
		t.Fatal(err)
	}
	for range jobs {
		<-done
	}
	if most.Load() != 2 {
		t.Errorf("%d handlers ran at once, want 2", most.Load())
	}
}

func TestClosingWorkerProcessesArrivingJobs(t *testing.T) {
	begun, closing, done := make(chan struct{}), make(chan struct{}), make(chan string, 1)
	c := newTestClient(t, serve(t, func(w http.ResponseWriter, r *http.Request) {
		if !strings.HasSuffix(r.URL.Path, "/activation") {
			var body json.RawMessage
			_ = json.NewDecoder(r.Body).Decode(&body)
			done <- r.URL.Path
			w.WriteHeader(204)
			return
		}
		fmt.Fprint(w, `{"jobs": [`)
		_ = http.NewResponseController(w).Flush()
		<-closing
		fmt.Fprint(w, `{"jobKey": "1000", "retries": 3}]}`)
	}))
	w := c.NewWorker("charge", func(context.Context, *Job) (Object, error) { return Object{}, nil },
		DrainTimeout(time.Minute))
	trace := &httptrace.ClientTrace{GotFirstResponseByte: sync.OnceFunc(func() { close(begun) })}
	if err := w.Start(httptrace.WithClientTrace(t.Context(), trace)); err != nil {
		t.Fatal(err)
	}
	<-begun
	w.stop()
	<-w.stopping
	close(closing)
	<-w.Done()
	select {
	case path := <-done:
		if path != "/v2/jobs/1000/completion" {
			t.Errorf("the job was answered with %s", path)
		}
	default:
		t.Error("the job was dropped")
	}
}
