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

// Options is what to show and where.
type Options struct {
	Cluster   *client.Client
	Name      string // of the model's file
	Model     []byte
	Variables map[string]any            // the instance is started with
	Results   map[string]map[string]any // variables that a job type or a user task's element is completed with
	Out       io.Writer
	Patience  time.Duration // to wait for the end of the instance; 0 stands for 30 s
	Pace      time.Duration // that a job takes, so that eyes can follow
}

// look is the time between two looks at the instance: short enough to seem at once, long enough to be few.
const look = 100 * time.Millisecond

type demo struct {
	cluster  *client.Client
	results  map[string]map[string]any
	instance client.ProcessInstanceKey
	pace     time.Duration
	failed   chan error

	mu   sync.Mutex // what is printed comes from several goroutines
	out  io.Writer
	seen map[client.ElementInstanceKey]string // the state that was printed
}

// Run shows one instance from its start to its end and returns its key. The error says what the instance waits for if it
// does not get there.
func Run(ctx context.Context, o Options) (instance client.ProcessInstanceKey, err error) {
	if o.Patience == 0 {
		o.Patience = 30 * time.Second
	}
	d := &demo{cluster: o.Cluster, results: o.Results, pace: o.Pace, out: o.Out, seen: map[client.ElementInstanceKey]string{}, failed: make(chan error, 1)}
	if err := d.start(ctx, o); err != nil {
		return "", err
	}
	working, stop := context.WithCancel(ctx)
	var workers sync.WaitGroup
	for _, kind := range jobTypes(o.Model) {
		workers.Go(func() { d.works(working, kind) })
	}
	begun := time.Now()
	err = d.follow(ctx, o.Patience)
	stop()
	workers.Wait()
	if err != nil {
		return d.instance, err
	}
	d.say("ended", "instance %s is completed, %d ms after its start", d.instance, time.Since(begun).Milliseconds())
	return d.instance, d.printVariables(ctx)
}

// start deploys the model and starts an instance of its first process.
func (d *demo) start(ctx context.Context, o Options) error {
	deployed, err := d.cluster.CreateDeployment(ctx, client.CreateDeploymentRequest{Resources: []client.File{client.FileOf(o.Name, o.Model)}})
	if err != nil {
		return err
	}
	for _, it := range deployed.Deployments {
		p := it.ProcessDefinition
		if p == nil {
			continue
		}
		d.say("deployed", "%s: process %q, version %d", o.Name, p.ProcessDefinitionID, p.ProcessDefinitionVersion)
		started, err := d.cluster.CreateProcessInstance(ctx, client.ProcessInstanceCreationInstructionByKey{
			ProcessDefinitionKey: p.ProcessDefinitionKey, Variables: client.Vars(o.Variables)})
		if err != nil {
			return err
		}
		d.instance = started.ProcessInstanceKey
		d.say("started", "instance %s with %s", d.instance, compact(o.Variables))
		return nil
	}
	return fmt.Errorf("the deployment of %s was accepted and names no process", o.Name)
}

// follow prints what is new until the instance ended.
func (d *demo) follow(ctx context.Context, patience time.Duration) error {
	timeUp := time.After(patience)
	ticker := time.NewTicker(look)
	defer ticker.Stop()
	for {
		now, err := d.cluster.GetProcessInstance(ctx, d.instance)
		if err != nil {
			return err
		}
		if err := d.printMoves(ctx); err != nil {
			return err
		}
		switch now.State {
		case client.ProcessInstanceCompleted:
			return nil
		case client.ProcessInstanceTerminated:
			return fmt.Errorf("instance %s was terminated by somebody else", d.instance)
		}
		if err := d.completeUserTasks(ctx); err != nil {
			return err
		}
		select {
		case <-ticker.C:
		case err := <-d.failed:
			return err
		case <-ctx.Done():
			return errors.New("ended before the instance did")
		case <-timeUp:
			return d.stuck(ctx, patience)
		}
	}
}

func title(e client.ElementInstanceResult) string { return cmp.Or(e.ElementName, e.ElementID) }

// elements are the first hundred of the instance, without itself.
func (d *demo) elements(ctx context.Context) ([]client.ElementInstanceResult, error) {
	found, err := d.cluster.SearchElementInstances(ctx, client.ElementInstanceSearchQuery{
		Page: client.Limit(100), Sort: []client.Sort[client.ElementInstanceSortField]{client.Asc(client.ElementInstanceSortByStartDate)},
		Filter: client.ElementInstanceFilter{ProcessInstanceKey: d.instance},
	})
	if err != nil {
		return nil, err
	}
	return slices.DeleteFunc(found.Items, func(e client.ElementInstanceResult) bool { return e.Type == client.ElementInstanceTypeProcess }), nil
}

var marks = map[client.ElementInstanceState]string{
	client.ElementInstanceActive: "→", client.ElementInstanceCompleted: "✓", client.ElementInstanceTerminated: "✗",
}

func (d *demo) printMoves(ctx context.Context) error {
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
		d.say("", "%s %-10s %s (%s)", marks[e.State], state, title(e), strings.ToLower(strings.ReplaceAll(string(e.Type), "_", " ")))
	}
	return nil
}

// stuck says what the instance waits for.
func (d *demo) stuck(ctx context.Context, patience time.Duration) error {
	elements, err := d.elements(ctx)
	if err != nil {
		return err
	}
	var waiting []string
	for _, e := range elements {
		if e.State == client.ElementInstanceActive {
			waiting = append(waiting, title(e))
		}
	}
	text := fmt.Sprintf("instance %s did not end within %v; it waits at %s", d.instance, patience, strings.Join(waiting, ", "))
	incidents, err := d.cluster.SearchProcessInstanceIncidents(ctx, d.instance, client.IncidentSearchQuery{Page: client.Limit(100)})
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
	d.say("variables", "%s", strings.Join(all, ", "))
	return nil
}

func (d *demo) say(what, format string, args ...any) {
	d.mu.Lock()
	defer d.mu.Unlock()
	_, _ = fmt.Fprintf(d.out, "%-10s %s\n", what, fmt.Sprintf(format, args...))
}
