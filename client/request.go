package client

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"
)

// operation holds the static metadata of an API operation.
type operation struct {
	id       string // "updateUserTask"
	phrase   string // "update user task", for error messages
	method   string
	path     string   // below /v2 unless it starts with /cluster/v2 or /tutti/v1; with {names}
	safe     bool     // read-only, so it may be retried
	free     bool     // exempt from backpressure because it reduces load
	eventual bool     // eventually consistent on Camunda 8
	query    []string // query parameters that call options may set
	failures []int    // the statuses it is documented to fail with
	failure  func(APIError) error
}

func (o *operation) documentsStatus(status int) bool { return slices.Contains(o.failures, status) }

// request holds the state of one call across its attempts.
type request struct {
	client          *Client
	op              *operation
	options         callOptions
	pathTemplate    string // the part not yet expanded into path
	path            strings.Builder
	params          []byte
	subject         string
	body            []byte
	writeForm       func(*formWriter) // writes the multipart body, if any
	formReplayable  bool
	longPollTimeout time.Duration                          // how long the cluster may hold the request open
	stream          func(resp *http.Response, done func()) // receives a successful response with its body unread
	streaming       bool
	maybeExecuted   bool  // an earlier attempt may have been executed
	err             error // the first error from building the request
}

func (c *Client) request(op *operation, opts []CallOption) *request {
	r := &request{client: c, op: op, pathTemplate: op.path, options: c.callDefaults}
	for _, o := range opts {
		o(&r.options)
	}
	for _, p := range r.options.query {
		if !slices.Contains(op.query, p.name) {
			r.fail(fmt.Errorf("expected options that this operation has, found %s", p.option))
			continue
		}
		r.query(p.name, p.value)
	}
	return r
}

func (r *request) fail(err error) {
	if r.err == nil {
		r.err = err
	}
}

// segment fills in the next {name} of the path.
func (r *request) segment(name, value string) {
	if value == "" {
		r.fail(fmt.Errorf("expected a value for %s, found none", name))
	}
	if value == "." || value == ".." {
		r.fail(fmt.Errorf("expected a key or an id for %s, found %q, which is not a valid path segment", name, value))
	}
	before, after, _ := strings.Cut(r.pathTemplate, "{"+name+"}")
	r.path.WriteString(before)
	r.path.WriteString(url.PathEscape(value))
	r.pathTemplate = after
	if r.subject != "" {
		r.subject += "/"
	}
	r.subject += value
}

func (r *request) query(name, value string) {
	mark := byte('?')
	if len(r.params) > 0 {
		mark = '&'
	}
	r.params = append(r.params, mark)
	r.params = append(append(append(r.params, name...), '='), url.QueryEscape(value)...)
}

func (r *request) queryBool(name string, value bool) { r.query(name, strconv.FormatBool(value)) }

func (r *request) queryTime(name string, value time.Time) {
	r.query(name, value.Format(time.RFC3339Nano))
}

// json sets a JSON request body.
func (r *request) json(body any) {
	data, err := json.Marshal(body)
	if err != nil {
		r.fail(fmt.Errorf("writing its body as JSON: %w", err))
		return
	}
	if string(data) == "null" {
		r.fail(fmt.Errorf("expected one of the choices of %T as its body, found nil", body))
		return
	}
	r.body = data
	if p, ok := body.(interface{ waits() time.Duration }); ok {
		r.longPollTimeout = p.waits()
	}
}

// form sets a multipart request body.
func (r *request) form(form interface{ parts(*formWriter) }) {
	check := &formWriter{dryRun: true, replayable: true}
	form.parts(check)
	if check.err != nil {
		r.fail(check.err)
	}
	r.writeForm, r.formReplayable = form.parts, check.replayable
}

func (r *request) url() string {
	var b strings.Builder
	if strings.HasPrefix(r.op.path, "/cluster/v2/") || strings.HasPrefix(r.op.path, "/tutti/v1/") {
		b.WriteString(r.client.Address())
	} else {
		b.WriteString(r.client.baseURL)
	}
	b.WriteString(r.path.String())
	b.WriteString(r.pathTemplate)
	b.Write(r.params)
	return b.String()
}

// isReplayable reports whether the body can be sent again.
func (r *request) isReplayable() bool { return r.writeForm == nil || r.formReplayable }

// httpRequest builds the HTTP request for one attempt. abort stops the goroutine that writes the body.
func (r *request) httpRequest() (h *http.Request, abort func(), err error) {
	abort = func() {}
	switch {
	case r.writeForm != nil:
		stream := newFormStream(r.writeForm)
		h, err = http.NewRequest(r.op.method, r.url(), stream.reader)
		if err != nil {
			stream.close()
			return nil, abort, err
		}
		h.Header.Set("Content-Type", stream.contentType)
		return h, stream.close, nil
	case r.body != nil:
		h, err = http.NewRequest(r.op.method, r.url(), bytes.NewReader(r.body))
		if err == nil {
			h.Header["Content-Type"] = jsonContent
		}
	default:
		h, err = http.NewRequest(r.op.method, r.url(), nil)
	}
	return h, abort, err
}

var (
	jsonContent   = []string{"application/json"}
	acceptContent = []string{"application/json, application/problem+json, */*;q=0.5"}
)
