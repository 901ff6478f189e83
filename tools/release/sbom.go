package release

import (
	"bytes"
	"crypto/sha256"
	"debug/buildinfo"
	"encoding/json"
	"fmt"
	"strings"
	"time"
)

// Modules tells what a binary is made of: what Go noted in it, and Go itself. Folders has where the sources of each lie.
func Modules(binary []byte, folders map[string]string) ([]Module, error) {
	info, err := buildinfo.Read(bytes.NewReader(binary))
	if err != nil {
		return nil, fmt.Errorf("reading what the binary is made of: %w", err)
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
		m.URL = "pkg:golang/" + m.Name + "@" + strings.ReplaceAll(m.Version, "+", "%2B")
		folder, ok := folders[m.Name]
		if !ok {
			return nil, fmt.Errorf("the sources of %s are not here: go mod download fetches them", m.Name)
		}
		if m.Licences, m.Text, err = readLicence(folder); err != nil {
			return nil, err
		}
	}
	return out, nil
}

type component struct {
	Type     string              `json:"type"`
	Ref      string              `json:"bom-ref"`
	Name     string              `json:"name"`
	Version  string              `json:"version"`
	Hashes   []map[string]string `json:"hashes,omitempty"`
	Licences []map[string]any    `json:"licenses,omitempty"`
	URL      string              `json:"purl"`
}

// SBOM lists what a binary is made of, in the form of CycloneDX.
func SBOM(version string, at time.Time, binary []byte, modules []Module) ([]byte, error) {
	sum := sha256.Sum256(binary)
	url := "pkg:golang/github.com/tutti-io/tutti@" + version
	main := component{Type: "application", Ref: url, Name: "tutti", Version: version, URL: url, Licences: licences([]string{"Apache-2.0"}),
		Hashes: []map[string]string{{"alg": "SHA-256", "content": fmt.Sprintf("%x", sum)}}}
	parts, refs := []component{}, []string{}
	for _, m := range modules {
		parts = append(parts, component{Type: "library", Ref: m.URL, Name: m.Name, Version: m.Version, Licences: licences(m.Licences), URL: m.URL})
		refs = append(refs, m.URL)
	}
	sum[6], sum[8] = sum[6]&0x0f|0x80, sum[8]&0x3f|0x80 // a UUID that says nothing but what it was made from
	return json.MarshalIndent(map[string]any{
		"bomFormat": "CycloneDX", "specVersion": "1.6", "version": 1,
		"serialNumber": fmt.Sprintf("urn:uuid:%x-%x-%x-%x-%x", sum[:4], sum[4:6], sum[6:8], sum[8:10], sum[10:16]),
		"metadata":     map[string]any{"timestamp": at, "component": main},
		"components":   parts,
		"dependencies": []any{map[string]any{"ref": url, "dependsOn": refs}},
	}, "", " ")
}

// licences writes them as the form wants it: an identifier of the list, an expression of several, or just words.
func licences(ids []string) []map[string]any {
	all := strings.Join(ids, " AND ")
	switch {
	case all == "":
		return nil
	case strings.HasPrefix(all, "SEE "):
		return []map[string]any{{"license": map[string]string{"name": all}}}
	case strings.Contains(all, " "):
		return []map[string]any{{"expression": all}}
	}
	return []map[string]any{{"license": map[string]string{"id": all}}}
}
