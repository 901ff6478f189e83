package rest

import (
	"context"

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
		s := &in.Body.MoveInstructions[i]
		m := modification.Movement{
			To: modification.Activation{ElementID: s.TargetElementID, Variables: scopedVariables(s.VariableInstructions)},
			From: modification.Termination{
				ElementID: s.SourceElementInstruction.SourceElementID.Value(),
				Instance:  int64(s.SourceElementInstruction.SourceElementInstanceKey.Value()),
			},
		}
		if scope := s.AncestorScopeInstruction; scope != nil {
			m.To.Ancestor = ancestorKey(scope.AncestorElementInstanceKey)
			m.UseSourceScope = scope.AncestorScopeType.Value() == "sourceParent"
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

// ancestorKey returns an ancestor scope key, or 0 if it is omitted. Clients send -1 for none.
func ancestorKey(k contract.Opt[contract.ElementInstanceKey]) int64 { return max(int64(k.Value()), 0) }

func scopedVariables(list []contract.ModifyProcessInstanceVariableInstruction) (out []modification.ScopedVariables) {
	for _, v := range list {
		out = append(out, modification.ScopedVariables{ScopeID: v.ScopeID, Variables: cloneVariables(v.Variables)})
	}
	return out
}
