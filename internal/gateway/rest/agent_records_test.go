package rest

import (
	"fmt"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/cluster"
)

// historyItem returns a history item with the given additional fields.
func historyItem(id, role string, fields ...string) string {
	return fmt.Sprintf(`{"historyItemId":%q,"role":%q,"loopIteration":1,"producedAt":"2026-01-02T03:04:05Z",%s}`, id, role,
		strings.Join(append(fields, `"content":[{"contentType":"TEXT","text":"`+id+`"}]`), ","))
}

var (
	setupItem = historyItem("setup", "CONFIGURATION", `"model":"small","provider":"local"`,
		`"systemPrompt":[{"contentType":"OBJECT","object":[1]}],`+
			`"tools":[{"name":"find","description":null,"elementId":null}]`)
	replyItem = historyItem("reply", "ASSISTANT", `"metrics":{"inputTokens":10,"outputTokens":3}`,
		`"toolCalls":[{"toolCallId":"1","toolName":"find","elementId":null,"arguments":{"a":1}},`+
			`{"toolCallId":"2","toolName":"find","elementId":null,"arguments":null}]`)
)

// agentJob is one activation of a job with a lease.
type agentJob struct{ key, element, lease string }

func (s *testServer) leaseAgentJob(jobType string) agentJob {
	got := s.must("POST", "/jobs/activation",
		`{"type":"`+jobType+`","timeout":600000,"maxJobsToActivate":1,"withLease":true}`)
	return agentJob{got.text("jobs", 0, "jobKey"), got.text("jobs", 0, "elementInstanceKey"),
		got.text("jobs", 0, "jobLeaseToken")}
}

func (j agentJob) report(items ...string) string {
	return fmt.Sprintf(`{"elementInstanceKey":%q,"jobKey":%q,"jobLeaseToken":%q,"history":[%s]}`,
		j.element, j.key, j.lease, strings.Join(items, ","))
}

// agentTest is an instance of chat.bpmn whose first job has created an agent instance.
type agentTest struct {
	*testServer
	instance, agent, path string
	first                 agentJob
}

func startAgent(s *testServer) agentTest {
	s.deploy("chat.bpmn")
	a := agentTest{testServer: s, instance: s.start("chat", `{}`), first: s.leaseAgentJob("answer")}
	a.agent = s.must("POST", "/agent-instances", a.first.report(setupItem)).text("agentInstanceKey")
	a.path = "/agent-instances/" + a.agent
	return a
}

func (a agentTest) complete(j agentJob) {
	a.must("POST", "/jobs/"+j.key+"/completion", `{"jobLeaseToken":"`+j.lease+`"}`)
}

// expectHistory compares the ids and commit statuses of all history items.
func (a agentTest) expectHistory(want string) {
	a.t.Helper()
	page := a.must("POST", a.path+"/history/search", `{"filter":{"commitStatus":{"$exists":true}}}`)
	var got []string
	for i := range page.at("items").([]any) {
		got = append(got, page.text("items", i, "historyItemId")+" "+page.text("items", i, "commitStatus"))
	}
	if strings.Join(got, ", ") != want {
		a.t.Errorf("the history is %v, want %s", got, want)
	}
}

func TestAgentDefinitionsAndMigration(t *testing.T) {
	a := startAgent(open(t, cluster.Options{Partitions: 3}, APIOptions{}))
	a.deploy("chat.bpmn") // unchanged
	target := a.deploy("chat-2.bpmn").text("deployments", 0, "processDefinition", "processDefinitionKey")
	second := a.must("POST", "/agent-definitions/search", `{"filter":{"processDefinitionVersion":2}}`).
		text("items", 0, "agentDefinitionKey")
	a.runScript(`
		POST /agent-definitions/search {} -> 200 "totalItems":2
		POST /agent-definitions/search {"filter":{"processDefinitionVersion":1}} \
			-> 200 "agentType":"EXTERNAL_AGENT","elementId":"answer","name":"answer"
		GET /agent-definitions/` + second + ` -> 200 "elementId":"reply","name":"Reply"
		POST /process-instances/` + a.instance + `/migration {"targetProcessDefinitionKey":"` + target + `",\
			"mappingInstructions":[{"sourceElementId":"answer","targetElementId":"reply"}]} -> 204
		POST /agent-instances/search {"filter":{"elementId":"reply","processDefinitionVersion":2,\
			"agentDefinitionKey":"` + second + `"}} -> 200 "totalItems":1`)
	a.complete(a.first)
	a.expectHistory("setup COMMITTED")
}

func TestAgentCreation(t *testing.T) {
	a := startAgent(open(t, cluster.Options{}, APIOptions{}))
	j := a.leaseAgentJob("answer")
	for body, want := range map[string]string{
		a.first.report(setupItem):                                                     "409 ALREADY_EXISTS",
		agentJob{j.key, j.element, "stale"}.report(setupItem):                         "404 no such lease",
		agentJob{a.first.key, j.element, a.first.lease}.report(setupItem):             "404 no open job",
		agentJob{j.key, j.key, j.lease}.report(setupItem):                             "404 does not exist",
		j.report(historyItem("q", "USER")):                                            "400 needs a CONFIGURATION item",
		j.report(historyItem("c", "CONFIGURATION", `"model":"m","provider":"p"`)):     "400 needs a CONFIGURATION item",
		j.report(setupItem, replyItem):                                                "400 has the role ASSISTANT",
		j.report(setupItem, historyItem("q", "USER", `"metrics":{"inputTokens":1}`)):  "400 cannot have token counts",
		j.report(setupItem, historyItem("q", "USER", `"metrics":{"inputTokens":-1}`)): "400 history[1].metrics",
	} {
		a.runScript("POST /agent-instances " + body + " -> " + want)
	}
	a.runScript(`
		POST /agent-instances/search {"filter":{"status":"initializing"}} -> 200 "totalItems":1
		GET ` + a.path + ` -> 200 "definition":{"model":"small","provider":"local",\
			"systemPrompt":[{"contentType":"OBJECT","object":[1]}]}
		GET ` + a.path + ` -> 200 "limits":{"maxModelCalls":-1,"maxTokens":-1,"maxToolCalls":-1}
		POST /audit-logs/search {"filter":{"entityKey":"` + a.first.key + `"}} -> 200 create agent instance
		POST /jobs/` + j.key + `/error {"errorCode":"x","jobLeaseToken":"` + j.lease + `"} -> 204`)
	a.runScript("POST /agent-instances " + a.leaseAgentJob("apologize").report(setupItem) + " -> 400 is not an agent")
}

func TestAgentStatusAndLaterElementInstances(t *testing.T) {
	a := startAgent(open(t, cluster.Options{}, APIOptions{}))
	second := a.leaseAgentJob("answer")
	a.runScript(`
		PATCH ` + a.path + ` {"status":"IDLE",` + a.first.report()[1:] + ` -> 200
		PATCH ` + a.path + ` {"status":"COMPLETED",` + a.first.report()[1:] + ` -> 400
		PATCH ` + a.path + ` ` + second.report() + ` -> 409 is in use`)
	a.complete(a.first)
	a.runScript(`
		PATCH ` + a.path + ` ` + second.report(setupItem) + ` -> 200 "isDuplicate":true
		GET ` + a.path + ` -> 200 "status":"IDLE"
		POST /agent-instances/search {"filter":{"elementInstanceKeys":["` + second.element + `"]}} \
			-> 200 "elementInstanceKeys":["` + a.first.element + `","` + second.element + `"]
		POST /agent-instances/search {"filter":{"elementInstanceKeys":["1"]}} -> 200 "totalItems":0`)
	a.complete(second)
	a.runScript(`
		POST /agent-instances/search {"filter":{"status":"COMPLETED","completionDate":{"$exists":true}}} -> 200 "totalItems":1
		PATCH ` + a.path + ` ` + second.report() + ` -> 404
		POST /process-instances/` + a.instance + `/deletion {} -> 204
		POST ` + a.path + `/history/search {} -> 404`)
}

func TestAgentHistoryCommitsOnlyTheCompletingLease(t *testing.T) {
	a := startAgent(open(t, cluster.Options{}, APIOptions{}))
	key := a.must("PATCH", a.path, a.first.report(replyItem)).text("createdHistory", 0, "historyItemKey")
	a.runScript(`
		PATCH ` + a.path + ` ` + a.first.report(replyItem) + ` -> 200 "historyItemKey":"` + key + `","isDuplicate":true
		POST ` + a.path + `/history/search {} -> 200 "totalItems":0
		POST /jobs/` + a.first.key + `/failure {"retries":1,"jobLeaseToken":"` + a.first.lease + `"} -> 204`)
	retry := a.leaseAgentJob("answer")
	a.must("PATCH", a.path, retry.report(replyItem, historyItem("upgrade", "CONFIGURATION", `"model":"large","tools":[]`)))
	a.must("PATCH", a.path, a.first.report(replyItem, historyItem("late", "ASSISTANT", `"metrics":{"inputTokens":5}`),
		historyItem("switch", "CONFIGURATION", `"provider":"remote"`)))
	a.runScript(`GET ` + a.path + ` -> 200 "model":"small"`)
	a.complete(retry)
	a.expectHistory(
		"setup DISCARDED, reply DISCARDED, reply COMMITTED, upgrade COMMITTED, late DISCARDED, switch DISCARDED")
	a.runScript(`
		POST ` + a.path + `/history/search {} -> 200 "totalItems":2
		POST ` + a.path + `/history/search {"filter":{"role":"ASSISTANT"}} \
			-> 200 "durationMs":null,"inputTokens":10,"outputTokens":3
		POST ` + a.path + `/history/search {"filter":{"role":"ASSISTANT"}} \
			-> 200 "provider":null,"role":"ASSISTANT","systemPrompt":[],"toolCalls":[{"arguments":{"a":1},
		POST ` + a.path + `/history/search {"filter":{"role":"ASSISTANT"}} \
			-> 200 "limits":{"maxModelCalls":-1,"maxTokens":-1,"maxToolCalls":-1}
		GET ` + a.path + ` -> 200 "model":"large","provider":"local","systemPrompt":[{
		GET ` + a.path + ` -> 200 "tools":[]
		GET ` + a.path + ` -> 200 "inputTokens":15,"modelCalls":2,"outputTokens":3,"reasoningTokenCount":0,"toolCalls":2`)
}

func TestAgentHistoryIsDiscardedUnlessTheJobCompletes(t *testing.T) {
	s := open(t, cluster.Options{}, APIOptions{})
	canceled := startAgent(s)
	canceled.expectHistory("setup PENDING")
	s.must("POST", "/process-instances/"+canceled.instance+"/cancellation", `{}`)
	canceled.expectHistory("setup DISCARDED")

	failed := startAgent(s)
	s.must("POST", "/jobs/"+failed.first.key+"/error", `{"errorCode":"x","jobLeaseToken":"`+failed.first.lease+`"}`)
	failed.expectHistory("setup DISCARDED")
}

func TestAgentReportsAreRejectedWhileSuspended(t *testing.T) {
	a := startAgent(open(t, cluster.Options{}, APIOptions{}))
	a.runScript(`
		POST /process-instances/` + a.instance + `/suspension {} -> 204
		POST /agent-instances ` + a.leaseAgentJob("answer").report(setupItem) + ` -> 409 suspended
		PATCH ` + a.path + ` ` + a.first.report(replyItem) + ` -> 409 suspended`)
	a.expectHistory("setup PENDING")
}
