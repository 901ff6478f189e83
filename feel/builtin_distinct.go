package feel

// distinct removes duplicates, keeping the first occurrence.
func (ev *evaluation) distinct(list []Value) Value {
	var out []Value
	seen := newValueSet(ev, len(list))
	for _, v := range list {
		if i, _ := seen.add(v); i < 0 {
			out = append(out, v)
		}
	}
	return ev.newList(out)
}

// duplicates returns the first occurrence of each repeated item.
func (ev *evaluation) duplicates(list []Value) Value {
	seen := newValueSet(ev, len(list))
	counts := make([]int, 0, len(list))
	for _, v := range list {
		if i, fresh := seen.add(v); fresh {
			counts = append(counts, 1)
		} else {
			counts[i]++
		}
	}
	var out []Value
	for i, n := range counts {
		if n > 1 {
			out = append(out, seen.values[i])
		}
	}
	return ev.newList(out)
}

// valueSet is a hash set that uses FEEL equality.
type valueSet struct {
	ev     *evaluation
	values []Value
	byHash map[uint64][]int
}

func newValueSet(ev *evaluation, size int) *valueSet {
	return &valueSet{ev: ev, byHash: make(map[uint64][]int, size)}
}

// add inserts v and returns -1, or returns the index of an equal value.
func (s *valueSet) add(v Value) (index int, fresh bool) {
	h := s.ev.hash(v, 3)
	for _, i := range s.byHash[h] {
		if s.ev.isEqual(s.values[i], v) {
			return i, false
		}
	}
	s.ev.chargeSteps(4)
	s.byHash[h] = append(s.byHash[h], len(s.values))
	s.values = append(s.values, v)
	return -1, true
}

const hashPrime = 0x100000001b3

// hash returns a hash consistent with FEEL equality, descending at most depth levels into lists.
func (ev *evaluation) hash(v Value, depth int) uint64 {
	h := uint64(v.kind)*hashPrime + 14695981039346656037
	switch v.kind {
	case KindNumber:
		if n, ok := v.exactInt64(); ok {
			return (h ^ uint64(n)) * hashPrime
		}
		return hashText(h, string(appendFloat(nil, v.float64())))
	case KindString:
		ev.chargeSteps(len(v.text()) >> 6)
		return hashText(h, v.text())
	case KindList:
		items := v.items()
		h = (h ^ uint64(len(items))) * hashPrime
		if depth > 0 {
			ev.chargeSteps(len(items))
			for _, x := range items {
				h = (h ^ ev.hash(x, depth-1)) * hashPrime
			}
		}
		return h
	case KindContext:
		return (h ^ uint64(v.Len())) * hashPrime
	}
	return ((h^uint64(v.n))*hashPrime ^ uint64(v.aux)) * hashPrime
}

func hashText(h uint64, s string) uint64 {
	for i := 0; i < len(s); i++ {
		h = (h ^ uint64(s[i])) * hashPrime
	}
	return h
}
