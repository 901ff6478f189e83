package connector

import (
	"bufio"
	"fmt"
	"os"
	"regexp"
	"strings"
)

// Secrets maps secret names to values.
type Secrets map[string]string

// ReadSecrets reads secrets from environment variables with the prefix, and from a file of NAME=value lines, which
// takes precedence. An empty prefix or file name disables that source.
func ReadSecrets(environ []string, prefix, file string) (Secrets, error) {
	all := Secrets{}
	for _, variable := range environ {
		name, value, _ := strings.Cut(variable, "=")
		if short, ours := strings.CutPrefix(name, prefix); ours && prefix != "" && short != "" {
			all[short] = value
		}
	}
	if file == "" {
		return all, nil
	}
	f, err := os.Open(file)
	if err != nil {
		return nil, fmt.Errorf("expected a file with the secrets of connectors: %w", err)
	}
	defer f.Close()
	lines := bufio.NewScanner(f)
	for number := 1; lines.Scan(); number++ {
		line := strings.TrimSpace(lines.Text())
		if line == "" || strings.HasPrefix(line, "#") {
			continue
		}
		name, value, ok := strings.Cut(line, "=")
		if name = strings.TrimSpace(name); !ok || name == "" {
			// the line may be a secret, so do not quote it
			return nil, fmt.Errorf("%s:%d: expected a line NAME=value", file, number)
		}
		all[name] = strings.TrimSpace(value)
	}
	if err := lines.Err(); err != nil {
		return nil, fmt.Errorf("reading the secrets of connectors in %s: %w", file, err)
	}
	return all, nil
}

// referencePattern matches {{secrets.NAME}} and the legacy form secrets.NAME.
var referencePattern = regexp.MustCompile(
	`\{\{\s*secrets\.([^\s{}]+)\s*\}\}|\bsecrets\.([A-Za-z0-9]+(?:[/._-][A-Za-z0-9]+)*)`)

// findReferences returns the secret references in text. The legacy form counts only if the secret exists, because it
// can occur in ordinary text.
func (s Secrets) findReferences(text string) (found []secretReference) {
	for _, at := range referencePattern.FindAllStringSubmatchIndex(text, -1) {
		n := secretReference{from: at[0], to: at[1]}
		if at[2] >= 0 {
			n.name = text[at[2]:at[3]]
		} else if n.name = text[at[4]:at[5]]; s[n.name] == "" {
			continue
		}
		found = append(found, n)
	}
	return found
}

// secretReference is a secret's name and the byte range of the reference.
type secretReference struct {
	name     string
	from, to int
}

// unknownSecret is the error for a reference to an undefined secret.
type unknownSecret string

func (name unknownSecret) Error() string {
	return fmt.Sprintf("the secret %s is not defined: set it in the server's environment with the prefix from "+
		"tutti.connectors.secret-prefix, "+
		"or in the file tutti.connectors.secrets, and restart the server", string(name))
}
