package dmn

import "github.com/tutti-io/tutti/feel"

// Requirements is a compiled DMN file: a decision requirements graph. It is immutable and safe for concurrent use.
type Requirements struct {
	ID        string // of the definitions element; defaults to its name
	Name      string
	Namespace string
	Version   string // of DMN: "1.1" to "1.5"

	Warnings []Problem // input entries that probably lack quotes

	file      string
	decisions []*Decision
	byID      map[string]*Decision
}

// Decision is one decision of a file.
type Decision struct {
	ID         string // defaults to its name
	Name       string
	VersionTag string // as zeebe:versionTag gives it, or ""
	Type       string // of its logic: one of the Type constants

	resultName string // the variable name that dependent decisions use
	resultType string
	requires   []*Decision
	shared     bool // required by several decisions, so its result is cached
	required   bool
	invocables []*invocable
	logic      logic
}

// The types of decision logic.
const (
	TypeDecisionTable     = "DECISION_TABLE"
	TypeLiteralExpression = "LITERAL_EXPRESSION"
	TypeContext           = "CONTEXT"
	TypeInvocation        = "INVOCATION"
	TypeList              = "LIST"
	TypeRelation          = "RELATION"
	// Camunda 8 does not support the following types.
	TypeFunction        = "FUNCTION_DEFINITION"
	TypeConditional     = "CONDITIONAL"
	TypeFilter          = "FILTER"
	TypeIteration       = "ITERATION"
	TypeQuantifier      = "QUANTIFIER"
	TypeDecisionService = "DECISION_SERVICE"
)

// Decisions lists the decisions in the order of the file. The slice belongs to the caller.
func (m *Requirements) Decisions() []*Decision {
	return append([]*Decision(nil), m.decisions...)
}

// Decision finds a decision by its id.
func (m *Requirements) Decision(id string) (*Decision, bool) {
	d, ok := m.byID[id]
	return d, ok
}

// Requires lists the decisions that d needs the results of, in the order they are evaluated.
func (d *Decision) Requires() []*Decision { return append([]*Decision(nil), d.requires...) }

// logic is a compiled boxed expression.
type logic interface {
	kind() string
	eval(r *run, s *scope) (feel.Value, error)
}

// invocable is a business knowledge model or a decision service.
type invocable struct {
	id, name   string
	params     []param
	invocables []*invocable
	logic      logic // nil if the model has no body
}

type param struct{ name, typeRef string }

// literal is one FEEL expression.
type literal struct{ expr *feel.Expression }

// boxedContext is a list of named values, each of which can read the earlier ones. Its value is result, if set, or a
// context of the entries.
type boxedContext struct {
	entries []namedLogic
	result  logic
}

type namedLogic struct {
	name  string
	logic logic
}

type boxedList struct{ items []logic }

// relation is a list of contexts written as a table.
type relation struct {
	columns []string
	rows    [][]logic
}

// invocation calls a business knowledge model with named arguments.
type invocation struct {
	target   *invocable
	bindings []namedLogic
}

// call calls a function value that is in scope; expr is the call with the arguments under the names of the bindings.
type call struct {
	expr     *feel.Expression
	bindings []namedLogic
}

// function is a boxed function definition. It evaluates to a closure.
type function struct {
	params []param
	body   logic
}

type conditional struct{ test, then, otherwise logic }

// filter keeps the items of a list that match; inside, `item` and the entries of the item are in scope.
type filter struct{ in, match logic }

// iteration is a boxed for loop. `partial` holds the results so far.
type iteration struct {
	variable string
	in, body logic
}

// quantifier is a boxed some or every expression.
type quantifier struct {
	variable  string
	every     bool
	in, tests logic
}

// service is a decision service. The caller supplies the results of its input decisions.
type service struct {
	inputs  []*Decision
	outputs []*Decision
}

func (*literal) kind() string      { return TypeLiteralExpression }
func (*boxedContext) kind() string { return TypeContext }
func (*boxedList) kind() string    { return TypeList }
func (*relation) kind() string     { return TypeRelation }
func (*invocation) kind() string   { return TypeInvocation }
func (*call) kind() string         { return TypeInvocation }
func (*function) kind() string     { return TypeFunction }
func (*conditional) kind() string  { return TypeConditional }
func (*filter) kind() string       { return TypeFilter }
func (*iteration) kind() string    { return TypeIteration }
func (*quantifier) kind() string   { return TypeQuantifier }
func (*service) kind() string      { return TypeDecisionService }
func (*table) kind() string        { return TypeDecisionTable }
