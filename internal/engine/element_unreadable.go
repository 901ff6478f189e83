package engine

// A bug or disk corruption can make a deployed model unparsable. Its instances cannot continue, but they can be
// canceled, because the state records everything that belongs to them.

// init registers the element types that this file implements.
func init() {
	register(unreadableType, elementKind{behavior: unreadable{}, isScope: true})
}

// unreadable is the behavior of placeholder elements. It terminates any kind of element without running listeners.
type unreadable struct{ passThrough }

func (unreadable) terminate(tx *Tx, n *Node) bool {
	n.Instance.Forced = true
	multiInstance{}.terminate(tx, n)
	userTask{}.terminate(tx, n)
	return callActivity{}.terminate(tx, n)
}
