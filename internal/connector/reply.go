package connector

import (
	"mime"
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

// defaultResponseHeaders are the headers that models may always set. They describe only the response itself. Others can
// affect the whole origin, as Set-Cookie and Alt-Svc do, or instruct a reverse proxy, as X-Accel-Redirect does.
var defaultResponseHeaders = []string{"Cache-Control", "Content-Disposition", "Content-Language", "Content-Type",
	"ETag", "Expires", "Last-Modified", "Location", "Retry-After", "X-Correlation-Id", "X-Hook-Secret", "X-Request-Id"}

// responseTypes are the media types that models may set. Browsers accept none of them as a script or style sheet. This
// matters on plain HTTP, where they do not send Sec-Fetch-Dest.
var responseTypes = []string{"application/json", "application/problem+json", "application/soap+xml",
	"application/x-www-form-urlencoded", "application/xml", "text/csv", "text/html", "text/plain", "text/xml"}

// allowedResponseHeaders returns the canonical names of the default headers and of additional ones.
func allowedResponseHeaders(additional []string) (names []string) {
	for _, name := range slices.Concat(defaultResponseHeaders, additional) {
		names = append(names, http.CanonicalHeaderKey(name))
	}
	return names
}

// setSandboxHeaders makes browsers treat a response as an isolated document without scripts and forms.
func setSandboxHeaders(header http.Header) {
	header.Set("X-Content-Type-Options", "nosniff")
	header.Set("Content-Security-Policy", "sandbox; default-src 'none'; frame-ancestors 'none'")
}

// write sends the reply with those of its headers that are allowed, and returns the names of the others. It never
// replaces a header that w already has.
func (r *reply) write(w http.ResponseWriter, allowed []string) (dropped []string) {
	header := w.Header()
	for name, value := range r.headers.Entries() {
		canonical, text := http.CanonicalHeaderKey(name), toString(value)
		if canonical == "Content-Type" {
			text = allowedContentType(text)
		}
		if !slices.Contains(allowed, canonical) || header[canonical] != nil || text == "" && canonical == "Content-Type" {
			dropped = append(dropped, name)
			continue
		}
		header.Set(canonical, text)
	}
	body, contentType := "", ""
	if text, isText := r.body.AsString(); isText {
		body, contentType = text, "text/plain; charset=utf-8"
	} else if !r.body.IsNull() {
		body, contentType = string(r.body.AppendJSON(nil)), "application/json"
	}
	if contentType != "" && header.Get("Content-Type") == "" {
		header.Set("Content-Type", contentType)
	}
	w.WriteHeader(r.status)
	_, _ = w.Write([]byte(body))
	return dropped
}

// allowedContentType returns the normalized value of a Content-Type header, or "" if it is not one of responseTypes.
func allowedContentType(value string) string {
	kind, parameters, err := mime.ParseMediaType(value)
	if err != nil || !slices.Contains(responseTypes, kind) || strings.Contains(value, ",") { // a comma starts another type
		return ""
	}
	return mime.FormatMediaType(kind, parameters)
}
