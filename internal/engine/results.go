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

// The results of a multi-instance activity go into its output collection, each at the place of its item. A long list is not written anew for
// each of them: results wait as rows of their own until there are enough, or until somebody reads the list.

// resultLots is how often an output collection is written at most, besides when it is read.
const resultLots = 64

// collect keeps the output element of an inner instance that completes.
func (b *Batch) collect(body, n *node) *failure {
	loop := body.el.Loop
	if loop.OutputCollection == "" {
		return nil
	}
	r, f := b.evaluate(loop.OutputElement, scopeVariables{b, n.inst.Key})
	if f != nil {
		return f
	}
	b.tx.PutLoopResult(body.inst.Key, n.inst.Loop, r.AppendJSON(nil))
	body.inst.Results++
	b.put(body.inst)
	if int(body.inst.Results) > int(body.inst.Total)/resultLots {
		return b.gatherResults(body)
	}
	return nil
}

// gatherResults puts the results that wait into the output collection.
func (b *Batch) gatherResults(body *node) *failure {
	name := body.el.Loop.OutputCollection
	if body.inst.Results == 0 {
		return nil
	}
	v := b.tx.Variable(body.inst.Key, name)
	if v == nil {
		b.dropResults(body)
		return nil
	}
	if list := feel.TrustedJSON(v.Value); list.Kind() != feel.KindList {
		return &failure{Type: extractValueError, Message: fmt.Sprintf(
			"A result of '%s' cannot be put into the output collection '%s', which is no ARRAY any more but %s. Do several elements write to this variable?",
			body.el.ID, name, list.TypeName())}
	}
	var numbers []int32
	var results [][]byte
	b.tx.EachLoopResult(body.inst.Key, func(number int32, result []byte) {
		numbers, results = append(numbers, number), append(results, result)
	})
	at := -1
	gathered, length := spliced(v.Value, func() (int, []byte) {
		if at++; at < len(numbers) {
			return int(numbers[at]) - 1, results[at]
		}
		return -1, nil
	})
	if last := numbers[len(numbers)-1]; int(last) > length {
		return &failure{Type: extractValueError, Message: fmt.Sprintf(
			"The result %d of '%s' cannot be put into the output collection '%s', which has only %d items. Do several elements write to this variable?",
			last, body.el.ID, name, length)}
	}
	b.dropResults(body)
	b.setLocal(body, name, gathered)
	return nil
}

func (b *Batch) dropResults(body *node) {
	if body.inst.Results > 0 {
		body.inst.Results = 0
		b.put(body.inst)
		b.tx.DropLoopResults(body.inst.Key)
	}
}

// upToDate brings the variables of a scope up to date before somebody reads the one of a name, or all of them.
func (b *Batch) upToDate(i *state.Instance, name string) {
	if body := b.node(i.Key); name == "" || name == body.el.Loop.OutputCollection {
		_ = b.gatherResults(body) // a list that somebody else spoiled is an incident when the next result comes
	}
}

// collects names the variable into which a loop or an ad-hoc sub-process collects, and what it collects; empty: nothing.
func collects(el *bpmn.Element) (collection string, result bpmn.Expression) {
	switch {
	case el.Loop != nil:
		return el.Loop.OutputCollection, el.Loop.OutputElement
	case el.AdHoc != nil:
		return el.AdHoc.OutputCollection, el.AdHoc.OutputElement
	}
	return "", result
}

// collected is what an element instance has collected so far, nil when it collects nothing.
func (b *Batch) collected(n *node) []byte {
	name, _ := collects(n.el)
	if name == "" || n.inst.Stage < state.Work {
		return nil
	}
	if n.el.Loop != nil {
		_ = b.gatherResults(n) // of a list that somebody else spoiled nothing can be kept
	}
	if v := b.tx.Variable(n.inst.Key, name); v != nil {
		return v.Value
	}
	return nil
}

// goOnCollecting lets an element instance that has become another element go on with what it has collected, under the name that this has now.
func (b *Batch) goOnCollecting(n *node, was *bpmn.Element, list []byte) {
	if scope := b.parent(n); scope != nil && scope.el.Inner == n.el { // what it makes stays with it until it is collected
		_, result := collects(scope.el)
		if name := resultName(result); name != "" && b.tx.Variable(n.inst.Key, name) == nil {
			b.setLocal(n, name, []byte("null"))
		}
	}
	if n.inst.Stage < state.Work {
		return // it begins by itself
	}
	old, _ := collects(was)
	if name, _ := collects(n.el); name != "" && name != old {
		if list == nil {
			list = feel.List(make([]feel.Value, n.inst.Total)...).AppendJSON(nil)
		}
		b.setLocal(n, name, list)
	}
}

// resultName is the variable that an output element is nothing but, or a path into (=r.total); else it is empty.
func resultName(e bpmn.Expression) string {
	path := strings.Split(strings.TrimPrefix(e.Source, "="), ".")
	for i := range path {
		path[i] = strings.TrimSpace(path[i])
		if strings.ContainsFunc(path[i], func(r rune) bool { return r != '_' && !unicode.IsLetter(r) && !unicode.IsDigit(r) }) {
			return "" // something is done to it
		}
	}
	if e.Parsed == nil || !slices.Equal(e.Parsed.Variables(), path[:1]) {
		return ""
	}
	return path[0]
}
