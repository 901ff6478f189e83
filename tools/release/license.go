package release

import (
	"bytes"
	"context"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// A Module is a third-party Go module or npm package contained in the binary.
type Module struct {
	Name, Version string
	PackageURL    string   // the purl that identifies it in an SBOM
	Licenses      []string // SPDX identifiers; empty if the license was not recognized
	LicenseText   []byte   // contents of its license and notice files, if available
}

// licensePhrases identify licenses by a distinctive phrase.
var licensePhrases = []struct{ id, text string }{
	{"Apache-2.0", "apache license version 2.0"},
	{"MPL-2.0", "mozilla public license version 2.0"},
	{"MIT", "permission is hereby granted, free of charge, to any person obtaining a copy"},
	{"ISC", "permission to use, copy, modify, and/or distribute this software for any purpose"},
	{"BSD-3-Clause",
		"may be used to endorse or promote products derived from this software without specific prior written permission"},
	{"BSD-2-Clause", "redistribution and use in source and binary forms"},
}

// licenseSeparators matches the white space and comment markers that are ignored when comparing license texts.
var licenseSeparators = regexp.MustCompile(`[\s*#/]+`)

func detectLicenses(text []byte) (ids []string) {
	plain := strings.ToLower(licenseSeparators.ReplaceAllString(string(text), " "))
	plain = strings.ReplaceAll(plain, "license, version", "license version")
	for _, p := range licensePhrases {
		if strings.Contains(plain, p.text) && !(p.id == "BSD-2-Clause" && slices.Contains(ids, "BSD-3-Clause")) {
			ids = append(ids, p.id)
		}
	}
	return ids
}

var licenseFileName = regexp.MustCompile(`(?i)^(licen[cs]e|copying|notice|patents)`)

// readLicense returns the SPDX identifiers and the concatenated text of the license and notice files in dir.
func readLicense(dir string) (ids []string, text []byte, err error) {
	entries, err := os.ReadDir(dir)
	if err != nil {
		return nil, nil, err
	}
	var all bytes.Buffer
	for _, e := range entries {
		if e.IsDir() || !licenseFileName.MatchString(e.Name()) || strings.HasSuffix(e.Name(), ".go") {
			continue
		}
		data, err := os.ReadFile(filepath.Join(dir, e.Name()))
		if err != nil {
			return nil, nil, err
		}
		all.Write(bytes.TrimSpace(data))
		all.WriteString("\n\n")
		for _, id := range detectLicenses(data) {
			if !slices.Contains(ids, id) {
				ids = append(ids, id)
			}
		}
	}
	return ids, all.Bytes(), nil
}

// ModuleDirs returns the source directory of every downloaded module by module path, and GOROOT under "std".
func (s Source) ModuleDirs(ctx context.Context) (map[string]string, error) {
	list, err := s.run(ctx, nil, "go", "list", "-m", "-f", "{{.Path}}\t{{.Dir}}", "all")
	if err != nil {
		return nil, err
	}
	root, err := s.run(ctx, nil, "go", "env", "GOROOT")
	if err != nil {
		return nil, err
	}
	out := map[string]string{"std": strings.TrimSpace(string(root))}
	for line := range strings.Lines(string(list)) {
		if path, dir, _ := strings.Cut(strings.TrimSpace(line), "\t"); dir != "" {
			out[path] = dir
		}
	}
	return out, nil
}

// Notices returns the contents of NOTICES.txt: the license texts of all modules.
func Notices(modules []Module) []byte {
	var out bytes.Buffer
	out.WriteString("Tutti includes the following third-party software, each under its own license.\n")
	for _, m := range modules {
		out.WriteString("\n" + strings.Repeat("=", 80) + "\n" + m.Name + " " + m.Version + "\n" + strings.Repeat("=", 80) +
			"\n\n")
		if len(m.LicenseText) == 0 {
			out.WriteString("License: " + strings.Join(m.Licenses, ", ") + "\n")
			continue
		}
		out.Write(bytes.TrimSpace(m.LicenseText))
		out.WriteByte('\n')
	}
	return out.Bytes()
}
