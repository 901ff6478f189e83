// Package diagram renders BPMN models as SVG for the documentation and coverage reports.
package diagram

import (
	_ "embed"
	"fmt"
	"html/template"
	"strings"
	"unicode/utf8"
)

// Style is the CSS for diagrams. It takes its colors from the page's --ink, --ink2 and --sheet properties.
//
//go:embed diagram.css
var Style string

// Draw renders a model as SVG for a page that includes [Style]. The optional mark returns the CSS classes and tooltip
// for an element or flow.
func Draw(model []byte, mark func(id string) (classes, tooltip string)) (string, error) {
	p, err := parseLayout(model)
	if err != nil {
		return "", err
	}
	if mark == nil {
		mark = func(string) (string, string) { return "", "" }
	}
	var out strings.Builder
	x, y, w, h := p.viewBox()
	_, _ = fmt.Fprintf(&out,
		`<svg class="diagram" role="img" aria-label="%s" viewBox="%s %s %s %s" width="%s" height="%s">`,
		template.HTMLEscapeString(p.altText()),
		coord(x), coord(y), coord(w), coord(h), coord(w*1.3), coord(h*1.3)) // scaled to match the page's font size
	marked := func(id string, draw func()) {
		classes, tooltip := mark(id)
		if classes == "" && tooltip == "" {
			draw()
			return
		}
		_, _ = fmt.Fprintf(&out, `<g class="%s"><title>%s</title>`,
			template.HTMLEscapeString(classes), template.HTMLEscapeString(tooltip))
		draw()
		out.WriteString("</g>")
	}
	shapes := func(scopes bool) {
		for _, s := range p.Shapes {
			if e := p.elements[s.Element]; e != nil && e.isScope(s) == scopes {
				marked(s.Element, func() { e.draw(&out, s) })
			}
		}
	}
	shapes(true) // draw scopes beneath their flows
	for _, e := range p.Edges {
		marked(e.Element, func() { p.drawEdge(&out, e) })
	}
	shapes(false)
	out.WriteString("</svg>")
	return out.String(), nil
}

// isScope reports whether e is drawn as a container.
func (e *element) isScope(s shape) bool {
	return e.isFrame() || strings.HasSuffix(strings.ToLower(e.kind), "subprocess") && s.Expanded != "false"
}

// isFrame reports whether e is a pool, lane or group.
func (e *element) isFrame() bool {
	return e.kind == "participant" || e.kind == "lane" || e.kind == "group"
}

// altText returns a description for screen readers.
func (p *layout) altText() string {
	var names []string
	for _, s := range p.Shapes {
		if e := p.elements[s.Element]; e != nil && e.name != "" {
			names = append(names, e.name)
		}
	}
	return "Diagram: " + strings.Join(names, ", ")
}

func (p *layout) drawEdge(out *strings.Builder, e edge) {
	if len(e.Points) < 2 {
		return
	}
	var points []string
	for _, point := range e.Points {
		points = append(points, coord(point.X)+","+coord(point.Y))
	}
	flow, class := p.elements[e.Element], "flow"
	if flow != nil && flow.kind == "association" {
		class = "flow dotted"
	}
	_, _ = fmt.Fprintf(out, `<polyline class="%s" points="%s"/>`, class, strings.Join(points, " "))
	last, before := e.Points[len(e.Points)-1], e.Points[len(e.Points)-2]
	dx, dy := sign(last.X-before.X), sign(last.Y-before.Y)
	if class == "flow" {
		_, _ = fmt.Fprintf(out, `<path class="tip" d="M%s %sl%s %sl%s %sz"/>`, coord(last.X), coord(last.Y),
			coord(-9*dx-4*dy), coord(-9*dy-4*dx), coord(8*dy), coord(8*dx))
	}
	if p.defaults[e.Element] {
		first, second := e.Points[0], e.Points[1]
		dx, dy := sign(second.X-first.X), sign(second.Y-first.Y)
		_, _ = fmt.Fprintf(out, `<path class="flow" d="M%s %sl%s %s"/>`,
			coord(first.X+12*dx-4), coord(first.Y+12*dy-4*(dx*dx-dy*dy)), coord(8), coord(8*(dx*dx-dy*dy)))
	}
	if flow != nil && flow.name != "" && e.Label != nil {
		cx, cy := e.Label.center()
		drawLabel(out, "label", flow.name, cx, cy, 16)
	}
}

func sign(f float64) float64 {
	switch {
	case f > 0:
		return 1
	case f < 0:
		return -1
	}
	return 0
}

func (e *element) draw(out *strings.Builder, s shape) {
	b := s.Bounds
	cx, cy := b.center()
	switch {
	case strings.HasSuffix(e.kind, "Event"):
		e.drawEvent(out, cx, cy, b.W/2)
	case strings.HasSuffix(e.kind, "Gateway"):
		_, _ = fmt.Fprintf(out, `<path class="shape" d="M%s %sL%s %sL%s %sL%s %sz"/>`,
			coord(cx), coord(b.Y), coord(b.X+b.W), coord(cy), coord(cx), coord(b.Y+b.H), coord(b.X), coord(cy))
		drawIcon(out, gatewayIcons[e.kind], cx, cy)
	case e.kind == "textAnnotation":
		_, _ = fmt.Fprintf(out, `<path class="flow" d="M%s %sh-10v%sh10"/>`, coord(b.X+10), coord(b.Y), coord(b.H))
		return
	case e.isFrame():
		e.drawFrame(out, s)
		return
	case strings.HasPrefix(e.kind, "data"):
		_, _ = fmt.Fprintf(out, `<rect class="shape" x="%s" y="%s" width="%s" height="%s"/>`,
			coord(b.X), coord(b.Y), coord(b.W), coord(b.H))
	default:
		e.drawActivity(out, s)
		return
	}
	if e.name != "" {
		if s.Label != nil {
			cx, cy = s.Label.center()
		} else {
			cy = b.Y + b.H + 14
		}
		drawLabel(out, "label", e.name, cx, cy, 16)
	}
}

// drawFrame draws a pool, lane or group. Pool and lane names are rotated.
func (e *element) drawFrame(out *strings.Builder, s shape) {
	b, class := s.Bounds, "shape"
	if e.kind == "group" {
		class += " dashed"
	}
	_, _ = fmt.Fprintf(out, `<rect class="%s" x="%s" y="%s" width="%s" height="%s"/>`,
		class, coord(b.X), coord(b.Y), coord(b.W), coord(b.H))
	if e.name != "" && e.kind != "group" {
		_, cy := b.center()
		_, _ = fmt.Fprintf(out, `<text class="label" transform="translate(%s %s) rotate(-90)">%s</text>`,
			coord(b.X+19), coord(cy), template.HTMLEscapeString(e.name))
	}
}

func (e *element) drawEvent(out *strings.Builder, cx, cy, r float64) {
	class := "shape"
	if e.kind == "endEvent" {
		class += " end"
	}
	if e.nonInterrupting {
		class += " non-interrupting"
	}
	_, _ = fmt.Fprintf(out, `<circle class="%s" cx="%s" cy="%s" r="%s"/>`, class, coord(cx), coord(cy), coord(r))
	if e.kind == "boundaryEvent" || strings.HasPrefix(e.kind, "intermediate") {
		_, _ = fmt.Fprintf(out, `<circle class="%s ring" cx="%s" cy="%s" r="%s"/>`, class, coord(cx), coord(cy), coord(r-3.5))
	}
	if e.event != "" {
		class := "mark"
		if e.throws {
			class += " solid"
		}
		_, _ = fmt.Fprintf(out, `<path class="%s" transform="translate(%s %s)" d="%s"/>`,
			class, coord(cx), coord(cy), eventIcons[e.event])
	}
}

func (e *element) drawActivity(out *strings.Builder, s shape) {
	b := s.Bounds
	cx, cy := b.center()
	class := "shape"
	if e.triggered {
		class += " dashed"
	}
	if e.kind == "callActivity" {
		class += " heavy"
	}
	_, _ = fmt.Fprintf(out, `<rect class="%s" x="%s" y="%s" width="%s" height="%s" rx="7"/>`,
		class, coord(b.X), coord(b.Y), coord(b.W), coord(b.H))
	if e.isScope(s) {
		_, _ = fmt.Fprintf(out, `<text class="scope" x="%s" y="%s">%s</text>`,
			coord(b.X+10), coord(b.Y+18), template.HTMLEscapeString(e.name))
	} else {
		drawLabel(out, "", e.name, cx, cy+4, 15)
	}
	if sign := taskIcons[e.kind]; sign != "" {
		drawIcon(out, sign, b.X+15, b.Y+14)
	}
	below := ""
	switch {
	case e.loop == "parallel":
		below = "M-4-5v10M0-5v10M4-5v10"
	case e.loop == "sequential":
		below = "M-5-4h10M-5 0h10M-5 4h10"
	case e.kind == "adHocSubProcess":
		below = "M-8 2c3-7 5-6 8-3s5 3 8-2"
	}
	drawIcon(out, below, cx, b.Y+b.H-11)
}

func drawIcon(out *strings.Builder, d string, x, y float64) {
	if d != "" {
		_, _ = fmt.Fprintf(out, `<path class="mark" transform="translate(%s %s)" d="%s"/>`, coord(x), coord(y), d)
	}
}

// drawLabel draws word-wrapped text centered on (cx, cy).
func drawLabel(out *strings.Builder, class, text string, cx, cy float64, lineLength int) {
	var lines []string
	for word := range strings.FieldsSeq(text) {
		if n := len(lines); n > 0 && utf8.RuneCountInString(lines[n-1])+1+utf8.RuneCountInString(word) <= lineLength {
			lines[n-1] += " " + word
			continue
		}
		lines = append(lines, word)
	}
	const height = 14
	top := cy - float64(len(lines)-1)*height/2 + 4
	for i, line := range lines {
		_, _ = fmt.Fprintf(out, `<text class="%s" x="%s" y="%s">%s</text>`,
			class, coord(cx), coord(top+float64(i)*height), template.HTMLEscapeString(line))
	}
}

// SVG paths of the icons, centered on the origin.
var (
	eventIcons = map[string]string{
		"message":     "M-8-5.5h16v11h-16zM-8-5.5l8 6 8-6",
		"timer":       "M0-8.5a8.5 8.5 0 1 0 .01 0zM0-5v5l3.5 2",
		"error":       "M-8 6l3.5-11 5 6.5 4-8-3 12-5-6.5z",
		"signal":      "M0-8l8 13.5h-16z",
		"escalation":  "M0-8l6.5 14-6.5-6-6.5 6z",
		"terminate":   "M0-7.5a7.5 7.5 0 1 0 .01 0z",
		"link":        "M-8-3.5h9v-4l7.5 7.5-7.5 7.5v-4h-9z",
		"compensate":  "M0-6v12l-8-6zM8-6v12l-8-6z",
		"conditional": "M-6-8h12v16h-12zM-3.5-4.5h7M-3.5-1.5h7M-3.5 1.5h7M-3.5 4.5h7",
		"cancel":      "M-6-6l12 12M6-6l-12 12",
	}
	gatewayIcons = map[string]string{
		"exclusiveGateway":  "M-7-8l14 16M7-8l-14 16",
		"parallelGateway":   "M0-11v22M-11 0h22",
		"inclusiveGateway":  "M0-10a10 10 0 1 0 .01 0z",
		"eventBasedGateway": "M0-12a12 12 0 1 0 .01 0zM0-7l7 5-2.7 8h-8.600l-2.7-8z",
	}
	taskIcons = map[string]string{
		"serviceTask": "M0-3a3 3 0 1 0 .01 0zM0-7.5v2M0 5.5v2M-7.5 0h2M5.5 0h2M-5.3-5.300l1.4 1.400M3.9 3.900l1.4 " +
			"1.400M5.3-5.300l-1.4 1.400M-3.9 3.900l-1.4 1.4",
		"userTask":         "M0-7a3.5 3.5 0 1 0 .01 0zM-7 7c0-9 14-9 14 0z",
		"businessRuleTask": "M-8-6h16v12h-16zM-8-2h16M-3-2v8M-8 2h16",
		"scriptTask":       "M-5-7h10c-5 5 5 9 0 14h-10c5-5-5-9 0-14zM-3.5-3h6M-2 0h6M-1 3h6",
		"sendTask":         "M-7-5h14v10h-14zM-7-5l7 5.5 7-5.5",
		"receiveTask":      "M-7-5h14v10h-14zM-7-5l7 5.5 7-5.5",
		"manualTask":       "M-7 1c0-5 3-6 5-6h6M-1-2h8M0 1h7M0 4h6M-7 1c0 5 2 6 6 6h5",
	}
)
