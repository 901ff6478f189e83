package release

import (
	"bytes"
	"context"
	"encoding/pem"
	"os"
	"path/filepath"
	"strings"

	"golang.org/x/crypto/x509roots/fallback/bundle"
)

// Along is what goes with every binary.
type Along struct {
	Texts       []File            // README.md, LICENSE, CHANGELOG.md
	Completions map[string]string // by shell
	Service     []byte            // for systemd
}

// Gather reads what goes along from the checkout, and asks the binary of this machine for its completions.
func (s Source) Gather(ctx context.Context, program string) (Along, error) {
	a := Along{Completions: map[string]string{}}
	for _, name := range []string{"CHANGELOG.md", "LICENSE", "README.md"} {
		data, err := os.ReadFile(filepath.Join(s.Folder, name))
		if err != nil {
			return a, err
		}
		a.Texts = append(a.Texts, File{Name: name, Mode: 0o644, Data: data})
	}
	for _, shell := range []string{"bash", "zsh", "fish", "powershell"} {
		script, err := s.run(ctx, nil, program, "completion", shell)
		if err != nil {
			return a, err
		}
		a.Completions[shell] = string(script)
	}
	var err error
	a.Service, err = os.ReadFile(filepath.Join(s.Folder, "packaging", "tutti.service"))
	return a, err
}

// Archive lists the files of the archive for a target.
func (a Along) Archive(t Target, binary, notices []byte) []File {
	files := []File{{Name: t.Program(), Mode: 0o755, Data: binary}, {Name: "NOTICES.txt", Mode: 0o644, Data: notices}}
	files = append(files, a.Texts...)
	for shell, name := range map[string]string{"bash": "tutti.bash", "zsh": "_tutti", "fish": "tutti.fish", "powershell": "tutti.ps1"} {
		files = append(files, File{Name: "completions/" + name, Mode: 0o644, Data: []byte(a.Completions[shell])})
	}
	if t.OS == "linux" {
		files = append(files, File{Name: "tutti.service", Mode: 0o644, Data: a.Service})
	}
	return sorted(files)
}

// Installed lists the files as a package of a Linux puts them into place.
func (a Along) Installed(binary, notices []byte) []File {
	files := []File{
		{Name: "usr/bin/tutti", Mode: 0o755, Data: binary},
		{Name: "usr/lib/systemd/system/tutti.service", Mode: 0o644, Data: a.Service},
		{Name: "usr/share/bash-completion/completions/tutti", Mode: 0o644, Data: []byte(a.Completions["bash"])},
		{Name: "usr/share/fish/vendor_completions.d/tutti.fish", Mode: 0o644, Data: []byte(a.Completions["fish"])},
		{Name: "usr/share/zsh/site-functions/_tutti", Mode: 0o644, Data: []byte(a.Completions["zsh"])},
		{Name: "usr/share/doc/tutti/copyright", Mode: 0o644, Data: notices},
	}
	return sorted(append(files, below("usr/share/doc/tutti", a.Texts)...))
}

// The scripts of the packages. A server that runs is started again on the new version; one that does not is left alone.
const (
	onInstall = `if [ -d /run/systemd/system ]; then
	systemctl daemon-reload || true
	systemctl try-restart tutti.service || true
fi
`
	onRemove = `if [ -d /run/systemd/system ]; then
	systemctl disable --now tutti.service || true
fi
`
)

// Container is the image for an architecture: the binary, the certificates by which it knows others, and two folders to write into.
func Container(s Source, arch string, binary []byte) *Image {
	return &Image{
		Arch: arch,
		Files: withFolders([]File{
			{Name: "data/", Mode: 0o700, Owner: Nobody},
			{Name: "etc/ssl/certs/ca-certificates.crt", Mode: 0o644, Data: roots()},
			{Name: "tmp/", Mode: 0o1777},
			{Name: "tutti", Mode: 0o755, Data: binary},
		}),
		Config: map[string]any{
			"User":         "65532:65532",
			"Entrypoint":   []string{"/tutti"},
			"Cmd":          []string{"serve"},
			"WorkingDir":   "/data",
			"Env":          []string{"TUTTI_DATA=/data", "TUTTI_LISTEN=:8080", "TUTTI_MANAGEMENT=:9600"},
			"Volumes":      map[string]any{"/data": struct{}{}},
			"ExposedPorts": map[string]any{"8080/tcp": struct{}{}, "9600/tcp": struct{}{}, "26500/tcp": struct{}{}},
			"Healthcheck":  map[string]any{"Test": []string{"CMD", "/tutti", "health"}, "Interval": 10e9, "Timeout": 5e9, "StartPeriod": 60e9, "Retries": 3},
			"Labels": map[string]string{"org.opencontainers.image.title": "Tutti", "org.opencontainers.image.description": summary, "org.opencontainers.image.source": homepage,
				"org.opencontainers.image.version": s.Version, "org.opencontainers.image.licenses": "Apache-2.0"},
		},
	}
}

// roots are the authorities that the web trusts, as the Go project keeps them. Those that are trusted for a part of their certificates only are
// left out, as a file cannot say so.
func roots() []byte {
	var out bytes.Buffer
	for root := range bundle.Roots() {
		if root.Constraint == nil {
			_ = pem.Encode(&out, &pem.Block{Type: "CERTIFICATE", Bytes: root.Certificate}) // a buffer takes all
		}
	}
	return out.Bytes()
}

// Chart packs the Helm chart, with the version that the image has.
func (s Source) Chart() ([]byte, error) {
	root, files := filepath.Join(s.Folder, "packaging", "helm", "tutti"), []File{}
	err := filepath.WalkDir(root, func(path string, e os.DirEntry, err error) error {
		if err != nil || e.IsDir() {
			return err
		}
		data, err := os.ReadFile(path)
		name, _ := filepath.Rel(root, path)
		if name == "Chart.yaml" {
			data = bytes.ReplaceAll(data, []byte("0.0.0"), []byte(ChartVersion(s.Version)))
			data = bytes.ReplaceAll(data, []byte("unreleased"), []byte(s.Version))
		}
		files = append(files, File{Name: filepath.ToSlash(name), Mode: 0o644, Data: data})
		return err
	})
	if err != nil {
		return nil, err
	}
	return TarGz(s.At, "tutti", files)
}

// ChartVersion is a version as Helm wants it, which is semantic versioning without the v. A commit may look like a number, which must not begin with a zero there.
func ChartVersion(version string) string {
	if described.MatchString(version) {
		return strings.TrimPrefix(version, "v")
	}
	return "0.0.0-g" + version
}
