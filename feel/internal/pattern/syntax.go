package pattern

// The syntax tree of a pattern.

// kind is the type of a syntax tree node.
type kind uint8

const (
	kindEmpty kind = iota
	kindSet        // one character of a set
	kindConcat
	kindAlternation
	kindRepeat
	kindGroup  // capturing
	kindAtomic // (?>…) and possessive quantifiers
	kindLookaround
	kindBackref
	kindAssert // ^ $ \b …
)

// tree is a node of a pattern's syntax tree.
type tree struct {
	kind     kind
	set      *set
	parts    []*tree
	min, max int // for kindRepeat; max may be unbounded
	lazy     bool
	group    int  // kindGroup, kindBackref
	behind   bool // kindLookaround
	negative bool
	assert   assertion
	fold     bool // kindBackref: letters match in both cases
}

// assertion is a zero-width test of the current position.
type assertion uint8

const (
	assertStart     assertion = iota // \A, ^
	assertLineStart                  // ^ with m
	assertEnd                        // \z
	assertLastLine                   // \Z, $: at the end, or before a line break that ends the input
	assertLineEnd                    // $ with m
	assertWord                       // \b
	assertNoWord                     // \B
	assertSearch                     // \G: where the search began
)

// unbounded is the maximum of a repetition or match length that has no limit.
const unbounded = -1

// width returns the minimum and maximum match length in characters. The maximum may be unbounded.
func (t *tree) width() (minWidth, maxWidth int) {
	switch t.kind {
	case kindSet:
		return 1, 1
	case kindConcat:
		for _, p := range t.parts {
			a, b := p.width()
			minWidth = capWidth(minWidth + a)
			if maxWidth >= 0 {
				if maxWidth = capWidth(maxWidth + b); b < 0 {
					maxWidth = unbounded
				}
			}
		}
		return minWidth, maxWidth
	case kindAlternation:
		minWidth, maxWidth = t.parts[0].width()
		for _, p := range t.parts[1:] {
			a, b := p.width()
			minWidth = min(minWidth, a)
			if b < 0 || maxWidth < 0 {
				maxWidth = unbounded
			} else {
				maxWidth = max(maxWidth, b)
			}
		}
		return minWidth, maxWidth
	case kindRepeat:
		a, b := t.parts[0].width()
		minWidth = capWidth(a * t.min)
		if t.max < 0 || b < 0 {
			return minWidth, unbounded
		}
		return minWidth, capWidth(b * t.max)
	case kindGroup, kindAtomic:
		return t.parts[0].width()
	case kindBackref:
		return 0, unbounded
	}
	return 0, 0
}

// widthLimit caps computed match lengths, so that they cannot overflow.
const widthLimit = 1 << 20

// capWidth limits a match length to widthLimit.
func capWidth(n int) int { return min(n, widthLimit) }
