package backup

import (
	"archive/tar"
	"bufio"
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path"
	"path/filepath"
	"strings"

	"github.com/tutti-io/tutti/internal/storage/disk"
)

// ErrUnusable is wrapped by the errors of Check and Unpack that are the archive's own fault.
var ErrUnusable = errors.New("the backup cannot be used")

// Content is what was found in a backup.
type Content struct {
	About       // zero in archives of versions before there were checksums
	Files int   // without those that only backups have
	Bytes int64 // of these files
	Sums  bool  // all files have checksums, and these are right
}

func unusable(format string, args ...any) error {
	return fmt.Errorf("%w: %w", ErrUnusable, fmt.Errorf(format, args...))
}

// Check reads a backup to its end and says whether it is whole. It may be compressed with gzip.
func Check(r io.Reader) (Content, error) {
	return read(r, func(string, io.Reader) error { return nil })
}

// Unpack writes a backup into a folder, which has to be empty, and makes it durable. After an error the folder holds what came before it.
func Unpack(r io.Reader, dir string) (Content, error) {
	root, err := os.OpenRoot(dir)
	if err != nil {
		return Content{}, err
	}
	defer root.Close()
	folders := map[string]bool{".": true}
	c, err := read(r, func(name string, content io.Reader) error {
		folder := path.Dir(name)
		if !folders[folder] {
			if err := root.MkdirAll(filepath.FromSlash(folder), 0o700); err != nil {
				return err
			}
			folders[folder] = true
		}
		return write(root, name, content)
	})
	if err == nil && c.Format == 0 { // whatever it is, its history takes another way than that of its original from here on
		err = write(root, AboutFile, strings.NewReader(""))
	}
	for folder := range folders {
		err = errors.Join(err, disk.SyncFolder(filepath.Join(dir, filepath.FromSlash(folder))))
	}
	return c, err
}

func write(root *os.Root, name string, content io.Reader) error {
	file, err := root.OpenFile(filepath.FromSlash(name), os.O_WRONLY|os.O_CREATE|os.O_TRUNC, 0o600)
	if err != nil {
		return err
	}
	_, err = io.Copy(file, content)
	return errors.Join(err, file.Sync(), file.Close())
}

// reader reads one backup.
type reader struct {
	Content
	from *ending
	put  func(name string, content io.Reader) error
	sums map[string][sha256.Size]byte // of what was read
	open map[string]bool              // what a data folder cannot do without, and was not met yet
}

// read hands the files of a backup to put, which need not read them, and returns when they are known to be what was written.
func read(from io.Reader, put func(name string, content io.Reader) error) (Content, error) {
	plain, err := decompress(from)
	if err != nil {
		return Content{}, err
	}
	r := &reader{from: &ending{Reader: plain}, put: put, sums: map[string][sha256.Size]byte{}, open: map[string]bool{"journal": true, "read.db": true}}
	err = r.all()
	if err == nil {
		if _, after := io.Copy(io.Discard, plain); after != nil { // there gzip has its own checksum
			err = unusable("its end is damaged: %w", after)
		}
	}
	return r.Content, err
}

// decompress looks at the first bytes, as a file's name need not say how it was packed.
func decompress(from io.Reader) (io.Reader, error) {
	buffered := bufio.NewReaderSize(from, 1<<16)
	first, _ := buffered.Peek(2)
	if !bytes.Equal(first, []byte{0x1f, 0x8b}) {
		return buffered, nil
	}
	plain, err := gzip.NewReader(buffered)
	if err != nil {
		return nil, unusable("it begins as a gzip file does, and is none: %w", err)
	}
	return plain, nil
}

// An ending knows whether a reader was read beyond its end. Whoever reads a whole tar archive stops before: at two empty blocks.
type ending struct {
	io.Reader
	over bool
}

func (e *ending) Read(p []byte) (int, error) {
	n, err := e.Reader.Read(p)
	e.over = e.over || n == 0 && errors.Is(err, io.EOF)
	return n, err
}

func (r *reader) all() error {
	archive := tar.NewReader(r.from)
	for {
		header, err := archive.Next()
		switch {
		case errors.Is(err, io.EOF) && !r.from.over && !r.Sums && r.Format == 0, errors.Is(err, io.EOF) && r.Sums:
			if len(r.open) > 0 {
				return unusable("it does not have a journal and a read.db side by side, as every data folder has")
			}
			return nil
		case errors.Is(err, io.EOF), errors.Is(err, io.ErrUnexpectedEOF):
			return unusable("it was cut short after %d files", r.Files)
		case errors.Is(err, tar.ErrHeader):
			return unusable("behind %d files it is no tar archive, or damaged there", r.Files)
		case err != nil:
			return fmt.Errorf("reading the backup: %w", err)
		}
		if err := r.entry(header, archive); err != nil {
			return err
		}
	}
}

func (r *reader) entry(header *tar.Header, content io.Reader) error {
	name := path.Clean(header.Name)
	if !filepath.IsLocal(filepath.FromSlash(name)) || strings.ContainsAny(name, "\\\x00\n") {
		return unusable("it has a file that would lie outside of the data folder: %q", header.Name)
	}
	if header.Typeflag == tar.TypeDir {
		return nil
	}
	if header.Typeflag != tar.TypeReg {
		return unusable("%q is neither a file nor a folder", header.Name)
	}
	if _, twice := r.sums[name]; twice || r.Sums {
		return unusable("%q comes twice, or behind the end", header.Name)
	}
	if name == SumsFile {
		return r.compare(content)
	}
	first, _, _ := strings.Cut(name, "/")
	delete(r.open, first)
	sum := sha256.New()
	content = io.TeeReader(content, sum)
	if name == AboutFile {
		text, err := io.ReadAll(io.LimitReader(content, 1<<16))
		if err != nil {
			return cut(name, err)
		}
		if len(text) > 0 {
			if err := json.Unmarshal(text, &r.About); err != nil {
				return unusable("what it says of itself cannot be read: %w", err)
			}
			if r.Format > format {
				return unusable("it has format %d, of a newer program, and this one reads formats up to %d: restore it with version %s", r.Format, format, r.Version)
			}
		}
		content = io.MultiReader(bytes.NewReader(text), content)
	} else {
		r.Files++
		r.Bytes += header.Size
	}
	if err := r.put(name, content); err != nil {
		return cut(name, err)
	}
	if _, err := io.Copy(io.Discard, content); err != nil { // what put has left
		return cut(name, err)
	}
	r.sums[name] = [sha256.Size]byte(sum.Sum(nil))
	return nil
}

func cut(name string, err error) error {
	if errors.Is(err, io.ErrUnexpectedEOF) {
		return unusable("it was cut short in the midst of %s", name)
	}
	return fmt.Errorf("unpacking %s: %w", name, err)
}

// compare holds what was read against the checksums.
func (r *reader) compare(list io.Reader) error {
	lines := bufio.NewScanner(list)
	for lines.Scan() {
		text, name, _ := strings.Cut(lines.Text(), "  ")
		want, err := hex.DecodeString(text)
		found, known := r.sums[name]
		switch {
		case err != nil || len(want) != len(found):
			return unusable("its list of checksums is damaged")
		case !known:
			return unusable("%s is missing", name)
		case !bytes.Equal(want, found[:]):
			return unusable("%s is not what was written: its checksum is another", name)
		}
		delete(r.sums, name)
	}
	if err := lines.Err(); err != nil {
		return cut(SumsFile, err)
	}
	if len(r.sums) > 0 {
		return unusable("%d of its files have no checksum", len(r.sums))
	}
	r.Sums = true
	return nil
}
