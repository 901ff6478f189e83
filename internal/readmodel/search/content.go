package search

import (
	"context"
	"errors"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/readmodel/projection"
)

// Resource by key with its content, or ErrNotFound, also when it was deleted.
func (v *View) Resource(ctx context.Context, key int64) (*record.Resource, error) {
	r, err := one(ctx, v, "resource", projection.Resources, " WHERE t.key = ? AND t.deleted = 0", key)
	if err != nil {
		return nil, err
	}
	return r, v.access.admits(ReadResource, projection.Process{Tenant: r.TenantID, ID: r.ID})
}

// ProcessDefinitionXML is the BPMN text that a process definition was deployed with, or ErrNotFound.
func (v *View) ProcessDefinitionXML(ctx context.Context, key int64) ([]byte, error) {
	d, err := v.ProcessDefinition(ctx, key)
	if err != nil {
		return nil, err
	}
	return v.content(ctx, "?", d.ResourceKey)
}

// DecisionDefinitionXML is the DMN text that a decision was deployed with, or ErrNotFound.
func (v *View) DecisionDefinitionXML(ctx context.Context, key int64) ([]byte, error) {
	d, err := one(ctx, v, "decision definition", projection.DecisionDefinitions, " WHERE t.key = ?", key) // also of a deleted one
	if err != nil {
		return nil, err
	}
	if err := v.access.admits(ReadDecisionDefinition, projection.DecisionDefinitions.Belongs(d)); err != nil {
		return nil, err
	}
	return v.content(ctx, "SELECT resource FROM decision_requirements WHERE key = ?", d.RequirementsKey)
}

// DecisionRequirementsXML is the DMN text that decision requirements were deployed with, or ErrNotFound.
func (v *View) DecisionRequirementsXML(ctx context.Context, key int64) ([]byte, error) {
	d, err := one(ctx, v, "decision requirements", projection.DecisionRequirements, " WHERE t.key = ?", key)
	if err != nil {
		return nil, err
	}
	if err := v.access.admits(ReadDecisionRequirements, projection.DecisionRequirements.Belongs(d)); err != nil {
		return nil, err
	}
	return v.content(ctx, "?", d.ResourceKey)
}

// content of a definition's resource. The text of a deleted definition is still there: its instances are.
func (v *View) content(ctx context.Context, resource string, key int64) ([]byte, error) {
	found, err := one(ctx, v, "resource", projection.Resources, " WHERE t.key = ("+resource+")", key)
	if err != nil {
		return nil, err
	}
	return found.Content, nil
}

// Form by key, or ErrNotFound.
func (v *View) Form(ctx context.Context, key int64) (*record.Form, error) {
	return one(ctx, v, "form", projection.Forms, " WHERE t.key = ?", key)
}

// StartForm is the latest version of a process definition's start form; nil when it has none. ErrNotFound: no definition.
func (v *View) StartForm(ctx context.Context, definitionKey int64) (*record.Form, error) {
	d, err := v.ProcessDefinition(ctx, definitionKey)
	if err != nil || d.StartFormID == "" {
		return nil, err
	}
	return orNone(one(ctx, v, "form", projection.Forms,
		" WHERE t.form_id = ? AND t.deleted = 0 AND t.tenant IS nullif(?, 0) ORDER BY t.version DESC LIMIT 1", d.StartFormID, v.names().Number(d.TenantID)))
}

// UserTaskForm is the form of a user task; nil when it has none. ErrNotFound: no such task.
func (v *View) UserTaskForm(ctx context.Context, taskKey int64) (*record.Form, error) {
	t, err := v.UserTask(ctx, taskKey)
	if err != nil || t.FormKey == 0 {
		return nil, err
	}
	return orNone(v.Form(ctx, t.FormKey))
}

func orNone(f *record.Form, err error) (*record.Form, error) {
	if errors.Is(err, ErrNotFound) {
		return nil, nil
	}
	return f, err
}
