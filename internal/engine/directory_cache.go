package engine

import (
	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// ReadDirectory puts together the directory whose rows a partition holds.
func ReadDirectory(tx *state.Tx) *identity.Directory {
	var all []identity.Change
	tx.EachReplicated(state.Identity, func(id, value []byte) {
		entry, err := identity.Read(id, value)
		if err != nil {
			panic(err)
		}
		all = append(all, identity.Change{Entry: entry})
	})
	return identity.Defaults().With(all...)
}

// directory is what this batch knows of people and programs.
func (b *Batch) directory() *identity.Directory {
	if b.e.directory == nil {
		b.e.directory = ReadDirectory(b.tx)
	}
	return b.e.directory
}
