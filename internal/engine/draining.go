package engine

import (
	"github.com/tutti-io/tutti/internal/engine/state"
	"github.com/tutti-io/tutti/internal/storage/codec"
)

// A deleted process definition drains: it starts no instances, but stays readable by key for those that are running.
// Each partition removes it with its last instance and reports that to partition 1, which removes it last.

// States of a deleted process definition as the API names them.
const (
	StateDraining = "DRAINING"
	StateDeleted  = "DELETED"
)

// DeleteProcess starts draining a process definition. The previous version becomes the latest.
func (ds *Definitions) DeleteProcess(d *state.Definition) {
	wasLatest := d.Latest
	if wasLatest {
		ds.tx.Subscriptions.CloseStartEvents(d)
	}
	ds.tx.State.Deployments.DeleteDefinition(d)
	clear(ds.tx.engine.latestVersions)
	d.State, d.Latest = StateDraining, false
	if ds.tx.isFirstPartition() {
		d.DrainingPartitions = ds.tx.Routing().Partitions - 1
	}
	ds.emitProcess(d)
	ds.updateDraining(d)
	if before := ds.tx.State.Deployments.DefinitionVersion(d.TenantID, d.ID, -1); wasLatest && before != nil {
		before.Latest = true
		ds.PutProcess(before)
		ds.tx.Subscriptions.OpenStartEvents(before)
	}
}

// updateDraining stores a changed draining definition, or removes it if it has drained.
func (ds *Definitions) updateDraining(d *state.Definition) {
	ds.tx.State.Deployments.RetainDefinition(d)
	ds.tx.engine.models.remove(d.Key)
	ds.ReleaseIfUnused(d)
}

// ReleaseIfUnused removes a draining definition from the state once it has no instances.
func (ds *Definitions) ReleaseIfUnused(d *state.Definition) {
	if d.State == StateActive || d.DrainingPartitions > 0 || ds.tx.State.DefinitionInUse(d.Key) {
		return
	}
	ds.tx.State.Deployments.DeleteDefinition(d)
	ds.tx.engine.models.remove(d.Key)
	ds.releaseFileIfUnused(d)
	if !ds.tx.isFirstPartition() {
		ds.tx.Send(1, &definitionDrained{d.Key})
		return
	}
	d.State = StateDeleted
	ds.emitProcess(d)
	if d.History.Batch != 0 {
		ds.tx.engine.extensions.DeleteHistory(ds.tx, d)
		ds.tx.out.BatchSearches = append(ds.tx.out.BatchSearches, d.History.Batch)
	}
}

// definitionDrained reports to partition 1 that the sender has no instances of a draining definition.
type definitionDrained struct{ Key int64 }

func (*definitionDrained) Kind() byte              { return kindDefinitionDrained }
func (m *definitionDrained) Fields(c *codec.Codec) { c.Int64(&m.Key) }

func (m *definitionDrained) Handle(tx *Tx, _ int32) {
	if d := tx.State.Deployments.Definition(m.Key); d != nil && d.DrainingPartitions > 0 {
		d.DrainingPartitions--
		tx.Definitions.updateDraining(d)
	}
}
