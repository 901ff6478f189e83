package apigen

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// sharedAnswers are the answers to which operations refer, by status.
var sharedAnswers = map[string]string{
	"400": "InvalidData", "401": "Unauthorized", "403": "Forbidden", "404": "NotFound", "409": "Conflict", "415": "UnsupportedMediaType",
}

// Complete lists in a structure the failures that operations answer and that its publisher left out. answers has the ids of
// the operations by status: {"409": ["createRole"]}. Completing what is complete changes nothing.
func Complete(structure, answers *Node) error {
	operations := map[string]*Node{}
	for _, path := range structure.Get("paths").Members {
		for _, method := range path.Value.Members {
			operations[method.Value.Get("operationId").Text()] = method.Value.Get("responses")
		}
	}
	for _, status := range answers.Members {
		shared := sharedAnswers[status.Name]
		if shared == "" {
			return fmt.Errorf("answers: operations share no answer for the status %q", status.Name)
		}
		for _, id := range status.Value.Texts() {
			responses := operations[id]
			if responses == nil {
				return fmt.Errorf("answers: %s: there is no operation %q", status.Name, id)
			}
			if responses.Get(status.Name) != nil {
				continue
			}
			ref := NewObject()
			ref.Set("$ref", NewText("#/components/responses/"+shared))
			responses.Set(status.Name, ref)
			slices.SortStableFunc(responses.Members, func(a, b Member) int { return cmp.Compare(a.Name, b.Name) })
		}
	}
	return nil
}

// loosen lets a value be more than one of several keys: all keys look alike, so that no value is exactly one of them.
func loosen(n *Node) {
	for i, m := range n.Members {
		if m.Name == "oneOf" && !slices.ContainsFunc(m.Value.Items, func(item *Node) bool { return !strings.HasSuffix(item.Get("$ref").Text(), "Key") }) {
			n.Members[i].Name = "anyOf"
		}
		loosen(m.Value)
	}
	for _, item := range n.Items {
		loosen(item)
	}
}

// keyChoice are the keys that a schema lets a value be.
func keyChoice(n *Node) []*Node {
	if choice := n.Get("anyOf"); choice != nil {
		return choice.Items
	}
	return nil
}
