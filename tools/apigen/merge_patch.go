package apigen

// MergePatch applies a JSON merge patch (RFC 7396) to the object target: objects are merged, null removes a member, and
// any other value replaces it.
func MergePatch(target, patch *Node) {
	for _, m := range patch.Members {
		switch {
		case m.Value.kind == objectNode:
			if old := target.Get(m.Name); old == nil || old.kind != objectNode {
				target.Set(m.Name, NewObject())
			}
			MergePatch(target.Get(m.Name), m.Value)
		case m.Value.kind == scalarNode && m.Value.Scalar == nil:
			target.Remove(m.Name)
		default:
			target.Set(m.Name, m.Value)
		}
	}
}
