package pattern

import (
	"unicode"
)

// set is a set of characters.
type set struct {
	ascii [2]uint64 // bitmap of has for ASCII
	has   func(r rune) bool
}

// newSet returns the set of characters for which has is true, with a bitmap for ASCII.
func newSet(has func(r rune) bool) *set {
	s := &set{has: has}
	for r := rune(0); r < 128; r++ {
		if has(r) {
			s.ascii[r>>6] |= 1 << (r & 63)
		}
	}
	return s
}

func (s *set) contains(r rune) bool {
	if r < 128 {
		return s.ascii[r>>6]>>(r&63)&1 != 0
	}
	return s.has(r)
}

// singleChar returns the set that contains c and, with fold, its other ASCII case.
func singleChar(c rune, fold bool) *set {
	if fold && isLetter(c) {
		return newSet(func(r rune) bool { return r == c || r == c^0x20 })
	}
	return newSet(func(r rune) bool { return r == c })
}

// charRange returns the set for an inclusive range. With fold, ASCII letters match in both cases.
func charRange(from, to rune, fold bool) *set {
	return newSet(func(r rune) bool {
		return r >= from && r <= to || fold && isLetter(r) && r^0x20 >= from && r^0x20 <= to
	})
}

func complement(s *set) *set { return newSet(func(r rune) bool { return !s.contains(r) }) }
func union(a, b *set) *set {
	return newSet(func(r rune) bool { return a.contains(r) || b.contains(r) })
}
func intersection(a, b *set) *set {
	return newSet(func(r rune) bool { return a.contains(r) && b.contains(r) })
}

// rangeTableSet returns the set of characters in a Unicode range table.
func rangeTableSet(t *unicode.RangeTable) *set {
	return newSet(func(r rune) bool { return unicode.Is(t, r) })
}

// isLetter reports whether r is an ASCII letter.
func isLetter(r rune) bool { return r >= 'a' && r <= 'z' || r >= 'A' && r <= 'Z' }

// isDigit reports whether r is an ASCII digit.
func isDigit(r rune) bool { return r >= '0' && r <= '9' }

// isWord reports whether r matches \w: an ASCII letter, digit or underscore.
func isWord(r rune) bool { return isLetter(r) || isDigit(r) || r == '_' }

// isLineBreak reports whether r is a line terminator in Java's regular expressions.
func isLineBreak(r rune) bool {
	return r == '\n' || r == '\r' || r == 0x85 || r == 0x2028 || r == 0x2029
}

// isSpace reports whether r matches \s: ASCII white space.
func isSpace(r rune) bool { return r == ' ' || r >= '\t' && r <= '\r' }

// isHorizontalSpace reports whether r matches \h.
func isHorizontalSpace(r rune) bool {
	return r == ' ' || r == '\t' || r == 0xA0 || r == 0x1680 || r == 0x180E || r >= 0x2000 && r <= 0x200A || r == 0x202F ||
		r == 0x205F || r == 0x3000
}

// isVerticalSpace reports whether r matches \v.
func isVerticalSpace(r rune) bool {
	return r >= '\n' && r <= '\r' || r == 0x85 || r == 0x2028 || r == 0x2029
}

// shorthand returns the set of a shorthand class such as \d or \w.
func shorthand(c rune) (*set, bool) {
	switch c {
	case 'd':
		return newSet(isDigit), true
	case 'D':
		return complement(newSet(isDigit)), true
	case 'w':
		return newSet(isWord), true
	case 'W':
		return complement(newSet(isWord)), true
	case 's':
		return newSet(isSpace), true
	case 'S':
		return complement(newSet(isSpace)), true
	case 'h':
		return newSet(isHorizontalSpace), true
	case 'H':
		return complement(newSet(isHorizontalSpace)), true
	case 'v':
		return newSet(isVerticalSpace), true
	case 'V':
		return complement(newSet(isVerticalSpace)), true
	}
	return nil, false
}

// isPunct reports whether r is ASCII punctuation.
func isPunct(r rune) bool {
	return r >= '!' && r <= '/' || r >= ':' && r <= '@' || r >= '[' && r <= '`' || r >= '{' && r <= '~'
}

// namedClasses maps class names, as in \p{Lower}, to their predicates.
var namedClasses = map[string]func(r rune) bool{
	"Lower":      func(r rune) bool { return r >= 'a' && r <= 'z' },
	"Upper":      func(r rune) bool { return r >= 'A' && r <= 'Z' },
	"ASCII":      func(r rune) bool { return r < 128 },
	"Alpha":      isLetter,
	"Digit":      isDigit,
	"Alnum":      func(r rune) bool { return isLetter(r) || isDigit(r) },
	"Punct":      isPunct,
	"Graph":      func(r rune) bool { return r > ' ' && r < 0x7F },
	"Print":      func(r rune) bool { return r >= ' ' && r < 0x7F },
	"Blank":      func(r rune) bool { return r == ' ' || r == '\t' },
	"Cntrl":      func(r rune) bool { return r < ' ' || r == 0x7F },
	"XDigit":     func(r rune) bool { return isDigit(r) || r >= 'a' && r <= 'f' || r >= 'A' && r <= 'F' },
	"Space":      isSpace,
	"L1":         func(r rune) bool { return r < 256 },
	"all":        func(rune) bool { return true },
	"LC":         func(r rune) bool { return unicode.In(r, unicode.Lu, unicode.Ll, unicode.Lt) },
	"LD":         func(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) },
	"Alphabetic": func(r rune) bool { return unicode.IsLetter(r) || unicode.In(r, unicode.Nl, unicode.Other_Alphabetic) },

	"javaLowerCase": unicode.IsLower,
	"javaUpperCase": unicode.IsUpper,
	"javaWhitespace": func(r rune) bool {
		return unicode.IsSpace(r) && r != 0xA0 && r != 0x2007 && r != 0x202F && r != 0x85 || r >= 0x1C && r <= 0x1F
	},
	"javaLetter":    unicode.IsLetter,
	"javaDigit":     unicode.IsDigit,
	"javaTitleCase": unicode.IsTitle,
	"javaAlphabetic": func(r rune) bool {
		return unicode.IsLetter(r) || unicode.In(r, unicode.Nl, unicode.Other_Alphabetic)
	},
	"javaLetterOrDigit": func(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) },
}

// binaryProperties are the Unicode properties written with the prefix Is.
var binaryProperties = map[string]func(r rune) bool{
	"ALPHABETIC":  namedClasses["Alphabetic"],
	"LETTER":      unicode.IsLetter,
	"LOWERCASE":   unicode.IsLower,
	"UPPERCASE":   unicode.IsUpper,
	"TITLECASE":   unicode.IsTitle,
	"PUNCTUATION": unicode.IsPunct,
	"CONTROL":     unicode.IsControl,
	"DIGIT":       unicode.IsDigit,
	"WHITE_SPACE": unicode.IsSpace,
	"WHITESPACE":  unicode.IsSpace,
	"IDEOGRAPHIC": func(r rune) bool { return unicode.Is(unicode.Ideographic, r) },
	"HEX_DIGIT":   func(r rune) bool { return unicode.Is(unicode.Hex_Digit, r) },
}
