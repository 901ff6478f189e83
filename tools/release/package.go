package release

import (
	"bytes"
	"crypto/md5"
	"fmt"
	"strings"
	"time"

	"github.com/google/rpmpack"
)

// A Package is what a package manager of a Linux installs.
type Package struct {
	Version string // as PackageVersion makes it
	Arch    string // as Go calls it
	At      time.Time
	Files   []File
	Install string // a shell script that runs after files were put in place
	Remove  string // one that runs before they go for good
}

// NewPackage is the package of a server that systemd runs.
func NewPackage(s Source, arch string, files []File) Package {
	return Package{Version: PackageVersion(s.Version, s.At), Arch: arch, At: s.At, Files: files, Install: onInstall, Remove: onRemove}
}

const (
	summary     = "Runs BPMN processes behind the Orchestration Cluster REST API"
	description = "One program without a database beside it. Models, workers and clients made for such a cluster work with it as they are."
	homepage    = "https://github.com/tutti-io/tutti"
	maintainer  = "Tutti contributors"
)

// Deb makes a package for Debian, Ubuntu and their kin: an ar archive of a version, what there is to know, and the files.
func (p Package) Deb() ([]byte, error) {
	files := withFolders(p.Files)
	size, sums := 0, strings.Builder{}
	for _, f := range files {
		if size += (len(f.Data) + 1023) / 1024; !strings.HasSuffix(f.Name, "/") {
			fmt.Fprintf(&sums, "%x  %s\n", md5.Sum(f.Data), f.Name) // the format knows no other
		}
	}
	control := fmt.Sprintf("Package: tutti\nVersion: %s\nArchitecture: %s\nMaintainer: %s\nInstalled-Size: %d\nSection: net\nPriority: optional\nHomepage: %s\nDescription: %s\n %s\n",
		p.Version, p.Arch, maintainer, size, homepage, summary, description)
	about := []File{{Name: "control", Mode: 0o644, Data: []byte(control)}, {Name: "md5sums", Mode: 0o644, Data: []byte(sums.String())},
		{Name: "postinst", Mode: 0o755, Data: []byte("#!/bin/sh\nset -e\n[ \"$1\" = configure ] || exit 0\n" + p.Install)},
		{Name: "prerm", Mode: 0o755, Data: []byte("#!/bin/sh\nset -e\n[ \"$1\" = remove ] || exit 0\n" + p.Remove)}}
	parts := []File{{Name: "debian-binary", Data: []byte("2.0\n")}}
	for _, part := range []struct {
		name  string
		files []File
	}{{"control.tar.gz", about}, {"data.tar.gz", files}} {
		packed, err := Tar(p.At, "./", part.files)
		if err != nil {
			return nil, err
		}
		if packed, err = Gzip(packed); err != nil {
			return nil, err
		}
		parts = append(parts, File{Name: part.name, Data: packed})
	}
	var out bytes.Buffer
	out.WriteString("!<arch>\n")
	for _, part := range parts {
		fmt.Fprintf(&out, "%-16s%-12d%-6d%-6d%-8s%-10d`\n", part.Name, p.At.Unix(), 0, 0, "100644", len(part.Data))
		if out.Write(part.Data); len(part.Data)%2 == 1 {
			out.WriteByte('\n')
		}
	}
	return out.Bytes(), nil
}

// RPM makes a package for Fedora, Red Hat, SUSE and their kin.
func (p Package) RPM() ([]byte, error) {
	arch := map[string]string{"amd64": "x86_64", "arm64": "aarch64"}[p.Arch]
	r, err := rpmpack.NewRPM(rpmpack.RPMMetaData{
		Name: "tutti", Version: p.Version, Release: "1", Arch: arch, Summary: summary, Description: description, URL: homepage, Vendor: "Tutti",
		Packager: maintainer, Licence: "Apache-2.0", BuildTime: p.At, BuildHost: "localhost", Compressor: "gzip", Epoch: rpmpack.NoEpoch,
	})
	if err != nil {
		return nil, err
	}
	for _, f := range p.Files {
		r.AddFile(rpmpack.RPMFile{Name: "/" + f.Name, Mode: uint(f.Mode), Body: f.Data, MTime: uint32(p.At.Unix()), Owner: "root", Group: "root"})
	}
	r.AddPostin(p.Install)
	r.AddPreun("[ \"$1\" = 0 ] || exit 0\n" + p.Remove)
	var out bytes.Buffer
	err = r.Write(&out)
	return out.Bytes(), err
}
