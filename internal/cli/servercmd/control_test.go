package servercmd

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/status"

	"github.com/tutti-io/tutti/internal/clustertest"
	"github.com/tutti-io/tutti/internal/config"
	"github.com/tutti-io/tutti/internal/gateway/grpc/protocol"
	"github.com/tutti-io/tutti/internal/gateway/management"
)

// operator sends requests to a test server as demo:demo.
type operator struct {
	t *testing.T
	*server
}

func startOperated(t *testing.T, change func(*config.Config)) operator {
	s, _ := startTestServer(t, func(c *config.Config) {
		if change != nil {
			change(c)
		}
		c.TestEndpoints = c.TestEndpoints || clustertest.UsesDatabase() // a server in memory has them anyway
	})
	return operator{t, s}
}

// send sends a request such as "GET /v2/status" to the port that serves its path.
func (o operator) send(request, body string, header ...string) (int, string) {
	method, path, _ := strings.Cut(request, " ")
	base := o.url()
	if strings.HasPrefix(path, "/actuator") {
		base = management.URL(o.managementListener.Addr())
	}
	username := ""
	if o.authEnabled {
		username = "demo"
	}
	return doRequest(o.t, http.DefaultClient, method, base+path, body, username, "demo", header...)
}

// expect checks the status of a response and that its body contains all parts.
func (o operator) expect(request, body string, want int, parts ...string) string {
	o.t.Helper()
	got, text := o.send(request, body)
	if got != want || slices.ContainsFunc(parts, func(part string) bool { return !strings.Contains(text, part) }) {
		o.t.Fatalf("%s %s: got %d %s, want %d with %q", request, body, got, text, want, parts)
	}
	return text
}

// upload posts a form with one file.
func (o operator) upload(path, field, content string, want int) string {
	o.t.Helper()
	got, text := o.send("POST "+path, "--b\r\nContent-Disposition: form-data; name="+field+"; filename=p.bpmn\r\n\r\n"+
		content+"\r\n--b--\r\n", "Content-Type", "multipart/form-data; boundary=b")
	if got != want {
		o.t.Fatalf("%s: got %d %s, want %d", path, got, text, want)
	}
	return text
}

// deploy deploys the process p, which waits at a job of type work for at most two hours.
func (o operator) deploy() string {
	o.t.Helper()
	return o.upload("/v2/deployments", "resources", `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
  xmlns:z="http://camunda.org/schema/zeebe/1.0" targetNamespace="n"><process id="p" isExecutable="true">
<startEvent id="s"/><sequenceFlow id="f" sourceRef="s" targetRef="t"/>
<serviceTask id="t"><extensionElements><z:taskDefinition type="work"/></extensionElements></serviceTask>
<boundaryEvent id="b" attachedToRef="t"><timerEventDefinition><timeDuration>PT2H</timeDuration></timerEventDefinition>
</boundaryEvent><sequenceFlow id="g" sourceRef="b" targetRef="e"/><endEvent id="e"/></process></definitions>`, 200)
}

const startP = `{"processDefinitionId":"p"}`

// startInstance starts p and returns the request that reads the instance.
func (o operator) startInstance() string {
	o.t.Helper()
	var created struct{ ProcessInstanceKey string }
	if err := json.Unmarshal([]byte(o.expect("POST /v2/process-instances", startP, 200)), &created); err != nil {
		o.t.Fatal(err)
	}
	return "GET /v2/process-instances/" + created.ProcessInstanceKey
}

// restart stops the server and starts another with the same configuration.
func (o operator) restart() operator {
	if err := o.stop(); err != nil {
		o.t.Fatal(err)
	}
	return startOperated(o.t, func(c *config.Config) { *c = o.cfg })
}

func (o operator) grpcClient() protocol.GatewayClient {
	connection, err := grpc.NewClient(o.grpcListener.Addr().String(),
		grpc.WithTransportCredentials(insecure.NewCredentials()))
	if err != nil {
		o.t.Fatal(err)
	}
	o.t.Cleanup(func() { _ = connection.Close() })
	return protocol.NewGatewayClient(connection)
}

func TestClockEndpoints(t *testing.T) {
	o := startOperated(t, func(c *config.Config) { c.Partitions = 2 })
	o.deploy()
	first, second := o.startInstance(), o.startInstance()
	for _, step := range [][2]string{{"3600000", "ACTIVE"}, {"-1800000", "ACTIVE"}, {"3600000", "ACTIVE"},
		{"1800000", "COMPLETED"}} {
		o.expect("POST /actuator/clock/add", `{"offsetMilli":`+step[0]+`}`, 200)
		o.expect(first, "", 200, step[1])
		o.expect(second, "", 200, step[1])
	}
	// The clock keeps running, so the last 200 ms pass without a command.
	third := o.startInstance()
	o.expect("POST /actuator/clock/add", `{"offsetMilli":7199800}`, 200)
	o.await(third, "COMPLETED")

	o.expect("POST /actuator/clock/pin", `{"epochMilli":1592222400000}`, 200, `"instant":"2020-06-15T12:00:00Z"`)
	o.expect("POST /actuator/clock/add", `{"offsetMilli":900000}`, 200, `"instant":"2020-06-15T12:15:00Z"`)
	for _, body := range []string{"", `{}`, `{"offsetMilli":1.5}`, `{"offsetMilli":9223372036854775807}`,
		`{"offsetMilli":-1592223300001}`} {
		o.expect("POST /actuator/clock/add", body, 400)
	}
	o.expect("POST /actuator/clock/pin", `{"epochMilli":-1}`, 400)
	o.expect("POST /actuator/clock/pin", `{"epochMilli":253402300800000}`, 400)
	o.expect("GET /actuator/clock", "", 200, `"epochMilli":1592223300000`)
	startedIn2020 := o.startInstance()
	o.expect("DELETE /actuator/clock", "", 200)
	o.expect(startedIn2020, "", 200, "COMPLETED")
}

// await repeats a request until its response contains part.
func (o operator) await(request, part string) {
	o.t.Helper()
	for tick, timeout := time.Tick(10*time.Millisecond), time.After(time.Minute); ; {
		_, text := o.send(request, "")
		if strings.Contains(text, part) {
			return
		}
		select {
		case <-tick:
		case <-timeout:
			o.t.Fatalf("%s: got %s, want %s", request, text, part)
		}
	}
}

func TestPurge(t *testing.T) {
	for name, data := range map[string]string{"memory": config.InMemory, "disk": t.TempDir()} {
		t.Run(name, func(t *testing.T) {
			o := startOperated(t, func(c *config.Config) {
				c.Data, c.TestEndpoints, c.Partitions, c.Auth, c.Admin = data, name == "disk", 2, config.On, "demo:demo"
				c.GlobalListeners = []config.GlobalListener{{ID: "l", Type: "audit", Events: []string{"all"}}}
			})
			createData := func() {
				if text := o.deploy(); !strings.Contains(text, `"processDefinitionVersion":1`) {
					t.Fatal(text)
				}
				// Each of these requests conflicts with its earlier result.
				o.upload("/v2/documents?documentId=d", "file", "text", 201)
				o.expect("POST /v2/groups", `{"groupId":"g","name":"g"}`, 201)
				o.expect("POST /v2/cluster-variables/global", `{"name":"v","value":{}}`, 200)
				o.expect("POST /v2/messages/publication",
					`{"name":"m","correlationKey":"k","messageId":"1","timeToLive":9999999}`, 200)
			}
			createData()
			purged := o.startInstance()
			o.expect("POST /actuator/cluster/purge?dryRun=true", "", 202)
			o.expect("POST /actuator/cluster/purge?dry-run=true", "", 202)
			o.expect("POST /actuator/cluster/purge?dry_run=true", "", 400)
			if got, _ := o.send("POST /actuator/cluster/purge", "", "Origin", "https://example.com"); got != 403 {
				t.Errorf("a cross-origin purge got %d", got)
			}
			o.expect(purged, "", 200)
			o.expect("GET /v2/topology", "", 200, `"lastCompletedChangeId":"-1"`)
			o.expect("POST /actuator/cluster/purge", "", 202, `"changeId":1`)
			o.expect("GET /v2/global-task-listeners/l", "", 200)
			if name == "disk" {
				o = o.restart()
			}
			o.expect("GET /v2/topology", "", 200, `"lastCompletedChangeId":"1"`, `"health":"healthy"`)
			o.expect("POST /v2/process-definitions/search", "{}", 200, `"items":[]`)
			o.expect("POST /v2/process-instances", startP, 404)
			createData()
			o.startInstance()
			o.expect(purged, "", 404) // its key was not reused
			o.expect("POST /actuator/cluster/purge", "", 202, `"changeId":2`)
			o.expect("GET /actuator/cluster", "", 200, `{"id":0,"state":"ACTIVE"`, `"lastChange":{"id":2,"status":"COMPLETED"`)
			o.expect("GET /actuator/prometheus", "", 200, "atomix_role")
			o.expect("GET /actuator/health/status", "", 200)
		})
	}
}

func TestPurgeUnderLoadKeepsJobStreamOpen(t *testing.T) {
	o := startOperated(t, func(c *config.Config) {
		c.Data, c.TestEndpoints, c.Partitions, c.GRPC = t.TempDir(), true, 2, "auto:0"
	})
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	var load sync.WaitGroup
	defer load.Wait()
	defer cancel()
	stream, err := o.grpcClient().StreamActivatedJobs(ctx,
		&protocol.StreamActivatedJobsRequest{Type: "work", Timeout: 60000})
	if err != nil {
		t.Fatal(err)
	}
	for request, body := range map[string]string{
		"POST /v2/signals/broadcast":    `{"signalName":"s"}`,
		"POST /v2/jobs/search":          "{}",
		"POST /v2/jobs/activation":      `{"type":"other","timeout":1,"maxJobsToActivate":1,"requestTimeout":300}`,
		"GET /actuator/prometheus":      "",
		"GET /actuator/clock":           "",
		"GET /actuator/health/liveness": "",
	} {
		load.Go(func() {
			for ctx.Err() == nil {
				got, text := o.send(request, body)
				isInterrupted := (got == 503 || got == 504) && strings.Contains(request, "/v2/")
				if got != 200 && !isInterrupted {
					t.Errorf("%s: %d %s", request, got, text)
					return
				}
			}
		})
	}
	for range 3 {
		o.expect("POST /actuator/cluster/purge", "", 202)
		o.expect("DELETE /actuator/clock", "", 200)
		o.expect("POST /actuator/clock/add", `{"offsetMilli":1}`, 200)
		o.deploy()
		instance := o.startInstance()
		job, err := stream.Recv()
		if err != nil || !strings.HasSuffix(instance, fmt.Sprint(job.ProcessInstanceKey)) {
			t.Fatalf("got job %v, error %v; want the job of %s", job, err, instance)
		}
	}
}

func TestPersistentDataNeedsTestEndpointsSetting(t *testing.T) {
	s, banner := startTestServer(t, func(c *config.Config) { c.Data = t.TempDir() })
	for _, request := range []string{"POST /actuator/cluster/purge", "POST /actuator/clock/add",
		"POST /actuator/clock/pin", "DELETE /actuator/clock"} {
		operator{t, s}.expect(request, "", 403, "zeebe.clock.controlled")
	}
	_, enabled := startTestServer(t, func(c *config.Config) { c.Data, c.TestEndpoints = t.TempDir(), true })
	if strings.Contains(banner, "WARNING") || !strings.Contains(enabled, "can delete all data") {
		t.Errorf("want a warning in the second banner only:\n%s%s", banner, enabled)
	}
}

func TestStackdriverLogFormat(t *testing.T) {
	var stdout, stderr bytes.Buffer
	log, _ := newLogger(&stdout, &stderr, config.Config{LogFormat: "stackdriver", LogLevel: "info"})
	log.Info("a")
	log.Warn("b", "level", "debug")
	for _, want := range []string{`"severity":"INFO","message":"a"`,
		`"severity":"WARNING","message":"b","level":"debug"`} {
		if !strings.Contains(stdout.String(), want) || stderr.Len() > 0 {
			t.Errorf("got stdout %q and stderr %q, want %s on stdout", &stdout, &stderr, want)
		}
	}
}

func TestPhysicalTenants(t *testing.T) {
	o := startOperated(t, func(c *config.Config) { c.GRPC = "auto:0" })
	gateway := o.grpcClient()
	for id, want := range map[string]int{"default": 200, "other": 404, "DEFAULT": 404, "default2": 404} {
		o.expect("GET /physical-tenants/"+id+"/v2/topology", "", want)
		o.expect("GET /physical-tenants/"+id+"/v2/status", "", map[int]int{200: 204, 404: 404}[want])
		if got, text := o.send("POST /physical-tenants/"+id+"/mcp/cluster", listTools,
			"Accept", "application/json, text/event-stream"); got != want {
			t.Errorf("MCP for %s: %d %s", id, got, text)
		}
		_, err := gateway.Topology(metadata.AppendToOutgoingContext(t.Context(), "Camunda-Physical-Tenant", id),
			&protocol.TopologyRequest{})
		if status.Code(err) != map[int]codes.Code{200: codes.OK, 404: codes.NotFound}[want] {
			t.Errorf("gRPC for %s: %v", id, err)
		}
	}
	o.expect("GET /physical-tenants/default/cluster/v2/status", "", 404, "NOT_FOUND")
}
