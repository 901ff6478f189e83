package tutti_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"regexp"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/iotest"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"golang.org/x/crypto/bcrypt"

	"github.com/tutti-io/tutti"
	"github.com/tutti-io/tutti/client"
	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/clustertest"
	"github.com/tutti-io/tutti/internal/clustertest/servertest"
	"github.com/tutti-io/tutti/internal/gateway/local"
	"github.com/tutti-io/tutti/internal/gateway/mcp"
	"github.com/tutti-io/tutti/internal/gateway/rest"
	"github.com/tutti-io/tutti/internal/s3test"
	"github.com/tutti-io/tutti/objectstore"
)

// quotaModel has one process per kind of start. All of them wait, "work" in a called process with a job.
var quotaModel = `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" id="d" targetNamespace="n"
 xmlns:zeebe="http://camunda.org/schema/zeebe/1.0">
<message id="m" name="order">
<extensionElements><zeebe:subscription correlationKey="=key"/></extensionElements></message>
<signal id="s" name="go"/>` +
	quotaProcess("work", "", `<callActivity id="work2">
<extensionElements><zeebe:calledElement processId="child"/></extensionElements></callActivity>`) +
	quotaProcess("child", "", "") +
	quotaProcess("byMessage", `<messageEventDefinition messageRef="m"/>`, "") +
	quotaProcess("bySignal", `<signalEventDefinition signalRef="s"/>`, "") +
	quotaProcess("byCondition",
		`<conditionalEventDefinition><condition>=ready</condition></conditionalEventDefinition>`, "") +
	quotaProcess("thrower", "", `<intermediateThrowEvent id="thrower2"><messageEventDefinition messageRef="m">
<extensionElements><zeebe:publishMessage correlationKey="=key"/></extensionElements>
</messageEventDefinition></intermediateThrowEvent><sequenceFlow id="thrower4" sourceRef="thrower2" targetRef="reply"/>
<userTask id="reply"/>`) +
	quotaProcess("forMessage", "", `<receiveTask id="forMessage2" messageRef="m"/>`) +
	quotaProcess("forSignal", "",
		`<intermediateCatchEvent id="forSignal2"><signalEventDefinition signalRef="s"/></intermediateCatchEvent>`) +
	`</definitions>`

// quotaProcess returns a process with a start event and the element ID2, by default a job whose type is id.
func quotaProcess(id, event, element string) string {
	if element == "" {
		element = `<serviceTask id="ID2">
<extensionElements><zeebe:taskDefinition type="ID"/></extensionElements></serviceTask>`
	}
	return strings.ReplaceAll(`<process id="ID" isExecutable="true"><startEvent id="ID1">`+event+
		`</startEvent><sequenceFlow id="ID3" sourceRef="ID1" targetRef="ID2"/>`+element+`</process>`, "ID", id)
}

// quotaServer has the tenants red and blue. ada and bob belong to red, bea to blue and max to both, and have all
// permissions. eve has no tenant and no permission. root is an administrator.
type quotaServer struct {
	*tutti.Cluster
	t       *testing.T
	seconds atomic.Int64 // the clock of request rates
}

func openQuotaServer(t *testing.T, o tutti.Options) *quotaServer {
	t.Helper()
	s := &quotaServer{t: t}
	o.Protected, o.Tenants, o.Logger = true, true, slog.New(slog.DiscardHandler)
	o.SetRateClock(func() time.Time { return time.Unix(1_000_000+s.seconds.Load(), 0) })
	var err error
	if s.Cluster, err = servertest.Open(t, o); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = s.Close(context.Background()) })
	hash, _ := bcrypt.GenerateFromPassword([]byte("secret"), bcrypt.MinCost)
	tenant := func(id string) identity.Ref { return identity.Ref{Type: identity.TypeTenant, ID: id} }
	entries := []identity.Entry{
		&identity.Container{Ref: tenant("red"), Name: "Red"}, &identity.Container{Ref: tenant("blue"), Name: "Blue"},
	}
	for name, tenants := range map[string]string{
		"ada": "red", "bob": "red", "bea": "blue", "max": "red blue", "eve": "", "root": "",
	} {
		user := identity.Ref{Type: identity.TypeUser, ID: name}
		entries = append(entries, &identity.User{Username: name, Password: hash})
		if name == "root" {
			entries = append(entries,
				&identity.Membership{Member: user, Container: identity.Ref{Type: identity.TypeRole, ID: identity.Admin}})
		}
		for _, r := range identity.Resources() {
			if tenants != "" {
				entries = append(entries,
					&identity.Authorization{Owner: user, Resource: r, ID: identity.All, Permissions: identity.Permissions(r)})
			}
		}
		for id := range strings.FieldsSeq(tenants) {
			entries = append(entries, &identity.Membership{Member: user, Container: tenant(id)})
		}
	}
	if err := s.SeedIdentity(t.Context(), entries...); err != nil {
		t.Fatal(err)
	}
	s.expect("ada", "POST /v2/deployments", form("tenantId", "red", `resources"; filename="a.bpmn`, quotaModel), 200)
	s.expect("bea", "POST /v2/deployments", form("tenantId", "blue", `resources"; filename="a.bpmn`, quotaModel), 200)
	s.seconds.Add(1)
	return s
}

// form returns a multipart body of name and value pairs.
func form(pairs ...string) (body string) {
	for i := 0; i < len(pairs); i += 2 {
		body += "--b\r\nContent-Disposition: form-data; name=\"" + pairs[i] + "\"\r\n\r\n" + pairs[i+1] + "\r\n"
	}
	return body + "--b--"
}

func (s *quotaServer) send(user, request string, body io.Reader, headers ...string) *httptest.ResponseRecorder {
	method, path, _ := strings.Cut(request, " ")
	r, w := httptest.NewRequest(method, "http://localhost"+path, body), httptest.NewRecorder()
	r.SetBasicAuth(user, "secret")
	r.Header.Set("Content-Type", "application/json")
	if method == "POST" && (strings.HasPrefix(path, "/v2/documents") || path == "/v2/deployments") {
		r.Header.Set("Content-Type", "multipart/form-data; boundary=b")
	}
	for i := 0; i < len(headers); i += 2 {
		r.Header.Set(headers[i], headers[i+1])
	}
	s.Handler().ServeHTTP(w, r)
	return w
}

// expect sends a request, checks the status and returns the body.
func (s *quotaServer) expect(user, request, body string, status int, headers ...string) string {
	s.t.Helper()
	w := s.send(user, request, strings.NewReader(body), headers...)
	if w.Code != status {
		s.t.Fatalf("%s as %s: got %d %s, want %d", request, user, w.Code, w.Body, status)
	}
	return w.Body.String()
}

// expectRefusal sends a request and checks that the quota described by want refuses it.
func (s *quotaServer) expectRefusal(user, request, body, want string, headers ...string) {
	s.t.Helper()
	w := s.send(user, request, strings.NewReader(body), headers...)
	if text := w.Body.String(); w.Code != 503 || w.Header().Get("Retry-After") != "1" ||
		!strings.Contains(text, `"title":"RESOURCE_EXHAUSTED"`) || !strings.Contains(text, want) {
		s.t.Fatalf("%s as %s: got %d %v %s, want a refusal with %q", request, user, w.Code, w.Header(), text, want)
	}
}

func (s *quotaServer) waitIdle() {
	s.t.Helper()
	if _, err := s.WaitIdle(s.t.Context()); err != nil {
		s.t.Fatal(err)
	}
}

// completeJob completes one job of the tenant red.
func (s *quotaServer) completeJob(jobType string) {
	s.t.Helper()
	jobs := s.expect("ada", "POST /v2/jobs/activation",
		`{"type":"`+jobType+`","timeout":60000,"maxJobsToActivate":1,"tenantIds":["red"]}`, 200)
	s.expect("ada", "POST /v2/jobs/"+field(jobs, "jobKey")+"/completion", "{}", 204)
	s.waitIdle()
}

func (s *quotaServer) refusals(kind, owner string) float64 {
	registry := prometheus.NewRegistry()
	s.RegisterMetrics(registry)
	families, _ := registry.Gather()
	for _, f := range families {
		for _, m := range f.Metric {
			if f.GetName() == "tutti_quota_refusals_total" && m.Label[0].GetValue() == owner && m.Label[1].GetValue() == kind {
				return m.Counter.GetValue()
			}
		}
	}
	return -1
}

func field(body, name string) string {
	return regexp.MustCompile(`"` + name + `":"([^"]+)"`).FindStringSubmatch(body)[1]
}

func creation(process, tenant string) string {
	return `{"processDefinitionId":"` + process + `","tenantId":"` + tenant + `","variables":{"key":"k"}}`
}

const (
	postInstance = "POST /v2/process-instances"
	postSearch   = "POST /v2/process-instances/search"
)

func TestQuotaOfTenantRequestRate(t *testing.T) {
	s := openQuotaServer(t, tutti.Options{Quotas: tutti.Quotas{Tenant: tutti.QuotaLimits{RequestRate: 2}}})
	const red, blue = "request-rate of the tenant 'red', which is 2 general requests per second", "tenant 'blue'"
	s.expect("ada", postInstance, creation("work", "red"), 200)
	s.expect("bob", postSearch, "{}", 200, "X-Tenant", "blue")
	s.expectRefusal("ada", postInstance, creation("work", "blue"), red, "X-Tenant", "blue")
	s.expectRefusal("ada", "GET /console/saved-filters", "", red)
	s.expectRefusal("ada", "GET /console/export/list?operation=searchIncidents", "", red)
	s.expectRefusal("max", postInstance, creation("work", "red"), red, "X-Tenant", "blue")
	s.expectRefusal("max", postSearch, "{}", red, "X-Tenant", "red")
	if w := s.send("ada", postInstance, iotest.ErrReader(errors.New("the body was read"))); w.Code != 503 {
		t.Errorf("got %d %s", w.Code, w.Body)
	}
	if got := s.refusals("request-rate", "tenant"); got != 6 {
		t.Errorf("the metric counts %v refusals, want 6", got)
	}

	// The tenant can finish its work, log in and be administered.
	s.completeJob("child")
	s.expect("ada", "POST /v2/jobs/1/failure", "{}", 404)
	s.expectRefusal("ada", "POST /v2/jobs/1/failure", "{}", "2 work requests")
	s.expect("ada", "POST /v2/messages/publication", `{"name":"other","tenantId":"red"}`, 200)
	s.expect("ada", "POST /console/login", `{"username":"ada","password":"secret"}`, 204)
	s.expect("ada", "GET /v2/authentication/me", "", 200)
	s.expectRefusal("ada", "POST /v2/users/search", "{}", red)
	for range 3 {
		s.expect("root", "POST /v2/users/search", "{}", 200)
	}

	// Nothing above has counted against blue, and neither does a caller without a tenant.
	s.expect("eve", postSearch, "{}", 200, "X-Tenant", "blue")
	s.expect("eve", "POST /v2/users/search", "{}", 200)
	s.expectRefusal("eve", "POST /v2/users/search", "{}", "the callers without a tenant")
	s.expect("max", postInstance, creation("work", "green"), 403)
	s.expect("max", postSearch, "{}", 200)
	s.expectRefusal("bea", postSearch, "{}", blue)
	s.expectRefusal("max", postSearch, "{}", "request-rate", "X-Tenant", "green")

	s.seconds.Add(1)
	found := s.expect("ada", postSearch, `{"filter":{"processDefinitionId":"work"}}`, 200)
	if !strings.Contains(found, `"totalItems":1,`) {
		t.Errorf("a refused request has created an instance: %s", found)
	}
}

func TestQuotaNeverRefusesTheCompletionOfActivatedJobs(t *testing.T) {
	s := openQuotaServer(t, tutti.Options{Quotas: tutti.Quotas{Tenant: tutti.QuotaLimits{RequestRate: 1}}})
	for range 5 {
		s.seconds.Add(1)
		s.expect("ada", postInstance, creation("child", "red"), 200)
	}
	jobs := s.expect("ada", "POST /v2/jobs/activation",
		`{"type":"child","timeout":60000,"maxJobsToActivate":5,"tenantIds":["red"]}`, 200)
	keys := regexp.MustCompile(`"jobKey":"(\d+)"`).FindAllStringSubmatch(jobs, -1)
	if len(keys) != 5 {
		t.Fatalf("want 5 jobs, got %s", jobs)
	}
	for _, key := range keys {
		s.expect("ada", "POST /v2/jobs/"+key[1]+"/completion", "{}", 204)
	}
	again := "POST /v2/jobs/" + keys[0][1] + "/completion"
	s.expect("ada", again, "{}", 404)
	s.expectRefusal("ada", again, "{}", "1 failed completion requests per second")
	s.expect("bob", again, "{}", 404) // the other callers of the tenant are not affected
}

func TestQuotaOfWorkIsNotUsedByOthers(t *testing.T) {
	s := openQuotaServer(t, tutti.Options{Quotas: tutti.Quotas{
		Tenants: map[string]tutti.QuotaLimits{"red": {RequestRate: 1}},
	}})
	poll := func(tenant string) string {
		return `{"type":"none","timeout":1,"maxJobsToActivate":1,"requestTimeout":-1,"tenantIds":["` + tenant + `"]}`
	}
	s.expect("root", "PUT /v2/tenants/red/users/eve", "", 204)
	for range 3 {
		s.expect("eve", "POST /v2/user-tasks/search", "{}", 200) // she has no permission
		s.expect("max", "POST /v2/jobs/activation", poll("blue"), 200)
	}
	s.expect("max", "POST /v2/jobs/activation", poll(`red","red`), 200) // counts once
	s.expectRefusal("ada", "POST /v2/jobs/activation", poll("red"), "1 work requests")
}

func TestQuotaOfCallerRequestRate(t *testing.T) {
	s := openQuotaServer(t, tutti.Options{Quotas: tutti.Quotas{
		Caller: tutti.QuotaLimits{RequestRate: 1}, Tenants: map[string]tutti.QuotaLimits{"red": {RequestRate: 3}},
		Users: map[string]tutti.QuotaLimits{"bob": {RequestRate: tutti.Unlimited}},
	}})
	s.expect("ada", postSearch, "{}", 200)
	s.expectRefusal("ada", postSearch, "{}", "request-rate of the user 'ada', which is 1 ")
	s.expect("bob", postSearch, "{}", 200)
	s.expect("bob", postSearch, "{}", 200)
	s.expectRefusal("bob", postSearch, "{}", "tenant 'red'")
	s.expect("max", postInstance, creation("work", "blue"), 200)

	// The Go client waits as long as the server asks it to.
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	var delay time.Duration
	c, err := client.New(client.WithoutEnvironment(), client.WithBasicAuth("ada", "secret"),
		client.WithHTTPClient(&http.Client{Transport: local.Transport{Handler: s.Handler()}}),
		client.WithHooks(client.Hooks{Retry: func(_ context.Context, _ client.Call, _ int, wait time.Duration, err error) {
			if errors.Is(err, client.ErrBackpressure) {
				delay = wait
			}
			cancel()
		}}))
	if err != nil {
		t.Fatal(err)
	}
	if _, err := c.Call(ctx, "POST", "/process-instances/search", struct{}{}); err == nil || delay < time.Second {
		t.Errorf("the client planned to wait %v, and returned %v", delay, err)
	}
}

func TestQuotaOfRequestRateForGateways(t *testing.T) {
	s := openQuotaServer(t, tutti.Options{Quotas: tutti.Quotas{Tenant: tutti.QuotaLimits{RequestRate: 1}}})
	post := func(h http.Handler, path, body string) string {
		r, w := httptest.NewRequest("POST", "http://localhost"+path, strings.NewReader(body)), httptest.NewRecorder()
		r.SetBasicAuth("bea", "secret")
		r.Header.Set("Content-Type", "application/json")
		r.Header.Set("Accept", "application/json, text/event-stream")
		h.ServeHTTP(w, r)
		return w.Body.String()
	}
	s.expect("root", "PUT /v2/tenants/red/roles/connectors", "", 204)
	tools, webhooks := mcp.NewHandler(s.Handler(), "test"), s.InternalHandler("connectors", rest.ConnectorRole)
	for _, isRefused := range []bool{false, true} { // verifying the credentials of an MCP request does not count
		text := post(tools, mcp.Path, `{"jsonrpc":"2.0","id":1,"method":"tools/call","params":{"name":"searchIncidents"}}`)
		if strings.Contains(text, "request-rate of the tenant 'blue'") != isRefused {
			t.Errorf("the MCP tool returns %s", text)
		}
		text = post(webhooks, "/v2/messages/publication", `{"name":"other","tenantId":"red"}`)
		if strings.Contains(text, "request-rate of the tenant 'red'") != isRefused {
			t.Errorf("the message of a webhook returns %s", text)
		}
	}
	s.expect("ada", "POST /v2/messages/publication", `{"name":"other","tenantId":"red"}`, 200)
}

func TestQuotaOfActiveInstances(t *testing.T) {
	const message = `{"name":"order","correlationKey":"k","tenantId":"red"}`
	const signal = `{"signalName":"go","tenantId":"red"}`
	s := openQuotaServer(t, tutti.Options{Quotas: tutti.Quotas{
		Caller: tutti.QuotaLimits{ActiveInstances: 1}, Tenant: tutti.QuotaLimits{ActiveInstances: 2},
	}})
	for _, start := range []struct{ request, body, job string }{
		{postInstance, creation("work", "red"), "child"},
		{"POST /v2/messages/publication", message, "byMessage"},
		{"POST /v2/messages/correlation", message, "byMessage"},
		{"POST /v2/signals/broadcast", signal, "bySignal"},
		{"POST /v2/conditionals/evaluation", `{"variables":{"ready":true},"tenantId":"red"}`, "byCondition"},
	} {
		s.expect("ada", start.request, start.body, 200)
		other := strings.Replace(start.body, `"k"`, `"other"`, 1)
		s.expectRefusal("ada", start.request, other, "active-instances of the user 'ada', which is 1 ")
		key := field(s.expect("bob", postInstance, creation("work", "red"), 200), "processInstanceKey")
		s.expectRefusal("max", start.request, other, "active-instances of the tenant 'red', which is 2 ")
		s.expect("bob", postInstance+"/"+key+"/cancellation", "{}", 204)
		s.waitIdle()
		s.completeJob(start.job)
	}
	if got := s.refusals("active-instances", "caller"); got != 5 {
		t.Errorf("the metric counts %v refusals, want 5", got)
	}

	// At the limit, messages and signals still reach the instances that wait for them.
	s.expect("ada", postInstance, creation("forMessage", "red"), 200)
	s.expect("bob", postInstance, creation("forSignal", "red"), 200)
	s.expect("bea", postInstance, creation("work", "blue"), 200)
	s.waitIdle()
	s.expect("ada", "POST /v2/messages/publication", `{"name":"other","tenantId":"red"}`, 200)
	s.expect("ada", "POST /v2/messages/publication", message, 200)
	s.expect("ada", "POST /v2/signals/broadcast", signal, 200)
	s.waitIdle()
	found := s.expect("ada", postSearch, `{"filter":{"processDefinitionId":{"$like":"for*"},"state":"COMPLETED"}}`, 200)
	if !strings.Contains(found, `"totalItems":2,`) {
		t.Errorf("the waiting instances have not completed: %s", found)
	}
}

func TestQuotaDoesNotDropThrownMessages(t *testing.T) {
	s := openQuotaServer(t, tutti.Options{Quotas: tutti.Quotas{Tenant: tutti.QuotaLimits{ActiveInstances: 1}}})
	s.expect("ada", postInstance, creation("thrower", "red"), 200)
	s.waitIdle()
	found := s.expect("ada", postSearch, `{"filter":{"processDefinitionId":"byMessage"}}`, 200)
	if !strings.Contains(found, `"totalItems":1,`) {
		t.Errorf("the message has not started an instance: %s", found)
	}
}

// Each of two partitions has a share of 2. Signals start their instances on the first, up to twice its share.
func TestQuotaBoundsSignalStartsOnSeveralPartitions(t *testing.T) {
	s := openQuotaServer(t, tutti.Options{
		Partitions: 2, Quotas: tutti.Quotas{Tenant: tutti.QuotaLimits{ActiveInstances: 4}},
	})
	for range 4 {
		s.expect("ada", "POST /v2/signals/broadcast", `{"signalName":"go","tenantId":"red"}`, 200)
	}
	s.expectRefusal("ada", "POST /v2/signals/broadcast", `{"signalName":"go","tenantId":"red"}`, "active-instances")
	s.expect("ada", "POST /v2/signals/broadcast", `{"signalName":"starts nothing","tenantId":"red"}`, 200)
}

func upload(sizes ...int) string {
	var pairs []string
	for _, size := range sizes {
		name := "file"
		if len(sizes) > 1 {
			name = "files"
		}
		pairs = append(pairs, name+`"; filename="a`, strings.Repeat("x", size))
	}
	return form(pairs...)
}

// countAccepted sends a request concurrently and returns how often it was not refused.
func (s *quotaServer) countAccepted(times int, request, body string) int32 {
	var accepted atomic.Int32
	var all sync.WaitGroup
	for range times {
		all.Go(func() {
			if w := s.send("ada", request, strings.NewReader(body)); w.Code < 300 {
				accepted.Add(1)
			} else if !strings.Contains(w.Body.String(), "exceeds the quota") {
				s.t.Errorf("%s: %d %s", request, w.Code, w.Body)
			}
		})
	}
	all.Wait()
	return accepted.Load()
}

func TestQuotasHoldOnSeveralPartitionsAndAfterRestart(t *testing.T) {
	o := tutti.Options{Data: t.TempDir(), Partitions: 3, Quotas: tutti.Quotas{
		Tenant: tutti.QuotaLimits{ActiveInstances: 6, DocumentBytes: 3 << 10},
	}}
	s := openQuotaServer(t, o)
	if got := s.countAccepted(10, postInstance, creation("work", "red")); got != 6 {
		t.Errorf("%d instances were created, want 6", got)
	}
	if got := s.countAccepted(6, "POST /v2/documents", upload(1)); got != 3 {
		t.Errorf("%d documents were stored, want 3", got)
	}
	if !clustertest.UsesDatabase() { // with a database, further nodes join instead
		if err := s.Close(t.Context()); err != nil {
			t.Fatal(err)
		}
	}
	s = openQuotaServer(t, o)
	s.expectRefusal("ada", "POST /v2/documents", upload(1), "document-bytes")
	for range 3 { // whichever partition has room
		s.expectRefusal("ada", postInstance, creation("work", "red"), "active-instances")
		s.completeJob("child")
		s.expect("ada", postInstance, creation("work", "red"), 200)
	}
}

func TestQuotaOfDocumentBytes(t *testing.T) {
	bucket := objectstore.Config{
		Kind: objectstore.S3, Endpoint: s3test.New(t).URL, Bucket: s3test.Bucket, AccessKey: "test", SecretKey: "test",
	}
	s := openQuotaServer(t, tutti.Options{
		DocumentStores: map[string]tutti.DocumentStore{"files": bucket},
		Quotas: tutti.Quotas{
			Tenant: tutti.QuotaLimits{DocumentBytes: 10_000},
			Users:  map[string]tutti.QuotaLimits{"bob": {DocumentBytes: 2000}},
		},
	})
	const red = "document-bytes of the tenant 'red', which is 10000 bytes"
	post := func(store, id string) string { return "POST /v2/documents?storeId=" + store + "&documentId=" + id }
	for _, store := range []string{"local", "files"} {
		s.expectRefusal("bob", post(store, "a"), upload(2000), "document-bytes of the user 'bob'") // with its name
		s.expect("bob", post(store, "a"), upload(1999), 201)
		s.expect("ada", post(store, "a"), upload(8000-1), 409)
		s.expectRefusal("ada", "POST /v2/documents/batch?storeId="+store, upload(4000, 4000), red)
		s.expect("max", post(store, "b"), upload(8000-1), 201)
		s.expectRefusal("ada", post("local", "c"), upload(0), red)
		s.expectRefusal("bea", post(store, "c"), upload(2000), "tenant 'blue'")
		s.expect("bea", "DELETE /v2/documents/a?storeId="+store, "", 404)
		s.expectRefusal("ada", post(store, "c"), upload(0), red)
		s.expect("ada", "DELETE /v2/documents/a?storeId="+store, "", 204)
		s.expect("ada", "DELETE /v2/documents/b?storeId="+store, "", 204)
	}

	// A document that another program has removed counts until it is deleted.
	s.expect("ada", post("files", "a"), upload(9000), 201)
	other, err := bucket.Open(func() int64 { return 0 })
	if err != nil || other.Delete(t.Context(), "a") != nil {
		t.Fatal("cannot delete the object", err)
	}
	s.expectRefusal("ada", post("files", "b"), upload(9000), red)
	s.expect("ada", "DELETE /v2/documents/a?storeId=files", "", 404)

	expiry := time.Now().Add(time.Hour)
	s.expect("ada", post("files", "b"), form(`file"; filename="a`, strings.Repeat("x", 9000),
		"metadata", `{"expiresAt":"`+expiry.Format(time.RFC3339)+`"}`), 201)
	s.expectRefusal("ada", post("files", "c"), upload(9000), red)
	s.expect("ada", "PUT /v2/clock", fmt.Sprintf(`{"timestamp":%d}`, expiry.UnixMilli()), 204)
	s.expect("ada", post("files", "c"), upload(9000), 201)
	if _, err := other.Open(t.Context(), "b"); err == nil { // by its clock, the document has not expired
		t.Error("the expired document is still in the bucket, although it no longer counts")
	}
}

func TestQuotasWithoutEffectAreRejected(t *testing.T) {
	one := tutti.QuotaLimits{RequestRate: 1}
	red := map[string]tutti.QuotaLimits{"red": one}
	for want, o := range map[string]tutti.Options{
		"callers require authentication": {Quotas: tutti.Quotas{Caller: one}},
		"'red' requires --multi-tenancy": {Quotas: tutti.Quotas{Tenants: red}},
		"'red' requires OIDC":            {Protected: true, Quotas: tutti.Quotas{Clients: red}},
		"for each tenant, found -2":      {Quotas: tutti.Quotas{Tenant: tutti.QuotaLimits{DocumentBytes: -2}}},
	} {
		if _, err := tutti.Open(o); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}
