package engine

import (
	"github.com/tutti-io/tutti/internal/engine/state"
	"github.com/tutti-io/tutti/internal/storage/codec"
)

// BroadcastSignal triggers everything that waits for a signal, on all partitions. It goes to partition 1, where signals
// start processes.
type BroadcastSignal struct {
	Name      string
	Variables []byte
	Tenant    string
}

// Broadcasted answers BroadcastSignal, once all partitions have triggered what waits there.
type Broadcasted struct {
	Key    int64
	Tenant string
}

func (c *BroadcastSignal) execute(b *Batch, call Call) (any, *Rejection) {
	key, tenant := b.newKey(), tenantOr(c.Tenant)
	b.reach(&signalReach{Name: c.Name, Tenant: tenant, Variables: c.Variables, Until: b.newKey()})
	return b.distribute(key, &signalLetter{Key: key, Name: c.Name, Tenant: tenant, Variables: c.Variables}, call,
		&Broadcasted{key, tenant})
}

// signalReach is how far a signal has come among those who wait for it.
type signalReach struct {
	Name      string
	Tenant    string
	Variables []byte
	After     state.SignalSub
	Until     int64 // who began to wait later does not get it
	Answer    int64 // the distribution to confirm when all have it; 0: none
	From      int32 // to whom
}

// Fields visits the fields.
func (r *signalReach) Fields(c *codec.Codec) {
	c.String(&r.Name)
	c.String(&r.Tenant)
	c.Bytes(&r.Variables)
	c.Nested(r.After.Fields)
	c.Int64(&r.Until)
	c.Int64(&r.Answer)
	c.Int32(&r.From)
}

// reach triggers a bounded number of those who wait; each instance takes it in a step of its own.
func (b *Batch) reach(r *signalReach) {
	piece := pieceOf(len(r.Variables))
	subs := b.tx.SignalSubs(r.Tenant, r.Name, r.After, piece)
	for _, s := range subs {
		r.After = *s
		if s.Instance >= r.Until {
			continue
		}
		if i := b.instance(s.Instance); i != nil {
			b.pushEvent(i, step{Op: opEvent, Key: s.Instance, Element: s.Element, Data: r.Variables})
			continue
		}
		if model := b.readable(s.Definition); model != nil && s.Instance == 0 {
			n := b.createInstance(model, &state.Process{Tenant: r.Tenant, ProcessID: model.def.ID}, 0)
			b.startProcess(n, state.Start{Element: s.Element, Variables: r.Variables})
		}
	}
	if len(subs) == piece {
		b.push(b.doing, step{Op: opSignal, load: r})
	} else if r.Answer != 0 {
		b.send(r.From, &done{r.Answer})
	}
}

// pieceOf is how many steps are made at a time that each bring so many bytes along.
func pieceOf(bytes int) int { return min(maxPiece, 1+maxPieceBytes/(bytes+1)) }

// signalLetter brings a signal to another partition.
type signalLetter struct {
	Key       int64
	Name      string
	Tenant    string
	Variables []byte
}

func (*signalLetter) kind() byte { return kindSignal }

// Fields visits the fields.
func (m *signalLetter) Fields(c *codec.Codec) {
	c.Int64(&m.Key)
	c.String(&m.Name)
	c.String(&m.Tenant)
	c.Bytes(&m.Variables)
}

func (m *signalLetter) handle(b *Batch, from int32) {
	b.reach(&signalReach{Name: m.Name, Tenant: m.Tenant, Variables: m.Variables, Until: b.newKey(), Answer: m.Key, From: from})
}

// throwSignal broadcasts the signal of a throwing event, with the event's own variables.
func (b *Batch) throwSignal(n *node) *failure {
	name, f := b.evaluateText(n.el.Signal.Name, scopeVariables{b, n.inst.Key})
	if f != nil {
		return f
	}
	own, f := b.localVariables(n)
	if f != nil {
		return f
	}
	m := &signalLetter{Name: name, Tenant: n.m.def.TenantID, Variables: own}
	for p := int32(1); p <= b.e.opts.Partitions; p++ {
		b.send(p, m)
	}
	return nil
}
