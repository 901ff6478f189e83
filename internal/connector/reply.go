package connector

import (
	"net/http"
	"slices"
	"strings"

	"github.com/tutti-io/tutti/feel"
)

// reply is the response to a webhook request.
type reply struct {
	status  int
	headers feel.Value
	body    feel.Value
}

// reply evaluates the webhook's response expressions. The default is an empty 200 response.
func (h *webhook) reply(c *webhookRequest, done feel.Value, secrets *secretResolver) (*reply, error) {
	vars := c.variables(feel.Entry{Key: "correlation", Value: done})
	v, err := h.value(secrets, vars, "inbound.responseExpression")
	if err == nil && v.IsNull() {
		var body feel.Value
		if body, err = h.value(secrets, vars, "inbound.responseBodyExpression"); err == nil {
			return &reply{status: http.StatusOK, body: body}, nil
		}
	}
	if err != nil {
		return nil, err
	}
	return replyOf(v)
}

// replyOf reads {statusCode: 201, headers: {…}, body: …}.
func replyOf(v feel.Value) (*reply, error) {
	r := &reply{status: http.StatusOK, headers: entry(v, "headers"), body: entry(v, "body")}
	if status, ok := entry(v, "statusCode").Int64(); ok {
		r.status = int(status)
	}
	if v.Kind() != feel.KindContext || r.status < 200 || r.status > 599 {
		return nil, modelErrorf("expected a response such as {statusCode: 201, body: {accepted: true}}, found %.200s",
			v.String())
	}
	return r, nil
}

// forbiddenHeaders cannot be set by models, because they affect the connection or the whole origin, including the
// console.
var forbiddenHeaders = []string{"Set-Cookie", "Clear-Site-Data", "Service-Worker-Allowed", "Strict-Transport-Security",
	"Content-Security-Policy", "X-Content-Type-Options",
	"Content-Length", "Transfer-Encoding", "Connection", "Upgrade", "Trailer"}

// write sends the reply with a policy that stops browsers from running scripts in it.
func (r *reply) write(w http.ResponseWriter) {
	header := w.Header()
	header.Set("X-Content-Type-Options", "nosniff")
	header.Set("Content-Security-Policy", "sandbox; default-src 'none'")
	text, isText := r.body.AsString()
	switch {
	case isText:
		header.Set("Content-Type", "text/plain; charset=utf-8")
	case !r.body.IsNull():
		header.Set("Content-Type", "application/json")
		text = string(r.body.AppendJSON(nil))
	}
	for name, value := range r.headers.Entries() {
		if name = http.CanonicalHeaderKey(name); !slices.Contains(forbiddenHeaders, name) &&
			!strings.ContainsAny(name, "\r\n: ") {
			header.Set(name, toString(value))
		}
	}
	w.WriteHeader(r.status)
	_, _ = w.Write([]byte(text))
}
