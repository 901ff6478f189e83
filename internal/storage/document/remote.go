package document

import (
	"context"
	"time"
)

// Remote is a document store outside the data directory, shared by all nodes. Its methods are safe for concurrent use
// and return this package's errors. The implementation is in package objectstore, so that programs that do not use it
// do not link the cloud SDKs.
type Remote interface {
	// Ping checks that the store is reachable and accepts the credentials.
	Ping(ctx context.Context) error
	// Put stores the draft as a new document and drops the draft. It sets the size and hash from the draft.
	Put(ctx context.Context, draft *Draft, meta Document) (*Document, error)
	// Open opens a document. Its content is streamed until ctx is done.
	Open(ctx context.Context, id string) (*File, error)
	// Delete deletes a document.
	Delete(ctx context.Context, id string) error
	// Link returns a signed download URL that is valid for ttl, or until the document expires if that is sooner.
	Link(ctx context.Context, meta *Document, ttl time.Duration) (url string, expiresAt time.Time, err error)
}

// RemoteConfig is the configuration of a Remote.
type RemoteConfig interface {
	// Open validates the configuration without contacting the store. now returns the time by which documents expire,
	// in Unix milliseconds.
	Open(now func() int64) (Remote, error)
}
