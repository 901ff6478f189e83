package demo

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/tutti-io/tutti/client"
)

// Options configures Run.
type Options struct {
	Cluster   *client.Client
	Name      string // file name of the model
	Model     []byte
	Variables map[string]any            // start variables
	Results   map[string]map[string]any // completion variables by job type or user task element ID
	Out       io.Writer
	Timeout   time.Duration // for the instance to complete; 0 means 30 s
	Pace      time.Duration // simulated duration of each job
}

// pollInterval is the time between progress updates.
const pollInterval = 100 * time.Millisecond

type demo struct {
	cluster  *client.Client
	results  map[string]map[string]any
	instance client.ProcessInstanceKey
	pace     time.Duration
	failed   chan error

	mu   sync.Mutex // guards out
	out  io.Writer
	seen map[client.ElementInstanceKey]string // last printed state
}

// Run drives one instance to completion and returns its key. On timeout, the error lists its active elements and
// incidents.
func Run(ctx context.Context, o Options) (instance client.ProcessInstanceKey, err error) {
	if o.Timeout == 0 {
		o.Timeout = 30 * time.Second
	}
	d := &demo{
		cluster: o.Cluster,
		results: o.Results,
		pace:    o.Pace,
		out:     o.Out,
		seen:    map[client.ElementInstanceKey]string{},
		failed:  make(chan error, 1),
	}
	if err := d.start(ctx, o); err != nil {
		return "", err
	}
	working, stop := context.WithCancel(ctx)
	var workers sync.WaitGroup
	for _, jobType := range jobTypes(o.Model) {
		workers.Go(func() { d.runWorker(working, jobType) })
	}
	startedAt := time.Now()
	err = d.follow(ctx, o.Timeout)
	stop()
	workers.Wait()
	if err != nil {
		return d.instance, err
	}
	d.printLine("finished", "instance %s completed in %d ms", d.instance, time.Since(startedAt).Milliseconds())
	return d.instance, d.printVariables(ctx)
}

// start deploys the model and starts an instance of its first process.
func (d *demo) start(ctx context.Context, o Options) error {
	deployed, err := d.cluster.CreateDeployment(ctx,
		client.CreateDeploymentRequest{Resources: []client.File{client.FileOf(o.Name, o.Model)}})
	if err != nil {
		return err
	}
	for _, it := range deployed.Deployments {
		p := it.ProcessDefinition
		if p == nil {
			continue
		}
		d.printLine("deployed", "%s: process %q, version %d", o.Name, p.ProcessDefinitionID, p.ProcessDefinitionVersion)
		started, err := d.cluster.CreateProcessInstance(ctx, client.ProcessInstanceCreationInstructionByKey{
			ProcessDefinitionKey: p.ProcessDefinitionKey, Variables: client.Vars(o.Variables)})
		if err != nil {
			return err
		}
		d.instance = started.ProcessInstanceKey
		d.printLine("started", "instance %s with %s", d.instance, compactJSON(o.Variables))
		return nil
	}
	return fmt.Errorf("%s contains no process", o.Name)
}

// follow prints progress and completes user tasks until the instance finishes.
func (d *demo) follow(ctx context.Context, timeout time.Duration) error {
	deadline := time.After(timeout)
	ticker := time.NewTicker(pollInterval)
	defer ticker.Stop()
	for {
		now, err := d.cluster.GetProcessInstance(ctx, d.instance)
		if err != nil {
			return err
		}
		if err := d.printStateChanges(ctx); err != nil {
			return err
		}
		switch now.State {
		case client.ProcessInstanceCompleted:
			return nil
		case client.ProcessInstanceTerminated:
			return fmt.Errorf("instance %s was terminated", d.instance)
		}
		if err := d.completeUserTasks(ctx); err != nil {
			return err
		}
		select {
		case <-ticker.C:
		case err := <-d.failed:
			return err
		case <-ctx.Done():
			return errors.New("interrupted before the instance completed")
		case <-deadline:
			return d.timeoutError(ctx, timeout)
		}
	}
}

func displayName(e client.ElementInstanceResult) string { return cmp.Or(e.ElementName, e.ElementID) }

// elements returns the first 100 element instances, excluding the process itself.
func (d *demo) elements(ctx context.Context) ([]client.ElementInstanceResult, error) {
	found, err := d.cluster.SearchElementInstances(ctx, client.ElementInstanceSearchQuery{
		Page:   client.Limit(100),
		Sort:   []client.Sort[client.ElementInstanceSortField]{client.Asc(client.ElementInstanceSortByStartDate)},
		Filter: client.ElementInstanceFilter{ProcessInstanceKey: d.instance},
	})
	if err != nil {
		return nil, err
	}
	return slices.DeleteFunc(found.Items, func(e client.ElementInstanceResult) bool {
		return e.Type == client.ElementInstanceTypeProcess
	}), nil
}

var stateSymbols = map[client.ElementInstanceState]string{
	client.ElementInstanceActive: "→", client.ElementInstanceCompleted: "✓", client.ElementInstanceTerminated: "✗",
}

func (d *demo) printStateChanges(ctx context.Context) error {
	elements, err := d.elements(ctx)
	if err != nil {
		return err
	}
	for _, e := range elements {
		state := strings.ToLower(string(e.State))
		if e.HasIncident {
			state += ", with an incident"
		}
		if d.seen[e.ElementInstanceKey] == state {
			continue
		}
		d.seen[e.ElementInstanceKey] = state
		d.printLine("", "%s %-10s %s (%s)",
			stateSymbols[e.State], state, displayName(e), strings.ToLower(strings.ReplaceAll(string(e.Type), "_", " ")))
	}
	return nil
}

// timeoutError returns an error that lists the instance's active elements and incidents.
func (d *demo) timeoutError(ctx context.Context, timeout time.Duration) error {
	elements, err := d.elements(ctx)
	if err != nil {
		return err
	}
	var waiting []string
	for _, e := range elements {
		if e.State == client.ElementInstanceActive {
			waiting = append(waiting, displayName(e))
		}
	}
	text := fmt.Sprintf("instance %s did not complete within %v; active elements: %s",
		d.instance, timeout, strings.Join(waiting, ", "))
	incidents, err := d.cluster.SearchProcessInstanceIncidents(ctx, d.instance,
		client.IncidentSearchQuery{Page: client.Limit(100)})
	if err != nil {
		return err
	}
	for _, i := range incidents.Items {
		text += fmt.Sprintf("; incident at %s: %s", i.ElementID, i.ErrorMessage)
	}
	return errors.New(text)
}

func (d *demo) printVariables(ctx context.Context) error {
	found, err := d.cluster.Variables(ctx, d.instance)
	if err != nil {
		return err
	}
	values := map[string]json.RawMessage{}
	if err := found.Decode(&values); err != nil {
		return err
	}
	var all []string
	for _, name := range slices.Sorted(maps.Keys(values)) {
		all = append(all, name+" = "+string(values[name]))
	}
	d.printLine("variables", "%s", strings.Join(all, ", "))
	return nil
}

func (d *demo) printLine(label, format string, args ...any) {
	d.mu.Lock()
	defer d.mu.Unlock()
	_, _ = fmt.Fprintf(d.out, "%-10s %s\n", label, fmt.Sprintf(format, args...))
}
