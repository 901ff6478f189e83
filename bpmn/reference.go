package bpmn

// ReferenceKind is the type of resource that an element references.
type ReferenceKind uint8

const (
	ReferenceProcess ReferenceKind = iota
	ReferenceDecision
	ReferenceForm
	ReferenceResource
)

// String returns process, decision, form or resource.
func (k ReferenceKind) String() string {
	switch k {
	case ReferenceDecision:
		return "decision"
	case ReferenceForm:
		return "form"
	case ReferenceResource:
		return "resource"
	}
	return "process"
}

// Reference points from an element to another deployed resource.
type Reference struct {
	Element *Element // the process's root for its start form
	Kind    ReferenceKind
	ID      string
}

// DeploymentReferences returns the references with deployment binding and a static ID. The caller must check that the
// deployment contains their targets.
func (d *Definitions) DeploymentReferences() []Reference { return d.deploymentReferences(false) }

// HasDeploymentBinding reports whether any reference has the binding "deployment", even one with a computed id.
func (d *Definitions) HasDeploymentBinding() bool { return len(d.deploymentReferences(true)) > 0 }

func (d *Definitions) deploymentReferences(includeComputed bool) []Reference {
	var out []Reference
	for _, p := range d.Processes {
		enter := func(e *Element, k ReferenceKind, b Binding, id Expression) {
			if b == BindingDeployment && (id.Static || includeComputed) {
				out = append(out, Reference{e, k, id.Source})
			}
		}
		if p.StartForm != nil {
			enter(p.Root, ReferenceForm, p.StartForm.Binding, p.StartForm.ID)
		}
		for _, e := range p.Elements {
			if e.Called != nil {
				enter(e, ReferenceProcess, e.Called.Binding, e.Called.ProcessID)
			}
			if e.Decision != nil {
				enter(e, ReferenceDecision, e.Decision.Binding, e.Decision.ID)
			}
			if e.UserTask != nil && e.UserTask.Form != nil {
				enter(e, ReferenceForm, e.UserTask.Form.Binding, e.UserTask.Form.ID)
			}
			for _, r := range e.Resources {
				enter(e, ReferenceResource, r.Binding, r.ResourceID)
			}
		}
	}
	return out
}

// Problem returns the problem to report if r's target is missing from the deployment.
func (r Reference) Problem(file string) Problem {
	return r.Element.Problem(file, "it is bound to its own deployment, which contains no "+r.Kind.String()+
		" with the id '"+
		clip(r.ID)+"'; deploy both together")
}

// Problem returns a problem located at e, for the caller's own validation rules.
func (e *Element) Problem(file, message string) Problem {
	return Problem{File: file, ElementID: e.ID, ElementType: e.xmlName, Line: e.Line, Message: message}
}
