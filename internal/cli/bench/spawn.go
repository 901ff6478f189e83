package bench

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"syscall"
	"time"

	"github.com/tutti-io/tutti/internal/service"
)

// Spawned is a Tutti server that runs as a child process for a benchmark.
type Spawned struct {
	addresses
	PID         int
	StartupTime time.Duration // time to first response
	FileSystem  string

	cmd     *exec.Cmd
	tempDir string // temporary directory; empty for in-memory storage
	exited  chan error
}

// addresses is the part of the server's log entry "Ready." that says where it listens.
type addresses struct {
	URL  string `json:"api"`
	GRPC string `json:"grpc"`
}

// startTimeout bounds the wait for the first response.
const startTimeout = 30 * time.Second

// Spawn runs "binary serve" with a temporary data directory under parent, or in memory if parent is "memory". The
// caller must call Stop.
func Spawn(ctx context.Context, binary, parent string, partitions int, log io.Writer) (*Spawned, error) {
	s := &Spawned{exited: make(chan error, 1)}
	data := parent
	if parent != "memory" {
		dir, err := os.MkdirTemp(parent, "tutti-bench-")
		if err != nil {
			return nil, fmt.Errorf("creating the data directory: %w", err)
		}
		s.tempDir, data = dir, filepath.Join(dir, "data")
		s.FileSystem = fileSystemType(dir)
	}
	s.cmd = exec.Command(binary, "serve", "--data", data, "--listen", "127.0.0.1:0", "--management", "off",
		"--grpc", "127.0.0.1:0", "--log-format", "json", "--partitions", fmt.Sprint(partitions))
	stderr, err := s.cmd.StderrPipe()
	if err != nil {
		return nil, err
	}
	startedAt := time.Now()
	if err := s.cmd.Start(); err != nil {
		return nil, errors.Join(fmt.Errorf("starting %s: %w", binary, err), s.removeData())
	}
	s.PID = s.cmd.Process.Pid
	ready := make(chan addresses, 1)
	go func() {
		forwardLog(stderr, log, ready)
		s.exited <- s.cmd.Wait()
	}()
	if err := s.waitReady(ctx, ready); err != nil {
		return nil, errors.Join(err, s.Stop())
	}
	s.StartupTime = time.Since(startedAt)
	return s, nil
}

// forwardLog copies the server's log and sends the addresses from it on ready.
func forwardLog(stderr io.Reader, log io.Writer, ready chan<- addresses) {
	lines := bufio.NewScanner(stderr)
	lines.Buffer(nil, 1<<20)
	reported := false
	for lines.Scan() {
		var line addresses
		if !reported && json.Unmarshal(lines.Bytes(), &line) == nil && line.URL != "" {
			reported = true
			ready <- line
			continue
		}
		_, _ = fmt.Fprintf(log, "server: %s\n", lines.Bytes())
	}
	_, _ = io.Copy(io.Discard, stderr)
}

// waitReady waits until the server has logged its address and responds there.
func (s *Spawned) waitReady(ctx context.Context, ready <-chan addresses) error {
	ctx, cancel := context.WithTimeout(ctx, startTimeout)
	defer cancel()
	select {
	case s.addresses = <-ready:
	case err := <-s.exited:
		s.exited <- err
		return fmt.Errorf("the server exited before it was ready: %w", err)
	case <-ctx.Done():
		return fmt.Errorf("the server was not ready within %v", startTimeout)
	}
	to, err := parseTarget(s.URL)
	if err != nil {
		return err
	}
	c := to.connection()
	defer c.close()
	last := ""
	for ctx.Err() == nil {
		status, body, err := c.do(ctx, "GET", "/v2/topology", "", nil)
		if err == nil && status == 200 {
			return nil
		}
		last = fmt.Sprintf("%d %.200s %v", status, body, err)
		service.Sleep(ctx, time.Millisecond)
	}
	return fmt.Errorf("GET /v2/topology did not return 200 within %v; last response: %s", startTimeout, last)
}

// Stop terminates the server and removes its data.
func (s *Spawned) Stop() error {
	// Ignore Ctrl-C until the cleanup has finished.
	signal.Ignore(os.Interrupt)
	defer signal.Reset(os.Interrupt)
	if err := s.cmd.Process.Signal(syscall.SIGTERM); err != nil {
		_ = s.cmd.Process.Kill()
	}
	select {
	case <-s.exited:
	case <-time.After(20 * time.Second):
		_ = s.cmd.Process.Kill()
		<-s.exited
	}
	return s.removeData()
}

func (s *Spawned) removeData() error {
	if s.tempDir == "" {
		return nil
	}
	return os.RemoveAll(s.tempDir)
}
