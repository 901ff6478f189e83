package projection

import (
	"context"
	"testing"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/readmodel/sqlite"
)

func TestFormerProcessesAreLabeledOnMigrationAndUpgrade(t *testing.T) {
	requireSQLite(t)
	const labels = "SELECT count(*) FROM label WHERE kind = ?"
	options := Options{Dir: t.TempDir()}
	s := open(t, options)
	migrateTo := func(id string) []record.Record {
		return []record.Record{&record.Deletion{Of: record.KindProcessInstance, Key: firstKey, Rewrite: true},
			&record.ProcessInstance{Key: firstKey, Definition: record.Definition{Key: int64(id[0]), ID: id}, State: "ACTIVE"},
			&record.Job{Key: firstKey + int64(id[0]), ProcessInstance: firstKey, DefinitionKey: int64(id[0]), DefinitionID: id}}
	}
	feed(t, s, 1, 1, migrateTo("a")...)
	wait(t, s, 1, 1)
	feed(t, s, 1, 2, append(migrateTo("b"), migrateTo("c")...)...) // the row of the instance is never stored with b
	wait(t, s, 1, 2)
	if n := count(t, s, labels, LabelFormerProcess); n != 2 {
		t.Errorf("%d labels after two migrations, want 2", n)
	}
	err := s.withWriter(t.Context(), func(ctx context.Context, w *writer) error {
		return w.exec(ctx, "DELETE FROM label; "+sqlite.SetVersion(formerProcessFormat-1))
	})
	if err != nil || s.Close() != nil {
		t.Fatal(err)
	}
	if n := count(t, open(t, options), labels, LabelFormerProcess); n != 2 {
		t.Errorf("%d labels after the upgrade, want 2", n)
	}
}
