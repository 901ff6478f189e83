package journal

import (
	"bytes"
	"log/slog"
	"os"
	"os/exec"
	"testing"

	"github.com/tutti-io/tutti/internal/engine/state"
)

// TestAFolderThatIsTakenAway ends the process, which this test therefore is twice: by itself, and as the one that loses its folder. What it leaves is a
// sentence instead of the addresses of its functions.
func TestAFolderThatIsTakenAway(t *testing.T) {
	const name = "TUTTI_TEST_GONE"
	if dir := os.Getenv(name); dir != "" {
		j, err := Open(Options{Dir: dir, Logger: slog.New(slog.NewTextHandler(os.Stderr, nil))})
		if err == nil {
			err = os.RemoveAll(dir)
		}
		if err != nil {
			t.Fatal(err)
		}
		for p := range int64(100) { // a write buffer is full long before the last
			commit(t, j, 1, p+1, func(tx *state.Tx) { tx.PutVariable(7, "x", &state.Variable{Key: p, Value: make([]byte, 1<<20)}) })
		}
		return
	}
	again := exec.Command(os.Args[0], "-test.run=^TestAFolderThatIsTakenAway$")
	again.Env = append(os.Environ(), name+"="+t.TempDir())
	said, err := again.CombinedOutput()
	if again.ProcessState.ExitCode() != 1 || !bytes.Contains(said, []byte("was taken away while it was in use: put it back or restore a backup")) || bytes.Contains(said, []byte("goroutine")) {
		t.Errorf("it ended with %v and said:\n%s", err, said)
	}
}
