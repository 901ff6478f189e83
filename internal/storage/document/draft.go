package document

import (
	"bufio"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strconv"
	"syscall"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// chunkSize is the buffer size for copying content, in bytes.
const chunkSize = 128 << 10

// Draft is uploaded content that is not a document yet. The caller must call Commit or Drop.
type Draft struct {
	Size int64
	Hash string // hex-encoded SHA-256
	path string // empty after Commit or Drop
	s    *Store
}

// NewDraft writes content to a temporary file. Errors from reading content are returned unwrapped.
func (s *Store) NewDraft(content io.Reader) (*Draft, error) {
	d := &Draft{s: s, path: s.path(strconv.FormatUint(s.drafts.Add(1), 10) + draftSuffix)}
	f, err := s.opts.FS.Create(d.path, vfs.WriteCategoryUnspecified)
	if err != nil {
		return nil, writeError(err)
	}
	err = d.copyAndHash(f, content)
	if err == nil {
		err = writeError(f.Sync())
	}
	if closed := f.Close(); err == nil {
		err = writeError(closed)
	}
	if err != nil {
		d.Drop()
		return nil, err
	}
	return d, nil
}

func (d *Draft) copyAndHash(f io.Writer, content io.Reader) error {
	sum, chunk, out := sha256.New(), make([]byte, chunkSize), bufio.NewWriterSize(f, chunkSize)
	for {
		n, end := content.Read(chunk)
		if err := d.s.reserve(int64(n)); err != nil {
			return err
		}
		d.Size += int64(n)
		sum.Write(chunk[:n])
		if _, err := out.Write(chunk[:n]); err != nil {
			return writeError(err)
		}
		if errors.Is(end, io.EOF) {
			d.Hash = hex.EncodeToString(sum.Sum(nil))
			return writeError(out.Flush())
		}
		if end != nil {
			return end
		}
	}
}

// reserve accounts for n more bytes, or returns an error wrapping ErrFull.
func (s *Store) reserve(n int64) error {
	if why := s.opts.Full(); why != "" {
		return fmt.Errorf("%w: %s", ErrFull, why)
	}
	if s.opts.Capacity > 0 && s.usedBytes.Add(n) > s.opts.Capacity {
		s.usedBytes.Add(-n)
		return fmt.Errorf("%w: an in-memory server stores at most %d MiB in total", ErrFull, s.opts.Capacity>>20)
	}
	return nil
}

func (s *Store) release(n int64) {
	if s.opts.Capacity > 0 {
		s.usedBytes.Add(-n)
	}
}

// writeError wraps err in ErrFull if the disk is full, and in ErrStorage otherwise. It returns nil for nil.
func writeError(err error) error {
	if errors.Is(err, syscall.ENOSPC) {
		return fmt.Errorf("%w: the disk is full", ErrFull)
	}
	if err != nil {
		return storageError(err)
	}
	return nil
}

// Content opens the draft for reading. Close the reader before committing or dropping the draft.
func (d *Draft) Content() (io.ReadCloser, error) {
	f, err := d.s.opts.FS.Open(d.path)
	if err != nil {
		return nil, storageError(err)
	}
	return f, nil
}

// Drop deletes the draft. It does nothing after Commit.
func (d *Draft) Drop() {
	if d.path != "" {
		d.s.release(d.Size)
		_ = d.s.opts.FS.Remove(d.path) // Open removes leftover files
		d.path = ""
	}
}

// Commit durably stores the draft as a document. It sets the size and hash from the draft. On failure the draft is
// dropped.
func (d *Draft) Commit(meta Document) (*Document, error) {
	defer d.Drop()
	meta.Size, meta.Hash = d.Size, d.Hash
	text, err := json.Marshal(&meta)
	if err != nil {
		return nil, storageError(err)
	}
	tempPath := d.path + metadataSuffix + draftSuffix
	if err := d.s.write(tempPath, text); err != nil {
		_ = d.s.opts.FS.Remove(tempPath)
		return nil, err
	}
	if err := d.moveIntoPlace(tempPath, &meta); err != nil {
		_ = d.s.opts.FS.Remove(tempPath)
		return nil, err
	}
	return &meta, nil
}

func (s *Store) write(path string, text []byte) error {
	f, err := s.opts.FS.Create(path, vfs.WriteCategoryUnspecified)
	if err != nil {
		return writeError(err)
	}
	_, err = f.Write(text)
	if err == nil {
		err = f.Sync()
	}
	return writeError(errors.Join(err, f.Close()))
}

// moveIntoPlace renames the content and metadata files. It returns ErrExists if the id is in use.
func (d *Draft) moveIntoPlace(tempPath string, meta *Document) error {
	s, name := d.s, NameOf(meta.ID)
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.expired(meta.ExpiresAt) {
		return ErrExpired
	}
	switch other, err := s.readMetadata(name); {
	case errors.Is(err, ErrNotFound):
	case err != nil:
		return err
	case !s.expired(other.ExpiresAt):
		return ErrExists
	default:
		if err := s.remove(name); err != nil {
			return err
		}
	}
	if err := s.opts.FS.Rename(d.path, s.path(name)); err != nil {
		return storageError(err)
	}
	d.path = s.path(name) // so that Drop removes it if a later step fails
	if err := s.opts.FS.Rename(tempPath, s.path(name+metadataSuffix)); err != nil {
		return storageError(err)
	}
	d.path = ""
	if meta.ExpiresAt != 0 {
		s.expires[name] = meta.ExpiresAt
	}
	if err := s.syncDir(s.opts.Dir); err != nil {
		return errors.Join(writeError(err), s.remove(name))
	}
	return nil
}
