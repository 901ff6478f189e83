package objectstore

import (
	"bytes"
	"io"
	"io/fs"
	"testing"
)

func testBackupFiles(t *testing.T, f *fixture) {
	s, ctx, content := backupStore{f.store}, t.Context(), []byte("archive")
	must(t, s.Write(ctx, "backup-1.tar", func(w io.Writer) error {
		_, err := w.Write(content)
		return err
	}))
	wantError(t, "an interrupted write", s.Write(ctx, "backup-1.tar", func(w io.Writer) error {
		_, _ = io.WriteString(w, "half")
		return io.ErrNoProgress
	}), io.ErrNoProgress)
	if files, err := s.List(ctx, "backup-"); len(files) != 1 || files["backup-1.tar"].Bytes != int64(len(content)) {
		t.Errorf("listed %v, %v", files, err)
	}
	r, err := s.Open(ctx, "backup-1.tar")
	must(t, err)
	defer r.Close()
	if got, err := io.ReadAll(r); !bytes.Equal(got, content) {
		t.Errorf("read %d of %d bytes: %v", len(got), len(content), err)
	}
	for range 2 {
		must(t, s.Delete(ctx, "backup-1.tar"))
	}
	_, err = s.Open(ctx, "backup-1.tar")
	wantError(t, "opening a deleted file", err, fs.ErrNotExist)
}
