package install

import (
	"archive/zip"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

const (
	root    = "../.." // of the repository
	module  = "github.com/tutti-io/tutti"
	version = "v0.0.1" // always the same, so that the build cache knows what did not change
)

// A release is this checkout as the go tool finds it elsewhere.
type release struct {
	environment []string
}

// newRelease publishes the files of this checkout to nobody but the tests.
func newRelease(t *testing.T) release {
	t.Helper()
	folder := t.TempDir()
	proxy, cache := filepath.Join(folder, "proxy"), filepath.Join(folder, "modules")
	publish(t, filepath.Join(proxy, filepath.FromSlash(module), "@v"))
	known := settings(t, "GOMODCACHE", "GOPROXY", "GOSUMDB")
	// The module cache that there is, but for this module: nothing of a test stays in it.
	share(t, known[0], cache, "github.com", "tutti-io")
	share(t, filepath.Join(known[0], "cache", "download"), filepath.Join(cache, "cache", "download"), "github.com", "tutti-io")
	return release{append(os.Environ(),
		"GOWORK=off", "GOFLAGS=-trimpath -modcacherw", "GOMODCACHE="+cache, "GOBIN="+filepath.Join(folder, "bin"),
		"GOPROXY=file://"+filepath.ToSlash(proxy)+","+known[1], "GONOSUMDB="+module, "GOSUMDB="+known[2])}
}

func settings(t *testing.T, names ...string) []string {
	t.Helper()
	out, err := exec.Command("go", append([]string{"env"}, names...)...).Output()
	if err != nil {
		t.Fatal(err)
	}
	return strings.Split(string(out), "\n")
}

// publish writes the files of the checkout, committed or not, as a version of the module.
func publish(t *testing.T, folder string) {
	t.Helper()
	list := exec.Command("git", "ls-files", "--cached", "--others", "--exclude-standard", "-z")
	list.Dir = root
	names, err := list.Output()
	if _, missing := os.Stat(root + "/.git"); err != nil && missing != nil {
		t.Skip("SKIPPED: these files are no git checkout, so it is not known which belong to a release, and nothing was built outside of them")
	}
	if err != nil {
		t.Fatal("asking git which files belong to this checkout:", err)
	}
	if err := os.MkdirAll(folder, 0o700); err != nil {
		t.Fatal(err)
	}
	archive, err := os.Create(filepath.Join(folder, version+".zip"))
	if err != nil {
		t.Fatal(err)
	}
	defer archive.Close()
	w := zip.NewWriter(archive)
	for _, name := range strings.Split(strings.Trim(string(names), "\x00"), "\x00") {
		text, err := os.ReadFile(filepath.Join(root, filepath.FromSlash(name)))
		if os.IsNotExist(err) {
			continue // deleted, and not committed yet
		}
		if err != nil {
			t.Fatal(err)
		}
		file, err := w.Create(module + "@" + version + "/" + name)
		if err == nil {
			_, err = file.Write(text)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	if err := w.Close(); err != nil {
		t.Fatal(err)
	}
	requirements, err := os.ReadFile(root + "/go.mod")
	if err != nil {
		t.Fatal(err)
	}
	for name, text := range map[string]string{"list": version, version + ".info": fmt.Sprintf(`{"Version": %q}`, version), version + ".mod": string(requirements)} {
		if err := os.WriteFile(filepath.Join(folder, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
}

// share makes a folder with links to all that another one has, but for what lies at except.
func share(t *testing.T, from, to string, except ...string) {
	t.Helper()
	if err := os.MkdirAll(to, 0o700); err != nil {
		t.Fatal(err)
	}
	if len(except) == 0 {
		return
	}
	entries, err := os.ReadDir(from)
	if err != nil && !os.IsNotExist(err) {
		t.Fatal(err)
	}
	for _, entry := range entries {
		switch name := entry.Name(); name {
		case except[0], "cache":
		default:
			if err := os.Symlink(filepath.Join(from, name), filepath.Join(to, name)); err != nil {
				t.Skip("SKIPPED: this file system has no links, so nothing was built outside of the checkout:", err)
			}
		}
	}
	share(t, filepath.Join(from, except[0]), filepath.Join(to, except[0]), except[1:]...)
}

// run runs the go tool in a folder, as somebody who has nothing but the release.
func (r release) run(folder string, args ...string) (string, error) {
	cmd := exec.Command("go", args...)
	cmd.Dir, cmd.Env = folder, r.environment
	out, err := cmd.CombinedOutput()
	return string(out), err
}

// program makes a module with a file of testdata in it, and gets what that imports.
func (r release) program(t *testing.T, file string, packages ...string) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join("testdata", file))
	if err != nil {
		t.Fatal(err)
	}
	folder := t.TempDir()
	if err := os.WriteFile(filepath.Join(folder, filepath.Base(file)), text, 0o600); err != nil {
		t.Fatal(err)
	}
	for _, args := range [][]string{{"mod", "init", "example.com/program"}, append([]string{"get"}, packages...)} {
		if out, err := r.run(folder, args...); err != nil {
			t.Fatalf("go %s: %v\n%s", strings.Join(args, " "), err, out)
		}
	}
	return folder
}
