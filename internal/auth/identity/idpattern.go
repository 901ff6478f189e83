package identity

import (
	"fmt"
	"regexp"
	"strings"
	"unicode"
)

// IDPattern restricts the ids of new users, groups, roles, tenants and mapping rules. The zero value is the default.
type IDPattern struct{ custom *regexp.Regexp }

var defaultIDPattern = regexp.MustCompile(`^[a-zA-Z0-9_~@.+-]+$`)

// ParseIDPattern compiles a regular expression that whole ids must match. An empty expression selects the default.
func ParseIDPattern(expression string) (IDPattern, error) {
	if expression == "" {
		return IDPattern{}, nil
	}
	custom, err := regexp.Compile(expression)
	if err != nil {
		return IDPattern{}, fmt.Errorf("the id pattern %q is not valid RE2 syntax: %w", expression, err)
	}
	custom.Longest()
	return IDPattern{custom}, nil
}

// Check returns an error if id is not allowed. The error's text continues a sentence that starts with the field name.
func (p IDPattern) Check(id string) error {
	switch {
	case p.custom == nil && !defaultIDPattern.MatchString(id):
		return fmt.Errorf("may have letters, digits and any of _~@.+- only, but is '%s'", id)
	case p.custom != nil && p.custom.FindString(id) != id:
		return fmt.Errorf("must match the pattern %s (tutti.id-pattern), but is '%s'", p.custom, id)
	case strings.Contains(id, All) || strings.ContainsFunc(id, unicode.IsControl):
		return fmt.Errorf("must not contain the wildcard * or control characters, but is %q", id)
	}
	return nil
}
