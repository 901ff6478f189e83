package rest

import (
	"context"
	"fmt"
	"strings"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/gateway/contract"
)

// Bounds of one history item. They keep the totals of an agent instance from overflowing.
const (
	maxItemTokens    = 1_000_000_000_000
	maxItemToolCalls = 10_000
)

// agentHandlers implements the commands with which workers report on AI agents.
type agentHandlers struct{ api *API }

func (ah agentHandlers) register(h *contract.Handlers) {
	h.CreateAgentInstance = ah.create
	h.UpdateAgentInstance = ah.update
}

func (ah agentHandlers) create(
	ctx context.Context, in *contract.CreateAgentInstanceInput,
) (*contract.AgentInstanceCreationResult, error) {
	report, err := newAgentReport(in.Body.ElementInstanceKey, in.Body.JobKey, in.Body.JobLeaseToken, in.Body.History)
	if err != nil {
		return nil, err
	}
	out, err := execute[*engine.AgentReported](ctx, ah.api, &engine.CreateAgent{AgentReport: report})
	if err != nil {
		return nil, err
	}
	return &contract.AgentInstanceCreationResult{
		AgentInstanceKey: contract.AgentInstanceKey(out.Key), CreatedHistory: toCreatedHistory(out),
	}, nil
}

func (ah agentHandlers) update(
	ctx context.Context, in *contract.UpdateAgentInstanceInput,
) (*contract.AgentInstanceUpdateResult, error) {
	report, err := newAgentReport(in.Body.ElementInstanceKey, in.Body.JobKey, in.Body.JobLeaseToken, in.Body.History)
	if err != nil {
		return nil, err
	}
	out, err := execute[*engine.AgentReported](ctx, ah.api, &engine.UpdateAgent{
		AgentReport: report, Key: int64(in.AgentInstanceKey), Status: string(in.Body.Status.Value()),
	})
	if err != nil {
		return nil, err
	}
	return &contract.AgentInstanceUpdateResult{CreatedHistory: toCreatedHistory(out)}, nil
}

func newAgentReport(
	element contract.ElementInstanceKey, job contract.JobKey, lease string, history []contract.AgentInstanceHistoryItem,
) (engine.AgentReport, error) {
	report := engine.AgentReport{ElementInstance: int64(element), Job: int64(job), LeaseToken: lease}
	for i := range history {
		item := &history[i]
		if err := checkHistoryItem(fmt.Sprintf("history[%d]", i), item); err != nil {
			return report, err
		}
		report.History = append(report.History, record.AgentHistoryItem{
			ID:            item.HistoryItemID,
			LoopIteration: item.LoopIteration,
			Role:          string(item.Role),
			ProducedAt:    item.ProducedAt.UnixMilli(),
			Body:          newAgentMessage(item),
		})
	}
	return report, nil
}

func checkHistoryItem(path string, item *contract.AgentInstanceHistoryItem) error {
	if strings.TrimSpace(item.HistoryItemID) == "" {
		return contract.NewViolation(path+".historyItemId", "must not be blank")
	}
	if item.SystemPrompt != nil && len(item.SystemPrompt) == 0 {
		return contract.NewViolation(path+".systemPrompt", "must not be empty: omit it to keep the system prompt")
	}
	if item.Role != contract.AgentInstanceHistoryRoleConfiguration && (item.Model.Value() != "" ||
		item.Provider.Value() != "" || item.SystemPrompt != nil || len(item.Tools) > 0 || item.Limits != nil) {
		return contract.NewViolation(path+".role",
			"must be CONFIGURATION in an item with model, provider, systemPrompt, tools or limits, found %s", item.Role)
	}
	if len(item.ToolCalls) > maxItemToolCalls {
		return contract.NewViolation(path+".toolCalls", "must have at most %d items, found %d",
			maxItemToolCalls, len(item.ToolCalls))
	}
	m := item.Metrics
	if m == nil {
		return nil
	}
	for _, count := range []contract.Opt[int64]{
		m.InputTokens, m.OutputTokens, m.ReasoningTokenCount, m.CacheCreationTokenCount, m.CacheReadTokenCount,
	} {
		if n := count.Value(); n < 0 || n > maxItemTokens {
			return contract.NewViolation(path+".metrics", "must have token counts from 0 to %d, found %d",
				int64(maxItemTokens), n)
		}
	}
	return nil
}

func newAgentMessage(item *contract.AgentInstanceHistoryItem) record.AgentMessage {
	body := record.AgentMessage{
		Content:   contract.EncodeEach(item.Content),
		ToolCalls: contract.EncodeEach(item.ToolCalls),
		Configuration: record.AgentConfiguration{
			Model:           item.Model.Value(),
			Provider:        item.Provider.Value(),
			HasSystemPrompt: item.SystemPrompt != nil,
			SystemPrompt:    contract.EncodeEach(item.SystemPrompt),
			HasTools:        item.Tools != nil,
			Tools:           contract.EncodeEach(item.Tools),
		},
	}
	if l, c := item.Limits, &body.Configuration; l != nil {
		c.HasLimits, c.MaxModelCalls, c.MaxToolCalls, c.MaxTokens = true, l.MaxModelCalls, l.MaxToolCalls, l.MaxTokens
	}
	if m := (*contract.AgentInstanceHistoryItemMetrics)(item.Metrics); m != nil {
		body.Metrics = string(m.AppendJSON(nil))
		body.Usage = record.AgentUsage{
			InputTokens:         m.InputTokens.Value(),
			OutputTokens:        m.OutputTokens.Value(),
			ReasoningTokens:     m.ReasoningTokenCount.Value(),
			CacheCreationTokens: m.CacheCreationTokenCount.Value(),
			CacheReadTokens:     m.CacheReadTokenCount.Value(),
		}
	}
	if item.Role == contract.AgentInstanceHistoryRoleAssistant {
		body.Usage.ModelCalls, body.Usage.ToolCalls = 1, int32(len(item.ToolCalls))
	}
	return body
}

func toCreatedHistory(out *engine.AgentReported) []contract.AgentInstanceCreatedHistoryItem {
	items := make([]contract.AgentInstanceCreatedHistoryItem, len(out.Items))
	for i, item := range out.Items {
		items[i] = contract.AgentInstanceCreatedHistoryItem{
			HistoryItemID: item.ID, HistoryItemKey: contract.AgentHistoryItemKey(item.Key), IsDuplicate: item.IsDuplicate,
		}
	}
	return items
}
