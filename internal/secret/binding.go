package secret

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"strings"

	"github.com/tutti-io/tutti/feel"
)

// Binding locates the placeholders in one string that an input mapping produced.
type Binding struct {
	Path         []string // the variable's name, followed by property names and list indexes
	Digest       []byte   // of the whole string, so that the text around a placeholder cannot be changed either
	Placeholders []Placeholder
}

// Placeholder is the position of a secret's placeholder in a string.
type Placeholder struct {
	Offset int // in bytes
	Name   string
}

func digest(text string) []byte {
	sum := sha256.Sum256([]byte(text))
	return sum[:]
}

// Text returns the bound string within the value of its variable, and reports whether it is unchanged.
func (b Binding) Text(variable feel.Value) (string, bool) {
	for _, key := range b.Path[1:] {
		variable = childOf(variable, key)
	}
	text, _ := variable.AsString()
	return text, bytes.Equal(digest(text), b.Digest)
}

// Substitute returns a context of the bound variables, with values from lookup in place of their placeholders. It
// ignores bindings of variables that are absent from variables, because the worker did not fetch them.
func Substitute(
	variables feel.Value, bindings []Binding, lookup func(name string) (string, error),
) (feel.Value, error) {
	replacements, bound := &pathTree[string]{}, feel.NewContext()
	for _, b := range bindings {
		variable, isFetched := variables.Get(b.Path[0])
		if !isFetched {
			continue
		}
		text, ok := b.Text(variable)
		if !ok {
			return feel.Null, fmt.Errorf("the variable '%s', which refers to %s, was overwritten: restore the value that "+
				"its input mapping produced", strings.Join(b.Path, "."), Prefix+b.Placeholders[0].Name)
		}
		var out strings.Builder
		copied := 0
		for _, p := range b.Placeholders {
			value, err := lookup(p.Name)
			if err != nil {
				return feel.Null, err
			}
			out.WriteString(text[copied:p.Offset] + value)
			copied = p.Offset + len(Prefix) + len(p.Name)
		}
		replacements.at(b.Path).value = out.String() + text[copied:]
		bound = bound.With(b.Path[0], variable)
	}
	return replaceStrings(bound, replacements), nil
}

func replaceStrings(v feel.Value, replacements *pathTree[string]) feel.Value {
	switch {
	case replacements == nil:
		return v
	case v.Kind() == feel.KindString:
		return feel.String(replacements.value)
	}
	return mapChildren(v, func(key string, child feel.Value) feel.Value {
		return replaceStrings(child, replacements.children[key])
	})
}
