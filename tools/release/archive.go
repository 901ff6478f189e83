package release

import (
	"archive/tar"
	"archive/zip"
	"bytes"
	"compress/gzip"
	"errors"
	"io/fs"
	"os"
	"path"
	"slices"
	"strings"
	"time"
)

// A File is an entry of an archive or package. The name of a directory ends with a slash.
type File struct {
	Name  string // relative, slash-separated
	Mode  fs.FileMode
	Data  []byte
	Owner int // numeric user and group id; 0 is root
}

// inDir returns copies of files with dir prepended to their names.
func inDir(dir string, files []File) []File {
	out := slices.Clone(files)
	for i := range out {
		out[i].Name = path.Join(dir, out[i].Name)
	}
	return out
}

// withParentDirs returns files, sorted by name, with an entry added for each missing parent directory.
func withParentDirs(files []File) []File {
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
	return sortByName(files)
}

func sortByName(files []File) []File {
	slices.SortFunc(files, func(a, b File) int { return strings.Compare(a.Name, b.Name) })
	return files
}

// Tar returns a tar archive of files, with prefix prepended to every name.
func Tar(modTime time.Time, prefix string, files []File) ([]byte, error) {
	var out bytes.Buffer
	w := tar.NewWriter(&out)
	for _, f := range files {
		h := &tar.Header{
			Typeflag: tar.TypeReg,
			Name:     prefix + f.Name,
			Mode:     int64(f.Mode),
			Size:     int64(len(f.Data)),
			ModTime:  modTime,
			Uid:      f.Owner,
			Gid:      f.Owner,
			Format:   tar.FormatUSTAR,
		}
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

// Gzip compresses data. The header has no timestamp or file name.
func Gzip(data []byte) ([]byte, error) {
	var out bytes.Buffer
	w := gzip.NewWriter(&out)
	_, err := w.Write(data)
	err = errors.Join(err, w.Close())
	return out.Bytes(), err
}

// TarGz returns a gzipped tar archive with files in the top-level directory dir.
func TarGz(modTime time.Time, dir string, files []File) ([]byte, error) {
	packed, err := Tar(modTime, dir+"/", files)
	if err != nil {
		return nil, err
	}
	return Gzip(packed)
}

// Zip returns a zip archive with files in the top-level directory dir.
func Zip(modTime time.Time, dir string, files []File) ([]byte, error) {
	var out bytes.Buffer
	w := zip.NewWriter(&out)
	for _, f := range files {
		h := &zip.FileHeader{Name: dir + "/" + f.Name, Method: zip.Deflate, Modified: modTime}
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

// readTree returns the regular files below dir in lexical order, with relative names and mode 0644.
func readTree(dir string) (files []File, err error) {
	tree := os.DirFS(dir)
	err = fs.WalkDir(tree, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		data, err := fs.ReadFile(tree, name)
		files = append(files, File{Name: name, Mode: 0o644, Data: data})
		return err
	})
	return files, err
}
