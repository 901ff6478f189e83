//go:build integration

package install

import (
	"bufio"
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

func TestInstallAndImport(t *testing.T) {
	if testing.Short() {
		t.Skip("SKIPPED for -short: nothing was built outside of the repository")
	}
	r := newRelease(t)
	t.Run("go install", func(t *testing.T) {
		if out, err := r.run(t.TempDir(), "install", module+"/cmd/tutti@"+version); err != nil {
			t.Fatalf("%v\n%s", err, out)
		}
		r.environment = append(r.environment, "CAMUNDA_REST_ADDRESS="+serve(t, r.binary()))
		testClientProgram(t, r)
	})
	t.Run("mixing key types does not compile", func(t *testing.T) {
		out, err := r.run(r.newModule(t, "mixed/main.go", module+"/client"), "vet", ".")
		if err == nil ||
			!strings.Contains(out, "cannot use job (variable of string type client.JobKey) as client.UserTaskKey value") {
			t.Errorf("%v: %s", err, out)
		}
	})
	t.Run("embedded cluster", func(t *testing.T) {
		out, err := r.run(r.newModule(t, "embed/main.go", module), "run", ".")
		if err != nil || !strings.HasPrefix(out, `200 OK {`) || !strings.Contains(out, `"partitionsCount":1`) {
			t.Errorf("%v: %s", err, out)
		}
	})
	t.Run("a test of a process", func(t *testing.T) {
		if out, err := r.run(r.newModule(t, "tested/order_test.go", module+"/tuttitest"), "test", "."); err != nil {
			t.Errorf("%v: %s", err, out)
		}
	})
}

// testClientProgram runs a program that uses package client, and checks that it has no other dependency.
func testClientProgram(t *testing.T, r release) {
	dir := r.newModule(t, "client/main.go", module+"/client")
	out, err := r.run(dir, "run", ".")
	if err != nil || strings.Count(out, "\n") != 1 ||
		!strings.HasPrefix(out, "404 NOT_FOUND update user task 2251799999999999: 404 NOT_FOUND: ") {
		t.Errorf("%v: it prints %q", err, out)
	}
	built, err := r.run(dir, "list", "-deps", "-f", "{{if not .Standard}}{{.ImportPath}}{{end}}", ".")
	if err != nil || strings.Join(strings.Fields(built), " ") != module+"/client example.com/program" {
		t.Errorf("%v: the program builds %s", err, built)
	}
}

func (r release) binary() string {
	for _, setting := range r.environment {
		if dir, ok := strings.CutPrefix(setting, "GOBIN="); ok {
			return filepath.Join(dir, "tutti")
		}
	}
	return ""
}

// serve starts the binary and returns its address.
func serve(t *testing.T, binary string) string {
	t.Helper()
	server := exec.Command(binary, "serve", "--data", "memory", "--listen", "127.0.0.1:0", "--management", "off",
		"--log-format", "json")
	server.Dir = t.TempDir()
	log, err := server.StderrPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := server.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_ = server.Process.Signal(os.Interrupt)
		_ = server.Wait()
	})
	lines := bufio.NewScanner(log)
	for lines.Scan() {
		var line struct {
			API string `json:"api"`
		}
		if json.Unmarshal(lines.Bytes(), &line) == nil && line.API != "" {
			return strings.TrimSuffix(line.API, "/v2")
		}
	}
	t.Fatal("the server ended without telling its address")
	return ""
}
