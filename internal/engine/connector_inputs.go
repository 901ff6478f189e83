package engine

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/feel"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// The inputs of a REST connector task decide where its secrets go. They are local variables, which workers, listeners
// and operators can overwrite, and which a migration carries into another model. A job with secrets is therefore
// activated only while all its inputs are as the task's own mappings produced them.

// hasSecretInputs reports whether the inputs of n refer to a secret, in the engine's or in the connector's syntax.
func hasSecretInputs(n *Node) bool {
	return len(n.Instance.Secrets) > 0 || slices.ContainsFunc(n.Element.Inputs, func(m bpmn.Mapping) bool {
		return strings.Contains(m.Source.Source, "secrets.")
	})
}

// mayBeRESTConnector reports whether the job type of el is the REST connector's or an expression.
func mayBeRESTConnector(el *bpmn.Element) bool {
	return el.Job != nil && (!el.Job.Type.Static || el.Job.Type.Source == bpmn.RESTConnectorType)
}

// MigrateSecretBindings removes the secret bindings of the migrated instance n, whose element was source, if they may
// be meant for the REST connector and its job would be created with another type. The placeholders then stay text.
func (vs *Variables) MigrateSecretBindings(n *Node, source *bpmn.Element) {
	if len(n.Instance.Secrets) == 0 || !mayBeRESTConnector(source) ||
		n.Element.Job != nil && n.Element.Job.Type.Source == source.Job.Type.Source {
		return
	}
	if j := vs.tx.State.Job(n.Instance.Job); j != nil && j.JobKind == kindElementJob {
		return // an existing job keeps its type
	}
	n.Instance.Secrets, n.Instance.InputDigest = nil, nil
	vs.tx.Instances.MarkDirty(n.Instance)
}

// storeInputDigest records the inputs of n after all its mappings were applied, if n may send secrets.
func (vs *Variables) storeInputDigest(n *Node) {
	if mayBeRESTConnector(n.Element) && hasSecretInputs(n) {
		n.Instance.InputDigest = vs.inputDigest(n)
		vs.tx.Instances.MarkDirty(n.Instance)
	}
}

// inputDigest returns a hash of the input mappings of n and of the current values of their targets.
func (vs *Variables) inputDigest(n *Node) []byte {
	hash, isHashed := sha256.New(), map[string]bool{}
	for _, m := range n.Element.Inputs {
		var value []byte
		if name := m.Target[0]; !isHashed[name] {
			isHashed[name] = true
			if v := vs.local(n, name); v != nil {
				value = feel.TrustedJSON(v.Value).AppendJSON(nil)
			}
		}
		fmt.Fprintf(hash, "%q %t %q %d %s", m.RawTarget, m.Source.Static, m.Source.Source, len(value), value)
	}
	return hash.Sum(nil)
}

// withholdIfInputsChanged raises an incident for a REST connector job with secrets whose inputs have changed, and
// reports whether it did.
func (js *Jobs) withholdIfInputsChanged(j *record.Job) bool {
	if j.Type != bpmn.RESTConnectorType || js.tx.Definitions.ReadableModel(j.DefinitionKey) == nil {
		return false
	}
	n := js.tx.Instances.Node(j.ElementInstance)
	if n == nil || !hasSecretInputs(n) || bytes.Equal(n.Instance.InputDigest, js.tx.Variables.inputDigest(n)) {
		return false
	}
	change := "its inputs were not produced by its current input mappings"
	for _, m := range n.Element.Inputs {
		if v := js.tx.Variables.local(n, m.Target[0]); v != nil && v.Origin != state.OriginInputMapping {
			change = fmt.Sprintf("its input '%s' was overwritten", m.Target[0])
			break
		}
	}
	js.withhold(j, secretResolutionError, fmt.Sprintf("Job %d cannot be activated: it sends secrets, and %s. "+
		"Restore the inputs and resolve the incident, or modify the process instance to run the task again.", j.Key, change))
	return true
}
