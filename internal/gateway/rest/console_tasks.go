package rest

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"strconv"
	"strings"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/readmodel/search"
)

// Limits of a request for task details.
const (
	maxDetailedTasks   = 200
	maxVariableColumns = 20
)

// ConsoleTasks serves what the task list needs beyond the public API. POST path/details returns the suspension, the
// caller's permissions and selected variables of tasks. POST path/definition returns the form and the documentation of
// one task. Both accept user task keys and the keys of job-based user tasks.
func (a *API) ConsoleTasks(path string, next http.Handler) http.Handler {
	return a.mountConsoleQuery(path, next, func(ctx context.Context, q consoleQuery) ([]byte, error) {
		keys, variables, err := parseTaskRequest(q.body)
		if err != nil {
			return nil, problemf(http.StatusBadRequest, TitleBadRequest, "%v", err)
		}
		list := search.TaskList{View: q.view}
		tasks, err := list.Tasks(ctx, keys, variables)
		switch {
		case err != nil:
			return nil, err
		case q.name == "/details":
			return json.Marshal(toTaskDetails(tasks, a.cluster.Access(q.principal)))
		case q.name != "/definition":
			return nil, problemf(http.StatusNotFound, TitleNotFound, "expected /details or /definition, found %q", q.name)
		case len(tasks) != 1:
			return nil, problemf(http.StatusNotFound, TitleNotFound, "expected the key of one readable task, found %v", keys)
		}
		definition, err := readTaskDefinition(ctx, list, &tasks[0])
		if err != nil {
			return nil, err
		}
		return json.Marshal(definition)
	})
}

func parseTaskRequest(body []byte) (keys []int64, variables []string, err error) {
	var request struct{ Keys, Variables []string }
	if err := json.Unmarshal(body, &request); err != nil {
		return nil, nil, fmt.Errorf(`expected an object with the string arrays "keys" and "variables": %w`, err)
	}
	if len(request.Keys) > maxDetailedTasks || len(request.Variables) > maxVariableColumns {
		return nil, nil, fmt.Errorf("expected at most %d keys and %d variables, found %d and %d",
			maxDetailedTasks, maxVariableColumns, len(request.Keys), len(request.Variables))
	}
	keys = make([]int64, len(request.Keys))
	for i, text := range request.Keys {
		if keys[i], err = strconv.ParseInt(text, 10, 64); err != nil {
			return nil, nil, fmt.Errorf("expected a numeric key, found %.40q", text)
		}
	}
	return keys, request.Variables, nil
}

type taskDetails struct {
	Name            string            `json:"name"`
	ProcessName     string            `json:"processName"`
	IsSuspended     bool              `json:"isSuspended"`
	Variables       map[string]string `json:"variables"`
	CanClaim        bool              `json:"canClaim"`
	CanUpdate       bool              `json:"canUpdate"` // includes reassigning and unassigning
	CanComplete     bool              `json:"canComplete"`
	CanReadInstance bool              `json:"canReadInstance"`
	CanReadModel    bool              `json:"canReadModel"`
}

// toTaskDetails returns the details by task key. A nil access permits everything.
func toTaskDetails(tasks []search.ListedTask, access *identity.Access) map[int64]taskDetails {
	details := make(map[int64]taskDetails, len(tasks))
	for _, t := range tasks {
		subject := identity.Subject{ID: t.DefinitionID, Tenant: t.TenantID,
			Task: &identity.Task{Assignee: t.Assignee, CandidateUsers: t.CandidateUsers, CandidateGroups: t.CandidateGroups}}
		can := func(operation string) bool {
			return access == nil || access.Permits(identity.RuleOf(operation), subject)
		}
		d := taskDetails{Name: t.Name, ProcessName: t.ProcessName, IsSuspended: t.IsSuspended, Variables: t.Variables,
			CanReadInstance: can("getProcessInstance"), CanReadModel: can("getProcessDefinitionXML")}
		if t.IsJob {
			d.CanComplete = can("completeJob")
		} else {
			d.CanClaim, d.CanUpdate, d.CanComplete = can("assignUserTask"), can("updateUserTask"), can("completeUserTask")
		}
		details[t.Key] = d
	}
	return details
}

type taskDefinition struct {
	Documentation string   `json:"documentation"`
	Schema        string   `json:"schema"`       // of a linked or embedded form
	ExternalForm  string   `json:"externalForm"` // a form reference that the server cannot resolve
	ScopeKeys     []string `json:"scopeKeys"`    // innermost first
}

func readTaskDefinition(ctx context.Context, list search.TaskList, t *search.ListedTask) (d taskDefinition, err error) {
	scopes, err := list.Scopes(ctx, t)
	if err != nil {
		return d, err
	}
	for _, key := range scopes {
		d.ScopeKeys = append(d.ScopeKeys, strconv.FormatInt(key, 10))
	}
	element, err := readTaskElement(ctx, list, t)
	if err != nil {
		return d, err
	}
	formKey, reference := formReference(t, element)
	d.Documentation = element.Documentation
	if id, isEmbedded := strings.CutPrefix(reference, "camunda-forms:bpmn:"); isEmbedded {
		d.Schema = element.Process.EmbeddedForms[id]
	} else if formKey != 0 {
		form, err := list.View.Form(ctx, formKey)
		if err == nil && form.TenantID == t.TenantID {
			d.Schema = form.Schema
		} else if err != nil && !errors.Is(err, search.ErrNotFound) {
			return d, err
		}
	}
	if d.Schema == "" {
		d.ExternalForm = reference
	}
	return d, nil
}

// formReference returns the key of a task's linked form, or else its embedded or external form reference.
func formReference(t *search.ListedTask, element *bpmn.Element) (key int64, reference string) {
	if !t.IsJob {
		return t.FormKey, t.ExternalForm
	}
	for _, h := range t.Headers {
		if h.Name == engine.TaskHeaderPrefix+"formKey" {
			reference = h.Value
		}
	}
	// A custom form key may also be numeric. It must not give access to a deployed form.
	if u := element.UserTask; u != nil && u.Form != nil && !u.Form.ID.IsZero() {
		key, _ = strconv.ParseInt(reference, 10, 64) // 0 if the job was migrated from a task with another kind of form
	}
	return key, reference
}

// readTaskElement returns the model element of a task, or an empty element if the model no longer exists.
func readTaskElement(ctx context.Context, list search.TaskList, t *search.ListedTask) (*bpmn.Element, error) {
	empty := &bpmn.Element{Process: &bpmn.Process{}}
	xml, err := list.ModelXML(ctx, t)
	if errors.Is(err, search.ErrNotFound) {
		return empty, nil
	} else if err != nil {
		return nil, err
	}
	definitions, err := bpmn.Parse(t.DefinitionID, xml, bpmn.Options{MaxBytes: len(xml), SkipValidation: true})
	if err != nil {
		return nil, err
	}
	for _, p := range definitions.Processes {
		if element := p.ByID(t.ElementID); element != nil && p.ID == t.DefinitionID {
			if element.Inner != nil {
				return element.Inner, nil
			}
			return element, nil
		}
	}
	return empty, nil
}
