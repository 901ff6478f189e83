package secretstore

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"unicode/utf8"

	"github.com/tutti-io/tutti/internal/secret"
)

// maxFileBytes matches the size limit of a Kubernetes secret.
const maxFileBytes = 1 << 20

// Directory is the path of a directory with one file per secret. It follows symbolic links, which Kubernetes uses for
// mounted secrets.
type Directory string

// Lookup implements Store. It removes one trailing line break.
func (d Directory) Lookup(_ context.Context, name string) (string, error) {
	if !secret.IsValidName(name) { // this also keeps the path inside the directory
		return "", ErrNotFound
	}
	text, err := readText(filepath.Join(string(d), name))
	if errors.Is(err, fs.ErrNotExist) {
		if _, err := os.Stat(string(d)); err != nil {
			return "", err
		}
		return "", ErrNotFound
	}
	if line, ok := strings.CutSuffix(text, "\n"); ok {
		text = strings.TrimSuffix(line, "\r")
	}
	return text, err
}

// Names implements Store.
func (d Directory) Names(context.Context) (names []string, err error) {
	entries, err := os.ReadDir(string(d))
	for _, e := range entries {
		info, err := os.Stat(filepath.Join(string(d), e.Name()))
		if err == nil && info.Mode().IsRegular() && secret.IsValidName(e.Name()) {
			names = append(names, e.Name())
		}
	}
	return names, err
}

// File is the path of a file with NAME=value lines, blank lines and comments that start with #.
type File string

// Lookup implements Store.
func (f File) Lookup(ctx context.Context, name string) (string, error) {
	all, err := f.read()
	if err != nil {
		return "", err
	}
	return all.Lookup(ctx, name)
}

// Names implements Store.
func (f File) Names(ctx context.Context) ([]string, error) {
	all, err := f.read()
	if err != nil {
		return nil, err
	}
	return all.Names(ctx)
}

func (f File) read() (Map, error) {
	text, err := readText(string(f))
	if err != nil {
		return nil, fmt.Errorf("expected a file with the secrets of connectors: %w", err)
	}
	all := Map{}
	for i, line := range strings.Split(text, "\n") {
		if line = strings.TrimSpace(line); line == "" || strings.HasPrefix(line, "#") {
			continue
		}
		name, value, ok := strings.Cut(line, "=")
		if name = strings.TrimSpace(name); !ok || name == "" {
			return nil, fmt.Errorf("%s:%d: expected a line NAME=value", f, i+1) // the line may be a secret
		}
		all[name] = strings.TrimSpace(value)
	}
	return all, nil
}

func readText(path string) (string, error) {
	if info, err := os.Stat(path); err == nil && !info.Mode().IsRegular() { // opening a pipe would block
		return "", fmt.Errorf("%s is not a regular file", path)
	}
	f, err := os.Open(path)
	if err != nil {
		return "", err
	}
	defer f.Close()
	data, err := io.ReadAll(io.LimitReader(f, maxFileBytes+1))
	switch {
	case err != nil:
		return "", err
	case len(data) > maxFileBytes:
		return "", fmt.Errorf("%s is larger than %d bytes", path, maxFileBytes)
	case !utf8.Valid(data):
		return "", fmt.Errorf("%s is not UTF-8 text: encode binary secrets in base64", path)
	}
	return string(data), nil
}
