package rest

import (
	"context"
	"slices"
	"strings"

	"github.com/tutti-io/tutti/feel"
	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/gateway/contract"
	"github.com/tutti-io/tutti/internal/secret"
)

// registerEvaluations sets the handlers that evaluate decisions and expressions.
func (a *API) registerEvaluations(h *contract.Handlers) {
	h.EvaluateDecision = func(
		ctx context.Context, in *contract.EvaluateDecisionInput,
	) (*contract.EvaluateDecisionResult, error) {
		b := &in.Body
		cmd := &engine.EvaluateDecision{Key: int64(b.DecisionDefinitionKey.Value()), ID: b.DecisionDefinitionID.Value(),
			Variables: cloneVariables(b.Variables), Tenant: b.TenantID.Value()}
		v, err := execute[*engine.Evaluated](ctx, a, cmd)
		if err != nil {
			return nil, err
		}
		return decisionResult(v), nil
	}
	h.EvaluateExpression = a.evaluateExpression
}

func decisionResult(e *engine.Evaluated) *contract.EvaluateDecisionResult {
	d := e.Decision
	out := &contract.EvaluateDecisionResult{
		DecisionDefinitionID:       d.ID,
		DecisionDefinitionKey:      contract.DecisionDefinitionKey(d.Key),
		DecisionDefinitionName:     d.Name,
		DecisionDefinitionVersion:  d.Version,
		DecisionEvaluationKey:      contract.DecisionEvaluationKey(e.Key),
		DecisionInstanceKey:        contract.DecisionInstanceKey(e.Key),
		DecisionRequirementsID:     d.RequirementsID,
		DecisionRequirementsKey:    contract.DecisionRequirementsKey(d.RequirementsKey),
		Output:                     string(e.Output),
		TenantID:                   d.TenantID,
		FailureMessage:             contract.NonZero(e.Failure),
		FailedDecisionDefinitionID: contract.NonZero(e.FailedDecision),
	}
	for _, i := range e.Instances {
		out.EvaluatedDecisions = append(out.EvaluatedDecisions, contract.EvaluatedDecisionResult{
			DecisionDefinitionID:          i.DefinitionID,
			DecisionDefinitionName:        i.DefinitionName,
			DecisionDefinitionVersion:     i.DefinitionVersion,
			DecisionDefinitionType:        i.DefinitionType,
			Output:                        i.Result,
			TenantID:                      i.TenantID,
			MatchedRules:                  matchedRules(i.Rules),
			EvaluatedInputs:               evaluatedInputs(i.Inputs),
			DecisionDefinitionKey:         contract.DecisionDefinitionKey(i.DefinitionKey),
			DecisionEvaluationInstanceKey: i.EvaluationInstanceKey,
		})
	}
	return out
}

func evaluatedInputs(list []record.DecisionInput) []contract.EvaluatedDecisionInputItem {
	out := make([]contract.EvaluatedDecisionInputItem, len(list))
	for i, in := range list {
		out[i] = contract.EvaluatedDecisionInputItem{InputID: in.ID, InputName: in.Name, InputValue: in.Value}
	}
	return out
}

func matchedRules(list []record.DecisionRule) []contract.MatchedDecisionRuleItem {
	out := make([]contract.MatchedDecisionRuleItem, len(list))
	for i, r := range list {
		out[i] = contract.MatchedDecisionRuleItem{
			RuleID:           r.ID,
			RuleIndex:        r.Index,
			EvaluatedOutputs: []contract.EvaluatedDecisionOutputItem{},
		}
		for _, o := range r.Outputs {
			out[i].EvaluatedOutputs = append(out[i].EvaluatedOutputs, contract.EvaluatedDecisionOutputItem{
				OutputID:    o.ID,
				OutputName:  o.Name,
				OutputValue: o.Value,
				RuleID:      contract.Some(r.ID),
				RuleIndex:   contract.Some(r.Index),
			})
		}
	}
	return out
}

// evaluateExpression evaluates input that starts with "=" as FEEL. Other input is a static number or string.
func (a *API) evaluateExpression(
	ctx context.Context, in *contract.EvaluateExpressionInput,
) (*contract.ExpressionEvaluationResult, error) {
	if err := a.authorize(ctx, identity.Subject{ID: identity.All}); err != nil {
		return nil, err
	}
	source := in.Body.Expression
	out := &contract.ExpressionEvaluationResult{Expression: source, Warnings: []contract.ExpressionEvaluationWarningItem{}}
	if strings.TrimSpace(source) == "" {
		return nil, invalidField("expression", "must not be blank")
	}
	if !strings.HasPrefix(source, "=") {
		if _, err := a.readScope(ctx, &in.Body, nil); err != nil {
			return nil, err
		}
		if n, err := feel.ParseNumber(strings.TrimSpace(source)); err == nil {
			out.Result = n.AppendJSON(nil)
		} else {
			out.Result = feel.String(source).AppendJSON(nil)
		}
		return out, nil
	}
	parsed, err := feel.Parse(source[1:])
	if err != nil {
		return nil, invalidArgument("Failed to parse expression: " + err.Error())
	}
	scope, err := a.readScope(ctx, &in.Body, parsed.Variables())
	if err != nil {
		return nil, err
	}
	vars := feel.TrustedJSON(orEmptyObject(engine.MergeObjects(scope.Variables, cloneVariables(in.Body.Variables))))
	env := &feel.Environment{NowMillis: a.cluster.Now(), Limits: feel.Limits{Time: a.options.Expression}}
	if slices.Contains(parsed.Variables(), engine.ContextRoot) {
		if scope.Origin.Tenant, err = a.expressionTenant(ctx, scope.Origin.Tenant); err != nil {
			return nil, err
		}
		tracer, err := a.expressionContext(ctx, parsed, scope.Origin)
		if err != nil {
			return nil, err
		}
		env.Reserved = feel.VariablesMap{engine.ContextRoot: tracer.Plain}
		for _, name := range tracer.Names() {
			out.ReferencedSecrets = append(out.ReferencedSecrets,
				contract.ExpressionSecretReferenceItem{StoreID: "default", SecretName: name})
		}
	}
	v, warnings, err := parsed.Evaluate(feel.VariablesOf(vars), env)
	if err != nil {
		return nil, invalidArgument("Failed to evaluate expression: " + err.Error())
	}
	for _, w := range warnings {
		out.Warnings = append(out.Warnings, contract.ExpressionEvaluationWarningItem{Message: w.Message})
	}
	out.Result = v.AppendJSON(nil)
	return out, nil
}

// readScope returns the named variables and the origin of the request's scopeKey. Without a key the scope is empty.
func (a *API) readScope(
	ctx context.Context, r *contract.ExpressionEvaluationRequest, names []string,
) (*engine.ScopeSnapshot, error) {
	tenant := r.TenantID.Value()
	key, ok := r.ScopeKey.Get()
	if !ok {
		return &engine.ScopeSnapshot{Origin: engine.ExpressionOrigin{Tenant: tenant}}, nil
	}
	scope, err := execute[*engine.ScopeSnapshot](ctx, a, &engine.ReadScope{Key: int64(key), Names: names})
	// Clients fill in the default tenant when the application sets none.
	if err == nil && engine.TenantOrDefault(tenant) != engine.DefaultTenant && tenant != scope.Origin.Tenant {
		return nil, invalidField("tenantId", "must be omitted or name the tenant of the scope, '"+scope.Origin.Tenant+"'")
	}
	return scope, err
}

// expressionContext returns the tracer with the value of engine.ContextRoot for e and the secrets that e refers to.
func (a *API) expressionContext(
	ctx context.Context, e *feel.Expression, origin engine.ExpressionOrigin,
) (*secret.Tracer, error) {
	ctx, cancel, err := a.awaitReadModel(ctx)
	if err != nil {
		return nil, err
	}
	defer cancel()
	visible, err := a.unrestricted.ClusterValues(ctx, origin.Tenant)
	if err != nil {
		return nil, searchProblem(err)
	}
	return origin.SecretTracer(e, engine.NewClusterVariableContext(visible)), nil
}
