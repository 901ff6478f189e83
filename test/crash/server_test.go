//go:build integration

package crash

import (
	"bytes"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"mime/multipart"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"
)

var buildDir string

func TestMain(m *testing.M) {
	flag.Parse()
	if *seed == 0 {
		*seed = uint64(time.Now().UnixNano())
	}
	m.Run()
	_ = os.RemoveAll(buildDir)
}

var buildOnce = sync.OnceValue(func() (err error) {
	if *serverBinary != "" {
		return nil
	}
	if buildDir, err = os.MkdirTemp("", "tutti-crash-"); err != nil {
		return err
	}
	*serverBinary = filepath.Join(buildDir, "tutti")
	cmd := exec.Command("go", "build", "-o", *serverBinary, "github.com/tutti-io/tutti/cmd/tutti")
	cmd.Env = append(os.Environ(), "CGO_ENABLED=0")
	if text, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("build the server: %w\n%s", err, text)
	}
	return nil
})

// setUp starts a test of this package. It builds the server unless -crash.binary is set.
func setUp(t *testing.T) {
	t.Helper()
	if testing.Short() {
		t.Skip("starts and kills real servers")
	}
	t.Parallel()
	t.Logf("seed %d", *seed)
	check(t, buildOnce())
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// retry calls attempt until it succeeds, and fails the test if that takes minutes.
func retry(t *testing.T, attempt func() error) {
	t.Helper()
	deadline := time.Now().Add(3 * time.Minute)
	for err := attempt(); err != nil; err = attempt() {
		if time.Now().After(deadline) {
			t.Fatalf("timed out: %v", err)
		}
		<-time.After(20 * time.Millisecond)
	}
}

// processLog collects the output of a process. It is safe for concurrent use.
type processLog struct {
	mu   sync.Mutex
	text strings.Builder
}

func (l *processLog) Write(p []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.text.Write(p)
}

func (l *processLog) String() string {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.text.String()
}

// server is a server process and a client for it.
type server struct {
	cmd  *exec.Cmd
	url  string
	http *http.Client
	log  processLog

	choose func() string // the address for each request; nil: always url
}

func newServer(address string) *server {
	return &server{
		url:  "http://" + address,
		http: &http.Client{Timeout: 20 * time.Second, Transport: &http.Transport{MaxIdleConnsPerHost: 64}},
	}
}

var portsTried atomic.Int64

// freeAddress returns an address outside the ranges from which the kernel and other packages' tests choose ports.
func freeAddress(t *testing.T) (address string) {
	t.Helper()
	retry(t, func() error {
		address = fmt.Sprint("127.0.0.1:", 27000+(int64(os.Getpid())*211+portsTried.Add(1))%5000)
		// A listener as the probe could be inherited for a moment by a process that a parallel test is starting.
		conn, err := net.Dial("tcp", address)
		if err != nil {
			return nil
		}
		return errors.Join(errors.New("no port is free"), conn.Close())
	})
	return address
}

// start runs a single node on a data directory and waits until it is ready.
func start(t *testing.T, data string, partitions int) *server {
	t.Helper()
	s := startProcess(t, freeAddress(t), "--data", data, "--management", "off", "--partitions", fmt.Sprint(partitions))
	s.waitUntilReady(t)
	return s
}

// startProcess starts a server that runs at most until the test ends.
func startProcess(t *testing.T, address string, args ...string) *server {
	t.Helper()
	s := newServer(address)
	s.cmd = exec.Command(*serverBinary, append([]string{"serve", "--listen", address, "--grpc", "off"}, args...)...)
	if slices.Contains(args, "--database") {
		s.cmd.Env = append(s.cmd.Environ(), "TUTTI_CLUSTER_SNAPSHOT_BYTES=20000")
	}
	s.cmd.Stdout, s.cmd.Stderr = &s.log, &s.log
	check(t, s.cmd.Start())
	t.Cleanup(func() {
		wasRunning := s.cmd.Process.Kill() == nil
		_ = s.cmd.Wait()
		if strings.Contains(s.log.String(), password) {
			t.Errorf("the log contains the password:\n%s", &s.log)
		} else if wasRunning && t.Failed() {
			t.Logf("log of %s:\n%s", address, &s.log)
		}
	})
	return s
}

func (s *server) waitUntilReady(t *testing.T) {
	t.Helper()
	s.mustCall(t, http.MethodGet, "/v2/status", nil, http.StatusNoContent)
}

// kill sends SIGKILL and waits for the process to exit.
func (s *server) kill(t *testing.T) {
	t.Helper()
	if err := s.cmd.Process.Signal(syscall.SIGKILL); err != nil {
		t.Fatalf("kill: %v\n%s", err, s.log.String())
	}
	err := s.cmd.Wait()
	var exit *exec.ExitError
	if !errors.As(err, &exit) || exit.Sys().(syscall.WaitStatus).Signal() != syscall.SIGKILL {
		t.Fatalf("the server ended by itself: %v\n%s", err, s.log.String())
	}
	s.http.CloseIdleConnections()
}

func (s *server) address() string {
	if s.choose != nil {
		return s.choose()
	}
	return s.url
}

// call sends a JSON request. An error means that no response arrived.
func (s *server) call(method, path string, body any) (int, map[string]any, error) {
	var send io.Reader
	if body != nil {
		raw, err := json.Marshal(body)
		if err != nil {
			return 0, nil, err
		}
		send = bytes.NewReader(raw)
	}
	request, err := http.NewRequest(method, s.address()+path, send)
	if err != nil {
		return 0, nil, err
	}
	if body != nil {
		request.Header.Set("Content-Type", "application/json")
	}
	return s.send(request)
}

func (s *server) send(request *http.Request) (int, map[string]any, error) {
	response, err := s.http.Do(request)
	if err != nil {
		return 0, nil, err
	}
	defer response.Body.Close()
	raw, err := io.ReadAll(response.Body)
	if err != nil {
		return 0, nil, err
	}
	var result map[string]any
	if len(raw) > 0 && json.Unmarshal(raw, &result) != nil {
		return 0, nil, fmt.Errorf("the answer is no JSON object: %.200s", raw)
	}
	return response.StatusCode, result, nil
}

// deploy sends one file.
func (s *server) deploy(name, content string) (int, map[string]any, error) {
	var body bytes.Buffer
	form := multipart.NewWriter(&body)
	part, err := form.CreateFormFile("resources", name)
	if err == nil {
		_, err = io.Copy(part, strings.NewReader(content))
	}
	if err = errors.Join(err, form.Close()); err != nil {
		return 0, nil, err
	}
	request, err := http.NewRequest(http.MethodPost, s.address()+"/v2/deployments", &body)
	if err != nil {
		return 0, nil, err
	}
	request.Header.Set("Content-Type", form.FormDataContentType())
	return s.send(request)
}

// mustCall repeats a request until it gets a definite response, which must have one of the wanted statuses.
func (s *server) mustCall(t *testing.T, method, path string, body any, want ...int) (result map[string]any) {
	t.Helper()
	var status int
	retry(t, func() (err error) {
		if status, result, err = s.call(method, path, body); isTransient(status) {
			return fmt.Errorf("%s %s: status %d, %v", method, path, status, result)
		}
		return err
	})
	if !slices.Contains(want, status) {
		t.Fatalf("%s %s %v: got status %d, want %v: %v", method, path, body, status, want, result)
	}
	return result
}

// search returns all entities of a kind that match a filter.
func (s *server) search(t *testing.T, kind string, filter map[string]any) (all []map[string]any) {
	t.Helper()
	const limit = 1000
	for page := map[string]any{"limit": limit}; ; {
		query := map[string]any{"filter": filter, "page": page}
		result := s.mustCall(t, http.MethodPost, "/v2/"+kind+"/search", query, http.StatusOK)
		items := result["items"].([]any)
		for _, item := range items {
			all = append(all, item.(map[string]any))
		}
		if len(items) < limit {
			return all
		}
		page["after"] = result["page"].(map[string]any)["endCursor"]
	}
}
