package deployment

import (
	"bytes"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
	"github.com/tutti-io/tutti/internal/storage/codec"
)

// Deployed is the response to Deploy, sent once all partitions have stored the deployment.
type Deployed struct {
	Key          int64
	Tenant       string
	Processes    []*record.ProcessDefinition
	Requirements []*record.DecisionRequirements
	Decisions    []*record.DecisionDefinition
	Forms        []*record.Form
	Resources    []*record.Resource // files that are not models or forms
}

// Execute implements engine.Command.
func (c *Deploy) Execute(tx *engine.Tx, call engine.Call) (any, *engine.Rejection) {
	if r := c.checkBindings(); r != nil {
		return nil, r
	}
	if r := c.checkStartTimers(tx); r != nil {
		return nil, r
	}
	if r := c.checkWebhookPaths(tx); r != nil {
		return nil, r
	}
	key := tx.NewKey()
	in := &Install{Key: key}
	out := &Deployed{Key: key, Tenant: c.Tenant}
	renew := mustRenewAll(tx, c)
	for _, f := range c.Files {
		switch f.kind {
		case record.ResourceBPMN:
			deployProcesses(tx, c, f, renew, in, out)
		case record.ResourceDMN:
			deployDecisions(tx, c, f, renew, in, out)
		default:
			deployResource(tx, c, f, renew, in, out)
		}
	}
	in.apply(tx)
	for _, d := range in.Definitions {
		tx.Subscriptions.OpenStartEvents(d)
	}
	return tx.Outbox.Distribute(key, in, call, out)
}

func newResource(tx *engine.Tx, c *Deploy, f *File, deployment int64) *state.Resource {
	return &state.Resource{
		Checksum: f.checksum,
		Resource: record.Resource{
			Key:           tx.NewKey(),
			ID:            f.id,
			Name:          f.Name,
			Type:          f.kind,
			VersionTag:    f.tag,
			Version:       tx.State.Deployments.NextVersion(c.Tenant, f.kind, f.id),
			DeploymentKey: deployment,
			TenantID:      c.Tenant,
			Content:       f.Content,
		},
	}
}

// deployProcesses creates new versions of the processes of f, unless f is unchanged and renew is false.
func deployProcesses(tx *engine.Tx, c *Deploy, f *File, renew bool, in *Install, out *Deployed) {
	if same := unchangedProcesses(tx, c, f); same != nil && !renew {
		for _, d := range same {
			out.Processes = append(out.Processes, &d.ProcessDefinition)
		}
		return
	}
	r := newResource(tx, c, f, in.Key)
	in.Resources = append(in.Resources, r)
	for _, p := range f.Processes.Processes {
		numbers := state.ElementIndexes(p.IndexTable())
		d := &state.Definition{
			Checksum:       f.checksum,
			EncodedIndexes: codec.Encode(&numbers),
			ProcessDefinition: record.ProcessDefinition{
				Key:           tx.NewKey(),
				ID:            p.ID,
				Name:          p.Name,
				Version:       tx.State.Deployments.NextVersion(c.Tenant, "process", p.ID),
				VersionTag:    p.VersionTag,
				ResourceName:  f.Name,
				ResourceKey:   r.Key,
				DeploymentKey: in.Key,
				TenantID:      c.Tenant,
				State:         engine.StateActive,
				Latest:        true,
				DeployedAt:    tx.Now(),
			},
		}
		if p.StartForm != nil && p.StartForm.ID.Static {
			d.StartFormID = p.StartForm.ID.Source
		}
		for _, path := range webhookPaths(p) {
			tx.State.Deployments.ClaimWebhookPath(path, d.Key)
		}
		model := &engine.Model{Definition: d, Process: p}
		d.Agents = tx.Agents.NewDefinitions(model)
		tx.Definitions.CacheModel(model, len(f.Content))
		in.Definitions = append(in.Definitions, d)
		out.Processes = append(out.Processes, &d.ProcessDefinition)
	}
}

// unchangedProcesses returns the latest versions of the processes of f if all came from an identical file, or nil.
func unchangedProcesses(tx *engine.Tx, c *Deploy, f *File) (same []*state.Definition) {
	for _, p := range f.Processes.Processes {
		d := tx.State.Deployments.DefinitionVersion(c.Tenant, p.ID, -1)
		if d == nil || !bytes.Equal(d.Checksum, f.checksum) || d.ResourceName != f.Name {
			return nil
		}
		same = append(same, d)
	}
	return same
}

// deployResource creates a new version of a form or generic file, unless it is unchanged and renew is false.
func deployResource(tx *engine.Tx, c *Deploy, f *File, renew bool, in *Install, out *Deployed) {
	r := unchangedResource(tx, c, f)
	if r == nil || renew {
		r = newResource(tx, c, f, in.Key)
		in.Resources = append(in.Resources, r)
	}
	if f.kind == record.ResourceForm {
		out.Forms = append(out.Forms, engine.FormRecord(r))
	} else {
		out.Resources = append(out.Resources, &r.Resource)
	}
}

// unchangedResource returns the latest version of f if it has the same name and content, and nil otherwise.
func unchangedResource(tx *engine.Tx, c *Deploy, f *File) *state.Resource {
	r := tx.State.Deployments.ResourceVersion(c.Tenant, f.kind, f.id, -1)
	if r == nil || !bytes.Equal(r.Checksum, f.checksum) || r.Name != f.Name {
		return nil
	}
	return r
}

// mustRenewAll reports whether the unchanged files of a deployment need new versions too. They do if a process uses the
// deployment binding, unless the latest versions of all files are unchanged and already share a deployment key.
func mustRenewAll(tx *engine.Tx, c *Deploy) bool {
	hasBinding := false
	for _, f := range c.Files {
		hasBinding = hasBinding || f.kind == record.ResourceBPMN && f.Processes.HasDeploymentBinding()
	}
	if !hasBinding {
		return false
	}
	shared := previousDeployment(tx, c, c.Files[0])
	for _, f := range c.Files[1:] {
		if previousDeployment(tx, c, f) != shared {
			return true
		}
	}
	return false
}

// previousDeployment returns the deployment key of the latest version of f, or 0 if f is new or has changed.
func previousDeployment(tx *engine.Tx, c *Deploy, f *File) int64 {
	switch f.kind {
	case record.ResourceBPMN:
		if same := unchangedProcesses(tx, c, f); same != nil {
			return same[0].DeploymentKey
		}
	case record.ResourceDMN:
		if r, _ := unchangedDecisions(tx, c, f); r != nil {
			return r.DeploymentKey
		}
	default:
		if r := unchangedResource(tx, c, f); r != nil {
			return r.DeploymentKey
		}
	}
	return 0
}

// deployDecisions creates new versions of the decisions of f, unless f is unchanged and renew is false.
func deployDecisions(tx *engine.Tx, c *Deploy, f *File, renew bool, in *Install, out *Deployed) {
	if r, same := unchangedDecisions(tx, c, f); r != nil && !renew {
		out.Requirements = append(out.Requirements, engine.RequirementsRecord(r, f.decisions.Name))
		out.Decisions = append(out.Decisions, same...)
		return
	}
	r := newResource(tx, c, f, in.Key)
	in.Resources = append(in.Resources, r)
	tx.Definitions.CacheDecisions(r.Key, f.decisions, len(f.Content))
	requirements := engine.RequirementsRecord(r, f.decisions.Name)
	out.Requirements = append(out.Requirements, requirements)
	for _, d := range f.decisions.Decisions() {
		def := &state.Decision{
			ResourceKey: r.Key,
			DecisionDefinition: record.DecisionDefinition{
				Key:                 tx.NewKey(),
				ID:                  d.ID,
				Name:                d.Name,
				Version:             tx.State.Deployments.NextVersion(c.Tenant, "decision", d.ID),
				VersionTag:          d.VersionTag,
				RequirementsKey:     r.Key,
				RequirementsID:      f.id,
				RequirementsName:    f.decisions.Name,
				RequirementsVersion: r.Version,
				DeploymentKey:       in.Key,
				TenantID:            c.Tenant,
				Latest:              true,
			},
		}
		in.Decisions = append(in.Decisions, def)
		out.Decisions = append(out.Decisions, &def.DecisionDefinition)
	}
}

// unchangedDecisions returns the latest version of f and its decisions, or nil if f has changed or another file has
// deployed a newer version of one of them.
func unchangedDecisions(tx *engine.Tx, c *Deploy, f *File) (*state.Resource, []*record.DecisionDefinition) {
	r := unchangedResource(tx, c, f)
	if r == nil {
		return nil, nil
	}
	var same []*record.DecisionDefinition
	for _, d := range f.decisions.Decisions() {
		newest := tx.State.Deployments.DecisionVersion(c.Tenant, d.ID, -1)
		if newest == nil || newest.ResourceKey != r.Key {
			return nil, nil
		}
		same = append(same, &newest.DecisionDefinition)
	}
	return r, same
}
