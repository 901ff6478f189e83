//go:build integration

package cli

import (
	"bufio"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// buildBinary compiles tutti and returns the path of the executable.
func buildBinary(t *testing.T) string {
	t.Helper()
	binary := filepath.Join(t.TempDir(), "tutti")
	build := exec.CommandContext(t.Context(), "go", "build", "-o", binary, "../../cmd/tutti")
	if out, err := build.CombinedOutput(); err != nil {
		t.Fatalf("go build: %v\n%s", err, out)
	}
	return binary
}

var bannerAddress = regexp.MustCompile(`^\s+(API|health)\s+http://([^/]+)/`)

// startServer runs an in-memory server until the test ends and returns the addresses from its banner.
func startServer(t *testing.T, binary string) (api, management string) {
	t.Helper()
	server := exec.Command(binary, "serve", "--data", "memory", "--listen", "127.0.0.1:0", "--management", "127.0.0.1:0")
	var log strings.Builder
	server.Stderr = &log
	stdout, err := server.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := server.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_ = server.Process.Signal(os.Interrupt)
		if err := server.Wait(); err != nil {
			t.Errorf("server: %v\n%s", err, &log)
		}
	})
	addresses := map[string]string{}
	for lines := bufio.NewScanner(stdout); len(addresses) < 2 && lines.Scan(); {
		if match := bannerAddress.FindStringSubmatch(lines.Text()); match != nil {
			addresses[match[1]] = match[2]
		}
	}
	if len(addresses) < 2 {
		t.Fatal("the server exited before printing its addresses")
	}
	return addresses["API"], addresses["health"]
}
