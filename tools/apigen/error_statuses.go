package apigen

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// sharedResponses maps a status code to the name of its shared response component.
var sharedResponses = map[string]string{
	"400": "InvalidData",
	"401": "Unauthorized",
	"403": "Forbidden",
	"404": "NotFound",
	"409": "Conflict",
	"415": "UnsupportedMediaType",
}

// AddErrorStatuses adds error responses that the upstream specification omits. statuses lists operation ids by status
// code, such as {"409": ["createRole"]}. It is idempotent.
func AddErrorStatuses(structure, statuses *Node) error {
	operations := map[string]*Node{}
	for _, path := range structure.Get("paths").Members {
		for _, method := range path.Value.Members {
			operations[method.Value.Get("operationId").Text()] = method.Value.Get("responses")
		}
	}
	for _, status := range statuses.Members {
		shared := sharedResponses[status.Name]
		if shared == "" {
			return fmt.Errorf("no shared response for status %q", status.Name)
		}
		for _, id := range status.Value.Strings() {
			responses := operations[id]
			if responses == nil {
				return fmt.Errorf("status %s: unknown operation %q", status.Name, id)
			}
			if responses.Get(status.Name) != nil {
				continue
			}
			ref := NewObject()
			ref.Set("$ref", NewString("#/components/responses/"+shared))
			responses.Set(status.Name, ref)
			slices.SortStableFunc(responses.Members, func(a, b Member) int { return cmp.Compare(a.Name, b.Name) })
		}
	}
	return nil
}

// relaxKeyUnions replaces oneOf by anyOf in unions of keys. All keys have the same format, so no value would match
// exactly one of them.
func relaxKeyUnions(n *Node) {
	for i, m := range n.Members {
		if m.Name == "oneOf" && !slices.ContainsFunc(m.Value.Items, func(item *Node) bool {
			return !strings.HasSuffix(item.Get("$ref").Text(), "Key")
		}) {
			n.Members[i].Name = "anyOf"
		}
		relaxKeyUnions(m.Value)
	}
	for _, item := range n.Items {
		relaxKeyUnions(item)
	}
}

// keyAlternatives returns the alternatives of an anyOf schema, or nil.
func keyAlternatives(n *Node) []*Node {
	if choice := n.Get("anyOf"); choice != nil {
		return choice.Items
	}
	return nil
}
