package dmn

import (
	"math/bits"
	"slices"
	"sort"
	"strconv"
	"strings"
	"sync"

	"github.com/tutti-io/tutti/feel"
)

const minRulesForIndex = 12

// index finds a table's matching rules by intersecting one candidate set per input. Literals are looked up in a map and
// ranges in a segment tree. Other entries are evaluated for the remaining candidates.
//
// Rules with an entry that may fail, such as a call of assert, are never indexed: whether that entry is evaluated must
// not depend on later columns.
type index struct {
	columns   []column
	indexed   bitset // rules covered by the columns
	unindexed []int  // the other rules, in order
	scratch   sync.Pool
}

// column is the index of one input.
type column struct {
	always    bitset // rules that are candidates for every input
	needsEval bitset // the subset whose entry must be evaluated
	equal     map[literalKey][]int32
	spans     map[feel.Kind]*segmentTree
}

// literalKey is a map key that is identical for values that are equal in FEEL.
type literalKey struct {
	kind feel.Kind
	text string
}

// keyOf returns the key of a value. ok is false for kinds that no simple test compares with.
func keyOf(v feel.Value) (k literalKey, ok bool) {
	k.kind = v.Kind()
	switch k.kind {
	case feel.KindNull:
		return k, true
	case feel.KindString:
		k.text, _ = v.AsString()
	case feel.KindBoolean:
		b, _ := v.AsBool()
		k.text = strconv.FormatBool(b)
	case feel.KindDate:
		k.text = v.String()
	case feel.KindNumber:
		if n, whole := v.Int64(); whole {
			k.text = strconv.FormatInt(n, 10)
			break
		}
		d, _ := v.AsNumber()
		d.Reduce(d)
		k.text = d.String()
	default:
		return k, false
	}
	return k, true
}

// buildIndex indexes a table from the source of its input entries. It returns nil if the table is small or has no
// indexable entry.
func buildIndex(t *table, texts [][]string) *index {
	if len(t.rules) < minRulesForIndex {
		return nil
	}
	x := &index{columns: make([]column, len(t.inputs)), indexed: newBitset(len(t.rules))}
	for i, cells := range texts {
		if slices.ContainsFunc(cells, mayFail) {
			x.unindexed = append(x.unindexed, i)
		} else {
			x.indexed.set(i)
		}
	}
	useful := false
	for c := range x.columns {
		useful = x.columns[c].build(x, texts, c) || useful
	}
	if !useful {
		return nil
	}
	return x
}

// build indexes the cells of column c and reports whether one of them can be looked up.
func (col *column) build(x *index, texts [][]string, c int) (useful bool) {
	col.always, col.needsEval = newBitset(len(texts)), newBitset(len(texts))
	col.equal = map[literalKey][]int32{}
	spans := map[feel.Kind]*segmentTreeBuilder{}
	known := map[string]*simpleTest{} // nil: not simple
	for rule, cells := range texts {
		if !x.indexed.has(rule) {
			continue
		}
		text := ""
		if c < len(cells) {
			text = cells[c]
		}
		if text == "" {
			col.always.set(rule)
			continue
		}
		s, seen := known[text]
		if !seen {
			if tests, ok := parseSimpleTest(text); ok {
				s = &tests
			}
			known[text] = s
		}
		if s == nil {
			col.always.set(rule)
			col.needsEval.set(rule)
			continue
		}
		useful = true
		col.add(int32(rule), s, spans)
	}
	col.spans = map[feel.Kind]*segmentTree{}
	for kind, b := range spans {
		col.spans[kind] = b.build()
	}
	return useful
}

func (col *column) add(rule int32, s *simpleTest, spans map[feel.Kind]*segmentTreeBuilder) {
	for _, v := range s.equals {
		k, _ := keyOf(v)
		col.equal[k] = append(col.equal[k], rule)
	}
	for _, b := range s.ranges {
		if spans[s.kind] == nil {
			spans[s.kind] = &segmentTreeBuilder{}
		}
		spans[s.kind].add(rule, b)
	}
}

// mayFail conservatively reports whether an entry calls a function.
func mayFail(text string) bool {
	if _, ok := parseSimpleTest(text); ok {
		return false
	}
	for i := 1; i < len(text); i++ {
		if text[i] != '(' {
			continue
		}
		before := strings.TrimRight(text[:i], " \t\r\n")
		if before == "" || before == "not" {
			continue
		}
		if c := before[len(before)-1]; c == '`' || c == '_' || c == ')' || c == ']' || c >= 0x80 || isAlphanumeric(c) {
			return true
		}
	}
	return strings.Contains(text, "//") || strings.Contains(text, "/*") // a comment may hide a call
}

func isAlphanumeric(c byte) bool {
	return c >= '0' && c <= '9' || c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z'
}

// match returns the indexed equivalent of table.match.
func (x *index) match(t *table, r *run, s *scope, inputs []feel.Value) ([]int, error) {
	pair, _ := x.scratch.Get().(*[2]bitset)
	if pair == nil {
		pair = &[2]bitset{newBitset(len(t.rules)), newBitset(len(t.rules))}
	}
	defer x.scratch.Put(pair)
	candidates, column := pair[0], pair[1]
	copy(candidates, x.indexed)
	for c := range x.columns {
		x.columns[c].find(inputs[c], column)
		for i := range candidates {
			candidates[i] &= column[i]
		}
	}
	matched, err := x.filterCandidates(t, r, s, candidates, inputs)
	if err != nil || len(x.unindexed) == 0 {
		return matched, err
	}
	for _, rule := range x.unindexed {
		ok, err := t.ruleMatches(r, s, rule, inputs)
		if err != nil {
			return nil, err
		}
		if ok {
			matched = append(matched, rule)
		}
	}
	slices.Sort(matched)
	return matched, nil
}

// filterCandidates returns the candidates whose non-indexable entries also match.
func (x *index) filterCandidates(t *table, r *run, s *scope, candidates bitset, inputs []feel.Value) ([]int, error) {
	var matched []int
	for word, w := range candidates {
		for ; w != 0; w &= w - 1 {
			rule := word*64 + bits.TrailingZeros64(w)
			matches := true
			for c := 0; c < len(t.rules[rule].cells) && matches; c++ {
				if !x.columns[c].needsEval.has(rule) {
					continue
				}
				var err error
				matches, err = r.cellMatches(t.rules[rule].cells[c], s, t.inputs[c].variable, &inputs[c])
				if err != nil {
					return nil, err
				}
			}
			if matches {
				matched = append(matched, rule)
			}
		}
	}
	return matched, nil
}

// find writes into out the rules whose cell in this column accepts v or has to be tested.
func (col *column) find(v feel.Value, out bitset) {
	copy(out, col.always)
	if k, ok := keyOf(v); ok {
		for _, rule := range col.equal[k] {
			out.set(int(rule))
		}
	}
	if spans := col.spans[v.Kind()]; spans != nil {
		spans.find(v, out)
	}
}

// bitset is a set of rules.
type bitset []uint64

func newBitset(n int) bitset { return make(bitset, (n+63)/64) }

func (b bitset) set(i int)      { b[i/64] |= 1 << (i % 64) }
func (b bitset) has(i int) bool { return b[i/64]&(1<<(i%64)) != 0 }

// segmentTree finds the ranges that contain a value. Its leaves alternate between the gaps around the sorted range ends
// and the ends themselves. Each range is stored at the O(log n) nodes that cover its leaves.
type segmentTree struct {
	ends   []feel.Value
	leaves int
	nodes  [][]int32 // the root is 1, the children of n are 2n and 2n+1
}

// segmentTreeBuilder collects ranges.
type segmentTreeBuilder struct {
	rules  []int32
	ranges []bounds
}

func (b *segmentTreeBuilder) add(rule int32, r bounds) {
	b.rules, b.ranges = append(b.rules, rule), append(b.ranges, r)
}

func (b *segmentTreeBuilder) build() *segmentTree {
	s := &segmentTree{}
	for _, r := range b.ranges {
		for _, end := range []*feel.Value{r.from, r.to} {
			if end != nil {
				s.ends = append(s.ends, *end)
			}
		}
	}
	slices.SortFunc(s.ends, compare)
	s.ends = slices.CompactFunc(s.ends, func(a, b feel.Value) bool { return compare(a, b) == 0 })
	s.leaves = 2*len(s.ends) + 1
	s.nodes = make([][]int32, 2*s.leaves)
	for i, r := range b.ranges {
		low, high := 0, s.leaves-1
		if r.from != nil {
			if low = s.leafOf(*r.from); !r.fromClosed {
				low++
			}
		}
		if r.to != nil {
			if high = s.leafOf(*r.to); !r.toClosed {
				high--
			}
		}
		s.insert(low, high, b.rules[i])
	}
	return s
}

// insert adds a rule for the leaves low to high, inclusive.
func (s *segmentTree) insert(low, high int, rule int32) {
	for l, h := low+s.leaves, high+s.leaves+1; l < h; l, h = l/2, h/2 {
		if l&1 == 1 {
			s.nodes[l] = append(s.nodes[l], rule)
			l++
		}
		if h&1 == 1 {
			h--
			s.nodes[h] = append(s.nodes[h], rule)
		}
	}
}

// leafOf returns the leaf that contains v.
func (s *segmentTree) leafOf(v feel.Value) int {
	i, exact := sort.Find(len(s.ends), func(i int) int { return compare(v, s.ends[i]) })
	if exact {
		return 2*i + 1
	}
	return 2 * i
}

func (s *segmentTree) find(v feel.Value, out bitset) {
	for n := s.leafOf(v) + s.leaves; n > 0; n /= 2 {
		for _, rule := range s.nodes[n] {
			out.set(int(rule))
		}
	}
}

// compare orders two numbers or two dates.
func compare(a, b feel.Value) int {
	c, _ := feel.Compare(a, b)
	return c
}
