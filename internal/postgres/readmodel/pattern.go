package readmodel

import (
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/tutti-io/tutti/internal/readmodel/sqlite"
)

// anyCharacter is the regular expression for one character of the original text in the result of escapeText.
const anyCharacter = "(?:[^" + escapeMark + "]|" + escapeMark + ".)"

// patternToRegexp translates a $like pattern, or only the part up to its first *, to a regular expression for escaped
// text. LIKE is unsuitable, because it backtracks and cannot be interrupted within a value.
func patternToRegexp(pattern string, isPrefixOnly bool) string {
	pattern, ignoresCase := strings.CutPrefix(pattern, sqlite.IgnoreCasePrefix)
	var b strings.Builder
	b.WriteByte('^')
	for pattern != "" {
		r, size := utf8.DecodeRuneInString(pattern)
		switch {
		case r == '*' && (isPrefixOnly || strings.TrimLeft(pattern, "*") == ""):
			return b.String()
		case r == '*':
			b.WriteString(anyCharacter + "*")
		case r == '?':
			b.WriteString(anyCharacter)
		case r == '\\' && len(pattern) > 1 && strings.IndexByte(`*?\`, pattern[1]) >= 0:
			size = 2
			b.WriteString(pattern[:size])
		case ignoresCase && (unicode.IsLetter(r) || unicode.SimpleFold(r) != r):
			b.WriteString("[" + sqlite.CaseVariants(r) + "]")
		default:
			b.WriteString(regexp.QuoteMeta(escapeText(pattern[:size])))
		}
		pattern = pattern[size:]
	}
	return b.String() + "$"
}
