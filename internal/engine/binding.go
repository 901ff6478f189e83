package engine

import "github.com/tutti-io/tutti/internal/state"

// A reference with the binding "deployment" resolves to the version that has the same deployment key as the process.

// mustRenewAll reports whether the unchanged files of a deployment need new versions too. They do if a process uses the
// deployment binding, unless the latest versions of all files are unchanged and already share a deployment key.
func (b *Batch) mustRenewAll(c *Deploy) bool {
	hasBinding := false
	for _, f := range c.Files {
		hasBinding = hasBinding || f.kind == kindProcess && f.processes.HasDeploymentBinding()
	}
	if !hasBinding {
		return false
	}
	shared := b.previousDeployment(c, c.Files[0])
	for _, f := range c.Files[1:] {
		if b.previousDeployment(c, f) != shared {
			return true
		}
	}
	return false
}

// previousDeployment returns the deployment key of the latest version of f, or 0 if f is new or has changed.
func (b *Batch) previousDeployment(c *Deploy, f *File) int64 {
	switch f.kind {
	case kindProcess:
		if same := b.unchangedProcesses(c, f); same != nil {
			return same[0].DeploymentKey
		}
	case kindDecision:
		if r, _ := b.unchangedDecisions(c, f); r != nil {
			return r.DeploymentKey
		}
	default:
		if r := b.unchangedResource(c, f); r != nil {
			return r.DeploymentKey
		}
	}
	return 0
}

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
