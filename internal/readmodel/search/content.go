package search

import (
	"context"
	"errors"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/readmodel/projection"
)

// Resource returns a resource with its content, or ErrNotFound if it is unknown or deleted.
func (v *View) Resource(ctx context.Context, key int64) (*record.Resource, error) {
	r, err := selectOne(ctx, v, "resource", projection.Resources, " WHERE t.key = ? AND t.deleted = 0", key)
	if err != nil {
		return nil, err
	}
	return r, v.access.authorize(ReadResource, projection.Process{Tenant: r.TenantID, ID: r.ID})
}

// Resources searches the deployed files other than processes, decisions and forms. It does not read their content.
func (v *View) Resources(ctx context.Context, q Query) (Result[record.Resource], error) {
	return find(ctx, v, genericResources, q, nil)
}

// DefinitionOf returns the process definition of a message subscription that the caller has read.
func (v *View) DefinitionOf(s *record.MessageSubscription) record.Definition {
	dict := v.dict()
	return dict.Definition(dict.DefinitionNumber(s.DefinitionKey))
}

// ProcessDefinitionXML returns the deployed BPMN of a process definition, or ErrNotFound.
func (v *View) ProcessDefinitionXML(ctx context.Context, key int64) ([]byte, error) {
	d, err := v.ProcessDefinition(ctx, key)
	if err != nil {
		return nil, err
	}
	return v.resourceContent(ctx, "?", d.ResourceKey)
}

// DecisionDefinitionXML returns the deployed DMN of a decision, even a deleted one, or ErrNotFound.
func (v *View) DecisionDefinitionXML(ctx context.Context, key int64) ([]byte, error) {
	d, err := selectOne(ctx, v, "decision definition", projection.DecisionDefinitions, " WHERE t.key = ?", key)
	if err != nil {
		return nil, err
	}
	if err := v.access.authorize(ReadDecisionDefinition, projection.DecisionDefinitions.Owner(d)); err != nil {
		return nil, err
	}
	return v.resourceContent(ctx, "SELECT resource FROM decision_requirements WHERE key = ?", d.RequirementsKey)
}

// DecisionRequirementsXML returns the deployed DMN of a decision requirements definition, or ErrNotFound.
func (v *View) DecisionRequirementsXML(ctx context.Context, key int64) ([]byte, error) {
	d, err := selectOne(ctx, v, "decision requirements", projection.DecisionRequirements, " WHERE t.key = ?", key)
	if err != nil {
		return nil, err
	}
	if err := v.access.authorize(ReadDecisionRequirements, projection.DecisionRequirements.Owner(d)); err != nil {
		return nil, err
	}
	return v.resourceContent(ctx, "?", d.ResourceKey)
}

// resourceContent returns the content of the resource whose key an SQL expression selects. It includes deleted
// resources, because instances of their definitions may remain.
func (v *View) resourceContent(ctx context.Context, resource string, key int64) ([]byte, error) {
	found, err := selectOne(ctx, v, "resource", projection.Resources, " WHERE t.key = ("+resource+")", key)
	if err != nil {
		return nil, err
	}
	return found.Content, nil
}

// Form returns a form, or ErrNotFound.
func (v *View) Form(ctx context.Context, key int64) (*record.Form, error) {
	return selectOne(ctx, v, "form", projection.Forms, " WHERE t.key = ?", key)
}

// DeployedForm is like Form, but requires the permission to read the resource and does not find deleted forms.
func (v *View) DeployedForm(ctx context.Context, key int64) (*record.Form, error) {
	f, err := selectOne(ctx, v, "form", projection.Forms, " WHERE t.key = ? AND t.deleted = 0", key)
	if err != nil {
		return nil, err
	}
	return f, v.access.authorize(ReadResource, projection.Process{Tenant: f.TenantID, ID: f.ID})
}

// StartForm returns the latest version of a process definition's start form, or nil if it has none. It returns
// ErrNotFound if the definition does not exist.
func (v *View) StartForm(ctx context.Context, definitionKey int64) (*record.Form, error) {
	d, err := v.ProcessDefinition(ctx, definitionKey)
	if err != nil || d.StartFormID == "" {
		return nil, err
	}
	return nilIfNotFound(selectOne(ctx, v, "form", projection.Forms,
		" WHERE t.form_id = ? AND t.deleted = 0 AND ifnull(t.tenant,0) = ? ORDER BY t.version DESC LIMIT 1", d.StartFormID,
		v.dict().Number(d.TenantID)))
}

// UserTaskForm returns a user task's form, or nil if it has none. It returns ErrNotFound if the task does not exist.
func (v *View) UserTaskForm(ctx context.Context, taskKey int64) (*record.Form, error) {
	t, err := v.UserTask(ctx, taskKey)
	if err != nil || t.FormKey == 0 {
		return nil, err
	}
	return nilIfNotFound(v.Form(ctx, t.FormKey))
}

func nilIfNotFound(f *record.Form, err error) (*record.Form, error) {
	if errors.Is(err, ErrNotFound) {
		return nil, nil
	}
	return f, err
}
