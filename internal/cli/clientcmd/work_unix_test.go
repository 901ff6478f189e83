//go:build unix

package clientcmd

import (
	"encoding/json"
	"io"
	"strings"
	"syscall"
	"testing"

	"github.com/tutti-io/tutti/client"
)

func runJobCommand(t *testing.T, command string) (string, error) {
	t.Helper()
	s := &session{errOut: io.Discard}
	result, err := s.commandHandler([]string{"sh", "-c", command})(t.Context(), &client.Job{})
	return result.String(), err
}

func TestJobCommandHasOwnProcessGroup(t *testing.T) {
	// In a shared process group, this signal would also kill the test.
	result, err := runJobCommand(t, `trap "" INT; kill -INT 0; echo '{"done": true}'`)
	if err != nil || !strings.Contains(result, "done") {
		t.Errorf("%s, %v", result, err)
	}
}

func TestJobCompletesWhileChildHoldsOutputOpen(t *testing.T) {
	result, err := runJobCommand(t, `tail -f /dev/null & echo "{\"pid\": $!}"`)
	var left struct{ Pid int }
	if err != nil || json.Unmarshal([]byte(result), &left) != nil || left.Pid == 0 {
		t.Fatalf("%s, %v", result, err)
	}
	if err := syscall.Kill(left.Pid, syscall.SIGKILL); err != nil {
		t.Error(err)
	}
}

func TestJobCommandOutputIsLimited(t *testing.T) {
	if _, err := runJobCommand(t, "head -c 5000000 /dev/zero"); err == nil || !strings.Contains(err.Error(), "at most") {
		t.Errorf("got %v, want an output limit error", err)
	}
}
