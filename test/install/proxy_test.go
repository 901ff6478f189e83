//go:build integration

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
	version = "v0.0.1" // constant, so that the build cache is reused
)

// A release is an environment in which the go command resolves this module to the checkout.
type release struct {
	environment []string
}

// newRelease publishes the checkout to a temporary module proxy.
func newRelease(t *testing.T) release {
	t.Helper()
	dir := t.TempDir()
	proxy, cache := filepath.Join(dir, "proxy"), filepath.Join(dir, "modules")
	publish(t, filepath.Join(proxy, filepath.FromSlash(module), "@v"))
	known := goEnv(t, "GOMODCACHE", "GOPROXY", "GOSUMDB")
	// Reuse the module cache for all other modules, without adding this one to it.
	linkTree(t, known[0], cache, "github.com", "tutti-io")
	linkTree(t, filepath.Join(known[0], "cache", "download"), filepath.Join(cache, "cache", "download"), "github.com",
		"tutti-io")
	return release{append(os.Environ(),
		"GOWORK=off", "GOFLAGS=-trimpath -modcacherw", "GOMODCACHE="+cache, "GOBIN="+filepath.Join(dir, "bin"),
		"GOPROXY=file://"+filepath.ToSlash(proxy)+","+known[1], "GONOSUMDB="+module, "GOSUMDB="+known[2])}
}

func goEnv(t *testing.T, names ...string) []string {
	t.Helper()
	out, err := exec.Command("go", append([]string{"env"}, names...)...).Output()
	if err != nil {
		t.Fatal(err)
	}
	return strings.Split(string(out), "\n")
}

// publish writes the checkout, including uncommitted files but not the nested tools module, as a module version.
func publish(t *testing.T, dir string) {
	t.Helper()
	list := exec.Command("git", "ls-files", "--cached", "--others", "--exclude-standard", "-z")
	list.Dir = root
	names, err := list.Output()
	if _, missing := os.Stat(root + "/.git"); err != nil && missing != nil {
		t.Skip("SKIPPED: these files are no git checkout, so it is not known which belong to a release, and nothing was " +
			"built outside of them")
	}
	if err != nil {
		t.Fatal("asking git which files belong to this checkout:", err)
	}
	if err := os.MkdirAll(dir, 0o700); err != nil {
		t.Fatal(err)
	}
	archive, err := os.Create(filepath.Join(dir, version+".zip"))
	if err != nil {
		t.Fatal(err)
	}
	defer archive.Close()
	w := zip.NewWriter(archive)
	for _, name := range strings.Split(strings.Trim(string(names), "\x00"), "\x00") {
		if strings.HasPrefix(name, "tools/") {
			continue
		}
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
	for name, text := range map[string]string{
		"list":            version,
		version + ".info": fmt.Sprintf(`{"Version": %q}`, version),
		version + ".mod":  string(requirements),
	} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
}

// linkTree fills the directory to with symlinks to the entries of from, leaving out the path except.
func linkTree(t *testing.T, from, to string, except ...string) {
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
	linkTree(t, filepath.Join(from, except[0]), filepath.Join(to, except[0]), except[1:]...)
}

// run runs the go command in dir.
func (r release) run(dir string, args ...string) (string, error) {
	cmd := exec.Command("go", args...)
	cmd.Dir, cmd.Env = dir, r.environment
	out, err := cmd.CombinedOutput()
	return string(out), err
}

// newModule creates a module from a file in testdata, adds packages to it and returns its directory.
func (r release) newModule(t *testing.T, file string, packages ...string) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join("testdata", file))
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, filepath.Base(file)), text, 0o600); err != nil {
		t.Fatal(err)
	}
	for _, args := range [][]string{{"mod", "init", "example.com/program"}, append([]string{"get"}, packages...)} {
		if out, err := r.run(dir, args...); err != nil {
			t.Fatalf("go %s: %v\n%s", strings.Join(args, " "), err, out)
		}
	}
	return dir
}
