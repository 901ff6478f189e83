package sqlite

import "testing"

func TestGlob(t *testing.T) {
	for pattern, want := range map[string]struct {
		beginning string
		whole     bool
	}{
		"": {"", true}, "a?b*": {"a?b*", true}, `\*\?\\`: {`[*][?]\`, true}, "[a]": {"[[]a]", true}, "***": {"*", true}, `\a`: {`\a`, true}, `a\`: {`a\`, true}, `\[`: {`\[[]`, true},
		"a*b": {"a*", false}, "*a": {"*", false}, `\**\*`: {"[*]*", false},
	} {
		if beginning, whole := glob(pattern); beginning != want.beginning || whole != want.whole {
			t.Errorf("glob(%q) = %q, %v, want %+v", pattern, beginning, whole, want)
		}
	}
}
