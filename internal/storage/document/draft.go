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

// pieceSize is how much of a content is in memory at once.
const pieceSize = 128 << 10

// Draft is a content that was taken in and belongs to no document yet. Keep or Drop ends it.
type Draft struct {
	Size int64
	Hash string // as Document has it
	path string // empty: ended
	s    *Store
}

// Take writes a content to the disk. An error of the content's reader comes back as it is.
func (s *Store) Take(content io.Reader) (*Draft, error) {
	d := &Draft{s: s, path: s.path(strconv.FormatUint(s.drafts.Add(1), 10) + draftFile)}
	f, err := s.o.FS.Create(d.path, vfs.WriteCategoryUnspecified)
	if err != nil {
		return nil, unwritten(err)
	}
	err = d.fill(f, content)
	if err == nil {
		err = unwritten(f.Sync())
	}
	if closed := f.Close(); err == nil {
		err = unwritten(closed)
	}
	if err != nil {
		d.Drop()
		return nil, err
	}
	return d, nil
}

func (d *Draft) fill(f io.Writer, content io.Reader) error {
	sum, piece, out := sha256.New(), make([]byte, pieceSize), bufio.NewWriterSize(f, pieceSize)
	for {
		n, end := content.Read(piece)
		if err := d.s.claim(int64(n)); err != nil {
			return err
		}
		d.Size += int64(n)
		sum.Write(piece[:n])
		if _, err := out.Write(piece[:n]); err != nil {
			return unwritten(err)
		}
		if errors.Is(end, io.EOF) {
			d.Hash = hex.EncodeToString(sum.Sum(nil))
			return unwritten(out.Flush())
		}
		if end != nil {
			return end
		}
	}
}

// claim asks for space for more bytes.
func (s *Store) claim(n int64) error {
	if why := s.o.Full(); why != "" {
		return fmt.Errorf("%w: %s", ErrFull, why)
	}
	if s.o.Capacity > 0 && s.taken.Add(n) > s.o.Capacity {
		s.taken.Add(-n)
		return fmt.Errorf("%w: all together may have %d MiB in a cluster in memory", ErrFull, s.o.Capacity>>20)
	}
	return nil
}

func (s *Store) giveBack(n int64) {
	if s.o.Capacity > 0 {
		s.taken.Add(-n)
	}
}

// unwritten tells a full disk from one that fails.
func unwritten(err error) error {
	if errors.Is(err, syscall.ENOSPC) {
		return fmt.Errorf("%w: the disk is full", ErrFull)
	}
	if err != nil {
		return storage(err)
	}
	return nil
}

// Content reads the draft from its beginning. The draft has to stay until that is closed.
func (d *Draft) Content() (io.ReadCloser, error) {
	f, err := d.s.o.FS.Open(d.path)
	if err != nil {
		return nil, storage(err)
	}
	return f, nil
}

// Drop removes the draft, unless a document was made of it.
func (d *Draft) Drop() {
	if d.path != "" {
		d.s.giveBack(d.Size)
		_ = d.s.o.FS.Remove(d.path) // what stays is removed at the next opening
		d.path = ""
	}
}

// Keep makes a document of the draft. Size and hash are the draft's, whatever about says. The document is on disk when Keep returns; when it
// fails, the draft is dropped and there is no document.
func (d *Draft) Keep(about Document) (*Document, error) {
	defer d.Drop()
	about.Size, about.Hash = d.Size, d.Hash
	text, err := json.Marshal(&about)
	if err != nil {
		return nil, storage(err)
	}
	written := d.path + aboutFile + draftFile
	if err := d.s.write(written, text); err != nil {
		_ = d.s.o.FS.Remove(written)
		return nil, err
	}
	if err := d.place(written, &about); err != nil {
		_ = d.s.o.FS.Remove(written)
		return nil, err
	}
	return &about, nil
}

func (s *Store) write(path string, text []byte) error {
	f, err := s.o.FS.Create(path, vfs.WriteCategoryUnspecified)
	if err != nil {
		return unwritten(err)
	}
	_, err = f.Write(text)
	if err == nil {
		err = f.Sync()
	}
	return unwritten(errors.Join(err, f.Close()))
}

// place gives the files of a document their names, unless these are taken.
func (d *Draft) place(written string, about *Document) error {
	s, name := d.s, NameOf(about.ID)
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.expired(about.ExpiresAt) {
		return ErrExpired
	}
	switch other, err := s.about(name); {
	case errors.Is(err, ErrNotFound):
	case err != nil:
		return err
	case !s.expired(other.ExpiresAt):
		return ErrTaken
	default:
		if err := s.remove(name); err != nil {
			return err
		}
	}
	if err := s.o.FS.Rename(d.path, s.path(name)); err != nil {
		return storage(err)
	}
	d.path = s.path(name) // where Drop finds it, should the rest fail
	if err := s.o.FS.Rename(written, s.path(name+aboutFile)); err != nil {
		return storage(err)
	}
	d.path = ""
	if about.ExpiresAt != 0 {
		s.expires[name] = about.ExpiresAt
	}
	if err := s.sync(s.o.Dir); err != nil {
		return errors.Join(unwritten(err), s.remove(name))
	}
	return nil
}
