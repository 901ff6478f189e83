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

// trimAndClose trims all projected batches from the journal and closes the cluster.
func trimAndClose(t *testing.T, c *Cluster) {
	t.Helper()
	ctx := context.Background()
	if err := c.WaitVisible(ctx); err != nil {
		t.Fatal(err)
	}
	if err := c.store.Checkpoint(ctx); err != nil {
		t.Fatal(err)
	}
	for _, p := range c.partitions() {
		if err := c.journal.Trim(p.number, c.store.Durable(p.number)); err != nil {
			t.Fatal(err)
		}
	}
	mustClose(t, c)
}

// visibleKeys returns, by read model table, the keys that match an SQL condition.
func visibleKeys(t *testing.T, c *Cluster, conditions map[string]string) map[string][]int64 {
	t.Helper()
	if err := c.WaitVisible(context.Background()); err != nil {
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
	"process_definition":    "TRUE",
	"resource":              "TRUE",
	"decision_definition":   "TRUE",
	"decision_requirements": "TRUE",
	"cluster_variable":      "TRUE",
	"process_instance":      "ended_at IS NULL",
	"element_instance":      "ended_at IS NULL",
	"job":                   "ended_at IS NULL",
	"message_subscription":  "state = 4",
	"variable":              "process_instance IN (SELECT key FROM process_instance WHERE ended_at IS NULL)",
}

// openPopulated opens a cluster with finished instances and instances that wait for jobs and messages.
func openPopulated(t *testing.T, dir string) *Cluster {
	t.Helper()
	c := openIn(t, dir, 2)
	deploy(t, c, "testdata/one-task.bpmn")
	deploy(t, c, "testdata/paid.bpmn")
	rates, rejection := deployment.Prepare("", []*deployment.File{{Name: "rate.dmn", Content: []byte(rateDecision)}})
	if rejection != nil {
		t.Fatal(rejection)
	}
	for _, cmd := range []engine.Command{rates, &globaltables.ChangeClusterVariable{
		Change: globaltables.Create,
		Name:   "rate",
		Value:  []byte("17"),
	}} {
		if _, err := c.partitions()[0].Do(context.Background(), engine.Caller{}, cmd); err != nil {
			t.Fatal(err)
		}
	}
	for range 6 {
		create(t, c, "one-task")
		create(t, c, "paid")
	}
	completeJobs(t, c, 2, 0)
	return c
}

func TestMissingReadModelIsRebuilt(t *testing.T) {
	dir := t.TempDir()
	c := openPopulated(t, dir)
	before := visibleKeys(t, c, running)
	trimAndClose(t, c)
	if err := os.Remove(filepath.Join(dir, "read.db")); err != nil {
		t.Fatal(err)
	}
	c = openIn(t, dir, 2)
	after := visibleKeys(t, c, running)
	for table := range running {
		if len(before[table]) == 0 || !slices.Equal(before[table], after[table]) {
			t.Errorf("%s: %v before, %v after", table, before[table], after[table])
		}
	}
	completeJobs(t, c, 100, 0)
	if left := visibleKeys(t, c, map[string]string{"process_instance": "ended_at IS NOT NULL"})["process_instance"]; len(
		left) != 4 {
		t.Errorf("%d instances ended after the read model was built again, and 4 should have", len(left))
	}
	mustClose(t, c)
}

// The outdated read model keeps its history, but instances that finished later are lost.
func TestOutdatedReadModelIsRebuilt(t *testing.T) {
	dir := t.TempDir()
	trimAndClose(t, openPopulated(t, dir))
	old := filepath.Join(t.TempDir(), "read.db")
	replace(t, old, filepath.Join(dir, "read.db"))
	c := openIn(t, dir, 2)
	finished := visibleKeys(t, c, map[string]string{"process_instance": "ended_at IS NOT NULL"})
	completeJobs(t, c, 3, 0)
	create(t, c, "one-task")
	before := visibleKeys(t, c, running)
	trimAndClose(t, c)
	replace(t, filepath.Join(dir, "read.db"), old)
	c = openIn(t, dir, 2)
	defer mustClose(t, c)
	if after := visibleKeys(t, c, running); !maps.EqualFunc(before, after, slices.Equal) {
		t.Errorf("%v before, %v after", before, after)
	}
	if kept := visibleKeys(t, c, map[string]string{"process_instance": "ended_at IS NOT NULL"}); !maps.EqualFunc(finished,
		kept, slices.Equal) {
		t.Errorf("the old read model knew that %v had finished, now it says %v", finished, kept)
	}
}

// Later history is discarded and its keys are reused.
func TestReindexAcceptsOlderJournal(t *testing.T) {
	dir := t.TempDir()
	trimAndClose(t, openPopulated(t, dir))
	old := filepath.Join(t.TempDir(), "journal")
	replace(t, old, filepath.Join(dir, "journal"))
	c := openIn(t, dir, 2)
	before := visibleKeys(t, c, running)
	completeJobs(t, c, 3, 0)
	deploy(t, c, "testdata/one-task.bpmn")
	for range 3 {
		create(t, c, "paid")
	}
	trimAndClose(t, c)
	givenUp := filepath.Join(t.TempDir(), "read.db")
	replace(t, givenUp, filepath.Join(dir, "read.db"))
	replace(t, filepath.Join(dir, "journal"), old)
	if _, err := Open(Options{Dir: dir, Partitions: 2}); err == nil {
		t.Fatal("Open succeeded without RebuildSearch")
	}
	c, err := Open(Options{Dir: dir, Partitions: 2, RebuildSearch: true})
	if err != nil {
		t.Fatal(err)
	}
	if after := visibleKeys(t, c, running); !maps.EqualFunc(before, after, slices.Equal) {
		t.Errorf("%v then, %v now", before, after)
	}
	key := create(t, c, "one-task")
	if now := visibleKeys(t, c, running)["process_instance"]; !slices.Contains(now, key) {
		t.Errorf("instance %d was made and is not found: %v", key, now)
	}
	mustClose(t, c)
	replace(t, filepath.Join(dir, "read.db"), givenUp)
	if _, err := Open(Options{Dir: dir, Partitions: 2}); !errors.Is(err, projection.ErrForeign) {
		t.Errorf("the discarded read model was accepted: %v", err)
	}
}

func TestReindexRenamesForeignReadModel(t *testing.T) {
	dir := newUsedDataDir(t)
	replace(t, filepath.Join(dir, "read.db"), filepath.Join(newUsedDataDir(t), "read.db"))
	c, err := Open(Options{Dir: dir, Partitions: 1, RebuildSearch: true})
	if err != nil {
		t.Fatal(err)
	}
	defer mustClose(t, c)
	if now := visibleKeys(t, c, running); len(now["process_instance"]) != 1 {
		t.Errorf("one instance runs, and searches see %v", now)
	}
	if renamed, _ := filepath.Glob(filepath.Join(dir, "read.db-set-aside-*")); len(renamed) != 1 {
		t.Errorf("the other cluster's file is gone: %v", renamed)
	}
}

// The file passes SQLite's checks but contains an invalid value.
func TestInvalidPositionIsReportedAsCorruption(t *testing.T) {
	dir := newUsedDataDir(t)
	db, err := sql.Open("sqlite", filepath.Join(dir, "read.db"))
	if err == nil {
		_, err = db.Exec("UPDATE position SET position = 'yesterday'")
	}
	if err = errors.Join(err, db.Close()); err != nil {
		t.Fatal(err)
	}
	if c, err := Open(Options{Dir: dir, Partitions: 1}); !errors.Is(err, projection.ErrDamaged) {
		t.Errorf("want a corruption error, got %v, %v", c, err)
	}
	c, err := Open(Options{Dir: dir, Partitions: 1, RebuildSearch: true})
	if err != nil {
		t.Fatal(err)
	}
	mustClose(t, c)
}

// The corrupt page is one that opening the database does not read.
func TestReindexRepairsCorruptPage(t *testing.T) {
	dir := t.TempDir()
	c := openPopulated(t, dir)
	var page, size int
	if err := c.store.Readers().QueryRow(
		"SELECT rootpage, page_size FROM sqlite_schema, pragma_page_size WHERE name = 'element_instance'").Scan(&page,
		&size); err != nil {
		t.Fatal(err)
	}
	trimAndClose(t, c)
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
	defer mustClose(t, c)
	if now := visibleKeys(t, c, running); len(now["process_instance"]) != 10 {
		t.Errorf("ten instances run, and searches see %v", now["process_instance"])
	}
}
