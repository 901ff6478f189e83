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

// webhookType is what the property inbound.type of an element says that a request from outside sets going.
const webhookType = "io.camunda:webhook:1"

// A webhook is such an element, as its model has it.
type webhook struct {
	process client.ProcessDefinitionResult
	element string
	path    string            // below /inbound/
	says    map[string]string // its properties
	message *bpmn.Message     // that it waits for; nil: it is the start of a process that needs none
	keyed   bool              // the message has to have a correlation key
	tokens  *oidc.Provider    // whose tokens prove who calls; nil: nobody's do
}

// webhooksOf finds the webhooks of a process.
func webhooksOf(p *bpmn.Process, definition client.ProcessDefinitionResult, keys *http.Client) (all []*webhook, err error) {
	for _, el := range p.Elements {
		h := &webhook{process: definition, element: el.ID, says: map[string]string{}, message: el.Message}
		for _, property := range el.Properties {
			h.says[property.Name] = strings.TrimSpace(property.Value)
		}
		h.path = strings.Trim(h.says["inbound.context"], "/")
		if h.says["inbound.type"] != webhookType || h.path == "" || el.Message == nil && el != p.NoneStart {
			continue
		}
		h.keyed = el.Message != nil && !el.Message.CorrelationKey.IsZero()
		if address := h.says["inbound.auth.jwt.jwkUrl"]; h.says["inbound.auth.type"] == byToken {
			if h.tokens, err = oidc.New(oidc.Config{KeysURL: address, AnyIssuer: true, HTTP: keys}); err != nil {
				return nil, fmt.Errorf("the webhook %s of process %s: %w", h.element, definition.ProcessDefinitionID, err)
			}
		}
		all = append(all, h)
	}
	return all, nil
}

// String names a webhook for people.
func (h *webhook) String() string {
	return fmt.Sprintf("the webhook %s of process %s", h.element, h.process.ProcessDefinitionID)
}

// property is one of several names that templates have had for the same.
func (h *webhook) property(names ...string) string {
	for _, name := range names {
		if value := h.says[name]; value != "" {
			return value
		}
	}
	return ""
}

// value is what a property says, computed where it begins with =, with its secrets.
func (h *webhook) value(d *disclosure, vars feel.Variables, names ...string) (feel.Value, error) {
	source := h.property(names...)
	expression, computed := strings.CutPrefix(source, "=")
	switch {
	case source == "":
		return feel.Null, nil
	case !computed:
		text, err := d.fill(source)
		return feel.String(text), err
	}
	v, err := d.whole(expression, vars)
	if err != nil {
		return v, fmt.Errorf("the property %s of %s: %w", names[0], h, err)
	}
	return v, nil
}
