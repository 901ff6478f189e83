package release

import (
	"archive/tar"
	"archive/zip"
	"bytes"
	"compress/gzip"
	"errors"
	"io/fs"
	"path"
	"slices"
	"strings"
	"time"
)

// A File is what an archive or a package has inside. A folder has a name that ends with a slash.
type File struct {
	Name  string // with slashes, without one in front
	Mode  fs.FileMode
	Data  []byte
	Owner int // number of user and group; 0 is root
}

// below puts files into a folder.
func below(folder string, files []File) []File {
	out := slices.Clone(files)
	for i := range out {
		out[i].Name = path.Join(folder, out[i].Name)
	}
	return out
}

// withFolders adds the folders that the files lie in, each before what it holds: package managers want to see them.
func withFolders(files []File) []File {
	files = slices.Clone(files)
	have := map[string]bool{}
	for _, f := range files {
		have[f.Name] = true
	}
	for _, f := range files {
		for dir := path.Dir(strings.TrimSuffix(f.Name, "/")); dir != "."; dir = path.Dir(dir) {
			if !have[dir+"/"] {
				have[dir+"/"] = true
				files = append(files, File{Name: dir + "/", Mode: 0o755})
			}
		}
	}
	return sorted(files)
}

func sorted(files []File) []File {
	slices.SortFunc(files, func(a, b File) int { return strings.Compare(a.Name, b.Name) })
	return files
}

// Tar packs files, all of the same time. The prefix stands before each name.
func Tar(at time.Time, prefix string, files []File) ([]byte, error) {
	var out bytes.Buffer
	w := tar.NewWriter(&out)
	for _, f := range files {
		h := &tar.Header{Typeflag: tar.TypeReg, Name: prefix + f.Name, Mode: int64(f.Mode), Size: int64(len(f.Data)), ModTime: at, Uid: f.Owner, Gid: f.Owner, Format: tar.FormatUSTAR}
		if strings.HasSuffix(f.Name, "/") {
			h.Typeflag = tar.TypeDir
		}
		if err := w.WriteHeader(h); err != nil {
			return nil, err
		}
		if _, err := w.Write(f.Data); err != nil {
			return nil, err
		}
	}
	err := w.Close()
	return out.Bytes(), err
}

// Gzip compresses, without a time or a name in its head.
func Gzip(data []byte) ([]byte, error) {
	var out bytes.Buffer
	w := gzip.NewWriter(&out)
	_, err := w.Write(data)
	err = errors.Join(err, w.Close())
	return out.Bytes(), err
}

// TarGz packs files below one folder.
func TarGz(at time.Time, folder string, files []File) ([]byte, error) {
	packed, err := Tar(at, folder+"/", files)
	if err != nil {
		return nil, err
	}
	return Gzip(packed)
}

// Zip packs files below one folder.
func Zip(at time.Time, folder string, files []File) ([]byte, error) {
	var out bytes.Buffer
	w := zip.NewWriter(&out)
	for _, f := range files {
		h := &zip.FileHeader{Name: folder + "/" + f.Name, Method: zip.Deflate, Modified: at}
		h.SetMode(f.Mode)
		into, err := w.CreateHeader(h)
		if err != nil {
			return nil, err
		}
		if _, err := into.Write(f.Data); err != nil {
			return nil, err
		}
	}
	err := w.Close()
	return out.Bytes(), err
}
