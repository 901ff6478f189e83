package sqlite

import (
	"cmp"
	"database/sql/driver"
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"

	"modernc.org/sqlite"
)

// LikeFunction is the SQL name of Like. SQLite's GLOB backtracks, so one long value can take minutes, and a query
// cannot be interrupted in the middle of a value.
const LikeFunction = "tutti_like"

// containsFunction is the SQL name of strings.Contains. SQLite's instr takes quadratic time.
const containsFunction = "tutti_contains"

// translateFunction is the SQL name of translate. PostgreSQL has the same function.
const translateFunction = "translate"

// translate replaces each character of text that occurs in from with the character at the same position in to.
func translate(text, from, to string) string {
	replacements, targets := map[rune]rune{}, []rune(to)
	for i, r := range []rune(from) {
		replacements[r] = targets[i]
	}
	return strings.Map(func(r rune) rune { return cmp.Or(replacements[r], r) }, text)
}

func init() {
	sqlite.MustRegisterFunction(translateFunction, &sqlite.FunctionImpl{NArgs: 3, Deterministic: true,
		Scalar: func(_ *sqlite.FunctionContext, args []driver.Value) (driver.Value, error) {
			text, _ := args[0].(string)
			return translate(text, args[1].(string), args[2].(string)), nil
		}})
	sqlite.MustRegisterFunction(containsFunction, &sqlite.FunctionImpl{NArgs: 2, Deterministic: true, VolatileArgs: true,
		Scalar: func(_ *sqlite.FunctionContext, args []driver.Value) (driver.Value, error) {
			text, _ := args[0].(string)
			part, _ := args[1].(string)
			return strings.Contains(text, part), nil
		}})
	sqlite.MustRegisterFunction(LikeFunction, &sqlite.FunctionImpl{NArgs: 2, Deterministic: true, VolatileArgs: true,
		Scalar: func(_ *sqlite.FunctionContext, args []driver.Value) (driver.Value, error) {
			pattern, _ := args[1].(string)
			switch text := args[0].(type) {
			case nil:
				return nil, nil
			case string:
				return Like(text, pattern), nil
			default:
				return Like(fmt.Sprint(text), pattern), nil
			}
		}})
}

// IgnoreCasePrefix at the start of a $like pattern makes the rest of the pattern ignore case.
const IgnoreCasePrefix = "(?i)"

// FoldCase maps all case variants of a letter to one. Lower case alone would keep the two Greek sigmas apart.
func FoldCase(r rune) rune { return unicode.ToLower(unicode.ToUpper(r)) }

// CaseVariants returns the letters that equal r if case is ignored. With the collation "C", PostgreSQL itself knows
// only the cases of ASCII letters.
func CaseVariants(r rune) string {
	folded := FoldCase(r)
	if folded == 'i' {
		return "iIıİ" // SimpleFold omits the Turkish letters
	}
	variants := string(folded)
	for v := unicode.SimpleFold(folded); v != folded; v = unicode.SimpleFold(v) {
		if FoldCase(v) == folded {
			variants += string(v)
		}
	}
	return variants
}

// likePrefilter returns a pattern for SQLite's LIKE that accepts every match of a $like pattern that ignores case.
// LIKE rejects other rows faster than a call into Go. The pattern is one short segment, so LIKE takes linear time.
func likePrefilter(pattern string) string {
	const maxLength = 16
	segment, _, _ := cutAtStar(strings.TrimLeft(strings.TrimPrefix(pattern, IgnoreCasePrefix), "*"))
	var prefilter []byte
	for segment != "" && len(prefilter) < maxLength {
		var r rune
		r, segment = nextRune(segment)
		// LIKE ignores the case of ASCII letters only, and i, k and s have variants outside ASCII.
		if r < ' ' || r > '~' || strings.ContainsRune("%iks", unicode.ToLower(r)) {
			r = '_'
		}
		prefilter = append(prefilter, byte(r))
	}
	return "%" + string(prefilter) + "%"
}

// Like reports whether text matches a $like pattern, in which * matches any characters, ? matches one character, and a
// backslash escapes. It matches each segment between two * at its earliest position, so it reads the text once.
func Like(text, pattern string) bool {
	if rest, ok := strings.CutPrefix(pattern, IgnoreCasePrefix); ok {
		text, pattern = strings.Map(FoldCase, text), strings.Map(FoldCase, rest)
	}
	segment, pattern, more := cutAtStar(pattern)
	text, ok := matchPrefix(text, segment)
	if !more {
		return ok && text == ""
	}
	for ok {
		if segment, pattern, more = cutAtStar(pattern); !more {
			return matchSuffix(text, segment)
		}
		text, ok = skipPast(text, segment)
	}
	return false
}

// cutAtStar splits a pattern at its first unescaped *.
func cutAtStar(pattern string) (segment, rest string, found bool) {
	for i := 0; i < len(pattern); i++ {
		switch {
		case pattern[i] == '*':
			return pattern[:i], pattern[i+1:], true
		case startsWithEscape(pattern[i:]):
			i++
		}
	}
	return pattern, "", false
}

// startsWithEscape reports whether a pattern starts with an escape sequence.
func startsWithEscape(pattern string) bool {
	return len(pattern) > 1 && pattern[0] == '\\' && strings.IndexByte(`*?\`, pattern[1]) >= 0
}

// anyRune represents the wildcard ?.
const anyRune rune = -1

// nextRune decodes the first character of a non-empty segment.
func nextRune(segment string) (r rune, rest string) {
	if segment[0] == '?' {
		return anyRune, segment[1:]
	}
	if startsWithEscape(segment) {
		return rune(segment[1]), segment[2:]
	}
	r, size := utf8.DecodeRuneInString(segment)
	return r, segment[size:]
}

// matchPrefix reports whether text starts with a match of the segment, and returns the remaining text.
func matchPrefix(text, segment string) (rest string, ok bool) {
	for segment != "" {
		var want rune
		want, segment = nextRune(segment)
		got, size := utf8.DecodeRuneInString(text)
		if size == 0 || want != anyRune && want != got {
			return "", false
		}
		text = text[size:]
	}
	return text, true
}

// matchSuffix reports whether text ends with a match of the segment.
func matchSuffix(text, segment string) bool {
	from := len(text)
	for left := segment; left != ""; _, left = nextRune(left) {
		_, size := utf8.DecodeLastRuneInString(text[:from])
		if size == 0 {
			return false
		}
		from -= size
	}
	rest, ok := matchPrefix(text[from:], segment)
	return ok && rest == ""
}

// skipPast returns the text after the first match of the segment.
func skipPast(text, segment string) (rest string, ok bool) {
	if strings.IndexByte(segment, '?') >= 0 {
		return skipPastWildcards(text, segment)
	}
	if strings.IndexByte(segment, '\\') >= 0 {
		var plain strings.Builder
		for segment != "" {
			var r rune
			r, segment = nextRune(segment)
			plain.WriteRune(r)
		}
		segment = plain.String()
	}
	_, rest, ok = strings.Cut(text, segment)
	return rest, ok
}

// skipPastWildcards is skipPast for a segment that contains ?. It uses the Shift-And algorithm: bit i of state is set
// if the last i+1 characters read match the start of the segment.
func skipPastWildcards(text, segment string) (rest string, ok bool) {
	var want []rune
	for segment != "" {
		var r rune
		r, segment = nextRune(segment)
		want = append(want, r)
	}
	words := (len(want) + 63) / 64
	defaultMask := make([]uint64, words) // the mask for characters that are not in the segment
	masks := map[rune][]uint64{}         // the mask for each character of the segment
	for i, r := range want {
		if r == anyRune {
			defaultMask[i/64] |= 1 << (i % 64)
		}
	}
	for i, r := range want {
		if r == anyRune {
			continue
		}
		if masks[r] == nil {
			masks[r] = append([]uint64(nil), defaultMask...)
		}
		masks[r][i/64] |= 1 << (i % 64)
	}
	state, last := make([]uint64, words), uint64(1)<<((len(want)-1)%64)
	for text != "" {
		r, size := utf8.DecodeRuneInString(text)
		text = text[size:]
		mask := masks[r]
		if mask == nil {
			mask = defaultMask
		}
		carryIn := uint64(1)
		for i := range state {
			carryOut := state[i] >> 63
			state[i] = (state[i]<<1 | carryIn) & mask[i]
			carryIn = carryOut
		}
		if state[words-1]&last != 0 {
			return text, true
		}
	}
	return "", false
}
