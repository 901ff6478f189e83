package bpmn

import (
	"errors"

	"github.com/tutti-io/tutti/internal/diagnostic"
	"github.com/tutti-io/tutti/internal/xmlread"
)

// Options configures [Parse]. The zero value selects the defaults.
type Options struct {
	MaxBytes int // of the XML; 0 means 4 MiB
	// Supported optionally reports whether the caller can execute an element. An unsupported element becomes a problem
	// that includes reason.
	Supported func(e *Element) (ok bool, reason string)
	// SkipValidation disables the semantic checks and warnings. Set it for already deployed files, so that they stay
	// readable when a later version adds a rule.
	SkipValidation bool
}

// Parse parses and validates a BPMN file. name identifies the file in problems. The error is an *InvalidError.
func Parse(name string, data []byte, opts Options) (*Definitions, error) {
	b := &builder{problems: problems{diagnostic.Collector{File: name}}, opts: opts}
	doc, err := readXML(data, opts.MaxBytes)
	if err != nil {
		b.addReadError(err)
		return nil, b.Err()
	}
	b.doc = doc
	b.Problems = append(b.Problems, doc.problems...)
	if !doc.root.is("definitions") {
		b.addf(doc.root, "the root element is <%s>; expected definitions in the namespace %s", doc.root.name, uriBPMN)
		return nil, b.Err()
	}
	b.checkNames()
	d := &Definitions{File: name, ID: doc.root.attr("id")}
	for n := doc.root.first; n != nil; n = n.next {
		if n.is("process") && boolAttr(n, "isExecutable", false) {
			d.Processes = append(d.Processes, b.process(n))
		}
	}
	if len(d.Processes) == 0 {
		b.addf(nil, "the file contains no executable process; at least one process must have isExecutable=\"true\"")
	}
	b.rejectUnconverted()
	b.explainOrigin()
	if err := b.Err(); err != nil {
		return nil, err
	}
	if !opts.SkipValidation {
		d.Warnings = b.collectWarnings()
	}
	return d, nil
}

func (b *builder) addReadError(err error) {
	var bad *xmlread.Error
	if errors.As(err, &bad) {
		b.Problems = append(b.Problems, Problem{Line: bad.Line, Message: bad.Message})
		return
	}
	b.Problems = append(b.Problems, Problem{Message: err.Error()})
}

// builder builds processes from a document. It continues after a problem in order to find all of them; the result is
// then discarded.
type builder struct {
	problems
	doc  *document
	opts Options
}

// boolAttr returns a boolean attribute, or otherwise if it is missing or invalid.
func boolAttr(n *node, name string, otherwise bool) bool {
	switch n.attr(name) {
	case "true", "1":
		return true
	case "false", "0":
		return false
	}
	return otherwise
}
