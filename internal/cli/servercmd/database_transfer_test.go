//go:build integration

package servercmd

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"path"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/tutti-io/tutti/internal/config"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/gateway/management"
	"github.com/tutti-io/tutti/internal/postgres/pgtest"
	"github.com/tutti-io/tutti/internal/s3test"
)

// expectOutput runs a command and checks that its output or error contains want.
func expectOutput(t *testing.T, want string, args ...string) {
	t.Helper()
	if out, err := run(t, t.Context(), args...); !strings.Contains(fmt.Sprint(out, err), want) {
		t.Fatalf("tutti %s: got %q, error %v; want %q", args, out, err, want)
	}
}

// startSibling starts another server with the same settings on other data.
func (o operator) startSibling(database, dir string) operator {
	return startOperated(o.t, func(c *config.Config) {
		*c = o.cfg
		c.Database, c.Data, c.Partitions, c.Lease = database, dir, 0, 20*time.Second
	})
}

func (o operator) mustStop() {
	o.t.Helper()
	if err := o.stop(); err != nil {
		o.t.Fatal(err)
	}
}

func connect(t *testing.T, database string) *pgx.Conn {
	conn, err := pgx.Connect(t.Context(), database)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = conn.Close(context.Background()) })
	return conn
}

const waitingProcess = `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
  xmlns:z="http://camunda.org/schema/zeebe/1.0" targetNamespace="n"><process id="w" isExecutable="true">
<startEvent id="s"/><sequenceFlow id="f" sourceRef="s" targetRef="t"/><receiveTask id="t" messageRef="m"/></process>
<message id="m" name="m"><extensionElements><z:subscription correlationKey="=k"/></extensionElements></message>
</definitions>`

// startWaiting starts an instance whose business id and correlation key are id.
func (o operator) startWaiting(id string, want int) {
	o.t.Helper()
	o.expect("POST /v2/process-instances",
		fmt.Sprintf(`{"processDefinitionId":"w","businessId":%q,"variables":{"k":%[1]q}}`, id), want)
}

func (o operator) publish(id string, want int) {
	o.t.Helper()
	o.expect("POST /v2/messages/publication",
		fmt.Sprintf(`{"name":"m","correlationKey":%q,"messageId":"1","timeToLive":600000}`, id), want)
}

func (o operator) expectCompleted(want int) {
	o.t.Helper()
	if _, err := o.cluster.WaitIdle(o.t.Context()); err != nil {
		o.t.Fatal(err)
	}
	o.expect("POST /v2/process-instances/search", `{"filter":{"state":"COMPLETED"}}`, 200,
		fmt.Sprintf(`"totalItems":%d,`, want))
}

func TestDatabaseImportAndBack(t *testing.T) {
	o := startOperated(t, func(c *config.Config) {
		c.Data, c.UniqueBusinessIDs, c.Auth, c.Admin = t.TempDir(), true, config.On, "demo:demo"
	})
	o.expect("PUT /v2/clock", `{"timestamp":1592222400000}`, 204)
	o.deploy()
	o.upload("/v2/deployments", "resources", waitingProcess, 200)
	o.upload("/v2/documents?documentId=d", "file", "text", 201)
	running := o.startInstance()
	for _, id := range []string{"a", "b", "c"} {
		o.startWaiting(id, 200)
	}
	o.publish("a", 200)
	o.publish("early", 200)
	database, source := pgtest.URL(t), o.cfg.Data
	expectOutput(t, "has no cluster", "backup", "--database", database, "-")
	expectOutput(t, "in use by another process", "restore", "--database", database, source)
	o.mustStop()
	expectOutput(t, "13 partitions, 3 active process instances, 1 finished instance, 1 document",
		"restore", "--database", database, source)
	expectOutput(t, "already has a cluster", "restore", "--database", database, source)
	expectOutput(t, "intact: 1 partition, 3 active", "verify-data", "--data", source)

	o = o.startSibling(database, t.TempDir())
	o.expect(running, "", 200, "ACTIVE")
	o.expect(o.startInstance(), "", 200, `"startDate":"2020-06-15`)
	o.startWaiting("b", 409)
	o.publish("b", 200)
	o.publish("early", 409)
	o.startWaiting("early", 200)
	o.expectCompleted(3)
	o.startWaiting("b", 200)

	file, dir := filepath.Join(t.TempDir(), "backup.tar"), t.TempDir()
	expectOutput(t, "Backup saved", "backup", "--database", database, file)
	expectOutput(t, "at least 13", "restore", "--database", pgtest.URL(t), "--partitions", "3", file)
	expectOutput(t, "Restored", "restore", "--data", dir, file)
	expectOutput(t, "intact: 13 partitions, 4 active process instances, 3 finished instances, 1 document",
		"verify-data", "--data", dir)
	o = o.startSibling("", dir)
	o.startWaiting("c", 409)
	o.publish("c", 200)
	o.expect("PUT /v2/clock", `{"timestamp":1592322400000}`, 204) // fires the timers of the two instances of p
	o.expectCompleted(6)
}

func TestDatabaseImportedInstanceWithUniqueBusinessIDCanBeMigrated(t *testing.T) {
	o := startOperated(t, func(c *config.Config) { c.Data, c.UniqueBusinessIDs = t.TempDir(), true })
	keyIn := func(response, field string) string {
		_, rest, _ := strings.Cut(response, `"`+field+`":"`)
		key, _, _ := strings.Cut(rest, `"`)
		return key
	}
	o.upload("/v2/deployments", "resources", waitingProcess, 200)
	other := o.upload("/v2/deployments", "resources", strings.Replace(waitingProcess, `id="w"`, `id="other"`, 1), 200)
	o.startWaiting("a", 200)
	instance := keyIn(o.expect("POST /v2/process-instances/search", "{}", 200), "processInstanceKey")
	o.mustStop()
	database := pgtest.URL(t)
	expectOutput(t, "Restored", "restore", "--database", database, "--partitions", "3", o.cfg.Data)

	o = o.startSibling(database, t.TempDir())
	o.expect("POST /v2/process-instances/"+instance+"/migration", fmt.Sprintf(`{"targetProcessDefinitionKey":%q,
		"mappingInstructions":[{"sourceElementId":"t","targetElementId":"t"}]}`, keyIn(other, "processDefinitionKey")), 204)
	const sameID = `{"processDefinitionId":"other","businessId":"a","variables":{"k":"b"}}`
	o.expect("POST /v2/process-instances", sameID, 409)
	o.publish("a", 200)
	o.expectCompleted(1)
	o.expect("POST /v2/process-instances", sameID, 200)
	o.startWaiting("a", 200)
}

func TestDatabaseImportIsAtomicAndKeepsUndeliveredEvents(t *testing.T) {
	const created = "process-instance.created"
	o, r := startExporting(t, func(*config.Config, *config.Exporter) {})
	o.deploy()
	o.admin("exporting pause", "PAUSED")
	o.startInstance()
	o.mustStop()
	database, file, dir := pgtest.URL(t), filepath.Join(t.TempDir(), "backup.tar"), t.TempDir()
	execute := func(sql string) {
		if _, err := connect(t, database).Exec(t.Context(), sql); err != nil {
			t.Fatal(err)
		}
	}
	restore := []string{"restore", "--database", database, "--partitions", "2", o.cfg.Data}
	expectOutput(t, "now has version", "database", "migrate", "--database", database)
	execute("ALTER TABLE tutti.cluster ADD CONSTRAINT last_step_fails CHECK (FALSE)")
	expectOutput(t, "last_step_fails", restore...)
	execute("ALTER TABLE tutti.cluster DROP CONSTRAINT last_step_fails")
	expectOutput(t, "Restored", restore...)
	expectOutput(t, "Backup saved", "backup", "--database", database, file)
	expectOutput(t, "Restored", "restore", "--data", dir, file)

	o.restart().admin("exporting resume", "EXPORTING")
	original := r.expect(created)
	for database, dir := range map[string]string{database: t.TempDir(), "": dir} {
		moved := o.startSibling(database, dir)
		if got := r.expect(created); got.ID != original.ID {
			t.Errorf("the event %s has the id %s after the move to %q", original.ID, got.ID, database)
		}
		moved.mustStop()
	}

	execute("UPDATE tutti.blob SET data = 'corrupt'") // the log alone must not pass for the state
	expectOutput(t, "snapshot is corrupt", "backup", "--database", database, file+"2")
}

func TestDatabaseGrowsAndRestoresOnlineFromBucket(t *testing.T) {
	t.Setenv("AWS_ACCESS_KEY_ID", "test")
	t.Setenv("AWS_SECRET_ACCESS_KEY", "test")
	t.Setenv("AWS_ENDPOINT_URL_S3", s3test.New(t).URL)
	database, bucket := pgtest.URL(t), "s3://"+s3test.Bucket+"/backups"
	a := startOperated(t, func(c *config.Config) {
		c.Database, c.Data, c.Partitions, c.BackupDir, c.Lease = database, t.TempDir(), 2, bucket, 20*time.Second
	})
	b := a.startSibling(database, t.TempDir())
	a.deploy()
	a.upload("/v2/deployments", "resources", waitingProcess, 200)
	a.startWaiting("a", 200)
	a.admin("backup 1", "is complete")

	// An interrupted attempt has created partition 3.
	if _, err := connect(t, database).Exec(t.Context(),
		"INSERT INTO tutti.lease VALUES (3); INSERT INTO tutti.log VALUES (3, 0, 0, 0, '')"); err != nil {
		t.Fatal(err)
	}
	node := "--management-url=" + management.URL(b.managementListener.Addr())
	for range 2 {
		expectOutput(t, "LEADER OF", "cluster", "add-partitions", "4", node)
	}
	expectOutput(t, "cannot be removed", "cluster", "add-partitions", "3", node)
	expectOutput(t, "LEADER OF", "cluster", "transfer-leader", "4", "1", node)
	var lost string
	for deadline, key := time.Now().Add(time.Minute), int64(0); engine.PartitionOf(key) != 4; {
		lost = b.startInstance()
		if _, err := fmt.Sscan(path.Base(lost), &key); err != nil || time.Now().After(deadline) {
			t.Fatal("partition 4 gets no instances", err)
		}
	}
	for _, id := range []string{"x", "y", "z"} {
		b.expect("POST /v2/process-instances", `{"processDefinitionId":"w","variables":{"k":"`+id+`"}}`, 200)
		a.publish(id, 200)
	}
	a.expectCompleted(3)

	b.admin("backup 2", "is complete")
	a.expect("GET /v2/backups/runtime/2", "", 200, "COMPLETED", `"partitionId":4`)
	expectOutput(t, "Backup saved", "backup", bucket+"/manual.tar", node)
	expectOutput(t, "4 partitions", "restore", bucket+"/manual.tar", "--data", t.TempDir())
	store, _, err := openBucket(bucket, false, nil)
	if err == nil {
		err = store.Write(t.Context(), "backup-2.tar", func(w io.Writer) error { return json.NewEncoder(w).Encode(0) })
	}
	if err != nil {
		t.Fatal(err)
	}
	a.admin("mode recovering", "recovering")
	a.admin("restore 2", "was not restored")
	b.await("GET /v2/restore", "FAILED")
	b.expect(lost, "", 200)
	b.admin("restore 1", "is restored")
	a.await("GET /v2/restore", `"status":404`)
	a.expect(lost, "", 404)
	a.publish("a", 200)
	b.expectCompleted(1)
}

// Camunda Process Test sends these requests between tests, and a load balancer may choose any node for each.
func TestDatabaseClockIsAvailableOnAnotherNodeAfterAPurge(t *testing.T) {
	database := pgtest.URL(t)
	a := startOperated(t, func(c *config.Config) {
		c.Database, c.Data, c.Partitions, c.TestEndpoints, c.Lease = database, t.TempDir(), 3, true, 20*time.Second
	})
	b := a.startSibling(database, t.TempDir())
	for _, request := range []string{"DELETE /actuator/clock", "GET /actuator/clock", "POST /actuator/clock/add"} {
		a.expect("POST /actuator/cluster/purge", "", 202)
		b.expect(request, `{"offsetMilli":1}`, 200)
		a.expect(request, `{"offsetMilli":1}`, 200)
	}
}
