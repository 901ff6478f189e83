package console_test

import (
	"bufio"
	"context"
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/tutti-io/tutti"
	"github.com/tutti-io/tutti/internal/clustertest/servertest"
)

func open(t *testing.T) (*tutti.Cluster, string) {
	t.Helper()
	cluster, err := servertest.Open(t, tutti.Options{Version: "7.1"})
	if err != nil {
		t.Fatal(err)
	}
	at := httptest.NewServer(cluster.Handler())
	t.Cleanup(func() {
		if err := cluster.Close(context.Background()); err != nil {
			t.Error(err)
		}
		at.Close()
	})
	return cluster, at.URL
}

func get(t *testing.T, address string, header ...string) (*http.Response, string) {
	t.Helper()
	request, err := http.NewRequest(http.MethodGet, address, nil)
	if err != nil {
		t.Fatal(err)
	}
	for i := 0; i < len(header); i += 2 {
		request.Header.Set(header[i], header[i+1])
	}
	response, err := http.DefaultTransport.RoundTrip(request) // does not follow redirects
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()
	body, err := io.ReadAll(response.Body)
	if err != nil {
		t.Fatal(err)
	}
	return response, string(body)
}

func TestApplicationIsServedAtAllRoutes(t *testing.T) {
	_, url := open(t)
	home, page := get(t, url+"/")
	if home.StatusCode != 200 || !strings.Contains(page, `<div id="app">`) {
		t.Fatalf("%d %s", home.StatusCode, page)
	}
	if policy := home.Header.Get("Content-Security-Policy"); !strings.Contains(policy,
		"default-src 'self'; script-src 'self';") {
		t.Errorf("the policy is too permissive: %s", policy)
	}
	if again, _ := get(t, url+"/", "If-None-Match", home.Header.Get("Etag")); again.StatusCode != http.StatusNotModified {
		t.Errorf("the same page was sent twice: %d", again.StatusCode)
	}
	for _, path := range []string{"/processes/order?at=ship", "/operate", "/tasklist/123", "/instances/42"} {
		if _, same := get(t, url+path, "Accept", "text/html"); same != page {
			t.Errorf("%s is another page: %.200s", path, same)
		}
	}
	script := regexp.MustCompile(`/assets/[^"]+\.js`).FindString(page)
	// With an explicit Accept-Encoding, the transport does not decompress.
	for _, encoding := range []string{"gzip", "identity"} {
		response, body := get(t, url+script, "Accept-Encoding", encoding)
		if response.StatusCode != 200 || body == "" || !strings.Contains(response.Header.Get("Cache-Control"), "immutable") {
			t.Errorf("%s of %s: %d, %d bytes", encoding, script, response.StatusCode, len(body))
		}
		if packed := strings.HasPrefix(body, "\x1f\x8b"); packed != (encoding == "gzip") {
			t.Errorf("asked for %s, packed is %v", encoding, packed)
		}
	}
	// The transport decompresses and verifies the checksum and length.
	if _, text := get(t, url+script); !strings.Contains(text, "function") {
		t.Errorf("no script: %.100s", text)
	}
}

func TestUnknownPathsReturnProblemDetail(t *testing.T) {
	_, url := open(t)
	for path, accept := range map[string]string{
		"/process-instances": "application/json",
		"/assets/gone.js":    "text/html",
		"/v2/nothing":        "text/html",
	} {
		response, body := get(t, url+path, "Accept", accept)
		if response.StatusCode != 404 || !strings.Contains(body, "/v2/openapi.json") {
			t.Errorf("%s: %d %s", path, response.StatusCode, body)
		}
	}
}

func TestEventStreamReportsChangesAndShutdown(t *testing.T) {
	cluster, url := open(t)
	response, err := http.Get(url + "/console/events")
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()
	lines := bufio.NewScanner(response.Body)
	next := func() string {
		for lines.Scan() {
			if name, found := strings.CutPrefix(lines.Text(), "event: "); found {
				return name
			}
		}
		return "end"
	}
	readData := func() string {
		lines.Scan()
		return lines.Text()
	}
	if first := next(); first != "hello" {
		t.Fatalf("first event is %q", first)
	}
	variable := strings.NewReader(`{"name": "greeting", "value": "hello"}`)
	if created, err := http.Post(url+"/v2/cluster-variables/global", "application/json", variable); err != nil ||
		created.StatusCode != 200 {
		t.Fatal(created, err)
	}
	if second := next(); second != "changed" {
		t.Fatalf("after a change got %q", second)
	}
	if event := readData(); event != `data: {"instances":[]}` {
		t.Errorf("a cluster variable belongs to no instance, and the stream sent %s", event)
	}
	deployAndStart(t, url, 1)
	for named := regexp.MustCompile(`^data: {"instances":\["\d+"\]}$`); ; {
		if next() != "changed" {
			t.Fatal("an instance passed, and the stream named none")
		}
		if named.MatchString(readData()) {
			break
		}
	}
	ctx, cancel := context.WithTimeout(context.Background(), 10*time.Second)
	defer cancel()
	if err := cluster.Close(ctx); err != nil {
		t.Error(err)
	}
	for event := next(); event != "leaving"; event = next() {
		if event == "end" {
			t.Fatal("the stream ended without a shutdown event")
		}
	}
}

func TestSeriesCountsInstances(t *testing.T) {
	_, url := open(t)
	deployAndStart(t, url, 3)
	_, body := get(t, url+"/console/activity?slots=4")
	var series struct {
		From, Slot int64
		Complete   bool
		Processes  []struct {
			ID, Tenant                string
			Started, Ended, Incidents []int64
		}
	}
	if err := json.Unmarshal([]byte(body), &series); err != nil {
		t.Fatal(err, body)
	}
	if len(series.Processes) != 1 || series.Processes[0].ID != "pass" || series.Processes[0].Tenant != "<default>" {
		t.Fatalf("want the process pass of the tenant <default>, the series is %s", body)
	}
	p := series.Processes[0]
	if !series.Complete || len(p.Started) != 4 || total(p.Started) != 3 || total(p.Ended) != 3 || total(p.Incidents) != 0 {
		t.Errorf("three instances passed, the series is %s", body)
	}
	if response, text := get(t, url+"/console/activity?slots=many"); response.StatusCode != 400 ||
		!strings.Contains(text, `found "many"`) {
		t.Errorf("%d %s", response.StatusCode, text)
	}
}

func total(numbers []int64) (sum int64) {
	for _, n := range numbers {
		sum += n
	}
	return sum
}

func deployAndStart(t *testing.T, url string, instances int) {
	t.Helper()
	const model = `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" id="d" targetNamespace="t"><process id="pass" isExecutable="true">
  <startEvent id="s"/><sequenceFlow id="f" sourceRef="s" targetRef="e"/><endEvent id="e"/></process></definitions>`
	deploy(t, url, model)
	for range instances {
		post(t, url+"/v2/process-instances", "application/json", `{"processDefinitionId": "pass"}`)
	}
	post(t, url+"/v2/process-instances/search", "application/json", "{}") // waits until the read model has them
}

func deploy(t *testing.T, url, model string) {
	t.Helper()
	post(t, url+"/v2/deployments", "multipart/form-data; boundary=b",
		"--b\r\nContent-Disposition: form-data; name=\"resources\"; filename=\"model.bpmn\"\r\n\r\n"+model+"\r\n--b--\r\n")
}

func post(t *testing.T, url, kind, body string) string {
	t.Helper()
	response, err := http.Post(url, kind, strings.NewReader(body))
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	if err != nil || response.StatusCode != 200 {
		t.Fatalf("%s: %d %s, %v", url, response.StatusCode, text, err)
	}
	return string(text)
}

func TestSimulationStopsAtSizeLimit(t *testing.T) {
	_, url := open(t)
	var created struct{ ID string }
	if err := json.Unmarshal([]byte(post(t, url+"/console/simulations", "application/json", "")), &created); err != nil {
		t.Fatal(err)
	}
	simulated := url + "/console/simulations/" + created.ID
	deploy(t, simulated,
		`<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" targetNamespace="x">
		<process id="called" isExecutable="true"><startEvent id="begin"/></process>
		<process id="round" isExecutable="true">
			<startEvent id="start"/><sequenceFlow id="in" sourceRef="start" targetRef="join"/><exclusiveGateway id="join"/><sequenceFlow id="on" sourceRef="join" targetRef="call"/>
			<callActivity id="call"><extensionElements><zeebe:calledElement processId="called"/></extensionElements></callActivity><sequenceFlow id="again" sourceRef="call" targetRef="join"/>
		</process></definitions>`)
	post(t, simulated+"/v2/process-instances", "application/json",
		`{"processDefinitionId":"round","variables":{"carried":"`+strings.Repeat("x", 200_000)+`"}}`)
	status, message := 200, ""
	for status == 200 { // each request waits until the simulation is idle or stopped
		response, text := get(t, simulated+"/idle")
		status, message = response.StatusCode, text
	}
	if status != http.StatusGone || !strings.Contains(message, "infinite loop") {
		t.Errorf("got %d: %s", status, message)
	}
	if response, problem := get(t, simulated+"/v2/topology"); response.StatusCode != http.StatusGone ||
		!strings.Contains(problem, `"detail":"this simulation was stopped`) {
		t.Errorf("the API returned %d: %s", response.StatusCode, problem)
	}
	for range 4 { // the stopped simulation does not count toward the limit
		post(t, url+"/console/simulations", "application/json", "")
	}
}

func TestSimulationIsIsolated(t *testing.T) {
	_, url := open(t)
	begin := func() (int, string) {
		response, err := http.Post(url+"/console/simulations", "application/json", nil)
		if err != nil {
			t.Fatal(err)
		}
		defer response.Body.Close()
		var created struct{ ID string }
		_ = json.NewDecoder(response.Body).Decode(&created)
		return response.StatusCode, url + "/console/simulations/" + created.ID
	}
	_, simulated := begin()
	deployAndStart(t, simulated, 2)
	if _, body := get(t, simulated+"/idle"); body != `{"due":0}` {
		t.Errorf("/idle returned %s", body)
	}
	for at, want := range map[string]string{simulated: `"totalItems":2`, url: `"totalItems":0`} {
		response, err := http.Post(at+"/v2/process-instances/search", "application/json", strings.NewReader("{}"))
		if err != nil {
			t.Fatal(err)
		}
		body, _ := io.ReadAll(response.Body)
		_ = response.Body.Close()
		if !strings.Contains(string(body), want) {
			t.Errorf("expected %s, found %s", want, body)
		}
	}
	for range 3 {
		begin()
	}
	if status, _ := begin(); status != http.StatusServiceUnavailable {
		t.Errorf("a fifth simulation returned %d", status)
	}
	end, _ := http.NewRequest(http.MethodDelete, simulated, nil)
	if response, err := http.DefaultClient.Do(end); err != nil || response.StatusCode != http.StatusNoContent {
		t.Errorf("ending it: %v %v", response, err)
	}
	if response, _ := get(t, simulated+"/idle"); response.StatusCode != http.StatusNotFound {
		t.Errorf("an ended simulation returned %d", response.StatusCode)
	}
}
