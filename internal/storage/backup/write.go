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
	// AboutFile is the first file of a backup. Where it lies in a data folder, the folder was restored and has not been opened since.
	AboutFile = "restored"
	// SumsFile is the last file of a backup.
	SumsFile = "SHA256SUMS"
)

// format is the form of an archive. It rises when an older program would misread it.
const format = 1

// About is what a backup says of itself. Fields are only ever added.
type About struct {
	Format     int       `json:"format"`
	TakenAt    time.Time `json:"takenAt"`
	Version    string    `json:"version,omitzero"` // of the program
	Partitions int32     `json:"partitions"`
}

// Write writes the files of a data folder as a backup.
func Write(w io.Writer, about About, files fs.FS) error {
	about.Format, about.TakenAt = format, about.TakenAt.UTC().Truncate(time.Millisecond)
	text, err := json.Marshal(about)
	if err != nil {
		return err
	}
	a := archive{Writer: tar.NewWriter(w), at: about.TakenAt}
	if err := a.add(AboutFile, append(text, '\n')); err != nil {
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
	header := &tar.Header{Typeflag: tar.TypeReg, Name: name, Size: int64(len(content)), Mode: 0o600, ModTime: a.at.Truncate(time.Second)}
	if err := a.WriteHeader(header); err != nil {
		return err
	}
	fmt.Fprintf(&a.sums, "%x  %s\n", sha256.Sum256(content), name)
	_, err := a.Write(content)
	return err
}

// copy adds a folder or a file. Times are rounded down to a second, which is all that an archive has: rounded to the nearest they may lie
// ahead, of which tar warns.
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
	header.Uname, header.Gname = "", "" // whoever unpacks it owns it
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
