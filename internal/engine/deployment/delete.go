package deployment

import (
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/storage/codec"
)

// DeleteResource deletes a process definition, decision requirements, a form or a generic resource. Running instances
// of a deleted process continue, and the previous version becomes the latest. The response is an int64: the key
// reserved for the batch operation that deletes the history, or 0.
type DeleteResource struct {
	Key int64
	// HistorySearch, if set, requests the deletion of a process definition's history once it has drained. It is the
	// opaque initial cursor of the item search.
	HistorySearch []byte
}

// Execute implements engine.Command.
func (c *DeleteResource) Execute(tx *engine.Tx, call engine.Call) (any, *engine.Rejection) {
	m := &Uninstall{Resource: c.Key}
	batch := int64(0)
	switch d := tx.State.Deployments.Definition(c.Key); {
	case d != nil && d.State == engine.StateDraining && len(c.HistorySearch) > 0:
		return nil, engine.Reject(engine.InvalidState, "The history of process definition %d cannot be deleted now: "+
			"the definition is draining. Try again when its last instance has ended.", c.Key)
	case d != nil && d.State == engine.StateDraining:
		return batch, nil
	case d != nil && d.State == engine.StateActive && len(c.HistorySearch) > 0:
		batch = tx.NewKey()
		d.History.Batch, d.History.Search = batch, c.HistorySearch
		d.History.ActorType, d.History.ActorID = call.Caller.Actor()
		tx.Definitions.DeleteProcess(d)
	case !m.apply(tx):
		return nil, engine.Reject(engine.NotFound,
			"No process definition, decision requirements, form or resource with key %d is deployed.", c.Key)
	}
	m.Key = tx.NewKey()
	return tx.Outbox.Distribute(m.Key, m, call, batch)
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
	if d := tx.State.Deployments.Definition(m.Resource); d != nil && d.State == engine.StateActive {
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
