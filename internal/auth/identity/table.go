package identity

import (
	"hash/maphash"
	"iter"
	"maps"
)

// table is an immutable sharded map. An update copies one shard and shares the others.
type table[K comparable, V any] struct {
	shards *[shardCount]map[K]V
	count  int
}

const shardCount = 256

var seed = maphash.MakeSeed() // shard numbers are never stored, so the seed can be random

func shardOf[K comparable](k K) int { return int(maphash.Comparable(seed, k) % shardCount) }

func (t table[K, V]) get(k K) (v V, ok bool) {
	if t.shards == nil {
		return v, false
	}
	v, ok = t.shards[shardOf(k)][k]
	return v, ok
}

func (t table[K, V]) with(k K, v V) table[K, V] {
	shards, at := new([shardCount]map[K]V), shardOf(k)
	if t.shards != nil {
		*shards = *t.shards
	}
	if _, had := shards[at][k]; !had {
		t.count++
	}
	if shards[at] = maps.Clone(shards[at]); shards[at] == nil {
		shards[at] = map[K]V{}
	}
	shards[at][k] = v
	return table[K, V]{shards, t.count}
}

func (t table[K, V]) without(k K) table[K, V] {
	if _, has := t.get(k); !has {
		return t
	}
	shards, at := new([shardCount]map[K]V), shardOf(k)
	*shards = *t.shards
	shards[at] = maps.Clone(shards[at])
	delete(shards[at], k)
	return table[K, V]{shards, t.count - 1}
}

// entries iterates over all keys and values in no particular order.
func (t table[K, V]) entries() iter.Seq2[K, V] {
	return func(yield func(K, V) bool) {
		if t.shards == nil {
			return
		}
		for _, p := range t.shards {
			for k, v := range p {
				if !yield(k, v) {
					return
				}
			}
		}
	}
}

// values iterates over all values in no particular order.
func (t table[K, V]) values() iter.Seq[V] {
	return func(yield func(V) bool) {
		for _, v := range t.entries() {
			if !yield(v) {
				return
			}
		}
	}
}
