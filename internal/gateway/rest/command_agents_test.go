package rest

import (
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/cluster"
)

func TestAgentUpdateKeepsOmittedAndNullFields(t *testing.T) {
	a := startAgent(open(t, cluster.Options{}, APIOptions{}))
	update := func(items ...string) string { return "PATCH " + a.path + " " + a.first.report(items...) }
	const prompt = `"systemPrompt":[{"contentType":"TEXT","text":"new"}]`
	commandScript{a.testServer, nil}.run(strings.Join([]string{
		update(historyItem("c", "CONFIGURATION", `"systemPrompt":[]`)) + " -> 400 history[0].systemPrompt",
		update(historyItem(" ", "USER")) + " -> 400 history[0].historyItemId",
		update(historyItem("u", "USER", prompt)) + " -> 400 must be CONFIGURATION",
		update(historyItem("u", "ASSISTANT", `"model":"large"`)) + " -> 400 must be CONFIGURATION",
		strings.Replace(update(), `"history":[]`, `"status":"THINKING"`, 1) + ` -> 200 {"createdHistory":[]}`,
		strings.Replace(update(), `"history":[]`, `"status":null,"history":null`, 1) + " -> 200",
		update(historyItem("limit", "CONFIGURATION", `"limits":{"maxModelCalls":1,"maxToolCalls":2,"maxTokens":3}`),
			historyItem("nulls", "CONFIGURATION", `"systemPrompt":null,"tools":null,"model":null,"limits":null`),
			historyItem("result", "TOOL_RESULT", `"toolCalls":[{"toolCallId":"1","toolName":"find","elementId":null,"arguments":null}]`),
		) + ` -> 200 {"createdHistory":[{"historyItemId":"limit","isDuplicate":false},{"historyItemId":"nulls"},{"historyItemId":"result"}]}`,
		"POST /jobs/" + a.first.key + `/completion {"jobLeaseToken":"` + a.first.lease + `"} -> 204`,
		"GET " + a.path + ` -> 200 {"status":"THINKING","definition":{"model":"small","systemPrompt":[{"object":[1]}]},` +
			`"tools":[{"name":"find"}],"limits":{"maxModelCalls":1,"maxToolCalls":2,"maxTokens":3},` +
			`"processInstanceKey":"` + a.instance + `","elementId":"answer","tenantId":"<default>"}`,
		"POST " + a.path + `/history/search {"filter":{"role":"TOOL_RESULT"}} -> 200 {"items":[{"loopIteration":1,` +
			`"producedAt":"2026-01-02T03:04:05.000Z","content":[{"text":"result"}],"toolCalls":[{"toolCallId":"1"}]}]}`,
	}, "\n"))
}

func TestAgentCreationAcceptsDurationsAndDocuments(t *testing.T) {
	s := open(t, cluster.Options{}, APIOptions{})
	s.deploy("chat.bpmn")
	s.start("chat", `{}`)
	j := s.leaseAgentJob("answer")
	question := strings.Replace(historyItem("q", "USER", `"metrics":{"durationMs":5,"inputTokens":0}`),
		`"contentType":"TEXT","text":"q"`, `"contentType":"DOCUMENT","documentReference":{"camunda.document.type":"camunda",`+
			`"storeId":"s","documentId":"d","contentHash":null,"metadata":{"contentType":"text/plain","fileName":"f","size":1,`+
			`"expiresAt":null,"processDefinitionId":null,"processInstanceKey":null,"customProperties":{}}}`, 1)
	commandScript{s, map[string]string{}}.run(`
		POST /agent-instances ` + j.report() + ` -> 400 history
		POST /agent-instances ` + j.report(setupItem, question) + ` -> 200 \
			{"agentInstanceKey":"@agent","createdHistory":[{"historyItemId":"setup"},{"historyItemId":"q","historyItemKey":"@q"}]}
		POST /agent-instances/<agent>/history/search {"filter":{"role":"USER","commitStatus":"PENDING"}} -> 200 \
			{"items":[{"historyItemKey":"<q>","metrics":{"durationMs":5},"content":[{"documentReference":{"documentId":"d"}}]}]}`)
}

func TestAuditLogNamesTheActingAgent(t *testing.T) {
	a := startAgent(open(t, cluster.Options{}, APIOptions{}))
	a.deploy("agent.bpmn", "picking.bpmn")
	commandScript{a.testServer, map[string]string{}}.run(`
		search audit-logs {"agentElementId":"answer"} -> [{"agentElementId":"answer","jobKey":"` + a.first.key + `"}]
		start agent {} -> i
		activate decide -> j
		POST /jobs/<j>/completion {"businessId":"A"} -> 204
		search audit-logs {"processInstanceKey":"<i>"} -> [{"agentElementId":"tools"}]
		start picking {} -> i
		activate take -> j
		POST /jobs/<j>/completion {"businessId":"B"} -> 204
		search audit-logs {"processInstanceKey":"<i>"} -> [{"agentElementId":null}]`)
}
