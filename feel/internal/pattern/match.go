package pattern

import (
	"unicode/utf8"
)

// machine runs a pattern over an input.
type machine struct {
	p        *Pattern
	input    string
	from     int // where the search began
	captures []int
	marks    []int
	stack    []backtrackEntry
	failed   []uint64 // memoization bit per instruction and position
	steps    int
	budget   func(steps int)
	nesting  int
}

// backtrackEntry is an alternative to try, or a slot to restore, after a failure.
type backtrackEntry struct {
	pc, pos int
	slot    int8 // what kind of slot to restore: none, a save, a mark
}

// The kinds of slot that a backtrackEntry restores: none, a capture or a loop mark.
const (
	slotNone int8 = iota
	slotSave
	slotMark
)

const (
	maxFailedBits       = 1 << 26 // size limit of the memoization bitmap
	stepsPerCharge      = 1024    // instructions executed between calls to the budget function
	instructionsPerStep = 10      // instructions that cost one step of the budget
	positionsInStep     = 64      // skipped start positions that cost one step of the budget
)

// Find returns the start and end offsets of the first match at or after from and of each group, or nil. Unmatched
// groups have -1. It periodically calls budget with the steps used; budget may panic to abort.
func (p *Pattern) Find(input string, from int, budget func(steps int)) []int {
	m := &machine{p: p, input: input, from: from, budget: budget}
	m.captures = make([]int, 2*p.groups+2)
	m.marks = make([]int, p.marks)
	for start := from; start <= len(input); start = m.nextPos(start) {
		m.steps++
		if m.steps >= stepsPerCharge {
			m.budget(m.steps / positionsInStep)
			m.steps = 0
		}
		if p.first != nil {
			if start == len(input) {
				return nil
			}
			if r, _ := m.runeAt(start); !p.first.contains(r) {
				continue
			}
		}
		for i := range m.captures {
			m.captures[i] = -1
		}
		if end := m.run(p.code, start); end >= 0 {
			m.captures[0], m.captures[1] = start, end
			return m.captures
		}
	}
	return nil
}

// runeAt returns the character that starts at byte offset pos, and its size in bytes.
func (m *machine) runeAt(pos int) (rune, int) {
	if c := m.input[pos]; c < utf8.RuneSelf {
		return rune(c), 1
	}
	return utf8.DecodeRuneInString(m.input[pos:])
}

// nextPos returns the byte offset after the character at pos, or pos+1 at the end of the input.
func (m *machine) nextPos(pos int) int {
	if pos >= len(m.input) {
		return pos + 1
	}
	_, size := m.runeAt(pos)
	return pos + size
}

// runeBefore returns the character that ends at byte offset pos, and its size in bytes.
func (m *machine) runeBefore(pos int) (rune, int) { return utf8.DecodeLastRuneInString(m.input[:pos]) }

// run executes code from a position and returns the end of its match, or -1.
func (m *machine) run(code []instruction, pos int) int {
	bottom := len(m.stack)
	pc := 0
	for {
		if m.steps++; m.steps >= stepsPerCharge {
			m.budget(m.steps / instructionsPerStep)
			m.steps = 0
			m.enableMemoization()
		}
		i := &code[pc]
		ok := true
		switch i.op {
		case opSet:
			if ok = pos < len(m.input); ok {
				r, size := m.runeAt(pos)
				ok = i.set.contains(r)
				pos += size
			}
			pc++
		case opSplit:
			if m.failed != nil {
				bit := pc*(len(m.input)-m.from+1) + pos - m.from
				if ok = m.failed[bit>>6]>>(bit&63)&1 == 0; !ok {
					break
				}
				m.failed[bit>>6] |= 1 << (bit & 63)
			}
			m.stack = append(m.stack, backtrackEntry{i.y, pos, slotNone})
			pc = i.x
		case opJump:
			pc = i.x
		case opSave:
			m.stack = append(m.stack, backtrackEntry{i.x, m.captures[i.x], slotSave})
			m.captures[i.x] = pos
			pc++
		case opMark:
			m.stack = append(m.stack, backtrackEntry{i.x, m.marks[i.x], slotMark})
			m.marks[i.x] = pos
			pc++
		case opExitIfEmpty:
			if pc++; m.marks[i.x] == pos {
				pc = i.y
			}
		case opMatch:
			m.dropAlternatives(bottom)
			return pos
		default:
			pos, ok = m.matchExtended(i, pos)
			pc++
		}
		if !ok {
			if pc, pos, ok = m.backtrack(bottom); !ok {
				return -1
			}
		}
	}
}

// enableMemoization starts recording visited states in a long search. For a memoizable pattern, a revisited state has
// already failed.
func (m *machine) enableMemoization() {
	if m.failed != nil || !m.p.memoizable {
		return
	}
	if bits := len(m.p.code) * (len(m.input) - m.from + 1); bits <= maxFailedBits {
		m.budget(bits / 4096)
		m.failed = make([]uint64, bits/64+1)
	}
}

// backtrack pops the stack to the most recent alternative, restoring captures and loop marks, and returns where to
// resume. ok is false if there is no alternative above bottom.
func (m *machine) backtrack(bottom int) (pc, pos int, ok bool) {
	for len(m.stack) > bottom {
		c := m.stack[len(m.stack)-1]
		m.stack = m.stack[:len(m.stack)-1]
		switch c.slot {
		case slotSave:
			m.captures[c.pc] = c.pos
		case slotMark:
			m.marks[c.pc] = c.pos
		default:
			return c.pc, c.pos, true
		}
	}
	return 0, 0, false
}

// dropAlternatives truncates the backtracking stack to bottom after a match. Inside a lookaround or atomic group it
// keeps the entries that restore slots, because the enclosing pattern may still backtrack.
func (m *machine) dropAlternatives(bottom int) {
	kept := m.stack[:bottom]
	if m.nesting > 0 {
		for _, c := range m.stack[bottom:] {
			if c.slot != slotNone {
				kept = append(kept, c)
			}
		}
	}
	m.stack = kept
}

// matchExtended executes an assertion, backreference, atomic group or lookaround and returns the new position.
func (m *machine) matchExtended(i *instruction, pos int) (int, bool) {
	switch i.op {
	case opAssert:
		return pos, m.matchAssertion(i.assert, pos)
	case opBackref:
		return m.matchBackref(i, pos)
	case opAtomic:
		end := m.runNested(i.inner, pos)
		return max(end, 0), end >= 0
	}
	return pos, m.matchLookaround(i, pos) != i.negative
}

// runNested runs the code of a lookaround or atomic group one nesting level deeper. It returns the end offset of the
// match, or -1.
func (m *machine) runNested(code []instruction, pos int) int {
	m.nesting++
	end := m.run(code, pos)
	m.nesting--
	return end
}

// matchLookaround reports whether a lookahead or lookbehind instruction holds at pos.
func (m *machine) matchLookaround(i *instruction, pos int) bool {
	bottom := len(m.stack)
	found := false
	if !i.behind {
		found = m.runNested(i.inner, pos) >= 0
	} else {
		start := pos
		for n := 0; n <= i.max; n++ {
			if n >= i.min && m.endsAt(i.inner, start, pos) {
				found = true
				break
			}
			if start == 0 {
				break
			}
			_, size := m.runeBefore(start)
			start -= size
		}
	}
	if i.negative {
		for len(m.stack) > bottom { // discard its captures
			m.backtrack(bottom)
		}
	}
	return found
}

// endsAt reports whether code matches from start right up to pos. It sees only the input before pos.
func (m *machine) endsAt(code []instruction, start, pos int) bool {
	input := m.input
	m.input = input[:pos]
	ends := append(append([]instruction{}, code[:len(code)-1]...), instruction{op: opAssert, assert: assertEnd},
		instruction{op: opMatch})
	end := m.runNested(ends, start)
	m.input = input
	return end == pos
}

// matchBackref matches the text of an earlier group at pos. It returns the end offset and whether it matched.
func (m *machine) matchBackref(i *instruction, pos int) (int, bool) {
	if i.x > m.p.groups {
		return pos, false // there is no such group, so it never matched
	}
	start, end := m.captures[2*i.x], m.captures[2*i.x+1]
	if start < 0 || end < start || len(m.input)-pos < end-start {
		return pos, false
	}
	m.steps += end - start
	for k := start; k < end; k++ {
		a, b := m.input[k], m.input[pos]
		if a != b && !(i.fold && a^b == 0x20 && isLetter(rune(a))) {
			return pos, false
		}
		pos++
	}
	return pos, true
}

// matchAssertion reports whether an anchor or word boundary holds at pos.
func (m *machine) matchAssertion(a assertion, pos int) bool {
	switch a {
	case assertStart:
		return pos == 0
	case assertEnd:
		return pos == len(m.input)
	case assertSearch:
		return pos == m.from
	case assertLineStart:
		return pos < len(m.input) && (pos == 0 || m.isAfterLineBreak(pos)) // never at the end, not even of an empty input
	case assertLineEnd:
		return pos == len(m.input) || m.lineBreakLength(pos) > 0
	case assertLastLine:
		size := m.lineBreakLength(pos)
		return pos == len(m.input) || size > 0 && pos+size == len(m.input)
	}
	word := m.isWordCharAt(pos) != m.isWordCharBefore(pos)
	return word == (a == assertWord)
}

// lineBreakLength returns the length of the line break at pos, or 0.
func (m *machine) lineBreakLength(pos int) int {
	if pos >= len(m.input) {
		return 0
	}
	r, size := m.runeAt(pos)
	switch {
	case !isLineBreak(r):
		return 0
	case r == '\r' && pos+1 < len(m.input) && m.input[pos+1] == '\n':
		return 2
	case r == '\n' && pos > 0 && m.input[pos-1] == '\r':
		return 0
	}
	return size
}

// isAfterLineBreak reports whether pos follows a line break. The middle of \r\n does not count.
func (m *machine) isAfterLineBreak(pos int) bool {
	r, _ := m.runeBefore(pos)
	return isLineBreak(r) && !(r == '\r' && m.input[pos] == '\n')
}

func (m *machine) isWordCharAt(pos int) bool {
	if pos >= len(m.input) {
		return false
	}
	r, _ := m.runeAt(pos)
	return isWord(r)
}

func (m *machine) isWordCharBefore(pos int) bool {
	if pos == 0 {
		return false
	}
	r, _ := m.runeBefore(pos)
	return isWord(r)
}
