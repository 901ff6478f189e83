// Command pack writes the console's built files to the reproducible zip that the server embeds: pack DIR ZIP. With
// -check it only verifies that the zip matches the directory.
package main

import (
	"archive/zip"
	"bytes"
	"compress/flate"
	"errors"
	"flag"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
)

func main() {
	check := flag.Bool("check", false, "compare instead of writing")
	flag.Parse()
	if err := run(flag.Args(), *check); err != nil {
		fmt.Fprintln(os.Stderr, "pack:", err)
		os.Exit(1)
	}
}

func run(args []string, check bool) error {
	if len(args) != 2 {
		return errors.New("expected a directory and a zip")
	}
	made, err := pack(os.DirFS(args[0]))
	if err != nil {
		return err
	}
	if !check {
		return os.WriteFile(args[1], made, 0o644)
	}
	committed, err := os.ReadFile(args[1])
	if err != nil {
		return err
	}
	return compare(committed, made)
}

// pack zips a directory without timestamps or owners, so that the result is reproducible.
func pack(dir fs.FS) ([]byte, error) {
	var archive bytes.Buffer
	w := zip.NewWriter(&archive)
	w.RegisterCompressor(zip.Deflate, func(out io.Writer) (io.WriteCloser, error) {
		return flate.NewWriter(out, flate.BestCompression)
	})
	err := fs.WalkDir(dir, ".", func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		text, err := fs.ReadFile(dir, path)
		if err != nil {
			return err
		}
		out, err := w.CreateHeader(&zip.FileHeader{Name: filepath.ToSlash(path), Method: zip.Deflate})
		if err != nil {
			return err
		}
		_, err = out.Write(text)
		return err
	})
	err = errors.Join(err, w.Close())
	return archive.Bytes(), err
}

// compare compares the contents of two archives, because compressed bytes can differ between Go versions.
func compare(committed, made []byte) error {
	old, err := checksums(committed)
	if err != nil {
		return err
	}
	now, err := checksums(made)
	if err != nil {
		return err
	}
	var differences []error
	for name, sum := range now {
		if old[name] != sum {
			differences = append(differences, fmt.Errorf("%s differs from the build output", name))
		}
		delete(old, name)
	}
	for name := range old {
		differences = append(differences, fmt.Errorf("%s is no longer built", name))
	}
	if len(differences) > 0 {
		return fmt.Errorf("the committed console is stale, run make console:\n%w", errors.Join(differences...))
	}
	return nil
}

func checksums(archive []byte) (map[string]string, error) {
	r, err := zip.NewReader(bytes.NewReader(archive), int64(len(archive)))
	if err != nil {
		return nil, err
	}
	found := map[string]string{}
	for _, entry := range r.File {
		found[entry.Name] = fmt.Sprintf("%08x %d", entry.CRC32, entry.UncompressedSize64)
	}
	return found, nil
}
