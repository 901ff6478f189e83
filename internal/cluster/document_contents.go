package cluster

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/storage/document"
)

// Names of the document RPCs.
const (
	callHold  = "document"         // makes the receiver download a document from the sender
	callPiece = "document content" // returns one chunk of a document
)

const (
	pieceSize     = 1 << 20
	pieceTime     = 30 * time.Second
	longestUpload = 30 * time.Minute // covers replication and the commit of the row
)

// contentRef identifies an upload and a byte offset in it.
type content struct {
	ID, Upload, Hash string
	Size, From       int64
}

func contentOf(about *document.Document) content {
	return content{ID: about.ID, Upload: about.Upload, Hash: about.Hash, Size: about.Size}
}

func (c content) document() *document.Document {
	return &document.Document{ID: c.ID, Upload: c.Upload, Hash: c.Hash, Size: c.Size}
}

// replicate copies a document's content to the other nodes. It returns once a quorum has it and finishes in the
// background.
func (s *sharedDocuments) spread(ctx context.Context, about *document.Document) error {
	status := s.n.log.Load().Status()
	members := slices.Concat(status.Members.GetVoters(), status.Members.GetLearners())
	others := slices.DeleteFunc(members, func(id uint64) bool { return id == s.n.id })
	missing := max(len(status.Members.GetVoters())/2+1, s.n.quorum()) - 1 // excluding this node
	body, err := writing.Marshal(contentOf(about))
	if err != nil {
		return err
	}
	took := make(chan error, len(others))
	for _, node := range others {
		if !s.n.c.Behind(func(ctx context.Context) {
			ctx, cancel := context.WithTimeout(ctx, longestUpload)
			defer cancel()
			_, err := s.n.peer.Call(ctx, s.n.address(node), callHold, body)
			took <- err
		}) {
			took <- errors.New("this node is stopping")
		}
	}
	var failed []error
	for open := len(others); missing > 0; open-- {
		if open < missing {
			return &engine.Rejection{Code: engine.ResourceExhausted, Message: fmt.Sprintf(
				"The document was not stored, as too few nodes of the cluster could take it. Send it again when more of them are back. (%v)", errors.Join(failed...))}
		}
		select {
		case err := <-took:
			if err == nil {
				missing--
			} else {
				failed = append(failed, err)
			}
		case <-ctx.Done():
			return &engine.Rejection{Code: engine.ResourceExhausted, Message: "The document was not stored, as the other nodes of the cluster did not take it in time. Send it again."}
		}
	}
	return nil
}

// handleReplicate downloads a document's content from the sender.
func (s *sharedDocuments) hold(ctx context.Context, from uint64, body []byte) ([]byte, error) {
	var c content
	if err := reading.Unmarshal(body, &c); err != nil {
		return nil, err
	}
	return nil, s.bring(ctx, c.document(), from)
}

// handleChunk returns a chunk of a document's content.
func (s *sharedDocuments) give(_ context.Context, _ uint64, body []byte) ([]byte, error) {
	var c content
	if err := reading.Unmarshal(body, &c); err != nil {
		return nil, err
	}
	f, err := s.n.c.documents.Content(c.document())
	if err != nil {
		return nil, err
	}
	defer f.Close()
	piece := make([]byte, max(0, min(pieceSize, c.Size-c.From)))
	n, err := f.ReadAt(piece, c.From)
	if errors.Is(err, io.EOF) {
		err = nil
	}
	return piece[:n], err
}

// ensureContent downloads missing content, trying node from first unless it is 0. Concurrent calls share one download.
func (s *sharedDocuments) bring(ctx context.Context, about *document.Document, from uint64) error {
	came := s.coming.DoChan(about.Upload+" "+about.ID, func() (any, error) {
		done := make(chan error, 1)
		if !s.n.c.Behind(func(ctx context.Context) { done <- s.fetch(ctx, about, from) }) {
			return nil, &engine.Rejection{Code: engine.ResourceExhausted, Message: "This node is stopping. Use another node."}
		}
		return nil, <-done
	})
	select {
	case result := <-came:
		return result.Err
	case <-ctx.Done():
		return ctx.Err()
	}
}

func (s *sharedDocuments) fetch(ctx context.Context, about *document.Document, from uint64) error {
	if s.n.c.documents.HasContent(about) {
		return nil
	}
	sources := []uint64{from}
	for _, node := range s.n.all() {
		if node.ID != s.n.id && node.ID != from {
			sources = append(sources, node.ID)
		}
	}
	var why []error
	for _, node := range sources {
		if node == 0 {
			continue
		}
		err := s.fetchFrom(ctx, about, node)
		if err == nil || errors.Is(err, document.ErrFull) || errors.Is(err, document.ErrStorage) {
			return err
		}
		why = append(why, err)
	}
	return &engine.Rejection{Code: engine.ResourceExhausted, Message: fmt.Sprintf("The document is stored only on unreachable nodes. "+
		"Retry when they are back. (%v)", errors.Join(why...))}
}

func (s *sharedDocuments) fetchFrom(ctx context.Context, about *document.Document, node uint64) error {
	draft, err := s.n.c.documents.NewDraft(&pieces{ctx: ctx, n: s.n, address: s.n.address(node), next: contentOf(about)})
	if err != nil {
		return err
	}
	if draft.Hash != about.Hash {
		draft.Drop()
		return fmt.Errorf("the content on %s does not match its hash", s.n.address(node))
	}
	return draft.Stage(about)
}

// chunkReader reads a document's content from another node.
type pieces struct {
	ctx     context.Context
	n       *nodes
	address string
	next    content
	piece   []byte
}

func (p *pieces) Read(into []byte) (int, error) {
	if len(p.piece) == 0 {
		if p.next.From == p.next.Size {
			return 0, io.EOF
		}
		body, err := writing.Marshal(p.next)
		if err != nil {
			return 0, err
		}
		ctx, cancel := context.WithTimeout(p.ctx, pieceTime)
		defer cancel()
		if p.piece, err = p.n.peer.Call(ctx, p.address, callPiece, body); err != nil {
			return 0, err
		}
		if len(p.piece) == 0 {
			return 0, io.ErrUnexpectedEOF
		}
		p.next.From += int64(len(p.piece))
	}
	n := copy(into, p.piece)
	p.piece = p.piece[n:]
	return n, nil
}
