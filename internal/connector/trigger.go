package connector

import (
	"context"
	"errors"
	"net/http"
	"strconv"
	"time"

	"github.com/tutti-io/tutti/client"
	"github.com/tutti-io/tutti/feel"
)

const defaultMessageTTL = time.Hour

// trigger starts a process instance or publishes a message. It returns the variable "correlation" for the response
// expression.
func (in *webhookHandler) trigger(
	ctx context.Context, h *webhook, c *webhookRequest, secrets *secretResolver,
) (feel.Value, error) {
	variables, err := h.resultVariables(c)
	if err != nil {
		return feel.Null, unprocessable(err)
	}
	if h.message == nil {
		started, err := in.cluster.CreateProcessInstance(ctx, client.ProcessInstanceCreationInstructionByKey{
			ProcessDefinitionKey: h.process.ProcessDefinitionKey, Variables: variables, TenantID: h.process.TenantID})
		if err != nil {
			return feel.Null, in.translateAPIError(err)
		}
		return feel.NewContext(feel.Entry{Key: "processInstanceKey", Value: feel.String(string(started.ProcessInstanceKey))},
			feel.Entry{Key: "tenantId", Value: feel.String(h.process.TenantID)}), nil
	}
	message, err := h.publication(c, secrets)
	if err != nil {
		return feel.Null, unprocessable(err)
	}
	message.Variables, message.TenantID = variables, h.process.TenantID
	sent, err := in.cluster.PublishMessage(ctx, message)
	if errors.Is(err, client.ErrConflict) && message.MessageID != "" {
		return feel.NewContext(), nil // a duplicate delivery
	}
	if err != nil {
		return feel.Null, in.translateAPIError(err)
	}
	return feel.NewContext(feel.Entry{
		Key:   "messageKey",
		Value: feel.String(string(sent.MessageKey)),
	}, feel.Entry{Key: "tenantId", Value: feel.String(h.process.TenantID)}), nil
}

// resultVariables applies the resultVariable and resultExpression properties, without resolving secrets.
func (h *webhook) resultVariables(c *webhookRequest) (client.Object, error) {
	out := feel.NewContext()
	seen := feel.NewContext(feel.Entry{Key: "request", Value: c.value})
	if name := h.properties["resultVariable"]; name != "" {
		out = out.With(name, seen)
	}
	v, err := evaluateContext("result expression of "+h.String(), h.properties["resultExpression"],
		c.variables(feel.Entry{Key: "response", Value: seen}))
	if err != nil {
		return client.Object{}, err
	}
	return toVariables(mergeContexts(out, v)), nil
}

// publication builds the request that publishes the webhook's message.
func (h *webhook) publication(
	c *webhookRequest, secrets *secretResolver,
) (m client.MessagePublicationRequest, err error) {
	var failure error
	text := func(names ...string) string {
		v, err := h.value(secrets, c.variables(), names...)
		failure = errors.Join(failure, err)
		return toString(v)
	}
	m = client.MessagePublicationRequest{
		Name:           h.message.NameExpr.Source,
		MessageID:      text("messageIdExpression", "inbound.messageIdExpression"),
		CorrelationKey: text("correlationKeyExpression", "inbound.correlationKeyExpression"),
		TimeToLive:     client.Duration(defaultMessageTTL),
	}
	if life := text("messageTtl"); life != "" {
		d, err := parseDuration("the property messageTtl of "+h.String(), life)
		m.TimeToLive, failure = client.Duration(d), errors.Join(failure, err)
	}
	if !h.message.NameExpr.Static {
		name, err := evaluate(h.message.NameExpr.Source, feel.VariablesOf(feel.NewContext()))
		failure = errors.Join(failure, err)
		m.Name = toString(name)
	}
	if failure == nil && h.needsCorrelationKey && m.CorrelationKey == "" {
		failure = modelErrorf(
			"the request has no correlation key: the property correlationKeyExpression of %s, %s, is empty for this request",
			h, strconv.Quote(h.property("correlationKeyExpression", "inbound.correlationKeyExpression")))
	}
	return m, failure
}

// translateAPIError converts API errors that the sender can act on into an httpError.
func (in *webhookHandler) translateAPIError(err error) error {
	var f *client.APIError
	switch {
	case errors.Is(err, client.ErrBackpressure), errors.Is(err, client.ErrUnavailable):
		return httpErrorf(http.StatusServiceUnavailable, "RESOURCE_EXHAUSTED", "the server is overloaded: retry the request")
	case errors.As(err, &f) && f.Status < 500:
		return httpErrorf(http.StatusUnprocessableEntity, "UNPROCESSABLE_CONTENT", "%s", f.Problem.Detail)
	}
	return err
}
