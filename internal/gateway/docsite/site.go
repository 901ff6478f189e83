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

// Path is the URL prefix of the site.
const Path = "/docs/"

//go:embed assets
var assets embed.FS

var layoutTemplate = template.Must(template.ParseFS(assets, "assets/page.html"))

// page is the content of one page, without the layout.
type page struct {
	Path        string // relative to Path, without extension; "" is the home page
	Title       string
	Description string // first paragraph, used as the description
	Body        template.HTML
	Headings    []outlineEntry // headings for the page outline
	Parts       []textSection  // text for the search index
	Section     string         // section in the table of contents
	Previous    *entry         // neighbors in the table of contents
	Next        *entry
	Source      string // Markdown file relative to docs; empty for the API reference
}

// outlineEntry is a heading with its anchor.
type outlineEntry struct {
	ID, Text string
	Level    int
}

// textSection is the text under one heading.
type textSection struct{ id, heading, text string }

// buildSite parses all pages and returns the site's files by path.
func buildSite() (map[string]lazyFile, error) {
	contents, err := readContents(docs.Files)
	if err != nil {
		return nil, err
	}
	reference, err := readContract(api.OpenAPI, api.Tutti)
	if err != nil {
		return nil, fmt.Errorf("reading the contract: %w", err)
	}
	m := &pageBuilder{pages: docs.Files, operations: reference.operationPaths()}
	var pages []*page
	var failures []error
	for _, e := range contents.entries() {
		p, err := m.buildPage(e.Source)
		failures = append(failures, err)
		pages = append(pages, p)
	}
	if err := errors.Join(failures...); err != nil {
		return nil, err
	}
	generated, err := reference.pages()
	if err != nil {
		return nil, err
	}
	contents.add("API reference", generated)
	pages = append(pages, generated...)
	return assemble(contents, pages)
}

// lazyFile produces a file on its first call and caches it.
type lazyFile func() (*file, error)

func newLazyFile(read func() ([]byte, error), extension string) lazyFile {
	return sync.OnceValues(func() (*file, error) {
		text, err := read()
		if err != nil {
			return nil, err
		}
		return newFile(extension, text), nil
	})
}

// assemble returns the rendered pages, the static files and the search index by path.
func assemble(contents *contents, pages []*page) (map[string]lazyFile, error) {
	files := map[string]lazyFile{}
	contents.linkPages(pages)
	for _, p := range append(pages, &page{Path: "404", Title: "Page not found", Body: notFoundBody}) {
		files[p.Path] = newLazyFile(func() ([]byte, error) { return renderLayout(contents, p) }, ".html")
	}
	files["assets/diagram.css"] = newLazyFile(func() ([]byte, error) { return []byte(diagram.Style), nil }, ".css")
	files["assets/search.json"] = newLazyFile(func() ([]byte, error) { return json.Marshal(searchIndex(pages)) }, ".json")
	return files, errors.Join(addStaticFiles(files, assets, "assets"), addStaticFiles(files, docs.Files, "."))
}

const notFoundBody = `<p>The page may have moved. Press <kbd>/</kbd> to search, or use the table of contents.</p>`

// addStaticFiles adds all files under dir except HTML templates.
func addStaticFiles(files map[string]lazyFile, from fs.FS, dir string) error {
	return fs.WalkDir(from, dir, func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() || path.Ext(name) == ".html" {
			return err
		}
		files[name] = newLazyFile(func() ([]byte, error) { return fs.ReadFile(from, name) }, path.Ext(name))
		return nil
	})
}

func renderLayout(contents *contents, p *page) ([]byte, error) {
	var out bytes.Buffer
	err := layoutTemplate.Execute(&out, struct {
		*page
		Contents []section
		Root     string
	}{p, contents.sections, Path})
	return out.Bytes(), err
}

// pagePath returns the site path of a Markdown file. README.md maps to its directory.
func pagePath(source string) string {
	name := strings.TrimSuffix(source, ".md")
	if path.Base(name) == "README" {
		name = strings.TrimSuffix(strings.TrimSuffix(name, "README"), "/")
	}
	return name
}
