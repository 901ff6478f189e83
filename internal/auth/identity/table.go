package identity

import (
	"hash/maphash"
	"iter"
	"maps"
)

// table is a map that never changes: with copies the small part that a key falls into, and shares the rest.
type table[K comparable, V any] struct {
	parts *[tableParts]map[K]V
	count int
}

const tableParts = 256

var seed = maphash.MakeSeed() // where a key lies is nobody's business but this process's

func part[K comparable](k K) int { return int(maphash.Comparable(seed, k) % tableParts) }

func (t table[K, V]) get(k K) (v V, ok bool) {
	if t.parts == nil {
		return v, false
	}
	v, ok = t.parts[part(k)][k]
	return v, ok
}

func (t table[K, V]) with(k K, v V) table[K, V] {
	parts, at := new([tableParts]map[K]V), part(k)
	if t.parts != nil {
		*parts = *t.parts
	}
	if _, had := parts[at][k]; !had {
		t.count++
	}
	if parts[at] = maps.Clone(parts[at]); parts[at] == nil {
		parts[at] = map[K]V{}
	}
	parts[at][k] = v
	return table[K, V]{parts, t.count}
}

func (t table[K, V]) without(k K) table[K, V] {
	if _, has := t.get(k); !has {
		return t
	}
	parts, at := new([tableParts]map[K]V), part(k)
	*parts = *t.parts
	parts[at] = maps.Clone(parts[at])
	delete(parts[at], k)
	return table[K, V]{parts, t.count - 1}
}

// entries visits all, in no order.
func (t table[K, V]) entries() iter.Seq2[K, V] {
	return func(yield func(K, V) bool) {
		if t.parts == nil {
			return
		}
		for _, p := range t.parts {
			for k, v := range p {
				if !yield(k, v) {
					return
				}
			}
		}
	}
}

// all visits the values, in no order.
func (t table[K, V]) all() iter.Seq[V] {
	return func(yield func(V) bool) {
		for _, v := range t.entries() {
			if !yield(v) {
				return
			}
		}
	}
}
