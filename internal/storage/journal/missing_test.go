package journal

import (
	"bytes"
	"log/slog"
	"os"
	"os/exec"
	"testing"

	"github.com/tutti-io/tutti/internal/engine/state"
)

// The test runs itself as a subprocess, which must exit with an error message and no stack trace.
func TestRemovedDirectoryExitsProcess(t *testing.T) {
	const name = "TUTTI_TEST_GONE"
	if dir := os.Getenv(name); dir != "" {
		j, err := Open(Options{Dir: dir, Logger: slog.New(slog.NewTextHandler(os.Stderr, nil))})
		if err == nil {
			err = os.RemoveAll(dir)
		}
		if err != nil {
			t.Fatal(err)
		}
		for p := range int64(100) { // enough to force a flush
			commit(t, j, 1, p+1, func(tx *state.Tx) {
				tx.PutVariable(7, "x", &state.Variable{Key: p, Value: make([]byte, 1<<20)})
			})
		}
		return
	}
	again := exec.Command(os.Args[0], "-test.run=^TestRemovedDirectoryExitsProcess$")
	again.Env = append(os.Environ(), name+"="+t.TempDir())
	output, err := again.CombinedOutput()
	if again.ProcessState.ExitCode() != 1 || !bytes.Contains(output,
		[]byte("was removed while in use: put it back or restore a backup")) || bytes.Contains(output, []byte("goroutine")) {
		t.Errorf("the subprocess exited with %v and printed:\n%s", err, output)
	}
}
