//go:build integration

package release

import (
	"bufio"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
	"syscall"
	"testing"
)

var (
	shellBlock   = regexp.MustCompile("(?s)(<!-- run -->\n)?```sh\n(.*?)```")
	artifactName = regexp.MustCompile(`tutti_[\w*]+\.[\w.]+`)
)

// TestInstallGuide runs the commands of docs/install.md that need no privileges against real artifacts. For the other
// commands it checks that the file names match an artifact.
func TestInstallGuide(t *testing.T) {
	if runtime.GOARCH != "amd64" {
		t.Skip("the commands are for another architecture")
	}
	text, err := os.ReadFile("../../docs/install.md")
	if err != nil {
		t.Fatal(err)
	}
	dir, home := t.TempDir(), t.TempDir()
	writeReleaseFiles(t, dir)
	var script strings.Builder
	script.WriteString("set -eu\n")
	for _, block := range shellBlock.FindAllStringSubmatch(string(text), -1) {
		if block[1] != "" {
			script.WriteString(block[2])
		}
		for _, name := range artifactName.FindAllString(block[2], -1) {
			if found, err := filepath.Glob(filepath.Join(dir, name)); len(found) != 1 || err != nil {
				t.Errorf("%s matches %v", name, found)
			}
		}
	}
	run := exec.CommandContext(t.Context(), "bash", "-c", script.String())
	run.Dir, run.Env = dir, append(os.Environ(), "HOME="+home)
	if out, err := run.CombinedOutput(); err != nil || !strings.Contains(string(out), ".tar.gz: OK") ||
		!strings.Contains(string(out), "tutti v0.2.0") {
		t.Errorf("%v\n%s", err, out)
	}
}

// writeReleaseFiles writes the artifacts for the host architecture to dir.
func writeReleaseFiles(t *testing.T, dir string) {
	t.Helper()
	s := Source{Dir: "../..", Version: "v0.2.0", CommitTime: commitTime}
	binary := must[[]byte](t)(s.Build(t.Context(), Target{"linux", runtime.GOARCH}))
	files := map[string][]byte{
		"linux_amd64.tar.gz": must[[]byte](t)(TarGz(commitTime, "tutti_v0.2.0_linux_amd64",
			testExtras.ArchiveFiles(Target{"linux", runtime.GOARCH}, binary, nil))),
	}
	for _, only := range []string{"linux_amd64.deb", "linux_amd64.rpm", "helm.tgz", "linux_amd64.image.tar",
		"linux.image.tar"} {
		files[only] = nil // only the name matters here
	}
	var sums strings.Builder
	for name, data := range files {
		name = "tutti_v0.2.0_" + name
		fmt.Fprintf(&sums, "%x  %s\n", sha256.Sum256(data), name)
		if err := os.WriteFile(filepath.Join(dir, name), data, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	if err := os.WriteFile(filepath.Join(dir, "SHA256SUMS"), []byte(sums.String()), 0o600); err != nil {
		t.Fatal(err)
	}
	t.Run("in a container", func(t *testing.T) { runInChroot(t, NewImage(s, runtime.GOARCH, binary)) })
}

// runInChroot imitates a container runtime: it starts the image's command as the image's user, with only the image's
// files, and runs the health check.
func runInChroot(t *testing.T, image *Image) {
	root, free := t.TempDir(), must[net.Listener](t)(net.Listen("tcp", "127.0.0.1:0"))
	management := free.Addr().String()
	if err := free.Close(); err != nil {
		t.Fatal(err)
	}
	attributes := &syscall.SysProcAttr{Chroot: root, Credential: &syscall.Credential{Uid: NonRootUID, Gid: NonRootUID}}
	if own := os.Getuid(); own != 0 {
		attributes = &syscall.SysProcAttr{
			Chroot:      root,
			Cloneflags:  syscall.CLONE_NEWUSER,
			UidMappings: []syscall.SysProcIDMap{{ContainerID: NonRootUID, HostID: own, Size: 1}},
			GidMappings: []syscall.SysProcIDMap{{ContainerID: NonRootUID, HostID: os.Getgid(), Size: 1}},
		}
	}
	for _, f := range image.Files {
		path, err := filepath.Join(root, f.Name), error(nil)
		if strings.HasSuffix(f.Name, "/") {
			err = os.Mkdir(path, f.Mode)
		} else {
			err = os.WriteFile(path, f.Data, f.Mode)
		}
		err = errors.Join(err, os.Chmod(path, f.Mode.Perm())) // undo the umask
		if err == nil && f.Owner != 0 && os.Getuid() == 0 {
			err = os.Chown(path, f.Owner, f.Owner)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	if err := os.Chmod(root, 0o755); err != nil {
		t.Fatal(err)
	}
	start := func(args ...string) (*exec.Cmd, *bufio.Reader) {
		c := exec.CommandContext(t.Context(), args[0], args[1:]...)
		c.SysProcAttr, c.Dir = attributes, image.Config.WorkingDir
		c.Env = append(image.Config.Env, "TUTTI_LISTEN=127.0.0.1:0", "TUTTI_GRPC=off", "TUTTI_MANAGEMENT="+management)
		output := must[io.ReadCloser](t)(c.StdoutPipe())
		c.Stderr = c.Stdout
		if err := c.Start(); errors.Is(err, syscall.EPERM) {
			t.Skipf("chroot is not permitted: %v", err)
		} else if err != nil {
			t.Fatal(err)
		}
		return c, bufio.NewReader(output)
	}
	server, log := start(append(image.Config.Entrypoint, image.Config.Cmd...)...)
	for line := ""; !strings.Contains(line, "Ready."); {
		var err error
		if line, err = log.ReadString('\n'); err != nil {
			t.Fatalf("the server ended: %v %s", err, line)
		}
		if strings.Contains(line, "TUTTI_") {
			t.Errorf("the server warns about the image's environment: %s", line)
		}
	}
	probe, output := start(append(image.Config.Healthcheck.Test[1:], "--management-url", "http://"+management)...)
	answer := must[[]byte](t)(io.ReadAll(output))
	if err := probe.Wait(); err != nil {
		t.Errorf("the container is not healthy: %v\n%s", err, answer)
	}
	if err := server.Process.Signal(syscall.SIGTERM); err != nil {
		t.Error(err)
	}
	rest := must[[]byte](t)(io.ReadAll(log))
	if err := server.Wait(); err != nil {
		t.Errorf("%v\n%s", err, rest)
	}
}
