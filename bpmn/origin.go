package bpmn

import (
	"strings"

	"github.com/tutti-io/tutti/internal/xmlread"
)

// otherEngines maps the extension namespaces of other workflow engines to their names.
var otherEngines = map[string]string{
	"http://camunda.org/schema/1.0/bpmn":  "Camunda 7",
	"http://operaton.org/schema/1.0/bpmn": "Operaton",
	"http://flowable.org/bpmn":            "Flowable",
	"http://activiti.org/bpmn":            "Activiti",
}

// origin is the evidence in a file of the engine for which it was written.
type origin struct {
	otherEngine string
	isCamunda8  bool
}

// detectOrigin records what e reveals about the file's origin, and warns about the extensions of other engines.
func (d *document) detectOrigin(e *xmlread.Element) {
	d.origin.isCamunda8 = d.origin.isCamunda8 || e.Space == uriZeebe
	d.checkForeignExtension(e.Space, e.Name)
	for _, a := range e.Attributes {
		switch {
		case !e.Root:
			d.checkForeignExtension(a.Space, a.Name)
		case a.Name == "executionPlatform" && a.Value == "Camunda Cloud":
			d.origin.isCamunda8 = true
		case a.Name == "executionPlatform" && a.Value == "Camunda Platform":
			d.origin.otherEngine = "Camunda 7"
		case a.Name == "targetNamespace" && strings.Contains(a.Value, "flowable.org"):
			d.origin.otherEngine = "Flowable"
		}
	}
}

func (d *document) checkForeignExtension(uri, name string) {
	if engine := otherEngines[uri]; engine != "" {
		d.origin.otherEngine = engine
		d.warnings.addf(d.current, "the %s extension '%s' has no effect", engine, clip(name))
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
