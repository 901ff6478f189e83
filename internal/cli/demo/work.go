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

// jobTypes returns the distinct job types of a model in document order.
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

// runWorker completes jobs of one type until ctx is done.
func (d *demo) runWorker(ctx context.Context, jobType string) {
	result := d.results[jobType]
	if result == nil {
		result = map[string]any{}
	}
	worker := d.cluster.NewWorker(jobType, func(ctx context.Context, job *client.Job) (client.Object, error) {
		select {
		case <-ctx.Done():
			return client.Object{}, ctx.Err()
		case <-time.After(d.pace):
		}
		if job.ProcessInstanceKey == d.instance {
			d.printLine("worker", "completed job %s with %s", job.Type, compactJSON(result))
		}
		return client.Vars(result), nil
	}, client.WorkerName("demo"), client.OnJobError(func(_ *client.Job, err error) { d.fail(err) }))
	if err := worker.Run(ctx); err != nil {
		d.fail(err)
	}
}

// fail aborts the demo. Only the first error is kept.
func (d *demo) fail(err error) {
	select {
	case d.failed <- err:
	default:
	}
}

// completeUserTasks assigns and completes the instance's open user tasks.
func (d *demo) completeUserTasks(ctx context.Context) error {
	for task, err := range d.cluster.OpenTasks(ctx, client.UserTaskFilter{ProcessInstanceKey: client.Eq(d.instance)}) {
		if err != nil {
			return err
		}
		name := cmp.Or(task.Name.Or(""), task.ElementID)
		if task.Assignee.Or("") == "" {
			if err := d.cluster.Assign(ctx, task.UserTaskKey, "demo"); err != nil {
				return err
			}
			d.printLine("user", "demo claims the task %q", name)
		}
		result := d.results[task.ElementID]
		if result == nil {
			result = map[string]any{"approved": true}
		}
		if err := d.cluster.CompleteTask(ctx, task.UserTaskKey, result); err != nil {
			return err
		}
		d.printLine("user", "demo completes %q with %s", name, compactJSON(result))
	}
	return nil
}

func compactJSON(v any) string {
	text, err := json.Marshal(v)
	if err != nil {
		return err.Error()
	}
	return string(text)
}
