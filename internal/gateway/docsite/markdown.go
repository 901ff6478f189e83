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

// repository is where links lead that leave the folder docs.
const repository = "https://github.com/tutti-io/tutti/blob/main/"

// A maker makes pages of Markdown.
type maker struct {
	pages      fs.FS
	operations map[string]string // where the reference has them, by their ids
}

// page renders a file. The error names every link in it that leads nowhere.
func (m *maker) page(source string) (*page, error) {
	content, err := fs.ReadFile(m.pages, source)
	if err != nil {
		return nil, fmt.Errorf("the table of contents names a page that is not there: %w", err)
	}
	language := goldmark.New(goldmark.WithExtensions(extension.Table), goldmark.WithParserOptions(parser.WithAutoHeadingID()),
		goldmark.WithRendererOptions(html.WithUnsafe(), renderer.WithNodeRenderers(util.Prioritized(&drawer{m.pages}, 100))))
	tree := language.Parser().Parse(text.NewReader(content), parser.WithContext(parser.NewContext(parser.WithIDs(ids{}))))
	failure := m.lead(tree, source)
	var out bytes.Buffer
	if err := language.Renderer().Render(&out, content, tree); err != nil {
		return nil, fmt.Errorf("%s: %w", source, err)
	}
	p := &page{Path: address(source), Source: source, Body: template.HTML(finish(out.String()))}
	p.read(tree, content)
	return p, failure
}

// lead turns the links of a page into addresses of the site.
func (m *maker) lead(tree ast.Node, source string) error {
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
		place, err := m.place(path.Dir(source), string(*to))
		if err != nil {
			failures = append(failures, fmt.Errorf("%s: %w", source, err))
		}
		*to = []byte(place)
		return ast.WalkContinue, nil
	})
	return errors.Join(failures...)
}

func (m *maker) place(folder, link string) (string, error) {
	if strings.HasPrefix(link, "#") || strings.Contains(link, ":") {
		return link, nil
	}
	name, fragment, _ := strings.Cut(link, "#")
	name = path.Join(folder, name)
	if fragment != "" {
		fragment = "#" + fragment
	}
	if name == "../api/openapi.json" {
		if fragment == "" {
			return Path + reference, nil
		}
		if at, found := m.operations[fragment[1:]]; found {
			return Path + at, nil
		}
		return "", fmt.Errorf("the contract has no operation %s", fragment[1:])
	}
	if outside, found := strings.CutPrefix(name, "../"); found {
		return repository + outside + fragment, nil
	}
	if _, err := fs.Stat(m.pages, name); err != nil {
		return "", fmt.Errorf("a link leads to %s, which is not there", name)
	}
	if path.Ext(name) == ".md" {
		name = address(name)
	}
	return Path + name + fragment, nil
}

// read takes title, headings and text of a page out of it.
func (p *page) read(tree ast.Node, content []byte) {
	now := part{}
	for n := tree.FirstChild(); n != nil; n = n.NextSibling() {
		words := strings.Join(strings.Fields(plain(n, content)), " ")
		h, isHeading := n.(*ast.Heading)
		switch {
		case isHeading && h.Level == 1:
			p.Title = words
		case isHeading:
			p.Parts = append(p.Parts, now)
			id, _ := h.AttributeString("id")
			name, _ := id.([]byte)
			now = part{id: string(name), head: words}
			p.Heads = append(p.Heads, head{ID: string(name), Text: words, Level: h.Level})
		default:
			if p.Lead == "" && n.Kind() == ast.KindParagraph {
				p.Lead = words
			}
			now.text += words + " "
		}
	}
	p.Parts = append(p.Parts, now)
}

// plain is what stands in a node and below it, without marks.
func plain(n ast.Node, content []byte) string {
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

// ids names headings as forges do, so that one link works in both places.
type ids map[string]int

func (all ids) Generate(value []byte, _ ast.NodeKind) []byte {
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

func (all ids) Put(value []byte) { all[string(value)]++ }

var heading = regexp.MustCompile(`(?s)<h([23]) id="([^"]+)">(.*?)</h[23]>`)

// finish puts a link to itself beside each heading, and lets wide tables scroll by themselves.
func finish(body string) string {
	body = heading.ReplaceAllString(body, `<h$1 id="$2">$3<a class="here" href="#$2" aria-label="Link to this part">#</a></h$1>`)
	body = strings.ReplaceAll(body, "<table>", `<div class="wide" tabindex="0"><table>`)
	return strings.ReplaceAll(body, "</table>", "</table></div>")
}
