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

// What can be wrong with a document. Every other error of a Store wraps ErrStorage.
var (
	ErrNotFound = errors.New("there is no such document")
	ErrTaken    = errors.New("there is a document with this id already")
	ErrExpired  = errors.New("the document would have expired before it was stored")
	ErrFull     = errors.New("there is no space for documents")
	ErrUnfit    = errors.New("the store cannot keep such a document")
	ErrAway     = errors.New("the storage of documents is not reached at present")
	ErrStorage  = errors.New("the storage of documents failed")
)

// Document is what is known of a document. It lies on disk in this form: fields are only ever added.
type Document struct {
	ID                  string          `json:"id"`
	Hash                string          `json:"hash"` // SHA-256 of the content, in hexadecimal digits
	Size                int64           `json:"size"` // bytes
	FileName            string          `json:"fileName"`
	ContentType         string          `json:"contentType"`
	ExpiresAt           int64           `json:"expiresAt,omitzero"` // Unix milliseconds; 0: never
	ProcessDefinitionID string          `json:"processDefinitionId,omitzero"`
	ProcessInstanceKey  int64           `json:"processInstanceKey,omitzero"`
	CustomProperties    json.RawMessage `json:"customProperties,omitzero"` // an object
	Upload              string          `json:"upload,omitzero"`           // with several nodes: the upload that it came by, which no other has
}

// Options of a Store.
type Options struct {
	FS  vfs.FS
	Dir string       // made when it is not there
	Now func() int64 // Unix milliseconds
	// Full says why nothing more may be written; empty: there is space.
	Full func() string
	// Capacity bounds all contents together, in bytes, where no disk does; 0: as much as fits. It counts what came in since the opening.
	Capacity int64
	// Several says that other nodes count on what is staged here, so it stays over a restart.
	Several bool
}

// Store keeps documents. Its methods may be called from any goroutine.
type Store struct {
	o      Options
	drafts atomic.Uint64
	taken  atomic.Int64 // bytes of contents, where there is a capacity

	mu      sync.RWMutex     // held while files are put in place or removed; for reading, while they are opened
	expires map[string]int64 // when documents expire that do, by the name of their files
	known   bool             // expires has those too that were there at the opening
}

// The endings of the files in the folder. A content has none.
const (
	aboutFile = ".json"
	draftFile = ".new"
)

// Open opens the store in a folder, and removes what is no whole document.
func Open(o Options) (*Store, error) {
	s := &Store{o: o, expires: map[string]int64{}}
	err := o.FS.MkdirAll(o.Dir, 0o700)
	if err == nil {
		err = s.sync(o.FS.PathDir(o.Dir))
	}
	if err != nil {
		return nil, storage(err)
	}
	names, err := o.FS.List(o.Dir)
	if err != nil {
		return nil, storage(err)
	}
	there := make(map[string]bool, len(names))
	for _, name := range names {
		there[name] = true
	}
	for _, name := range names {
		if o.Several && strings.HasSuffix(name, stagedFile) {
			continue
		}
		content, about := strings.CutSuffix(name, aboutFile)
		if strings.HasSuffix(name, draftFile) || about && !there[content] || !about && !there[name+aboutFile] {
			if err := o.FS.Remove(s.path(name)); err != nil {
				return nil, storage(err)
			}
		}
	}
	return s, nil
}

func storage(err error) error { return fmt.Errorf("%w: %w", ErrStorage, err) }

func (s *Store) path(name string) string { return s.o.FS.PathJoin(s.o.Dir, name) }

// nameOf is the name of the files of a document.
func NameOf(id string) string {
	sum := sha256.Sum256([]byte(id))
	return hex.EncodeToString(sum[:])
}

// about reads what is known of a document, expired or not.
func (s *Store) about(name string) (*Document, error) {
	f, err := s.o.FS.Open(s.path(name + aboutFile))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, ErrNotFound
	}
	if err != nil {
		return nil, storage(err)
	}
	defer f.Close()
	d := new(Document)
	if err := json.NewDecoder(f).Decode(d); err != nil {
		return nil, storage(fmt.Errorf("%s cannot be read: %w", s.path(name+aboutFile), err))
	}
	return d, nil
}

func (s *Store) expired(at int64) bool { return at != 0 && at <= s.o.Now() }

// File is a document with its content, which is read from the beginning and has to be closed.
type File struct {
	Document
	io.ReadCloser
}

// Open finds a document. What was opened can be read to its end, even when the document is deleted meanwhile.
func (s *Store) Open(id string) (*File, error) {
	s.mu.RLock()
	defer s.mu.RUnlock()
	name := NameOf(id)
	d, err := s.about(name)
	if err != nil {
		return nil, err
	}
	if s.expired(d.ExpiresAt) {
		return nil, ErrNotFound
	}
	content, err := s.o.FS.Open(s.path(name))
	if err != nil {
		return nil, storage(err)
	}
	return &File{*d, content}, nil
}

// Delete removes a document.
func (s *Store) Delete(id string) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	name := NameOf(id)
	d, err := s.about(name)
	if err != nil {
		return err
	}
	if err := s.remove(name); err != nil {
		return err
	}
	if s.expired(d.ExpiresAt) {
		return ErrNotFound
	}
	if err := s.sync(s.o.Dir); err != nil {
		return storage(err)
	}
	return nil
}

// remove removes the files of a document. The lock is held.
func (s *Store) remove(name string) error {
	if err := s.o.FS.Remove(s.path(name + aboutFile)); err != nil {
		return storage(err)
	}
	delete(s.expires, name)
	if info, err := s.o.FS.Stat(s.path(name)); err == nil {
		s.giveBack(info.Size())
	}
	if err := s.o.FS.Remove(s.path(name)); err != nil {
		return storage(err)
	}
	return nil
}

// sync makes durable which files a folder has.
func (s *Store) sync(folder string) error {
	dir, err := s.o.FS.OpenDir(folder)
	if err != nil {
		return err
	}
	return errors.Join(dir.Sync(), dir.Close())
}
