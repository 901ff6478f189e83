package identity

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"
)

func TestClaims(t *testing.T) {
	var c Claims
	d := json.NewDecoder(strings.NewReader(
		`{"sub":"ada","https://example.com/team":"ops","admin":true,"level":3,"org":{"groups":["a","b"],"it's":"x"},
		"units":[{"name":"n1"},{"name":"n2"}],"$odd":"y","none":null,"*":{"a":"star"}}`))
	d.UseNumber()
	if err := d.Decode(&c); err != nil {
		t.Fatal(err)
	}
	for path, want := range map[string]string{
		"sub":                           "ada",
		"$.sub":                         "ada",
		"$['sub']":                      "ada",
		"https://example.com/team":      "ops",
		"$['https://example.com/team']": "ops",
		"admin":                         "true",
		"level":                         "3",
		"$['org']['groups']":            "a b",
		"$.org.groups":                  "a b",
		"$.org.groups[1]":               "b",
		"$.org.groups[*]":               "a b",
		`$["org"]["it's"]`:              "x",
		"$.units[*].name":               "n1 n2",
		"$odd":                          "y",
		"org":                           "",
		"none":                          "",
		"nothing":                       "",
		"org.groups":                    "",
		"$":                             "",
		"$.":                            "",
		"$[":                            "",
		"$['org":                        "",
		"$.org.groups[9]":               "",
		"$.org.groups[-1]":              "",
		"$.sub.more":                    "",
		"$..sub":                        "",
		"$[?(@.a)]":                     "",
		"$['*']['a']":                   "star",
		"":                              "",
	} {
		if got := strings.Join(c.Values(path), " "); got != want {
			t.Errorf("%s: %q, want %q", path, got, want)
		}
	}
	rule := func(id, name, value string) Change {
		return Change{Entry: &MappingRule{RuleID: id, Name: id, ClaimName: name, ClaimValue: value}}
	}
	directory := new(Directory).With(rule("b", "$.org.groups", "b"), rule("admins", "admin", "true"),
		rule("others", "sub", "eve"), rule("level", "level", "3"))
	if got := directory.MatchingRules(c); !slices.Equal(got, []string{"admins", "b", "level"}) {
		t.Errorf("matching rules = %v", got)
	}
}

// FuzzPaths checks that no claim path causes a panic.
func FuzzPaths(f *testing.F) {
	for _, path := range []string{"$['a'][0].b[*]", "$.a.b", "$[", "a"} {
		f.Add(path)
	}
	c := Claims{"a": []any{map[string]any{"b": []any{"x", json.Number("1")}}}}
	f.Fuzz(func(_ *testing.T, path string) { _ = c.Values(path) })
}
