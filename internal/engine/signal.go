package engine

import (
	"github.com/tutti-io/tutti/internal/engine/state"
	"github.com/tutti-io/tutti/internal/quota"
	"github.com/tutti-io/tutti/internal/storage/codec"
)

// BroadcastSignal triggers all subscriptions to a signal on all partitions. Partition 1 executes it.
type BroadcastSignal struct {
	Name      string
	Variables []byte
	Tenant    string
}

// SignalBroadcast is the response to BroadcastSignal, sent once all other partitions have delivered the signal.
type SignalBroadcast struct {
	Key    int64
	Tenant string
}

// Execute implements Command.
func (c *BroadcastSignal) Execute(tx *Tx, call Call) (any, *Rejection) {
	tenant, creator := TenantOrDefault(c.Tenant), creatorOf(tx, call)
	if r := checkSignalQuota(tx, c.Name, tenant, creator); r != nil {
		return nil, r
	}
	key := tx.NewKey()
	deliverSignal(tx, &signalProgress{
		Name: c.Name, Tenant: tenant, Variables: c.Variables, Until: tx.NewKey(), Creator: creator,
	})
	return tx.Outbox.Distribute(key, &signalMessage{Key: key, Name: c.Name, Tenant: tenant, Variables: c.Variables}, call,
		&SignalBroadcast{key, tenant})
}

// signalProgress is the cursor of a signal's delivery on one partition.
type signalProgress struct {
	Name         string
	Tenant       string
	Variables    []byte
	After        state.SignalSub
	Until        int64 // element instances with this key or a higher one were created after the broadcast
	Distribution int64 // key to acknowledge at the end; 0 if none
	From         int32 // partition that receives the acknowledgment

	Creator quota.Owner // for the instances that it starts
}

func (r *signalProgress) Fields(c *codec.Codec) {
	c.String(&r.Name)
	c.String(&r.Tenant)
	c.Bytes(&r.Variables)
	c.Nested(r.After.Fields)
	c.Int64(&r.Until)
	c.Int64(&r.Distribution)
	c.Int32(&r.From)
	if c.Reading() || r.Creator != "" {
		c.String((*string)(&r.Creator))
	}
}

// deliverSignal triggers the next chunk of subscriptions, each in its own step.
func deliverSignal(tx *Tx, r *signalProgress) {
	chunk := min(tx.engine.tuning.ScanChunk, 1+maxChunkBytes/(len(r.Variables)+1))
	subs := tx.State.Subscriptions.Signals(r.Tenant, r.Name, r.After, chunk)
	for _, s := range subs {
		r.After = *s
		if s.Instance >= r.Until {
			continue
		}
		if i := tx.Instances.Get(s.Instance); i != nil {
			if !tx.Suspensions.IsSuspended(i.Process) {
				tx.Scheduler.scheduleEvent(i, Step{Op: OpEvent, Key: s.Instance, Element: s.Element, Data: r.Variables})
			}
			continue
		}
		if model := tx.Definitions.ReadableModel(s.Definition); model != nil && s.Instance == 0 {
			p := &state.Process{Tenant: r.Tenant, ProcessID: model.Definition.ID, Creator: r.Creator}
			n := tx.Lifecycle.createInstance(model, p, 0)
			tx.Lifecycle.startProcess(n, state.Start{Element: s.Element, Variables: r.Variables})
		}
	}
	if len(subs) == chunk {
		tx.Schedule(tx.Scheduler.currentOwner, Step{Op: opSignal, Payload: r})
	} else if r.Distribution != 0 {
		tx.Send(r.From, &DistributionAck{r.Distribution})
	}
}

// signalMessage carries a signal to another partition.
type signalMessage struct {
	Key       int64
	Name      string
	Tenant    string
	Variables []byte
}

func (*signalMessage) Kind() byte { return kindSignal }

func (m *signalMessage) Fields(c *codec.Codec) {
	c.Int64(&m.Key)
	c.String(&m.Name)
	c.String(&m.Tenant)
	c.Bytes(&m.Variables)
}

func (m *signalMessage) Handle(tx *Tx, from int32) {
	deliverSignal(tx, &signalProgress{
		Name:         m.Name,
		Tenant:       m.Tenant,
		Variables:    m.Variables,
		Until:        tx.NewKey(),
		Distribution: m.Key,
		From:         from,
	})
}

// throwSignal broadcasts the signal of a throw event, with the event's local variables as payload.
func throwSignal(tx *Tx, n *Node) *Failure {
	name, f := tx.Expressions.evaluateString(n.Element.Signal.Name, tx.Variables.InScope(n.Instance.Key))
	if f != nil {
		return f
	}
	own, f := tx.Variables.locals(n)
	if f != nil {
		return f
	}
	m := &signalMessage{Name: name, Tenant: n.Model.Definition.TenantID, Variables: own}
	for p := int32(1); p <= tx.Routing().Partitions; p++ {
		tx.Send(p, m)
	}
	return nil
}
