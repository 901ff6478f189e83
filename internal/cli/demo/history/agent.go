package history

import (
	"context"
	"fmt"
	"time"

	"github.com/tutti-io/tutti/client"
)

const agentReply = "Your order left our warehouse yesterday and should arrive tomorrow."

// reportConversation reports an agent instance that answers the ticket's question with one tool call.
func (i *instance) reportConversation(ctx context.Context, job client.ActivatedJobResult) error {
	const turnDuration = 300 * time.Millisecond
	text := func(content any) []client.AgentInstanceMessageContent {
		return []client.AgentInstanceMessageContent{client.AgentInstanceTextContent{Text: fmt.Sprint(content)}}
	}
	usage := func() *client.AgentInstanceHistoryItemMetricsRequest {
		return &client.AgentInstanceHistoryItemMetricsRequest{InputTokens: client.NotNull(300 + i.random.Int64N(400)),
			OutputTokens: client.NotNull(20 + i.random.Int64N(60)), DurationMs: client.NotNull(turnDuration.Milliseconds())}
	}
	prompt := text("Answer questions about orders. Look up the facts first, and be brief.")
	calls := []client.AgentInstanceToolCall{{ToolCallID: "call-1", ToolName: "find_order",
		Arguments: client.Vars(object{"customer": i.variables["requester"]})}}
	items := []client.AgentInstanceHistoryItem{
		{LoopIteration: 1, Role: client.AgentInstanceHistoryRoleConfiguration, Content: prompt, SystemPrompt: prompt,
			Model: "support-small", Provider: "example",
			Tools: []client.AgentTool{{Name: "find_order", Description: client.NotNull("Finds a customer's last order.")}}},
		{LoopIteration: 1, Role: client.AgentInstanceHistoryRoleUser, Content: text(i.variables["question"])},
		{LoopIteration: 1, Role: client.AgentInstanceHistoryRoleAssistant, Content: text("I will look up the order."),
			ToolCalls: calls, Metrics: usage()},
		{LoopIteration: 1, Role: client.AgentInstanceHistoryRoleToolResult, ToolCalls: calls,
			Content: text("Shipped yesterday; delivery takes two days.")},
		{LoopIteration: 2, Role: client.AgentInstanceHistoryRoleAssistant, Content: text(agentReply), Metrics: usage()},
	}
	for n := range items {
		items[n].HistoryItemID = fmt.Sprint("item-", n+1)
		items[n].ProducedAt = i.now.Add(time.Duration(n+1-len(items)) * turnDuration)
	}
	lease := job.JobLeaseToken.Or("")
	agent, err := i.Cluster.CreateAgentInstance(ctx, client.AgentInstanceCreationRequest{
		ElementInstanceKey: job.ElementInstanceKey, JobKey: job.JobKey, JobLeaseToken: lease, History: items[:2]})
	if err != nil {
		return err
	}
	_, err = i.Cluster.UpdateAgentInstance(ctx, agent.AgentInstanceKey, client.AgentInstanceUpdateRequest{
		ElementInstanceKey: job.ElementInstanceKey, JobKey: job.JobKey, JobLeaseToken: lease, History: items[2:],
		Status: client.Some[client.AgentInstanceUpdateStatus]("IDLE")})
	return err
}
