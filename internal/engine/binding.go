package engine

import "github.com/tutti-io/tutti/internal/engine/state"

// A reference with the binding "deployment" resolves to the version that has the same deployment key as the process.

func (b *Batch) definitionOfDeployment(tenant, id string, deployment int64) *state.Definition {
	return findDeployedVersion(deployment,
		func(version int32) *state.Definition { return b.tx.DefinitionVersion(tenant, id, version) },
		func(d *state.Definition) (int32, int64) { return d.Version, d.DeploymentKey })
}

func (b *Batch) decisionOfDeployment(tenant, id string, deployment int64) *state.Decision {
	return findDeployedVersion(deployment,
		func(version int32) *state.Decision { return b.tx.DecisionVersion(tenant, id, version) },
		func(d *state.Decision) (int32, int64) { return d.Version, d.DeploymentKey })
}

func (b *Batch) resourceOfDeployment(tenant, kind, id string, deployment int64) *state.Resource {
	return findDeployedVersion(deployment,
		func(version int32) *state.Resource { return b.tx.ResourceVersion(tenant, kind, id, version) },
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
