package console

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/tutti-io/tutti/internal/gateway/contract"
)

const (
	// maxRehearsals bounds the clusters that are open for rehearsals at the same time.
	maxRehearsals = 4
	// forgotten is how long a rehearsal stays open while nobody asks it for anything.
	forgotten = 10 * time.Minute
	// settling bounds the wait until a rehearsal is at rest; a process that goes round for ever never is.
	settling = 5 * time.Second
	// MaxRehearsal is how many bytes a rehearsal may be sent and make of it, as it keeps everything in memory. A draft that goes round for
	// ever comes to that within a minute, a person who plays one does not.
	MaxRehearsal = 20 << 20
	// watched is how long a rehearsal grows before somebody looks.
	watched = 100 * time.Millisecond
)

// A Stage is a cluster in memory that a draft plays in.
type Stage interface {
	Handler() http.Handler
	// AtRest waits until nothing more happens by itself, and tells when something will; zero: never.
	AtRest(ctx context.Context) (next time.Time, err error)
	// Size is how many bytes have been told of all that happened, which only grows.
	Size() int64
	Close(ctx context.Context) error
}

type rehearsal struct {
	stage    Stage
	expiry   *time.Timer
	received atomic.Int64  // bytes of requests
	full     atomic.Bool   // it has come to MaxRehearsal, and was closed
	ended    chan struct{} // closed when nobody can ask it any more
}

// watch closes the cluster when it has become too large. The rehearsal stays, to say so.
func (r *rehearsal) watch() {
	look := time.NewTicker(watched)
	defer look.Stop()
	for {
		select {
		case <-r.ended:
			return
		case <-look.C:
		}
		if max(r.stage.Size(), r.received.Load()) > MaxRehearsal {
			r.full.Store(true)
			_ = r.close()
			return
		}
	}
}

func (r *rehearsal) close() error {
	ctx, cancel := context.WithTimeout(context.Background(), settling)
	defer cancel()
	return r.stage.Close(ctx)
}

// counted is a request's body that a rehearsal pays for.
type counted struct {
	io.ReadCloser
	into *atomic.Int64
}

func (c counted) Read(p []byte) (int, error) {
	n, err := c.ReadCloser.Read(p)
	c.into.Add(int64(n))
	return n, err
}

// rehearsals are the open ones by their id, which cannot be guessed.
type rehearsals struct {
	mu   sync.Mutex
	open map[string]*rehearsal
}

// rehearse opens a cluster for a draft and answers its id.
func (c *Console) rehearse(w http.ResponseWriter, _ *http.Request) {
	s := &c.rehearsals
	s.mu.Lock()
	defer s.mu.Unlock()
	select {
	case <-c.leaving: // checked under the lock, so that endAll closes everything that passes this check
		http.Error(w, "the server is shutting down", http.StatusServiceUnavailable)
		return
	default:
	}
	if len(s.open) >= maxRehearsals {
		s.dropFull()
	}
	if len(s.open) >= maxRehearsals {
		http.Error(w, fmt.Sprintf("%d rehearsals are open, and there may be no more: end one, or wait until one is forgotten", maxRehearsals), http.StatusServiceUnavailable)
		return
	}
	stage, err := c.o.Stage()
	if err != nil {
		http.Error(w, "a cluster for the rehearsal could not be opened: "+err.Error(), http.StatusInternalServerError)
		return
	}
	id := rand.Text()
	r := &rehearsal{stage: stage, expiry: time.AfterFunc(forgotten, func() { _ = s.end(id) }), ended: make(chan struct{})}
	s.open[id] = r
	go r.watch()
	answer(w, map[string]string{"id": id})
}

// dropFull makes room where one is kept only to say why it ended.
func (s *rehearsals) dropFull() {
	for id, r := range s.open {
		if r.full.Load() {
			delete(s.open, id)
			r.expiry.Stop()
			close(r.ended)
			return
		}
	}
}

func (s *rehearsals) end(id string) error {
	s.mu.Lock()
	r := s.open[id]
	delete(s.open, id)
	s.mu.Unlock()
	if r == nil {
		return nil
	}
	r.expiry.Stop()
	close(r.ended)
	return r.close()
}

func (s *rehearsals) endAll() {
	s.mu.Lock()
	ids := make([]string, 0, len(s.open))
	for id := range s.open {
		ids = append(ids, id)
	}
	s.mu.Unlock()
	for _, id := range ids {
		_ = s.end(id)
	}
}

// play hands a request to the API of a rehearsal. It has the same operations at the same paths, behind the rehearsal's own.
func (c *Console) play(w http.ResponseWriter, r *http.Request) {
	id := r.PathValue("id")
	c.rehearsals.mu.Lock()
	found := c.rehearsals.open[id]
	c.rehearsals.mu.Unlock()
	if found == nil {
		refuse(w, r, http.StatusNotFound, "no such rehearsal is open; one that nobody uses ends after "+forgotten.String())
		return
	}
	found.expiry.Reset(forgotten)
	switch rest := strings.TrimPrefix(r.URL.Path, "/console/simulations/"+id); {
	case rest == "" && r.Method == http.MethodDelete:
		_ = c.rehearsals.end(id)
		w.WriteHeader(http.StatusNoContent)
	case found.full.Load():
		refuse(w, r, http.StatusGone, tooLarge)
	case rest == "/idle" && r.Method == http.MethodGet:
		c.atRest(w, r, found)
	case strings.HasPrefix(rest, "/v2/"):
		r.Body = counted{r.Body, &found.received}
		http.StripPrefix("/console/simulations/"+id, found.stage.Handler()).ServeHTTP(w, r)
	default:
		http.NotFound(w, r)
	}
}

var tooLarge = fmt.Sprintf("this rehearsal was ended, as more than %d MB came together in it: the draft may go round without an end, or make very large variables. Begin again from the start", MaxRehearsal>>20)

// refuse gives a reason in the form that is read where the request went: the API's, or a sentence.
func refuse(w http.ResponseWriter, r *http.Request, status int, reason string) {
	if !strings.Contains(r.URL.Path, "/v2/") {
		http.Error(w, reason, status)
		return
	}
	w.Header().Set("Content-Type", contract.ProblemType)
	w.WriteHeader(status)
	_ = json.NewEncoder(w).Encode(map[string]any{"type": "about:blank", "title": http.StatusText(status), "status": status, "detail": reason, "instance": r.URL.Path})
}

// atRest answers when the next timer is due, by the rehearsal's clock, once everything else has happened.
func (c *Console) atRest(w http.ResponseWriter, r *http.Request, of *rehearsal) {
	ctx, cancel := context.WithTimeout(r.Context(), settling)
	defer cancel()
	next, err := of.stage.AtRest(ctx)
	if of.full.Load() {
		refuse(w, r, http.StatusGone, tooLarge)
		return
	}
	if errors.Is(err, context.DeadlineExceeded) {
		answer(w, map[string]any{"restless": true})
		return
	}
	if err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
		return
	}
	due := int64(0)
	if !next.IsZero() {
		due = next.UnixMilli()
	}
	answer(w, map[string]any{"due": due})
}
