package connector

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"strings"

	"github.com/tutti-io/tutti/bpmn"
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
	sr.markSensitive(value)
	return value, nil
}

// withSecretContext adds the secrets that e refers to as camunda.secrets.NAME to vars. They take precedence over a
// variable named camunda. If some cannot be read, it returns an error together with the others.
func (sr *secretResolver) withSecretContext(e *feel.Expression, vars feel.Variables) (_ feel.Variables, err error) {
	values := feel.NewContext()
	for _, r := range e.References(secret.Root) {
		if name, ok := secret.NameOf(r); ok {
			value, lookupErr := sr.lookup(name)
			values, err = values.With(name, feel.String(value)), errors.Join(err, lookupErr)
		}
	}
	return feel.VariablesFunc(func(name string) (feel.Value, bool) {
		if name == secret.Root && values.Len() > 0 {
			return feel.NewContext(feel.Entry{Key: "secrets", Value: values}), true
		}
		return vars.Lookup(name)
	}), err
}

// markClusterVariableSecrets marks the secrets as sensitive that the gateway substituted in values from cluster
// variables. The model does not name them, so it searches the inputs for the value of every secret.
func (sr *secretResolver) markClusterVariableSecrets(mappings []bpmn.Mapping, inputs feel.Value) error {
	if !readsClusterVariables(mappings) {
		return nil
	}
	var texts strings.Builder
	mapStrings(inputs, func(text string) string {
		texts.WriteString(text)
		return text
	})
	names, err := sr.secrets.Names(context.Background())
	for _, name := range names {
		value, err := sr.secrets.Lookup(context.Background(), name)
		if err == nil && strings.Contains(texts.String(), value) {
			sr.markSensitive(value)
		}
	}
	return err
}

func readsClusterVariables(mappings []bpmn.Mapping) bool {
	for _, m := range mappings {
		if m.Source.Parsed == nil {
			continue
		}
		for _, r := range m.Source.Parsed.References(secret.Root) {
			if len(r.Path) == 1 || r.Path[1] == "vars" {
				return true
			}
		}
	}
	return false
}

// unknownSecret is the error for a reference to an undefined secret.
type unknownSecret string

func (name unknownSecret) Error() string {
	return fmt.Sprintf("the secret %s is not defined: add it to tutti.secrets.directory or the file "+
		"tutti.connectors.secrets, or set it in the server's environment with the prefix from "+
		"tutti.connectors.secret-prefix", string(name))
}
