package engine

import (
	"fmt"
	"testing"
)

func TestFullCacheEvictsOneEntry(t *testing.T) {
	cache := map[string]int{}
	for i := range maxCacheEntries + 10 {
		evictIfFull(cache, maxCacheEntries)
		cache[fmt.Sprint(i)] = i
	}
	if len(cache) != maxCacheEntries {
		t.Errorf("%d are left of %d", len(cache), maxCacheEntries)
	}
}

func TestModelCacheIsBoundedByFileSize(t *testing.T) {
	var p modelCache[string]
	sum := func() (bytes int) {
		for _, k := range p.models {
			bytes += k.bytes
		}
		return bytes
	}
	for key := range int64(60) {
		p.put(key, "large", 2_000_000)
		if p.get(key) == "" {
			t.Errorf("model %d is missing right after put", key)
		}
	}
	if got := sum(); got > maxCachedFileBytes || got < maxCachedFileBytes/2 || got != p.bytes {
		t.Errorf("files of %d bytes are cached, and %d counted", got, p.bytes)
	}
	p.put(100, "larger than all together may be", maxCachedFileBytes+1)
	if len(p.models) != 1 || p.get(100) == "" {
		t.Errorf("%d models are cached besides the oversized one", len(p.models)-1)
	}
	for key := range int64(2 * maxCacheEntries) {
		p.put(key, "small", 1)
		p.put(key, "again", 2)
	}
	if len(p.models) != maxCacheEntries || p.bytes != sum() {
		t.Errorf("%d small models are cached, %d bytes counted, %d actual", len(p.models), p.bytes, sum())
	}
	for key := range int64(2 * maxCacheEntries) {
		p.remove(key)
	}
	if p.bytes != 0 || len(p.models) != 0 {
		t.Errorf("%d bytes are counted in an empty cache", p.bytes)
	}
}
