package bpmn

import (
	"fmt"
	"slices"
	"strings"
)

// WebhookType is the value of the property inbound.type of an element that HTTP requests trigger.
const WebhookType = "io.camunda:webhook:1"

// webhookProperties lists the supported properties that begin with "inbound.", without that prefix. The element
// template always writes hmacTolerance; like hmacTimestampHeader, it applies only to the unsupported scope TIMESTAMP.
var webhookProperties = strings.Fields(`type subtype context method activationCondition correlationKeyExpression
	messageIdExpression responseExpression responseBodyExpression verificationExpression shouldValidateHmac hmacSecret
	hmacHeader hmacAlgorithm hmacScopes hmacTolerance hmacTimestampHeader auth.type auth.username auth.password
	auth.apiKey auth.apiKeyLocator auth.jwt.jwkUrl auth.jwt.issuer auth.jwt.audience auth.jwt.requiredPermissions
	auth.jwt.permissionsExpression`)

// CheckWebhook returns an error if e is a webhook with a setting that Tutti's webhook connector does not support, or
// without one that it requires. The connector refuses such a webhook, because it could admit a caller that the model
// excludes.
func (e *Element) CheckWebhook() error {
	if e.property("inbound.type") != WebhookType {
		return nil
	}
	for _, p := range e.Properties {
		if value := strings.TrimSpace(p.Value); value != "" && !isSupportedWebhookSetting(p.Name, value) {
			return fmt.Errorf("the webhook connector does not support the property %s with this value: change or remove it",
				clip(p.Name))
		}
	}
	// Providers sign the tokens of all their applications, and often of all their customers, with the same keys.
	for _, name := range []string{"inbound.auth.jwt.issuer", "inbound.auth.jwt.audience"} {
		if e.property("inbound.auth.type") == "JWT" && e.property(name) == "" {
			return fmt.Errorf("a webhook with JWT authentication needs the property %s: set it", name)
		}
	}
	return nil
}

// WebhookPath returns the path below /inbound/ at which HTTP requests trigger e, an element of p. It returns "" if e is
// not a webhook.
func (p *Process) WebhookPath(e *Element) string {
	if e.property("inbound.type") != WebhookType || e.Message == nil && e != p.NoneStart {
		return ""
	}
	return strings.Trim(e.property("inbound.context"), "/")
}

// property returns the trimmed value of the last property with a name, or "".
func (e *Element) property(name string) string {
	for _, p := range slices.Backward(e.Properties) {
		if p.Name == name {
			return strings.TrimSpace(p.Value)
		}
	}
	return ""
}

func isSupportedWebhookSetting(name, value string) bool {
	switch name {
	case "synchronousResponse":
		return strings.TrimPrefix(value, "=") == "false"
	case "inbound.shouldValidateHmac":
		return value == "enabled" || value == "disabled"
	case "inbound.authorizationType": // of early templates
		return strings.EqualFold(value, "none")
	case "inbound.hmacScopes":
		return !strings.Contains(strings.ToLower(value), `"timestamp"`)
	}
	setting, isInbound := strings.CutPrefix(name, "inbound.")
	return !isInbound || slices.Contains(webhookProperties, setting)
}
