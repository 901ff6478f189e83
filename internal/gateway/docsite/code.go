package docsite

import (
	"fmt"
	"html/template"
	"io/fs"
	"path"
	"regexp"
	"strings"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/renderer"
	"github.com/yuin/goldmark/util"

	"github.com/tutti-io/tutti/internal/diagram"
)

// nodeRenderer renders code blocks with captions and links to BPMN models as diagrams.
type nodeRenderer struct {
	pages fs.FS
}

// RegisterFuncs implements renderer.NodeRenderer.
func (d *nodeRenderer) RegisterFuncs(r renderer.NodeRendererFuncRegisterer) {
	r.Register(ast.KindFencedCodeBlock, d.renderCode)
	r.Register(ast.KindHTMLBlock, func(util.BufWriter, []byte, ast.Node, bool) (ast.WalkStatus, error) {
		return ast.WalkSkipChildren, nil
	})
	r.Register(ast.KindLink, d.renderLink)
}

// directivePattern matches the HTML comments that affect how a code block or model is shown (see docs/docs.go).
var directivePattern = regexp.MustCompile(`<!-- (file|another terminal|start)(?:: (.+?))? -->`)

// directives returns the directives in the comment directly above a block.
func directives(n ast.Node, source []byte) map[string]string {
	all := map[string]string{}
	if above, ok := n.PreviousSibling().(*ast.HTMLBlock); ok {
		for _, found := range directivePattern.FindAllStringSubmatch(string(above.Lines().Value(source)), -1) {
			all[found[1]] = found[2]
		}
	}
	return all
}

func (d *nodeRenderer) renderCode(w util.BufWriter, source []byte, n ast.Node, entering bool) (ast.WalkStatus, error) {
	if !entering {
		return ast.WalkContinue, nil
	}
	block := n.(*ast.FencedCodeBlock)
	language := string(block.Language(source))
	text := string(block.Lines().Value(source))
	if before, ok := n.PreviousSibling().(*ast.FencedCodeBlock); ok && language == "text" &&
		string(before.Language(source)) == "sh" {
		_, _ = fmt.Fprintf(w, `<pre class="output" tabindex="0"><code>%s</code></pre>`, template.HTMLEscapeString(text))
		return ast.WalkSkipChildren, nil
	}
	caption, known := "", directives(n, source)
	if _, beside := known["another terminal"]; beside {
		caption = "In another terminal"
	}
	if name := known["file"]; name != "" {
		caption = "<code>" + template.HTMLEscapeString(name) + "</code>"
	}
	if caption != "" {
		caption = "<figcaption>" + caption + "</figcaption>"
	}
	_, _ = fmt.Fprintf(w, `<figure class="code">%s<pre tabindex="0"><code>%s</code></pre></figure>`,
		caption, highlightComments(language, text))
	return ast.WalkSkipChildren, nil
}

// commentPatterns match line comments, by language.
var commentPatterns = map[string]*regexp.Regexp{
	"sh": regexp.MustCompile(`(?m)(^|\s)(# .*)$`), "go": regexp.MustCompile(`(?m)(^|\s)(// .*)$`),
}

// highlightComments escapes code and wraps its comments in <i> elements.
func highlightComments(language, code string) string {
	safe := template.HTMLEscapeString(code)
	switch language {
	case "yaml", "dockerfile", "ini":
		language = "sh"
	case "js", "java":
		language = "go"
	}
	if find := commentPatterns[language]; find != nil {
		return find.ReplaceAllString(safe, `$1<i>$2</i>`)
	}
	return safe
}

// renderLink renders a link. A paragraph that contains only a link to a BPMN file becomes a diagram.
func (d *nodeRenderer) renderLink(w util.BufWriter, source []byte, n ast.Node, entering bool) (ast.WalkStatus, error) {
	to := string(n.(*ast.Link).Destination)
	alone := path.Ext(to) == ".bpmn" && n.Parent().Kind() == ast.KindParagraph && n.PreviousSibling() == nil &&
		n.NextSibling() == nil
	switch {
	case entering && alone:
		model, err := fs.ReadFile(d.pages, strings.TrimPrefix(to, Path))
		if err != nil {
			return ast.WalkStop, err
		}
		drawn, err := diagram.Draw(model, nil)
		if err != nil {
			return ast.WalkStop, fmt.Errorf("%s: %w", to, err)
		}
		start := ""
		if variables, found := directives(n.Parent(), source)["start"]; found {
			start = fmt.Sprintf(` data-start="%s"`, template.HTMLEscapeString(variables))
		}
		_, _ = fmt.Fprintf(w, `<span class="model"%s>%s<span class="foot"><a href="%s" download>`,
			start, drawn, template.HTMLEscapeString(to))
	case alone:
		_, _ = w.WriteString("</a></span></span>")
	case entering:
		_, _ = fmt.Fprintf(w, `<a href="%s">`, util.EscapeHTML(util.URLEscape([]byte(to), true)))
	default:
		_, _ = w.WriteString("</a>")
	}
	return ast.WalkContinue, nil
}
