//go:build integration

package crash

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"mime/multipart"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"
)

// buildServer returns the path of the server binary, building it unless -crash.binary is set.
func buildServer(t *testing.T) string {
	t.Helper()
	if *serverBinary != "" {
		return *serverBinary
	}
	out := filepath.Join(t.TempDir(), "tutti")
	cmd := exec.Command("go", "build", "-o", out, "github.com/tutti-io/tutti/cmd/tutti")
	cmd.Env = append(os.Environ(), "CGO_ENABLED=0")
	if text, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("build the server: %v\n%s", err, text)
	}
	return out
}

// server is a server process and a client for it.
type server struct {
	cmd  *exec.Cmd
	url  string
	http *http.Client
	log  bytes.Buffer

	choose func() string // the address for each request; nil: always url
}

func newServer(address string) *server {
	return &server{
		url:  "http://" + address,
		http: &http.Client{Timeout: 20 * time.Second, Transport: &http.Transport{MaxIdleConnsPerHost: 64}},
	}
}

func freePort(t *testing.T) string {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	return l.Addr().String()
}

// start runs the binary on a data directory and waits until it is ready.
func start(t *testing.T, binary, data string, partitions int) *server {
	t.Helper()
	address := freePort(t)
	s := newServer(address)
	s.cmd = exec.Command(binary, "serve", "--data", data, "--listen", address, "--management", "off", "--partitions",
		fmt.Sprint(partitions))
	s.startProcess(t)
	s.waitUntilReady(t, 30*time.Second)
	return s
}

func (s *server) startProcess(t *testing.T) {
	t.Helper()
	s.cmd.Stdout, s.cmd.Stderr = &s.log, &s.log
	if err := s.cmd.Start(); err != nil {
		t.Fatal(err)
	}
}

func (s *server) waitUntilReady(t *testing.T, timeout time.Duration) {
	t.Helper()
	deadline := time.Now().Add(timeout)
	for {
		status, _, err := s.call(http.MethodGet, "/v2/status", nil)
		if err == nil && status == http.StatusNoContent {
			return
		}
		if time.Now().After(deadline) || s.cmd.ProcessState != nil {
			_ = s.cmd.Process.Kill()
			t.Fatalf("the server does not come up (%v, status %d):\n%s", err, status, s.log.String())
		}
		pollDelay()
	}
}

// pollDelay paces the polling of a server that is not listening yet.
func pollDelay() {
	ctx, cancel := context.WithTimeout(context.Background(), 5*time.Millisecond)
	defer cancel()
	<-ctx.Done()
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

// total returns the number of items that match a search.
func (s *server) total(t *testing.T, path string, filter map[string]any) int {
	t.Helper()
	status, result, err := s.call(http.MethodPost, path,
		map[string]any{"filter": filter, "page": map[string]any{"limit": 1}})
	if err != nil || status != http.StatusOK {
		t.Fatalf("search %s %v: %v, status %d, %v", path, filter, err, status, result)
	}
	return int(result["page"].(map[string]any)["totalItems"].(float64))
}
