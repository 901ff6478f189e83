package postgres

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"hash"
	"io"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/storage/document"
	"github.com/tutti-io/tutti/internal/storage/journal"
)

// documentStore implements database.Documents.
type documentStore struct{ blobStore }

func (s documentStore) Open(now func() int64) (document.Remote, error) {
	return &documents{s.blobStore, now}, nil
}

// deleteDocuments returns the statement that deletes the documents that meet a condition. Their content stays for an
// hour, for running downloads.
func deleteDocuments(condition string) string {
	return `WITH deleted AS (DELETE FROM tutti.document WHERE ` + condition + ` RETURNING blob)
		INSERT INTO tutti.unused_blob SELECT blob, now() + '1 hour' FROM deleted`
}

func (s documentStore) DeleteExpired(ctx context.Context, now int64) error {
	return s.run.exec(ctx, deleteDocuments(
		"name IN (SELECT name FROM tutti.document WHERE expires_at <= $1 LIMIT 10000 FOR UPDATE SKIP LOCKED)"), now)
}

// documents implements document.Remote.
type documents struct {
	blobStore
	now func() int64
}

// unexpiredDocument is the condition for the document with the name $1 at the time $2.
const unexpiredDocument = "name = $1 AND (expires_at IS NULL OR expires_at > $2)"

func (d *documents) Ping(ctx context.Context) error { return d.run.exec(ctx, "SELECT") }

func (d *documents) Put(
	ctx context.Context, draft *document.Draft, meta document.Document,
) (*document.Document, error) {
	defer draft.Drop()
	if meta.ExpiresAt != 0 && meta.ExpiresAt <= d.now() {
		return nil, document.ErrExpired
	}
	content, err := draft.Content()
	if err != nil {
		return nil, err
	}
	defer content.Close()
	meta.Size, meta.Hash = draft.Size, draft.Hash
	if err := d.write(ctx, &meta, content); err != nil {
		return nil, err
	}
	return &meta, nil
}

// write stores the content first and the row that makes it visible last.
func (d *documents) write(ctx context.Context, meta *document.Document, content io.Reader) error {
	metadata, err := json.Marshal(meta)
	if err != nil {
		return fmt.Errorf("%w: %w", document.ErrStorage, err)
	}
	blob, err := d.WriteBlob(ctx, content)
	if err != nil {
		return unavailable(err)
	}
	name, isStored := document.NameOf(meta.ID), false
	err = d.run(ctx, func(b *pgx.Batch) {
		b.Queue(deleteDocuments("name = $1 AND expires_at <= $2"), name, d.now())
		b.Queue("SELECT tutti.put_document($1, $2, $3, $4)", name, metadata, blob, meta.ExpiresAt).
			QueryRow(func(row pgx.Row) error { return row.Scan(&isStored) })
	})
	if err == nil && !isStored {
		return document.ErrExists
	}
	return changeError(err)
}

func (d *documents) Open(ctx context.Context, id string) (*document.File, error) {
	files, err := query(ctx, d.run, d.scanFile(ctx),
		"SELECT metadata, blob FROM tutti.document WHERE "+unexpiredDocument, document.NameOf(id), d.now())
	if err != nil {
		return nil, unavailable(err)
	}
	if len(files) == 0 {
		return nil, document.ErrNotFound
	}
	return files[0], nil
}

// scanFile converts the columns metadata and blob to a file that can be read until ctx is done.
func (d *documents) scanFile(ctx context.Context) pgx.RowToFunc[*document.File] {
	return func(row pgx.CollectableRow) (*document.File, error) {
		var metadata []byte
		var blob int64
		if err := row.Scan(&metadata, &blob); err != nil {
			return nil, err
		}
		file := &document.File{}
		file.ReadCloser = io.NopCloser(&verifiedContent{from: d.ReadBlob(ctx, blob), of: file, sum: sha256.New()})
		return file, json.Unmarshal(metadata, &file.Document)
	}
}

func (d *documents) Delete(ctx context.Context, id string) error {
	deleted, err := d.run.count(ctx, deleteDocuments(unexpiredDocument), document.NameOf(id), d.now())
	if err == nil && deleted == 0 {
		return document.ErrNotFound
	}
	return changeError(err)
}

func (d *documents) Link(context.Context, *document.Document, time.Duration) (string, time.Time, error) {
	return "", time.Time{}, document.ErrUnsupported
}

func unavailable(err error) error { return fmt.Errorf("%w: %w", document.ErrUnavailable, err) }

// changeError converts the error of a statement that may have been committed.
func changeError(err error) error {
	switch {
	case err == nil:
		return nil
	case errors.Is(err, journal.ErrSessionEnded), codeOf(err) == codeReadOnly:
		return unavailable(err)
	}
	return engine.Reject(engine.DeadlineExceeded,
		"The database did not confirm the change (%v). Check the result before sending the request again.", err)
}

// verifiedContent withholds the end of a document if the content does not match its hash.
type verifiedContent struct {
	from io.Reader
	of   *document.File
	sum  hash.Hash
	read int64
}

func (v *verifiedContent) Read(p []byte) (int, error) {
	n, err := v.from.Read(p)
	v.sum.Write(p[:n])
	v.read += int64(n)
	if isEnd := v.read >= v.of.Size || errors.Is(err, io.EOF); isEnd && hex.EncodeToString(v.sum.Sum(nil)) != v.of.Hash {
		return 0, fmt.Errorf("%w: the content of the document %q is corrupt", document.ErrStorage, v.of.ID)
	}
	return n, err
}
