package bpmn

import (
	"strings"

	"github.com/tutti-io/tutti/internal/secret"
)

// checkSecretReferences reports the secret references that are not allowed in the source of an input mapping.
func (b *builder) checkSecretReferences(n *node, source Expression) {
	if b.opts.SkipValidation || !strings.Contains(source.Source, secret.Root) {
		return
	}
	if source.Parsed == nil {
		if text := secret.FindInText(source.Source); text != "" && source.Static {
			b.addf(n, "source has the secret reference '%s' as plain text; use an expression, which begins with '='", clip(text))
		}
		return
	}
	if text := secret.FindInText(source.Parsed.StringLiterals()...); text != "" {
		b.addf(n, "source has the secret reference '%s' in a string literal; move it out of the quotes", clip(text))
	}
	for _, r := range source.Parsed.References(secret.Root) {
		switch name, ok := secret.NameOf(r); {
		case !ok:
		case !secret.IsValidName(name):
			b.addf(n, "source refers to the secret '%s'; expected a name of %s", clip(name), secret.NameRule)
		case r.InList:
			b.addf(n, "source refers to the secret '%s' inside a list; map it to a variable or a context entry", clip(name))
		case r.InConditionalContext:
			b.addf(n, "source refers to the secret '%s' in a context inside an if branch; move the if into the context entry",
				clip(name))
		}
	}
}
