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
	if err := sr.noteUse(name); err != nil {
		return "", err
	}
	sr.markSensitive(value)
	return value, nil
}

// withSecretContext adds the secrets that e refers to as camunda.secrets.NAME to vars. As in the engine, a variable
// named camunda is not visible. If some cannot be read, it returns an error together with the others.
func (sr *secretResolver) withSecretContext(e *feel.Expression, vars feel.Variables) (_ feel.Variables, err error) {
	values := feel.NewContext()
	for _, r := range e.References(secret.Root) {
		if name, ok := secret.NameOf(r); ok {
			value, lookupErr := sr.lookup(name)
			values, err = values.With(name, feel.String(value)), errors.Join(err, lookupErr)
		}
	}
	return feel.VariablesFunc(func(name string) (feel.Value, bool) {
		if name == secret.Root {
			return feel.NewContext(feel.Entry{Key: "secrets", Value: values}), true
		}
		return vars.Lookup(name)
	}), err
}

// markSubstituted marks the secrets as sensitive that the gateway substituted in a job's inputs. The store cannot
// identify them: the model does not name those from cluster variables, and any may have been rotated since.
func (sr *secretResolver) markSubstituted(substituted *secretstore.History, inputs feel.Value) {
	var texts strings.Builder
	mapStrings(inputs, func(text string) string {
		texts.WriteString(text)
		return text
	})
	for _, value := range substituted.FindIn(texts.String()) {
		sr.markSensitive(value)
	}
}

// mayReadSecrets reports whether m refers to camunda.secrets or to cluster variables.
func mayReadSecrets(m bpmn.Mapping) bool {
	if m.Source.Parsed == nil {
		return false
	}
	for _, r := range m.Source.Parsed.References(secret.Root) {
		if len(r.Path) == 1 || r.Path[1] == "vars" || r.Path[1] == "secrets" {
			return true
		}
	}
	return false
}

// unknownSecret is the error for a reference to an undefined secret.
type unknownSecret string

func (name unknownSecret) Error() string {
	return fmt.Sprintf("the secret %s is not defined: add it to tutti.secrets.directory or the file "+
		"tutti.connectors.secrets, or set it in the server's environment with the prefix from "+
		"tutti.connectors.secret-prefix; for a tenant other than <default>, also add it to tutti.secrets.rules", string(name))
}
