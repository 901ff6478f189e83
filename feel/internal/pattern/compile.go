package pattern

import "fmt"

// Pattern is a compiled regular expression. It is immutable and safe for concurrent use.
type Pattern struct {
	code       []instruction
	groups     int
	names      map[string]int
	marks      int  // number of loops whose body can match the empty string
	memoizable bool // no backreferences, lookaround or atomic groups
	first      *set // possible first characters; nil if unknown
}

// opcode is the operation of an instruction of the backtracking machine.
type opcode uint8

const (
	opSet   opcode = iota // consumes one character of a set
	opSplit               // continues at x, and at y after backtracking
	opJump
	opSave // saves the position in a capture slot
	opAssert
	opBackref
	opLookaround
	opAtomic
	opMark        // saves the position at the start of an iteration
	opExitIfEmpty // exits the loop if the iteration consumed nothing
	opMatch
)

// instruction is one step of a compiled pattern. Its opcode determines which fields apply.
type instruction struct {
	op       opcode
	assert   assertion
	fold     bool
	negative bool
	behind   bool
	x, y     int // preferred and alternative targets, or a slot or group in x
	set      *set
	inner    []instruction
	min, max int // lookbehind width in characters
}

// maxInstructions limits the size of a compiled pattern.
const maxInstructions = 20_000

// Compile parses and compiles a regular expression.
func Compile(src string, flags Flags) (*Pattern, error) {
	t, p, err := parse(src, flags)
	if err != nil {
		return nil, err
	}
	c := &compiler{pattern: &Pattern{groups: p.groups, names: p.names, memoizable: true}}
	c.emit(t)
	c.add(instruction{op: opMatch})
	if c.isTooLarge() {
		return nil, fmt.Errorf("the pattern is too large: its repetitions come to more than %d steps", maxInstructions)
	}
	c.pattern.code = c.code
	if minWidth, _ := t.width(); minWidth > 0 {
		c.pattern.first = firstSet(t)
	}
	return c.pattern, nil
}

// Groups returns the number of capturing groups.
func (p *Pattern) Groups() int { return p.groups }

// Group returns the number of a named group.
func (p *Pattern) Group(name string) (int, bool) {
	n, ok := p.names[name]
	return n, ok
}

// firstSet returns the characters that a match can start with, or nil if unknown.
func firstSet(t *tree) *set {
	switch t.kind {
	case kindSet:
		return t.set
	case kindConcat:
		for _, p := range t.parts {
			if p.kind == kindAssert || p.kind == kindLookaround {
				continue
			}
			return firstSet(p)
		}
	case kindGroup, kindAtomic:
		return firstSet(t.parts[0])
	case kindRepeat:
		if t.min > 0 {
			return firstSet(t.parts[0])
		}
	case kindAlternation:
		var all *set
		for _, p := range t.parts {
			s := firstSet(p)
			if s == nil {
				return nil
			}
			if all == nil {
				all = s
			} else {
				all = union(all, s)
			}
		}
		return all
	}
	return nil
}

// compiler translates a syntax tree into instructions.
type compiler struct {
	pattern *Pattern
	code    []instruction
	size    int // total instructions, including subprograms
	visits  int // calls of emit
}

// isTooLarge reports whether compilation must stop. It also limits visits, because repeating an empty group takes
// time without adding instructions.
func (c *compiler) isTooLarge() bool {
	return c.size > maxInstructions || c.visits > 10*maxInstructions
}

// add appends an instruction and returns its index.
func (c *compiler) add(i instruction) int {
	c.size++
	c.code = append(c.code, i)
	return len(c.code) - 1
}

// emit appends the instructions for t.
func (c *compiler) emit(t *tree) {
	c.visits++
	if c.isTooLarge() {
		return
	}
	switch t.kind {
	case kindSet:
		c.add(instruction{op: opSet, set: t.set})
	case kindConcat:
		for _, p := range t.parts {
			c.emit(p)
		}
	case kindAlternation:
		c.emitAlternation(t.parts)
	case kindRepeat:
		c.repeat(t)
	case kindGroup:
		c.add(instruction{op: opSave, x: 2 * t.group})
		c.emit(t.parts[0])
		c.add(instruction{op: opSave, x: 2*t.group + 1})
	case kindAssert:
		c.add(instruction{op: opAssert, assert: t.assert})
	case kindBackref:
		c.pattern.memoizable = false
		c.add(instruction{op: opBackref, x: t.group, fold: t.fold})
	case kindLookaround, kindAtomic:
		c.emitSubprogram(t)
	}
}

// emitAlternation emits code that tries the alternatives from left to right.
func (c *compiler) emitAlternation(parts []*tree) {
	var jumps []int
	for i, p := range parts {
		if i == len(parts)-1 {
			c.emit(p)
			break
		}
		split := c.add(instruction{op: opSplit})
		c.setTargets(split, len(c.code), 0)
		c.emit(p)
		jumps = append(jumps, c.add(instruction{op: opJump}))
		c.code[split].y = len(c.code)
	}
	for _, j := range jumps {
		c.code[j].x = len(c.code)
	}
}

// setTargets sets the preferred (x) and alternative (y) jump targets of the instruction at index at.
func (c *compiler) setTargets(at, x, y int) { c.code[at].x, c.code[at].y = x, y }

// emitSubprogram compiles a lookaround or atomic group into one instruction with nested code.
func (c *compiler) emitSubprogram(t *tree) {
	c.pattern.memoizable = false
	i := instruction{op: opAtomic}
	if t.kind == kindLookaround {
		i.op, i.behind, i.negative = opLookaround, t.behind, t.negative
		i.min, i.max = t.parts[0].width()
	}
	outer := c.code
	c.code = nil
	c.emit(t.parts[0])
	c.add(instruction{op: opMatch})
	i.inner = c.code
	c.code = outer
	c.add(i)
}

// repeat unrolls a bounded repetition and ends an unbounded one with a loop.
func (c *compiler) repeat(t *tree) {
	for i := 0; i < t.min && !c.isTooLarge(); i++ {
		c.emit(t.parts[0])
	}
	if t.max < 0 {
		c.emitLoop(t)
		return
	}
	var splits []int
	for i := t.min; i < t.max && !c.isTooLarge(); i++ {
		splits = append(splits, c.add(instruction{op: opSplit}))
		c.code[splits[len(splits)-1]].x = len(c.code)
		c.emit(t.parts[0])
	}
	for _, s := range splits {
		c.code[s].y = len(c.code)
		c.swapTargetsIf(s, t.lazy)
	}
}

// swapTargetsIf makes a split instruction try its second target first if second is true, as lazy quantifiers require.
func (c *compiler) swapTargetsIf(split int, second bool) {
	if second {
		i := &c.code[split]
		i.x, i.y = i.y, i.x
	}
}

// emitLoop emits the unbounded part of a repetition.
func (c *compiler) emitLoop(t *tree) {
	minWidth, _ := t.parts[0].width()
	split := c.add(instruction{op: opSplit})
	c.code[split].x = len(c.code)
	mark := -1
	if minWidth == 0 {
		mark = c.pattern.marks
		c.pattern.marks++
		c.add(instruction{op: opMark, x: mark})
	}
	c.emit(t.parts[0])
	moved := -1
	if mark >= 0 {
		moved = c.add(instruction{op: opExitIfEmpty, x: mark})
	}
	c.add(instruction{op: opJump, x: split})
	c.code[split].y = len(c.code)
	if moved >= 0 {
		c.code[moved].y = len(c.code)
	}
	c.swapTargetsIf(split, t.lazy)
}
