package tutti

import (
	"context"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"
)

// Draining lets admitted requests finish and rejects new ones.
func TestGateDrainsRequests(t *testing.T) {
	var c Cluster
	inside, wake, left := make(chan struct{}), make(chan struct{}), make(chan struct{})
	h := http.HandlerFunc(c.serveHTTP)
	c.serving.Store(&generation{handler: http.HandlerFunc(func(http.ResponseWriter, *http.Request) {
		close(inside)
		<-wake
	})})
	g := &c.serving.Load().gate
	serve := func() int {
		w := httptest.NewRecorder()
		h.ServeHTTP(w, httptest.NewRequest("GET", "/v2/x", nil))
		return w.Code
	}
	go func() {
		defer close(left)
		if code := serve(); code != 200 {
			t.Errorf("the admitted request got %d", code)
		}
	}()
	<-inside
	ended := false
	err := g.drain(context.Background(), func() error {
		ended = true
		if code := serve(); code != 503 {
			t.Errorf("a late request got %d", code)
		}
		close(wake)
		return nil
	})
	<-left
	if err != nil || !ended {
		t.Error(err, ended)
	}
}

func TestDrainStopsWhenContextEnds(t *testing.T) {
	var g requestGate
	if !g.enter() {
		t.Fatal("the gate is closed from the start")
	}
	defer g.inFlight.Done()
	ctx, cancel := context.WithTimeout(context.Background(), time.Millisecond)
	defer cancel()
	if err := g.drain(ctx, func() error { return nil }); err != nil {
		t.Error(err)
	}
}
