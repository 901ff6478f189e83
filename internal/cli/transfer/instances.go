package transfer

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/client"
)

// importTag returns the tag that identifies copies of an instance. It includes the start time, because keys are unique
// only within a cluster.
func importTag(instance client.ProcessInstanceResult) string {
	return fmt.Sprintf("imported:%s:%d", instance.ProcessInstanceKey, instance.StartDate.UnixMilli())
}

// existsInTarget reports whether the target has the instance itself, which means that the target is the source cluster
// or a restored copy of it.
func (t *Transfer) existsInTarget(ctx context.Context, i client.ProcessInstanceResult) (bool, error) {
	target, err := t.To.GetProcessInstance(ctx, i.ProcessInstanceKey)
	if errors.Is(err, client.ErrNotFound) {
		return false, nil
	}
	return err == nil && target.StartDate.Equal(i.StartDate) && target.ProcessDefinitionKey == i.ProcessDefinitionKey, err
}

// VersionsInUse returns the source's process definitions that have active root instances.
func (t *Transfer) VersionsInUse(ctx context.Context) (map[client.ProcessDefinitionKey]bool, error) {
	needed := map[client.ProcessDefinitionKey]bool{}
	for i, err := range t.activeRootInstances(ctx) {
		if err != nil {
			return nil, err
		}
		needed[i.ProcessDefinitionKey] = true
	}
	return needed, nil
}

// activeRootInstances iterates over the source's active and suspended instances that have no parent.
func (t *Transfer) activeRootInstances(ctx context.Context) func(func(client.ProcessInstanceResult, error) bool) {
	return func(yield func(client.ProcessInstanceResult, error) bool) {
		for i, err := range t.From.AllProcessInstances(ctx, client.ProcessInstanceSearchQuery{
			Filter: client.ProcessInstanceFilter{EndDate: client.Missing[time.Time]()},
		}) {
			if _, called := i.ParentProcessInstanceKey.Get(); err == nil && called {
				continue
			}
			if !yield(i, err) {
				return
			}
		}
	}
}

// CopyInstances copies the active process instances. Call CopyModels first.
func (t *Transfer) CopyInstances(ctx context.Context) error {
	versions := map[client.ProcessDefinitionKey]*targetVersion{}
	for i, err := range t.activeRootInstances(ctx) {
		if err != nil {
			return err
		}
		item := Item{Kind: "instance", ID: i.ProcessDefinitionID, Key: string(i.ProcessInstanceKey)}
		v := versions[i.ProcessDefinitionKey]
		if v == nil {
			if v, err = t.findTargetVersion(ctx, i); err != nil {
				return err
			}
			versions[i.ProcessDefinitionKey] = v
		}
		item.TargetKey, err = t.copyInstance(ctx, i, v)
		var failure *client.APIError
		var left skipError
		switch {
		case errors.As(err, &left), errors.As(err, &failure):
			item.SkipReason = errorDetail(err)
		case err != nil:
			return err
		}
		t.OnItem(item)
	}
	return nil
}

// skipError is the reason why an instance cannot be copied.
type skipError string

func (s skipError) Error() string { return string(s) }

// targetVersion is the target's process definition with the same XML as a source definition.
type targetVersion struct {
	key   client.ProcessDefinitionKey // empty if the target has no match
	model *bpmn.Process
}

func (t *Transfer) findTargetVersion(
	ctx context.Context, instance client.ProcessInstanceResult,
) (*targetVersion, error) {
	source, err := t.From.GetProcessDefinitionXML(ctx, instance.ProcessDefinitionKey)
	if err != nil {
		return nil, err
	}
	query := client.ProcessDefinitionSearchQuery{
		Filter: client.ProcessDefinitionFilter{
			ProcessDefinitionID: client.Eq(instance.ProcessDefinitionID),
			TenantID:            instance.TenantID,
		},
	}
	for p, err := range t.To.AllProcessDefinitions(ctx, query) {
		if err != nil {
			return nil, err
		}
		target, err := t.To.GetProcessDefinitionXML(ctx, p.ProcessDefinitionKey)
		if err != nil {
			return nil, err
		}
		if string(target.Or(nil)) != string(source.Or(nil)) {
			continue
		}
		model, err := bpmn.Parse(p.ResourceName, target.Or(nil), bpmn.Options{SkipValidation: true})
		if err != nil {
			return nil, err
		}
		for _, process := range model.Processes {
			if process.ID == p.ProcessDefinitionID {
				return &targetVersion{p.ProcessDefinitionKey, process}, nil
			}
		}
	}
	return &targetVersion{}, nil
}

// copyInstance starts a copy of i at its active elements and returns the new key.
func (t *Transfer) copyInstance(ctx context.Context, i client.ProcessInstanceResult, v *targetVersion) (string, error) {
	if i.State == client.ProcessInstanceSuspended {
		return "", skipError("it is suspended, and a copy would run: resume it and import again")
	}
	if v.key == "" {
		return "", skipError("its version of the process could not be deployed")
	}
	if same, err := t.existsInTarget(ctx, i); same || err != nil {
		return "", cmp.Or(err,
			error(skipError("the target already has this instance: it is the same cluster or a restored copy")))
	}
	tag := importTag(i)
	before, err := t.To.SearchProcessInstances(ctx, client.ProcessInstanceSearchQuery{
		Filter: client.ProcessInstanceFilter{Tags: []string{tag}},
		Page:   client.Limit(1),
	})
	if err != nil {
		return "", err
	}
	if len(before.Items) > 0 {
		return "", skipError("already imported as " + string(before.Items[0].ProcessInstanceKey))
	}
	elements, err := t.startElements(ctx, i, v)
	if err != nil {
		return "", err
	}
	variables, err := t.From.Variables(ctx, i.ProcessInstanceKey)
	if err != nil {
		return "", err
	}
	creation := client.ProcessInstanceCreationInstructionByKey{
		ProcessDefinitionKey: v.key,
		Variables:            variables,
		Tags:                 append(slices.Clone(i.Tags), tag),
		BusinessID:           i.BusinessID.Or(""),
	}
	if i.TenantID != "<default>" {
		creation.TenantID = i.TenantID
	}
	for _, id := range elements {
		creation.StartInstructions = append(creation.StartInstructions,
			client.ProcessInstanceCreationStartInstruction{ElementID: id})
	}
	started, err := t.To.CreateProcessInstance(ctx, creation)
	if err != nil {
		return "", err
	}
	return string(started.ProcessInstanceKey), t.copyAssignees(ctx, i.ProcessInstanceKey, started.ProcessInstanceKey)
}

// startElements returns the IDs of the instance's active elements, or a skipError if a copy cannot start there.
func (t *Transfer) startElements(
	ctx context.Context, i client.ProcessInstanceResult, v *targetVersion,
) (ids []string, err error) {
	scopes := map[string]string{}
	query := client.ElementInstanceSearchQuery{
		Filter: client.ElementInstanceFilter{
			ProcessInstanceKey: i.ProcessInstanceKey,
			State:              client.Eq(client.ElementInstanceActive),
		},
	}
	for e, err := range t.From.AllElementInstances(ctx, query) {
		if err != nil {
			return nil, err
		}
		switch e.Type {
		case client.ElementInstanceTypeProcess:
		case client.ElementInstanceTypeSubProcess:
			scopes[string(e.ElementInstanceKey)] = e.ElementID
		case client.ElementInstanceTypeMultiInstanceBody, client.ElementInstanceTypeAdHocSubProcess,
			client.ElementInstanceTypeEventSubProcess, client.ElementInstanceTypeCallActivity:
			return nil, skipError(fmt.Sprintf("cannot start an instance inside %s (%s)",
				e.ElementID, strings.ToLower(strings.ReplaceAll(string(e.Type), "_", " "))))
		default:
			ids = append(ids, e.ElementID)
		}
	}
	if len(ids) == 0 {
		return nil, skipError("the instance has no active element: retry shortly")
	}
	for variable, err := range t.From.AllVariables(ctx, client.VariableSearchQuery{
		Filter: client.VariableFilter{ProcessInstanceKey: client.Eq(i.ProcessInstanceKey)},
	}) {
		if err != nil {
			return nil, err
		}
		if scope := scopes[string(variable.ScopeKey)]; scope != "" {
			return nil, skipError(fmt.Sprintf("%s has local variables, such as %s, that would be lost", scope, variable.Name))
		}
	}
	return ids, t.checkNoPendingJoin(ctx, i, v)
}

// checkNoPendingJoin returns a skipError if a branch waits at a joining gateway. The API cannot recreate that token, so
// the copy would deadlock.
func (t *Transfer) checkNoPendingJoin(ctx context.Context, i client.ProcessInstanceResult, v *targetVersion) error {
	taken, err := t.From.GetProcessInstanceSequenceFlows(ctx, i.ProcessInstanceKey)
	if err != nil {
		return err
	}
	wasTaken := map[string]bool{}
	for _, f := range taken.Items {
		wasTaken[f.ElementID] = true
	}
	for _, e := range v.model.Elements {
		if e.Type != bpmn.ParallelGateway && e.Type != bpmn.InclusiveGateway || len(e.Incoming) < 2 {
			continue
		}
		arrived := slices.ContainsFunc(e.Incoming, func(f *bpmn.Flow) bool { return wasTaken[f.ID] })
		left := slices.ContainsFunc(e.Outgoing, func(f *bpmn.Flow) bool { return wasTaken[f.ID] })
		if arrived && !left {
			return skipError(fmt.Sprintf("a branch is waiting at joining gateway %s", e.ID))
		}
	}
	return nil
}

// copyAssignees assigns the target instance's user tasks like those of the source instance.
func (t *Transfer) copyAssignees(ctx context.Context, source, target client.ProcessInstanceKey) error {
	assignees := map[string]string{}
	for task, err := range t.From.OpenTasks(ctx, client.UserTaskFilter{ProcessInstanceKey: client.Eq(source)}) {
		if err != nil {
			return err
		}
		assignees[task.ElementID] = task.Assignee.Or("")
	}
	if len(assignees) == 0 {
		return nil
	}
	for task, err := range t.To.OpenTasks(ctx, client.UserTaskFilter{ProcessInstanceKey: client.Eq(target)}) {
		if err != nil {
			return err
		}
		if assignee := assignees[task.ElementID]; assignee != "" && assignee != task.Assignee.Or("") {
			if err := t.To.Assign(ctx, task.UserTaskKey, assignee); err != nil {
				return err
			}
		}
	}
	return nil
}
