package secret

import (
	"iter"
	"strconv"

	"github.com/tutti-io/tutti/feel"
)

// pathTree maps paths to values.
type pathTree[T any] struct {
	value    T
	children map[string]*pathTree[T]
}

// at returns the node of a path, creating it if necessary.
func (t *pathTree[T]) at(path []string) *pathTree[T] {
	for _, key := range path {
		if t.children == nil {
			t.children = map[string]*pathTree[T]{}
		}
		if t.children[key] == nil {
			t.children[key] = &pathTree[T]{}
		}
		t = t.children[key]
	}
	return t
}

// children iterates over the entries of a context, or the items of a list with their 0-based indexes as keys.
func children(v feel.Value) iter.Seq2[string, feel.Value] {
	items, isList := v.AsList()
	if !isList {
		return v.Entries()
	}
	return func(yield func(string, feel.Value) bool) {
		for i, item := range items {
			if !yield(strconv.Itoa(i), item) {
				return
			}
		}
	}
}

// childOf returns the child of v with a key as in children, or null.
func childOf(v feel.Value, key string) feel.Value {
	if items, ok := v.AsList(); ok {
		if i, err := strconv.Atoi(key); err == nil && i >= 0 && i < len(items) {
			return items[i]
		}
	}
	child, _ := v.Get(key)
	return child
}

// mapChildren returns a copy of a list or context with change applied to each child.
func mapChildren(v feel.Value, change func(key string, child feel.Value) feel.Value) feel.Value {
	if v.Kind() == feel.KindList {
		var items []feel.Value
		for key, child := range children(v) {
			items = append(items, change(key, child))
		}
		return feel.List(items...)
	}
	var entries []feel.Entry
	for key, child := range children(v) {
		entries = append(entries, feel.Entry{Key: key, Value: change(key, child)})
	}
	return feel.NewContext(entries...)
}
