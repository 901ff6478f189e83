package rest

import (
	"context"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/gateway/contract"
	"github.com/tutti-io/tutti/internal/gateway/local"
)

// registerEventCommands sets the handlers for messages, signals and conditional events.
func (a *API) registerEventCommands(h *contract.Handlers) {
	h.PublishMessage = func(
		ctx context.Context, in *contract.PublishMessageInput,
	) (*contract.MessagePublicationResult, error) {
		b := &in.Body
		cmd := &engine.PublishMessage{
			Name:           b.Name,
			CorrelationKey: b.CorrelationKey,
			ID:             b.MessageID.Value(),
			TimeToLive:     clampMillis(max(b.TimeToLive, 0)),
			Variables:      cloneVariables(b.Variables),
			Tenant:         b.TenantID.Value(),
			BusinessID:     b.BusinessID.Value(),
		}
		v, err := execute[*engine.Published](ctx, a, cmd)
		if err != nil {
			return nil, err
		}
		return &contract.MessagePublicationResult{TenantID: v.Tenant, MessageKey: contract.MessageKey(v.Key)}, nil
	}
	h.CorrelateMessage = func(
		ctx context.Context, in *contract.CorrelateMessageInput,
	) (*contract.MessageCorrelationResult, error) {
		b := &in.Body
		cmd := &engine.CorrelateMessage{
			Name:           b.Name,
			CorrelationKey: b.CorrelationKey,
			Variables:      cloneVariables(b.Variables),
			Tenant:         b.TenantID.Value(),
			BusinessID:     b.BusinessID.Value(),
		}
		cmd.StartDefinition = local.ToolCallFrom(ctx).StartDefinition
		v, err := execute[*engine.Correlated](ctx, a, cmd)
		if err != nil {
			return nil, err
		}
		return &contract.MessageCorrelationResult{TenantID: v.Tenant, MessageKey: contract.MessageKey(v.Message),
			ProcessInstanceKey: contract.ProcessInstanceKey(v.ProcessInstance)}, nil
	}
	h.EvaluateConditionals = func(
		ctx context.Context, in *contract.EvaluateConditionalsInput,
	) (*contract.EvaluateConditionalResult, error) {
		v, err := execute[*engine.ConditionalsEvaluated](ctx, a, &engine.EvaluateConditionals{
			DefinitionKey: int64(in.Body.ProcessDefinitionKey.Value()),
			Tenant:        in.Body.TenantID.Value(),
			Variables:     cloneVariables(in.Body.Variables),
		})
		if err != nil {
			return nil, err
		}
		out := &contract.EvaluateConditionalResult{
			ConditionalEvaluationKey: contract.ConditionalEvaluationKey(v.Key),
			TenantID:                 v.Tenant,
			ProcessInstances:         make([]contract.ProcessInstanceReference, len(v.Started)),
		}
		for i, c := range v.Started {
			out.ProcessInstances[i] = contract.ProcessInstanceReference{
				ProcessDefinitionKey: contract.ProcessDefinitionKey(c.DefinitionKey),
				ProcessInstanceKey:   contract.ProcessInstanceKey(c.Key),
			}
		}
		return out, nil
	}
	h.BroadcastSignal = func(
		ctx context.Context, in *contract.BroadcastSignalInput,
	) (*contract.SignalBroadcastResult, error) {
		b := &in.Body
		cmd := &engine.BroadcastSignal{Name: b.SignalName, Variables: cloneVariables(b.Variables), Tenant: b.TenantID.Value()}
		v, err := execute[*engine.SignalBroadcast](ctx, a, cmd)
		if err != nil {
			return nil, err
		}
		return &contract.SignalBroadcastResult{TenantID: v.Tenant, SignalKey: contract.SignalKey(v.Key)}, nil
	}
}
