package cluster

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/deployment"
	"github.com/tutti-io/tutti/internal/engine/globaltables"
	"github.com/tutti-io/tutti/internal/readmodel/projection"
)

// forget closes a cluster whose log holds nothing that the read model has seen, as after some seconds of rest.
func forget(t *testing.T, c *Cluster) {
	t.Helper()
	ctx := context.Background()
	if err := c.Visible(ctx); err != nil {
		t.Fatal(err)
	}
	if err := c.store.Checkpoint(ctx); err != nil {
		t.Fatal(err)
	}
	for _, p := range c.partitions {
		if err := c.journal.Trim(p.Number(), c.store.Durable(p.Number())); err != nil {
			t.Fatal(err)
		}
	}
	closed(t, c)
}

// seen lists, by table, the keys that searches see where a condition holds.
func seen(t *testing.T, c *Cluster, conditions map[string]string) map[string][]int64 {
	t.Helper()
	if err := c.Visible(context.Background()); err != nil {
		t.Fatal(err)
	}
	found := map[string][]int64{}
	for table, condition := range conditions {
		rows, err := c.store.Readers().Query(fmt.Sprintf("SELECT key FROM %s WHERE %s ORDER BY key", table, condition))
		if err != nil {
			t.Fatal(err)
		}
		for rows.Next() {
			var key int64
			if err := rows.Scan(&key); err != nil {
				t.Fatal(err)
			}
			found[table] = append(found[table], key)
		}
		if err := rows.Err(); err != nil {
			t.Fatal(err)
		}
	}
	return found
}

var running = map[string]string{
	"process_definition": "TRUE", "resource": "TRUE", "decision_definition": "TRUE", "decision_requirements": "TRUE", "cluster_variable": "TRUE",
	"process_instance": "ended_at IS NULL", "element_instance": "ended_at IS NULL", "job": "ended_at IS NULL", "message_subscription": "state = 4",
	"variable": "process_instance IN (SELECT key FROM process_instance WHERE ended_at IS NULL)",
}

// busy opens a cluster on which instances wait for jobs and messages, and others have ended.
func busy(t *testing.T, dir string) *Cluster {
	t.Helper()
	c := openIn(t, dir, 2)
	deploy(t, c, "testdata/one-task.bpmn")
	deploy(t, c, "testdata/paid.bpmn")
	rates, refused := deployment.Prepare("", []*deployment.File{{Name: "rate.dmn", Content: []byte(rateDecision)}})
	if refused != nil {
		t.Fatal(refused)
	}
	for _, cmd := range []engine.Command{rates, &globaltables.ChangeClusterVariable{Change: globaltables.Create, Name: "rate", Value: []byte("17")}} {
		if _, err := c.partitions[0].Do(context.Background(), engine.Caller{}, cmd); err != nil {
			t.Fatal(err)
		}
	}
	for range 6 {
		create(t, c, "one-task")
		create(t, c, "paid")
	}
	work(t, c, 2, 0)
	return c
}

func TestALostReadModelIsBuiltAgain(t *testing.T) {
	dir := t.TempDir()
	c := busy(t, dir)
	before := seen(t, c, running)
	forget(t, c)
	if err := os.Remove(filepath.Join(dir, "read.db")); err != nil {
		t.Fatal(err)
	}
	c = openIn(t, dir, 2)
	after := seen(t, c, running)
	for table := range running {
		if len(before[table]) == 0 || !slices.Equal(before[table], after[table]) {
			t.Errorf("%s: %v before, %v after", table, before[table], after[table])
		}
	}
	work(t, c, 100, 0)
	if left := seen(t, c, map[string]string{"process_instance": "ended_at IS NOT NULL"})["process_instance"]; len(left) != 4 {
		t.Errorf("%d instances ended after the read model was built again, and 4 should have", len(left))
	}
	closed(t, c)
}

// TestAnOldReadModelIsBuiltAgain puts back a read model of earlier: what it knows of the past stays, what has ended since is gone.
func TestAnOldReadModelIsBuiltAgain(t *testing.T) {
	dir := t.TempDir()
	forget(t, busy(t, dir))
	old := filepath.Join(t.TempDir(), "read.db")
	replace(t, old, filepath.Join(dir, "read.db"))
	c := openIn(t, dir, 2)
	finished := seen(t, c, map[string]string{"process_instance": "ended_at IS NOT NULL"})
	work(t, c, 3, 0)
	create(t, c, "one-task")
	before := seen(t, c, running)
	forget(t, c)
	replace(t, filepath.Join(dir, "read.db"), old)
	c = openIn(t, dir, 2)
	defer closed(t, c)
	if after := seen(t, c, running); !maps.EqualFunc(before, after, slices.Equal) {
		t.Errorf("%v before, %v after", before, after)
	}
	if kept := seen(t, c, map[string]string{"process_instance": "ended_at IS NOT NULL"}); !maps.EqualFunc(finished, kept, slices.Equal) {
		t.Errorf("the old read model knew that %v had finished, now it says %v", finished, kept)
	}
}

// TestGoingOnFromAnOlderJournal gives up what came after it: its keys are given out again, to other things.
func TestGoingOnFromAnOlderJournal(t *testing.T) {
	dir := t.TempDir()
	forget(t, busy(t, dir))
	old := filepath.Join(t.TempDir(), "journal")
	replace(t, old, filepath.Join(dir, "journal"))
	c := openIn(t, dir, 2)
	before := seen(t, c, running)
	work(t, c, 3, 0)
	deploy(t, c, "testdata/one-task.bpmn")
	for range 3 {
		create(t, c, "paid")
	}
	forget(t, c)
	givenUp := filepath.Join(t.TempDir(), "read.db")
	replace(t, givenUp, filepath.Join(dir, "read.db"))
	replace(t, filepath.Join(dir, "journal"), old)
	if _, err := Open(Options{Dir: dir, Partitions: 2}); err == nil {
		t.Fatal("it opened unasked")
	}
	c, err := Open(Options{Dir: dir, Partitions: 2, RebuildSearch: true})
	if err != nil {
		t.Fatal(err)
	}
	if after := seen(t, c, running); !maps.EqualFunc(before, after, slices.Equal) {
		t.Errorf("%v then, %v now", before, after)
	}
	key := create(t, c, "one-task")
	if now := seen(t, c, running)["process_instance"]; !slices.Contains(now, key) {
		t.Errorf("instance %d was made and is not found: %v", key, now)
	}
	closed(t, c)
	replace(t, filepath.Join(dir, "read.db"), givenUp)
	if _, err := Open(Options{Dir: dir, Partitions: 2}); !errors.Is(err, projection.ErrForeign) {
		t.Errorf("the read model that was given up is taken again: %v", err)
	}
}

func TestAReadModelThatCannotBeUsedIsSetAside(t *testing.T) {
	dir := lived(t)
	replace(t, filepath.Join(dir, "read.db"), filepath.Join(lived(t), "read.db"))
	c, err := Open(Options{Dir: dir, Partitions: 1, RebuildSearch: true})
	if err != nil {
		t.Fatal(err)
	}
	defer closed(t, c)
	if now := seen(t, c, running); len(now["process_instance"]) != 1 {
		t.Errorf("one instance runs, and searches see %v", now)
	}
	if aside, _ := filepath.Glob(filepath.Join(dir, "read.db-set-aside-*")); len(aside) != 1 {
		t.Errorf("the other cluster's file is gone: %v", aside)
	}
}

// TestAValueThatNobodyWroteIsDamage has a read model that SQLite finds in order, and that makes no sense.
func TestAValueThatNobodyWroteIsDamage(t *testing.T) {
	dir := lived(t)
	db, err := sql.Open("sqlite", filepath.Join(dir, "read.db"))
	if err == nil {
		_, err = db.Exec("UPDATE position SET position = 'yesterday'")
	}
	if err = errors.Join(err, db.Close()); err != nil {
		t.Fatal(err)
	}
	if c, err := Open(Options{Dir: dir, Partitions: 1}); !errors.Is(err, projection.ErrDamaged) {
		t.Errorf("expected to be told of the damage, got %v, %v", c, err)
	}
	c, err := Open(Options{Dir: dir, Partitions: 1, RebuildSearch: true})
	if err != nil {
		t.Fatal(err)
	}
	closed(t, c)
}

// TestADamagedPageIsNoDeadEnd damages a read model where opening it does not look: it is told to be built again, and that has to work.
func TestADamagedPageIsNoDeadEnd(t *testing.T) {
	dir := t.TempDir()
	c := busy(t, dir)
	var page, size int
	if err := c.store.Readers().QueryRow("SELECT rootpage, page_size FROM sqlite_schema, pragma_page_size WHERE name = 'element_instance'").Scan(&page, &size); err != nil {
		t.Fatal(err)
	}
	forget(t, c)
	file := filepath.Join(dir, "read.db")
	content, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	clear(content[(page-1)*size : page*size])
	if err := os.WriteFile(file, content, 0o600); err != nil {
		t.Fatal(err)
	}
	c, err = Open(Options{Dir: dir, Partitions: 2, RebuildSearch: true})
	if err != nil {
		t.Fatal(err)
	}
	defer closed(t, c)
	if now := seen(t, c, running); len(now["process_instance"]) != 10 {
		t.Errorf("ten instances run, and searches see %v", now["process_instance"])
	}
}
