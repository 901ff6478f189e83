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

// MaxTenantIDLength is the maximum number of characters in the id of a new tenant.
const MaxTenantIDLength = 31

var defaultTenantIDPattern = regexp.MustCompile(`^[\w.-]*$`)

// CheckTenant applies the rules for the id of a new tenant that go beyond Check. A custom pattern replaces the rule
// for characters, but not the one for the length.
func (p IDPattern) CheckTenant(id string) error {
	if p.custom == nil && !defaultTenantIDPattern.MatchString(id) {
		return fmt.Errorf("may have letters (A-Z, a-z), digits and any of _.- only, but is '%s'", id)
	}
	if n := len([]rune(id)); n > MaxTenantIDLength {
		return fmt.Errorf("may have at most %d characters, but has %d", MaxTenantIDLength, n)
	}
	return nil
}
