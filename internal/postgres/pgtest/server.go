package pgtest

import (
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"
)

const timeout = 2 * time.Minute

var defaultSettings = []string{
	"listen_addresses=127.0.0.1", "unix_socket_directories=", "fsync=off", "full_page_writes=off",
	"max_connections=300", "wal_retrieve_retry_interval=100ms", "wal_init_zero=off",
}

// binDir returns the directory of PostgreSQL's server programs, or "" if there is none.
var binDir = sync.OnceValue(func() string {
	if path, err := exec.LookPath("initdb"); err == nil {
		if path, err = filepath.EvalSymlinks(path); err == nil {
			return filepath.Dir(path)
		}
	}
	if paths, _ := filepath.Glob("/usr/lib/postgresql/[1-9][0-9]/bin/initdb"); len(paths) > 0 {
		return filepath.Dir(slices.Max(paths))
	}
	return ""
})

func skipUnlessInstalled(t testing.TB) {
	t.Helper()
	if binDir() == "" {
		t.Skip("this test needs PostgreSQL 15 or later with initdb in PATH: " +
			"run `apt-get install postgresql` or `brew install postgresql`")
	}
}

// Server is a PostgreSQL server on the loopback interface. Its methods must not be called concurrently.
type Server struct {
	t        testing.TB // nil for the shared server
	dir      string
	port     int
	settings []string
	account  *syscall.SysProcAttr

	process *os.Process
	exited  chan struct{}

	watchdog      *exec.Cmd
	watchdogInput io.Closer
}

// Start starts a server that is removed when the test ends. Settings have the form "name=value".
func Start(t testing.TB, settings ...string) *Server {
	t.Helper()
	skipUnlessInstalled(t)
	return start(t, settings, initdb)
}

func start(t testing.TB, settings, create []string) *Server {
	t.Helper()
	s, err := newServer(settings, create)
	if err != nil {
		t.Fatal(err)
	}
	s.t = t
	t.Cleanup(s.remove)
	return s
}

// URL returns the superuser's URL of an initially empty database. It stays the same across restarts.
func (s *Server) URL() string {
	return "postgres://postgres@" + s.Address() + "/postgres?sslmode=disable"
}

// Address returns the server's host and port.
func (s *Server) Address() string { return "127.0.0.1:" + strconv.Itoa(s.port) }

// Stop disconnects all clients and shuts the server down cleanly.
func (s *Server) Stop() { s.terminate(syscall.SIGINT) }

// Kill ends all processes of the server without a checkpoint, so the next start runs crash recovery.
func (s *Server) Kill() { s.terminate(syscall.SIGQUIT) }

// Restart stops the server if it is running, and starts it again.
func (s *Server) Restart() {
	s.t.Helper()
	s.Stop()
	if err := s.run(); err != nil {
		s.t.Fatal(err)
	}
}

var initdb = []string{
	"initdb", "-D", "data", "-U", "postgres", "-A", "trust", "-E", "UTF8", "--no-sync",
	"--locale=C", "--locale-provider=icu", "--icu-locale=en-US",
}

// randomPort returns a port that the kernel never assigns by itself, so that it is not taken during a restart.
func randomPort() int { return 10000 + rand.IntN(16000) }

// newServer starts a server on the directory "data" that the command create makes.
func newServer(settings, create []string) (_ *Server, err error) {
	s := &Server{settings: slices.Concat(defaultSettings, settings)}
	if s.dir, err = os.MkdirTemp("", "tutti-pgtest-"); err != nil {
		return nil, err
	}
	defer func() {
		if err != nil {
			s.remove()
		}
	}()
	if s.account, err = assignAccount(s.dir); err != nil {
		return nil, err
	}
	if err := s.startWatchdog(); err != nil {
		return nil, err
	}
	if err := s.runProgram(create...); err != nil {
		return nil, err
	}
	for range 10 {
		s.port = randomPort()
		if err = s.run(); err == nil {
			return s, nil
		}
	}
	return nil, err
}

func (s *Server) command(program string, args ...string) *exec.Cmd {
	cmd := exec.Command(filepath.Join(binDir(), program), args...)
	cmd.Dir, cmd.SysProcAttr = s.dir, s.account
	return cmd
}

func (s *Server) runProgram(args ...string) error {
	if output, err := s.command(args[0], args[1:]...).CombinedOutput(); err != nil {
		return fmt.Errorf("%s: %w\n%s", args[0], err, output)
	}
	return nil
}

// startWatchdog starts a process that removes the server when its input is closed, even if the test process is killed.
func (s *Server) startWatchdog() (err error) {
	const script = `read line; "$0/pg_ctl" stop -D "$1/data" -m immediate; rm -rf "$1"`
	s.watchdog = exec.Command("sh", "-c", script, binDir(), s.dir)
	s.watchdog.Dir, s.watchdog.SysProcAttr = "/", s.account
	if s.watchdogInput, err = s.watchdog.StdinPipe(); err != nil {
		return err
	}
	return s.watchdog.Start()
}

// run starts the server process and waits until it accepts connections.
func (s *Server) run() error {
	log, err := os.Create(filepath.Join(s.dir, "log"))
	if err != nil {
		return err
	}
	defer log.Close()
	cmd := s.command("postgres", "-D", "data", "-p", strconv.Itoa(s.port))
	for _, setting := range s.settings {
		cmd.Args = append(cmd.Args, "-c", setting)
	}
	cmd.Stdout, cmd.Stderr = log, log
	if err := cmd.Start(); err != nil {
		return err
	}
	exited := make(chan struct{})
	s.process, s.exited = cmd.Process, exited
	go func() {
		_ = cmd.Wait()
		close(exited)
	}()
	for deadline := time.After(timeout); !s.isReady(); {
		select {
		case <-exited:
			output, _ := os.ReadFile(log.Name())
			return fmt.Errorf("PostgreSQL did not start:\n%s", output)
		case <-deadline:
			s.Kill()
			return errors.New("PostgreSQL did not become ready in time")
		case <-time.After(10 * time.Millisecond):
		}
	}
	return nil
}

// isReady reads the status in the PID file. A connection attempt could reach another server that has the port.
func (s *Server) isReady() bool {
	content, _ := os.ReadFile(filepath.Join(s.dir, "data", "postmaster.pid"))
	fields := strings.Fields(string(content))
	return len(fields) > 0 && fields[0] == strconv.Itoa(s.process.Pid) && fields[len(fields)-1] == "ready"
}

func (s *Server) terminate(signal os.Signal) {
	if s.process != nil {
		_ = s.process.Signal(signal) // fails if the process has already exited
		<-s.exited
	}
}

func (s *Server) remove() {
	s.Kill()
	if s.watchdogInput != nil {
		_ = s.watchdogInput.Close()
		_ = s.watchdog.Wait()
	}
	_ = os.RemoveAll(s.dir)
}
