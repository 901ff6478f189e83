//go:build integration

package crash

import (
	"fmt"
	"math/rand/v2"
	"net/http"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/tutti-io/tutti/internal/postgres/pgtest"
)

var connectionFaults = []fault{
	{"a node loses the database but not its peers", func(t *testing.T, f *testCluster, random *rand.Rand) {
		i := random.IntN(len(f.nodes))
		f.uplinks.Split(fmt.Sprint(i))
		awaitUnready(t, "the database", f.nodes[i])
		f.awaitRemoval(i)
		// A deployment needs every partition.
		deployAll(t, f.nodes[(i+1)%len(f.nodes)].process)
	}},
	{"database connections are reset again and again", func(_ *testing.T, f *testCluster, random *rand.Rand) {
		for range 20 {
			f.uplinks.Break("", fmt.Sprint(random.IntN(len(f.nodes))))
			holdFault(random, 0, 400)
		}
	}},
}

// A trigger raises the error of a table that cannot grow. If the WAL cannot grow, the server crashes instead.
const (
	fillDisk = `CREATE FUNCTION fail() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RAISE disk_full; END';
		CREATE TRIGGER fail BEFORE INSERT ON tutti.log EXECUTE FUNCTION fail()`
	freeDisk = "DROP FUNCTION fail CASCADE"
)

var databaseFaults = []fault{
	{"the database stalls", func(t *testing.T, f *testCluster, _ *rand.Rand) {
		f.uplinks.Split("0", "1", "2")
		awaitUnready(t, "did not respond in time", f.nodes...)
		<-time.After(*stall)
	}},
	{"the database is read-only", func(t *testing.T, f *testCluster, _ *rand.Rand) {
		f.sql.Exec("SET default_transaction_read_only = off")
		f.sql.Exec("ALTER SYSTEM SET default_transaction_read_only = on")
		f.sql.Exec("SELECT pg_reload_conf()")
		awaitUnready(t, "is read-only", f.nodes...)
		f.sql.Exec("ALTER SYSTEM RESET default_transaction_read_only")
		f.sql.Exec("SELECT pg_reload_conf()")
	}},
	{"the database is full", func(t *testing.T, f *testCluster, _ *rand.Rand) {
		f.sql.Exec(fillDisk)
		for _, n := range f.nodes {
			go sendCreation(n.process)
		}
		awaitUnready(t, "is full", f.nodes...)
		f.sql.Exec(freeDisk)
	}},
}

func databaseCrash(database *pgtest.Server, cause string) fault {
	return fault{"the database crashes", func(t *testing.T, f *testCluster, _ *rand.Rand) {
		database.Kill()
		awaitUnready(t, cause, f.nodes...)
		database.Restart()
		f.sql = pgtest.Connect(t, database.URL())
	}}
}

func TestDatabaseFaults(t *testing.T) {
	setUp(t)
	database := pgtest.Start(t)
	f := newTestCluster(t, database.URL(), 3)
	f.proxyDatabase(t, database.Address())
	faults := slices.Concat(databaseFaults, connectionFaults)
	startCampaign(t, f).run(append(faults, databaseCrash(database, "is unreachable")))
}

func TestFaultsThroughPgBouncer(t *testing.T) {
	setUp(t)
	database := pgtest.Start(t)
	f := newTestCluster(t, database.URL(), 3)
	f.proxyDatabase(t, database.StartPooler())
	startCampaign(t, f).run(
		append(connectionFaults, fault{"rapid kills", killRapidly}, databaseCrash(database, "the database")))
}

func TestNodeWaitsForAUsableDatabase(t *testing.T) {
	setUp(t)
	database := pgtest.Start(t)
	f := newTestCluster(t, databaseURL(database.Address()), 1)
	f.sql.Exec("CREATE SCHEMA tutti; CREATE TABLE tutti.schema_version AS SELECT 1000 AS version")
	database.Stop()
	f.launch(t, 0)
	awaitUnready(t, "is unreachable", f.nodes...)
	status, problem, err := f.nodes[0].process.call(http.MethodPost, "/v2/process-instances",
		map[string]any{"processDefinitionId": "job"})
	if status != http.StatusServiceUnavailable || !strings.Contains(fmt.Sprint(problem["detail"]), "is unreachable") {
		t.Errorf("the starting node responds with %d %v, %v; want 503 with the cause", status, problem, err)
	}
	database.Restart()
	awaitUnready(t, "too new for this program", f.nodes...)
	f.sql = pgtest.Connect(t, database.URL())
	f.sql.Exec("DROP SCHEMA tutti CASCADE")
	f.repair(t)
	f.sql.Exec(fillDisk)
	f.sql.Exec("UPDATE tutti.lease SET epoch = epoch + 1") // the node must take over again, and cannot
	awaitUnready(t, "is full", f.nodes...)
	f.sql.Exec(freeDisk)
	f.repair(t)
	deployAll(t, f.nodes[0].process)
	log := f.nodes[0].process.log.String()
	if !strings.Contains(log, "is unreachable") || !strings.Contains(log, "too new") {
		t.Error("the log does not name both causes")
	}
}

// One node is killed in the middle of creating the schema, and another is frozen there with its connection open.
func TestTenFirstStartsAfterInterruptedMigrations(t *testing.T) {
	setUp(t)
	url := pgtest.URL(t)
	interrupted, blocker := newTestCluster(t, url, 2), pgtest.Connect(t, url)
	blocker.Exec("CREATE SCHEMA tutti")
	for i, signal := range []syscall.Signal{syscall.SIGKILL, syscall.SIGSTOP} {
		blocker.Exec("BEGIN; CREATE TABLE tutti.snapshot ()")
		interrupted.launch(t, i)
		interrupted.sql.Await(pgtest.IsWaiting, "transactionid")
		interrupted.signal(t, i, signal)
		blocker.Exec("ROLLBACK")
		if signal == syscall.SIGKILL {
			blocker.Await("NOT EXISTS (SELECT FROM pg_stat_activity " +
				"WHERE datname = current_database() AND application_name = 'tutti')")
		}
	}
	f := newTestCluster(t, url, 10)
	startCampaign(t, f)
	f.sql.Await("(SELECT count(*) FROM tutti.node) = 10")
	for i, n := range f.nodes {
		created := n.process.mustCall(t, http.MethodPost, "/v2/process-instances",
			map[string]any{"processDefinitionId": "job"}, http.StatusOK)
		f.nodes[(i+1)%len(f.nodes)].process.mustCall(t, http.MethodGet,
			fmt.Sprint("/v2/process-instances/", created["processInstanceKey"]), nil, http.StatusOK)
	}
}
