package diagram

import (
	"bytes"
	"encoding/xml"
	"errors"
	"io"
	"strconv"
	"strings"

	"github.com/tutti-io/tutti/internal/xmlread"
)

// element holds the properties of a BPMN element that affect its rendering.
type element struct {
	kind, name      string
	event           string // the event definition, such as "timer"; empty: none
	nonInterrupting bool
	throws          bool
	triggered       bool   // an event sub-process
	loop            string // "parallel" or "sequential"
}

type bounds struct {
	X float64 `xml:"x,attr"`
	Y float64 `xml:"y,attr"`
	W float64 `xml:"width,attr"`
	H float64 `xml:"height,attr"`
}

func (b bounds) center() (x, y float64) { return b.X + b.W/2, b.Y + b.H/2 }

// shape is the position of an element, from its BPMNShape.
type shape struct {
	Element  string  `xml:"bpmnElement,attr"`
	Expanded string  `xml:"isExpanded,attr"`
	Bounds   bounds  `xml:"Bounds"`
	Label    *bounds `xml:"BPMNLabel>Bounds"`
}

type edge struct {
	Element string `xml:"bpmnElement,attr"`
	Points  []struct {
		X float64 `xml:"x,attr"`
		Y float64 `xml:"y,attr"`
	} `xml:"waypoint"`
	Label *bounds `xml:"BPMNLabel>Bounds"`
}

type layout struct {
	elements map[string]*element
	defaults map[string]bool // flows that are taken when no condition is true
	Shapes   []shape         `xml:"BPMNDiagram>BPMNPlane>BPMNShape"`
	Edges    []edge          `xml:"BPMNDiagram>BPMNPlane>BPMNEdge"`
}

func parseLayout(model []byte) (*layout, error) {
	model = xmlread.UTF8(model)
	p := &layout{elements: map[string]*element{}, defaults: map[string]bool{}}
	if err := xml.Unmarshal(model, p); err != nil {
		return nil, err
	}
	if len(p.Shapes) == 0 {
		return nil, errors.New("expected a model with a diagram, found none")
	}
	d := xml.NewDecoder(bytes.NewReader(model))
	var open []*element // nil for XML elements that are not drawn
	for {
		token, err := d.Token()
		if errors.Is(err, io.EOF) {
			return p, nil
		}
		if err != nil {
			return nil, err
		}
		switch t := token.(type) {
		case xml.StartElement:
			open = append(open, p.addElement(t, open))
		case xml.EndElement:
			open = open[:len(open)-1]
		}
	}
}

// addElement records a drawable element, or applies an event definition or loop marker to its parent.
func (p *layout) addElement(t xml.StartElement, open []*element) *element {
	a := map[string]string{}
	for _, attribute := range t.Attr {
		a[attribute.Name.Local] = attribute.Value
	}
	kind := t.Name.Local
	var parent *element
	if len(open) > 0 {
		parent = open[len(open)-1]
	}
	if definition, found := strings.CutSuffix(kind, "EventDefinition"); found && parent != nil {
		parent.event = definition
		return nil
	}
	if kind == "multiInstanceLoopCharacteristics" && parent != nil {
		parent.loop = "parallel"
		if a["isSequential"] == "true" {
			parent.loop = "sequential"
		}
		return nil
	}
	if a["id"] == "" || kind == "process" || strings.HasPrefix(kind, "BPMN") {
		return nil
	}
	e := &element{kind: kind, name: a["name"], triggered: a["triggeredByEvent"] == "true"}
	p.defaults[a["default"]] = true
	e.nonInterrupting = a["cancelActivity"] == "false" || a["isInterrupting"] == "false"
	e.throws = kind == "endEvent" || kind == "intermediateThrowEvent"
	p.elements[a["id"]] = e
	return e
}

// viewBox returns the diagram's bounding box with a margin.
func (p *layout) viewBox() (x, y, w, h float64) {
	const margin = 12
	left, top, right, bottom := 1e9, 1e9, -1e9, -1e9
	grow := func(b bounds) {
		left, top, right, bottom = min(left, b.X), min(top, b.Y), max(right, b.X+b.W), max(bottom, b.Y+b.H)
	}
	for _, s := range p.Shapes {
		grow(s.Bounds)
		if s.Label != nil {
			grow(*s.Label)
		}
	}
	for _, e := range p.Edges {
		for _, point := range e.Points {
			grow(bounds{X: point.X, Y: point.Y})
		}
	}
	return left - margin, top - margin, right - left + 2*margin, bottom - top + 2*margin
}

func coord(f float64) string { return strconv.FormatFloat(f, 'f', -1, 64) }
