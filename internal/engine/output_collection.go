package engine

import (
	"fmt"
	"slices"
	"strings"
	"unicode"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/feel"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// Rewriting the output collection of a multi-instance activity for every result would take quadratic time. Results are
// therefore buffered in separate rows and merged when enough have accumulated, and before the collection is read or
// written.

// maxOutputMerges bounds how often an output collection is rewritten, not counting merges caused by reads.
const maxOutputMerges = 64

// bufferOutput evaluates and buffers the output element of a completing inner instance.
func bufferOutput(tx *Tx, body, n *Node) *Failure {
	loop := body.Element.Loop
	if loop.OutputCollection == "" {
		return nil
	}
	r, f := tx.Expressions.evaluate(loop.OutputElement, tx.Variables.InScope(n.Instance.Key))
	if f != nil {
		return f
	}
	tx.State.Loops.PutResult(body.Instance.Key, n.Instance.Loop, r.AppendJSON(nil))
	body.Instance.BufferedOutputs++
	tx.Instances.MarkDirty(body.Instance)
	// a conditional event must see each result, and an overwritten collection must fail the next one
	if int(body.Instance.BufferedOutputs) > int(body.Instance.Total)/tx.engine.tuning.OutputMerges ||
		body.Model.watchesVariable(loop.OutputCollection, false) || body.Instance.OutputOverwritten {
		if f = tx.Variables.MergeOutputs(body); f != nil {
			dropBufferedOutputs(tx, body) // the failed result must not fail other iterations; the retry buffers it again
		}
	}
	return f
}

// MergeOutputs merges the buffered results of a multi-instance body into its output collection.
func (vs *Variables) MergeOutputs(body *Node) *Failure {
	name := body.Element.Loop.OutputCollection
	if body.Instance.BufferedOutputs == 0 {
		return nil
	}
	v := vs.tx.State.Variable(body.Instance.Key, name)
	if v == nil {
		dropBufferedOutputs(vs.tx, body)
		return nil
	}
	if list := feel.TrustedJSON(v.Value); list.Kind() != feel.KindList {
		return &Failure{Type: ExtractValueError, Message: fmt.Sprintf(
			"A result of '%s' cannot be added to the output collection '%s', which must be an ARRAY but is %s. "+
				"Check whether another element overwrites this variable.",
			body.Element.ID, name, list.TypeName())}
	}
	var numbers []int32
	var results [][]byte
	vs.tx.State.Loops.EachResult(body.Instance.Key, func(number int32, result []byte) {
		numbers, results = append(numbers, number), append(results, result)
	})
	at := -1
	gathered, length := replaceItems(v.Value, func() (int, []byte) {
		if at++; at < len(numbers) {
			return int(numbers[at]) - 1, results[at]
		}
		return -1, nil
	})
	if last := numbers[len(numbers)-1]; int(last) > length {
		return &Failure{Type: ExtractValueError, Message: fmt.Sprintf(
			"The result %d of '%s' cannot be added to the output collection '%s', which has only %d items. "+
				"Check whether another element overwrites this variable.",
			last, body.Element.ID, name, length)}
	}
	dropBufferedOutputs(vs.tx, body)
	vs.write(body, name, v, state.Variable{Value: gathered})
	return nil
}

// noteOverwrittenOutput marks a multi-instance body if value replaces its output collection and is too short.
func (vs *Variables) noteOverwrittenOutput(body *Node, name string, value []byte) {
	if body.Element.Loop != nil && name == body.Element.Loop.OutputCollection {
		items, _ := feel.TrustedJSON(value).AsList()
		body.Instance.OutputOverwritten = len(items) < int(body.Instance.Total)
		vs.tx.Instances.MarkDirty(body.Instance)
	}
}

func dropBufferedOutputs(tx *Tx, body *Node) {
	if body.Instance.BufferedOutputs > 0 {
		body.Instance.BufferedOutputs = 0
		tx.Instances.MarkDirty(body.Instance)
		tx.State.Loops.DropResults(body.Instance.Key)
	}
}

// mergeOutputsForAccess merges buffered results before the variable name, or all variables for "", is accessed.
func (vs *Variables) mergeOutputsForAccess(i *state.Instance, name string) {
	if body := vs.tx.Instances.Node(i.Key); name == "" || name == body.Element.Loop.OutputCollection {
		_ = vs.MergeOutputs(body) // an overwritten collection raises an incident at a later merge
	}
}

// OutputVariableName returns the variable if e is a plain variable or a path into one (=r.total), and otherwise "".
func OutputVariableName(e bpmn.Expression) string {
	path := strings.Split(strings.TrimPrefix(e.Source, "="), ".")
	for i := range path {
		path[i] = strings.TrimSpace(path[i])
		if strings.ContainsFunc(path[i], func(r rune) bool {
			return r != '_' && !unicode.IsLetter(r) && !unicode.IsDigit(r)
		}) {
			return "" // not a plain path
		}
	}
	if e.Parsed == nil || !slices.Equal(e.Parsed.Variables(), path[:1]) {
		return ""
	}
	return path[0]
}
