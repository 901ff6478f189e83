package deployment

import (
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/storage/codec"
)

// DeleteResource deletes a process definition, decision requirements, a form or a generic resource. Running instances
// of a deleted process continue, and the previous version becomes the latest.
type DeleteResource struct{ Key int64 }

// Execute implements engine.Command.
func (c *DeleteResource) Execute(tx *engine.Tx, call engine.Call) (any, *engine.Rejection) {
	m := &Uninstall{Resource: c.Key}
	if !m.apply(tx) {
		return nil, engine.Reject(engine.NotFound,
			"No process definition, decision requirements, form or resource with key %d is deployed.", c.Key)
	}
	m.Key = tx.NewKey()
	return tx.Outbox.Distribute(m.Key, m, call, nil)
}

// Uninstall is the inter-partition message that distributes a DeleteResource.
type Uninstall struct{ Key, Resource int64 }

// Kind implements engine.PartitionMessage.
func (*Uninstall) Kind() byte { return engine.KindUninstall }

// Fields implements codec.Fields.
func (m *Uninstall) Fields(c *codec.Codec) { c.Int64(&m.Key); c.Int64(&m.Resource) }

// Handle implements engine.PartitionMessage.
func (m *Uninstall) Handle(tx *engine.Tx, from int32) {
	m.apply(tx)
	tx.Send(from, &engine.DistributionAck{Key: m.Key})
}

// apply deletes the resource and reports whether it existed.
func (m *Uninstall) apply(tx *engine.Tx) bool {
	if d := tx.State.Deployments.Definition(m.Resource); d != nil && d.State != engine.StateDeleted {
		tx.Definitions.DeleteProcess(d)
		return true
	}
	r := tx.State.Deployments.Resource(m.Resource)
	if r == nil || r.Type == record.ResourceBPMN {
		return false
	}
	r.Deleted = true
	tx.Definitions.EmitResource(r)
	tx.State.Deployments.DeleteResource(r)
	if r.Type == record.ResourceDMN {
		tx.Definitions.DeleteDecisions(r)
	}
	return true
}
