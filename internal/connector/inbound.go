package connector

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"mime"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/tutti-io/tutti/client"
	"github.com/tutti-io/tutti/feel"
	"github.com/tutti-io/tutti/internal/fairshare"
	"github.com/tutti-io/tutti/internal/secretstore"
)

// Path is the URL prefix of webhooks. The model's inbound.context property is the rest of the path.
const Path = "/inbound/"

const webhookTimeout = 30 * time.Second

// webhookHandler is the HTTP handler for all webhooks.
type webhookHandler struct {
	cluster  *client.Client
	secrets  secretstore.Store
	rules    SecretRules
	webhooks *webhookRegistry
	limit    int64
	budget   *bodyBudget
	log      *slog.Logger

	ownIssuer       string   // see Options.OwnIssuer
	responseHeaders []string // the canonical names of the headers that models may set
}

// webhookRequest is a completely read webhook request.
type webhookRequest struct {
	http  *http.Request
	body  []byte
	value feel.Value // the variable "request" in expressions
	keys  []string   // API keys to redact from the body
}

// httpError is an error that is sent to the caller as problem details.
type httpError struct {
	status int
	title  string
	detail string
}

func (r *httpError) Error() string { return r.detail }

func httpErrorf(status int, title, detail string, args ...any) error {
	return &httpError{status, title, fmt.Sprintf(detail, args...)}
}

// ServeHTTP implements http.Handler.
func (in *webhookHandler) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	ctx, cancel := context.WithTimeout(r.Context(), webhookTimeout)
	defer cancel()
	secrets := &secretResolver{rules: in.rules, isForWebhook: true}
	setSandboxHeaders(w.Header())
	reply, err := in.handle(ctx, w, r, secrets)
	if err == nil {
		if dropped := reply.write(w, in.responseHeaders); len(dropped) > 0 {
			in.log.Warn("A webhook's response has headers that were not sent. Use a supported Content-Type, and add other "+
				"headers to tutti.connectors.response-headers.",
				"path", r.URL.Path, "headers", fmt.Sprintf("%.200s", secrets.redact(strings.Join(dropped, ", "))))
		}
		return
	}
	var problem *httpError
	if !errors.As(err, &problem) {
		in.log.Warn("A webhook failed.", "path", r.URL.Path, "error", secrets.redact(err.Error()))
		problem = &httpError{http.StatusInternalServerError, "INTERNAL",
			"the server failed to handle the request; search the server log for this path"}
	}
	if problem.status == http.StatusServiceUnavailable {
		w.Header().Set("Retry-After", "1")
	}
	w.Header().Set("Content-Type", "application/problem+json")
	w.WriteHeader(problem.status)
	_ = json.NewEncoder(w).Encode(client.ProblemDetail{
		Type:     "about:blank",
		Title:    problem.title,
		Status:   problem.status,
		Detail:   secrets.redact(problem.detail),
		Instance: r.URL.Path,
	})
}

// handle finds the webhook for a request, triggers it and returns the reply.
func (in *webhookHandler) handle(
	ctx context.Context, w http.ResponseWriter, r *http.Request, secrets *secretResolver,
) (*reply, error) {
	path := strings.Trim(strings.TrimPrefix(r.URL.Path, Path), "/")
	all, err := in.webhooks.find(ctx, path)
	if err != nil {
		return nil, err
	}
	if len(all) == 0 {
		return nil, httpErrorf(http.StatusNotFound, "NOT_FOUND",
			"no process has a webhook at %q: deploy a model whose latest version has one", path)
	}
	secrets.secrets = in.rules.ForTenant(in.secrets, all[0].process.TenantID)
	if err := checkMethodAndOrigin(r); err != nil {
		return nil, err
	}
	if r.ContentLength > in.limit {
		return nil, in.bodyTooLarge()
	}
	body := &budgetedReader{source: http.MaxBytesReader(w, r.Body, in.limit), budget: in.budget,
		address: fairshare.AddressKey(r.RemoteAddr, nil)}
	defer body.release()
	c, err := in.readRequest(r, body)
	if err != nil {
		return nil, err
	}
	if first, err := in.answerChallenge(all, c, secrets); first != nil || err != nil {
		return first, err
	}
	h, err := in.selectWebhook(ctx, all, c, secrets)
	if h == nil || err != nil {
		return &reply{status: http.StatusOK}, err
	}
	done, err := in.trigger(ctx, h, c, secrets)
	if err != nil {
		return nil, err
	}
	response, err := h.reply(c, done, secrets)
	if err != nil { // the trigger succeeded, so an error status would cause a duplicate
		in.log.Warn("A webhook was triggered, but its response expression failed.", "path", r.URL.Path, "error",
			secrets.redact(err.Error()))
		return &reply{status: http.StatusOK}, nil
	}
	return response, nil
}

// checkMethodAndOrigin rejects probes (HEAD, OPTIONS), cross-site browser requests, and pages that load a webhook as a
// script, image or other resource. A link that a user clicks is allowed, because approval links are opened from
// webmail.
func checkMethodAndOrigin(r *http.Request) error {
	if !slices.Contains([]string{http.MethodGet, http.MethodPost, http.MethodPut, http.MethodDelete}, r.Method) {
		return httpErrorf(http.StatusMethodNotAllowed, "METHOD_NOT_ALLOWED",
			"webhooks accept GET, POST, PUT and DELETE, not %s", r.Method)
	}
	if use := r.Header.Get("Sec-Fetch-Dest"); use != "" && use != "empty" && use != "document" {
		return httpErrorf(http.StatusForbidden, "FORBIDDEN",
			"a page may not load a webhook as %.20q: use a link, or send the request from a server", use)
	}
	clicked := r.Method == http.MethodGet && r.Header.Get("Sec-Fetch-User") == "?1" &&
		r.Header.Get("Sec-Fetch-Dest") == "document"
	if from := r.Header.Get("Sec-Fetch-Site"); !clicked && (from == "cross-site" || from == "same-site") {
		return httpErrorf(http.StatusForbidden, "FORBIDDEN",
			"cross-origin browser requests are not allowed: send the request from a server")
	}
	return nil
}

func (in *webhookHandler) bodyTooLarge() error {
	return httpErrorf(http.StatusRequestEntityTooLarge, "PAYLOAD_TOO_LARGE",
		"expected a body of at most %d bytes (tutti.max-body-size)", in.limit)
}

// readRequest reads the body and converts the request for use in expressions.
func (in *webhookHandler) readRequest(r *http.Request, source io.Reader) (*webhookRequest, error) {
	body, err := io.ReadAll(source)
	if errors.Is(err, errBudgetExhausted) {
		return nil, httpErrorf(http.StatusServiceUnavailable, "RESOURCE_EXHAUSTED",
			"%v; the request was not processed, so retry it", err)
	}
	var long *http.MaxBytesError
	if errors.As(err, &long) {
		return nil, in.bodyTooLarge()
	}
	if err != nil {
		return nil, httpErrorf(http.StatusBadRequest, "INVALID_ARGUMENT", "cannot read the body: %v", err)
	}
	var params []feel.Entry
	for name, values := range r.URL.Query() {
		params = append(params, feel.Entry{Key: name, Value: feel.String(values[0])})
	}
	value := decodeBody(body)
	kind, _, _ := mime.ParseMediaType(r.Header.Get("Content-Type"))
	// curl labels JSON as a form by default, so valid JSON takes precedence
	if _, text := value.AsString(); text && kind == "application/x-www-form-urlencoded" {
		if form, err := url.ParseQuery(string(body)); err == nil {
			var fields []feel.Entry
			for name, values := range form {
				fields = append(fields, feel.Entry{Key: name, Value: feel.String(values[0])})
			}
			value = feel.NewContext(fields...)
		}
	}
	return &webhookRequest{
		http: r,
		body: body,
		value: feel.NewContext(feel.Entry{Key: "method", Value: feel.String(r.Method)}, feel.Entry{Key: "body", Value: value},
			feel.Entry{Key: "headers", Value: visibleHeaders(r.Header, in.ownIssuer)},
			feel.Entry{Key: "params", Value: feel.NewContext(params...)}),
	}, nil
}

// variables returns the variable "request" and any additional entries.
func (c *webhookRequest) variables(more ...feel.Entry) feel.Variables {
	return feel.VariablesOf(feel.NewContext(append(more, feel.Entry{Key: "request", Value: c.value})...))
}

// redactCredentials removes the caller's credentials, so that they cannot end up in variables.
func (c *webhookRequest) redactCredentials(secrets *secretResolver) {
	for _, name := range []string{"headers", "params"} {
		c.value = c.value.With(name, mapStrings(entry(c.value, name), secrets.redact))
	}
	for _, key := range c.keys { // other secrets stay, because they could match ordinary data
		c.value = c.value.With("body", mapStrings(entry(c.value, "body"), func(text string) string {
			return strings.ReplaceAll(text, key, redacted)
		}))
	}
}

// signedPayloads returns the data that an HMAC with the given scopes may cover. There is one candidate per URL scheme,
// because a proxy hides the scheme that the sender used.
func (c *webhookRequest) signedPayloads(scopes []string) (all [][]byte) {
	if !slices.Contains(scopes, "url") {
		return [][]byte{c.body}
	}
	if slices.Contains(scopes, "body") && bytes.HasPrefix(c.body, []byte("?")) {
		return nil // the signed query of another request would pass as this body
	}
	for _, scheme := range []string{"https://", "http://"} {
		text := scheme + c.http.Host + c.http.URL.EscapedPath()
		signsBody, isGet := slices.Contains(scopes, "body"), c.http.Method == http.MethodGet
		if slices.Contains(scopes, "parameters") || signsBody && isGet {
			if c.http.URL.RawQuery != "" {
				text += "?" + c.http.URL.RawQuery
			} else if !signsBody || isGet {
				all = append(all, []byte(text+"?"))
			}
		}
		if signsBody && isGet && len(c.body) > 0 {
			return nil // the sender signs only the query of a GET request, so the body would be unsigned
		}
		if signsBody {
			if len(c.body) > 0 {
				all = append(all, append([]byte(text), c.body...))
			}
			if len(c.body) > 0 && entry(c.value, "body").Kind() != feel.KindContext {
				continue // the body has no fields to sign
			}
			text += concatenateFields(entry(c.value, "body"))
		}
		all = append(all, []byte(text))
	}
	return all
}

// concatenateFields returns the names and values of a context without separators, sorted by name.
func concatenateFields(fields feel.Value) string {
	var text strings.Builder
	for _, name := range slices.Sorted(slices.Values(fields.Keys())) {
		text.WriteString(name)
		text.WriteString(toString(entry(fields, name)))
	}
	return text.String()
}

// answerChallenge evaluates the verification expressions, with which senders such as Slack validate a webhook URL. It
// returns nil for an ordinary request.
func (in *webhookHandler) answerChallenge(all []*webhook, c *webhookRequest, secrets *secretResolver) (*reply, error) {
	for _, h := range all {
		if h.unsupported != nil { // a successful verification would hide that every event fails
			continue
		}
		v, err := h.value(secrets, c.variables(), "inbound.verificationExpression")
		if err != nil {
			return nil, err
		}
		if !v.IsNull() {
			return replyOf(v)
		}
	}
	return nil, nil
}

// selectWebhook returns the webhook whose method, authentication and activation condition match. It returns nil, nil if
// no condition matches and the model sets consumeUnmatchedEvents.
func (in *webhookHandler) selectWebhook(
	ctx context.Context, all []*webhook, c *webhookRequest, secrets *secretResolver,
) (*webhook, error) {
	err := httpErrorf(http.StatusMethodNotAllowed, "METHOD_NOT_ALLOWED", "the webhook does not accept %s", c.http.Method)
	var admitted []*webhook
	for _, h := range all {
		if method := h.properties["inbound.method"]; method != "" && method != "any" &&
			!strings.EqualFold(method, c.http.Method) {
			continue
		}
		if err = h.authenticate(ctx, c, secrets); errors.Is(err, errUnauthorized) {
			err = httpErrorf(http.StatusUnauthorized, "UNAUTHORIZED", "%v", errUnauthorized)
			continue
		}
		if err != nil {
			return nil, err
		}
		admitted = append(admitted, h)
	}
	if len(admitted) == 0 {
		return nil, err
	}
	c.redactCredentials(secrets)
	var chosen *webhook
	for _, h := range admitted {
		wanted, err := h.value(secrets, c.variables(), "activationCondition", "inbound.activationCondition")
		if err != nil {
			return nil, unprocessable(err)
		}
		if yes, _ := wanted.AsBool(); !yes && h.property("activationCondition", "inbound.activationCondition") != "" {
			continue
		}
		if chosen != nil {
			return nil, unprocessable(
				fmt.Errorf("both %s and %s match the request: give them mutually exclusive activation conditions", chosen, h))
		}
		chosen = h
	}
	if chosen == nil && !slices.ContainsFunc(admitted, func(h *webhook) bool {
		return h.properties["consumeUnmatchedEvents"] == "true"
	}) {
		return nil, unprocessable(errors.New("no activation condition matches the request"))
	}
	return chosen, nil
}

// unprocessable converts err to a 422 httpError.
func unprocessable(err error) error {
	return httpErrorf(http.StatusUnprocessableEntity, "UNPROCESSABLE_CONTENT", "%v", err)
}
