package release

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/goreleaser/nfpm/v2"
	"github.com/goreleaser/nfpm/v2/deb"
	"github.com/goreleaser/nfpm/v2/files"
	"github.com/goreleaser/nfpm/v2/rpm"
)

const (
	summary     = "Workflow engine for BPMN and DMN, compatible with Camunda 8"
	description = "A single binary that serves the Orchestration Cluster API and needs no external database."
	homepage    = "https://github.com/tutti-io/tutti"
	maintainer  = "Tutti contributors"
)

// postInstallScript restarts a running server on the new version. rpm passes the number of installed versions.
const postInstallScript = `#!/bin/sh
case "$1" in configure | [0-9]*) ;; *) exit 0 ;; esac
if [ -d /run/systemd/system ]; then
	systemctl daemon-reload || true
	systemctl try-restart tutti.service || true
fi
`

// preRemoveScript stops the server when the package is removed, but not when it is upgraded.
const preRemoveScript = `#!/bin/sh
case "$1" in remove | 0) ;; *) exit 0 ;; esac
if [ -d /run/systemd/system ]; then
	systemctl disable --now tutti.service || true
fi
`

// A Package describes a Linux package that installs the server as a systemd service.
type Package struct {
	Version string // result of PackageVersion
	Arch    string // a GOARCH value
	ModTime time.Time
	Files   []File
}

// NewPackage returns the package of contents for the commit s and the architecture arch.
func NewPackage(s Source, arch string, contents []File) Package {
	return Package{Version: PackageVersion(s.Version, s.CommitTime), Arch: arch, ModTime: s.CommitTime, Files: contents}
}

// Deb returns the package in Debian's format.
func (p Package) Deb() ([]byte, error) { return p.build(deb.Default) }

// RPM returns the package in the format of Fedora, Red Hat and SUSE.
func (p Package) RPM() ([]byte, error) { return p.build(rpm.DefaultRPM) }

func (p Package) build(packager nfpm.Packager) ([]byte, error) {
	dir, err := os.MkdirTemp("", "tutti-package-") // nfpm reads its input from disk
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir)
	scripts := []File{{Name: "postinst", Data: []byte(postInstallScript)}, {Name: "prerm", Data: []byte(preRemoveScript)}}
	for _, f := range slices.Concat(scripts, p.Files) {
		path := filepath.Join(dir, f.Name)
		if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
			return nil, err
		}
		if err := os.WriteFile(path, f.Data, 0o600); err != nil {
			return nil, err
		}
	}
	info := &nfpm.Info{
		Name: "tutti", Arch: p.Arch, Version: p.Version, VersionSchema: "none", MTime: p.ModTime,
		Section: "net", Priority: "optional", Maintainer: maintainer, Vendor: "Tutti", License: "Apache-2.0",
		Description: summary + "\n" + description, Homepage: homepage, DisableGlobbing: true,
	}
	info.RPM.BuildHost = "localhost"
	info.Scripts = nfpm.Scripts{PostInstall: filepath.Join(dir, "postinst"), PreRemove: filepath.Join(dir, "prerm")}
	for _, f := range p.Files {
		info.Contents = append(info.Contents, &files.Content{
			Source:      filepath.Join(dir, f.Name),
			Destination: "/" + f.Name,
			FileInfo:    &files.ContentFileInfo{Mode: f.Mode, MTime: p.ModTime},
		})
	}
	var out bytes.Buffer
	if err := packager.Package(nfpm.WithDefaults(info), &out); err != nil {
		return nil, fmt.Errorf("building the package for %s: %w", p.Arch, err)
	}
	return out.Bytes(), nil
}
