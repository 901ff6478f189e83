// Package transfer copies from one cluster to another what its API hands out: models, decisions and forms, and process instances as far as
// they can begin anew where they stand. Both are any clusters with the API; nothing is changed in the one that is read.
//
// What holds:
//
//   - The latest versions are deployed together, so that models which bind what was deployed with them find it. Older ones come before, in their order.
//   - An instance is taken over whole or left, with the reason. It begins at the elements where it waits, with its variables, tags, business id and assignees.
//     Timers begin to run anew, and jobs get all their retries.
//   - A version of a process or of decisions that is there already is not deployed again: it would be the newest then.
//   - An instance is marked with a tag that names the instance it was made of and when that began, so that whoever copies again gets no second one, and
//     whoever copies from two clusters, in which keys are the same, gets both. One that is there itself is not copied onto itself.
//
// What the API does not hand out stays: history, passwords, documents, messages that are kept for later, forms that no start event and no open task shows.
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

// Transfer copies from one cluster to another.
type Transfer struct {
	From, To *client.Client
	Told     func(Item) // of each thing as it is done
}

// Item is something that was copied, or left.
type Item struct {
	Kind string `json:"kind"` // process, decisions, form or instance
	ID   string `json:"id"`
	Key  string `json:"key"`            // there
	Here string `json:"here,omitempty"` // the key here, of an instance
	Left string `json:"left,omitempty"` // why it was left
}

// resource is a file of the other cluster.
type resource struct {
	Item
	name, tenant string
	text         []byte
	latest       bool
}

// greatestDeployment bounds what is deployed at once, in bytes, as other clusters take no more than 4 MB.
const greatestDeployment = 3 << 20

// Models copies the latest version of everything that is deployed, and the older ones where they are wanted.
func (t *Transfer) Models(ctx context.Context, older func(client.ProcessDefinitionResult) bool) error {
	all, err := t.processes(ctx, older)
	if err == nil {
		all, err = t.others(ctx, all)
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
		var now, then []resource
		names, size := map[string][]byte{}, 0
		for _, r := range latest {
			text, twice := names[r.name]
			switch {
			case twice && bytes.Equal(text, r.text): // a file with several processes
				now = append(now, r)
			case twice || r.tenant != latest[0].tenant || size+len(r.text) > greatestDeployment && size > 0:
				then = append(then, r)
			default:
				now, names[r.name], size = append(now, r), r.text, size+len(r.text)
			}
		}
		if err := t.deploy(ctx, now); err != nil {
			return err
		}
		latest = then
	}
	t.missing(all)
	return nil
}

// missing tells of the forms that the newest models name, and that the API does not hand out.
func (t *Transfer) missing(all []resource) {
	told := map[string]bool{}
	for _, r := range all {
		if r.Kind == "form" {
			told[r.name] = true
		}
	}
	for _, r := range all {
		model, err := bpmn.Parse(r.name, r.text, bpmn.Options{SkipValidation: true})
		if r.Kind != "process" || !r.latest || err != nil {
			continue
		}
		for _, process := range model.Processes {
			for _, e := range process.Elements {
				if e.UserTask == nil || e.UserTask.Form == nil || !e.UserTask.Form.ID.Static || told[e.UserTask.Form.ID.Source+".form"] {
					continue
				}
				id := e.UserTask.Form.ID.Source
				told[id+".form"] = true
				t.Told(Item{Kind: "form", ID: id, Left: "no open task shows it, and the API hands forms out with tasks only: deploy its file, or the task " + e.ID + " has none"})
			}
		}
	}
}

// deploy deploys files together and, where they are refused, one by one, so that one does not keep the others away.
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
			r.Left = reason(err)
		}
		t.Told(r.Item)
	}
	return nil
}

// reason is what a cluster says, in a line.
func reason(err error) string {
	var failure *client.APIError
	if errors.As(err, &failure) && failure.Problem.Detail != "" {
		return strings.Join(strings.Fields(failure.Problem.Detail), " ")
	}
	return err.Error()
}

// processes reads the models of processes, the oldest first.
func (t *Transfer) processes(ctx context.Context, older func(client.ProcessDefinitionResult) bool) (all []resource, err error) {
	newest := map[[2]string]int{}
	var found []client.ProcessDefinitionResult
	query := client.ProcessDefinitionSearchQuery{Sort: []client.Sort[client.ProcessDefinitionSortField]{client.Asc(client.ProcessDefinitionSortByProcessDefinitionKey)}}
	for p, err := range t.From.AllProcessDefinitions(ctx, query) {
		if err != nil {
			return nil, err
		}
		found = append(found, p)
		id := [2]string{p.TenantID, p.ProcessDefinitionID}
		newest[id] = max(newest[id], p.Version)
	}
	here, err := t.here(ctx, newest)
	if err != nil {
		return nil, err
	}
	for _, p := range found {
		latest := p.Version == newest[[2]string{p.TenantID, p.ProcessDefinitionID}]
		if !latest && !older(p) {
			continue
		}
		text, err := t.From.GetProcessDefinitionXML(ctx, p.ProcessDefinitionKey)
		if err != nil {
			return nil, err
		}
		if here[p.TenantID+p.ProcessDefinitionID+string(text.Or(nil))] {
			continue
		}
		item := Item{Kind: "process", ID: fmt.Sprintf("%s, version %d", p.ProcessDefinitionID, p.Version), Key: string(p.ProcessDefinitionKey)}
		if p.HasStartForm {
			form, err := t.From.GetStartProcessForm(ctx, p.ProcessDefinitionKey)
			if err != nil {
				return nil, err
			}
			all = withForm(all, form)
		}
		all = append(all, resource{item, p.ResourceName, p.TenantID, text.Or(nil), latest})
	}
	return all, nil
}

// here are the versions that were deployed before, by tenant, id and text: an older one that came again would be the newest.
func (t *Transfer) here(ctx context.Context, wanted map[[2]string]int) (map[string]bool, error) {
	here := map[string]bool{}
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
		here[p.TenantID+p.ProcessDefinitionID+string(text.Or(nil))] = true
	}
	return here, nil
}

// decisionsHere is the same for decisions.
func (t *Transfer) decisionsHere(ctx context.Context, wanted map[[2]string]client.DecisionRequirementsResult) (map[string]bool, error) {
	here := map[string]bool{}
	for d, err := range t.To.AllDecisionRequirements(ctx, client.DecisionRequirementsSearchQuery{}) {
		if err != nil {
			return nil, err
		}
		if _, there := wanted[[2]string{d.TenantID, d.DecisionRequirementsID}]; !there {
			continue
		}
		text, err := t.To.GetDecisionRequirementsXML(ctx, d.DecisionRequirementsKey)
		if err != nil {
			return nil, err
		}
		here[d.TenantID+d.DecisionRequirementsID+string(text)] = true
	}
	return here, nil
}

// others reads decisions, and the forms of open tasks.
func (t *Transfer) others(ctx context.Context, all []resource) ([]resource, error) {
	newest := map[[2]string]client.DecisionRequirementsResult{}
	for d, err := range t.From.AllDecisionRequirements(ctx, client.DecisionRequirementsSearchQuery{}) {
		if err != nil {
			return nil, err
		}
		if id := [2]string{d.TenantID, d.DecisionRequirementsID}; newest[id].Version < d.Version {
			newest[id] = d
		}
	}
	here, err := t.decisionsHere(ctx, newest)
	if err != nil {
		return nil, err
	}
	byID := func(a, b client.DecisionRequirementsResult) int {
		return cmp.Or(strings.Compare(a.TenantID, b.TenantID), strings.Compare(a.DecisionRequirementsID, b.DecisionRequirementsID))
	}
	for _, d := range slices.SortedFunc(maps.Values(newest), byID) {
		text, err := t.From.GetDecisionRequirementsXML(ctx, d.DecisionRequirementsKey)
		if err != nil {
			return nil, err
		}
		if here[d.TenantID+d.DecisionRequirementsID+string(text)] {
			continue
		}
		item := Item{Kind: "decisions", ID: fmt.Sprintf("%s, version %d", d.DecisionRequirementsID, d.Version), Key: string(d.DecisionRequirementsKey)}
		all = append(all, resource{item, d.ResourceName, d.TenantID, text, true})
	}
	asked := map[client.FormKey]bool{}
	for task, err := range t.From.OpenTasks(ctx, client.UserTaskFilter{}) {
		if err != nil {
			return nil, err
		}
		key, ok := task.FormKey.Get()
		if !ok || asked[key] {
			continue
		}
		asked[key] = true
		form, err := t.From.GetUserTaskForm(ctx, task.UserTaskKey)
		if err != nil {
			return nil, err
		}
		all = withForm(all, form)
	}
	return all, nil
}

// withForm adds a form. Of several versions the newest counts.
func withForm(all []resource, found client.Opt[client.FormResult]) []resource {
	form, ok := found.Get()
	if !ok {
		return all
	}
	item := Item{Kind: "form", ID: fmt.Sprintf("%s, version %d", form.FormID, form.Version), Key: string(form.FormKey)}
	made := resource{item, form.FormID + ".form", form.TenantID, []byte(form.Schema), true}
	for i, r := range all {
		if r.Kind == "form" && r.name == made.name && r.tenant == made.tenant {
			if len(r.Key) < len(made.Key) || len(r.Key) == len(made.Key) && r.Key < made.Key {
				all[i] = made
			}
			return all
		}
	}
	return append(all, made)
}
