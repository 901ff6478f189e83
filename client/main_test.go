package client_test

import (
	"bufio"
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
)

// TestMain starts a server for the examples and sets CAMUNDA_REST_ADDRESS.
func TestMain(m *testing.M) { os.Exit(run(m)) }

func run(m *testing.M) int {
	flag.Parse()
	if f := flag.Lookup("test.fuzzworker"); f != nil && f.Value.String() == "true" {
		return m.Run() // fuzz workers need no server
	}
	dir, err := os.MkdirTemp("", "tutti-client-")
	if err != nil {
		panic(err)
	}
	defer os.RemoveAll(dir)
	stop, err := startServer(dir)
	if err != nil {
		fmt.Fprintln(os.Stderr, "starting a server for the examples:", err)
		return 1
	}
	defer stop()
	return m.Run()
}

func startServer(dir string) (stop func(), err error) {
	binary := filepath.Join(dir, "tutti")
	build := exec.Command("go", "build", "-o", binary, "github.com/tutti-io/tutti/cmd/tutti")
	if out, err := build.CombinedOutput(); err != nil {
		return nil, fmt.Errorf("building it: %w\n%s", err, out)
	}
	server := exec.Command(binary, "serve", "--data", "memory", "--listen", "127.0.0.1:0", "--management", "off", "--log-format", "json")
	log, err := server.StderrPipe()
	if err != nil {
		return nil, err
	}
	if err := server.Start(); err != nil {
		return nil, err
	}
	stop = func() {
		_ = server.Process.Kill()
		_ = server.Wait()
	}
	lines := bufio.NewScanner(log)
	for lines.Scan() {
		var line struct {
			API string `json:"api"`
		}
		if json.Unmarshal(lines.Bytes(), &line) == nil && line.API != "" {
			go io.Copy(io.Discard, log)
			return stop, os.Setenv("CAMUNDA_REST_ADDRESS", "http://"+filepath.Base(line.API))
		}
	}
	stop()
	return nil, fmt.Errorf("the server exited before logging its address: %w", lines.Err())
}
