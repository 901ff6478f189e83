package sqlite

import "testing"

func TestGlobPrefix(t *testing.T) {
	for pattern, want := range map[string]struct {
		beginning string
		whole     bool
	}{
		"":       {"", true},
		"a?b*":   {"a?b*", true},
		`\*\?\\`: {`[*][?]\`, true},
		"[a]":    {"[[]a]", true},
		"***":    {"*", true},
		`\a`:     {`\a`, true},
		`a\`:     {`a\`, true},
		`\[`:     {`\[[]`, true},
		"a*b":    {"a*", false},
		"*a":     {"*", false},
		`\**\*`:  {"[*]*", false},
	} {
		if prefix, isComplete := globPrefix(pattern); prefix != want.beginning || isComplete != want.whole {
			t.Errorf("glob(%q) = %q, %v, want %+v", pattern, prefix, isComplete, want)
		}
	}
}
