package rest

import (
	"context"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/gateway/contract"
	"github.com/tutti-io/tutti/internal/readmodel/search"
	"github.com/tutti-io/tutti/internal/xmlread"
)

const nounProcessDefinition = "process definition"

func (qh queryHandlers) registerProcessDefinitions(h *contract.Handlers) {
	h.SearchProcessDefinitions = func(
		ctx context.Context, in *contract.SearchProcessDefinitionsInput,
	) (*contract.ProcessDefinitionSearchQueryResult, error) {
		page, items, err := runSearch(ctx, qh.api, search.FromRequest(&in.Body), qh.api.view(ctx).ProcessDefinitions,
			toProcessDefinition)
		return &contract.ProcessDefinitionSearchQueryResult{Page: page, Items: items}, err
	}
	h.GetProcessDefinition = func(
		ctx context.Context, in *contract.GetProcessDefinitionInput,
	) (*contract.ProcessDefinitionResult, error) {
		return getByKey(ctx, qh.api, nounProcessDefinition, in.ProcessDefinitionKey, qh.api.view(ctx).ProcessDefinition,
			returningPointer(toProcessDefinition))
	}
	h.GetProcessDefinitionXML = func(
		ctx context.Context, in *contract.GetProcessDefinitionXMLInput,
	) (*contract.Raw, error) {
		return getByKey(ctx, qh.api, nounProcessDefinition, in.ProcessDefinitionKey, qh.api.view(ctx).ProcessDefinitionXML,
			toXML)
	}
	h.GetStartProcessForm = func(
		ctx context.Context, in *contract.GetStartProcessFormInput,
	) (*contract.FormResult, error) {
		return getByKey(ctx, qh.api, nounProcessDefinition, in.ProcessDefinitionKey, qh.api.view(ctx).StartForm, toForm)
	}
}

func toProcessDefinition(r *record.ProcessDefinition) contract.ProcessDefinitionResult {
	return contract.ProcessDefinitionResult{
		ProcessDefinitionKey: contract.ProcessDefinitionKey(r.Key),
		ProcessDefinitionID:  r.ID,
		Name:                 contract.NonZero(r.Name),
		Version:              r.Version,
		VersionTag:           contract.NonZero(r.VersionTag),
		ResourceName:         r.ResourceName,
		TenantID:             r.TenantID,
		HasStartForm:         r.StartFormID != "",
		State:                contract.ProcessDefinitionState(r.State),
	}
}

// toXML returns a deployed model converted to UTF-8, because clients ignore the XML encoding declaration.
func toXML(text []byte) *contract.Raw {
	return &contract.Raw{ContentType: "text/xml", Body: xmlread.UTF8(text)}
}

// toForm converts a form. It returns nil if r is nil.
func toForm(r *record.Form) *contract.FormResult {
	if r == nil {
		return nil
	}
	return &contract.FormResult{
		FormKey:  contract.FormKey(r.Key),
		FormID:   r.ID,
		Version:  int64(r.Version),
		Schema:   r.Schema,
		TenantID: r.TenantID,
	}
}
