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
	command = regexp.MustCompile("(?s)(<!-- run -->\n)?```sh\n(.*?)```")
	made    = regexp.MustCompile(`tutti_[\w*]+\.[\w.]+`)
)

// TestTheCommandsForInstalling makes files as a release has them, of the real program, and follows docs/install.md: it runs the commands that need
// no other rights and no other program, and looks whether the others name files that there are.
func TestTheCommandsForInstalling(t *testing.T) {
	if runtime.GOARCH != "amd64" {
		t.Skip("the commands are for another architecture")
	}
	text, err := os.ReadFile("../../docs/install.md")
	if err != nil {
		t.Fatal(err)
	}
	folder, home := t.TempDir(), t.TempDir()
	released(t, folder)
	var script strings.Builder
	script.WriteString("set -eu\n")
	for _, block := range command.FindAllStringSubmatch(string(text), -1) {
		if block[1] != "" {
			script.WriteString(block[2])
		}
		for _, name := range made.FindAllString(block[2], -1) {
			if found, err := filepath.Glob(filepath.Join(folder, name)); len(found) != 1 || err != nil {
				t.Errorf("%s stands for %v", name, found)
			}
		}
	}
	run := exec.CommandContext(t.Context(), "bash", "-c", script.String())
	run.Dir, run.Env = folder, append(os.Environ(), "HOME="+home)
	if out, err := run.CombinedOutput(); err != nil || !strings.Contains(string(out), ".tar.gz: OK") || !strings.Contains(string(out), "tutti v0.2.0") {
		t.Errorf("%v\n%s", err, out)
	}
}

// released fills a folder with what a release has for this architecture.
func released(t *testing.T, folder string) {
	t.Helper()
	s := Source{Folder: "../..", Version: "v0.2.0", At: moment}
	binary := must[[]byte](t)(s.Build(t.Context(), Target{"linux", runtime.GOARCH}))
	files := map[string][]byte{"linux_amd64.tar.gz": must[[]byte](t)(TarGz(moment, "tutti_v0.2.0_linux_amd64", along.Archive(Target{"linux", runtime.GOARCH}, binary, nil)))}
	for _, only := range []string{"linux_amd64.deb", "linux_amd64.rpm", "helm.tgz", "linux_amd64.image.tar", "linux.image.tar"} {
		files[only] = nil // their names matter here; other tests look inside
	}
	var sums strings.Builder
	for name, data := range files {
		name = "tutti_v0.2.0_" + name
		fmt.Fprintf(&sums, "%x  %s\n", sha256.Sum256(data), name)
		if err := os.WriteFile(filepath.Join(folder, name), data, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	if err := os.WriteFile(filepath.Join(folder, "SHA256SUMS"), []byte(sums.String()), 0o600); err != nil {
		t.Fatal(err)
	}
	t.Run("in a container", func(t *testing.T) { contained(t, Container(s, runtime.GOARCH, binary)) })
}

// contained does what a container runtime does that matters here: it starts the program of an image with the files of the image and no others, as
// the image's user, and asks it for its health as the image says.
func contained(t *testing.T, image *Image) {
	root, free := t.TempDir(), must[net.Listener](t)(net.Listen("tcp", "127.0.0.1:0"))
	management := free.Addr().String()
	if err := free.Close(); err != nil {
		t.Fatal(err)
	}
	attributes := &syscall.SysProcAttr{Chroot: root, Credential: &syscall.Credential{Uid: Nobody, Gid: Nobody}}
	if own := os.Getuid(); own != 0 {
		attributes = &syscall.SysProcAttr{Chroot: root, Cloneflags: syscall.CLONE_NEWUSER,
			UidMappings: []syscall.SysProcIDMap{{ContainerID: Nobody, HostID: own, Size: 1}}, GidMappings: []syscall.SysProcIDMap{{ContainerID: Nobody, HostID: os.Getgid(), Size: 1}}}
	}
	for _, f := range image.Files {
		path, err := filepath.Join(root, f.Name), error(nil)
		if strings.HasSuffix(f.Name, "/") {
			err = os.Mkdir(path, f.Mode)
		} else {
			err = os.WriteFile(path, f.Data, f.Mode)
		}
		err = errors.Join(err, os.Chmod(path, f.Mode.Perm())) // whatever this process takes away from new files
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
		c.SysProcAttr, c.Dir = attributes, image.Config["WorkingDir"].(string)
		c.Env = append(image.Config["Env"].([]string), "TUTTI_LISTEN=127.0.0.1:0", "TUTTI_GRPC=off", "TUTTI_MANAGEMENT="+management)
		said := must[io.ReadCloser](t)(c.StdoutPipe())
		c.Stderr = c.Stdout
		if err := c.Start(); errors.Is(err, syscall.EPERM) {
			t.Skipf("this machine lets nobody change the root folder: %v", err)
		} else if err != nil {
			t.Fatal(err)
		}
		return c, bufio.NewReader(said)
	}
	server, log := start(append(image.Config["Entrypoint"].([]string), image.Config["Cmd"].([]string)...)...)
	for line := ""; !strings.Contains(line, "Ready."); {
		var err error
		if line, err = log.ReadString('\n'); err != nil {
			t.Fatalf("the server ended: %v %s", err, line)
		}
	}
	probe, said := start(append(image.Config["Healthcheck"].(map[string]any)["Test"].([]string)[1:], "--management-url", "http://"+management)...)
	answer := must[[]byte](t)(io.ReadAll(said))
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
