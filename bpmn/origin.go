package bpmn

import (
	"slices"
	"strings"

	"github.com/tutti-io/tutti/internal/xmlread"
)

// otherEngines maps the extension namespaces of other workflow engines to their names.
var otherEngines = map[string]string{
	"http://camunda.org/schema/1.0/bpmn":  "Camunda 7",
	"http://operaton.org/schema/1.0/bpmn": "Operaton",
	"http://cibseven.org/schema/1.0/bpmn": "CIB seven",
	"http://www.camunda.com/fox":          "Camunda 7",
	"http://flowable.org/bpmn":            "Flowable",
	"http://activiti.org/bpmn":            "Activiti",
}

// origin is the evidence in a file of the engine for which it was written.
type origin struct {
	otherEngine string
	isCamunda8  bool
	// declaresZeebe is set if the root declares the zeebe namespace and does not name Camunda 7 as its platform.
	declaresZeebe bool
	// lost lists the extensions of other engines in executable processes without which the process behaves differently.
	lost problems
}

// harmlessExtensions are the extensions of other engines that do not change which work is done, or by whom.
var harmlessExtensions = strings.Fields(`async asyncAfter asyncBefore asyncLeave diagramRelationId errorMessage
	exclusive failedJobRetryTimeCycle formFieldValidation historyTimeToLive isStartableInTasklist jobPriority
	modelerTemplate modelerTemplateVersion properties taskPriority versionTag`)

// detectOrigin records what e reveals about the file's origin, and warns about the extensions of other engines.
func (d *document) detectOrigin(e *xmlread.Element) {
	d.origin.isCamunda8 = d.origin.isCamunda8 || e.Space == uriZeebe
	if e.Root {
		d.origin.declaresZeebe = e.Declares(uriZeebe)
	}
	d.checkForeignExtension(e, e.Space, e.Name, true)
	for _, a := range e.Attributes {
		switch {
		case !e.Root:
			d.checkForeignExtension(e, a.Space, a.Name, a.Value != "")
		case a.Name == "executionPlatform" && a.Value == "Camunda Cloud":
			d.origin.isCamunda8 = true
		case a.Name == "executionPlatform" && a.Value == "Camunda Platform":
			d.origin.otherEngine, d.origin.declaresZeebe = "Camunda 7", false
		case a.Name == "targetNamespace" && strings.Contains(a.Value, "flowable.org"):
			d.origin.otherEngine = "Flowable"
		}
	}
}

// checkForeignExtension records the element e, or one of its attributes, if uri belongs to another engine.
func (d *document) checkForeignExtension(e *xmlread.Element, uri, name string, hasValue bool) {
	engine := otherEngines[uri]
	if engine == "" || d.current == nil {
		return
	}
	d.origin.otherEngine = engine
	at := *d.current
	at.line = e.Line
	d.warnings.addf(&at, "the %s extension '%s' has no effect", engine, clip(name))
	if hasValue && at.isExecutable() && !slices.Contains(harmlessExtensions, name) {
		d.origin.lost.addf(&at, "the %s extension '%s' is not supported; replace it with a zeebe: extension or remove it",
			engine, clip(name))
	}
}

// rejectUnconverted rejects a model of another engine that would run differently without its extensions. In a Camunda 8
// model, such extensions are left over from the conversion, and remain warnings.
func (b *builder) rejectUnconverted() {
	if o := b.doc.origin; !o.isCamunda8 && !o.declaresZeebe && !b.opts.SkipValidation {
		b.Problems = append(b.Problems, o.lost.Problems...)
	}
}

// explainOrigin names the other engine for which a rejected file was written, if there is one.
func (b *builder) explainOrigin() {
	if o := b.doc.origin; len(b.Problems) > 0 && o.otherEngine != "" && !o.isCamunda8 {
		b.Problems = append(b.Problems, Problem{Message: "the model was written for " + o.otherEngine +
			"; convert it to a Camunda 8 model, with zeebe: extensions and FEEL expressions"})
	}
}

// isJUEL reports whether src is an expression of the Java Unified Expression Language, such as ${approved}.
func isJUEL(src string) bool {
	src = strings.TrimSpace(strings.TrimPrefix(src, "="))
	return (strings.HasPrefix(src, "${") || strings.HasPrefix(src, "#{")) && strings.HasSuffix(src, "}")
}

// reportJUEL rejects a JUEL expression where FEEL is required, and warns where it is valid as literal text.
func (b *builder) reportJUEL(n *node, what, src string, f valueSyntax) {
	report := b.doc.warnings.addf
	if f == feelOnly || isFEEL(src) {
		report = b.addf
	}
	report(n, "%s is '%s', a JUEL expression as in Camunda 7 and Flowable, which is not evaluated; "+
		"rewrite it in FEEL, where '${a == b}' becomes '=a = b'", what, clip(src))
}
