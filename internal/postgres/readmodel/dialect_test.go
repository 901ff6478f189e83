package readmodel

import (
	"regexp"
	"strings"
	"testing"
	"unicode/utf8"

	"pgregory.net/rapid"

	"github.com/tutti-io/tutti/internal/readmodel/sqlite"
)

func stringsOf(parts ...string) *rapid.Generator[string] {
	return rapid.Map(rapid.SliceOfN(rapid.SampledFrom(parts), 0, 4),
		func(s []string) string { return strings.Join(s, "") })
}

func TestEscapingIsReversibleAndKeepsTheOrder(t *testing.T) {
	texts := stringsOf("\x00", "\x01", "\x02", "a", "ä", "\xff", "\xc3", "\uFFFD")
	rapid.Check(t, func(t *rapid.T) {
		a, b := texts.Draw(t, "a"), texts.Draw(t, "b")
		escaped := escapeText(a)
		if !utf8.ValidString(escaped) || strings.Contains(escaped, "\x00") || unescapeText(escaped) != a {
			t.Fatalf("%q is stored as %q and read as %q", a, escaped, unescapeText(escaped))
		}
		if utf8.ValidString(a+" "+b) && strings.Compare(a, b) != strings.Compare(escaped, escapeText(b)) {
			t.Fatalf("escaping changes the order of %q and %q", a, b)
		}
	})
}

func TestRegexpMatchesLikeThePattern(t *testing.T) {
	characters := strings.Split("\x00\x01\x02\n.[*?\\iİσςΣk\u212a", "")
	var patterns []string
	for _, c := range characters {
		patterns = append(patterns, c, "*"+c, c+"*", "?"+c, `\`+c, sqlite.IgnoreCasePrefix+"*"+c)
	}
	for _, pattern := range patterns {
		expression := regexp.MustCompile("(?s)" + patternToRegexp(pattern, false))
		for _, first := range append(characters, "") {
			for _, second := range characters {
				text := first + second
				if got := expression.MatchString(escapeText(text)); got != sqlite.Like(text, pattern) {
					t.Errorf("%q like %q (%q) is %v", text, pattern, expression, got)
				}
			}
		}
	}
}

func TestTranslate(t *testing.T) {
	for portable, want := range map[string]string{
		"ifnull(a,0) = ? AND b" + sqlite.InList:                   "coalesce(a,0) = $1 AND b = ANY($2)",
		"job t" + sqlite.UseIndex("job_worker") + " CROSS JOIN u": "job t JOIN u",
		"WHERE +t.a = depth+1 AND +((+t.b = c + d))":              "WHERE t.a = depth+1 AND ((t.b = c + d))",
		"a IN () OR b NOT IN ()":                                  "a = ANY('{}') OR b <> ALL('{}')",
	} {
		if got := translate(portable); got != want {
			t.Errorf("%s\n got %s\nwant %s", portable, got, want)
		}
	}
}
