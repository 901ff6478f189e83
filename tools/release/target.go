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

// A Target is a GOOS and GOARCH pair.
type Target struct{ OS, Arch string }

// Targets lists the platforms of a release.
var Targets = []Target{
	{"linux", "amd64"},
	{"linux", "arm64"},
	{"darwin", "amd64"},
	{"darwin", "arm64"},
	{"windows", "amd64"},
	{"windows", "arm64"},
}

func (t Target) String() string { return t.OS + "_" + t.Arch }

// BinaryName returns the file name of the executable on t.
func (t Target) BinaryName() string {
	if t.OS == "windows" {
		return "tutti.exe"
	}
	return "tutti"
}

// A Source is a checkout of a commit.
type Source struct {
	Dir        string
	Version    string // output of git describe, such as v0.2.0
	CommitTime time.Time
}

// InspectCheckout reads the version and commit time of the checkout in dir. Unless allowDirty is set, it fails if there
// are uncommitted changes, because the result would not be reproducible.
func InspectCheckout(ctx context.Context, dir string, allowDirty bool) (Source, error) {
	s := Source{Dir: dir}
	changes, err := s.run(ctx, nil, "git", "status", "--porcelain")
	if err != nil {
		return s, err
	}
	if len(changes) > 0 && !allowDirty {
		return s, fmt.Errorf("expected a clean checkout, found changes; commit them, or pass -allow-dirty:\n%s", changes)
	}
	// Git's default abbreviation length depends on the size of the clone.
	output, err := s.run(ctx, nil, "git", "describe", "--tags", "--always", "--dirty", "--abbrev=10")
	if err != nil {
		return s, err
	}
	s.Version = strings.TrimSpace(string(output))
	at, err := s.run(ctx, nil, "git", "log", "-1", "--format=%cI")
	if err != nil {
		return s, err
	}
	s.CommitTime, err = time.Parse(time.RFC3339, strings.TrimSpace(string(at)))
	s.CommitTime = s.CommitTime.UTC()
	return s, err
}

// Build compiles the binary for t, overriding environment variables that would change the result.
func (s Source) Build(ctx context.Context, t Target) ([]byte, error) {
	dir, err := os.MkdirTemp("", "tutti-release-")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir)
	out := filepath.Join(dir, t.BinaryName())
	env := []string{"CGO_ENABLED=0", "GOOS=" + t.OS, "GOARCH=" + t.Arch, "GOAMD64=v1", "GOARM64=v8.0", "GOFLAGS=-trimpath",
		"GOEXPERIMENT=", "GOWORK=off"}
	if _, err := s.run(ctx, env, "go", "build", "-buildvcs=true", "-ldflags", "-s -w -X main.version="+s.Version, "-o",
		out, "./cmd/tutti"); err != nil {
		return nil, err
	}
	return os.ReadFile(out)
}

func (s Source) run(ctx context.Context, env []string, name string, args ...string) ([]byte, error) {
	c := exec.CommandContext(ctx, name, args...)
	c.Dir, c.Env = s.Dir, append(os.Environ(), env...)
	var output bytes.Buffer
	c.Stderr = &output
	out, err := c.Output()
	if err != nil {
		return nil, fmt.Errorf("%s %s: %w\n%s", name, args[0], err, bytes.TrimSpace(output.Bytes()))
	}
	return out, nil
}

var gitDescribePattern = regexp.MustCompile(
	`^v?(\d+\.\d+\.\d+)(?:-([0-9A-Za-z.]+?))??(?:-(\d+)-g([0-9a-f]+))?(-dirty)?$`)

// PackageVersion converts the output of git describe to a version that dpkg and rpm sort correctly: v0.2.0-rc.1 becomes
// 0.2.0~rc.1, and the fifth commit after v0.2.0 becomes 0.2.0+5.gabc1234. Commits before the first tag sort by commit
// time, before all releases.
func PackageVersion(version string, at time.Time) string {
	m := gitDescribePattern.FindStringSubmatch(version)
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
