package rest

import (
	"context"
	"strconv"
	"time"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/batchop"
	"github.com/tutti-io/tutti/internal/engine/migration"
	"github.com/tutti-io/tutti/internal/gateway/contract"
)

// registerInstanceCommands sets the command handlers for process instances, element instances and incidents.
func (a *API) registerInstanceCommands(h *contract.Handlers) {
	h.AssignProcessInstanceBusinessID = func(
		ctx context.Context, in *contract.AssignProcessInstanceBusinessIDInput,
	) error {
		cmd := &engine.AssignBusinessID{Key: int64(in.ProcessInstanceKey), BusinessID: in.Body.BusinessID}
		_, err := execute[any](ctx, a, cmd)
		return err
	}
	h.CreateProcessInstance = a.createProcessInstance
	h.CancelProcessInstance = func(ctx context.Context, in *contract.CancelProcessInstanceInput) error {
		_, err := execute[any](ctx, a, &engine.CancelInstance{Key: int64(in.ProcessInstanceKey)})
		return err
	}
	h.CreateElementInstanceVariables = func(ctx context.Context, in *contract.CreateElementInstanceVariablesInput) error {
		key := int64(in.ElementInstanceKey)
		doc := cloneVariables(in.Body.Variables)
		_, err := execute[any](ctx, a, &engine.SetVariables{Scope: key, Variables: doc, Local: in.Body.Local})
		return err
	}
	h.ActivateAdHocSubProcessActivities = func(
		ctx context.Context, in *contract.ActivateAdHocSubProcessActivitiesInput,
	) error {
		key := int64(in.AdHocSubProcessInstanceKey)
		cmd := &engine.ActivateActivities{AdHoc: key, CancelRemaining: in.Body.CancelRemainingInstances}
		for _, e := range in.Body.Elements {
			cmd.Activities = append(cmd.Activities, engine.Activity{
				ElementID: e.ElementID,
				Variables: cloneVariables(e.Variables),
			})
		}
		_, err := execute[any](ctx, a, cmd)
		return err
	}
	h.ModifyProcessInstance = a.modifyProcessInstance
	h.MigrateProcessInstance = func(ctx context.Context, in *contract.MigrateProcessInstanceInput) error {
		key := int64(in.ProcessInstanceKey)
		cmd := &migration.MigrateInstance{Key: key, Target: int64(in.Body.TargetProcessDefinitionKey)}
		for _, m := range in.Body.MappingInstructions {
			cmd.Mapping = append(cmd.Mapping, migration.Mapping{From: m.SourceElementID, To: m.TargetElementID})
		}
		_, err := execute[any](ctx, a, cmd)
		return err
	}
	h.ResolveIncident = func(ctx context.Context, in *contract.ResolveIncidentInput) error {
		_, err := execute[any](ctx, a, &engine.ResolveIncident{Key: int64(in.IncidentKey)})
		return err
	}
	h.ResolveProcessInstanceIncidents = func(
		ctx context.Context, in *contract.ResolveProcessInstanceIncidentsInput,
	) (*contract.BatchOperationCreatedResult, error) {
		cmd := &batchop.ResolveInstanceIncidents{ProcessInstance: int64(in.ProcessInstanceKey)}
		for {
			done, err := execute[*batchop.IncidentsResolved](ctx, a, cmd)
			if err != nil {
				return nil, err
			}
			if cmd.Previous = done; done.Last == 0 {
				return &contract.BatchOperationCreatedResult{BatchOperationKey: strconv.FormatInt(done.Operation.Key, 10),
					BatchOperationType: contract.BatchOperationTypeResolveIncident}, nil
			}
		}
	}
}

func (a *API) createProcessInstance(
	ctx context.Context, in *contract.CreateProcessInstanceInput,
) (*contract.CreateProcessInstanceResult, error) {
	body := &in.Body
	cmd := &engine.CreateInstance{
		DefinitionKey: int64(body.ProcessDefinitionKey.Value()),
		ProcessID:     body.ProcessDefinitionID.Value(),
		VersionTag:    body.ProcessDefinitionVersionTag.Value(),
		Version:       body.ProcessDefinitionVersion,
		Variables:     cloneVariables(body.Variables),
		Tenant:        body.TenantID.Value(),
		Await:         body.AwaitCompletion,
		Fetch:         body.FetchVariables,
		Tags:          body.Tags,
		BusinessID:    body.BusinessID.Value(),
	}
	for _, s := range body.StartInstructions {
		cmd.Start = append(cmd.Start, s.ElementID)
	}
	for _, r := range body.RuntimeInstructions {
		cmd.TerminateAfter = append(cmd.TerminateAfter, r.AfterElementID.Value())
	}
	limit := a.options.RequestTimeout
	if body.AwaitCompletion && body.RequestTimeout > 0 {
		limit = time.Duration(capRequestTimeout(body.RequestTimeout)) * time.Millisecond
	}
	created, err := executeWithTimeout[*engine.Created](ctx, a, limit, cmd)
	if err == nil && body.AwaitCompletion {
		err = deliveryChecks{a}.checkResultRecipient(ctx, created)
	}
	if err != nil {
		return nil, err
	}
	return &contract.CreateProcessInstanceResult{
		ProcessDefinitionID:      created.ProcessID,
		ProcessDefinitionVersion: created.Version,
		TenantID:                 created.Tenant,
		Variables:                orEmptyObject(created.Variables),
		ProcessDefinitionKey:     contract.ProcessDefinitionKey(created.DefinitionKey),
		ProcessInstanceKey:       contract.ProcessInstanceKey(created.Key),
		Tags:                     created.Tags,
		BusinessID:               contract.NonZero(created.BusinessID),
	}, nil
}
