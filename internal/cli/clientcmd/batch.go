package clientcmd

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"

	"github.com/spf13/pflag"

	"github.com/tutti-io/tutti/client"
)

const batchHelp = `With filter flags instead of keys, the command shows the number of matching instances, asks for
confirmation and waits for a batch operation. It lists failed items and then exits with status 1.`

// batchAction is an action that the server can apply to all instances that match a filter.
type batchAction struct {
	verb, pastTense string
	resource        string // the last segment of the API path
	details         string // follows the number of instances in the confirmation
	body            map[string]any

	// These fields describe the instances that the server selects, so that the confirmed count is the affected count.
	states        []client.ProcessInstanceState
	rootsOnly     bool
	incidentsOnly bool // the items of the batch operation are incidents
}

var (
	activeState = []client.ProcessInstanceState{client.ProcessInstanceActive}

	cancelAction = batchAction{verb: "Cancel", pastTense: "Canceled", resource: "cancellation", rootsOnly: true,
		states: []client.ProcessInstanceState{client.ProcessInstanceActive, client.ProcessInstanceSuspended}}
	suspendAction = batchAction{verb: "Suspend", pastTense: "Suspended", resource: "suspension", states: activeState}
	resumeAction  = batchAction{verb: "Resume", pastTense: "Resumed", resource: "resumption",
		states: []client.ProcessInstanceState{client.ProcessInstanceSuspended}}
	resolveAction = batchAction{verb: "Resolve the incidents of", pastTense: "Resolved", resource: "incident-resolution",
		states: activeState, incidentsOnly: true}
	migrateAction = batchAction{verb: "Migrate", pastTense: "Migrated", resource: "migration", states: activeState}
	modifyAction  = batchAction{verb: "Modify", pastTense: "Modified", resource: "modification", states: activeState}
)

// restrict narrows a filter to the instances that the action applies to.
func (a batchAction) restrict(f *instanceFilter) error {
	for _, state := range f.states {
		if !slices.Contains(a.states, state) {
			return usageErrorf("--state: cannot %s %s instances", strings.ToLower(a.verb), formatEnum(state))
		}
	}
	switch {
	case !f.EndDate.IsZero():
		return usageErrorf("--ended: cannot %s finished instances", strings.ToLower(a.verb))
	case a.incidentsOnly && !f.HasIncident.Or(true):
		return usageErrorf("--incident=false selects no incidents to resolve")
	case len(a.states) == 1:
		f.State = client.Eq(a.states[0])
	default:
		f.EndDate = runningInstances.EndDate
	}
	if a.rootsOnly {
		f.ParentProcessInstanceKey = client.Missing[client.ProcessInstanceKey]()
	}
	if a.incidentsOnly {
		f.HasIncident = client.Some(true)
	}
	return nil
}

// batchFlags holds the flags of a command that accepts either keys or a filter.
type batchFlags struct {
	filters     filterFlags
	yes, noWait bool
}

func (b *batchFlags) declare(f *pflag.FlagSet) {
	b.filters.declare(f)
	f.BoolVarP(&b.yes, "yes", "y", false, "with a filter: do not ask for confirmation")
	f.BoolVar(&b.noWait, "no-wait", false, "with a filter: print the key of the batch operation and exit")
}

// prepareFunc completes an action and its filter before the matches are counted.
type prepareFunc func(*batchAction, *instanceFilter) error

// apply calls byKey for each key or, without keys, runs the action as a batch operation. prepare may be nil.
func (b *batchFlags) apply(
	ctx context.Context, s *session, a batchAction, keys []string, byKey func(string) error, prepare prepareFunc,
) error {
	switch hasFilter := len(b.filters.conditions) > 0; {
	case len(keys) > 0 && hasFilter:
		return usageErrorf("expected either keys or a filter, found both; select a process with --process")
	case len(keys) > 0:
		return s.forEachKey(keys, byKey)
	case !hasFilter:
		return usageErrorf("expected keys or a filter such as --process ID, found neither")
	}
	filter, err := b.filters.parse(ctx, s)
	if err == nil {
		err = a.restrict(&filter)
	}
	if err == nil && prepare != nil {
		err = prepare(&a, &filter)
	}
	if err == nil && !s.dryRun {
		err = b.confirm(ctx, s, a, filter)
	}
	if errors.Is(err, errNoMatches) {
		return a.reportNoMatches(ctx, s, filter)
	}
	if err != nil {
		return err
	}
	return b.start(ctx, s, a, filter)
}

var errNoMatches = errors.New("no process instances match")

func (a batchAction) reportNoMatches(ctx context.Context, s *session, filter instanceFilter) error {
	if err := checkDeployed(ctx, s, filter.processID); err != nil {
		return err
	}
	kind := formatEnum(a.states[0]) + " process instances"
	if a.rootsOnly {
		kind = "unfinished root process instances"
	} else if a.incidentsOnly {
		kind += " with incidents"
	}
	return s.printOutcome(batchResult{FailedItems: []client.BatchOperationItemResponse{}}, "No %s match.", kind)
}

// confirm shows the server's count and returns nil if the user agrees.
func (b *batchFlags) confirm(ctx context.Context, s *session, a batchAction, filter instanceFilter) error {
	if b.yes { // an exact count can take many requests, and it would not be shown
		found, err := s.searchFirstInstance(ctx, filter.ProcessInstanceFilter)
		if err == nil && len(found.Items) == 0 {
			return errNoMatches
		}
		return err
	}
	count, err := countInstances(ctx, s, filter.ProcessInstanceFilter)
	question := oneLine(fmt.Sprintf("%s %s%s on %s?",
		a.verb, countOf(int(count), "process instance"), a.details, s.clusterAddress()))
	switch {
	case err != nil:
		return err
	case count == 0:
		return errNoMatches
	case !s.isTerminal(s.in):
		return usageErrorf("%s Confirm with --yes.", question)
	}
	fmt.Fprint(s.errOut, question, " [y/N] ")
	answers := make(chan string, 1)
	go func() { // a read from a terminal cannot be interrupted
		line, _ := bufio.NewReader(s.in).ReadString('\n')
		answers <- strings.ToLower(strings.TrimSpace(line))
	}()
	select {
	case <-ctx.Done():
		return ctx.Err()
	case answer := <-answers:
		if answer != "y" && answer != "yes" {
			return errors.New("not confirmed: nothing was changed")
		}
		return nil
	}
}

// start creates the batch operation and, without --no-wait, reports its result.
func (b *batchFlags) start(ctx context.Context, s *session, a batchAction, filter instanceFilter) error {
	body := map[string]any{"filter": filter.ProcessInstanceFilter}
	maps.Copy(body, a.body)
	response, err := s.client.Call(ctx, http.MethodPost, "/process-instances/"+a.resource, body)
	if err != nil {
		return err
	}
	var created client.BatchOperationCreatedResult
	if err := json.Unmarshal(response, &created); err != nil {
		return fmt.Errorf("decoding the created batch operation: %w", err)
	}
	key := created.BatchOperationKey
	if b.noWait {
		return s.printOutcome(created, "%s", key)
	}
	result, err := awaitBatch(ctx, s, key)
	if err != nil {
		return &displayError{fmt.Sprintf(`%v; the batch operation was not stopped: see "tutti get batch-operation %s"`,
			s.explain(err), key), err}
	}
	return result.report(s, a)
}
