package main

import (
	"os"
	"path/filepath"
	"testing"
)

func TestPrepareOutputDirKeepsUnrelatedFiles(t *testing.T) {
	out := t.TempDir()
	for _, name := range []string{"diary.txt", "SHA256SUMS", "tutti_v0.1.0_linux_amd64/tutti",
		"tutti_v0.1.0_linux_amd64.tar.gz"} {
		if err := os.MkdirAll(filepath.Dir(filepath.Join(out, name)), 0o700); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(filepath.Join(out, name), nil, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	if err := prepareOutputDir(out); err != nil {
		t.Fatal(err)
	}
	if left, err := os.ReadDir(out); err != nil || len(left) != 1 || left[0].Name() != "diary.txt" {
		t.Errorf("%v, %v, want the diary and nothing else", left, err)
	}
}
