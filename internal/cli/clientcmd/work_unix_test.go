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

// does runs a command of the shell for a job.
func does(t *testing.T, command string) (string, error) {
	t.Helper()
	s := &session{aside: io.Discard}
	result, err := s.running([]string{"sh", "-c", command})(t.Context(), &client.Job{})
	return result.String(), err
}

// TestACommandFinishesItsJob although somebody at the terminal ends the worker: the signal that all of a group get does not reach both.
func TestACommandFinishesItsJob(t *testing.T) {
	result, err := does(t, `trap "" INT; kill -INT 0; echo '{"done": true}'`) // would end this test, too, if they were one group
	if err != nil || !strings.Contains(result, "done") {
		t.Errorf("%s, %v", result, err)
	}
}

// TestACommandLeavesSomebodyBehind who could print for ever, which is no reason to wait for ever.
func TestACommandLeavesSomebodyBehind(t *testing.T) {
	result, err := does(t, `tail -f /dev/null & echo "{\"pid\": $!}"`)
	var left struct{ Pid int }
	if err != nil || json.Unmarshal([]byte(result), &left) != nil || left.Pid == 0 {
		t.Fatalf("%s, %v", result, err)
	}
	if err := syscall.Kill(left.Pid, syscall.SIGKILL); err != nil {
		t.Error(err)
	}
}
