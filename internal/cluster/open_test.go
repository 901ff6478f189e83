package cluster

import (
	"errors"
	"testing"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine/state"
	"github.com/tutti-io/tutti/internal/storage/codec"
)

func TestOpenFailsIfIdentityDataIsUnreadable(t *testing.T) {
	dir := t.TempDir()
	c := openIn(t, dir, 1)
	b := c.journal.Begin()
	tx := state.NewTx(b, 1)
	id := identity.RowID(&identity.User{Username: "ada"})
	tx.ApplyRow(&state.Row{Table: state.Identity, ID: id, Value: []byte{0xff}})
	if err := b.Apply(1, tx.Meta().Position, 1, nil); err != nil {
		t.Fatal(err)
	}
	if err := b.Wait(); err != nil {
		t.Fatal(err)
	}
	mustClose(t, c)
	c, err := Open(Options{Dir: dir})
	if err == nil {
		mustClose(t, c)
	}
	if !errors.Is(err, codec.ErrCorrupt) {
		t.Errorf("got %v, want ErrCorrupt", err)
	}
}
