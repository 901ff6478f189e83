package grpc

import (
	"context"
	"net/http"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"github.com/tutti-io/tutti/client"
	"github.com/tutti-io/tutti/internal/gateway/contract"
	"github.com/tutti-io/tutti/internal/gateway/grpc/protocol"
)

// creationBody builds the REST body that creates a process instance. Versions 0 and -1 both mean the latest.
func creationBody(r *protocol.CreateProcessInstanceRequest) fields {
	body := fields{
		"variables":          rawJSON(r.GetVariables()),
		"tenantId":           nonZero(r.GetTenantId()),
		"operationReference": deref(r.OperationReference),
		"tags":               nonEmpty(r.Tags),
		"businessId":         deref(r.BusinessId),
	}
	body["processDefinitionKey"] = keyIfSet(r.ProcessDefinitionKey)
	body["processDefinitionId"], body["processDefinitionVersion"] = nonZero(r.BpmnProcessId), nonZero(r.Version)
	var starts, runtime []fields
	for _, i := range r.StartInstructions {
		starts = append(starts, fields{"elementId": i.ElementId})
	}
	for _, i := range r.RuntimeInstructions {
		runtime = append(runtime, fields{
			"type":           "TERMINATE_PROCESS_INSTANCE",
			"afterElementId": i.GetTerminate().GetAfterElementId(),
		})
	}
	body["startInstructions"], body["runtimeInstructions"] = nonEmpty(starts), nonEmpty(runtime)
	return body
}

func (g *Gateway) createInstance(ctx context.Context, body fields) (contract.CreateProcessInstanceResult, error) {
	var result contract.CreateProcessInstanceResult
	err := callTyped(ctx, g, "/process-instances", body, func(r *contract.CreateProcessInstanceResult) error {
		result = *r
		return nil
	})
	return result, err
}

// CreateProcessInstance starts a process instance.
func (g *Gateway) CreateProcessInstance(
	ctx context.Context, r *protocol.CreateProcessInstanceRequest,
) (*protocol.CreateProcessInstanceResponse, error) {
	result, err := g.createInstance(ctx, creationBody(r))
	return &protocol.CreateProcessInstanceResponse{
		ProcessDefinitionKey: int64(result.ProcessDefinitionKey),
		BpmnProcessId:        result.ProcessDefinitionID,
		Version:              result.ProcessDefinitionVersion,
		ProcessInstanceKey:   int64(result.ProcessInstanceKey),
		TenantId:             result.TenantID,
		Tags:                 result.Tags,
		BusinessId:           optional(result.BusinessID),
	}, err
}

// CreateProcessInstanceWithResult starts a process instance and waits until it completes.
func (g *Gateway) CreateProcessInstanceWithResult(
	ctx context.Context, r *protocol.CreateProcessInstanceWithResultRequest,
) (*protocol.CreateProcessInstanceWithResultResponse, error) {
	if r.Request == nil {
		return nil, status.Error(codes.InvalidArgument, "the field request is required")
	}
	body := creationBody(r.GetRequest())
	body["awaitCompletion"], body["fetchVariables"], body["requestTimeout"] = true, nonEmpty(r.FetchVariables),
		nonZero(r.RequestTimeout)
	result, err := g.createInstance(ctx, body)
	return &protocol.CreateProcessInstanceWithResultResponse{
		ProcessDefinitionKey: int64(result.ProcessDefinitionKey),
		BpmnProcessId:        result.ProcessDefinitionID,
		Version:              result.ProcessDefinitionVersion,
		ProcessInstanceKey:   int64(result.ProcessInstanceKey),
		Variables:            string(result.Variables),
		TenantId:             result.TenantID,
		Tags:                 result.Tags,
		BusinessId:           optional(result.BusinessID),
	}, err
}

// CancelProcessInstance cancels a process instance.
func (g *Gateway) CancelProcessInstance(
	ctx context.Context, r *protocol.CancelProcessInstanceRequest,
) (*protocol.CancelProcessInstanceResponse, error) {
	return &protocol.CancelProcessInstanceResponse{}, g.call(ctx, http.MethodPost,
		"/process-instances/"+formatKey(r.ProcessInstanceKey)+"/cancellation",
		fields{"operationReference": deref(r.OperationReference)}, nil)
}

// AssignProcessInstanceBusinessId sets the business id of a process instance that has none.
func (g *Gateway) AssignProcessInstanceBusinessId( //nolint:staticcheck // the protocol defines the name
	ctx context.Context, r *protocol.AssignProcessInstanceBusinessIdRequest,
) (*protocol.AssignProcessInstanceBusinessIdResponse, error) {
	return &protocol.AssignProcessInstanceBusinessIdResponse{}, g.call(ctx, http.MethodPost,
		"/process-instances/"+formatKey(r.ProcessInstanceKey)+"/business-id-assignment",
		fields{"businessId": r.BusinessId}, nil)
}

// SetVariables sets variables of an element instance. The response key is the element instance key.
func (g *Gateway) SetVariables(
	ctx context.Context, r *protocol.SetVariablesRequest,
) (*protocol.SetVariablesResponse, error) {
	variables := rawJSON(r.Variables)
	if variables == nil {
		variables = fields{}
	}
	return &protocol.SetVariablesResponse{Key: r.ElementInstanceKey}, g.call(ctx, http.MethodPut,
		"/element-instances/"+formatKey(r.ElementInstanceKey)+"/variables",
		fields{"variables": variables, "local": r.Local, "operationReference": deref(r.OperationReference)}, nil)
}

// ModifyProcessInstance activates and terminates elements of an active process instance.
func (g *Gateway) ModifyProcessInstance(
	ctx context.Context, r *protocol.ModifyProcessInstanceRequest,
) (*protocol.ModifyProcessInstanceResponse, error) {
	var activate, move, terminate []fields
	for _, i := range r.ActivateInstructions {
		activate = append(activate, fields{
			"elementId":                  i.ElementId,
			"ancestorElementInstanceKey": keyIfSet(i.AncestorElementInstanceKey),
			"variableInstructions":       variableInstructions(i.VariableInstructions),
		})
	}
	for _, i := range r.MoveInstructions {
		instruction, err := moveInstruction(i)
		if err != nil {
			return nil, err
		}
		move = append(move, instruction)
	}
	for _, i := range r.TerminateInstructions {
		terminate = append(terminate, fields{
			"elementInstanceKey": keyIfSet(i.ElementInstanceKey),
			"elementId":          nonZero(i.ElementId),
		})
	}
	return &protocol.ModifyProcessInstanceResponse{}, g.call(ctx, http.MethodPost,
		"/process-instances/"+formatKey(r.ProcessInstanceKey)+"/modification",
		fields{
			"activateInstructions":  nonEmpty(activate),
			"moveInstructions":      nonEmpty(move),
			"terminateInstructions": nonEmpty(terminate),
			"operationReference":    deref(r.OperationReference),
		}, nil)
}

func variableInstructions(list []*protocol.ModifyProcessInstanceRequest_VariableInstruction) any {
	var out []fields
	for _, i := range list {
		out = append(out, fields{"variables": rawJSON(i.Variables), "scopeId": nonZero(i.ScopeId)})
	}
	return nonEmpty(out)
}

func moveInstruction(i *protocol.ModifyProcessInstanceRequest_MoveInstruction) (fields, error) {
	source := fields{"sourceType": "byId", "sourceElementId": nonZero(i.SourceElementId)}
	if key := keyIfSet(i.SourceElementInstanceKey); key != nil {
		source["sourceType"], source["sourceElementInstanceKey"] = "byKey", key
	}
	out := fields{
		"targetElementId":          i.TargetElementId,
		"variableInstructions":     variableInstructions(i.VariableInstructions),
		"sourceElementInstruction": source,
	}
	var scopes []fields
	if key := keyIfSet(i.AncestorElementInstanceKey); key != nil {
		scopes = append(scopes, fields{"ancestorScopeType": "direct", "ancestorElementInstanceKey": key})
	}
	if i.InferAncestorScopeFromSourceHierarchy {
		scopes = append(scopes, fields{"ancestorScopeType": "inferred"})
	}
	if i.UseSourceParentKeyAsAncestorScopeKey {
		scopes = append(scopes, fields{"ancestorScopeType": "sourceParent"})
	}
	if len(scopes) > 1 {
		return nil, status.Error(codes.InvalidArgument, "a move instruction may set only one of ancestorElementInstanceKey, "+
			"inferAncestorScopeFromSourceHierarchy and useSourceParentKeyAsAncestorScopeKey")
	}
	if len(scopes) == 1 {
		out["ancestorScopeInstruction"] = scopes[0]
	}
	return out, nil
}

// MigrateProcessInstance moves a process instance to another process definition.
func (g *Gateway) MigrateProcessInstance(
	ctx context.Context, r *protocol.MigrateProcessInstanceRequest,
) (*protocol.MigrateProcessInstanceResponse, error) {
	mappings := []fields{}
	for _, i := range r.GetMigrationPlan().GetMappingInstructions() {
		mappings = append(mappings, fields{"sourceElementId": i.SourceElementId, "targetElementId": i.TargetElementId})
	}
	return &protocol.MigrateProcessInstanceResponse{}, g.call(ctx, http.MethodPost,
		"/process-instances/"+formatKey(r.ProcessInstanceKey)+"/migration",
		fields{
			"targetProcessDefinitionKey": formatKey(r.GetMigrationPlan().GetTargetProcessDefinitionKey()),
			"mappingInstructions":        mappings,
			"operationReference":         deref(r.OperationReference),
		}, nil)
}

// PublishMessage correlates a message to open subscriptions and buffers it for its time to live.
func (g *Gateway) PublishMessage(
	ctx context.Context, r *protocol.PublishMessageRequest,
) (*protocol.PublishMessageResponse, error) {
	var sent client.MessagePublicationResult
	err := g.call(ctx, http.MethodPost, "/messages/publication", fields{
		"name":           r.Name,
		"correlationKey": r.CorrelationKey,
		"timeToLive":     nonZero(r.TimeToLive),
		"messageId":      nonZero(r.MessageId),
		"businessId":     deref(r.BusinessId),
		"variables":      rawJSON(r.Variables),
		"tenantId":       nonZero(r.TenantId),
	}, &sent)
	return &protocol.PublishMessageResponse{Key: parseKey(sent.MessageKey), TenantId: sent.TenantID}, err
}

// BroadcastSignal sends a signal to all its subscriptions.
func (g *Gateway) BroadcastSignal(
	ctx context.Context, r *protocol.BroadcastSignalRequest,
) (*protocol.BroadcastSignalResponse, error) {
	var sent client.SignalBroadcastResult
	err := g.call(ctx, http.MethodPost, "/signals/broadcast", fields{
		"signalName": r.SignalName,
		"variables":  rawJSON(r.Variables),
		"tenantId":   nonZero(r.TenantId),
	}, &sent)
	return &protocol.BroadcastSignalResponse{Key: parseKey(sent.SignalKey), TenantId: sent.TenantID}, err
}

// EvaluateConditional starts the processes whose conditional start events match the given variables.
func (g *Gateway) EvaluateConditional(
	ctx context.Context, r *protocol.EvaluateConditionalRequest,
) (*protocol.EvaluateConditionalResponse, error) {
	var found client.EvaluateConditionalResult
	err := g.call(ctx, http.MethodPost, "/conditionals/evaluation", fields{
		"variables":            rawJSON(r.Variables),
		"tenantId":             nonZero(r.TenantId),
		"processDefinitionKey": keyIfSet(r.GetProcessDefinitionKey()),
	}, &found)
	out := &protocol.EvaluateConditionalResponse{
		ConditionalEvaluationKey: parseKey(found.ConditionalEvaluationKey),
		TenantId:                 found.TenantID,
	}
	for _, p := range found.ProcessInstances {
		out.ProcessInstances = append(out.ProcessInstances, &protocol.ProcessInstanceReference{
			ProcessDefinitionKey: parseKey(p.ProcessDefinitionKey),
			ProcessInstanceKey:   parseKey(p.ProcessInstanceKey),
		})
	}
	return out, err
}
