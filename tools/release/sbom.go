package release

import (
	"bytes"
	"crypto/sha256"
	"debug/buildinfo"
	"fmt"
	"strings"
	"time"

	cdx "github.com/CycloneDX/cyclonedx-go"
	"github.com/google/uuid"
)

// GoModules returns the Go modules linked into binary, including the standard library. dirs is the result of
// [Source.ModuleDirs].
func GoModules(binary []byte, dirs map[string]string) ([]Module, error) {
	info, err := buildinfo.Read(bytes.NewReader(binary))
	if err != nil {
		return nil, fmt.Errorf("reading the binary's build information: %w", err)
	}
	out := []Module{{Name: "std", Version: strings.TrimPrefix(info.GoVersion, "go")}}
	for _, d := range info.Deps {
		if d.Replace != nil {
			d = d.Replace
		}
		out = append(out, Module{Name: d.Path, Version: d.Version})
	}
	for i := range out {
		m := &out[i]
		m.PackageURL = "pkg:golang/" + m.Name + "@" + strings.ReplaceAll(m.Version, "+", "%2B")
		dir, ok := dirs[m.Name]
		if !ok {
			return nil, fmt.Errorf("the sources of %s are missing: run go mod download", m.Name)
		}
		if m.Licenses, m.LicenseText, err = readLicense(dir); err != nil {
			return nil, err
		}
	}
	return out, nil
}

// SBOM returns the software bill of materials of binary as CycloneDX 1.6 JSON.
func SBOM(version string, created time.Time, binary []byte, modules []Module) ([]byte, error) {
	digest := sha256.Sum256(binary)
	application := sbomComponent(cdx.ComponentTypeApplication, Module{
		Name: "tutti", Version: version, Licenses: []string{"Apache-2.0"},
		PackageURL: "pkg:golang/github.com/tutti-io/tutti@" + version,
	})
	application.Hashes = &[]cdx.Hash{{Algorithm: cdx.HashAlgoSHA256, Value: fmt.Sprintf("%x", digest)}}
	var libraries []cdx.Component
	var refs []string
	for _, m := range modules {
		libraries = append(libraries, sbomComponent(cdx.ComponentTypeLibrary, m))
		refs = append(refs, m.PackageURL)
	}
	bom := cdx.NewBOM()
	bom.SerialNumber = uuid.NewSHA1(uuid.NameSpaceOID, digest[:]).URN() // derived, so that it is reproducible
	bom.Metadata = &cdx.Metadata{Timestamp: created.Format(time.RFC3339), Component: &application}
	bom.Components = &libraries
	bom.Dependencies = &[]cdx.Dependency{{Ref: application.BOMRef, Dependencies: &refs}}
	var out bytes.Buffer
	err := cdx.NewBOMEncoder(&out, cdx.BOMFileFormatJSON).SetPretty(true).EncodeVersion(bom, cdx.SpecVersion1_6)
	return out.Bytes(), err
}

func sbomComponent(kind cdx.ComponentType, m Module) cdx.Component {
	c := cdx.Component{Type: kind, BOMRef: m.PackageURL, Name: m.Name, Version: m.Version, PackageURL: m.PackageURL}
	switch license := strings.Join(m.Licenses, " AND "); {
	case strings.HasPrefix(license, "SEE "): // npm's "SEE LICENSE IN <file>"
		c.Licenses = &cdx.Licenses{{License: &cdx.License{Name: license}}}
	case strings.Contains(license, " "):
		c.Licenses = &cdx.Licenses{{Expression: license}}
	case license != "":
		c.Licenses = &cdx.Licenses{{License: &cdx.License{ID: license}}}
	}
	return c
}
