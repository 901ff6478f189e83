package feel

import "slices"

// Reference is a name in an expression together with the properties selected from it, such as order.customer.id.
type Reference struct {
	Path                 []string
	InList               bool // inside a list literal or the result of a for expression
	InConditionalContext bool // inside a context literal in a branch of an if expression
}

// References returns the references that start with the name root, or nil if root is not a free variable.
func (e *Expression) References(root string) (found []Reference) {
	if !slices.Contains(e.names, root) {
		return nil
	}
	var visit func(n node, at Reference, inBranch bool)
	visit = func(n node, at Reference, inBranch bool) {
		if at.Path = pathOf(n); at.Path != nil {
			if at.Path[0] == root {
				found = append(found, at)
			}
			return
		}
		for _, child := range children(n) {
			inner, innerInBranch := at, inBranch
			switch n := n.(type) {
			case *listNode:
				inner.InList = true
			case *iterationNode:
				inner.InList = at.InList || n.kind == iterateFor && child == n.inner
			case *contextNode:
				inner.InConditionalContext = inBranch
			case *ifNode:
				innerInBranch = inBranch || child != n.condition
			}
			visit(child, inner, innerInBranch)
		}
	}
	visit(e.tree, Reference{}, false)
	return found
}

// pathOf returns the names of a variable and its selected properties, or nil if n is another kind of expression.
func pathOf(n node) []string {
	switch n := n.(type) {
	case *refNode:
		return slices.Clone(n.names)
	case *pathNode:
		if path := pathOf(n.x); path != nil {
			return append(path, n.key)
		}
	}
	return nil
}

// StringLiterals returns the values of the expression's string literals.
func (e *Expression) StringLiterals() (found []string) {
	for pending := []node{e.tree}; len(pending) > 0; pending = append(pending[1:], children(pending[0])...) {
		if literal, ok := pending[0].(*literalNode); ok {
			if text, ok := literal.value.AsString(); ok {
				found = append(found, text)
			}
		}
	}
	return found
}
