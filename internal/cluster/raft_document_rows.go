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

// documentRows is the key prefix of document rows. The file name follows it.
const documentRows = "document/"

// tombstoneMillis is how long a deleted document's row is kept, so that a delayed duplicate proposal cannot recreate
// it.
const tombstoneMillis = 10 * 60 * 1000

// replicatedDocuments is the built-in document store of a multi-node cluster. Metadata rows go through Raft. Content
// reaches a quorum before its row is proposed, and the other nodes afterwards.
type replicatedDocuments struct {
	n         *raftNode
	downloads singleflight.Group

	mu       sync.Mutex
	swaps    map[string][]*pendingSwap // pending changes by row name
	changed  map[string]bool           // rows that need reconciliation
	fullScan bool                      // whether all rows need reconciliation
	failed   map[string]bool           // rows whose reconciliation failed
	expires  map[string]int64          // expiry by row name, in Unix milliseconds
	wake     chan struct{}             // signaled when a row changes

	reconcileMu sync.Mutex // serializes reconciliation
}

func newReplicatedDocuments(n *raftNode) *replicatedDocuments {
	return &replicatedDocuments{
		n:        n,
		swaps:    map[string][]*pendingSwap{},
		changed:  map[string]bool{},
		failed:   map[string]bool{},
		fullScan: true,
		expires:  map[string]int64{},
		wake:     make(chan struct{}, 1),
	}
}

// documentRow is a document's replicated metadata.
type documentRow struct {
	raw []byte // nil if there is no row
	document.Document
	exists bool // neither deleted nor expired
}

func (s *replicatedDocuments) read(name string) (row documentRow, err error) {
	row.raw, err = s.n.c.journal.Row(documentRows + name)
	if err != nil || row.raw == nil {
		return row, err
	}
	if err := json.Unmarshal(row.raw, &row.Document); err != nil {
		return row, fmt.Errorf("the row of the document %s: %w", name, err)
	}
	row.exists = row.Hash != "" && (row.ExpiresAt == 0 || row.ExpiresAt > s.n.c.Now())
	return row, nil
}

// commit replicates a draft's content to a quorum and then writes its row.
func (s *replicatedDocuments) commit(
	ctx context.Context, draft *document.Draft, metadata document.Document,
) (*document.Document, error) {
	defer draft.Drop()
	if err := s.n.waitApplied(ctx); err != nil {
		return nil, err
	}
	metadata.Size, metadata.Hash, metadata.Upload = draft.Size, draft.Hash, rand.Text()
	free := func(before documentRow) error {
		if metadata.ExpiresAt != 0 && metadata.ExpiresAt <= s.n.c.Now() {
			return document.ErrExpired
		}
		if before.exists {
			return document.ErrExists
		}
		return nil
	}
	before, err := s.read(document.NameOf(metadata.ID))
	if err == nil {
		err = free(before) // fail before transferring the content
	}
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(ctx, uploadTimeout)
	defer cancel()
	if err = draft.Stage(&metadata); err == nil {
		err = s.replicate(ctx, &metadata)
	}
	if err == nil {
		err = s.updateRow(ctx, &metadata, free)
	}
	// After a timeout the row may still commit, so the content is kept.
	if rejection := (*engine.Rejection)(nil); err != nil &&
		!(errors.As(err, &rejection) && rejection.Code == engine.DeadlineExceeded) {
		_ = s.n.c.documents.Unstage(&metadata) // removeAbandoned cleans up after a failure
	}
	if err != nil {
		return nil, err
	}
	return &metadata, nil
}

// delete removes a document.
func (s *replicatedDocuments) delete(ctx context.Context, id string) error {
	if err := s.n.waitApplied(ctx); err != nil {
		return err
	}
	deleted := &document.Document{ID: id, Upload: rand.Text(), ExpiresAt: s.n.c.Now() + tombstoneMillis}
	return s.updateRow(ctx, deleted, func(before documentRow) error {
		if !before.exists {
			return document.ErrNotFound
		}
		return nil
	})
}

// updateRow writes a document's row by compare-and-swap if precondition accepts the current row.
func (s *replicatedDocuments) updateRow(
	ctx context.Context, to *document.Document, precondition func(before documentRow) error,
) error {
	text, err := json.Marshal(to)
	if err != nil {
		return err
	}
	name := document.NameOf(to.ID)
	for {
		before, err := s.read(name)
		if err == nil {
			err = precondition(before)
		}
		if err != nil {
			return err
		}
		won, err := s.propose(ctx, name, before.raw, text)
		if won || err != nil {
			return err
		}
	}
}

// pendingSwap waits for the outcome of a compare-and-swap.
type pendingSwap struct {
	before, text []byte
	won          chan bool
}

// propose repeats a compare-and-swap until the row changes and reports whether this change won.
func (s *replicatedDocuments) propose(ctx context.Context, name string, before, text []byte) (won bool, err error) {
	r := &pendingSwap{before, text, make(chan bool, 1)}
	s.mu.Lock()
	s.swaps[name] = append(s.swaps[name], r)
	s.mu.Unlock()
	defer s.withdraw(name, r)
	if now, err := s.read(name); err != nil || !bytes.Equal(now.raw, before) { // changed before r was registered
		return false, err
	}
	p := journal.Proposal{Kind: journal.KindCompareAndSwap, Name: documentRows + name, Before: before, Payload: text}
	proposal := p.Encode()
	for wait := proposalRetryInterval; ; wait = min(2*wait, 10*time.Second) {
		_ = s.n.Propose(proposal) // retried by the loop
		select {
		case won := <-r.won:
			return won, nil
		case <-time.After(wait):
			continue
		case <-ctx.Done():
		case <-s.n.c.background.Stopping():
		}
		return false, &engine.Rejection{
			Code: engine.DeadlineExceeded,
			Message: "The document change was not committed in time. " +
				"It may still succeed: check whether the document exists before sending it again.",
		}
	}
}

func (s *replicatedDocuments) withdraw(name string, r *pendingSwap) {
	s.mu.Lock()
	defer s.mu.Unlock()
	left := slices.DeleteFunc(s.swaps[name], func(other *pendingSwap) bool { return other == r })
	if s.swaps[name] = left; len(left) == 0 {
		delete(s.swaps, name)
	}
}

// onApplied resolves the pending swaps of a changed row and schedules its reconciliation.
func (s *replicatedDocuments) onApplied(p *journal.Proposal) {
	name := strings.TrimPrefix(p.Name, documentRows)
	s.mu.Lock()
	for _, r := range s.swaps[name] {
		if bytes.Equal(p.Payload, r.before) {
			continue // this change produced the expected old value
		}
		select {
		case r.won <- bytes.Equal(p.Payload, r.text):
		default: // already resolved
		}
	}
	s.mu.Unlock()
	s.markChanged(name)
}

// open opens a document, downloading its content if necessary.
func (s *replicatedDocuments) open(ctx context.Context, id string) (*document.File, error) {
	if err := s.n.waitApplied(ctx); err != nil {
		return nil, err
	}
	for {
		row, err := s.read(document.NameOf(id))
		if err != nil {
			return nil, err
		}
		if !row.exists {
			return nil, document.ErrNotFound
		}
		content, err := s.n.c.documents.Content(&row.Document)
		if err == nil {
			return &document.File{Document: row.Document, ReadCloser: content}, nil
		}
		if errors.Is(err, document.ErrNotFound) {
			err = s.ensureContent(ctx, &row.Document, 0)
		}
		if err == nil {
			continue
		}
		if now, unread := s.read(document.NameOf(id)); unread != nil || bytes.Equal(now.raw, row.raw) {
			return nil, err
		} // the row changed concurrently: retry
	}
}
