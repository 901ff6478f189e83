package engine

import (
	"fmt"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// boundResource returns the version of a resource that a binding in m selects, or nil.
func (ds *Definitions) boundResource(m *Model, kind, id string, binding bpmn.Binding, tag string) *state.Resource {
	tenant := m.Definition.TenantID
	switch binding {
	case bpmn.BindingVersionTag:
		return ds.tx.State.Deployments.ResourceByTag(tenant, kind, id, tag)
	case bpmn.BindingDeployment:
		return ds.resourceOfDeployment(tenant, kind, id, m.Definition.DeploymentKey)
	}
	return ds.tx.State.Deployments.ResourceVersion(tenant, kind, id, -1)
}

// A reference with the binding "deployment" resolves to the version that has the same deployment key as the process.

func (ds *Definitions) processOfDeployment(tenant, id string, deployment int64) *state.Definition {
	return findDeployedVersion(deployment,
		func(version int32) *state.Definition {
			return ds.tx.State.Deployments.DefinitionVersion(tenant, id, version)
		},
		func(d *state.Definition) (int32, int64) { return d.Version, d.DeploymentKey })
}

func (ds *Definitions) decisionOfDeployment(tenant, id string, deployment int64) *state.Decision {
	return findDeployedVersion(deployment,
		func(version int32) *state.Decision {
			return ds.tx.State.Deployments.DecisionVersion(tenant, id, version)
		},
		func(d *state.Decision) (int32, int64) { return d.Version, d.DeploymentKey })
}

func (ds *Definitions) resourceOfDeployment(tenant, kind, id string, deployment int64) *state.Resource {
	return findDeployedVersion(deployment,
		func(version int32) *state.Resource {
			return ds.tx.State.Deployments.ResourceVersion(tenant, kind, id, version)
		},
		func(r *state.Resource) (int32, int64) { return r.Version, r.DeploymentKey })
}

// findDeployedVersion returns the version that a deployment created, or nil. read returns a version by number, the
// latest for -1, and nil for a deleted one. identify returns a version's number and deployment key.
func findDeployedVersion[T any](deployment int64, read func(int32) *T, identify func(*T) (int32, int64)) *T {
	for candidate := read(-1); candidate != nil; {
		version, key := identify(candidate)
		if key == deployment {
			return candidate
		}
		for candidate = nil; candidate == nil && key > deployment && version > 1; version-- {
			candidate = read(version - 1)
		}
	}
	return nil
}

// boundDecision returns the version of a decision that the business rule task n calls, or nil.
func (ds *Definitions) boundDecision(n *Node, id, tag string) *state.Decision {
	tenant := n.Model.Definition.TenantID
	switch n.Element.Decision.Binding {
	case bpmn.BindingVersionTag:
		return ds.tx.State.Deployments.DecisionByTag(tenant, id, tag)
	case bpmn.BindingDeployment:
		return ds.decisionOfDeployment(tenant, id, n.Model.Definition.DeploymentKey)
	}
	return ds.tx.State.Deployments.DecisionVersion(tenant, id, -1)
}

// boundProcess returns the version of a process that the call activity n calls, or nil.
func (ds *Definitions) boundProcess(n *Node, id string) *state.Definition {
	tenant := n.Model.Definition.TenantID
	switch n.Element.Called.Binding {
	case bpmn.BindingVersionTag:
		return ds.tx.State.Deployments.DefinitionByTag(tenant, id, n.Element.Called.VersionTag)
	case bpmn.BindingDeployment:
		return ds.processOfDeployment(tenant, id, n.Model.Definition.DeploymentKey)
	}
	return ds.tx.State.Deployments.DefinitionVersion(tenant, id, -1)
}

// describeBinding returns the phrase that describes a binding in an incident message.
func describeBinding(binding bpmn.Binding, tag string) string {
	switch binding {
	case bpmn.BindingVersionTag:
		return fmt.Sprintf(" with version tag '%s'", tag)
	case bpmn.BindingDeployment:
		return " of its own deployment"
	}
	return ""
}
