package servercmd

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/tutti-io/tutti/internal/config"
)

type exportedEvent struct {
	ID, Type, Subject string
	Data              json.RawMessage
}

// eventReceiver is a webhook that queues the events it receives.
type eventReceiver struct {
	t      *testing.T
	events chan exportedEvent
}

// startExporting starts a server with a data directory that exports to a new receiver.
func startExporting(t *testing.T, change func(*config.Config, *config.Exporter)) (operator, eventReceiver) {
	r := eventReceiver{t, make(chan exportedEvent, 10_000)}
	server := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, request *http.Request) {
		var events []exportedEvent
		_ = json.NewDecoder(request.Body).Decode(&events) // a stopping server may abort a request
		for _, e := range events {
			e.Type = strings.TrimSuffix(strings.TrimPrefix(e.Type, "io.tutti."), ".v1")
			r.events <- e
		}
	}))
	t.Cleanup(server.Close)
	return startOperated(t, func(c *config.Config) {
		e := config.DefaultExporter()
		c.Data, e.Webhook.URL, e.Types, e.Timeout = t.TempDir(), server.URL, []string{"process-instance.*"}, time.Hour
		change(c, &e)
		c.Exporters = map[string]config.Exporter{"test": e}
	}), r
}

func (r eventReceiver) next() (e exportedEvent) {
	r.t.Helper()
	select {
	case e = <-r.events:
	case <-time.After(time.Minute):
		r.t.Fatal("no event arrived")
	}
	return e
}

// expect checks the types of the next events and returns the last event.
func (r eventReceiver) expect(types string) (e exportedEvent) {
	r.t.Helper()
	for want := range strings.FieldsSeq(types) {
		if e = r.next(); e.Type != want {
			r.t.Fatalf("got %s, want %s of %s", e, want, types)
		}
	}
	return e
}

// repeatUntil repeats a request until its response contains want.
func (o operator) repeatUntil(request, body, want string) {
	o.t.Helper()
	for deadline := time.Now().Add(time.Minute); ; <-time.After(20 * time.Millisecond) {
		if _, text := o.send(request, body); strings.Contains(text, want) {
			return
		} else if time.Now().After(deadline) {
			o.t.Fatalf("%s: got %s, want %s", request, text, want)
		}
	}
}

func TestExportedEventsFollowTheLifecycle(t *testing.T) {
	o, r := startExporting(t, func(c *config.Config, e *config.Exporter) {
		c.Data, c.Secrets.Directory, e.Types, e.Variables = config.InMemory, t.TempDir(), []string{"*"}, []string{"token"}
		if err := os.WriteFile(filepath.Join(c.Secrets.Directory, "KEY"), []byte("hunter2"), 0o600); err != nil {
			t.Fatal(err)
		}
	})
	matchesAPI := func(path string, e exportedEvent, parts ...string) string {
		t.Helper()
		path = "/v2/" + path + "/" + e.Subject
		if shown := o.expect("GET "+path, "", 200, parts...); strings.TrimSpace(shown) != string(e.Data) {
			t.Errorf("%s has the data %s, but the API shows %s", e.Type, e.Data, shown)
		}
		return path
	}
	o.upload("/v2/deployments", "resources", `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
  xmlns:z="http://camunda.org/schema/zeebe/1.0" targetNamespace="n"><process id="p" isExecutable="true">
<startEvent id="s"/><sequenceFlow id="f" sourceRef="s" targetRef="u"/><sequenceFlow id="g" sourceRef="u" targetRef="t"/>
<userTask id="u"><extensionElements><z:userTask/><z:assignmentDefinition assignee="ann"/></extensionElements></userTask>
<serviceTask id="t"><extensionElements><z:taskDefinition type="work"/><z:ioMapping>
<z:input source="=camunda.secrets.KEY" target="token"/><z:input source="=1" target="unlisted"/></z:ioMapping>
</extensionElements></serviceTask></process></definitions>`, 200)
	o.startInstance()
	instance := matchesAPI("process-instances", r.expect("process-instance.created"))
	matchesAPI("element-instances", r.expect("element-instance.created element-instance.completed"))
	task := matchesAPI("user-tasks", r.expect("element-instance.created user-task.created user-task.assigned"), "ann")
	o.expect("DELETE "+task+"/assignee", "", 204)
	o.expect("PATCH "+task, `{"changeset":{"priority":7}}`, 204)
	o.expect("POST "+task+"/completion", "{}", 204)
	matchesAPI("user-tasks", r.expect("user-task.unassigned user-task.updated user-task.completed"))
	matchesAPI("variables", r.expect("element-instance.completed element-instance.created variable.created"),
		"camunda.secrets.KEY")

	var activated struct{ Jobs []struct{ JobKey string } }
	jobs := o.expect("POST /v2/jobs/activation", `{"type":"work","timeout":600000,"maxJobsToActivate":1}`, 200, "hunter2")
	if err := json.Unmarshal([]byte(jobs), &activated); err != nil {
		t.Fatal(err)
	}
	o.expect("POST /v2/jobs/"+activated.Jobs[0].JobKey+"/failure", `{"retries":0}`, 204)
	matchesAPI("incidents", r.expect("incident.created"))
	matchesAPI("process-instances", r.expect("element-instance.updated process-instance.updated"), `"hasIncident":true`)
	o.expect("POST "+instance+"/cancellation", "{}", 204)
	matchesAPI("process-instances", r.expect("incident.resolved element-instance.updated process-instance.updated "+
		"element-instance.terminated process-instance.terminated"))
}

func TestExportedEventsIncludeTheAuditLogAfterARestart(t *testing.T) {
	o, r := startExporting(t, func(_ *config.Config, e *config.Exporter) { e.Types = []string{"audit-log.*"} })
	o.admin("exporting pause", "PAUSED")
	o.deploy()
	o.expect("POST /v2/users", `{"username":"bo","password":"secret"}`, 201)
	o.expect("POST /console/login", `{"username":"bo","password":"secret"}`, 204)
	o = o.restart()
	o.expect("POST /actuator/exporting/resume", "", 200)
	for _, want := range []string{`"entityType":"RESOURCE"`, `"entityKey":"bo"`, "login from 127.0.0.1"} {
		e := r.expect("audit-log.created")
		if shown := o.expect("GET /v2/audit-logs/"+e.Subject, "", 200, want); strings.TrimSpace(shown) != string(e.Data) {
			t.Errorf("the event has the data %s, but the API shows %s", e.Data, shown)
		}
	}
}

func TestExportAcrossPauseRestartRestoreAndPurge(t *testing.T) {
	const created = "process-instance.created"
	o, r := startExporting(t, func(c *config.Config, _ *config.Exporter) {
		c.BackupDir = t.TempDir()
	})
	o.deploy()
	o.admin("exporting pause", "PAUSED")
	o.startInstance()
	o.admin("backup 1", "Backup 1 is complete")
	o = o.restart() // would flush the event if the exporter were not paused
	o.expect("GET /console/exporters", "", 200, `"status":"PAUSED"`)
	if len(r.events) > 0 {
		t.Fatalf("got %s during the pause", r.next())
	}
	o.expect("POST /actuator/exporting/resume", "", 200)
	first := r.expect(created)
	o.startInstance()
	lost := r.expect(created)
	o.repeatUntil("GET /console/exporters", "", `"backlogBatches":0`)

	o.admin("mode recovering", "recovering")
	o.admin("restore 1", "Backup 1 is restored")
	o.startInstance()
	if repeated, next := r.expect(created), r.expect(created); repeated.ID != first.ID || next.ID == lost.ID {
		t.Errorf("got the ids %s and %s before the restore, %s and %s after it", first.ID, lost.ID, repeated.ID, next.ID)
	}

	o.expect("POST /actuator/exporting/pause", "", 200)
	o.startInstance()
	if err := o.cluster.Purge(t.Context()); err != nil {
		t.Fatal(err)
	}
	o.deploy()
	o.startInstance()
	r.expect("stream.gap " + created)
}

func TestExporterReportsARunWithoutIt(t *testing.T) {
	o, r := startExporting(t, func(*config.Config, *config.Exporter) {})
	original := o.cfg
	if err := o.stop(); err != nil {
		t.Fatal(err)
	}
	o = startOperated(t, func(c *config.Config) { c.Data = original.Data })
	o.deploy()
	o.startInstance()
	if err := o.stop(); err != nil {
		t.Fatal(err)
	}
	startOperated(t, func(c *config.Config) { *c = original }).startInstance()
	r.expect("stream.gap process-instance.created")
}

func TestExporterBackpressure(t *testing.T) {
	o, r := startExporting(t, func(_ *config.Config, e *config.Exporter) {
		e.MaxBacklog, e.OnOverflow = 8<<10, config.Backpressure
	})
	o.deploy()
	o.admin("exporting pause", "PAUSED")
	instance := strings.TrimPrefix(o.startInstance(), "GET ")
	o.repeatUntil("POST /v2/process-instances", startP, "The backlog of the exporter 'test' is full")
	o.expect("POST "+instance+"/cancellation", "{}", 204)
	o.admin("exporting resume", "EXPORTING")
	for e := r.next(); e.Type != "process-instance.terminated"; e = r.next() {
		if e.Type != "process-instance.created" {
			t.Fatalf("got %s", e)
		}
	}
	o.repeatUntil("POST /v2/process-instances", startP, "processInstanceKey")
}

// exporterMetrics returns the metrics lines that only a server with an exporter has.
func exporterMetrics(t *testing.T) (lines []string) {
	o, _ := startExporting(t, func(*config.Config, *config.Exporter) {})
	for line := range strings.Lines(o.expect("GET /actuator/prometheus", "", 200)) {
		if strings.Contains(line, "tutti_exporter_") {
			lines = append(lines, line)
		}
	}
	return lines
}

func TestExportedEventsHaveAGapAfterAPurge(t *testing.T) {
	o, r := startExporting(t, func(*config.Config, *config.Exporter) {})
	o.deploy()
	o.admin("exporting pause", "PAUSED")
	o.startInstance()
	if err := o.cluster.Purge(t.Context()); err != nil {
		t.Fatal(err)
	}
	o.deploy()
	o.startInstance()
	r.expect("stream.gap process-instance.created")
}
