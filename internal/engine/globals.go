package engine

import (
	"cmp"
	"slices"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// Globals caches the tables that are replicated to all partitions. Package globaltables changes them.
type Globals struct{ tx *Tx }

// ReadDirectory builds the identity directory from a partition's state.
func ReadDirectory(tx *state.Tx) *identity.Directory {
	var all []identity.Change
	tx.EachReplicated(state.Identity, func(id, value []byte) {
		entry, err := identity.DecodeRow(id, value)
		if err != nil {
			panic(err)
		}
		all = append(all, identity.Change{Entry: entry})
	})
	return identity.Defaults().With(all...)
}

// Directory returns the current identity directory.
func (gs *Globals) Directory() *identity.Directory {
	if gs.tx.engine.directory == nil {
		gs.tx.engine.directory = ReadDirectory(gs.tx.State)
	}
	return gs.tx.engine.directory
}

// SetDirectory caches the directory that results from the rows just applied, and publishes it in the outcome.
func (gs *Globals) SetDirectory(d *identity.Directory) {
	gs.tx.engine.directory, gs.tx.out.Identity = d, d
}

// ApplyRow writes a row of a replicated table and invalidates that table's cache.
func (gs *Globals) ApplyRow(row *state.Row) {
	gs.tx.State.ApplyRow(row)
	switch row.Table {
	case state.ClusterVariables:
		clear(gs.tx.engine.clusterVariables)
	case state.Identity:
		gs.tx.engine.directory = nil
	case state.GlobalListeners:
		gs.tx.engine.listeners = nil
	}
}

// AllEvents is the event type with which a global task listener subscribes to every event.
const AllEvents = "all"

// TaskListeners returns the global task listeners in execution order.
func (gs *Globals) TaskListeners() []*state.GlobalListener {
	if gs.tx.engine.listeners == nil {
		gs.tx.engine.listeners = gs.tx.State.AllGlobalListeners()
		slices.SortStableFunc(gs.tx.engine.listeners, func(x, y *state.GlobalListener) int {
			return cmp.Compare(y.Priority, x.Priority)
		})
	}
	return gs.tx.engine.listeners
}
