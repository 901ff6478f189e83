package xmlread

import (
	"io"
)

// Root returns the namespace and local name of a file's root element, or empty strings if the file is not XML.
func Root(data []byte) (space, name string) {
	var root rootFinder
	_ = Read(data, len(data), "", &root) // always fails, at the root element or earlier
	return root.space, root.name
}

// rootFinder is a Builder that records the root element's name and stops reading.
type rootFinder struct{ space, name string }

func (r *rootFinder) Begin(e *Element) (bool, error) {
	r.space, r.name = e.Space, e.Name
	return false, io.EOF
}

func (*rootFinder) Text([]byte, int) {}

func (*rootFinder) End() {}
