package projection

import (
	"testing"

	"github.com/tutti-io/tutti/internal/engine/record"
)

func TestFileIsDeletedWithItsLastDefinition(t *testing.T) {
	s, err := openStore(t, Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	expect := func(want int64) {
		t.Helper()
		for _, table := range []string{"resource", "process_definition", "pending_deletion", "block"} {
			if n := count(t, s, "SELECT count(*) FROM "+table); n != want {
				t.Errorf("%s has %d rows, want %d", table, n, want)
			}
		}
	}
	feed(t, s, 1, 1, &record.Resource{Key: 1, Content: []byte("two processes")},
		&record.ProcessDefinition{Key: 2, ID: "a", ResourceKey: 1},
		&record.ProcessDefinition{Key: 3, ID: "b", ResourceKey: 1},
		&record.ProcessInstance{Key: 4, RootKey: 4, Definition: record.Definition{Key: 3, ID: "b"}, EndedAt: 10},
		&record.Deletion{Of: record.KindProcessDefinition, Key: 2},
		&record.Deletion{Of: record.KindProcessDefinition, Key: 3})
	if err := s.Wait(t.Context(), 1, 1); err != nil {
		t.Fatal(err)
	}
	expect(1)
	if _, err := s.DeleteExpired(t.Context(), 11); err != nil {
		t.Fatal(err)
	}
	expect(0)
}
