package engine

import (
	"github.com/tutti-io/tutti/feel"
	"github.com/tutti-io/tutti/internal/secret"
)

// ContextRoot is the name of the context that the engine provides to expressions. Expressions cannot read a variable of
// that name: any caller could otherwise replace a URL or a limit that the model keeps in a cluster variable.
const ContextRoot = secret.Root

// ExpressionOrigin identifies where an expression is evaluated, which determines the value of ContextRoot.
type ExpressionOrigin struct {
	Tenant          string
	ProcessInstance int64 // 0 outside of a process instance
	BusinessID      string
}

// SecretTracer returns the tracer that provides ContextRoot, including secret placeholders, to an expression.
func (o ExpressionOrigin) SecretTracer(e *feel.Expression, clusterVariables ClusterVariableContext) *secret.Tracer {
	return secret.NewTracer(e, o.context(clusterVariables), clusterVariables.withSecrets)
}

// context returns the value of ContextRoot without secrets.
func (o ExpressionOrigin) context(clusterVariables ClusterVariableContext) feel.Value {
	key, businessID := feel.Null, feel.Null
	if o.ProcessInstance != 0 {
		key = feel.Int(o.ProcessInstance)
	}
	if o.BusinessID != "" {
		businessID = feel.String(o.BusinessID)
	}
	instance := feel.NewContext(feel.Entry{Key: "key", Value: key}, feel.Entry{Key: "businessId", Value: businessID})
	return feel.NewContext(
		feel.Entry{Key: "vars", Value: clusterVariables.all},
		feel.Entry{Key: "processInstance", Value: instance},
	)
}

// originVariables are variables that belong to a tenant and possibly to a process instance.
type originVariables interface {
	feel.Variables
	origin() ExpressionOrigin
}

// contextSource provides ContextRoot to an expression that is evaluated with vars.
type contextSource struct {
	tx   *Tx
	vars feel.Variables
}

// Lookup implements feel.Variables.
func (s contextSource) Lookup(name string) (feel.Value, bool) {
	if name != ContextRoot {
		return feel.Null, false
	}
	if given, ok := s.vars.(variablesWithContext); ok {
		return given.context, true
	}
	origin := ExpressionOrigin{Tenant: DefaultTenant}
	if vars, ok := s.vars.(originVariables); ok {
		origin = vars.origin()
	}
	return origin.context(s.tx.Globals.clusterVariables(origin.Tenant)), true
}

// ReadScope returns what an expression would see in an active process instance or element instance, so that the gateway
// can evaluate it without occupying the partition. The response is a *ScopeSnapshot.
type ReadScope struct {
	Key   int64
	Names []string // the variables to return
}

// ScopeSnapshot is the response to ReadScope.
type ScopeSnapshot struct {
	Origin    ExpressionOrigin
	Variables []byte // JSON object; nil without Names
}

// Execute implements Command.
func (c *ReadScope) Execute(tx *Tx, _ Call) (any, *Rejection) {
	if tx.Instances.Get(c.Key) == nil {
		return nil, Reject(NotFound,
			"No element instance or process instance with key %d is active: it does not exist or has ended.", c.Key)
	}
	out := &ScopeSnapshot{Origin: tx.Variables.InScope(c.Key).origin()}
	if len(c.Names) > 0 {
		var f *Failure
		if out.Variables, f = tx.Variables.visible(c.Key, c.Names); f != nil {
			return nil, Reject(InvalidArgument, "The variables of scope %d cannot be read. %s", c.Key, f.Message)
		}
	}
	return out, nil
}
