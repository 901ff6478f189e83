package rest

import (
	"context"
	"fmt"

	"github.com/tutti-io/tutti/internal/engine/modification"
	"github.com/tutti-io/tutti/internal/gateway/contract"
)

func (a *API) modifyProcessInstance(ctx context.Context, in *contract.ModifyProcessInstanceInput) error {
	key := int64(in.ProcessInstanceKey)
	cmd := &modification.ModifyInstance{Key: key}
	for i := range in.Body.ActivateInstructions {
		s := &in.Body.ActivateInstructions[i]
		cmd.Activate = append(cmd.Activate, modification.Activation{
			ElementID: s.ElementID,
			Ancestor:  ancestorKey(s.AncestorElementInstanceKey),
			Variables: scopedVariables(s.VariableInstructions),
		})
	}
	for i := range in.Body.MoveInstructions {
		m, err := newMovement(fmt.Sprintf("moveInstructions[%d]", i), &in.Body.MoveInstructions[i])
		if err != nil {
			return err
		}
		cmd.Move = append(cmd.Move, m)
	}
	for _, s := range in.Body.TerminateInstructions {
		cmd.Terminate = append(cmd.Terminate, modification.Termination{
			ElementID: s.ElementID.Value(),
			Instance:  int64(s.ElementInstanceKey.Value()),
		})
	}
	_, err := execute[any](ctx, a, cmd)
	return err
}

// newMovement converts the move instruction at path. It rejects fields that contradict the type of their instruction.
func newMovement(path string, s *contract.ProcessInstanceModificationMoveInstruction) (modification.Movement, error) {
	source := &s.SourceElementInstruction
	m := modification.Movement{
		To: modification.Activation{ElementID: s.TargetElementID, Variables: scopedVariables(s.VariableInstructions)},
		From: modification.Termination{
			ElementID: source.SourceElementID.Value(),
			Instance:  int64(source.SourceElementInstanceKey.Value()),
		},
	}
	if source.SourceElementID.IsSet() && source.SourceElementInstanceKey.IsSet() {
		return m, invalidField(path+".sourceElementInstruction",
			"must have either sourceElementId or sourceElementInstanceKey, found both")
	}
	if scope := s.AncestorScopeInstruction; scope != nil {
		m.To.Ancestor = ancestorKey(scope.AncestorElementInstanceKey)
		// Inference finds the source's parent whenever that is a valid scope, so it also serves "sourceParent".
		m.UseSourceScope = scope.AncestorScopeType.Value() != "direct"
		if m.UseSourceScope && m.To.Ancestor != 0 {
			return m, invalidField(path+".ancestorScopeInstruction",
				"may have an ancestorElementInstanceKey only with the type direct, found "+scope.AncestorScopeType.Value())
		}
	}
	return m, nil
}

// ancestorKey returns an ancestor scope key, or 0 if it is omitted. Clients send -1 for none.
func ancestorKey(k contract.Opt[contract.ElementInstanceKey]) int64 { return max(int64(k.Value()), 0) }

func scopedVariables(list []contract.ModifyProcessInstanceVariableInstruction) (out []modification.ScopedVariables) {
	for _, v := range list {
		out = append(out, modification.ScopedVariables{ScopeID: v.ScopeID, Variables: cloneVariables(v.Variables)})
	}
	return out
}
