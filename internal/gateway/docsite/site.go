package docsite

import (
	"bytes"
	"embed"
	"encoding/json"
	"errors"
	"fmt"
	"html/template"
	"io/fs"
	"path"
	"strings"
	"sync"

	"github.com/tutti-io/tutti/api"
	"github.com/tutti-io/tutti/docs"
	"github.com/tutti-io/tutti/internal/diagram"
)

// Path is where the site begins.
const Path = "/docs/"

//go:embed look
var look embed.FS

var frame = template.Must(template.ParseFS(look, "look/page.html"))

// A page is one address of the site, before it is put into the frame.
type page struct {
	Path    string // below Path, without an ending; "" is the first
	Title   string
	Lead    string // one sentence for those who search
	Body    template.HTML
	Heads   []head // its headings, for the list beside it
	Parts   []part // its text, for the search
	Section string // of the table of contents
	Before  *entry // in the order of the contents
	After   *entry
	Source  string // the file it was made of, below docs; empty: the contract
}

// A head is a heading that links can lead to.
type head struct {
	ID, Text string
	Level    int
}

// A part is the text below one heading.
type part struct{ id, head, text string }

// build reads the pages and says how each file of the site is made: pages, what they show, and the index of the search.
func build() (map[string]making, error) {
	contents, err := readContents(docs.Files)
	if err != nil {
		return nil, err
	}
	reference, err := readContract(api.OpenAPI)
	if err != nil {
		return nil, fmt.Errorf("reading the contract: %w", err)
	}
	m := &maker{pages: docs.Files, operations: reference.addresses()}
	var pages []*page
	var failures []error
	for _, e := range contents.all() {
		p, err := m.page(e.Source)
		failures = append(failures, err)
		pages = append(pages, p)
	}
	if err := errors.Join(failures...); err != nil {
		return nil, err
	}
	made, err := reference.pages()
	if err != nil {
		return nil, err
	}
	contents.add("API reference", made)
	pages = append(pages, made...)
	return assemble(contents, pages)
}

// A making makes a file when somebody asks for it first.
type making func() (*file, error)

func when(read func() ([]byte, error), ending string) making {
	return sync.OnceValues(func() (*file, error) {
		text, err := read()
		if err != nil {
			return nil, err
		}
		return newFile(ending, text), nil
	})
}

// assemble puts the pages into the frame and what they need beside them.
func assemble(contents *contents, pages []*page) (map[string]making, error) {
	files := map[string]making{}
	contents.order(pages)
	for _, p := range append(pages, &page{Path: "404", Title: "There is no such page", Body: lost}) {
		files[p.Path] = when(func() ([]byte, error) { return framed(contents, p) }, ".html")
	}
	files["look/diagram.css"] = when(func() ([]byte, error) { return []byte(diagram.Style), nil }, ".css")
	files["look/search.json"] = when(func() ([]byte, error) { return json.Marshal(searchable(pages)) }, ".json")
	return files, errors.Join(take(files, look, "look"), take(files, docs.Files, "."))
}

const lost = `<p>Maybe it has moved. The search finds it by a word: press <kbd>/</kbd>, or choose from the contents.</p>`

// take adds the files of a folder as they are: styles, letters, pictures, models, and the pages as Markdown for those who want text.
func take(files map[string]making, from fs.FS, folder string) error {
	return fs.WalkDir(from, folder, func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() || path.Ext(name) == ".html" {
			return err
		}
		files[name] = when(func() ([]byte, error) { return fs.ReadFile(from, name) }, path.Ext(name))
		return nil
	})
}

func framed(contents *contents, p *page) ([]byte, error) {
	var out bytes.Buffer
	err := frame.Execute(&out, struct {
		*page
		Contents []section
		Root     string
	}{p, contents.sections, Path})
	return out.Bytes(), err
}

// address is where a page of docs lies on the site: README.md stands for its folder.
func address(source string) string {
	name := strings.TrimSuffix(source, ".md")
	if path.Base(name) == "README" {
		name = strings.TrimSuffix(strings.TrimSuffix(name, "README"), "/")
	}
	return name
}
