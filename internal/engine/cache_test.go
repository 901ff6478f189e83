package engine

import (
	"fmt"
	"testing"
)

func TestAFullCacheDropsOne(t *testing.T) {
	cache := map[string]int{}
	for i := range maxCacheEntries + 10 {
		evictIfFull(cache)
		cache[fmt.Sprint(i)] = i
	}
	if len(cache) != maxCacheEntries {
		t.Errorf("%d are left of %d", len(cache), maxCacheEntries)
	}
}

// TestParsedModelsAreKeptByTheSizeOfTheirFiles: sixty versions of a large model took 1.5 GB when models were only counted.
func TestParsedModelsAreKeptByTheSizeOfTheirFiles(t *testing.T) {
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
			t.Errorf("%d is not there for whoever asked for it", key)
		}
	}
	if got := sum(); got > maxCachedFileBytes || got < maxCachedFileBytes/2 || got != p.bytes {
		t.Errorf("files of %d bytes are kept, and %d counted", got, p.bytes)
	}
	p.put(100, "larger than all together may be", maxCachedFileBytes+1)
	if len(p.models) != 1 || p.get(100) == "" {
		t.Errorf("%d are kept beside the largest", len(p.models)-1)
	}
	for key := range int64(2 * maxCacheEntries) {
		p.put(key, "small", 1)
		p.put(key, "again", 2)
	}
	if len(p.models) != maxCacheEntries || p.bytes != sum() {
		t.Errorf("%d small ones are kept, %d bytes counted, %d there", len(p.models), p.bytes, sum())
	}
	for key := range int64(2 * maxCacheEntries) {
		p.remove(key)
	}
	if p.bytes != 0 || len(p.models) != 0 {
		t.Errorf("%d bytes are left of nothing", p.bytes)
	}
}
