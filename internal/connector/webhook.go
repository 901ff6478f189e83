package connector

import (
	"fmt"
	"net/http"
	"strings"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/client"
	"github.com/tutti-io/tutti/feel"
	"github.com/tutti-io/tutti/internal/auth/oidc"
)

// webhook is a start event or message event that HTTP requests trigger.
type webhook struct {
	process             client.ProcessDefinitionResult
	element             string
	path                string // below /inbound/
	properties          map[string]string
	unsupported         error         // the reason why every request is refused, or nil
	message             *bpmn.Message // nil for a none start event
	needsCorrelationKey bool
	tokens              *oidc.Provider // verifies JWTs; nil for other authentication types
}

// webhooksOf finds the webhooks of a process.
func webhooksOf(
	p *bpmn.Process, definition client.ProcessDefinitionResult, keys *http.Client,
) (all []*webhook, err error) {
	for _, el := range p.Elements {
		path := p.WebhookPath(el)
		if path == "" {
			continue
		}
		h := &webhook{process: definition, element: el.ID, path: path, properties: map[string]string{}, message: el.Message}
		for _, property := range el.Properties {
			h.properties[property.Name] = strings.TrimSpace(property.Value)
		}
		h.unsupported = el.CheckWebhook()
		h.needsCorrelationKey = el.Message != nil && !el.Message.CorrelationKey.IsZero()
		if address := h.properties["inbound.auth.jwt.jwkUrl"]; h.properties["inbound.auth.type"] == authJWT {
			// Services such as Google Cloud Pub/Sub authenticate their webhooks with ID tokens.
			h.tokens, err = oidc.New(oidc.Config{KeysURL: address, AnyIssuer: true, AcceptIDTokens: true, HTTP: keys})
			if err != nil {
				return nil, fmt.Errorf("the webhook %s of process %s: %w", h.element, definition.ProcessDefinitionID, err)
			}
		}
		all = append(all, h)
	}
	return all, nil
}

// String describes the webhook for error messages.
func (h *webhook) String() string {
	return fmt.Sprintf("the webhook %s of process %s", h.element, h.process.ProcessDefinitionID)
}

// property returns the first non-empty property. Template versions use different names for the same setting.
func (h *webhook) property(names ...string) string {
	for _, name := range names {
		if value := h.properties[name]; value != "" {
			return value
		}
	}
	return ""
}

// value returns a property with its secrets resolved. A leading "=" makes it an expression.
func (h *webhook) value(secrets *secretResolver, vars feel.Variables, names ...string) (feel.Value, error) {
	source := h.property(names...)
	expression, computed := strings.CutPrefix(source, "=")
	switch {
	case source == "":
		return feel.Null, nil
	case !computed:
		text, err := secrets.resolve(source)
		return feel.String(text), err
	}
	v, err := secrets.evaluateWithSecrets(expression, vars)
	if err != nil {
		return v, fmt.Errorf("the property %s of %s: %w", names[0], h, err)
	}
	return v, nil
}
