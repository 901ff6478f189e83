package apigen

import (
	"bytes"
	"errors"
	"fmt"
	"go/format"
	"strings"
)

// File is a generated file.
type File struct {
	Name    string
	Content []byte
}

// emitter writes the lines of a Go file.
type emitter struct{ b bytes.Buffer }

// line writes one line, formatted as by fmt.Printf if there are args.
func (e *emitter) line(text string, args ...any) {
	if len(args) > 0 {
		fmt.Fprintf(&e.b, text, args...)
	} else {
		e.b.WriteString(text)
	}
	e.b.WriteByte('\n')
}

// comment writes a doc comment, wrapped at 120 columns.
func (e *emitter) comment(indent, text string) {
	const width = 116
	for _, paragraph := range strings.Split(text, "\n") {
		line := ""
		for _, word := range strings.Fields(paragraph) {
			if line != "" && len(line)+len(word) > width {
				e.line("%s", indent+"// "+line)
				line = ""
			}
			if line != "" {
				line += " "
			}
			line += word
		}
		if line != "" {
			e.line("%s", indent+"// "+line)
		}
	}
}

// file returns the written source, formatted by gofmt.
func (e *emitter) file(name string) (File, error) {
	content, err := format.Source(e.b.Bytes())
	if err != nil {
		return File{}, fmt.Errorf("formatting %s: %w\n%s", name, err, e.b.String())
	}
	return File{name, content}, nil
}

const generatedMark = "// Code generated from api/openapi.json by tools/apigen; DO NOT EDIT."

func newFile(pkg string, imports ...string) *emitter {
	e := &emitter{}
	e.line("%s", generatedMark)
	e.line("")
	e.line("package %s", pkg)
	e.line("")
	if len(imports) > 0 {
		e.line("import (")
		for _, path := range imports {
			e.line("\t%q", path)
		}
		e.line(")")
		e.line("")
	}
	return e
}

// docSentence joins a name and a description, or fallback if doc is empty, into a Go doc comment. If startsWithVerb is
// set the description follows the name directly; a noun phrase follows "is".
func docSentence(name, doc, fallback string, startsWithVerb bool) string {
	if doc == "" {
		doc = fallback
	}
	first, _, _ := strings.Cut(doc, " ")
	switch {
	case doc == "":
		return ""
	case startsWithVerb:
		return name + " " + strings.ToLower(doc[:1]) + doc[1:]
	case startsNounPhrase[first]:
		return name + " is " + strings.ToLower(doc[:1]) + doc[1:]
	}
	return name + ": " + doc
}

// startsNounPhrase holds the words that can begin a noun phrase.
var startsNounPhrase = map[string]bool{
	"The":   true,
	"A":     true,
	"An":    true,
	"What":  true,
	"How":   true,
	"Who":   true,
	"Where": true,
	"Which": true,
	"Why":   true,
}

// fileSpec pairs a file name with the function that emits the file.
type fileSpec struct {
	name string
	emit func() *emitter
}

// emitAll emits the files in order. Emitters panic with a string on unsupported input; emitAll returns it as an error.
func emitAll(parts []fileSpec) (files []File, err error) {
	defer func() {
		switch cause := recover().(type) {
		case nil:
		case string:
			files, err = nil, errors.New(cause)
		default:
			panic(cause)
		}
	}()
	for _, p := range parts {
		f, err := p.emit().file(p.name)
		if err != nil {
			return nil, err
		}
		files = append(files, f)
	}
	return files, nil
}
