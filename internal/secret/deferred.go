package secret

import "github.com/tutti-io/tutti/feel"

// Deferred is a secret in a job of the built-in connector. The connector evaluates the model's expressions over the
// job's variables, so they contain Marker, and the connector substitutes Value last.
type Deferred struct {
	Marker string // random for each activation, so that no other text contains it
	Value  string
}

// DeferredVariables returns a context with the variable Root, which carries a job's secrets by name. The gateway sets
// it in every job of the built-in connector, so that a user's variable cannot take its place.
func DeferredVariables(secrets map[string]Deferred) feel.Value {
	var entries []feel.Entry
	for name, d := range secrets {
		entries = append(entries, feel.Entry{
			Key:   name,
			Value: feel.NewContext().With("marker", feel.String(d.Marker)).With("value", feel.String(d.Value)),
		})
	}
	return feel.NewContext().With(Root, feel.NewContext(entries...))
}

// SplitDeferred returns the secrets that DeferredVariables has added to a job's variables, and the other variables.
func SplitDeferred(variables feel.Value) (map[string]Deferred, feel.Value) {
	secrets := map[string]Deferred{}
	root, _ := variables.Get(Root)
	for name, pair := range root.Entries() {
		marker, _ := childOf(pair, "marker").AsString()
		value, _ := childOf(pair, "value").AsString()
		secrets[name] = Deferred{marker, value}
	}
	return secrets, variables.With(Root, feel.Null)
}
