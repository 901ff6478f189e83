// Package transfer implements "tutti import": it copies processes, decisions, forms and active process instances
// between two clusters through their APIs. It never modifies the source.
//
//   - Older versions are deployed first, in order. The latest versions are deployed together, so that deployment
//     bindings resolve.
//   - A process or decision version that the target already has is skipped, because redeploying would make it the
//     latest.
//   - An instance restarts at its active elements with its variables, tags, business ID and assignees, or is skipped
//     with a reason. Timers restart and job retries are reset.
//   - A tag on each copied instance makes repeated imports idempotent.
//
// History, passwords, documents and buffered messages are not copied. The API exposes a form only through a start event
// or an open user task.
package transfer

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/client"
)

// Transfer copies resources from a source cluster to a target cluster.
type Transfer struct {
	From, To *client.Client
	OnItem   func(Item) // called for each copied or skipped item
}

// Item is the outcome for one resource or process instance.
type Item struct {
	Kind       string `json:"kind"` // process, decisions, form or instance
	ID         string `json:"id"`
	Key        string `json:"key"`                  // key in the source cluster
	TargetKey  string `json:"targetKey,omitempty"`  // set for copied instances
	SkipReason string `json:"skipReason,omitempty"` // empty if the item was copied
}

// resource is a deployable file read from the source cluster.
type resource struct {
	Item
	name, tenant string
	text         []byte
	latest       bool
}

// maxDeploymentBytes keeps deployments below Camunda 8's default limit of 4 MB.
const maxDeploymentBytes = 3 << 20

// CopyModels copies the latest version of every resource, and the older process versions that includeOlder selects.
func (t *Transfer) CopyModels(ctx context.Context, includeOlder func(client.ProcessDefinitionResult) bool) error {
	all, err := t.readProcesses(ctx, includeOlder)
	if err == nil {
		all, err = t.appendDecisionsAndForms(ctx, all)
	}
	if err != nil {
		return err
	}
	var latest []resource
	for _, r := range all {
		if r.latest {
			latest = append(latest, r)
		} else if err := t.deploy(ctx, []resource{r}); err != nil {
			return err
		}
	}
	for len(latest) > 0 {
		var group, remaining []resource
		names, size := map[string][]byte{}, 0
		for _, r := range latest {
			text, isDuplicate := names[r.name]
			switch {
			case isDuplicate && bytes.Equal(text, r.text): // a file with several processes
				group = append(group, r)
			case isDuplicate || r.tenant != latest[0].tenant || size+len(r.text) > maxDeploymentBytes && size > 0:
				remaining = append(remaining, r)
			default:
				group, names[r.name], size = append(group, r), r.text, size+len(r.text)
			}
		}
		if err := t.deploy(ctx, group); err != nil {
			return err
		}
		latest = remaining
	}
	t.reportMissingForms(all)
	return nil
}

// reportMissingForms reports forms that the latest processes reference but the API does not expose.
func (t *Transfer) reportMissingForms(all []resource) {
	reported := map[string]bool{}
	for _, r := range all {
		if r.Kind == "form" {
			reported[r.name] = true
		}
	}
	for _, r := range all {
		model, err := bpmn.Parse(r.name, r.text, bpmn.Options{SkipValidation: true})
		if r.Kind != "process" || !r.latest || err != nil {
			continue
		}
		for _, process := range model.Processes {
			for _, e := range process.Elements {
				if e.UserTask == nil || e.UserTask.Form == nil || !e.UserTask.Form.ID.Static ||
					reported[e.UserTask.Form.ID.Source+".form"] {
					continue
				}
				id := e.UserTask.Form.ID.Source
				reported[id+".form"] = true
				t.OnItem(Item{
					Kind: "form",
					ID:   id,
					SkipReason: "the API exposes only the forms of open user tasks; deploy the form file for task " + e.ID +
						" manually",
				})
			}
		}
	}
}

// deploy deploys files together. If that is rejected, it deploys them one by one and skips the invalid ones.
func (t *Transfer) deploy(ctx context.Context, files []resource) error {
	request, seen := client.CreateDeploymentRequest{}, map[string]bool{}
	if files[0].tenant != "<default>" {
		request.TenantID = files[0].tenant
	}
	for _, r := range files {
		if !seen[r.name] {
			request.Resources = append(request.Resources, client.FileOf(r.name, r.text))
		}
		seen[r.name] = true
	}
	_, err := t.To.CreateDeployment(ctx, request)
	var failure *client.APIError
	if err != nil && !errors.As(err, &failure) {
		return err
	}
	if err != nil && len(files) > 1 {
		for _, r := range files {
			if err := t.deploy(ctx, []resource{r}); err != nil {
				return err
			}
		}
		return nil
	}
	for _, r := range files {
		if err != nil {
			r.SkipReason = errorDetail(err)
		}
		t.OnItem(r.Item)
	}
	return nil
}

// errorDetail returns an API error's detail as one line, or else the error message.
func errorDetail(err error) string {
	var failure *client.APIError
	if errors.As(err, &failure) && failure.Problem.Detail != "" {
		return strings.Join(strings.Fields(failure.Problem.Detail), " ")
	}
	return err.Error()
}

// readProcesses returns the source processes that the target lacks, oldest first, with their start forms.
func (t *Transfer) readProcesses(
	ctx context.Context, includeOlder func(client.ProcessDefinitionResult) bool,
) (all []resource, err error) {
	newest := map[[2]string]int{}
	var found []client.ProcessDefinitionResult
	query := client.ProcessDefinitionSearchQuery{
		Sort: []client.Sort[client.ProcessDefinitionSortField]{client.Asc(
			client.ProcessDefinitionSortByProcessDefinitionKey)},
	}
	for p, err := range t.From.AllProcessDefinitions(ctx, query) {
		if err != nil {
			return nil, err
		}
		found = append(found, p)
		id := [2]string{p.TenantID, p.ProcessDefinitionID}
		newest[id] = max(newest[id], p.Version)
	}
	target, err := t.targetProcesses(ctx, newest)
	if err != nil {
		return nil, err
	}
	for _, p := range found {
		latest := p.Version == newest[[2]string{p.TenantID, p.ProcessDefinitionID}]
		if !latest && !includeOlder(p) {
			continue
		}
		text, err := t.From.GetProcessDefinitionXML(ctx, p.ProcessDefinitionKey)
		if err != nil {
			return nil, err
		}
		if target[p.TenantID+p.ProcessDefinitionID+string(text.Or(nil))] {
			continue
		}
		item := Item{
			Kind: "process",
			ID:   fmt.Sprintf("%s, version %d", p.ProcessDefinitionID, p.Version),
			Key:  string(p.ProcessDefinitionKey),
		}
		if p.HasStartForm {
			form, err := t.From.GetStartProcessForm(ctx, p.ProcessDefinitionKey)
			if err != nil {
				return nil, err
			}
			all = appendForm(all, form)
		}
		all = append(all, resource{item, p.ResourceName, p.TenantID, text.Or(nil), latest})
	}
	return all, nil
}

// targetProcesses returns the set of wanted process versions in the target, keyed by tenant + ID + XML.
func (t *Transfer) targetProcesses(ctx context.Context, wanted map[[2]string]int) (map[string]bool, error) {
	target := map[string]bool{}
	for p, err := range t.To.AllProcessDefinitions(ctx, client.ProcessDefinitionSearchQuery{}) {
		if err != nil {
			return nil, err
		}
		if wanted[[2]string{p.TenantID, p.ProcessDefinitionID}] == 0 {
			continue
		}
		text, err := t.To.GetProcessDefinitionXML(ctx, p.ProcessDefinitionKey)
		if err != nil {
			return nil, err
		}
		target[p.TenantID+p.ProcessDefinitionID+string(text.Or(nil))] = true
	}
	return target, nil
}

// targetDecisions returns the set of wanted DMN versions in the target, keyed by tenant + ID + XML.
func (t *Transfer) targetDecisions(
	ctx context.Context, wanted map[[2]string]client.DecisionRequirementsResult,
) (map[string]bool, error) {
	target := map[string]bool{}
	for d, err := range t.To.AllDecisionRequirements(ctx, client.DecisionRequirementsSearchQuery{}) {
		if err != nil {
			return nil, err
		}
		if _, ok := wanted[[2]string{d.TenantID, d.DecisionRequirementsID}]; !ok {
			continue
		}
		text, err := t.To.GetDecisionRequirementsXML(ctx, d.DecisionRequirementsKey)
		if err != nil {
			return nil, err
		}
		target[d.TenantID+d.DecisionRequirementsID+string(text)] = true
	}
	return target, nil
}

// appendDecisionsAndForms appends the source's latest decisions and the forms of its open user tasks.
func (t *Transfer) appendDecisionsAndForms(ctx context.Context, all []resource) ([]resource, error) {
	newest := map[[2]string]client.DecisionRequirementsResult{}
	for d, err := range t.From.AllDecisionRequirements(ctx, client.DecisionRequirementsSearchQuery{}) {
		if err != nil {
			return nil, err
		}
		if id := [2]string{d.TenantID, d.DecisionRequirementsID}; newest[id].Version < d.Version {
			newest[id] = d
		}
	}
	target, err := t.targetDecisions(ctx, newest)
	if err != nil {
		return nil, err
	}
	byID := func(a, b client.DecisionRequirementsResult) int {
		return cmp.Or(strings.Compare(a.TenantID, b.TenantID),
			strings.Compare(a.DecisionRequirementsID, b.DecisionRequirementsID))
	}
	for _, d := range slices.SortedFunc(maps.Values(newest), byID) {
		text, err := t.From.GetDecisionRequirementsXML(ctx, d.DecisionRequirementsKey)
		if err != nil {
			return nil, err
		}
		if target[d.TenantID+d.DecisionRequirementsID+string(text)] {
			continue
		}
		item := Item{
			Kind: "decisions",
			ID:   fmt.Sprintf("%s, version %d", d.DecisionRequirementsID, d.Version),
			Key:  string(d.DecisionRequirementsKey),
		}
		all = append(all, resource{item, d.ResourceName, d.TenantID, text, true})
	}
	fetched := map[client.FormKey]bool{}
	for task, err := range t.From.OpenTasks(ctx, client.UserTaskFilter{}) {
		if err != nil {
			return nil, err
		}
		key, ok := task.FormKey.Get()
		if !ok || fetched[key] {
			continue
		}
		fetched[key] = true
		form, err := t.From.GetUserTaskForm(ctx, task.UserTaskKey)
		if err != nil {
			return nil, err
		}
		all = appendForm(all, form)
	}
	return all, nil
}

// appendForm appends a form, keeping only the newest version of each.
func appendForm(all []resource, found client.Opt[client.FormResult]) []resource {
	form, ok := found.Get()
	if !ok {
		return all
	}
	item := Item{Kind: "form", ID: fmt.Sprintf("%s, version %d", form.FormID, form.Version), Key: string(form.FormKey)}
	added := resource{item, form.FormID + ".form", form.TenantID, []byte(form.Schema), true}
	for i, r := range all {
		if r.Kind == "form" && r.name == added.name && r.tenant == added.tenant {
			if len(r.Key) < len(added.Key) || len(r.Key) == len(added.Key) && r.Key < added.Key {
				all[i] = added
			}
			return all
		}
	}
	return append(all, added)
}
