package bpmn

import "fmt"

// IndexTable lists the stable names of a process's elements and flows by index. Store it with any persisted index and
// pass it to [Process.RestoreIndexes] after reparsing, because a later parser may order elements differently.
type IndexTable struct{ Elements, Flows []string }

// IndexTable returns the current index assignment.
func (p *Process) IndexTable() IndexTable {
	n := IndexTable{make([]string, len(p.Elements)), make([]string, len(p.Flows))}
	elements, flows := nameDeduplicator{}, nameDeduplicator{}
	for i, e := range p.Elements {
		n.Elements[i] = elements.uniqueName(e.stableName())
	}
	for i, f := range p.Flows {
		n.Flows[i] = flows.uniqueName(f.stableName())
	}
	return n
}

// stableName returns a name for e that depends only on the XML.
func (e *Element) stableName() string {
	switch {
	case e.Scope != nil && e.Scope.Inner == e && e.Scope.ID == e.ID:
		return e.ID + "#inner"
	case e.ID == "":
		return fmt.Sprintf("%s@%d", e.xmlName, e.Line)
	}
	return e.ID
}

func (f *Flow) stableName() string {
	if f.ID == "" {
		return f.Source.stableName() + " -> " + f.Target.stableName()
	}
	return f.ID
}

// nameDeduplicator adds a numeric suffix to repeated names.
type nameDeduplicator map[string]int

// uniqueName returns s on its first occurrence, and then s~2, s~3 and so on.
func (d nameDeduplicator) uniqueName(s string) string {
	if d[s]++; d[s] > 1 {
		return fmt.Sprintf("%s~%d", s, d[s])
	}
	return s
}

// RestoreIndexes reorders elements and flows to match n and appends those that n lacks. It fails if an entry of n no
// longer exists. Call it before the process is used.
func (p *Process) RestoreIndexes(n IndexTable) error {
	current := p.IndexTable()
	var err error
	if p.Elements, err = reorder("element", p.Elements, current.Elements, n.Elements); err != nil {
		return err
	}
	if p.Flows, err = reorder("sequence flow", p.Flows, current.Flows, n.Flows); err != nil {
		return err
	}
	for i, e := range p.Elements {
		e.Index = i
	}
	for i, f := range p.Flows {
		f.Index = i
	}
	return nil
}

// reorder sorts items, whose names are in current, into the order of wanted.
func reorder[T any](what string, items []*T, current, wanted []string) ([]*T, error) {
	index := make(map[string]int, len(current))
	for i, name := range current {
		index[name] = i
	}
	out := make([]*T, 0, len(items))
	for _, name := range wanted {
		i, ok := index[name]
		if !ok {
			return nil, fmt.Errorf(
				"the %s '%s', which had a number when the process was deployed, is not found in its file any more", what, name)
		}
		out = append(out, items[i])
		delete(index, name)
	}
	for i, name := range current {
		if _, left := index[name]; left {
			out = append(out, items[i])
		}
	}
	return out, nil
}
