//go:build integration

package clients

import (
	"encoding/json"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// serveBinary starts a server with the log and clock settings that Camunda Process Test gives its containers, and
// returns its addresses as Java system properties.
func serveBinary(t *testing.T, binary, data string) []string {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), binary, "serve", "--data", data, "--listen", "127.0.0.1:0",
		"--management", "127.0.0.1:0", "--grpc", "127.0.0.1:0")
	cmd.Env, cmd.Stderr = []string{"ZEEBE_CLOCK_CONTROLLED=true", "ZEEBE_LOG_APPENDER=Stackdriver"}, os.Stderr
	log, err := cmd.StdoutPipe()
	if err == nil {
		err = cmd.Start()
	}
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = cmd.Wait() })
	var line struct{ Message, API, GRPC, Management string }
	for lines := json.NewDecoder(log); line.Message != "Ready."; {
		if err := lines.Decode(&line); err != nil {
			t.Fatalf("the server did not start: %v", err)
		}
	}
	go func() { _, _ = io.Copy(io.Discard, log) }()
	return []string{"-Drest=" + line.API, "-Dgrpc=http://" + line.GRPC, "-Dmanagement=" + line.Management}
}

func TestCamundaProcessTest(t *testing.T) {
	requirePrograms(t, "java", "mvn")
	binary := filepath.Join(t.TempDir(), "tutti")
	build := exec.Command("go", "build", "-ldflags=-s -w", "-o", binary, "../../cmd/tutti")
	if out, err := build.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	for _, c := range []struct{ camunda, springBoot, data string }{
		{"8.8.14", "3.5.16", "memory"},
		{"8.9.0-rc3", "4.0.4", t.TempDir()},
	} {
		t.Run(c.camunda, func(t *testing.T) {
			const fastStart = "JDK_JAVA_OPTIONS=-XX:TieredStopAtLevel=1 -XX:+UseSerialGC"
			args := append(serveBinary(t, binary, c.data), "-B", "-ntp", "test",
				"-Dcamunda.version="+c.camunda, "-Dspring-boot.version="+c.springBoot)
			out := run(t, copyProject(t, "spring"), []string{fastStart}, "mvn", args...)
			t.Log(out)
			if !strings.Contains(out, "Tests run: 5, Failures: 0, Errors: 0, Skipped: 0") {
				t.Error("expected five passed tests")
			}
		})
	}
}
