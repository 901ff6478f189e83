package console

import (
	"encoding/json"
	"fmt"
	"net/http"
	"time"
)

const (
	// maxStreams limits open event streams. Each browser uses one.
	maxStreams = 256
	// coalesceDelay is how long changes accumulate before an event is sent.
	coalesceDelay = 200 * time.Millisecond
	// heartbeatInterval keeps proxies from closing an idle stream.
	heartbeatInterval = 20 * time.Second
	// eventWriteTimeout ends the stream of a client that has stopped reading.
	eventWriteTimeout = 10 * time.Second
)

// serveEvents streams server-sent events: "hello" with the version at the start, "changed" after commits that the
// caller may read, and "leaving" at shutdown. A slow client receives fewer, larger events.
func (c *Console) serveEvents(w http.ResponseWriter, r *http.Request) {
	caller := c.options.Caller(r)
	if !c.streams.Acquire(caller) {
		w.Header().Set("Retry-After", "5")
		http.Error(w, fmt.Sprintf("you have used up your share of %d streams; poll instead", maxStreams),
			http.StatusServiceUnavailable)
		return
	}
	defer c.streams.Release(caller)
	h := w.Header()
	h.Set("Content-Type", "text/event-stream")
	h.Set("Cache-Control", "no-store")
	h.Set("X-Accel-Buffering", "no")
	controller := http.NewResponseController(w)
	send := func(format string, args ...any) bool {
		_ = controller.SetWriteDeadline(time.Now().Add(eventWriteTimeout))
		_, err := fmt.Fprintf(w, format, args...)
		return err == nil && controller.Flush() == nil
	}
	defer c.options.Store.AddWatcher()()
	c.options.ImportChanges(r.Context())
	changed := c.options.Store.Changed() // subscribe before the first event to miss no change
	feed := changeReader{Console: c}
	if _, ok := feed.next(r); !ok || !send("event: hello\ndata: {\"version\": %q}\n\n", c.options.Info.Version) {
		return
	}
	beat := time.NewTicker(heartbeatInterval)
	defer beat.Stop()
	for {
		select {
		case <-changed:
			if !c.pause(r, coalesceDelay) {
				return
			}
			changed = c.options.Store.Changed()
			event, ok := feed.next(r)
			if text, _ := json.Marshal(event); !ok || event != nil && !send("event: changed\ndata: %s\n\n", text) {
				return
			}
		case <-beat.C:
			if c.options.CurrentView(r) == nil || !send(": heartbeat\n\n") {
				return
			}
		case <-c.closed:
			send("event: leaving\ndata: {}\n\n")
			return
		case <-r.Context().Done():
			return
		}
	}
}

// pause waits for d or until shutdown. It returns false if the client has disconnected.
func (c *Console) pause(r *http.Request, d time.Duration) bool {
	timer := time.NewTimer(d)
	defer timer.Stop()
	select {
	case <-timer.C:
	case <-c.closed:
	case <-r.Context().Done():
		return false
	}
	return true
}
