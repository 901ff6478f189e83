package cluster

import (
	"bytes"
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"golang.org/x/sync/singleflight"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/storage/document"
	"github.com/tutti-io/tutti/internal/storage/journal"
)

// documentRows is how the names of the documents' rows begin. The name of the files follows.
const documentRows = "document/"

// deletedFor is how long the row of a deleted document says so, in milliseconds, before it goes. A proposal that made the document and
// arrives once more within that time does not make it again.
const deletedFor = 10 * 60 * 1000

// sharedDocuments are the documents of several nodes. That there is one is a row that all nodes hold alike, with what is known of it. Its content lies on
// most of them before there is a row, and comes to the others behind that.
type sharedDocuments struct {
	n      *nodes
	coming singleflight.Group // contents on their way here

	mu      sync.Mutex
	rivals  map[string][]*rival // who wants to change a row, by its name
	changed map[string]bool     // rows that the files here have not followed yet
	all     bool                // which rows those are is not known
	late    map[string]bool     // rows that they could not follow; it is tried again after a while
	expires map[string]int64    // when rows end that do, in Unix milliseconds
	news    chan struct{}       // there are changed rows

	following sync.Mutex // held while files follow the rows
}

func newSharedDocuments(n *nodes) *sharedDocuments {
	return &sharedDocuments{n: n, rivals: map[string][]*rival{}, changed: map[string]bool{}, late: map[string]bool{}, all: true, expires: map[string]int64{}, news: make(chan struct{}, 1)}
}

// documentRow is what all nodes know of a document.
type documentRow struct {
	text []byte // nil: there is no row
	document.Document
	there bool // it was not deleted, and has not expired
}

func (s *sharedDocuments) read(name string) (row documentRow, err error) {
	row.text, err = s.n.c.journal.Row(documentRows + name)
	if err != nil || row.text == nil {
		return row, err
	}
	if err := json.Unmarshal(row.text, &row.Document); err != nil {
		return row, fmt.Errorf("the row of the document %s: %w", name, err)
	}
	row.there = row.Hash != "" && (row.ExpiresAt == 0 || row.ExpiresAt > s.n.c.Now())
	return row, nil
}

// keep makes a document of a draft once most nodes have its content.
func (s *sharedDocuments) keep(ctx context.Context, draft *document.Draft, about document.Document) (*document.Document, error) {
	defer draft.Drop()
	if err := s.n.current(ctx); err != nil {
		return nil, err
	}
	about.Size, about.Hash, about.Upload = draft.Size, draft.Hash, rand.Text()
	free := func(before documentRow) error {
		if about.ExpiresAt != 0 && about.ExpiresAt <= s.n.c.Now() {
			return document.ErrExpired
		}
		if before.there {
			return document.ErrExists
		}
		return nil
	}
	before, err := s.read(document.NameOf(about.ID))
	if err == nil {
		err = free(before) // else its content travels for nothing
	}
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(ctx, longestUpload)
	defer cancel()
	if err = draft.Stage(&about); err == nil {
		err = s.spread(ctx, &about)
	}
	if err == nil {
		err = s.change(ctx, &about, free)
	}
	if refused := (*engine.Rejection)(nil); err != nil && !(errors.As(err, &refused) && refused.Code == engine.DeadlineExceeded) { // else there may be a document
		_ = s.n.c.documents.Unstage(&about) // or it is cleared away later
	}
	if err != nil {
		return nil, err
	}
	return &about, nil
}

// delete removes a document.
func (s *sharedDocuments) delete(ctx context.Context, id string) error {
	if err := s.n.current(ctx); err != nil {
		return err
	}
	deleted := &document.Document{ID: id, Upload: rand.Text(), ExpiresAt: s.n.c.Now() + deletedFor}
	return s.change(ctx, deleted, func(before documentRow) error {
		if !before.there {
			return document.ErrNotFound
		}
		return nil
	})
}

// change writes the row of a document, if what it says until then is right.
func (s *sharedDocuments) change(ctx context.Context, to *document.Document, right func(before documentRow) error) error {
	text, err := json.Marshal(to)
	if err != nil {
		return err
	}
	name := document.NameOf(to.ID)
	for {
		before, err := s.read(name)
		if err == nil {
			err = right(before)
		}
		if err != nil {
			return err
		}
		won, err := s.propose(ctx, name, before.text, text)
		if won || err != nil {
			return err
		}
	}
}

// rival waits for the change of a row by which it wins or loses.
type rival struct {
	before, text []byte
	won          chan bool
}

// propose asks for a row until it has changed, and tells whether it is this one.
func (s *sharedDocuments) propose(ctx context.Context, name string, before, text []byte) (won bool, err error) {
	r := &rival{before, text, make(chan bool, 1)}
	s.mu.Lock()
	s.rivals[name] = append(s.rivals[name], r)
	s.mu.Unlock()
	defer s.withdraw(name, r)
	if now, err := s.read(name); err != nil || !bytes.Equal(now.text, before) { // it changed before anybody listened
		return false, err
	}
	p := journal.Proposal{Kind: journal.KindCompareAndSwap, Name: documentRows + name, Before: before, Payload: text}
	proposal := p.Encode()
	for wait := repeatedAfter; ; wait = min(2*wait, 10*time.Second) {
		_ = s.n.Propose(proposal) // else the next time
		select {
		case won := <-r.won:
			return won, nil
		case <-time.After(wait):
			continue
		case <-ctx.Done():
		case <-s.n.c.background.Stopping():
		}
		return false, &engine.Rejection{Code: engine.DeadlineExceeded, Message: "The nodes of the cluster did not agree in time on what was asked of the document. " +
			"It may be done or not: look whether the document is there before sending it again."}
	}
}

func (s *sharedDocuments) withdraw(name string, r *rival) {
	s.mu.Lock()
	defer s.mu.Unlock()
	left := slices.DeleteFunc(s.rivals[name], func(other *rival) bool { return other == r })
	if s.rivals[name] = left; len(left) == 0 {
		delete(s.rivals, name)
	}
}

// told passes on that a row has changed.
func (s *sharedDocuments) told(p *journal.Proposal) {
	name := strings.TrimPrefix(p.Name, documentRows)
	s.mu.Lock()
	for _, r := range s.rivals[name] {
		if bytes.Equal(p.Payload, r.before) {
			continue // the change that led to what it has seen
		}
		select {
		case r.won <- bytes.Equal(p.Payload, r.text):
		default: // it knows
		}
	}
	s.mu.Unlock()
	s.touch(name)
}

// open finds a document. Its content is fetched if it has not come here yet.
func (s *sharedDocuments) open(ctx context.Context, id string) (*document.File, error) {
	if err := s.n.current(ctx); err != nil {
		return nil, err
	}
	for {
		row, err := s.read(document.NameOf(id))
		if err != nil {
			return nil, err
		}
		if !row.there {
			return nil, document.ErrNotFound
		}
		content, err := s.n.c.documents.Content(&row.Document)
		if err == nil {
			return &document.File{Document: row.Document, ReadCloser: content}, nil
		}
		if errors.Is(err, document.ErrNotFound) {
			err = s.bring(ctx, &row.Document, 0)
		}
		if err == nil {
			continue
		}
		if now, unread := s.read(document.NameOf(id)); unread != nil || bytes.Equal(now.text, row.text) {
			return nil, err
		} // else it was deleted meanwhile
	}
}
