//go:build integration

package crash

import (
	"net/http"
	"os/exec"
	"testing"

	"github.com/tutti-io/tutti/internal/postgres/pgtest"
)

func TestKilledImportLeavesNothing(t *testing.T) {
	setUp(t)
	url, data := pgtest.URL(t), t.TempDir()
	source := start(t, data, 1)
	deployAll(t, source)
	source.mustCall(t, http.MethodPost, "/v2/process-instances", map[string]any{"processDefinitionId": "job"},
		http.StatusOK)
	source.kill(t)
	check(t, exec.Command(*serverBinary, "database", "migrate", "--database", url).Run())
	sql := pgtest.Connect(t, url)
	for _, table := range []string{"snapshot", "cluster"} {
		breakpoint := sql.SetBreakpoint("INSERT ON tutti."+table, "TRUE")
		restore := exec.CommandContext(t.Context(), *serverBinary, "restore", "--database", url, data)
		restore.Env = append(restore.Environ(), "TMPDIR="+t.TempDir())
		check(t, restore.Start())
		breakpoint.AwaitHit()
		check(t, restore.Process.Kill())
		_ = restore.Wait()
		breakpoint.Release()
		sql.Await("NOT EXISTS (SELECT FROM pg_stat_activity WHERE datname = current_database() " +
			"AND application_name LIKE 'tutti%')")
		if sql.IsTrue("EXISTS (SELECT FROM tutti.blob) OR EXISTS (SELECT FROM tutti.process_instance)") {
			t.Errorf("the import that was killed at the table %s has left rows", table)
		}
	}
	if output, err := exec.Command(*serverBinary, "restore", "--database", url, data).CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, output)
	}
	f := newTestCluster(t, url, 1)
	f.startMissing(t)
	if jobs := f.nodes[0].process.search(t, "jobs", nil); len(jobs) != 1 {
		t.Errorf("found %d jobs after the import, want 1", len(jobs))
	}
}
