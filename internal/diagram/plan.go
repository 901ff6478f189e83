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

// An element is what a drawing has to know of something in a model.
type element struct {
	kind, name string
	event      string // the event definition, such as "timer"; empty: none
	gentle     bool   // does not interrupt
	throws     bool
	triggered  bool   // an event sub-process
	loop       string // "parallel" or "sequential"
}

type bounds struct {
	X float64 `xml:"x,attr"`
	Y float64 `xml:"y,attr"`
	W float64 `xml:"width,attr"`
	H float64 `xml:"height,attr"`
}

func (b bounds) middle() (x, y float64) { return b.X + b.W/2, b.Y + b.H/2 }

// shape and edge are the places of elements and flows, as a modeler has written them.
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

type plan struct {
	elements map[string]*element
	defaults map[string]bool // flows that are taken when no condition is true
	Shapes   []shape         `xml:"BPMNDiagram>BPMNPlane>BPMNShape"`
	Edges    []edge          `xml:"BPMNDiagram>BPMNPlane>BPMNEdge"`
}

func readPlan(model []byte) (*plan, error) {
	model = xmlread.UTF8(model)
	p := &plan{elements: map[string]*element{}, defaults: map[string]bool{}}
	if err := xml.Unmarshal(model, p); err != nil {
		return nil, err
	}
	if len(p.Shapes) == 0 {
		return nil, errors.New("expected a model with a diagram, found none")
	}
	d := xml.NewDecoder(bytes.NewReader(model))
	var open []*element // nil stands for what is no element of the drawing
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
			open = append(open, p.enter(t, open))
		case xml.EndElement:
			open = open[:len(open)-1]
		}
	}
}

// enter notes an element, or what one says of the element around it.
func (p *plan) enter(t xml.StartElement, open []*element) *element {
	a := map[string]string{}
	for _, attribute := range t.Attr {
		a[attribute.Name.Local] = attribute.Value
	}
	kind := t.Name.Local
	var around *element
	if len(open) > 0 {
		around = open[len(open)-1]
	}
	if definition, found := strings.CutSuffix(kind, "EventDefinition"); found && around != nil {
		around.event = definition
		return nil
	}
	if kind == "multiInstanceLoopCharacteristics" && around != nil {
		around.loop = "parallel"
		if a["isSequential"] == "true" {
			around.loop = "sequential"
		}
		return nil
	}
	if a["id"] == "" || kind == "process" || strings.HasPrefix(kind, "BPMN") {
		return nil
	}
	e := &element{kind: kind, name: a["name"], triggered: a["triggeredByEvent"] == "true"}
	p.defaults[a["default"]] = true
	e.gentle = a["cancelActivity"] == "false" || a["isInterrupting"] == "false"
	e.throws = kind == "endEvent" || kind == "intermediateThrowEvent"
	p.elements[a["id"]] = e
	return e
}

// frame is the view of a drawing: all that is in it and some room around.
func (p *plan) frame() (x, y, w, h float64) {
	const room = 12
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
	return left - room, top - room, right - left + 2*room, bottom - top + 2*room
}

func number(f float64) string { return strconv.FormatFloat(f, 'f', -1, 64) }
