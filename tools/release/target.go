package release

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"time"
)

// A Target is a kind of machine.
type Target struct{ OS, Arch string }

// Targets are the machines that a release is for.
var Targets = []Target{
	{"linux", "amd64"}, {"linux", "arm64"}, {"darwin", "amd64"}, {"darwin", "arm64"}, {"windows", "amd64"}, {"windows", "arm64"},
}

func (t Target) String() string { return t.OS + "_" + t.Arch }

// Program is the name of the binary there.
func (t Target) Program() string {
	if t.OS == "windows" {
		return "tutti.exe"
	}
	return "tutti"
}

// A Source is a checkout of a commit.
type Source struct {
	Folder  string
	Version string    // as git describes it, such as v0.2.0
	At      time.Time // when it was committed
}

// Checkout looks at a checkout. One with changes is refused, as nobody else could make the same from it.
func Checkout(ctx context.Context, folder string, changed bool) (Source, error) {
	s := Source{Folder: folder}
	changes, err := s.run(ctx, nil, "git", "status", "--porcelain")
	if err != nil {
		return s, err
	}
	if len(changes) > 0 && !changed {
		return s, fmt.Errorf("expected a clean checkout, found changes; commit them, or pack them all the same with -changed:\n%s", changes)
	}
	// Git shortens a commit as it sees fit, which depends on how much of the history is there.
	said, err := s.run(ctx, nil, "git", "describe", "--tags", "--always", "--dirty", "--abbrev=10")
	if err != nil {
		return s, err
	}
	s.Version = strings.TrimSpace(string(said))
	at, err := s.run(ctx, nil, "git", "log", "-1", "--format=%cI")
	if err != nil {
		return s, err
	}
	s.At, err = time.Parse(time.RFC3339, strings.TrimSpace(string(at)))
	s.At = s.At.UTC()
	return s, err
}

// Build makes the binary for a target. What this machine's environment would change in it is overridden.
func (s Source) Build(ctx context.Context, t Target) ([]byte, error) {
	folder, err := os.MkdirTemp("", "tutti-release-")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(folder)
	out := filepath.Join(folder, t.Program())
	env := []string{"CGO_ENABLED=0", "GOOS=" + t.OS, "GOARCH=" + t.Arch, "GOAMD64=v1", "GOARM64=v8.0", "GOFLAGS=-trimpath", "GOEXPERIMENT=", "GOWORK=off"}
	if _, err := s.run(ctx, env, "go", "build", "-buildvcs=true", "-ldflags", "-s -w -X main.version="+s.Version, "-o", out, "./cmd/tutti"); err != nil {
		return nil, err
	}
	return os.ReadFile(out)
}

func (s Source) run(ctx context.Context, env []string, name string, args ...string) ([]byte, error) {
	c := exec.CommandContext(ctx, name, args...)
	c.Dir, c.Env = s.Folder, append(os.Environ(), env...)
	var said bytes.Buffer
	c.Stderr = &said
	out, err := c.Output()
	if err != nil {
		return nil, fmt.Errorf("%s %s: %w\n%s", name, args[0], err, bytes.TrimSpace(said.Bytes()))
	}
	return out, nil
}

var described = regexp.MustCompile(`^v?(\d+\.\d+\.\d+)(?:-([0-9A-Za-z.]+?))??(?:-(\d+)-g([0-9a-f]+))?(-dirty)?$`)

// PackageVersion is a version in the words of package managers, in which later ones are greater: v0.2.0-rc.1 is 0.2.0~rc.1, and the fifth
// commit after v0.2.0 is 0.2.0+5.gabc1234. A commit before any tag is less than any release, and than a later one.
func PackageVersion(version string, at time.Time) string {
	m := described.FindStringSubmatch(version)
	if m == nil {
		return "0.0.0~" + at.UTC().Format("20060102150405") + "." + strings.ReplaceAll(version, "-", ".")
	}
	out := m[1]
	if m[2] != "" {
		out += "~" + m[2]
	}
	if m[3] != "" {
		out += "+" + m[3] + ".g" + m[4]
	}
	if m[5] != "" {
		out += "+dirty"
	}
	return out
}
