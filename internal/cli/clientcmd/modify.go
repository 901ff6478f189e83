package clientcmd

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"github.com/spf13/pflag"

	"github.com/tutti-io/tutti/client"
)

// modification holds the flags of "tutti modify".
type modification struct {
	moves               map[string]string
	activate, terminate []string
	variables           client.Object
}

func modifyCommand() commandSpec {
	var m modification
	var batch batchFlags
	var vars variablesFlag
	var moves []string
	return commandSpec{
		use: "modify [INSTANCE…]", short: "Move, activate or terminate elements of process instances",
		long: `Change where instances continue. All instructions for an instance are applied atomically.
--variables sets process variables before the elements are activated. A filter allows only --move.

` + batchHelp,
		example: "  tutti modify 2251799813685255 --terminate review --activate ship\n" +
			"  tutti modify --process order --incident --move charge=review",
		suggest: suggestInstanceKeys,
		flags: func(f *pflag.FlagSet) {
			batch.declare(f)
			vars.declare(f)
			f.StringSliceVar(&moves, "move", nil, "move the tokens of an element, as `SOURCE=TARGET` (repeatable)")
			f.StringSliceVar(&m.activate, "activate", nil, "activate the element with this `ID` (repeatable)")
			f.StringSliceVar(&m.terminate, "terminate", nil, "terminate the element with this `ID` (repeatable)")
		},
		run: func(ctx context.Context, s *session, keys []string) (err error) {
			if m.moves, err = parseElementPairs("move", moves); err != nil {
				return err
			}
			if m.variables, err = vars.read(s, nil); err != nil {
				return err
			}
			switch activations := len(m.moves) + len(m.activate); {
			case activations+len(m.terminate) == 0:
				return usageErrorf("expected --move, --activate or --terminate, found none")
			case activations == 0 && !m.variables.IsZero():
				return usageErrorf("--variables requires --move or --activate")
			}
			return batch.apply(ctx, s, modifyAction, keys,
				func(key string) error { return m.modifyInstance(ctx, s, client.ProcessInstanceKey(key)) }, m.prepareBatch)
		},
	}
}

func (m modification) sources() []string { return slices.Sorted(maps.Keys(m.moves)) }

// prepareBatch adds the move instructions and selects only instances in which a source element is active.
func (m modification) prepareBatch(a *batchAction, filter *instanceFilter) error {
	if len(m.activate)+len(m.terminate) > 0 || !m.variables.IsZero() {
		return usageErrorf("--activate, --terminate and --variables require instance keys; a filter allows only --move")
	}
	var moves []client.ProcessInstanceModificationMoveBatchOperationInstruction
	for _, source := range m.sources() {
		moves = append(moves, client.ProcessInstanceModificationMoveBatchOperationInstruction{
			SourceElementID: source, TargetElementID: m.moves[source]})
	}
	a.body = map[string]any{"moveInstructions": moves}
	filter.Or = []client.ProcessInstanceFilterFields{
		{ElementID: client.In(m.sources()...), ElementInstanceState: client.Eq(client.ElementInstanceActive)}}
	return nil
}

func (m modification) modifyInstance(ctx context.Context, s *session, key client.ProcessInstanceKey) error {
	if !s.dryRun {
		if err := checkActive(ctx, s, key, append(m.sources(), m.terminate...)); err != nil {
			return err
		}
	}
	var variables []client.ModifyProcessInstanceVariableInstruction
	if !m.variables.IsZero() {
		variables = append(variables, client.ModifyProcessInstanceVariableInstruction{Variables: m.variables})
	}
	var request client.ProcessInstanceModificationInstruction
	for _, source := range m.sources() {
		request.MoveInstructions = append(request.MoveInstructions, client.ProcessInstanceModificationMoveInstruction{
			SourceElementInstruction: client.SourceElementIDInstruction{SourceElementID: source},
			AncestorScopeInstruction: client.InferredAncestorKeyInstruction{},
			TargetElementID:          m.moves[source], VariableInstructions: variables})
	}
	for _, id := range m.activate {
		request.ActivateInstructions = append(request.ActivateInstructions,
			client.ProcessInstanceModificationActivateInstruction{ElementID: id, VariableInstructions: variables})
	}
	for _, id := range m.terminate {
		request.TerminateInstructions = append(request.TerminateInstructions,
			client.ProcessInstanceModificationTerminateByIDInstruction{ElementID: id})
	}
	if err := s.client.ModifyProcessInstance(ctx, key, request); err != nil {
		return err
	}
	return s.printOutcome(map[string]any{"processInstanceKey": key}, "Modified %s.", key)
}

// checkActive returns an error unless all elements are active. The API ignores instructions for inactive elements.
func checkActive(ctx context.Context, s *session, key client.ProcessInstanceKey, elementIDs []string) error {
	if _, err := s.client.GetProcessInstance(ctx, key); err != nil {
		return err
	}
	for _, id := range elementIDs {
		found, err := s.searchFirstInstance(ctx, client.ProcessInstanceFilter{ProcessInstanceKey: client.Eq(key),
			ElementID: client.Eq(id), ElementInstanceState: client.Eq(client.ElementInstanceActive)})
		if err != nil {
			return err
		}
		if len(found.Items) == 0 {
			return fmt.Errorf(`element %q is not active in instance %s: see "tutti get %[2]s"`, id, key)
		}
	}
	return nil
}
