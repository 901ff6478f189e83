package deployment

import (
	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/record"
)

// checkBindings rejects elements with the binding "deployment" whose target is not part of the deployment.
func (c *Deploy) checkBindings() *engine.Rejection {
	has := map[string]bool{}
	for _, f := range c.Files {
		switch f.kind {
		case record.ResourceBPMN:
			for _, p := range f.Processes.Processes {
				has["process "+p.ID] = true
			}
		case record.ResourceDMN:
			for _, d := range f.decisions.Decisions() {
				has["decision "+d.ID] = true
			}
		case record.ResourceForm:
			has["form "+f.id] = true
		}
	}
	for _, f := range c.Files {
		if f.kind != record.ResourceBPMN {
			continue
		}
		for _, p := range f.Processes.Processes {
			for _, el := range p.Elements {
				if kind, id := deploymentBoundTarget(el); kind != "" && !has[kind+" "+id] {
					return engine.Reject(engine.InvalidArgument,
						"Nothing was deployed: element '%s' of '%s' is bound to the %s '%s' of its own deployment, "+
							"but the deployment does not contain it. Add its file, or choose another binding.", el.ID, f.Name, kind, id)
				}
			}
		}
	}
	return nil
}

// deploymentBoundTarget returns the kind and static id of the target that el binds to its deployment, if any.
func deploymentBoundTarget(el *bpmn.Element) (kind, id string) {
	switch {
	case el.Called != nil && el.Called.Binding == bpmn.BindingDeployment && el.Called.ProcessID.Static:
		return "process", el.Called.ProcessID.Source
	case el.Decision != nil && el.Decision.Binding == bpmn.BindingDeployment && el.Decision.ID.Static:
		return "decision", el.Decision.ID.Source
	case el.UserTask != nil && el.UserTask.Form != nil && el.UserTask.Form.Binding == bpmn.BindingDeployment &&
		el.UserTask.Form.ID.Static:
		return "form", el.UserTask.Form.ID.Source
	}
	return "", ""
}
