package engine

import (
	"fmt"
	"slices"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/feel"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/secret"
)

// The engine stores only the positions of secret placeholders. The gateway substitutes the values; see package secret.

const secretResolutionError = "SECRET_RESOLUTION_ERROR"

// maxSecretPlaceholders bounds the placeholders in the inputs of one element instance.
const maxSecretPlaceholders = 1000

// evaluateMapping evaluates the source of a mapping. In an input mapping, secret references yield placeholders, whose
// positions are added to results.secrets if the element creates a job.
func (ex *Expressions) evaluateMapping(m *bpmn.Mapping, results *mappingResults) (evaluation, *Failure) {
	results.secrets = slices.DeleteFunc(results.secrets, func(b secret.Binding) bool { // m replaces these values
		return len(b.Path) >= len(m.Target) && slices.Equal(b.Path[:len(m.Target)], m.Target)
	})
	if results.inputsOf == nil || m.Source.Parsed == nil || !slices.Contains(m.Source.Parsed.Variables(), ContextRoot) {
		return ex.evaluate(m.Source, results)
	}
	origin := results.origin()
	tracer := origin.SecretTracer(m.Source.Parsed, ex.tx.Globals.clusterVariables(origin.Tenant))
	plain, f := ex.evaluate(m.Source, variablesWithContext{results, tracer.Plain})
	if f != nil || results.inputsOf.Job == nil || len(tracer.Names()) == 0 {
		return plain, f
	}
	marked, f := ex.evaluate(m.Source, variablesWithContext{results, tracer.Marked})
	if f != nil {
		return plain, f
	}
	bindings, ok := tracer.Bindings(m.Target, plain.Value, marked.Value)
	if !ok {
		return plain, &Failure{Message: fmt.Sprintf("The expression '%s' transforms or compares a secret, but its value "+
			"is not available to expressions. Only copy or concatenate it, and let the worker do the rest.", m.Source.Source)}
	}
	results.secrets = append(results.secrets, bindings...)
	count := 0
	for _, b := range results.secrets {
		count += len(b.Placeholders)
	}
	if count > maxSecretPlaceholders {
		return plain, &Failure{Message: fmt.Sprintf(
			"The input mappings produce %d secret references, but at most %d are allowed.", count, maxSecretPlaceholders)}
	}
	return plain, nil
}

// variablesWithContext are variables for which contextSource provides a given value of ContextRoot.
type variablesWithContext struct {
	feel.Variables
	context feel.Value
}

// storeSecretBindings replaces the bindings of the variables that input mappings have just written to n.
func (vs *Variables) storeSecretBindings(n *Node, results *mappingResults) {
	if len(n.Instance.Secrets)+len(results.secrets) == 0 {
		return
	}
	bindings := slices.DeleteFunc(slices.Clone(n.Instance.Secrets), func(b secret.Binding) bool {
		return slices.Contains(results.order, b.Path[0])
	})
	for _, b := range results.secrets {
		// A later mapping with a nested target may have replaced the string with a context.
		if _, ok := b.Text(results.byName[b.Path[0]].value); ok {
			bindings = append(bindings, b)
		}
	}
	n.Instance.Secrets = bindings
	vs.tx.Instances.MarkDirty(n.Instance)
}

// secretBindings returns the placeholders to substitute in the variables of j. Listener jobs receive no secrets.
func (js *Jobs) secretBindings(j *record.Job) []secret.Binding {
	i := js.tx.Instances.Get(j.ElementInstance)
	if i != nil && (j.JobKind == kindElementJob || j.JobKind == kindAdHocJob) {
		return i.Secrets
	}
	return nil
}

// RaiseSecretIncident withholds an activated job whose secrets the gateway could not resolve. It costs no retry.
type RaiseSecretIncident struct {
	Key        int64
	Deadline   int64 // identifies the activation, together with LeaseToken
	LeaseToken string
	Reason     string
}

// Execute implements Command.
func (c *RaiseSecretIncident) Execute(tx *Tx, _ Call) (any, *Rejection) {
	_, j, r := tx.Jobs.forCommand(c.Key, c.LeaseToken, "withheld")
	if r != nil {
		return nil, r
	}
	if j.Deadline != c.Deadline {
		return nil, Reject(InvalidState, "Job %d cannot be withheld: it was activated again.", c.Key)
	}
	tx.Jobs.withhold(j, secretResolutionError,
		fmt.Sprintf("Job %d cannot be activated because %s. Then resolve the incident.", j.Key, c.Reason))
	return nil, nil
}
