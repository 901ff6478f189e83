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

// A Module is something that the binary is made of, by somebody else.
type Module struct {
	Name, Version string
	URL           string   // a package URL, the name that such lists have for it
	Licences      []string // by their SPDX identifiers; none: not recognised, read the text
	Text          []byte   // licence and notices as its makers wrote them; nil: they are not at hand
}

// phrases tell licences apart, by words that no other of them has.
var phrases = []struct{ id, text string }{
	{"Apache-2.0", "apache license version 2.0"},
	{"MPL-2.0", "mozilla public license version 2.0"},
	{"MIT", "permission is hereby granted, free of charge, to any person obtaining a copy"},
	{"ISC", "permission to use, copy, modify, and/or distribute this software for any purpose"},
	{"BSD-3-Clause", "may be used to endorse or promote products derived from this software without specific prior written permission"},
	{"BSD-2-Clause", "redistribution and use in source and binary forms"},
}

var blanks = regexp.MustCompile(`[\s*#/]+`)

func recognise(text []byte) (ids []string) {
	plain := strings.ToLower(blanks.ReplaceAllString(string(text), " "))
	plain = strings.ReplaceAll(plain, "license, version", "license version")
	for _, p := range phrases {
		if strings.Contains(plain, p.text) && !(p.id == "BSD-2-Clause" && slices.Contains(ids, "BSD-3-Clause")) {
			ids = append(ids, p.id)
		}
	}
	return ids
}

var legal = regexp.MustCompile(`(?i)^(licen[cs]e|copying|notice|patents)`)

// readLicence reads what the makers of a module say about its use, from the files at its root.
func readLicence(folder string) (ids []string, text []byte, err error) {
	entries, err := os.ReadDir(folder)
	if err != nil {
		return nil, nil, err
	}
	var all bytes.Buffer
	for _, e := range entries {
		if e.IsDir() || !legal.MatchString(e.Name()) || strings.HasSuffix(e.Name(), ".go") {
			continue
		}
		data, err := os.ReadFile(filepath.Join(folder, e.Name()))
		if err != nil {
			return nil, nil, err
		}
		all.Write(bytes.TrimSpace(data))
		all.WriteString("\n\n")
		for _, id := range recognise(data) {
			if !slices.Contains(ids, id) {
				ids = append(ids, id)
			}
		}
	}
	return ids, all.Bytes(), nil
}

// Folders tells where the sources of all modules lie that a build may use, and that of Go itself as "std".
func (s Source) Folders(ctx context.Context) (map[string]string, error) {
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
		if path, folder, _ := strings.Cut(strings.TrimSpace(line), "\t"); folder != "" {
			out[path] = folder
		}
	}
	return out, nil
}

// Notices is one text with the licences of all modules, which go along with a binary.
func Notices(modules []Module) []byte {
	var out bytes.Buffer
	out.WriteString("Tutti is made of these works of others, too. Each is under its own licence.\n")
	for _, m := range modules {
		out.WriteString("\n" + strings.Repeat("=", 80) + "\n" + m.Name + " " + m.Version + "\n" + strings.Repeat("=", 80) + "\n\n")
		if len(m.Text) == 0 {
			out.WriteString("Licence: " + strings.Join(m.Licences, ", ") + "\n")
			continue
		}
		out.Write(bytes.TrimSpace(m.Text))
		out.WriteByte('\n')
	}
	return out.Bytes()
}
