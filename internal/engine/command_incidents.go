package engine

import (
	"slices"

	"github.com/tutti-io/tutti/internal/engine/record"
)

// ResolveIncidentsOf resolves the incidents of a process instance and of the instances it called, at most maxResolved
// per command. It is recorded as a batch operation.
type ResolveIncidentsOf struct {
	ProcessInstance int64
	Before          *Resolved // the answer that said that there are more
}

// Resolved answers ResolveIncidentsOf.
type Resolved struct {
	Operation record.BatchOperation
	Last      int64 // the incident up to which it has come; 0: those were all
}

const maxResolved = 200

func (c *ResolveIncidentsOf) execute(b *Batch, call Call) (any, *Rejection) {
	if inst := b.instance(c.ProcessInstance); inst == nil || inst.Scope != 0 {
		return nil, reject(NotFound, "No process instance with key %d is active.", c.ProcessInstance)
	}
	out, last := &Resolved{}, int64(0)
	o := &out.Operation
	if c.Before != nil {
		*o, last = c.Before.Operation, c.Before.Last
	} else {
		*o = record.BatchOperation{Key: b.newKey(), Type: BatchResolve, State: batchCompleted, StartedAt: b.now}
		o.ActorType, o.ActorID = call.Caller.actor()
	}
	o.EndedAt = b.now
	all := slices.DeleteFunc(b.incidentsBelow(c.ProcessInstance), func(key int64) bool { return key <= last })
	slices.Sort(all)
	if len(all) > maxResolved {
		all, out.Last = all[:maxResolved], all[maxResolved-1]
	}
	for _, key := range all {
		i := b.tx.Incident(key)
		item := &record.BatchItem{Key: b.newKey(), Batch: o.Key, Type: o.Type, Item: key,
			ProcessInstance: i.ProcessInstance, RootInstance: i.RootInstance, State: batchCompleted,
			ProcessedAt: b.now, TenantID: i.TenantID, DefinitionID: i.DefinitionID}
		o.Total++
		one := &ResolveIncident{key}
		entries := b.entriesBefore(one)
		// The incident may belong to a called process, with other permissions.
		refused := b.permit(one, Call{Caller: call.Caller, Operation: "resolveIncident"})
		if refused == nil {
			_, refused = one.execute(b, Call{})
		}
		if refused != nil { // a job without retries keeps its incident, too
			item.State, item.Error = itemFailed, refused.Error()
			o.Failed++
		} else {
			o.Completed++
			b.auditItem(entries, o.Key, o.Type, call.Caller)
		}
		b.emit(item)
	}
	told := *o
	b.emit(&told)
	return out, nil
}
