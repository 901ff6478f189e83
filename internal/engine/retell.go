package engine

import (
	"bytes"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// retoldAtOnce is about how many records a portion of Retell has.
const retoldAtOnce = 8000

// Retell tells everything that lives on the partition as it was told last, by the functions that tell it while it happens. A read
// model that was lost is made anew from it; what has ended is known to nobody else. The state is only read.
func (e *Engine) Retell(tx *state.Tx, portion func([]record.Record) error) (err error) {
	b := e.Begin(tx, 0)
	tx.Inspect(func(entry state.Entry) {
		if err != nil {
			return
		}
		if b.retell(entry); len(b.out.Records) >= retoldAtOnce {
			err = portion(b.out.Records)
			b = e.Begin(tx, 0)
		}
	})
	if err != nil || len(b.out.Records) == 0 {
		return err
	}
	return portion(b.out.Records)
}

func (b *Batch) retell(e state.Entry) {
	switch v := e.Value.(type) {
	case *state.Definition:
		b.tellDefinition(v)
	case *state.Resource:
		b.tellResource(v)
	case *state.Decision:
		b.tellDecision(v)
	case *state.ClusterVariable:
		if b.first() {
			tenant, name := e.Text()
			b.emit(&record.ClusterVariable{Key: v.Key, Name: string(name), Value: bytes.Clone(v.Value), TenantID: tenant})
		}
	case *state.BatchOperation:
		b.tellBatch(v)
	case *record.BatchItem:
		b.emit(v)
	case *state.StartSub:
		if m := b.findModel(v.Definition); m != nil {
			b.now = v.CreatedAt
			b.tellStart(m, m.process.Elements[v.Element], v, "CREATED")
		}
	default:
		b.retellInstance(e)
	}
}

// retellInstance tells what belongs to process instances.
func (b *Batch) retellInstance(e state.Entry) {
	switch v := e.Value.(type) {
	case *state.Instance:
		b.instances[v.Key] = &cached{inst: v, stored: true}
		b.tell(b.remains(v), stateActive)
	case *state.Variable:
		b.tellVariable(b.remains(b.instance(e.Number(0))), string(e.Key[8:]), v)
	case *record.Job:
		b.emit(v)
	case *state.UserTask:
		b.tellTask(v)
	case *record.Incident:
		b.emit(v)
	case *state.ProcessSub:
		b.now = v.UpdatedAt
		b.tellSubscription(b.remains(b.instance(v.Instance)), v, v.State)
	}
}
