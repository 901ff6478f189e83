package release

import (
	"archive/tar"
	"archive/zip"
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"go.yaml.in/yaml/v3"
)

var commitTime = time.Date(2026, 12, 17, 21, 30, 0, 0, time.UTC)

// buildReleaseCommand returns a real binary with Go build information.
func buildReleaseCommand(t *testing.T) []byte {
	t.Helper()
	path := filepath.Join(t.TempDir(), "release")
	if out, err := exec.Command("go", "build", "-o", path, "./cmd/release").CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	data, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return data
}

var testExtras = Extras{
	Documents:   []File{{Name: "LICENSE", Mode: 0o644, Data: []byte("Apache License\nVersion 2.0")}},
	Completions: map[string]string{"bash": "b", "zsh": "z", "fish": "f", "powershell": "p"},
	Service:     []byte("[Service]\n"),
}

func must[T any](t *testing.T) func(T, error) T {
	return func(v T, err error) T {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
		return v
	}
}

// untar returns the contents of a tar archive, gzipped or not, by file name.
func untar(t *testing.T, packed []byte) map[string]string {
	t.Helper()
	var in io.Reader = bytes.NewReader(packed)
	if bytes.HasPrefix(packed, []byte{0x1f, 0x8b}) {
		in = must[*gzip.Reader](t)(gzip.NewReader(in))
	}
	files := map[string]string{}
	for r := tar.NewReader(in); ; {
		h, err := r.Next()
		if err == io.EOF {
			return files
		}
		if err != nil {
			t.Fatal(err)
		}
		if !h.ModTime.Equal(commitTime) {
			t.Errorf("%s has time %v, want the commit time", h.Name, h.ModTime)
		}
		files[h.Name] = string(must[[]byte](t)(io.ReadAll(r)))
	}
}

func TestArtifactsAreReproducible(t *testing.T) {
	binary := []byte(strings.Repeat("a program ", 1000))
	source := Source{Version: "v0.2.0", CommitTime: commitTime}
	pack := func() map[string][]byte {
		p := NewPackage(source, "arm64", testExtras.PackageFiles(binary, nil))
		image := NewImage(source, "arm64", binary)
		files := testExtras.ArchiveFiles(Target{"linux", "arm64"}, binary, nil)
		return map[string][]byte{
			"tar":   must[[]byte](t)(TarGz(commitTime, "tutti", files)),
			"zip":   must[[]byte](t)(Zip(commitTime, "tutti", files)),
			"deb":   must[[]byte](t)(p.Deb()),
			"rpm":   must[[]byte](t)(p.RPM()),
			"image": must[[]byte](t)(ImageArchive(commitTime, "tutti", "v0.2.0", image)),
		}
	}
	first, second := pack(), pack()
	for kind := range first {
		if !bytes.Equal(first[kind], second[kind]) {
			t.Errorf("%s: packed twice, the bytes differ", kind)
		}
	}
}

func TestArchiveContents(t *testing.T) {
	files := untar(t, must[[]byte](t)(TarGz(commitTime, "tutti_linux", testExtras.ArchiveFiles(Target{"linux", "amd64"},
		[]byte("program"), []byte("n")))))
	for _, name := range []string{"tutti", "LICENSE", "NOTICES.txt", "tutti.service", "completions/_tutti"} {
		if files["tutti_linux/"+name] == "" {
			t.Errorf("%s is not in the archive, which has %v", name, files)
		}
	}
	packed := must[[]byte](t)(Zip(commitTime, "w", testExtras.ArchiveFiles(Target{"windows", "amd64"}, []byte("program"),
		[]byte("n"))))
	z := must[*zip.Reader](t)(zip.NewReader(bytes.NewReader(packed), int64(len(packed))))
	if !slices.ContainsFunc(z.File, func(f *zip.File) bool { return f.Name == "w/tutti.exe" && f.Mode()&0o100 != 0 }) {
		t.Error("the archive for Windows has no tutti.exe")
	}
}

// TestDebianPackage parses the package, and also has dpkg-deb read it if that is installed.
func TestDebianPackage(t *testing.T) {
	p := NewPackage(Source{Version: "v0.2.0-rc.1-3-gabc1234", CommitTime: commitTime}, "amd64",
		testExtras.PackageFiles([]byte("program"), []byte("n")))
	packed := must[[]byte](t)(p.Deb())
	parts := map[string][]byte{}
	for rest := packed[len("!<arch>\n"):]; len(rest) > 0; {
		var size int
		if _, err := fmt.Sscan(string(rest[48:58]), &size); err != nil {
			t.Fatal(err)
		}
		parts[strings.TrimSpace(string(rest[:16]))] = rest[60 : 60+size]
		rest = rest[min(len(rest), 60+size+size%2):]
	}
	if control := untar(t, parts["control.tar.gz"])["./control"]; !strings.Contains(control,
		"Version: 0.2.0~rc.1+3.gabc1234\n") {
		t.Errorf("unexpected control file:\n%s", control)
	}
	if files := untar(t, parts["data.tar.gz"]); files["./usr/bin/tutti"] != "program" ||
		files["./usr/lib/systemd/system/tutti.service"] == "" {
		t.Errorf("the package has %v", files)
	}
	if _, err := exec.LookPath("dpkg-deb"); err != nil {
		t.Skip("dpkg-deb is not installed")
	}
	file := filepath.Join(t.TempDir(), "tutti.deb")
	if err := os.WriteFile(file, packed, 0o600); err != nil {
		t.Fatal(err)
	}
	if out, err := exec.Command("dpkg-deb", "--contents", file).CombinedOutput(); err != nil ||
		!strings.Contains(string(out), "./usr/bin/tutti") {
		t.Errorf("dpkg-deb: %v\n%s", err, out)
	}
}

// TestImageDigestsAndContents follows the digests from the index to the layers, as a container runtime does.
func TestImageDigestsAndContents(t *testing.T) {
	source := Source{Version: "v0.2.0", CommitTime: commitTime}
	packed := must[[]byte](t)(ImageArchive(commitTime, "tutti", "v0.2.0", NewImage(source, "amd64", []byte("for amd64")),
		NewImage(source, "arm64", []byte("for arm64"))))
	files := untar(t, packed)
	type descriptor struct {
		Digest   string
		Size     int
		Platform map[string]string
	}
	type node struct {
		Manifests, Layers []descriptor
		Config            descriptor
	}
	read := func(d descriptor, into any) string {
		t.Helper()
		data := files["blobs/sha256/"+strings.TrimPrefix(d.Digest, "sha256:")]
		if len(data) != d.Size || fmt.Sprintf("sha256:%x", sha256.Sum256([]byte(data))) != d.Digest {
			t.Fatalf("%s is not what its digest says", d.Digest)
		}
		if into != nil {
			if err := json.Unmarshal([]byte(data), into); err != nil {
				t.Fatal(err)
			}
		}
		return data
	}
	var index, inner node
	if err := json.Unmarshal([]byte(files["index.json"]), &index); err != nil {
		t.Fatal(err)
	}
	read(index.Manifests[0], &inner)
	for _, arch := range []string{"amd64", "arm64"} {
		at := slices.IndexFunc(inner.Manifests, func(d descriptor) bool { return d.Platform["architecture"] == arch })
		var manifest node
		read(inner.Manifests[at], &manifest)
		var config struct {
			Architecture string
			Config       struct{ User string }
			Rootfs       struct {
				DiffIDs []string `json:"diff_ids"`
			}
		}
		read(manifest.Config, &config)
		layer := read(manifest.Layers[0], nil)
		plain := must[[]byte](t)(io.ReadAll(must[*gzip.Reader](t)(gzip.NewReader(strings.NewReader(layer)))))
		if config.Architecture != arch || config.Config.User == "" || config.Rootfs.DiffIDs[0] != fmt.Sprintf("sha256:%x",
			sha256.Sum256(plain)) {
			t.Errorf("the image for %s says %+v", arch, config)
		}
		inside := untar(t, plain)
		if inside["tutti"] != "for "+arch ||
			strings.Count(inside["etc/ssl/certs/ca-certificates.crt"], "BEGIN CERTIFICATE") < 50 {
			t.Errorf("the image for %s lacks the program or the root certificates", arch)
		}
	}
}

func TestSBOMAndNotices(t *testing.T) {
	binary := buildReleaseCommand(t)
	dirs := must[map[string]string](t)(Source{Dir: "."}.ModuleDirs(t.Context()))
	modules := must[[]Module](t)(GoModules(binary, dirs))
	licenses := map[string]string{}
	for _, m := range modules {
		licenses[m.Name] = strings.Join(m.Licenses, " ")
	}
	for name, want := range map[string]string{
		"std":                                    "BSD-3-Clause",
		"github.com/google/go-containerregistry": "Apache-2.0",
		"github.com/goreleaser/nfpm/v2":          "MIT",
	} {
		if licenses[name] != want {
			t.Errorf("%s is under %q, want %s", name, licenses[name], want)
		}
	}
	if notices := string(Notices(modules)); !strings.Contains(notices, "Permission is hereby granted") {
		t.Error("the notices do not have the texts of the licenses")
	}
	var list struct {
		BOMFormat  string
		Components []struct{ Purl string }
	}
	if err := json.Unmarshal(must[[]byte](t)(SBOM("v0.2.0", commitTime, binary, modules)), &list); err != nil ||
		list.BOMFormat != "CycloneDX" || len(list.Components) != len(modules) {
		t.Errorf("%v %+v", err, list)
	}
	console := must[[]Module](t)(ConsoleModules("../.."))
	if !slices.ContainsFunc(console, func(m Module) bool { return strings.HasPrefix(m.PackageURL, "pkg:npm/bpmn-js@") }) {
		t.Error("the console's packages are not listed")
	}
	if notices := string(Notices(console)); strings.Count(notices, "Copyright") < len(console)/2 ||
		!strings.Contains(notices, "Camunda Services GmbH") {
		t.Error("the notices lack the copyright lines of the console's packages")
	}
}

func TestVersionsForPackageManagers(t *testing.T) {
	for version, want := range map[string]string{
		"v0.2.0":            "0.2.0",
		"v0.2.0-rc.1":       "0.2.0~rc.1",
		"v0.2.0-5-gabc1234": "0.2.0+5.gabc1234",
		"v0.2.0-dirty":      "0.2.0+dirty",
		"a02adff":           "0.0.0~20261217213000.a02adff",
		"a02adff-dirty":     "0.0.0~20261217213000.a02adff.dirty",
	} {
		if got := PackageVersion(version, commitTime); got != want {
			t.Errorf("%s: got %s, want %s", version, got, want)
		}
	}
}

func TestVersionIgnoresGitAbbreviationSetting(t *testing.T) {
	dir, names := t.TempDir(), map[string]bool{}
	git := func(args ...string) {
		t.Helper()
		c := exec.Command("git",
			append([]string{"-C", dir, "-c", "user.name=a", "-c", "user.email=a@b.c", "-c", "commit.gpgsign=false"}, args...)...)
		if out, err := c.CombinedOutput(); err != nil {
			t.Fatalf("%v\n%s", err, out)
		}
	}
	git("init", "--quiet")
	git("commit", "--quiet", "--allow-empty", "--message", "a")
	for _, length := range []string{"7", "12"} {
		git("config", "core.abbrev", length)
		names[must[Source](t)(InspectCheckout(t.Context(), dir, false)).Version] = true
	}
	if len(names) != 1 {
		t.Errorf("the same commit is called %v", names)
	}
}

func TestChartVersionOfNumericCommitHash(t *testing.T) {
	packed := must[[]byte](t)(Source{Dir: "../..", Version: "0123456789", CommitTime: commitTime}.Chart())
	var chart map[string]any
	if err := yaml.Unmarshal([]byte(untar(t, packed)["tutti/Chart.yaml"]), &chart); err != nil {
		t.Fatal(err)
	}
	if chart["appVersion"] != "0123456789" || chart["version"] != "0.0.0-g0123456789" {
		t.Errorf("got version %v and appVersion %v", chart["version"], chart["appVersion"])
	}
}
