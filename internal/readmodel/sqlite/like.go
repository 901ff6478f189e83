package sqlite

import (
	"database/sql/driver"
	"fmt"
	"strings"
	"unicode/utf8"

	"modernc.org/sqlite"
)

// LikeFunction is the name that Like has in SQL, with the same order of arguments. The database's own GLOB goes back and tries again from
// each place of a text, so one long value can keep it busy for minutes, and a query can only be ended between two values.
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

// Like matches a $like pattern: * stands for any characters and ? for one, unless a backslash stands before it. The pieces between the *
// are looked for one after the other, each at the first place where it fits, so the text is gone through once.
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

// untilStar cuts a pattern at its first * that stands for something.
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

// quotes tells whether a pattern begins with a backslash and what it takes the meaning from.
func quotes(pattern string) bool {
	return len(pattern) > 1 && pattern[0] == '\\' && strings.IndexByte(`*?\`, pattern[1]) >= 0
}

// anyone is what a ? becomes: no character.
const anyone rune = -1

// first cuts the first character off a piece that is not empty.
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

// begins tells whether a text begins with a piece, and what follows.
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

// behind is what follows the first place where a piece fits.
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

// behindAny is behind for a piece with characters that stand for any. It follows all places where the piece may have begun at once: bit i
// of fits says that its first i+1 characters are the last ones read.
func behindAny(text, piece string) (rest string, ok bool) {
	var want []rune
	for piece != "" {
		var r rune
		r, piece = first(piece)
		want = append(want, r)
	}
	words := (len(want) + 63) / 64
	others := make([]uint64, words) // where a character fits that the piece does not name
	places := map[rune][]uint64{}   // where those fit that it does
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
