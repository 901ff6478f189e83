package demo

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"encoding/xml"
	"slices"
	"time"

	"github.com/tutti-io/tutti/client"
	"github.com/tutti-io/tutti/internal/xmlread"
)

// jobTypes finds the types of the jobs that a model makes, in the order of the model.
func jobTypes(model []byte) []string {
	var types []string
	decoder := xml.NewDecoder(bytes.NewReader(xmlread.UTF8(model)))
	for {
		token, err := decoder.Token()
		if err != nil {
			return types
		}
		element, ok := token.(xml.StartElement)
		if !ok || element.Name.Local != "taskDefinition" {
			continue
		}
		for _, attribute := range element.Attr {
			if attribute.Name.Local == "type" && !slices.Contains(types, attribute.Value) {
				types = append(types, attribute.Value)
			}
		}
	}
}

// works is the worker for jobs of one type, until ctx ends.
func (d *demo) works(ctx context.Context, kind string) {
	result := d.results[kind]
	if result == nil {
		result = map[string]any{}
	}
	worker := d.cluster.NewWorker(kind, func(ctx context.Context, job *client.Job) (client.Object, error) {
		select {
		case <-ctx.Done():
			return client.Object{}, ctx.Err()
		case <-time.After(d.pace):
		}
		if job.ProcessInstanceKey == d.instance {
			d.say("worker", "job %s is done, with %s", job.Type, compact(result))
		}
		return client.Vars(result), nil
	}, client.WorkerName("demo"), client.OnJobError(func(_ *client.Job, err error) { d.fail(err) }))
	if err := worker.Run(ctx); err != nil {
		d.fail(err)
	}
}

// fail ends the demo, if nothing else did.
func (d *demo) fail(err error) {
	select {
	case d.failed <- err:
	default:
	}
}

// completeUserTasks does what a person would: take the task, look at it, complete it.
func (d *demo) completeUserTasks(ctx context.Context) error {
	for task, err := range d.cluster.OpenTasks(ctx, client.UserTaskFilter{ProcessInstanceKey: d.instance}) {
		if err != nil {
			return err
		}
		name := cmp.Or(task.Name.Or(""), task.ElementID)
		if task.Assignee.Or("") == "" {
			if err := d.cluster.Assign(ctx, task.UserTaskKey, "demo"); err != nil {
				return err
			}
			d.say("person", "demo takes the task %q", name)
		}
		result := d.results[task.ElementID]
		if result == nil {
			result = map[string]any{"approved": true}
		}
		if err := d.cluster.CompleteTask(ctx, task.UserTaskKey, result); err != nil {
			return err
		}
		d.say("person", "demo completes %q with %s", name, compact(result))
	}
	return nil
}

func compact(v any) string {
	text, err := json.Marshal(v)
	if err != nil {
		return err.Error()
	}
	return string(text)
}
