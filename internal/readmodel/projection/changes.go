package projection

import (
	"fmt"

	"github.com/tutti-io/tutti/internal/engine/record"
)

// changes coalesces the batches of one transaction: it holds the last record of each entity, and the deletions.
type changes struct {
	byKind [256]tableChanges
	count  int
	metrics

	deletedDefinitions []int64 // see definitions.go
}

// tableChanges holds the coalesced changes of one table.
type tableChanges struct {
	rows      []record.Record // nil for a row that a later record deleted
	indexOf   map[int64]int   // key → index in rows
	deleted   []int64
	rewritten []int64 // rows that are deleted and inserted again, because columns change that an update leaves alone
	rowCount  int
}

func (c *changes) reset() {
	c.count, c.deletedDefinitions = 0, nil
	c.metrics.reset()
	for i := range c.byKind {
		o := &c.byKind[i]
		clear(o.rows)
		o.rows, o.deleted, o.rewritten, o.rowCount = o.rows[:0], o.deleted[:0], o.rewritten[:0], 0
		clear(o.indexOf)
	}
}

// add merges a record into the changes, replacing any earlier record of the same entity.
func (c *changes) add(r record.Record) error {
	if m, ok := r.(*record.Metrics); ok {
		c.metrics.add(m)
		return nil
	}
	kind, key := r.Kind(), r.RecordKey()
	if d, ok := r.(*record.Deletion); ok {
		kind, key = d.Of, d.Key
	}
	if tableOf[kind] == nil {
		return fmt.Errorf("records of kind %d have no table", kind)
	}
	c.count++
	o := &c.byKind[kind]
	i, known := o.indexOf[key]
	if d, ok := r.(*record.Deletion); ok {
		if d.Rewrite {
			o.rewritten = append(o.rewritten, key)
			return nil
		}
		if kind == record.KindProcessDefinition || kind == record.KindDecisionRequirements {
			c.deletedDefinitions = append(c.deletedDefinitions, key)
			return nil
		}
		o.deleted = append(o.deleted, key)
		if known {
			o.rows[i] = nil
			o.rowCount--
			delete(o.indexOf, key)
		}
		return nil
	}
	if known {
		o.rows[i] = r
		return nil
	}
	if o.indexOf == nil {
		o.indexOf = make(map[int64]int, 1024)
	}
	o.indexOf[key] = len(o.rows)
	o.rows = append(o.rows, r)
	o.rowCount++
	return nil
}
