package secret

import (
	"bytes"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/tutti-io/tutti/feel"
)

// Tracer finds the placeholders that an expression produces. The caller evaluates the expression twice, with Plain and
// with Marked as the value of Root. User data is the same in both results, so they differ only at real placeholders.
type Tracer struct {
	Plain  feel.Value // references yield placeholders
	Marked feel.Value // references yield markers of the same length
	names  map[string]bool
}

// NewTracer returns the tracer of an expression. root is the value of Root without secrets. secretVariables is the part
// of root.vars in which references count: the cluster variables of kind SECRET_REFERENCE.
func NewTracer(e *feel.Expression, root, secretVariables feel.Value) *Tracer {
	references := e.References(Root)
	var entries []feel.Entry
	for _, r := range references {
		if name, ok := NameOf(r); ok && IsValidName(name) {
			entries = append(entries, feel.Entry{Key: name, Value: feel.String(Prefix + name)})
		}
	}
	trusted := feel.NewContext(feel.Entry{Key: "vars", Value: secretVariables})
	if len(entries) > 0 {
		placeholders := feel.NewContext(entries...)
		root, trusted = root.With("secrets", placeholders), trusted.With("secrets", placeholders)
	}
	t := &Tracer{Plain: root, names: map[string]bool{}}
	selected := &pathTree[bool]{}
	for _, r := range references {
		selected.at(r.Path[1:]).value = true
	}
	t.Marked = t.mark(root, trusted, selected)
	return t
}

// Names returns the sorted names of the secrets that the expression refers to, directly or through cluster variables.
func (t *Tracer) Names() []string { return slices.Sorted(maps.Keys(t.names)) }

// marker returns the text that stands for a secret in Tracer.Marked. It states the length of the name, so that
// appended text cannot extend the name.
func marker(name string) string { return fmt.Sprintf("#%0*d%s", len(Prefix)-1, len(name), name) }

// mark replaces references with markers in the parts of v that are selected and that also exist in trusted.
func (t *Tracer) mark(v, trusted feel.Value, selected *pathTree[bool]) feel.Value {
	if text, ok := trusted.AsString(); ok && selected.value {
		return feel.String(referencePattern.ReplaceAllStringFunc(text, func(reference string) string {
			name := reference[len(Prefix):]
			t.names[name] = true
			return marker(name)
		}))
	}
	if trusted.Len() == 0 {
		return v
	}
	return mapChildren(v, func(key string, child feel.Value) feel.Value {
		inner := selected
		if !selected.value && v.Kind() == feel.KindContext { // a path applies to each item of a list
			if inner = selected.children[key]; inner == nil {
				return child
			}
		}
		return t.mark(child, childOf(trusted, key), inner)
	})
}

// Bindings compares the two results of the expression, which is mapped to the variable path target. It returns false if
// they differ in anything but complete placeholders, which means that the expression has transformed one.
func (t *Tracer) Bindings(target []string, plain, marked feel.Value) (found []Binding, ok bool) {
	if plain.Kind() != marked.Kind() || plain.Len() != marked.Len() {
		return nil, false
	}
	switch plain.Kind() {
	case feel.KindString:
		text, _ := plain.AsString()
		markedText, _ := marked.AsString()
		placeholders, ok := t.findPlaceholders(text, markedText)
		if len(placeholders) > 0 {
			found = []Binding{{Path: slices.Clone(target), Digest: digest(text), Placeholders: placeholders}}
		}
		return found, ok
	case feel.KindList, feel.KindContext:
		for key, child := range children(plain) {
			inner, ok := t.Bindings(append(slices.Clip(target), key), child, childOf(marked, key))
			if !ok {
				return nil, false
			}
			found = append(found, inner...)
		}
		return found, true
	}
	return nil, bytes.Equal(plain.AppendJSON(nil), marked.AppendJSON(nil))
}

func (t *Tracer) findPlaceholders(plain, marked string) (found []Placeholder, ok bool) {
	if len(plain) != len(marked) {
		return nil, false
	}
	for i := 0; i < len(plain); i++ {
		if plain[i] == marked[i] {
			continue
		}
		rest, ok := strings.CutPrefix(plain[i:], Prefix)
		if !ok {
			return nil, false
		}
		length, err := strconv.Atoi(marked[i+1 : i+len(Prefix)])
		if err != nil || length < 0 || length > len(rest) {
			return nil, false
		}
		name := rest[:length]
		if !t.names[name] || !strings.HasPrefix(marked[i:], marker(name)) {
			return nil, false
		}
		found = append(found, Placeholder{Offset: i, Name: strings.Clone(name)})
		i += len(Prefix) + length - 1
	}
	return found, true
}
