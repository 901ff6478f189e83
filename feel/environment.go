package feel

import "time"

// Variables resolves variable names during evaluation. ok is false for an unknown name.
type Variables interface {
	Lookup(name string) (value Value, ok bool)
}

// VariablesFunc adapts a function to [Variables].
type VariablesFunc func(name string) (Value, bool)

// Lookup calls the function.
func (f VariablesFunc) Lookup(name string) (Value, bool) { return f(name) }

// VariablesMap adapts a map to [Variables].
type VariablesMap map[string]Value

// Lookup implements [Variables].
func (m VariablesMap) Lookup(name string) (Value, bool) {
	v, ok := m[name]
	return v, ok
}

// VariablesOf exposes a context's entries as variables.
func VariablesOf(context Value) Variables { return VariablesFunc(context.Get) }

// NoVariables is an empty set of variables, equivalent to nil.
var NoVariables Variables = VariablesMap(nil)

// Environment holds the inputs of an evaluation other than variables. The zero value is valid. With NowMillis, Zone and
// Seed set, evaluation is deterministic.
type Environment struct {
	NowMillis int64  // Unix time for now() and today(); 0 uses the system clock
	Zone      string // the time zone of now() and today(), such as "Europe/Berlin"; empty is UTC
	Seed      uint64 // seeds random number() and uuid(); 0 picks a random seed
	Input     *Value // the implicit input of unary tests, `?`

	// Reserved optionally defines names that data cannot hide: neither Variables nor the entries of a filtered item.
	Reserved Variables

	// Functions optionally resolves host functions by name and argument count. They override built-in functions, but not
	// functions defined in the expression.
	Functions func(name string, args int) *Function

	Limits Limits
	Budget *Budget // optional shared budget; overrides Limits
}

// Limits bounds one evaluation. Exceeding a limit returns a *LimitError. Zero selects the default. All limits except
// Time are deterministic.
type Limits struct {
	Steps int64         // evaluated nodes and visited items; default 1,000,000
	Bytes int64         // size of created values; default 16 MiB
	Depth int           // nested function calls; default 1,000
	Time  time.Duration // default 5 s; negative disables the limit
}

const (
	defaultSteps = 1_000_000
	defaultBytes = 16 << 20
	defaultDepth = 1_000
	defaultTime  = 5 * time.Second
)
