package connector

import (
	"context"
	"errors"
	"fmt"
	"regexp"

	"github.com/tutti-io/tutti/feel"
	"github.com/tutti-io/tutti/internal/secret"
	"github.com/tutti-io/tutti/internal/secretstore"
)

// referencePattern matches {{secrets.NAME}}, camunda.secrets.NAME and the legacy form secrets.NAME.
var referencePattern = regexp.MustCompile(`\{\{\s*secrets\.([^\s{}]+)\s*\}\}|\bcamunda\.secrets\.([A-Za-z0-9_-]+)|` +
	`\bsecrets\.([A-Za-z0-9]+(?:[/._-][A-Za-z0-9]+)*)`)

// secretReference is a secret's name and the byte range of the reference.
type secretReference struct {
	name     string
	from, to int
}

// findReferences returns the secret references in text. The legacy form counts only if the secret exists, because it
// can occur in ordinary text. camunda.secrets.NAME counts only in a static webhook property; elsewhere it is FEEL.
func (sr *secretResolver) findReferences(text string, isStaticProperty bool) (found []secretReference) {
	for _, at := range referencePattern.FindAllStringSubmatchIndex(text, -1) {
		n := secretReference{from: at[0], to: at[1]}
		switch {
		case at[2] >= 0:
			n.name = text[at[2]:at[3]]
		case at[4] >= 0:
			if n.name = text[at[4]:at[5]]; !isStaticProperty {
				continue
			}
		default:
			n.name = text[at[6]:at[7]]
			if _, err := sr.lookup(n.name); errors.Is(err, unknownSecret(n.name)) {
				continue
			}
		}
		found = append(found, n)
	}
	return found
}

// lookup returns the value of a secret and marks it as sensitive.
func (sr *secretResolver) lookup(name string) (string, error) {
	value, err := sr.secrets.Lookup(context.Background(), name)
	if errors.Is(err, secretstore.ErrNotFound) {
		return "", unknownSecret(name)
	}
	if err != nil {
		return "", fmt.Errorf("the secret %s cannot be read: %w", name, err)
	}
	if err := sr.noteUse(name); err != nil {
		return "", err
	}
	sr.markSecret(value)
	return value, nil
}

// withSecretContext adds the secrets that e refers to as camunda.secrets.NAME to vars, with the texts from lookup. As
// in the engine, a variable named camunda is not visible.
func withSecretContext(
	e *feel.Expression, vars feel.Variables, lookup func(name string) (string, error),
) (feel.Variables, error) {
	values := feel.NewContext()
	for _, r := range e.References(secret.Root) {
		if name, ok := secret.NameOf(r); ok {
			value, err := lookup(name)
			if err != nil {
				return nil, err
			}
			values = values.With(name, feel.String(value))
		}
	}
	return feel.VariablesFunc(func(name string) (feel.Value, bool) {
		if name == secret.Root {
			return feel.NewContext(feel.Entry{Key: "secrets", Value: values}), true
		}
		return vars.Lookup(name)
	}), nil
}

// unknownSecret is the error for a reference to an undefined secret.
type unknownSecret string

func (name unknownSecret) Error() string {
	return fmt.Sprintf("the secret %s is not defined: add it to tutti.secrets.directory or the file "+
		"tutti.connectors.secrets, or set it in the server's environment with the prefix from "+
		"tutti.connectors.secret-prefix; for a tenant other than <default>, also add it to tutti.secrets.rules", string(name))
}
