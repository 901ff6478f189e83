//go:build integration

package clients

import (
	"context"
	"net"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/tutti-io/tutti"
	"github.com/tutti-io/tutti/internal/gateway/grpc"
)

// serve opens a cluster for one test and returns its address.
func serve(t *testing.T) string {
	t.Helper()
	c, err := tutti.Open(tutti.Options{Partitions: 2})
	if err != nil {
		t.Fatal(err)
	}
	server := httptest.NewServer(idleBeforeReads(c))
	t.Cleanup(func() {
		server.CloseClientConnections()
		server.Close()
		if err := c.Close(context.Background()); err != nil {
			t.Error(err)
		}
	})
	return server.URL
}

// serveGRPC opens a cluster for one test and returns the address of its gRPC API.
func serveGRPC(t *testing.T) string {
	t.Helper()
	c, err := tutti.Open(tutti.Options{Partitions: 2})
	if err != nil {
		t.Fatal(err)
	}
	at, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	server := grpc.NewServer(grpc.Options{Handler: c.Handler()})
	served := make(chan error, 1)
	go func() { served <- server.Serve(at) }()
	t.Cleanup(func() {
		if err := c.Close(context.Background()); err != nil {
			t.Error(err)
		}
		server.Stop(context.Background())
		if err := <-served; err != nil {
			t.Error(err)
		}
	})
	return at.Addr().String()
}

// requirePrograms skips the test if one of the programs is not installed.
func requirePrograms(t *testing.T, programs ...string) {
	t.Helper()
	if testing.Short() {
		t.Skip("installs and runs public clients")
	}
	for _, p := range programs {
		if _, err := exec.LookPath(p); err != nil {
			t.Skipf("SKIPPED: %s is not on this machine, so this public client was not tried", p)
		}
	}
}

// run runs a program and returns what it printed.
func run(t *testing.T, dir string, env []string, name string, args ...string) string {
	t.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), 3*time.Minute)
	defer cancel()
	cmd := exec.CommandContext(ctx, name, args...)
	cmd.Dir, cmd.Env = dir, append(os.Environ(), env...)
	out, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("%s %s: %v\n%s", name, strings.Join(args, " "), err, out)
	}
	return string(out)
}

// copyProject copies a client's project to a temporary directory, where it can install its dependencies.
func copyProject(t *testing.T, project string) string {
	t.Helper()
	dir := t.TempDir()
	err := filepath.WalkDir(project, func(path string, d os.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if d.IsDir() && (d.Name() == "node_modules" || d.Name() == "target") {
			return filepath.SkipDir
		}
		to := filepath.Join(dir, strings.TrimPrefix(path, project))
		if d.IsDir() {
			return os.MkdirAll(to, 0o755)
		}
		content, err := os.ReadFile(path)
		if err != nil {
			return err
		}
		return os.WriteFile(to, content, 0o644)
	})
	if err != nil {
		t.Fatal(err)
	}
	return dir
}

func parcelModel(t *testing.T) string {
	t.Helper()
	path, err := filepath.Abs("testdata/parcel.bpmn")
	if err != nil {
		t.Fatal(err)
	}
	return path
}

// restModelsDir returns the directory of the models that the REST API tests use.
func restModelsDir(t *testing.T) string {
	t.Helper()
	path, err := filepath.Abs("../../internal/gateway/rest/testdata/files")
	if err != nil {
		t.Fatal(err)
	}
	return path
}

func expectPassed(t *testing.T, out string) {
	t.Helper()
	if !strings.Contains(out, "all steps passed") {
		t.Fatalf("the client did not finish:\n%s", out)
	}
	t.Log(out)
}

func TestJavaScriptClient(t *testing.T) {
	requirePrograms(t, "node", "npm")
	dir := copyProject(t, "javascript")
	run(t, dir, nil, "npm", "ci", "--no-audit", "--no-fund", "--loglevel=error")
	// Response validation is at its strictest. Request validation is off, because it strips page cursors.
	for program, models := range map[string]string{"check.mjs": parcelModel(t), "operations.mjs": restModelsDir(t)} {
		t.Run(program, func(t *testing.T) {
			expectPassed(t, run(t, dir, []string{"CAMUNDA_REST_ADDRESS=" + serve(t), "CAMUNDA_AUTH_STRATEGY=NONE",
				"CAMUNDA_SDK_VALIDATION=res:strict"},
				"node", program, models))
		})
	}
	t.Run("grpc.mjs", func(t *testing.T) {
		expectPassed(t, run(t, dir, nil, "node", "grpc.mjs", serveGRPC(t), parcelModel(t)))
	})
}

func TestPythonClient(t *testing.T) {
	requirePrograms(t, "python3")
	dir := copyProject(t, "python")
	run(t, dir, nil, "python3", "-m", "venv", "own")
	python := filepath.Join(dir, "own", "bin", "python")
	run(t, dir, nil, python, "-m", "pip", "install", "--quiet", "--disable-pip-version-check", "-r", "requirements.txt")
	expectPassed(t, run(t, dir, nil, python, "check.py", serveGRPC(t), parcelModel(t)))
	for _, version := range []string{"9.0.1", "10.0.1"} {
		run(t, dir, nil, python, "-m", "pip", "install", "--quiet", "camunda-orchestration-sdk=="+version)
		expectPassed(t, run(t, dir, []string{"CAMUNDA_REST_ADDRESS=" + serve(t), "CAMUNDA_AUTH_STRATEGY=NONE"}, python,
			"orchestration.py", parcelModel(t)))
	}
}

func TestGoClient(t *testing.T) {
	requirePrograms(t, "go")
	dir := copyProject(t, "testdata/go")
	for _, name := range []string{"main.go", "go.mod", "go.sum"} { // stored under other names to avoid a nested module
		if err := os.Rename(filepath.Join(dir, name+".text"), filepath.Join(dir, name)); err != nil {
			t.Fatal(err)
		}
	}
	run(t, dir, nil, "go", "build", "-o", "check", ".")
	expectPassed(t, run(t, dir, nil, filepath.Join(dir, "check"), serveGRPC(t), parcelModel(t)))
}

func TestJavaClient(t *testing.T) {
	requirePrograms(t, "java", "mvn")
	dir := copyProject(t, "java")
	run(t, dir, nil, "mvn", "-q", "-B", "compile")
	expectPassed(t, run(t, dir, nil, "mvn", "-q", "-B", "exec:java", "-Dexec.args="+serve(t)+" "+parcelModel(t)+" "+
		filepath.Join(restModelsDir(t), "rating.dmn")))
	expectPassed(t, run(t, dir, nil, "mvn", "-q", "-B", "exec:java", "-Dexec.mainClass=Grpc",
		"-Dexec.args=http://"+serveGRPC(t)+" "+parcelModel(t)))
}
