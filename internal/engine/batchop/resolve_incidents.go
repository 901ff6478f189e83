package batchop

import (
	"slices"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/audit"
	"github.com/tutti-io/tutti/internal/engine/record"
)

// ResolveInstanceIncidents resolves the incidents of a process instance and of the instances that it called, and
// reports them as a batch operation. One command handles a bounded number; repeat it with Previous for the rest.
type ResolveInstanceIncidents struct {
	ProcessInstance int64
	Previous        *IncidentsResolved // response to the preceding command, or nil
}

// IncidentsResolved is the response to ResolveInstanceIncidents.
type IncidentsResolved struct {
	Operation record.BatchOperation
	Last      int64 // key of the last incident handled; 0 if none remain
}

const maxIncidentsPerCommand = 200

// Execute implements engine.Command.
func (c *ResolveInstanceIncidents) Execute(tx *engine.Tx, call engine.Call) (any, *engine.Rejection) {
	if inst := tx.Instances.Get(c.ProcessInstance); inst == nil || inst.Scope != 0 {
		return nil, engine.Reject(engine.NotFound, "No process instance with key %d is active.", c.ProcessInstance)
	}
	if r := tx.Suspensions.RejectIfSuspended(c.ProcessInstance); r != nil {
		return nil, r
	}
	out, last := &IncidentsResolved{}, int64(0)
	o := &out.Operation
	if c.Previous != nil {
		*o, last = c.Previous.Operation, c.Previous.Last
	} else {
		*o = record.BatchOperation{
			Key:       tx.NewKey(),
			Type:      record.BatchResolve,
			State:     record.BatchCompleted,
			StartedAt: tx.Now(),
		}
		o.ActorType, o.ActorID = call.Caller.Actor()
	}
	o.EndedAt = tx.Now()
	all := slices.DeleteFunc(incidentsBelow(tx, c.ProcessInstance), func(key int64) bool { return key <= last })
	slices.Sort(all)
	if len(all) > maxIncidentsPerCommand {
		all, out.Last = all[:maxIncidentsPerCommand], all[maxIncidentsPerCommand-1]
	}
	for _, key := range all {
		i := tx.State.Incident(key)
		item := &record.BatchItem{Key: tx.NewKey(), Batch: o.Key, Type: o.Type, Item: key,
			ProcessInstance: i.ProcessInstance, RootInstance: i.RootInstance, State: record.BatchCompleted,
			ProcessedAt: tx.Now(), TenantID: i.TenantID, DefinitionID: i.DefinitionID}
		o.Total++
		resolve := &engine.ResolveIncident{Key: key, GrantRetry: true}
		entries := audit.IncidentEntry(tx, key)
		// The incident may belong to a called process, with other permissions.
		itemCall := engine.Call{Caller: call.Caller, Operation: "resolveIncident"}
		rejection := itemCall.Authorize(identity.Subject{ID: i.DefinitionID, Tenant: i.TenantID})
		if rejection == nil {
			_, rejection = resolve.Execute(tx, engine.Call{})
		}
		if rejection != nil { // for example, a called instance is suspended
			item.State, item.Error = record.BatchItemFailed, rejection.Error()
			o.Failed++
		} else {
			o.Completed++
			audit.WriteBatchItem(tx, entries, o.Key, o.Type, itemCall)
		}
		tx.Emit(item)
	}
	snapshot := *o
	tx.Emit(&snapshot)
	return out, nil
}

// incidentsBelow returns the keys of the incidents in a scope, its descendants and the instances that they called.
func incidentsBelow(tx *engine.Tx, scope int64) (out []int64) {
	todo := []int64{scope}
	for len(todo) > 0 {
		inst := tx.Instances.Get(todo[0])
		todo = todo[1:]
		if inst == nil || inst.Incidents == 0 {
			continue
		}
		if inst.Incident != 0 {
			out = append(out, inst.Incident)
		}
		todo = append(todo, tx.Instances.Children(inst.Key)...)
		if inst.Called != 0 {
			todo = append(todo, inst.Called)
		}
	}
	return out
}
