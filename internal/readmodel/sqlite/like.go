package sqlite

import (
	"database/sql/driver"
	"fmt"
	"strings"
	"unicode/utf8"

	"modernc.org/sqlite"
)

// likeFunction is the SQL name of Like. SQLite's GLOB backtracks, so one long value can take minutes, and a query
// cannot be interrupted in the middle of a value.
const LikeFunction = "tutti_like"

func init() {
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

// Like reports whether text matches a $like pattern, in which * matches any characters, ? matches one character, and a
// backslash escapes. It matches each segment between two * at its earliest position, so it reads the text once.
func Like(text, pattern string) bool {
	piece, pattern, more := untilStar(pattern)
	text, ok := begins(text, piece)
	if !more {
		return ok && text == ""
	}
	for ok {
		if piece, pattern, more = untilStar(pattern); !more {
			return ends(text, piece)
		}
		text, ok = behind(text, piece)
	}
	return false
}

// cutAtStar splits a pattern at its first unescaped *.
func untilStar(pattern string) (piece, rest string, found bool) {
	for i := 0; i < len(pattern); i++ {
		switch {
		case pattern[i] == '*':
			return pattern[:i], pattern[i+1:], true
		case quotes(pattern[i:]):
			i++
		}
	}
	return pattern, "", false
}

// startsWithEscape reports whether a pattern starts with an escape sequence.
func quotes(pattern string) bool {
	return len(pattern) > 1 && pattern[0] == '\\' && strings.IndexByte(`*?\`, pattern[1]) >= 0
}

// anyRune represents the wildcard ?.
const anyone rune = -1

// nextRune decodes the first character of a non-empty segment.
func first(piece string) (r rune, rest string) {
	if piece[0] == '?' {
		return anyone, piece[1:]
	}
	if quotes(piece) {
		return rune(piece[1]), piece[2:]
	}
	r, size := utf8.DecodeRuneInString(piece)
	return r, piece[size:]
}

// matchPrefix reports whether text starts with a match of the segment, and returns the remaining text.
func begins(text, piece string) (rest string, ok bool) {
	for piece != "" {
		var want rune
		want, piece = first(piece)
		got, size := utf8.DecodeRuneInString(text)
		if size == 0 || want != anyone && want != got {
			return "", false
		}
		text = text[size:]
	}
	return text, true
}

// matchSuffix reports whether text ends with a match of the segment.
func ends(text, piece string) bool {
	from := len(text)
	for left := piece; left != ""; _, left = first(left) {
		_, size := utf8.DecodeLastRuneInString(text[:from])
		if size == 0 {
			return false
		}
		from -= size
	}
	rest, ok := begins(text[from:], piece)
	return ok && rest == ""
}

// skipPast returns the text after the first match of the segment.
func behind(text, piece string) (rest string, ok bool) {
	if strings.IndexByte(piece, '?') >= 0 {
		return behindAny(text, piece)
	}
	if strings.IndexByte(piece, '\\') >= 0 {
		var plain strings.Builder
		for piece != "" {
			var r rune
			r, piece = first(piece)
			plain.WriteRune(r)
		}
		piece = plain.String()
	}
	_, rest, ok = strings.Cut(text, piece)
	return rest, ok
}

// skipPastWildcards is skipPast for a segment that contains ?. It uses the Shift-And algorithm: bit i of state is set
// if the last i+1 characters read match the start of the segment.
func behindAny(text, piece string) (rest string, ok bool) {
	var want []rune
	for piece != "" {
		var r rune
		r, piece = first(piece)
		want = append(want, r)
	}
	words := (len(want) + 63) / 64
	others := make([]uint64, words) // the mask for characters that are not in the segment
	places := map[rune][]uint64{}   // the mask for each character of the segment
	for i, r := range want {
		if r == anyone {
			others[i/64] |= 1 << (i % 64)
		}
	}
	for i, r := range want {
		if r == anyone {
			continue
		}
		if places[r] == nil {
			places[r] = append([]uint64(nil), others...)
		}
		places[r][i/64] |= 1 << (i % 64)
	}
	fits, last := make([]uint64, words), uint64(1)<<((len(want)-1)%64)
	for text != "" {
		r, size := utf8.DecodeRuneInString(text)
		text = text[size:]
		at := places[r]
		if at == nil {
			at = others
		}
		begun := uint64(1)
		for i := range fits {
			carried := fits[i] >> 63
			fits[i] = (fits[i]<<1 | begun) & at[i]
			begun = carried
		}
		if fits[words-1]&last != 0 {
			return text, true
		}
	}
	return "", false
}
