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

// The names of what nodes ask of each other about documents.
const (
	callHold  = "document"         // take this content from me
	callPiece = "document content" // give me a piece of it
)

const (
	pieceSize     = 1 << 20
	pieceTime     = 30 * time.Second // in which a piece has to come
	longestUpload = 30 * time.Minute // until most nodes have a content and agree that there is a document
)

// content says which content is meant, and where a piece of it begins.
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

// spread has the other nodes take a content, and returns when most have it on their disks. The rest goes on behind.
func (s *sharedDocuments) spread(ctx context.Context, about *document.Document) error {
	status := s.n.log.Load().Status()
	members := slices.Concat(status.Members.GetVoters(), status.Members.GetLearners())
	others := slices.DeleteFunc(members, func(id uint64) bool { return id == s.n.id })
	missing := max(len(status.Members.GetVoters())/2+1, s.n.quorum()) - 1 // beside this node, so that as many may be lost as of the log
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

// hold takes a content from another node.
func (s *sharedDocuments) hold(ctx context.Context, from uint64, body []byte) ([]byte, error) {
	var c content
	if err := reading.Unmarshal(body, &c); err != nil {
		return nil, err
	}
	return nil, s.bring(ctx, c.document(), from)
}

// give reads a piece of a content for another node.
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

// bring fetches a content from a node that has it, if it is not here: first from one that surely has; 0: nobody knows which. However many ask for
// it at once, it comes once.
func (s *sharedDocuments) bring(ctx context.Context, about *document.Document, from uint64) error {
	came := s.coming.DoChan(about.Upload+" "+about.ID, func() (any, error) {
		done := make(chan error, 1)
		if !s.n.c.Behind(func(ctx context.Context) { done <- s.fetch(ctx, about, from) }) {
			return nil, &engine.Rejection{Code: engine.ResourceExhausted, Message: "This node is stopping. Ask another one."}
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
	return &engine.Rejection{Code: engine.ResourceExhausted, Message: fmt.Sprintf("The content of the document lies on nodes of the cluster that are not reached at present. "+
		"Ask again when they are back. (%v)", errors.Join(why...))}
}

func (s *sharedDocuments) fetchFrom(ctx context.Context, about *document.Document, node uint64) error {
	draft, err := s.n.c.documents.NewDraft(&pieces{ctx: ctx, n: s.n, address: s.n.address(node), next: contentOf(about)})
	if err != nil {
		return err
	}
	if draft.Hash != about.Hash {
		draft.Drop()
		return fmt.Errorf("what %s has is not what was uploaded", s.n.address(node))
	}
	return draft.Stage(about)
}

// pieces reads a content from another node.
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
