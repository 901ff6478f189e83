package docsite

import (
	"bytes"
	"errors"
	"fmt"
	"html/template"
	"io/fs"
	"path"
	"regexp"
	"strings"
	"unicode"

	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/extension"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/renderer"
	"github.com/yuin/goldmark/renderer/html"
	"github.com/yuin/goldmark/text"
	"github.com/yuin/goldmark/util"
)

// repositoryURL is the base for links that point outside the docs directory.
const repositoryURL = "https://github.com/tutti-io/tutti/blob/main/"

// pageBuilder converts Markdown files to pages.
type pageBuilder struct {
	pages      fs.FS
	operations map[string]string // API reference path by operation ID
}

// buildPage renders a Markdown file. The error lists all its broken links.
func (m *pageBuilder) buildPage(source string) (*page, error) {
	content, err := fs.ReadFile(m.pages, source)
	if err != nil {
		return nil, fmt.Errorf("the table of contents names a page that does not exist: %w", err)
	}
	language := goldmark.New(goldmark.WithExtensions(extension.Table),
		goldmark.WithParserOptions(parser.WithAutoHeadingID()),
		goldmark.WithRendererOptions(html.WithUnsafe(),
			renderer.WithNodeRenderers(util.Prioritized(&nodeRenderer{m.pages}, 100))))
	tree := language.Parser().Parse(text.NewReader(content),
		parser.WithContext(parser.NewContext(parser.WithIDs(headingIDs{}))))
	failure := m.rewriteLinks(tree, source)
	var out bytes.Buffer
	if err := language.Renderer().Render(&out, content, tree); err != nil {
		return nil, fmt.Errorf("%s: %w", source, err)
	}
	p := &page{Path: pagePath(source), Source: source, Body: template.HTML(postprocess(out.String()))}
	p.extractText(tree, content)
	return p, failure
}

// rewriteLinks converts the links of a page to site URLs.
func (m *pageBuilder) rewriteLinks(tree ast.Node, source string) error {
	var failures []error
	_ = ast.Walk(tree, func(n ast.Node, entering bool) (ast.WalkStatus, error) {
		if !entering {
			return ast.WalkContinue, nil
		}
		var to *[]byte
		switch n := n.(type) {
		case *ast.Link:
			to = &n.Destination
		case *ast.Image:
			to = &n.Destination
		default:
			return ast.WalkContinue, nil
		}
		target, err := m.resolveLink(path.Dir(source), string(*to))
		if err != nil {
			failures = append(failures, fmt.Errorf("%s: %w", source, err))
		}
		*to = []byte(target)
		return ast.WalkContinue, nil
	})
	return errors.Join(failures...)
}

func (m *pageBuilder) resolveLink(dir, link string) (string, error) {
	if strings.HasPrefix(link, "#") || strings.Contains(link, ":") {
		return link, nil
	}
	name, fragment, _ := strings.Cut(link, "#")
	name = path.Join(dir, name)
	if fragment != "" {
		fragment = "#" + fragment
	}
	if name == "../api/openapi.json" || name == "../api/tutti.json" {
		if fragment == "" {
			return Path + referencePath, nil
		}
		if at, found := m.operations[fragment[1:]]; found {
			return Path + at, nil
		}
		return "", fmt.Errorf("the contract has no operation %s", fragment[1:])
	}
	if outside, found := strings.CutPrefix(name, "../"); found {
		return repositoryURL + outside + fragment, nil
	}
	if _, err := fs.Stat(m.pages, name); err != nil {
		return "", fmt.Errorf("link target %s does not exist", name)
	}
	if path.Ext(name) == ".md" {
		name = pagePath(name)
	}
	return Path + name + fragment, nil
}

// extractText sets the title, headings and searchable text of p.
func (p *page) extractText(tree ast.Node, content []byte) {
	current := textSection{}
	for n := tree.FirstChild(); n != nil; n = n.NextSibling() {
		words := strings.Join(strings.Fields(plainText(n, content)), " ")
		h, isHeading := n.(*ast.Heading)
		switch {
		case isHeading && h.Level == 1:
			p.Title = words
		case isHeading:
			p.Parts = append(p.Parts, current)
			id, _ := h.AttributeString("id")
			name, _ := id.([]byte)
			current = textSection{id: string(name), heading: words}
			p.Headings = append(p.Headings, outlineEntry{ID: string(name), Text: words, Level: h.Level})
		default:
			if p.Description == "" && n.Kind() == ast.KindParagraph {
				p.Description = words
			}
			current.text += words + " "
		}
	}
	p.Parts = append(p.Parts, current)
}

// plainText returns the text of a node and its descendants without markup.
func plainText(n ast.Node, content []byte) string {
	var out strings.Builder
	_ = ast.Walk(n, func(n ast.Node, entering bool) (ast.WalkStatus, error) {
		if !entering {
			if n.Type() == ast.TypeBlock {
				out.WriteByte(' ')
			}
			return ast.WalkContinue, nil
		}
		switch n := n.(type) {
		case *ast.Text:
			out.Write(n.Segment.Value(content))
			if n.SoftLineBreak() || n.HardLineBreak() {
				out.WriteByte(' ')
			}
		case *ast.FencedCodeBlock:
			out.Write(n.Lines().Value(content))
		case *ast.HTMLBlock:
			return ast.WalkSkipChildren, nil
		}
		return ast.WalkContinue, nil
	})
	return out.String()
}

// headingIDs generates the same heading anchors as GitHub, so that links work in both places.
type headingIDs map[string]int

// Generate returns a unique anchor for a heading. It implements goldmark's parser.IDs.
func (all headingIDs) Generate(value []byte, _ ast.NodeKind) []byte {
	id := strings.Map(func(r rune) rune {
		switch {
		case unicode.IsLetter(r), unicode.IsDigit(r), r == '-', r == '_':
			return unicode.ToLower(r)
		case r == ' ':
			return '-'
		}
		return -1
	}, string(bytes.TrimSpace(value)))
	all[id]++
	if n := all[id]; n > 1 {
		id = fmt.Sprintf("%s-%d", id, n-1)
	}
	return []byte(id)
}

// Put marks an anchor as used. It implements goldmark's parser.IDs.
func (all headingIDs) Put(value []byte) { all[string(value)]++ }

// headingPattern matches a rendered h2 or h3 element and captures its level, ID and content.
var headingPattern = regexp.MustCompile(`(?s)<h([23]) id="([^"]+)">(.*?)</h[23]>`)

// postprocess adds an anchor link to each heading and makes wide tables scrollable.
func postprocess(body string) string {
	body = headingPattern.ReplaceAllString(body,
		`<h$1 id="$2">$3<a class="anchor" href="#$2" aria-label="Link to this section">#</a></h$1>`)
	body = strings.ReplaceAll(body, "<table>", `<div class="wide" tabindex="0"><table>`)
	return strings.ReplaceAll(body, "</table>", "</table></div>")
}
