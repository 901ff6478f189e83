package rest

import (
	"encoding/json"
	"flag"
	"fmt"
	"os"
	"strconv"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/cluster"
	"github.com/tutti-io/tutti/internal/gateway/contract"
)

var show = flag.Bool("show", false, "print every response of the cases")

// openPopulated starts a server with sample data and returns the entities' keys by name.
func openPopulated(t *testing.T) (*testServer, map[string]string) {
	s := open(t, cluster.Options{Partitions: 2}, APIOptions{})
	return s, s.populate()
}

// populate creates sample data of every kind and returns the keys by name.
func (s *testServer) populate() map[string]string {
	t := s.t
	k := map[string]string{"long": strings.Repeat("x", 9000)}
	deployed := s.deploy("review.form", "hire.form", "onboarding.bpmn", "plain.bpmn", "shipping.bpmn", "picking.bpmn",
		"payment.bpmn", "rating.dmn", "robot.rpa")
	for i := range deployed.at("deployments").([]any) {
		for _, f := range []struct{ kind, id, key string }{
			{"processDefinition", "processDefinitionId", "processDefinitionKey"},
			{"decisionDefinition", "decisionDefinitionId", "decisionDefinitionKey"},
			{"decisionRequirements", "decisionRequirementsId", "decisionRequirementsKey"},
			{"form", "formId", "formKey"},
			{"resource", "resourceName", "resourceKey"},
		} {
			if id := deployed.text("deployments", i, f.kind, f.id); id != "" {
				name := id
				if f.kind == "form" {
					name += "-form"
				}
				k[name] = deployed.text("deployments", i, f.kind, f.key)
			}
		}
	}

	k["hiring"] = s.must("POST", "/process-instances", `{"processDefinitionId":"onboarding","tags":["t:1"],`+
		`"businessId":"B-7","variables":{"person":"Bo","note":"outer","long":"`+k["long"]+`"}}`).text("processInstanceKey")
	k["review-task"] = s.taskOf(k["hiring"])
	k["plain-open"] = s.start("plain", `{}`)
	k["plain-task"] = s.taskOf(k["plain-open"])
	k["plain-done"] = s.start("plain", `{}`)
	k["done-task"] = s.taskOf(k["plain-done"])
	s.must("POST", "/user-tasks/"+k["done-task"]+"/completion", `{"variables":{"ok":true}}`)
	k["plain-cancelled"] = s.start("plain", `{}`)
	k["cancelled-task"] = s.taskOf(k["plain-cancelled"])
	s.must("POST", "/process-instances/"+k["plain-cancelled"]+"/cancellation", ``)

	k["parcel"] = s.start("shipping", `{"what":"lamp"}`)
	job := s.must("POST", "/jobs/activation", `{"type":"take","timeout":60000,"maxJobsToActivate":1,"worker":"anna"}`)
	k["take-job"], k["picking-instance"], k["take-element"] = job.text("jobs", 0, "jobKey"),
		job.text("jobs", 0, "processInstanceKey"), job.text("jobs", 0, "elementInstanceKey")
	s.must("POST", "/jobs/"+k["take-job"]+"/failure", `{"retries":0,"errorMessage":"out of stock"}`)
	k["pick-element"] = s.must("GET", "/process-instances/"+k["picking-instance"], "").text("parentElementInstanceKey")
	k["incident"] = s.must("POST", "/incidents/search", `{}`).text("items", 0, "incidentKey")

	k["payment-waiting"] = s.start("payment", `{"order":"A-2","amount":5}`)
	s.await("/message-subscriptions/search", `{"filter":{"processInstanceKey":"`+k["payment-waiting"]+`"}}`)
	s.must("POST", "/messages/publication", `{"name":"paid","correlationKey":"A-1","timeToLive":60000}`)
	k["payment-done"] = s.must("POST", "/process-instances",
		`{"processDefinitionId":"payment","variables":{"order":"A-1","amount":120},"awaitCompletion":true}`).text(
		"processInstanceKey")
	s.await("/correlated-message-subscriptions/search", `{}`)
	k["evaluation"] = s.must("POST", "/decision-definitions/evaluation",
		`{"decisionDefinitionId":"rate","variables":{"amount":3}}`).text("decisionEvaluationKey")
	k["rate-instance"] = s.must("POST", "/decision-instances/search",
		`{"filter":{"processInstanceKey":"`+k["payment-done"]+
			`"}}`).text("items", 0, "decisionEvaluationInstanceKey")
	k["long-variable"] = s.must("POST", "/variables/search", `{"filter":{"name":"long"}}`).text("items", 0, "variableKey")
	k["entry"] = s.must("POST", "/user-tasks/"+k["done-task"]+"/audit-logs/search", `{}`).text("items", 0, "auditLogKey")
	k["error-hash"] = fmt.Sprint(s.must("POST", "/incidents/statistics/process-instances-by-error", `{}`).at("items", 0,
		"errorHashCode"))
	for name, key := range k {
		if key == "" || key == "<nil>" {
			t.Fatalf("there is no %s", name)
		}
	}
	return k
}

// requestCase is a request and its expected response, read from a testdata file.
type requestCase struct {
	name, method, path, body string
	status                   int
	want                     string
}

func readCases(t testing.TB, file string) (cases []requestCase) {
	data, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	for _, block := range strings.Split(string(data), "\n== ")[1:] {
		name, rest, _ := strings.Cut(block, "\n")
		request, want, ok := strings.Cut(rest, "\n-> ")
		line, body, _ := strings.Cut(request, "\n")
		method, path, _ := strings.Cut(line, " ")
		status, want, _ := strings.Cut(want, "\n")
		n, err := strconv.Atoi(strings.TrimSpace(status))
		if !ok || err != nil {
			t.Fatalf("%s: case %q has no status", file, name)
		}
		cases = append(cases, requestCase{name, method, path, strings.TrimSpace(body), n, strings.TrimSpace(want)})
	}
	return cases
}

func TestReads(t *testing.T) {
	s, keys := openPopulated(t)
	runCases(t, s, keys, readCases(t, "testdata/reads.txt"))
}

func TestAgentReads(t *testing.T) {
	a := startAgent(open(t, cluster.Options{}, APIOptions{}))
	keys := map[string]string{"agent": a.agent, "definition": a.must("GET", a.path, "").text("agentDefinitionKey")}
	runCases(t, a.testServer, keys, readCases(t, "testdata/agent_reads.txt"))
}

func runCases(t *testing.T, s *testServer, keys map[string]string, cases []requestCase) {
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			if _, err := s.cluster.WaitIdle(t.Context()); err != nil { // wait for the effects of the previous case
				t.Fatal(err)
			}
			got := s.send(c.method, expandKeys(t, c.path, keys), expandKeys(t, c.body, keys))
			if *show {
				t.Log(got)
			}
			if got.status != c.status {
				t.Fatalf("status %d, want %d: %v", got.status, c.status, got)
			}
			if !strings.HasPrefix(c.want, "{") && !strings.HasPrefix(c.want, "[") {
				if text, _ := got.body.(string); !strings.Contains(text, c.want) {
					t.Errorf("got %q, want %q in it", text, c.want)
				}
				return
			}
			var want any
			decoder := json.NewDecoder(strings.NewReader(expandKeys(t, c.want, keys)))
			decoder.UseNumber()
			if err := decoder.Decode(&want); err != nil {
				t.Fatalf("the case is invalid JSON: %v", err)
			}
			for _, problem := range mismatches(want, got.body, "") {
				t.Errorf("%s\nin %v", problem, got)
			}
		})
	}
}

// readsByKey are the operations that address one entity by key.
var readsByKey = []struct{ operation, path string }{
	{"getProcessDefinition", "/process-definitions/<key>"},
	{"getProcessDefinitionXML", "/process-definitions/<key>/xml"},
	{"getStartProcessForm", "/process-definitions/<key>/form"},
	{"getProcessInstance", "/process-instances/<key>"},
	{"getProcessInstanceCallHierarchy", "/process-instances/<key>/call-hierarchy"},
	{"searchProcessInstanceIncidents", "/process-instances/<key>/incidents/search"},
	{"getElementInstance", "/element-instances/<key>"},
	{"searchElementInstanceIncidents", "/element-instances/<key>/incidents/search"},
	{"getVariable", "/variables/<key>"},
	{"getUserTask", "/user-tasks/<key>"},
	{"getUserTaskForm", "/user-tasks/<key>/form"},
	{"searchUserTaskVariables", "/user-tasks/<key>/variables/search"},
	{"searchUserTaskEffectiveVariables", "/user-tasks/<key>/effective-variables/search"},
	{"getIncident", "/incidents/<key>"},
	{"getDecisionDefinition", "/decision-definitions/<key>"},
	{"getDecisionDefinitionXML", "/decision-definitions/<key>/xml"},
	{"getDecisionRequirements", "/decision-requirements/<key>"},
	{"getDecisionRequirementsXML", "/decision-requirements/<key>/xml"},
	{"getResource", "/resources/<key>"},
	{"getResourceContent", "/resources/<key>/content"},
	{"getResourceContentBinary", "/resources/<key>/content/binary"},
	{"getFormByKey", "/forms/<key>"},
}

func TestUnknownAndInvalidKeys(t *testing.T) {
	s := open(t, cluster.Options{}, APIOptions{})
	const unused = "2251799813685999"
	for _, c := range readsByKey {
		t.Run(c.operation, func(t *testing.T) {
			method, body := contract.ByID(c.operation).Method, ""
			if method == "POST" {
				body = "{}"
			}
			got := s.send(method, strings.ReplaceAll(c.path, "<key>", unused), body)
			if got.status != 404 || got.text("title") != "NOT_FOUND" || !strings.Contains(got.text("detail"), unused) {
				t.Errorf("with an unused key: %v", got)
			}
			for _, bad := range []string{"abc", "1.5", "9223372036854775808", "%20"} {
				got := s.send(method, strings.ReplaceAll(c.path, "<key>", bad), body)
				if got.status != 400 || got.text("detail") == "" {
					t.Errorf("with the key %q: %v", bad, got)
				}
			}
		})
	}
}

func TestInvalidSearchesAreRejected(t *testing.T) {
	s := open(t, cluster.Options{}, APIOptions{})
	for i := range contract.Operations {
		op := &contract.Operations[i]
		if !strings.HasSuffix(op.Path, "/search") || strings.Contains(op.Path, "{") {
			continue
		}
		t.Run(op.ID, func(t *testing.T) {
			for _, c := range []struct{ body, want string }{
				{`{"filter":{"nothing":1}}`, "filter.nothing"},
				{`{"sort":[{"field":"nothing"}]}`, "sort[0].field"},
				{`{"sort":[{"order":"ASC"}]}`, "sort[0].field"},
				{`{"page":{"limit":-1}}`, "page.limit"},
				{`{"page":{"limit":10001}}`, "page.limit"},
				{`{"page":{"from":-1}}`, "page.from"},
				{`{"page":{"after":"AAAA","before":"AAAA"}}`, "page"},
				{`{"page":{"after":"AAAA"}}`, "page"},
				{`{"page":{"before":"bm90IGEgY3Vyc29y"}}`, "page"},
				{`{"pages":{}}`, "pages"},
				{`{`, "cannot be read"},
				{`[]`, "object"},
			} {
				got := s.send(op.Method, op.Path, c.body)
				if got.status != 400 || !strings.Contains(strings.ToLower(got.text("detail")), strings.ToLower(c.want)) {
					t.Errorf("%s: want 400 and %q, got %v", c.body, c.want, got)
				}
			}
		})
	}
}

func TestSearchPagination(t *testing.T) {
	s := open(t, cluster.Options{Partitions: 3}, APIOptions{})
	s.deploy("plain.bpmn")
	var keys []string
	for range 7 {
		keys = append(keys, s.start("plain", `{}`))
	}
	page := func(page string) (items []string, a testResponse) {
		a = s.must("POST", "/process-instances/search",
			`{"sort":[{"field":"processInstanceKey","order":"DESC"}],"page":{"limit":3`+page+`}}`)
		for i := range a.at("items").([]any) {
			items = append(items, a.text("items", i, "processInstanceKey"))
		}
		if total := fmt.Sprint(a.at("page", "totalItems")); total != "7" || a.at("page", "hasMoreTotalItems") != false {
			t.Errorf("page %v", a.at("page"))
		}
		return items, a
	}
	var forward [][]string
	first, a := page("")
	forward = append(forward, first)
	for len(a.at("items").([]any)) == 3 {
		var items []string
		items, a = page(`,"after":"` + a.text("page", "endCursor") + `"`)
		forward = append(forward, items)
	}
	if fmt.Sprint(len(forward), len(forward[2])) != "3 1" {
		t.Fatalf("pages: %v", forward)
	}
	for i, want := range []int{0, 3, 6} {
		if items, _ := page(fmt.Sprintf(`,"from":%d`, want)); fmt.Sprint(items) != fmt.Sprint(forward[i]) {
			t.Errorf("from %d: %v, not %v", want, items, forward[i])
		}
	}
	if items, _ := page(`,"before":"` + a.text("page", "startCursor") + `"`); fmt.Sprint(items) != fmt.Sprint(forward[1]) {
		t.Errorf("before the last page: %v, not %v", items, forward[1])
	}
	if len(keys) != 7 {
		t.Fatal(keys)
	}
}

func TestLimitZeroReturnsOnlyTotal(t *testing.T) {
	s, keys := openPopulated(t)
	for _, line := range []string{`POST /groups {"groupId":"crew","name":"Crew"}`,
		`POST /roles {"roleId":"clerk","name":"Clerk"}`, `POST /tenants {"tenantId":"red","name":"Red"}`,
		`POST /users {"username":"ann","password":"x"}`, `PUT /groups/crew/users/ann`, `PUT /roles/clerk/users/ann`,
		`PUT /tenants/red/users/ann`} {
		method, rest, _ := strings.Cut(line, " ")
		path, body, _ := strings.Cut(rest, " ")
		if a := s.send(method, path, body); a.status >= 300 {
			t.Fatalf("%s: %v", line, a)
		}
	}
	ids := strings.NewReplacer("{groupId}", "crew", "{roleId}", "clerk", "{tenantId}", "red", "{processInstanceKey}",
		keys["picking-instance"],
		"{elementInstanceKey}", keys["take-element"], "{userTaskKey}", keys["review-task"],
		"{agentInstanceKey}", startAgent(s).agent, "{processDefinitionKey}", keys["plain"])
	cases := readCases(t, "testdata/reads.txt")
	for _, o := range contract.Operations {
		if strings.HasSuffix(o.Path, "/search") {
			cases = append(cases, requestCase{name: o.ID, method: "POST", path: ids.Replace(o.Path), body: "{}", status: 200})
		}
	}
	queried := 0
	for _, c := range cases {
		body := map[string]any{}
		if c.method != "POST" || c.status != 200 || json.Unmarshal([]byte(expandKeys(t, c.body, keys)), &body) != nil {
			continue
		}
		send := func(limit int) testResponse {
			body["page"] = map[string]int{"limit": limit}
			data, err := json.Marshal(body)
			if err != nil {
				t.Fatal(err)
			}
			return s.send(c.method, expandKeys(t, c.path, keys), string(data))
		}
		all, none := send(1000), send(0)
		if all.status != 200 || all.at("page", "totalItems") == nil {
			if c.want == "" {
				t.Errorf("%s: %v", c.name, all)
			}
			continue // not paged
		}
		queried++
		if items, _ := none.at("items").([]any); items == nil || len(items) > 0 {
			t.Errorf("%s: requested no items, got %v", c.name, none)
		}
		if got, want := none.at("page", "totalItems"), all.at("page", "totalItems"); got != want {
			t.Errorf("%s: counted %v, there are %v", c.name, got, want)
		}
	}
	if queried < 60 {
		t.Errorf("only %d searches were run", queried)
	}
}
