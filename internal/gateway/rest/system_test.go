package rest

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/cluster"
)

func TestTopologyReportsAPIVersion(t *testing.T) {
	s := open(t, cluster.Options{}, APIOptions{Version: "v0.3.1-2-gabc123_dirty"})
	a := s.must("GET", "/topology", "")
	spoken, _ := openAPIDocument.at("info")["version"].(string)
	for _, version := range []string{a.text("gatewayVersion"), a.text("brokers", 0, "version")} {
		if !strings.HasPrefix(version, spoken+".") || version != "8.10.0+tutti.v0.3.1-2-gabc123-dirty" {
			t.Errorf("got %q for version %s of the API", version, spoken)
		}
	}
}

func TestClusterIDIsUniqueAndStable(t *testing.T) {
	at := cluster.Options{Dir: t.TempDir()}
	s := open(t, at, APIOptions{})
	id := s.must("GET", "/topology", "").text("clusterId")
	if err := s.cluster.Close(); err != nil {
		t.Fatal(err)
	}
	again := open(t, at, APIOptions{}).must("GET", "/topology", "").text("clusterId")
	if other := open(t, cluster.Options{}, APIOptions{}).must("GET", "/topology", "").text("clusterId"); len(id) != 32 ||
		again != id || other == id {
		t.Errorf("the id is %q, after a restart %q, that of another cluster %q", id, again, other)
	}
}

func TestWindows1252ModelIsServedAsUTF8(t *testing.T) {
	s := open(t, cluster.Options{}, APIOptions{})
	model := `<?xml version="1.0" encoding="windows-1252"?><definitions ` +
		`xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" id="d" targetNamespace="t">` +
		"<process id=\"p\" name=\"Pr\xfcfung \x80\" isExecutable=\"true\"><startEvent id=\"s\"/></process></definitions>"
	form := "--b\r\nContent-Disposition: form-data; name=\"resources\"; filename=\"old.bpmn\"\r\n\r\n" + model +
		"\r\n--b--\r\n"
	a := s.sendAs("POST", "/deployments", "multipart/form-data; boundary=b", strings.NewReader(form))
	key := a.text("deployments", 0, "processDefinition", "processDefinitionKey")
	if name := s.must("GET", "/process-definitions/"+key, "").text("name"); name != "Prüfung €" {
		t.Errorf("the process is called %q", name)
	}
	if text := s.must("GET", "/process-definitions/"+key+"/xml", "").text(); !strings.Contains(text, `encoding="UTF-8"`) ||
		!strings.Contains(text, "Prüfung €") {
		t.Errorf("the model is shown as %q", text)
	}
}

func TestStatusReportsStoppedCluster(t *testing.T) {
	s := open(t, cluster.Options{}, APIOptions{Protected: true})
	s.expect(s.send("GET", "/status", ""), 204)
	if err := s.cluster.Close(); err != nil {
		t.Fatal(err)
	}
	s.expect(s.send("GET", "/status", ""), 503, "stopped")
}

func TestSystemConfigurationReflectsOptions(t *testing.T) {
	s := openProtected(t)
	s.expect(s.withOptions(APIOptions{}).send("GET", "/system/configuration", ""), 200,
		`{"canLogout":false,"isLoginDelegated":false}`, `{"isMultiTenancyEnabled":false,"maxRequestSize":4194304}`,
		`"cloud":{"stage":null}`, `"components":{"active":[]}`, `"maxTenantIdLength":31`)
	configured := s.withOptions(APIOptions{Protected: true, Tenants: true, BodyLimit: 5000}).as("ada")
	s.expect(configured.send("GET", "/system/configuration", ""), 200,
		`"canLogout":true`, `{"isMultiTenancyEnabled":true,"maxRequestSize":5000}`)
}

func TestSingleNodeLeadsAllPartitions(t *testing.T) {
	type object = map[string]any
	one, two := json.Number("1"), json.Number("2")
	want := object{"clusterSize": one, "partitionsCount": two, "brokers": []any{object{"partitions": []any{
		object{"partitionId": one, "role": "leader", "health": "healthy"},
		object{"partitionId": two, "role": "leader", "health": "healthy"},
	}}}}
	got := openNode(t, cluster.Options{Partitions: 2}, APIOptions{}).must("GET", "/topology", "")
	for _, problem := range mismatches(want, got.body, "") {
		t.Errorf("%s\nin %v", problem, got)
	}
}
