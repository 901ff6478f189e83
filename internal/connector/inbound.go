package connector

import (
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

	"golang.org/x/sync/semaphore"

	"github.com/tutti-io/tutti/client"
	"github.com/tutti-io/tutti/feel"
)

// Path is where the requests for webhooks come in. The rest of an address is the path that a model names.
const Path = "/inbound/"

const (
	inboundRoom = 64 << 20         // bytes of requests that are worked on at once
	inboundTime = 30 * time.Second // for what a request sets going
)

// inbound serves webhooks.
type inbound struct {
	cluster  *client.Client
	secrets  Secrets
	webhooks *webhooks
	limit    int64
	room     *semaphore.Weighted
	log      *slog.Logger
}

// A call is a request from outside.
type call struct {
	http *http.Request
	body []byte
	seen feel.Value // as expressions see it
	keys []string   // that proved the caller and may stand in the body
}

// A refusal is an answer that is an error.
type refusal struct {
	status int
	title  string
	detail string
}

func (r *refusal) Error() string { return r.detail }

func refuse(status int, title, detail string, args ...any) error {
	return &refusal{status, title, fmt.Sprintf(detail, args...)}
}

// ServeHTTP implements http.Handler.
func (in *inbound) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	ctx, cancel := context.WithTimeout(r.Context(), inboundTime)
	defer cancel()
	d := &disclosure{secrets: in.secrets}
	reply, err := in.answer(ctx, w, r, d)
	if err == nil {
		reply.write(w)
		return
	}
	var no *refusal
	if !errors.As(err, &no) {
		in.log.Warn("A webhook failed.", "path", r.URL.Path, "error", d.hide(err.Error()))
		no = &refusal{http.StatusInternalServerError, "INTERNAL", "the server failed to handle the request; what happened is in its log, found by the time and this path"}
	}
	if no.status == http.StatusServiceUnavailable {
		w.Header().Set("Retry-After", "1")
	}
	w.Header().Set("Content-Type", "application/problem+json")
	w.WriteHeader(no.status)
	_ = json.NewEncoder(w).Encode(client.ProblemDetail{Type: "about:blank", Title: no.title, Status: no.status, Detail: d.hide(no.detail), Instance: r.URL.Path})
}

// answer does what a request is for.
func (in *inbound) answer(ctx context.Context, w http.ResponseWriter, r *http.Request, d *disclosure) (*reply, error) {
	path := strings.Trim(strings.TrimPrefix(r.URL.Path, Path), "/")
	all, err := in.webhooks.at(ctx, path)
	if err != nil {
		return nil, err
	}
	if len(all) == 0 {
		return nil, refuse(http.StatusNotFound, "NOT_FOUND", "no process has a webhook at %q: deploy a model whose latest version has one", path)
	}
	if err := fit(r); err != nil {
		return nil, err
	}
	weight := r.ContentLength
	if weight < 0 {
		weight = in.limit
	}
	if weight > in.limit {
		return nil, in.tooLong()
	}
	if !in.room.TryAcquire(weight) {
		return nil, refuse(http.StatusServiceUnavailable, "RESOURCE_EXHAUSTED", "too much comes in at once: nothing was done, send it again")
	}
	defer in.room.Release(weight)
	c, err := in.receive(w, r)
	if err != nil {
		return nil, err
	}
	if first, err := in.verify(all, c, d); first != nil || err != nil {
		return first, err
	}
	h, err := in.choose(ctx, all, c, d)
	if h == nil || err != nil {
		return &reply{status: http.StatusOK}, err
	}
	done, err := in.trigger(ctx, h, c, d)
	if err != nil {
		return nil, err
	}
	said, err := h.reply(c, done, d)
	if err != nil { // what the request is for was done: because of its answer the sender must not do it again
		in.log.Warn("A webhook did what it is for, and its model failed to say what to answer.", "path", r.URL.Path, "error", d.hide(err.Error()))
		return &reply{status: http.StatusOK}, nil
	}
	return said, nil
}

// fit refuses what nobody means to do something with: the questions of programs that only look (HEAD, OPTIONS), and what a page of another site has a browser
// send, as with the address of a picture. A link is fine that somebody has clicked: such links come by mail, and mail is read in pages.
func fit(r *http.Request) error {
	if !slices.Contains([]string{http.MethodGet, http.MethodPost, http.MethodPut, http.MethodDelete}, r.Method) {
		return refuse(http.StatusMethodNotAllowed, "METHOD_NOT_ALLOWED", "webhooks take GET, POST, PUT and DELETE, not %s", r.Method)
	}
	clicked := r.Method == http.MethodGet && r.Header.Get("Sec-Fetch-User") == "?1" && r.Header.Get("Sec-Fetch-Dest") == "document"
	if from := r.Header.Get("Sec-Fetch-Site"); !clicked && (from == "cross-site" || from == "same-site") {
		return refuse(http.StatusForbidden, "FORBIDDEN", "the request comes from a web page of another origin, which may not command this server: let the page's own server send it")
	}
	return nil
}

func (in *inbound) tooLong() error {
	return refuse(http.StatusRequestEntityTooLarge, "PAYLOAD_TOO_LARGE", "expected a body of at most %d bytes (tutti.max-body-size)", in.limit)
}

// receive reads a request.
func (in *inbound) receive(w http.ResponseWriter, r *http.Request) (*call, error) {
	body, err := io.ReadAll(http.MaxBytesReader(w, r.Body, in.limit))
	var long *http.MaxBytesError
	if errors.As(err, &long) {
		return nil, in.tooLong()
	}
	if err != nil {
		return nil, refuse(http.StatusBadRequest, "INVALID_ARGUMENT", "the body did not arrive: %v", err)
	}
	var headers, params []feel.Entry
	for name, values := range r.Header {
		headers = append(headers, feel.Entry{Key: strings.ToLower(name), Value: feel.String(strings.Join(values, ", "))})
	}
	for name, values := range r.URL.Query() {
		params = append(params, feel.Entry{Key: name, Value: feel.String(values[0])})
	}
	value := content(body)
	kind, _, _ := mime.ParseMediaType(r.Header.Get("Content-Type"))
	if _, text := value.AsString(); text && kind == "application/x-www-form-urlencoded" { // JSON is what it is: curl calls all that it sends a form
		if form, err := url.ParseQuery(string(body)); err == nil {
			var fields []feel.Entry
			for name, values := range form {
				fields = append(fields, feel.Entry{Key: name, Value: feel.String(values[0])})
			}
			value = feel.NewContext(fields...)
		}
	}
	return &call{http: r, body: body, seen: feel.NewContext(feel.Entry{Key: "method", Value: feel.String(r.Method)}, feel.Entry{Key: "body", Value: value},
		feel.Entry{Key: "headers", Value: feel.NewContext(headers...)}, feel.Entry{Key: "params", Value: feel.NewContext(params...)})}, nil
}

// variables are what expressions see of a request.
func (c *call) variables(more ...feel.Entry) feel.Variables {
	return feel.VariablesOf(feel.NewContext(append(more, feel.Entry{Key: "request", Value: c.seen})...))
}

// forget takes what proved the caller out of what expressions see: it must not become a variable.
func (c *call) forget(d *disclosure) {
	for _, name := range []string{"headers", "params"} {
		c.seen = c.seen.With(name, mapTexts(entry(c.seen, name), d.hide))
	}
	for _, key := range c.keys { // and nothing else there: a body is data, in which a password may be a word like any other
		c.seen = c.seen.With("body", mapTexts(entry(c.seen, "body"), func(text string) string { return strings.ReplaceAll(text, key, "***") }))
	}
}

// signed are the texts that a signature may be of, by its scopes. Whether the sender called https is unknown behind a proxy.
func (c *call) signed(scopes []string) (all [][]byte) {
	if !slices.Contains(scopes, "url") {
		return [][]byte{c.body}
	}
	for _, scheme := range []string{"https://", "http://"} {
		text := scheme + c.http.Host + c.http.URL.EscapedPath()
		switch {
		case slices.Contains(scopes, "parameters"):
			text += "?" + c.http.URL.RawQuery
		case slices.Contains(scopes, "body"):
			fields := entry(c.seen, "body")
			var names []string
			for name := range fields.Entries() {
				names = append(names, name)
			}
			slices.Sort(names)
			for _, name := range names {
				text += name + plain(entry(fields, name))
			}
		}
		all = append(all, []byte(text))
	}
	return all
}

// verify answers the question by which some senders make sure that somebody listens, before they send anything else.
func (in *inbound) verify(all []*webhook, c *call, d *disclosure) (*reply, error) {
	for _, h := range all {
		v, err := h.value(d, c.variables(), "inbound.verificationExpression")
		if err != nil {
			return nil, err
		}
		if !v.IsNull() {
			return replyOf(v)
		}
	}
	return nil, nil
}

// choose finds the one webhook that a request is for. None is no error where the model says so.
func (in *inbound) choose(ctx context.Context, all []*webhook, c *call, d *disclosure) (*webhook, error) {
	err := refuse(http.StatusMethodNotAllowed, "METHOD_NOT_ALLOWED", "the webhook takes no %s", c.http.Method)
	var admitted []*webhook
	for _, h := range all {
		if method := h.says["inbound.method"]; method != "" && method != "any" && !strings.EqualFold(method, c.http.Method) {
			continue
		}
		if err = h.admit(ctx, c, d); errors.Is(err, errStranger) {
			err = refuse(http.StatusUnauthorized, "UNAUTHORIZED", "%v", errStranger)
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
	c.forget(d)
	var chosen *webhook
	for _, h := range admitted {
		wanted, err := h.value(d, c.variables(), "activationCondition", "inbound.activationCondition")
		if err != nil {
			return nil, unprocessable(err)
		}
		if yes, _ := wanted.AsBool(); !yes && h.property("activationCondition", "inbound.activationCondition") != "" {
			continue
		}
		if chosen != nil {
			return nil, unprocessable(fmt.Errorf("both %s and %s want the request: give them conditions of which one holds", chosen, h))
		}
		chosen = h
	}
	if chosen == nil && !slices.ContainsFunc(admitted, func(h *webhook) bool { return h.says["consumeUnmatchedEvents"] == "true" }) {
		return nil, unprocessable(errors.New("the condition of no webhook holds for the request"))
	}
	return chosen, nil
}

func unprocessable(err error) error {
	return refuse(http.StatusUnprocessableEntity, "UNPROCESSABLE_CONTENT", "%v", err)
}
