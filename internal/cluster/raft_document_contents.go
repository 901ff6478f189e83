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
	callReplicate = "document"         // makes the receiver download a document from the sender
	callChunk     = "document content" // returns one chunk of a document
)

const (
	chunkSize     = 1 << 20
	chunkTimeout  = 30 * time.Second
	uploadTimeout = 30 * time.Minute // covers replication and the commit of the row
)

// contentRef identifies an upload and a byte offset in it.
type contentRef struct {
	ID, Upload, Hash string
	Size, From       int64
}

func contentOf(metadata *document.Document) contentRef {
	return contentRef{ID: metadata.ID, Upload: metadata.Upload, Hash: metadata.Hash, Size: metadata.Size}
}

func (c contentRef) document() *document.Document {
	return &document.Document{ID: c.ID, Upload: c.Upload, Hash: c.Hash, Size: c.Size}
}

// replicate copies a document's content to the other nodes. It returns once a quorum has it and finishes in the
// background.
func (s *replicatedDocuments) replicate(ctx context.Context, metadata *document.Document) error {
	status := s.n.log.Load().Status()
	members := slices.Concat(status.Members.GetVoters(), status.Members.GetLearners())
	others := slices.DeleteFunc(members, func(id uint64) bool { return id == s.n.id })
	missing := max(len(status.Members.GetVoters())/2+1, s.n.quorum()) - 1 // excluding this node
	body, err := wireEncoder.Marshal(contentOf(metadata))
	if err != nil {
		return err
	}
	took := make(chan error, len(others))
	for _, node := range others {
		if !s.n.c.RunInBackground(func(ctx context.Context) {
			ctx, cancel := context.WithTimeout(ctx, uploadTimeout)
			defer cancel()
			_, err := s.n.peer.Call(ctx, s.n.address(node), callReplicate, body)
			took <- err
		}) {
			took <- errors.New("this node is stopping")
		}
	}
	var failed []error
	for open := len(others); missing > 0; open-- {
		if open < missing {
			return &engine.Rejection{Code: engine.ResourceExhausted, Message: fmt.Sprintf(
				"The document was not stored, as too few nodes of the cluster could take it. "+
					"Send it again when more of them are back. (%v)", errors.Join(failed...))}
		}
		select {
		case err := <-took:
			if err == nil {
				missing--
			} else {
				failed = append(failed, err)
			}
		case <-ctx.Done():
			return &engine.Rejection{
				Code:    engine.ResourceExhausted,
				Message: "The document was not stored, as the other nodes of the cluster did not take it in time. Send it again.",
			}
		}
	}
	return nil
}

// handleReplicate downloads a document's content from the sender.
func (s *replicatedDocuments) handleReplicate(ctx context.Context, from uint64, body []byte) ([]byte, error) {
	var c contentRef
	if err := wireDecoder.Unmarshal(body, &c); err != nil {
		return nil, err
	}
	return nil, s.ensureContent(ctx, c.document(), from)
}

// handleChunk returns a chunk of a document's content.
func (s *replicatedDocuments) handleChunk(_ context.Context, _ uint64, body []byte) ([]byte, error) {
	var c contentRef
	if err := wireDecoder.Unmarshal(body, &c); err != nil {
		return nil, err
	}
	f, err := s.n.c.documents.Content(c.document())
	if err != nil {
		return nil, err
	}
	defer f.Close()
	chunk := make([]byte, max(0, min(chunkSize, c.Size-c.From)))
	n, err := f.ReadAt(chunk, c.From)
	if errors.Is(err, io.EOF) {
		err = nil
	}
	return chunk[:n], err
}

// ensureContent downloads missing content, trying node from first unless it is 0. Concurrent calls share one download.
func (s *replicatedDocuments) ensureContent(ctx context.Context, metadata *document.Document, from uint64) error {
	came := s.downloads.DoChan(metadata.Upload+" "+metadata.ID, func() (any, error) {
		done := make(chan error, 1)
		if !s.n.c.RunInBackground(func(ctx context.Context) { done <- s.fetch(ctx, metadata, from) }) {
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

func (s *replicatedDocuments) fetch(ctx context.Context, metadata *document.Document, from uint64) error {
	if s.n.c.documents.HasContent(metadata) {
		return nil
	}
	sources := []uint64{from}
	for _, node := range s.n.sortedNodes() {
		if node.ID != s.n.id && node.ID != from {
			sources = append(sources, node.ID)
		}
	}
	var reason []error
	for _, node := range sources {
		if node == 0 {
			continue
		}
		err := s.fetchFrom(ctx, metadata, node)
		if err == nil || errors.Is(err, document.ErrFull) || errors.Is(err, document.ErrStorage) {
			return err
		}
		reason = append(reason, err)
	}
	return &engine.Rejection{
		Code: engine.ResourceExhausted,
		Message: fmt.Sprintf("The document is stored only on unreachable nodes. "+
			"Retry when they are back. (%v)", errors.Join(reason...)),
	}
}

func (s *replicatedDocuments) fetchFrom(ctx context.Context, metadata *document.Document, node uint64) error {
	draft, err := s.n.c.documents.NewDraft(&chunkReader{
		ctx:     ctx,
		n:       s.n,
		address: s.n.address(node),
		next:    contentOf(metadata),
	})
	if err != nil {
		return err
	}
	if draft.Hash != metadata.Hash {
		draft.Drop()
		return fmt.Errorf("the content on %s does not match its hash", s.n.address(node))
	}
	return draft.Stage(metadata)
}

// chunkReader reads a document's content from another node.
type chunkReader struct {
	ctx     context.Context
	n       *raftNode
	address string
	next    contentRef
	chunk   []byte
}

func (p *chunkReader) Read(into []byte) (int, error) {
	if len(p.chunk) == 0 {
		if p.next.From == p.next.Size {
			return 0, io.EOF
		}
		body, err := wireEncoder.Marshal(p.next)
		if err != nil {
			return 0, err
		}
		ctx, cancel := context.WithTimeout(p.ctx, chunkTimeout)
		defer cancel()
		if p.chunk, err = p.n.peer.Call(ctx, p.address, callChunk, body); err != nil {
			return 0, err
		}
		if len(p.chunk) == 0 {
			return 0, io.ErrUnexpectedEOF
		}
		p.next.From += int64(len(p.chunk))
	}
	n := copy(into, p.chunk)
	p.chunk = p.chunk[n:]
	return n, nil
}
