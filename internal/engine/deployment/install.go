package deployment

import (
	"github.com/tutti-io/tutti/dmn"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
	"github.com/tutti-io/tutti/internal/storage/codec"
)

// Install is the inter-partition message that distributes a deployment.
type Install struct {
	Key         int64
	Definitions []*state.Definition
	Resources   []*state.Resource
	Decisions   []*state.Decision
}

// Kind implements engine.PartitionMessage.
func (*Install) Kind() byte { return engine.KindInstall }

// Fields implements codec.Fields.
func (m *Install) Fields(c *codec.Codec) {
	c.Int64(&m.Key)
	pointerSlice(c, &m.Definitions)
	pointerSlice(c, &m.Resources)
	pointerSlice(c, &m.Decisions)
}

// pointerSlice encodes or decodes a slice of pointers.
func pointerSlice[T any, P interface {
	*T
	codec.Fields
}](c *codec.Codec, list *[]P) {
	codec.Slice(c, list, func(c *codec.Codec, e *P) {
		if c.Reading() {
			*e = P(new(T))
		}
		(*e).Fields(c)
	})
}

// Validate parses and caches the models before anything is written, because the message comes from another node.
func (m *Install) Validate(tx *engine.Tx) error {
	files := map[int64]*state.Resource{}
	for _, r := range m.Resources {
		files[r.Key] = r
	}
	for _, d := range m.Definitions {
		model, err := engine.ParseModel(d, files[d.ResourceKey])
		if err != nil {
			return err
		}
		tx.Definitions.CacheModel(model, len(files[d.ResourceKey].Content))
	}
	for _, r := range m.Resources {
		if r.Type == record.ResourceDMN {
			requirements, err := dmn.Parse(r.Name, r.Content)
			if err != nil {
				return err
			}
			tx.Definitions.CacheDecisions(r.Key, requirements, len(r.Content))
		}
	}
	return nil
}

// Handle implements engine.PartitionMessage.
func (m *Install) Handle(tx *engine.Tx, from int32) {
	m.apply(tx)
	for _, d := range m.Definitions {
		tx.Subscriptions.OpenStartEvents(d)
	}
	tx.Send(from, &engine.DistributionAck{Key: m.Key})
}

// apply stores the new versions and marks their predecessors as no longer the latest.
func (m *Install) apply(tx *engine.Tx) {
	for _, r := range m.Resources {
		tx.State.Deployments.PutResource(r)
		tx.Definitions.EmitResource(r)
	}
	for _, d := range m.Definitions {
		if old := tx.State.Deployments.DefinitionVersion(d.TenantID, d.ID, -1); old != nil {
			tx.Subscriptions.CloseStartEvents(old)
			old.Latest = false
			tx.Definitions.PutProcess(old)
		}
		tx.Definitions.PutProcess(d)
	}
	for _, d := range m.Decisions {
		if old := tx.State.Deployments.DecisionVersion(d.TenantID, d.ID, -1); old != nil {
			old.Latest = false
			tx.Definitions.PutDecision(old)
		}
		tx.Definitions.PutDecision(d)
	}
}
