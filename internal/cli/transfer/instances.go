package transfer

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/client"
)

// made is the tag of an instance that was made of another. Keys begin anew in each cluster, so it has the time at which that one began as well.
func made(of client.ProcessInstanceResult) string {
	return fmt.Sprintf("imported:%s:%d", of.ProcessInstanceKey, of.StartDate.UnixMilli())
}

// same tells whether an instance of the other cluster is here under its own key: both addresses lead to one cluster then, or one is a copy of the other.
func (t *Transfer) same(ctx context.Context, i client.ProcessInstanceResult) (bool, error) {
	here, err := t.To.GetProcessInstance(ctx, i.ProcessInstanceKey)
	if errors.Is(err, client.ErrNotFound) {
		return false, nil
	}
	return err == nil && here.StartDate.Equal(i.StartDate) && here.ProcessDefinitionKey == i.ProcessDefinitionKey, err
}

// Needed are the versions that instances run in.
func (t *Transfer) Needed(ctx context.Context) (map[client.ProcessDefinitionKey]bool, error) {
	needed := map[client.ProcessDefinitionKey]bool{}
	for i, err := range t.running(ctx) {
		if err != nil {
			return nil, err
		}
		needed[i.ProcessDefinitionKey] = true
	}
	return needed, nil
}

// running are the instances that nobody called: what they called begins anew with them.
func (t *Transfer) running(ctx context.Context) func(func(client.ProcessInstanceResult, error) bool) {
	return func(yield func(client.ProcessInstanceResult, error) bool) {
		for i, err := range t.From.AllProcessInstances(ctx, client.ProcessInstanceSearchQuery{Filter: client.ProcessInstanceFilter{State: client.Eq(client.ProcessInstanceActive)}}) {
			if _, called := i.ParentProcessInstanceKey.Get(); err == nil && called {
				continue
			}
			if !yield(i, err) {
				return
			}
		}
	}
}

// Instances copies the process instances that run. Their models must be there.
func (t *Transfer) Instances(ctx context.Context) error {
	versions := map[client.ProcessDefinitionKey]*version{}
	for i, err := range t.running(ctx) {
		if err != nil {
			return err
		}
		item := Item{Kind: "instance", ID: i.ProcessDefinitionID, Key: string(i.ProcessInstanceKey)}
		v := versions[i.ProcessDefinitionKey]
		if v == nil {
			if v, err = t.version(ctx, i); err != nil {
				return err
			}
			versions[i.ProcessDefinitionKey] = v
		}
		item.Here, err = t.instance(ctx, i, v)
		var failure *client.APIError
		var left stays
		switch {
		case errors.As(err, &left), errors.As(err, &failure):
			item.Left = reason(err)
		case err != nil:
			return err
		}
		t.Told(item)
	}
	return nil
}

// stays is why an instance cannot be taken over.
type stays string

func (s stays) Error() string { return string(s) }

// version is a process here that is the one there.
type version struct {
	key   client.ProcessDefinitionKey // here; empty: there is none
	model *bpmn.Process
}

func (t *Transfer) version(ctx context.Context, of client.ProcessInstanceResult) (*version, error) {
	there, err := t.From.GetProcessDefinitionXML(ctx, of.ProcessDefinitionKey)
	if err != nil {
		return nil, err
	}
	query := client.ProcessDefinitionSearchQuery{Filter: client.ProcessDefinitionFilter{ProcessDefinitionID: client.Eq(of.ProcessDefinitionID), TenantID: of.TenantID}}
	for p, err := range t.To.AllProcessDefinitions(ctx, query) {
		if err != nil {
			return nil, err
		}
		here, err := t.To.GetProcessDefinitionXML(ctx, p.ProcessDefinitionKey)
		if err != nil {
			return nil, err
		}
		if string(here.Or(nil)) != string(there.Or(nil)) {
			continue
		}
		model, err := bpmn.Parse(p.ResourceName, here.Or(nil), bpmn.Options{SkipValidation: true})
		if err != nil {
			return nil, err
		}
		for _, process := range model.Processes {
			if process.ID == p.ProcessDefinitionID {
				return &version{p.ProcessDefinitionKey, process}, nil
			}
		}
	}
	return &version{}, nil
}

// instance begins an instance anew where it stands, and gives its key.
func (t *Transfer) instance(ctx context.Context, i client.ProcessInstanceResult, v *version) (string, error) {
	if v.key == "" {
		return "", stays("its version of the process could not be deployed")
	}
	if same, err := t.same(ctx, i); same || err != nil {
		return "", cmp.Or(err, error(stays("it runs here already, under the same key: this is the same cluster, or a copy of it")))
	}
	tag := made(i)
	before, err := t.To.SearchProcessInstances(ctx, client.ProcessInstanceSearchQuery{Filter: client.ProcessInstanceFilter{Tags: []string{tag}}, Page: client.Limit(1)})
	if err != nil {
		return "", err
	}
	if len(before.Items) > 0 {
		return "", stays("it was taken over before, as " + string(before.Items[0].ProcessInstanceKey))
	}
	elements, err := t.places(ctx, i, v)
	if err != nil {
		return "", err
	}
	variables, err := t.From.Variables(ctx, i.ProcessInstanceKey)
	if err != nil {
		return "", err
	}
	how := client.ProcessInstanceCreationInstructionByKey{ProcessDefinitionKey: v.key, Variables: variables, Tags: append(slices.Clone(i.Tags), tag), BusinessID: i.BusinessID.Or("")}
	if i.TenantID != "<default>" {
		how.TenantID = i.TenantID
	}
	for _, id := range elements {
		how.StartInstructions = append(how.StartInstructions, client.ProcessInstanceCreationStartInstruction{ElementID: id})
	}
	started, err := t.To.CreateProcessInstance(ctx, how)
	if err != nil {
		return "", err
	}
	return string(started.ProcessInstanceKey), t.assign(ctx, i.ProcessInstanceKey, started.ProcessInstanceKey)
}

// places are the elements at which an instance waits, if it can begin there.
func (t *Transfer) places(ctx context.Context, i client.ProcessInstanceResult, v *version) (ids []string, err error) {
	scopes := map[string]string{}
	query := client.ElementInstanceSearchQuery{Filter: client.ElementInstanceFilter{ProcessInstanceKey: i.ProcessInstanceKey, State: client.Eq(client.ElementInstanceActive)}}
	for e, err := range t.From.AllElementInstances(ctx, query) {
		if err != nil {
			return nil, err
		}
		switch e.Type {
		case client.ElementInstanceTypeProcess:
		case client.ElementInstanceTypeSubProcess:
			scopes[string(e.ElementInstanceKey)] = e.ElementID
		case client.ElementInstanceTypeMultiInstanceBody, client.ElementInstanceTypeAdHocSubProcess, client.ElementInstanceTypeEventSubProcess, client.ElementInstanceTypeCallActivity:
			return nil, stays(fmt.Sprintf("it is inside of %s, a %s, where nothing can begin", e.ElementID, strings.ToLower(strings.ReplaceAll(string(e.Type), "_", " "))))
		default:
			ids = append(ids, e.ElementID)
		}
	}
	if len(ids) == 0 {
		return nil, stays("it waits nowhere: look again in a moment")
	}
	for variable, err := range t.From.AllVariables(ctx, client.VariableSearchQuery{Filter: client.VariableFilter{ProcessInstanceKey: client.Eq(i.ProcessInstanceKey)}}) {
		if err != nil {
			return nil, err
		}
		if scope := scopes[string(variable.ScopeKey)]; scope != "" {
			return nil, stays(fmt.Sprintf("%s has variables of its own, such as %s, which would be lost", scope, variable.Name))
		}
	}
	return ids, t.joined(ctx, i, v)
}

// joined refuses an instance of which a branch has arrived at a gateway that still waits for another: the API does not hand that out, and the
// gateway would wait for ever.
func (t *Transfer) joined(ctx context.Context, i client.ProcessInstanceResult, v *version) error {
	taken, err := t.From.GetProcessInstanceSequenceFlows(ctx, i.ProcessInstanceKey)
	if err != nil {
		return err
	}
	went := map[string]bool{}
	for _, f := range taken.Items {
		went[f.ElementID] = true
	}
	for _, e := range v.model.Elements {
		if e.Type != bpmn.ParallelGateway && e.Type != bpmn.InclusiveGateway || len(e.Incoming) < 2 {
			continue
		}
		arrived := slices.ContainsFunc(e.Incoming, func(f *bpmn.Flow) bool { return went[f.ID] })
		left := slices.ContainsFunc(e.Outgoing, func(f *bpmn.Flow) bool { return went[f.ID] })
		if arrived && !left {
			return stays(fmt.Sprintf("a branch of it waits at %s for the others", e.ID))
		}
	}
	return nil
}

// assign gives the tasks of an instance to those who have them there.
func (t *Transfer) assign(ctx context.Context, there, here client.ProcessInstanceKey) error {
	owners := map[string]string{}
	for task, err := range t.From.OpenTasks(ctx, client.UserTaskFilter{ProcessInstanceKey: there}) {
		if err != nil {
			return err
		}
		owners[task.ElementID] = task.Assignee.Or("")
	}
	if len(owners) == 0 {
		return nil
	}
	for task, err := range t.To.OpenTasks(ctx, client.UserTaskFilter{ProcessInstanceKey: here}) {
		if err != nil {
			return err
		}
		if owner := owners[task.ElementID]; owner != "" && owner != task.Assignee.Or("") {
			if err := t.To.Assign(ctx, task.UserTaskKey, owner); err != nil {
				return err
			}
		}
	}
	return nil
}
