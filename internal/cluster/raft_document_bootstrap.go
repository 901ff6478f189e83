package cluster

import (
	"context"
	"encoding/json"
	"errors"
	"log/slog"
	"strings"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/tutti-io/tutti/internal/storage/document"
	"github.com/tutti-io/tutti/internal/storage/journal"
)

// bootstrap creates rows for the existing documents when a single node seeds a multi-node cluster.
func (s *replicatedDocuments) bootstrap() error {
	if err := s.n.c.journal.DeleteRows(documentRows); err != nil {
		return err
	}
	names, err := s.n.c.documents.Names(context.Background())
	for _, name := range names {
		var metadata *document.Document
		var text []byte
		if metadata, err = s.n.c.documents.Metadata(name); err != nil {
			break
		}
		if text, err = json.Marshal(metadata); err != nil {
			break
		}
		if err = s.n.c.journal.SetRow(documentRows+name, text); err != nil {
			break
		}
	}
	return err
}

// recoverDocuments converts a replicated document store to a single-node one and returns the number of missing
// documents.
func recoverDocuments(j *journal.Journal, dir string, logger *slog.Logger) (lost int, err error) {
	store, err := document.Open(document.Options{FS: vfs.Default, Dir: dir, Replicated: true})
	if err != nil {
		return 0, err
	}
	names, err := store.Names(context.Background())
	if err != nil {
		return 0, err
	}
	orphans := map[string]bool{}
	for _, name := range names {
		orphans[name] = true
	}
	var failed []error
	err = j.Rows(documentRows, func(name string, text []byte) {
		var metadata document.Document
		if err := json.Unmarshal(text, &metadata); err != nil {
			failed = append(failed, err)
			return
		}
		name = strings.TrimPrefix(name, documentRows)
		delete(orphans, name)
		if metadata.Hash == "" { // the row records a deletion
			failed = append(failed, store.Discard(name))
			return
		}
		switch err := store.CommitStaged(&metadata); {
		case errors.Is(err, document.ErrNotFound):
			lost++
		case err != nil:
			failed = append(failed, err)
		}
	})
	if err := errors.Join(append(failed, err)...); err != nil {
		return lost, err
	}
	for name := range orphans {
		if err := quarantineDocument(store, name, logger); err != nil {
			return lost, err
		}
	}
	return lost, nil
}
