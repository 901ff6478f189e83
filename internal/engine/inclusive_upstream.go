package engine

import (
	"encoding/binary"
	"math/bits"
	"slices"

	"github.com/tutti-io/tutti/bpmn"
)

// The elements from which a token can reach an inclusive join depend only on the model and on the flows that already
// have a token, so the result is cached across process instances.

// maxUpstreamWords bounds the upstreamCache to 16 MB. A full cache is cleared.
const maxUpstreamWords = 1 << 21

// elementSet has a bit for each element of a process.
type elementSet []uint64

func (s elementSet) has(element int32) bool { return s[element>>6]&(1<<(element&63)) != 0 }

// next returns the first element of the set that is not below from, or -1.
func (s elementSet) next(from int32) int32 {
	for ; int(from>>6) < len(s); from = (from | 63) + 1 {
		if rest := s[from>>6] >> (from & 63); rest != 0 {
			return from + int32(bits.TrailingZeros64(rest))
		}
	}
	return -1
}

// add inserts el and reports whether it was absent.
func (s elementSet) add(el *bpmn.Element) bool {
	had := s.has(int32(el.Index))
	s[el.Index>>6] |= 1 << (el.Index & 63)
	return !had
}

// upstreamSet holds the elements from which a token can reach a gateway.
type upstreamSet struct {
	elements elementSet
	isEmpty  bool
	id       int64 // unique for the lifetime of the engine
}

// upstreamCache caches the results of findUpstream.
type upstreamCache struct {
	sets   map[upstreamKey]*upstreamSet
	size   int // in words
	lastID int64
}

type upstreamKey struct {
	definition int64
	gateway    int32
	taken      string // the flows that have a token, in order
}

// joinCursorKey identifies a cursor over the children of a scope for one upstreamSet.
type joinCursorKey struct{ scope, upstream int64 } // upstream 0 is the cursor that skips deleted children

// upstreamOf returns the elements that can reach gateway through a flow not in taken. cost is the number of elements
// visited, which is 0 on a cache hit.
func (e *Engine) upstreamOf(m *Model, gateway *bpmn.Element, taken []int32) (up *upstreamSet, cost int) {
	all, id := &e.upstreams, upstreamKey{m.Definition.Key, int32(gateway.Index), encodeFlowIndexes(taken)}
	if up := all.sets[id]; up != nil {
		return up, 0
	}
	set, cost := findUpstream(gateway, taken)
	size := len(set) + len(id.taken)/8 + 16
	if all.size += size; all.size > maxUpstreamWords {
		clear(all.sets)
		all.size = size
	}
	all.lastID++
	up = &upstreamSet{set, cost == 0, all.lastID}
	all.sets[id] = up
	return up, cost
}

func encodeFlowIndexes(flows []int32) string {
	var name []byte
	for _, f := range flows {
		name = binary.AppendUvarint(name, uint64(f))
	}
	return string(name)
}

// findUpstream walks backwards from a gateway, ignoring paths through the gateway itself.
func findUpstream(gateway *bpmn.Element, taken []int32) (set elementSet, cost int) {
	set = make(elementSet, len(gateway.Process.Elements)/64+1)
	set.add(gateway)
	var todo []*bpmn.Element
	add := func(el *bpmn.Element) {
		if set.add(el) {
			todo = append(todo, el)
		}
	}
	for _, f := range gateway.Incoming {
		if _, has := slices.BinarySearch(taken, int32(f.Index)); !has {
			add(f.Source)
		}
	}
	var throws map[*bpmn.Element][]*bpmn.Element
	for ; cost < len(todo); cost++ {
		el := todo[cost]
		for _, f := range el.Incoming {
			add(f.Source)
		}
		if el.AttachedTo != nil {
			add(el.AttachedTo)
		}
		if el.Event == bpmn.LinkEvent && el.Type == bpmn.IntermediateCatchEvent {
			if throws == nil {
				throws = linkSources(el.Scope)
			}
			for _, other := range throws[el] {
				add(other)
			}
		}
	}
	set[gateway.Index>>6] &^= 1 << (gateway.Index & 63)
	return set, cost
}

// linkSources maps each link catch event of a scope to its throw events.
func linkSources(scope *bpmn.Element) map[*bpmn.Element][]*bpmn.Element {
	throws := map[*bpmn.Element][]*bpmn.Element{}
	for _, el := range scope.Children {
		if el.Link != nil && el.Link.Target != nil {
			throws[el.Link.Target] = append(throws[el.Link.Target], el)
		}
	}
	return throws
}
