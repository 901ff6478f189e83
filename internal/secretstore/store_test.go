package secretstore

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

func write(t *testing.T, path, text string) {
	t.Helper()
	if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o700), os.WriteFile(path, []byte(text), 0o600)); err != nil {
		t.Fatal(err)
	}
}

func TestFileAndEnvironment(t *testing.T) {
	file := filepath.Join(t.TempDir(), "secrets")
	write(t, file, "# keys\n\nSHOP = a=b \nBANK=2\n")
	environ := []string{"SECRET_BANK=1", "SECRET_MAIL=x=y", "SECRET_=none", "PATH=/bin"}
	store := Chain{nil, File(file), FromEnvironment(environ, "SECRET_"), FromEnvironment(environ, "")}
	if names, err := store.Names(t.Context()); !slices.Equal(names, []string{"BANK", "MAIL", "SHOP"}) {
		t.Errorf("names: %v, %v", names, err)
	}
	for name, want := range map[string]string{"BANK": "2", "MAIL": "x=y", "SHOP": "a=b"} {
		if got, err := store.Lookup(t.Context(), name); got != want {
			t.Errorf("%s: %q, %v", name, got, err)
		}
	}
	write(t, file, "BANK=2\nhunter2\n")
	if _, err := store.Lookup(t.Context(), "BANK"); err == nil ||
		!strings.Contains(err.Error(), ":2: expected a line NAME=value") || strings.Contains(err.Error(), "hunter2") {
		t.Errorf("a line without a name: %v", err)
	}
}

func TestDirectory(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "secrets")
	for name, text := range map[string]string{
		"lines": " a\n\r\n", "empty": "", "binary": "\xff", "large": strings.Repeat("x", 1<<20+1),
		"tls.crt": "x", "../outside": "x", "sub/inner": "x",
	} {
		write(t, filepath.Join(dir, name), text)
	}
	if names, err := Directory(dir).Names(t.Context()); strings.Join(names, " ") != "binary empty large lines" {
		t.Errorf("names: %v, %v", names, err)
	}
	for name, want := range map[string]string{
		"lines": " a\n", "empty": "", "binary": "unreadable", "large": "unreadable", "sub": "unreadable",
		"none": "missing", "tls.crt": "missing", "../outside": "missing", "sub/inner": "missing",
	} {
		got, err := Directory(dir).Lookup(t.Context(), name)
		if errors.Is(err, ErrNotFound) {
			got = "missing"
		} else if err != nil {
			got = "unreadable"
		}
		if got != want {
			t.Errorf("%s: got %q (%v), want %q", name, got, err, want)
		}
	}
}
