//go:build integration

package export

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"testing"
	"time"
)

const waitTimeout = 3 * time.Minute

func check(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func waitFor(t testing.TB, what string, condition func() bool) {
	t.Helper()
	for deadline := time.Now().Add(waitTimeout); !condition(); <-time.After(20 * time.Millisecond) {
		if time.Now().After(deadline) {
			t.Fatalf("timed out waiting for %s", what)
		}
	}
}

func writeFile(t testing.TB, text string) string {
	path := filepath.Join(t.TempDir(), "file")
	check(t, os.WriteFile(path, []byte(text), 0o600))
	return path
}

// process is a child process whose output goes to a file.
type process struct {
	cmd     *exec.Cmd
	logFile string
	exited  chan struct{}
}

// startProcess waits until the output matches ready, and returns the submatches. They are nil if the process exited.
func startProcess(t testing.TB, ready string, command ...string) (p *process, match []string) {
	t.Helper()
	p = &process{exec.Command(command[0], command[1:]...), filepath.Join(t.TempDir(), "log"), make(chan struct{})}
	log, err := os.Create(p.logFile)
	check(t, err)
	defer log.Close()
	p.cmd.Stdout, p.cmd.Stderr = log, log
	check(t, p.cmd.Start())
	go func() { _ = p.cmd.Wait(); close(p.exited) }()
	t.Cleanup(func() {
		if p.kill(); t.Failed() {
			text := p.output()
			t.Logf("output of %s:\n%s", command[0], text[max(0, len(text)-3000):])
		}
	})
	pattern := regexp.MustCompile(ready)
	waitFor(t, command[0]+" to start", func() bool {
		select {
		case <-p.exited:
			return true
		default:
			match = pattern.FindStringSubmatch(p.output())
			return match != nil
		}
	})
	return p, match
}

func (p *process) output() string {
	text, _ := os.ReadFile(p.logFile)
	return string(text)
}

// kill sends SIGKILL and waits for the process to exit.
func (p *process) kill() {
	_ = p.cmd.Process.Kill()
	<-p.exited
}
