package postgres

import (
	"bytes"
	"context"
	"errors"
	"io"
	"math/rand/v2"

	"github.com/jackc/pgx/v5"
)

// chunkBytes is the size of all chunks of a blob except the last, which is smaller and may be empty.
const chunkBytes = 1 << 20

// blobStore stores large values in chunks.
type blobStore struct{ run executor }

// WriteBlob uploads content as an unused blob. Ids are random, because a sequence repeats after a failover.
func (s blobStore) WriteBlob(ctx context.Context, content io.Reader) (int64, error) {
	id, chunk := rand.Int64(), bytes.NewBuffer([]byte{})
	for n := 0; ; n++ {
		chunk.Reset()
		if _, err := chunk.ReadFrom(io.LimitReader(content, chunkBytes)); err != nil {
			return 0, err
		}
		var stored int
		err := s.run(ctx, func(b *pgx.Batch) {
			if n == 0 {
				b.Queue("INSERT INTO tutti.unused_blob VALUES ($1, now() + '1 hour')", id)
			}
			b.Queue(`WITH stored AS (
					INSERT INTO tutti.blob SELECT id, $2, $3 FROM tutti.unused_blob WHERE id = $1 FOR KEY SHARE RETURNING 1)
				SELECT count(*) FROM stored`, id, n, chunk.Bytes()).
				QueryRow(func(row pgx.Row) error { return row.Scan(&stored) })
		})
		if err == nil && stored == 0 {
			err = errors.New("the upload to the database took more than an hour")
		}
		if err != nil || chunk.Len() < chunkBytes {
			return id, err
		}
	}
}

// ReadBlob returns a reader that fetches one chunk at a time, so it holds no connection between reads.
func (s blobStore) ReadBlob(ctx context.Context, id int64) io.Reader {
	return &blobReader{fetch: func(n int) ([]byte, error) {
		return queryValue[[]byte](ctx, s.run, "SELECT data FROM tutti.blob WHERE id = $1 AND n = $2", id, n)
	}}
}

type blobReader struct {
	fetch  func(n int) ([]byte, error)
	next   int    // number of the next chunk
	unread []byte // rest of the current chunk
	isLast bool
}

func (r *blobReader) Read(p []byte) (n int, err error) {
	if len(r.unread) == 0 && !r.isLast {
		if r.unread, err = r.fetch(r.next); err != nil {
			return 0, err
		}
		r.next, r.isLast = r.next+1, len(r.unread) < chunkBytes
	}
	if len(r.unread) == 0 {
		return 0, io.EOF
	}
	n = copy(p, r.unread)
	r.unread = r.unread[n:]
	return n, nil
}

// CollectGarbage deletes the unused blobs whose grace period is over.
func (s blobStore) CollectGarbage(ctx context.Context) error {
	for {
		deleted, err := s.run.count(ctx, `
			WITH expired AS (
				DELETE FROM tutti.unused_blob WHERE id IN (
					SELECT id FROM tutti.unused_blob WHERE delete_after < now() LIMIT 16 FOR UPDATE SKIP LOCKED)
				RETURNING id)
			DELETE FROM tutti.blob WHERE id = ANY (ARRAY(SELECT id FROM expired))`)
		if err != nil || deleted == 0 {
			return err
		}
	}
}
