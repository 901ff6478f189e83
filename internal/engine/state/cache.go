package state

import (
	"bytes"
	"slices"
)

// Cache is a KV that keeps the rows of recently used entities in memory from one transaction to the next, and buffers a
// transaction's writes until Flush. It serves one partition, all of whose writes must pass through it. It is not safe
// for concurrent use.
//
// It caches groups: all rows whose keys start with the same table and entity key. The variables of a scope form a
// group; in the other cached tables a group is one row. A group is cached completely or not at all, so the cache also
// answers scans and lookups of missing variables.
type Cache struct {
	buffer      writeBuffer
	groups      map[groupID]group
	bytes       int
	limit       int
	activeScans int // of cached groups
	writes      int
}

// groupID is the common prefix of a group's keys: partition, table and entity key.
type groupID [groupIDLength]byte

type group struct {
	rows  []cachedRow // in key order
	bytes int
}

type cachedRow struct{ key, value []byte }

const (
	tablePrefixLength = 3 // partition and table
	groupIDLength     = tablePrefixLength + 8
	maxGroupBytes     = 128 << 10
	cacheOverhead     = 96 // approximate bytes per group and per row, besides keys and values
)

// NewCache returns an empty cache of about limit bytes.
func NewCache(limit int) *Cache {
	buffer := writeBuffer{limit: min(limit, maxBufferedBytes), byHash: map[uint64]int{}}
	return &Cache{buffer: buffer, groups: map[groupID]group{}, limit: limit}
}

// Wrap starts the next transaction, which reads and writes kv. It panics if the previous transaction has buffered
// writes, because they would be committed with the wrong one.
func (c *Cache) Wrap(kv KV) KV {
	if len(c.buffer.writes) > 0 {
		panic("state: the previous transaction has ended without Cache.Flush or Cache.Reset")
	}
	c.buffer.store = kv
	return c
}

// Flush writes the buffered changes to the KV that was passed to Wrap. Call it before committing.
func (c *Cache) Flush() { c.buffer.flush() }

// Reset empties the cache and drops buffered writes. Call it after discarding a transaction that has written anything.
func (c *Cache) Reset() { *c = *NewCache(c.limit) }

// groupOf returns the group of a key, and whether its table is cached.
func groupOf(key []byte) (id groupID, isCacheable bool) {
	if len(key) == tablePrefixLength && table(key[2]) == tableMeta {
		copy(id[:], key)
		return id, true
	}
	if len(key) >= groupIDLength {
		switch table(key[2]) {
		case tableInstance, tableProcess, tableVariable, tableJob, tableTimer, tableDefinition:
			return groupID(key), true
		}
	}
	return id, false
}

func (id groupID) isSingleRow() bool { return table(id[2]) != tableVariable }

func (g *group) search(key []byte) (index int, found bool) {
	return slices.BinarySearchFunc(g.rows, key, func(r cachedRow, key []byte) int { return bytes.Compare(r.key, key) })
}

// set copies a row into g. It does not copy one that makes g too large to be cached.
func (g *group) set(key, value []byte) {
	i := g.delete(key)
	if g.bytes += len(key) + len(value) + cacheOverhead; g.bytes <= maxGroupBytes {
		data := append(append(make([]byte, 0, len(key)+len(value)), key...), value...)
		g.rows = slices.Insert(g.rows, i, cachedRow{data[:len(key):len(key)], data[len(key):]})
	}
}

// delete removes a row from g if it exists, and returns the index at which it belongs.
func (g *group) delete(key []byte) int {
	i, found := g.search(key)
	if found {
		g.bytes -= len(key) + len(g.rows[i].value) + cacheOverhead
		g.rows = slices.Delete(g.rows, i, i+1)
	}
	return i
}

// take removes a group from the cache. It returns the group for modification, unless a scan may be reading it.
func (c *Cache) take(id groupID) (group, bool) {
	g, ok := c.groups[id]
	if ok {
		delete(c.groups, id)
		c.bytes -= g.bytes + cacheOverhead
	}
	if c.activeScans > 0 {
		return group{}, false
	}
	return g, ok
}

// add caches a group that is not in the cache, and evicts arbitrary groups if the cache is full.
func (c *Cache) add(id groupID, g group) {
	if g.bytes > maxGroupBytes {
		return
	}
	if c.bytes += g.bytes + cacheOverhead; c.bytes > c.limit {
		for other := range c.groups {
			if c.take(other); c.bytes <= c.limit {
				break
			}
		}
	}
	c.groups[id] = g
}

// Get implements KV.
func (c *Cache) Get(key []byte, read func([]byte)) bool {
	id, isCacheable := groupOf(key)
	if !isCacheable {
		return c.buffer.Get(key, read)
	}
	if g, ok := c.groups[id]; ok {
		i, found := g.search(key)
		if found {
			read(g.rows[i].value)
		}
		return found
	}
	return c.buffer.Get(key, func(value []byte) {
		if id.isSingleRow() {
			var g group
			g.set(key, value)
			c.add(id, g)
		}
		read(value)
	})
}

// Set implements KV. It skips the write if the cached row already has the value. That is common for a scope in
// which one child has ended and the next has started.
func (c *Cache) Set(key, value []byte) {
	c.writes++
	id, isCacheable := groupOf(key)
	if !isCacheable {
		c.buffer.Set(key, value)
		return
	}
	g, isCached := c.take(id)
	switch i, found := g.search(key); {
	case found && bytes.Equal(g.rows[i].value, value):
		c.add(id, g)
		return
	case isCached && !found:
		c.buffer.insert(key, value)
	default:
		c.buffer.Set(key, value)
	}
	if isCached || id.isSingleRow() {
		g.set(key, value)
		c.add(id, g)
	}
}

// Delete implements KV. It evicts the whole group, because the rows of a group are deleted together.
func (c *Cache) Delete(key []byte) {
	c.buffer.Delete(key)
	c.writes++
	if id, isCacheable := groupOf(key); isCacheable {
		c.take(id)
	}
}

// Scan implements KV. Only scans of exactly one group use the cache.
func (c *Cache) Scan(lower, upper []byte, visit func(key, value []byte) bool) {
	id, isCacheable := groupOf(lower)
	if !isCacheable || len(lower) != groupIDLength || !bytes.Equal(upper, successor(lower)) {
		c.buffer.Scan(lower, upper, visit)
		return
	}
	g, ok := c.groups[id]
	if !ok {
		c.scanAndAdd(id, lower, upper, visit)
		return
	}
	c.activeScans++
	defer func() { c.activeScans-- }()
	for _, r := range g.rows {
		if !visit(r.key, r.value) {
			return
		}
	}
}

// scanAndAdd scans a group in the store, and caches it if visit reads all of it and writes nothing.
func (c *Cache) scanAndAdd(id groupID, lower, upper []byte, visit func(key, value []byte) bool) {
	g, isComplete, writes := group{}, true, c.writes
	c.buffer.Scan(lower, upper, func(key, value []byte) bool {
		g.set(key, value)
		isComplete = visit(key, value)
		return isComplete
	})
	if isComplete && writes == c.writes {
		c.take(id) // visit may have read it too
		c.add(id, g)
	}
}

// DeclareNoVariables tells the transaction's Cache, if it has one, that a scope has no variables yet. Variables that
// are added later are cached without reading the store. If the scope does have variables, their deletion can be lost.
func (tx *Tx) DeclareNoVariables(scope int64) {
	if c, ok := tx.kv.(*Cache); ok {
		id := groupID(tx.variableKey(scope, ""))
		c.take(id)
		c.add(id, group{rows: make([]cachedRow, 0, 4)})
	}
}
