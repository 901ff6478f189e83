package backup

import (
	"archive/tar"
	"bytes"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"io"
	"io/fs"
	"time"
)

const (
	// ManifestFile is the first file of a backup. In a data directory it marks data that was restored and has not been
	// opened yet.
	ManifestFile = "restored"
	// SumsFile is the last file of a backup. It lists the checksums.
	SumsFile = "SHA256SUMS"
)

// format is the archive format version. Increment it if older versions would misread an archive.
const format = 1

// Manifest describes a backup. It is stored as JSON, so fields must not be renamed or removed.
type Manifest struct {
	Format     int       `json:"format"`
	TakenAt    time.Time `json:"takenAt"`
	Version    string    `json:"version,omitzero"` // Tutti version
	Partitions int32     `json:"partitions"`
}

// Write archives the files of a data directory to w.
func Write(w io.Writer, manifest Manifest, files fs.FS) error {
	manifest.Format, manifest.TakenAt = format, manifest.TakenAt.UTC().Truncate(time.Millisecond)
	text, err := json.Marshal(manifest)
	if err != nil {
		return err
	}
	a := archive{Writer: tar.NewWriter(w), at: manifest.TakenAt}
	if err := a.add(ManifestFile, append(text, '\n')); err != nil {
		return err
	}
	err = fs.WalkDir(files, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || name == "." {
			return err
		}
		return a.copy(files, name, entry)
	})
	if err == nil {
		err = a.add(SumsFile, a.sums.Bytes())
	}
	if err != nil {
		return err
	}
	return a.Close()
}

type archive struct {
	*tar.Writer
	at   time.Time
	sums bytes.Buffer
}

func (a *archive) add(name string, content []byte) error {
	header := &tar.Header{
		Typeflag: tar.TypeReg,
		Name:     name,
		Size:     int64(len(content)),
		Mode:     0o600,
		ModTime:  a.at.Truncate(time.Second),
	}
	if err := a.WriteHeader(header); err != nil {
		return err
	}
	fmt.Fprintf(&a.sums, "%x  %s\n", sha256.Sum256(content), name)
	_, err := a.Write(content)
	return err
}

// copy adds a directory or file. Times are truncated to seconds, because tar warns about times that were rounded into
// the future.
func (a *archive) copy(files fs.FS, name string, entry fs.DirEntry) error {
	info, err := entry.Info()
	if err != nil {
		return err
	}
	header, err := tar.FileInfoHeader(info, "")
	if err != nil {
		return err
	}
	header.Name, header.ModTime = name, info.ModTime().Truncate(time.Second)
	header.Uname, header.Gname = "", "" // files belong to the user who extracts them
	if entry.IsDir() {
		header.Name += "/"
		return a.WriteHeader(header)
	}
	if err := a.WriteHeader(header); err != nil {
		return err
	}
	file, err := files.Open(name)
	if err != nil {
		return err
	}
	defer file.Close()
	sum := sha256.New()
	if _, err = io.Copy(io.MultiWriter(a, sum), file); err == nil {
		fmt.Fprintf(&a.sums, "%x  %s\n", sum.Sum(nil), name)
	}
	return err
}
