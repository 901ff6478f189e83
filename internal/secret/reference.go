package secret

import (
	"regexp"
	"strings"

	"github.com/tutti-io/tutti/feel"
)

const (
	// Root is the FEEL variable with which references start.
	Root = "camunda"
	// Prefix precedes the name in a reference.
	Prefix = Root + ".secrets."
	// NameRule describes valid names in error messages.
	NameRule = "1 to 240 ASCII letters, digits, '_' and '-'"
)

var (
	namePattern      = regexp.MustCompile(`^[A-Za-z0-9_-]{1,240}$`)
	referencePattern = regexp.MustCompile(`\bcamunda\.secrets\.[A-Za-z0-9_-]+`)
)

// IsValidName reports whether name follows NameRule.
func IsValidName(name string) bool { return namePattern.MatchString(name) }

// ParseReference returns the name in a reference and reports whether the reference is valid.
func ParseReference(reference string) (name string, ok bool) {
	name, ok = strings.CutPrefix(reference, Prefix)
	return name, ok && IsValidName(name)
}

// FindInText returns the first reference in the texts, or "".
func FindInText(texts ...string) string {
	for _, text := range texts {
		if reference := referencePattern.FindString(text); reference != "" {
			return reference
		}
	}
	return ""
}

// NameOf returns the name of the secret that a reference below Root selects. A longer or shorter path selects none.
func NameOf(r feel.Reference) (name string, ok bool) {
	if len(r.Path) != 3 || r.Path[1] != "secrets" {
		return "", false
	}
	return r.Path[2], true
}
