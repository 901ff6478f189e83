package document

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"strings"
	"sync"
	"sync/atomic"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// Errors returned by document stores. ErrStorage wraps all unexpected failures.
var (
	ErrNotFound    = errors.New("document not found")
	ErrExists      = errors.New("a document with this id already exists")
	ErrExpired     = errors.New("the document's expiry time is in the past")
	ErrFull        = errors.New("there is no space for documents")
	ErrUnsupported = errors.New("the store does not support this document")
	ErrUnavailable = errors.New("the document store is unavailable")
	ErrStorage     = errors.New("document store error")
)

// Document is a document's metadata. It is stored as JSON, so fields must not be renamed or removed.
type Document struct {
	ID                  string          `json:"id"`
	Hash                string          `json:"hash"` // hex SHA-256 of the content
	Size                int64           `json:"size"` // bytes
	FileName            string          `json:"fileName"`
	ContentType         string          `json:"contentType"`
	ExpiresAt           int64           `json:"expiresAt,omitzero"` // Unix milliseconds; 0: never
	ProcessDefinitionID string          `json:"processDefinitionId,omitzero"`
	ProcessInstanceKey  int64           `json:"processInstanceKey,omitzero"`
	CustomProperties    json.RawMessage `json:"customProperties,omitzero"` // an object
	Tenants             []string        `json:"tenants,omitempty"`         // its owners; none means the default tenant
	HasChosenID         bool            `json:"chosenId,omitzero"`         // the uploader set the id
	Upload              string          `json:"upload,omitzero"`           // lets a bucket recognize a retried upload
}

// Options configures a Store.
type Options struct {
	FS  vfs.FS
	Dir string       // created if missing
	Now func() int64 // Unix milliseconds
	// Full returns the reason for rejecting uploads, or "" if there is enough space.
	Full func() string
	// Capacity limits the total bytes of an in-memory store. 0 means no limit.
	Capacity int64
}

// Store is a document store in a directory. It is safe for concurrent use.
type Store struct {
	opts      Options
	drafts    atomic.Uint64
	usedBytes atomic.Int64 // tracked only if Capacity is set

	mu             sync.RWMutex     // write-locked to rename or remove files, read-locked to open them
	expires        map[string]int64 // expiry in Unix milliseconds, by file name
	expiriesLoaded bool             // expires includes the documents that existed before Open
}

// File name suffixes. Content files have none.
const (
	metadataSuffix = ".json"
	draftSuffix    = ".new"
)

// Open opens a store and deletes incomplete documents.
func Open(o Options) (*Store, error) {
	s := &Store{opts: o, expires: map[string]int64{}}
	err := o.FS.MkdirAll(o.Dir, 0o700)
	if err == nil {
		err = s.syncDir(o.FS.PathDir(o.Dir))
	}
	if err != nil {
		return nil, storageError(err)
	}
	names, err := o.FS.List(o.Dir)
	if err != nil {
		return nil, storageError(err)
	}
	exists := make(map[string]bool, len(names))
	for _, name := range names {
		exists[name] = true
	}
	for _, name := range names {
		content, meta := strings.CutSuffix(name, metadataSuffix)
		if strings.HasSuffix(name, draftSuffix) || meta && !exists[content] || !meta && !exists[name+metadataSuffix] {
			if err := o.FS.Remove(s.path(name)); err != nil {
				return nil, storageError(err)
			}
		}
	}
	return s, nil
}

func storageError(err error) error { return fmt.Errorf("%w: %w", ErrStorage, err) }

func (s *Store) path(name string) string { return s.opts.FS.PathJoin(s.opts.Dir, name) }

// NameOf returns the base file name for a document id.
func NameOf(id string) string {
	sum := sha256.Sum256([]byte(id))
	return hex.EncodeToString(sum[:])
}

// readMetadata reads a document's metadata, even if it has expired.
func (s *Store) readMetadata(name string) (*Document, error) {
	f, err := s.opts.FS.Open(s.path(name + metadataSuffix))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, ErrNotFound
	}
	if err != nil {
		return nil, storageError(err)
	}
	defer f.Close()
	d := new(Document)
	if err := json.NewDecoder(f).Decode(d); err != nil {
		return nil, storageError(fmt.Errorf("%s cannot be read: %w", s.path(name+metadataSuffix), err))
	}
	return d, nil
}

func (s *Store) expired(at int64) bool { return at != 0 && at <= s.opts.Now() }

// File is an open document. The caller must close it.
type File struct {
	Document
	io.ReadCloser
}

// Open opens a document or returns ErrNotFound. The file stays readable if the document is deleted.
func (s *Store) Open(id string) (*File, error) {
	s.mu.RLock()
	defer s.mu.RUnlock()
	name := NameOf(id)
	d, err := s.readMetadata(name)
	if err != nil {
		return nil, err
	}
	if s.expired(d.ExpiresAt) {
		return nil, ErrNotFound
	}
	content, err := s.opts.FS.Open(s.path(name))
	if err != nil {
		return nil, storageError(err)
	}
	return &File{*d, content}, nil
}

// Delete removes a document.
func (s *Store) Delete(id string) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	name := NameOf(id)
	d, err := s.readMetadata(name)
	if err != nil {
		return err
	}
	if err := s.remove(name); err != nil {
		return err
	}
	if s.expired(d.ExpiresAt) {
		return ErrNotFound
	}
	if err := s.syncDir(s.opts.Dir); err != nil {
		return storageError(err)
	}
	return nil
}

// remove deletes the files of a document. The caller must hold s.mu.
func (s *Store) remove(name string) error {
	if err := s.opts.FS.Remove(s.path(name + metadataSuffix)); err != nil {
		return storageError(err)
	}
	delete(s.expires, name)
	if info, err := s.opts.FS.Stat(s.path(name)); err == nil {
		s.release(info.Size())
	}
	if err := s.opts.FS.Remove(s.path(name)); err != nil {
		return storageError(err)
	}
	return nil
}

// syncDir makes the entries of a directory durable.
func (s *Store) syncDir(path string) error {
	dir, err := s.opts.FS.OpenDir(path)
	if err != nil {
		return err
	}
	return errors.Join(dir.Sync(), dir.Close())
}
