package engine

import (
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// reemitChunk is the approximate number of records that Reemit passes to its callback at a time.
const reemitChunk = 8000

// Reemit passes the current record of every entity in the state to the callback, so that a lost read model can be
// rebuilt. Ended instances are no longer in the state and cannot be recovered. It does not change the state.
func (e *Engine) Reemit(st *state.Tx, emit func([]record.Record) error) (err error) {
	tx := e.Begin(st, 0)
	st.Inspect(func(entry state.Entry) {
		if err != nil {
			return
		}
		if tx.Records.reemitEntry(entry); len(tx.out.Records) >= reemitChunk {
			err = emit(tx.out.Records)
			tx = e.Begin(st, 0)
		}
	})
	if err != nil || len(tx.out.Records) == 0 {
		return err
	}
	return emit(tx.out.Records)
}

func (rs *Records) reemitEntry(e state.Entry) {
	switch v := e.Value.(type) {
	case *state.Definition:
		rs.tx.Definitions.emitProcess(v)
	case *state.Resource:
		rs.tx.Definitions.EmitResource(v)
	case *state.Decision:
		rs.tx.Definitions.emitDecision(v)
	case *state.ClusterVariable:
		if rs.tx.isFirstPartition() {
			tenant, name := e.CutString()
			rs.tx.Emit(v.Record(tenant, string(name)))
		}
	case *state.BatchOperation:
		rs.EmitBatchOperation(v)
	case *record.BatchItem:
		rs.tx.Emit(v)
	case *state.StartSub:
		if m := rs.tx.Definitions.modelOrPlaceholder(v.Definition); m != nil {
			rs.tx.now = v.CreatedAt
			rs.tx.Subscriptions.emitStart(m, m.Process.Elements[v.Element], v, "CREATED")
		}
	default:
		rs.reemitInstanceEntry(e)
	}
}

// reemitInstanceEntry emits a state entry that belongs to a process instance.
func (rs *Records) reemitInstanceEntry(e state.Entry) {
	switch v := e.Value.(type) {
	case *state.Instance:
		rs.tx.Instances.cache[v.Key] = &cachedInstance{inst: v, stored: true}
		n := rs.tx.Instances.nodeOrPlaceholder(v)
		rs.EmitInstance(n, StateActive)
		rs.EmitWaitState(n)
	case *state.Variable:
		rs.tx.Variables.Emit(rs.tx.Instances.nodeOrPlaceholder(rs.tx.Instances.Get(e.Number(0))), string(e.Key[8:]), v)
	case *record.Job:
		rs.tx.Emit(v)
	case *state.UserTask:
		rs.tx.UserTasks.Emit(v)
	case *record.AgentInstance:
		rs.tx.Emit(v)
	case *record.AgentHistoryItem:
		rs.tx.Emit(v)
	case *record.Incident:
		rs.tx.Emit(v)
	case *state.ProcessSub:
		rs.tx.now = v.UpdatedAt
		rs.tx.Subscriptions.Emit(rs.tx.Instances.nodeOrPlaceholder(rs.tx.Instances.Get(v.Instance)), v, v.State)
	}
}
