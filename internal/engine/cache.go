package engine

// evictIfFull removes an arbitrary entry from a full cache. Unlike evicting the oldest entry, this keeps most hits when
// slightly more keys than fit are used in rotation.
func evictIfFull[K comparable, V any](cache map[K]V, limit int) {
	if len(cache) < limit {
		return
	}
	for key := range cache {
		delete(cache, key)
		return
	}
}

// maxCachedFileBytes bounds the total source size of the models in a modelCache. A parsed model takes 1.3 to 6 times
// the size of its file, so at most 120 MB.
const maxCachedFileBytes = 20 << 20

// modelCache holds parsed models, bounded by their number and by the size of their source files.
type modelCache[M any] struct {
	models map[int64]cachedModel[M]
	bytes  int
}

type cachedModel[M any] struct {
	model M
	bytes int // size of the source file
}

// get returns the cached model, or the zero value.
func (p *modelCache[M]) get(key int64) M { return p.models[key].model }

// put caches m and evicts arbitrary entries to make room. It accepts an oversized model too, which would otherwise be
// parsed again at every step.
func (p *modelCache[M]) put(key int64, m M, bytes int) {
	p.remove(key)
	for other := range p.models {
		if p.bytes+bytes <= maxCachedFileBytes && len(p.models) < maxCacheEntries {
			break
		}
		p.remove(other)
	}
	if p.models == nil {
		p.models = map[int64]cachedModel[M]{}
	}
	p.models[key] = cachedModel[M]{m, bytes}
	p.bytes += bytes
}

func (p *modelCache[M]) remove(key int64) {
	p.bytes -= p.models[key].bytes
	delete(p.models, key)
}

func (p *modelCache[M]) reset() { *p = modelCache[M]{} }
