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
	"slices"
	"strings"

	"github.com/tutti-io/tutti/internal/storage/disk"
)

// ErrInvalid is wrapped by errors from Check and Unpack that are caused by the archive's content.
var ErrInvalid = errors.New("invalid backup")

// StoreFiles lists the entries at the top level of a data directory that a restore takes from an archive. Any other
// entry could replace a file of the host, or change how the server or SQLite treats the data.
var StoreFiles = []string{"journal", "read.db", "read.db-wal", "read.db-shm", "documents", ManifestFile, SumsFile}

// Summary describes an archive that was read.
type Summary struct {
	Manifest       // zero for a plain tar archive
	Files    int   // excluding the manifest and the checksum file
	Bytes    int64 // total size of those files
	Verified bool  // the archive has checksums, and they match
}

func invalidf(format string, args ...any) error {
	return fmt.Errorf("%w: %w", ErrInvalid, fmt.Errorf(format, args...))
}

// Check reads and verifies a backup, which may be gzip-compressed.
func Check(r io.Reader) (Summary, error) {
	return read(r, func(string, int64, io.Reader) error { return nil })
}

// Unpack extracts the StoreFiles of a backup into an empty directory and syncs it. It fails before the disk is nearly
// full, because a running server may use it. After an error the directory may hold partial data.
func Unpack(r io.Reader, dir string) (Summary, error) {
	root, err := os.OpenRoot(dir)
	if err != nil {
		return Summary{}, err
	}
	defer root.Close()
	subdirs := map[string]bool{".": true}
	c, err := read(r, func(name string, size int64, content io.Reader) error {
		if first, _, _ := strings.Cut(name, "/"); !slices.Contains(StoreFiles, first) {
			return nil
		}
		if spare := disk.Spare(dir); uint64(size) > spare {
			return fmt.Errorf("it needs %d MiB, but the disk has %d MiB to spare: free some space", size>>20+1, spare>>20)
		}
		subdir := path.Dir(name)
		if !subdirs[subdir] {
			if err := root.MkdirAll(filepath.FromSlash(subdir), 0o700); err != nil {
				return err
			}
			subdirs[subdir] = true
		}
		return writeFile(root, name, content)
	})
	if err == nil && c.Format == 0 { // the next start needs the marker to assign a new cluster id
		err = writeFile(root, ManifestFile, strings.NewReader(""))
	}
	for subdir := range subdirs {
		err = errors.Join(err, disk.SyncDir(filepath.Join(dir, filepath.FromSlash(subdir))))
	}
	return c, err
}

func writeFile(root *os.Root, name string, content io.Reader) error {
	file, err := root.OpenFile(filepath.FromSlash(name), os.O_WRONLY|os.O_CREATE|os.O_TRUNC, 0o600)
	if err != nil {
		return err
	}
	_, err = io.Copy(file, content)
	return errors.Join(err, file.Sync(), file.Close())
}

// reader holds the state of one pass over an archive.
type reader struct {
	Summary
	from    *eofReader
	put     func(name string, size int64, content io.Reader) error
	sums    map[string][sha256.Size]byte // computed checksums, by file name
	missing map[string]bool              // required top-level entries not seen yet
}

// read calls put for each file of a backup and then verifies the checksums. put need not consume the content.
func read(from io.Reader, put func(name string, size int64, content io.Reader) error) (Summary, error) {
	plain, err := decompress(from)
	if err != nil {
		return Summary{}, err
	}
	r := &reader{
		from:    &eofReader{Reader: plain},
		put:     put,
		sums:    map[string][sha256.Size]byte{},
		missing: map[string]bool{"journal": true, "read.db": true},
	}
	err = r.readAll()
	if err == nil {
		if _, after := io.Copy(io.Discard, plain); after != nil { // verifies the gzip trailer
			err = invalidf("the end of the archive is corrupt: %w", after)
		}
	}
	return r.Summary, err
}

// decompress detects gzip by its magic number and returns a reader of the uncompressed data.
func decompress(from io.Reader) (io.Reader, error) {
	buffered := bufio.NewReaderSize(from, 1<<16)
	first, _ := buffered.Peek(2)
	if !bytes.Equal(first, []byte{0x1f, 0x8b}) {
		return buffered, nil
	}
	plain, err := gzip.NewReader(buffered)
	if err != nil {
		return nil, invalidf("invalid gzip header: %w", err)
	}
	return plain, nil
}

// eofReader records whether a read reached EOF. That indicates truncation, because a tar reader stops at the end marker
// of a complete archive.
type eofReader struct {
	io.Reader
	reachedEOF bool
}

func (e *eofReader) Read(p []byte) (int, error) {
	n, err := e.Reader.Read(p)
	e.reachedEOF = e.reachedEOF || n == 0 && errors.Is(err, io.EOF)
	return n, err
}

func (r *reader) readAll() error {
	archive := tar.NewReader(r.from)
	for {
		header, err := archive.Next()
		switch {
		case errors.Is(err, io.EOF) && !r.from.reachedEOF && !r.Verified && r.Format == 0,
			errors.Is(err, io.EOF) && r.Verified:
			if len(r.missing) > 0 {
				return invalidf("expected journal and read.db at the top level of the archive")
			}
			return nil
		case errors.Is(err, io.EOF), errors.Is(err, io.ErrUnexpectedEOF):
			return invalidf("the archive is truncated after %d files", r.Files)
		case errors.Is(err, tar.ErrHeader):
			return invalidf("invalid tar header after %d files", r.Files)
		case err != nil:
			return fmt.Errorf("reading the backup: %w", err)
		}
		if err := r.readEntry(header, archive); err != nil {
			return err
		}
	}
}

func (r *reader) readEntry(header *tar.Header, content io.Reader) error {
	name := path.Clean(header.Name)
	if !filepath.IsLocal(filepath.FromSlash(name)) || strings.ContainsAny(name, "\\\x00\n") {
		return invalidf("path %q is outside the data directory", header.Name)
	}
	if header.Typeflag == tar.TypeDir {
		return nil
	}
	if header.Typeflag != tar.TypeReg {
		return invalidf("%q is neither a file nor a directory", header.Name)
	}
	if _, twice := r.sums[name]; twice || r.Verified {
		return invalidf("%q appears twice or after the checksum file", header.Name)
	}
	if name == SumsFile {
		return r.verifyChecksums(content)
	}
	first, _, _ := strings.Cut(name, "/")
	delete(r.missing, first)
	sum := sha256.New()
	content = io.TeeReader(content, sum)
	if name == ManifestFile {
		text, err := io.ReadAll(io.LimitReader(content, 1<<16))
		if err != nil {
			return fileError(name, err)
		}
		if len(text) > 0 {
			if err := json.Unmarshal(text, &r.Manifest); err != nil {
				return invalidf("cannot parse the manifest: %w", err)
			}
			if r.Format > format {
				return invalidf("the archive has format %d, but this version reads formats up to %d: restore it with version %s",
					r.Format, format, r.Version)
			}
		}
		content = io.MultiReader(bytes.NewReader(text), content)
	} else {
		r.Files++
		r.Bytes += header.Size
	}
	if err := r.put(name, header.Size, content); err != nil {
		return fileError(name, err)
	}
	if _, err := io.Copy(io.Discard, content); err != nil { // hash the bytes that put did not read
		return fileError(name, err)
	}
	r.sums[name] = [sha256.Size]byte(sum.Sum(nil))
	return nil
}

// fileError adds the name of an archive entry to err. An unexpected EOF becomes ErrInvalid.
func fileError(name string, err error) error {
	if errors.Is(err, io.ErrUnexpectedEOF) {
		return invalidf("the archive is truncated inside %s", name)
	}
	return fmt.Errorf("unpacking %s: %w", name, err)
}

// verifyChecksums compares the computed checksums with the archive's list.
func (r *reader) verifyChecksums(list io.Reader) error {
	lines := bufio.NewScanner(list)
	for lines.Scan() {
		text, name, _ := strings.Cut(lines.Text(), "  ")
		want, err := hex.DecodeString(text)
		found, known := r.sums[name]
		switch {
		case err != nil || len(want) != len(found):
			return invalidf("the checksum file is corrupt")
		case !known:
			return invalidf("%s is missing", name)
		case !bytes.Equal(want, found[:]):
			return invalidf("checksum mismatch in %s", name)
		}
		delete(r.sums, name)
	}
	if err := lines.Err(); err != nil {
		return fileError(SumsFile, err)
	}
	if len(r.sums) > 0 {
		return invalidf("%d files have no checksum", len(r.sums))
	}
	r.Verified = true
	return nil
}
