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

// usualLife is how long a message waits for an instance that is not there yet, unless the model says another time.
const usualLife = time.Hour

// trigger starts a process or sends its message, and tells what came of it as expressions see that.
func (in *inbound) trigger(ctx context.Context, h *webhook, c *call, d *disclosure) (feel.Value, error) {
	variables, err := h.result(c)
	if err != nil {
		return feel.Null, unprocessable(err)
	}
	if h.message == nil {
		started, err := in.cluster.CreateProcessInstance(ctx, client.ProcessInstanceCreationInstructionByKey{
			ProcessDefinitionKey: h.process.ProcessDefinitionKey, Variables: variables, TenantID: h.process.TenantID})
		if err != nil {
			return feel.Null, in.refused(err)
		}
		return feel.NewContext(feel.Entry{Key: "processInstanceKey", Value: feel.String(string(started.ProcessInstanceKey))},
			feel.Entry{Key: "tenantId", Value: feel.String(h.process.TenantID)}), nil
	}
	message, err := h.publication(c, d)
	if err != nil {
		return feel.Null, unprocessable(err)
	}
	message.Variables, message.TenantID = variables, h.process.TenantID
	sent, err := in.cluster.PublishMessage(ctx, message)
	if errors.Is(err, client.ErrConflict) && message.MessageID != "" {
		return feel.NewContext(), nil // it came twice, which is what its id is for
	}
	if err != nil {
		return feel.Null, in.refused(err)
	}
	return feel.NewContext(feel.Entry{Key: "messageKey", Value: feel.String(string(sent.MessageKey))}, feel.Entry{Key: "tenantId", Value: feel.String(h.process.TenantID)}), nil
}

// result makes the variables that a request brings. They never have secrets.
func (h *webhook) result(c *call) (client.Object, error) {
	out := feel.NewContext()
	seen := feel.NewContext(feel.Entry{Key: "request", Value: c.seen})
	if name := h.says["resultVariable"]; name != "" {
		out = out.With(name, seen)
	}
	v, err := mapped("result expression of "+h.String(), h.says["resultExpression"], c.variables(feel.Entry{Key: "response", Value: seen}))
	if err != nil {
		return client.Object{}, err
	}
	for name, value := range v.Entries() {
		out = out.With(name, value)
	}
	return object(out), nil
}

// publication is the message that a webhook's element waits for.
func (h *webhook) publication(c *call, d *disclosure) (m client.MessagePublicationRequest, err error) {
	var failure error
	text := func(names ...string) string {
		v, err := h.value(d, c.variables(), names...)
		failure = errors.Join(failure, err)
		return plain(v)
	}
	m = client.MessagePublicationRequest{Name: h.message.NameExpr.Source, MessageID: text("messageIdExpression", "inbound.messageIdExpression"),
		CorrelationKey: text("correlationKeyExpression", "inbound.correlationKeyExpression"), TimeToLive: client.Duration(usualLife)}
	if life := text("messageTtl"); life != "" {
		m.TimeToLive = client.Duration(span(feel.String(life)))
	}
	if !h.message.NameExpr.Static {
		name, err := evaluate(h.message.NameExpr.Source, feel.VariablesOf(feel.NewContext()))
		failure = errors.Join(failure, err)
		m.Name = plain(name)
	}
	if failure == nil && h.keyed && m.CorrelationKey == "" {
		failure = mistakef("the request has no correlation key: the property correlationKeyExpression of %s, %s, gives none", h, strconv.Quote(h.property("correlationKeyExpression", "inbound.correlationKeyExpression")))
	}
	return m, failure
}

// refused tells the sender what the cluster said, where the sender can do something about it.
func (in *inbound) refused(err error) error {
	var f *client.APIError
	switch {
	case errors.Is(err, client.ErrBackpressure), errors.Is(err, client.ErrUnavailable):
		return refuse(http.StatusServiceUnavailable, "RESOURCE_EXHAUSTED", "the cluster has too much to do: send it again")
	case errors.As(err, &f) && f.Status < 500:
		return refuse(http.StatusUnprocessableEntity, "UNPROCESSABLE_CONTENT", "%s", f.Problem.Detail)
	}
	return err
}
