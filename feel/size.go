package feel

// Lists can share sublists, so a value that is small in memory may be huge when serialized. Results and the arguments
// of string() and to json() are therefore measured first.

const maxValueDepth = 1000 // maximum nesting of lists and contexts

// checkSize aborts the evaluation if v's serialized size or depth exceeds the limits.
func (ev *evaluation) checkSize(v Value) {
	s := sizeCounter{remaining: ev.limits.Bytes}
	s.add(v)
	switch {
	case s.tooDeep:
		panic(abort{&LimitError{Limit: "nesting", Max: maxValueDepth}})
	case s.remaining < 0:
		panic(abort{&LimitError{Limit: "bytes", Max: ev.limits.Bytes}})
	}
	ev.chargeSteps(int((ev.limits.Bytes - s.remaining) >> 4))
}

type sizeCounter struct {
	remaining int64
	depth     int
	tooDeep   bool
}

func (s *sizeCounter) add(v Value) {
	switch r := v.ref.(type) {
	case string:
		s.remaining -= int64(len(r)) + 3
	case *jsonData:
		s.remaining -= int64(len(r.raw)) + 1
		if !s.tooDeep {
			s.tooDeep = jsonDepth(r.raw) > maxValueDepth-s.depth
		}
	case *listData:
		s.addAll(r.items)
	case *contextData:
		for _, k := range r.keys {
			s.remaining -= int64(len(k)) + 4
		}
		s.addAll(r.values)
	default:
		s.remaining -= 6
	}
}

func (s *sizeCounter) addAll(values []Value) {
	s.remaining -= 2
	if s.depth++; s.depth > maxValueDepth {
		s.tooDeep = true
	}
	for _, x := range values {
		if s.remaining < 0 || s.tooDeep {
			break
		}
		s.add(x)
	}
	s.depth--
}

// jsonDepth returns the nesting depth of valid JSON.
func jsonDepth(raw []byte) int {
	depth, deepest := 0, 0
	for i := 0; i < len(raw); i++ {
		switch raw[i] {
		case '"':
			for i++; i < len(raw) && raw[i] != '"'; i++ {
				if raw[i] == '\\' {
					i++
				}
			}
		case '[', '{':
			depth++
			deepest = max(deepest, depth)
		case ']', '}':
			depth--
		}
	}
	return deepest
}
