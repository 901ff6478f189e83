package console_test

import (
	"bufio"
	"context"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/tutti-io/tutti"
	"github.com/tutti-io/tutti/internal/clustertest/servertest"
)

// testServer is a cluster with authentication enabled.
type testServer struct {
	*testing.T
	url string
}

const password = "long-enough-1"

func openProtected(t *testing.T) testServer {
	t.Helper()
	cluster, err := servertest.Open(t, tutti.Options{Protected: true})
	if err != nil {
		t.Fatal(err)
	}
	if _, err := cluster.CreateAdmin(t.Context(), "admin", password); err != nil {
		t.Fatal(err)
	}
	at := httptest.NewServer(cluster.Handler())
	t.Cleanup(func() {
		at.CloseClientConnections()
		at.Close()
		_ = cluster.Close(t.Context())
	})
	return testServer{t, at.URL}
}

// send makes a request as a user and decodes the response into out.
func (h testServer) send(username, method, path, kind, body string, out any) {
	h.Helper()
	r, err := http.NewRequest(method, h.url+path, strings.NewReader(body))
	if err != nil {
		h.Fatal(err)
	}
	r.SetBasicAuth(username, password)
	r.Header.Set("Content-Type", kind)
	response, err := http.DefaultClient.Do(r)
	if err != nil {
		h.Fatal(err)
	}
	defer response.Body.Close()
	if response.StatusCode/100 != 2 {
		h.Fatalf("%s %s: %s", method, path, response.Status)
	}
	if out != nil {
		if err := json.NewDecoder(response.Body).Decode(out); err != nil {
			h.Fatal(err)
		}
	}
}

func (h testServer) post(path, body string, out any) {
	h.Helper()
	h.send("admin", http.MethodPost, "/v2"+path, "application/json", body, out)
}

// model is a process with one user task, assigned by a variable.
const model = `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" id="d" targetNamespace="t"><process id="%s" isExecutable="true">
  <startEvent id="s"/><sequenceFlow id="f" sourceRef="s" targetRef="u"/><userTask id="u"><extensionElements><zeebe:userTask/><zeebe:assignmentDefinition assignee="=who"/></extensionElements></userTask>
</process></definitions>`

func (h testServer) deploy(process string) {
	h.Helper()
	h.upload(fmt.Sprintf(model, process))
}

func (h testServer) upload(model string) {
	h.Helper()
	h.send("admin", http.MethodPost, "/v2/deployments", "multipart/form-data; boundary=b",
		"--b\r\nContent-Disposition: form-data; name=\"resources\"; filename=\"a.bpmn\"\r\n\r\n"+model+"\r\n--b--\r\n", nil)
}

func (h testServer) start(process, assignee string) (instance string) {
	h.Helper()
	var created struct{ ProcessInstanceKey string }
	h.post("/process-instances", fmt.Sprintf(`{"processDefinitionId": %q, "variables": {"who": %q}}`, process, assignee),
		&created)
	return created.ProcessInstanceKey
}

func (h testServer) task(instance string) (key string) {
	h.Helper()
	var found struct {
		Items []struct{ UserTaskKey string }
	}
	h.post("/user-tasks/search", fmt.Sprintf(`{"filter": {"processInstanceKey": %q}}`, instance), &found)
	return found.Items[0].UserTaskKey
}

// eventStream reads a user's server-sent events.
type eventStream struct {
	testServer
	lines *bufio.Scanner
}

func (h testServer) listen(username string) eventStream {
	h.Helper()
	ctx, cancel := context.WithTimeout(h.Context(), time.Minute) // keeps a failing test from hanging
	h.Cleanup(cancel)
	r, _ := http.NewRequestWithContext(ctx, http.MethodGet, h.url+"/console/events", nil)
	r.SetBasicAuth(username, password)
	response, err := http.DefaultClient.Do(r)
	if err != nil || response.StatusCode != 200 {
		h.Fatal(response, err)
	}
	h.Cleanup(func() { _ = response.Body.Close() })
	l := eventStream{h, bufio.NewScanner(response.Body)}
	if hello := l.next(); !strings.HasPrefix(hello, `{"version"`) {
		h.Fatalf("%s received %q first", username, hello)
	}
	return l
}

// next returns the data of the next event, or "" at the end of the stream.
func (l eventStream) next() string {
	for l.lines.Scan() {
		if data, found := strings.CutPrefix(l.lines.Text(), "data: "); found {
			return data
		}
	}
	return ""
}

// expectOnly checks that the next event names exactly the given instance.
func (l eventStream) expectOnly(instance, step string) {
	l.Helper()
	if event := l.next(); event != fmt.Sprintf(`{"instances":[%q]}`, instance) {
		l.Fatalf("%s: expected an event for %s, found %s", step, instance, event)
	}
}

// TestEventsAreFilteredByPermission ends each step with a visible change, so a leaked event would arrive first and fail
// the check.
func TestEventsAreFilteredByPermission(t *testing.T) {
	h := openProtected(t)
	for _, name := range []string{"mia", "tom"} {
		h.post("/users", fmt.Sprintf(`{"username": %q, "password": %q, "name": "", "email": ""}`, name, password), nil)
	}
	h.post("/authorizations", `{"ownerId": "mia", "ownerType": "USER", "resourceId": "open", "resourceType": `+
		`"PROCESS_DEFINITION", "permissionTypes": ["READ_PROCESS_INSTANCE"]}`, nil)
	h.post("/authorizations", `{"ownerId": "tom", "ownerType": "USER", "resourcePropertyName": "assignee", `+
		`"resourceType": "USER_TASK", "permissionTypes": ["READ"]}`, nil)
	h.deploy("open")
	h.deploy("secret")
	h.post("/process-definitions/search", `{}`, nil) // wait until the deployments are in the read model
	admin, mia, tom := h.listen("admin"), h.listen("mia"), h.listen("tom")

	secret := h.start("secret", "ann")
	h.post("/cluster-variables/global", `{"name": "secret", "value": 1}`, nil)
	for event := ""; !strings.Contains(event, secret); {
		event = admin.next()
	}
	h.send("admin", http.MethodPut, "/v2/element-instances/"+secret+"/variables", "application/json",
		`{"variables": {"secret": 2}}`, nil)
	mia.expectOnly(h.start("open", "ann"), "a process that she may see")

	given := h.start("secret", "tom")
	tom.expectOnly(given, "a task for him")
	task := h.task(given)
	h.post("/user-tasks/"+task+"/assignment", `{"assignee": "ann"}`, nil)
	tom.expectOnly(given, "it is no longer his")
	h.post("/user-tasks/"+task+"/assignment", `{"assignee": "joe"}`, nil)
	h.post("/process-instances/"+secret+"/cancellation", `{}`, nil)
	h.start("open", "joe")
	tom.expectOnly(h.start("secret", "tom"), "another task for him")

	for name, want := range map[string][]string{"admin": {"open", "secret"}, "mia": {"open"}, "tom": {}} {
		var series struct{ Processes []struct{ ID string } }
		h.send(name, http.MethodGet, "/console/activity", "", "", &series)
		seen := []string{}
		for _, p := range series.Processes {
			seen = append(seen, p.ID)
		}
		if slices.Sort(seen); !slices.Equal(seen, want) {
			t.Errorf("%s sees the series of %v, want %v", name, seen, want)
		}
		h.send(name, http.MethodGet, "/console/idle-jobs", "", "", nil)
	}
}

func TestEventStreamHonorsRevokedAccess(t *testing.T) {
	h := openProtected(t)
	h.post("/users", `{"username": "mia", "password": "`+password+`", "name": "", "email": ""}`, nil)
	var authorization struct{ AuthorizationKey string }
	h.post("/authorizations", `{"ownerId": "mia", "ownerType": "USER", "resourceId": "*", "resourceType": `+
		`"PROCESS_DEFINITION", "permissionTypes": ["READ_PROCESS_INSTANCE"]}`, &authorization)
	h.deploy("open")
	mia := h.listen("mia")
	first := h.start("open", "ann")
	for event := ""; !strings.Contains(event, first); {
		event = mia.next()
	}
	h.send("admin", http.MethodDelete, "/v2/authorizations/"+authorization.AuthorizationKey, "", "", nil)
	secret := h.start("open", "ann")
	named := regexp.MustCompile(`\d{10,}`)
	for event := mia.next(); event != `{"instances":null}`; event = mia.next() {
		if event == "" || named.MatchString(strings.ReplaceAll(event, first, "")) {
			t.Fatalf("she received %q of %s, which she may no longer see", event, secret)
		}
	}
	h.send("admin", http.MethodDelete, "/v2/users/mia", "", "", nil)
	h.start("open", "ann")
	if event := mia.next(); event != "" {
		t.Errorf("a deleted user received %s", event)
	}
}

func TestOneUserCannotTakeAllStreams(t *testing.T) {
	h := openProtected(t)
	h.post("/users", `{"username":"bo","password":"`+password+`"}`, nil)
	for range 128 {
		h.listen("bo")
	}
	response, body := get(t, h.url+"/console/events",
		"Authorization", "Basic "+base64.StdEncoding.EncodeToString([]byte("bo:"+password)))
	if response.StatusCode != http.StatusServiceUnavailable {
		t.Errorf("one more stream gets %s %s", response.Status, body)
	}
	h.listen("admin")
}
