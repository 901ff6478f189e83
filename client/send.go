package client

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptrace"
	"strings"
	"sync"
	"sync/atomic"
	"time"
)

// send sends the request and discards the response body.
func (r *request) send(ctx context.Context) error {
	return r.do(ctx, func(*http.Response, []byte) error { return nil })
}

// sendFor sends r and decodes the JSON response.
func sendFor[T any](ctx context.Context, r *request) (*T, error) {
	into := new(T)
	err := r.do(ctx, func(_ *http.Response, body []byte) error {
		if isNull(body) {
			return errors.New("expected a result, found null")
		}
		return json.Unmarshal(body, into)
	})
	if err != nil {
		return nil, err
	}
	return into, nil
}

// sendForOpt is like sendFor but returns an empty Opt for 204 No Content.
func sendForOpt[T any](ctx context.Context, r *request) (Opt[T], error) {
	var into Opt[T]
	err := r.do(ctx, func(resp *http.Response, body []byte) error {
		into = Opt[T]{}
		if resp.StatusCode == http.StatusNoContent {
			return nil
		}
		into.set = true
		return json.Unmarshal(body, &into.value)
	})
	if err != nil {
		return Opt[T]{}, err
	}
	return into, nil
}

func sendForList[T any](ctx context.Context, r *request) ([]T, error) {
	list, err := sendFor[[]T](ctx, r)
	if err != nil {
		return nil, err
	}
	return *list, nil
}

// bytes sends the request and returns the raw response body.
func (r *request) bytes(ctx context.Context) ([]byte, error) {
	var content []byte
	err := r.do(ctx, func(_ *http.Response, body []byte) error {
		content = bytes.Clone(body)
		return nil
	})
	return content, err
}

func (r *request) bytesOrNothing(ctx context.Context) (Opt[[]byte], error) {
	var content Opt[[]byte]
	err := r.do(ctx, func(resp *http.Response, body []byte) error {
		content = Opt[[]byte]{}
		if resp.StatusCode != http.StatusNoContent {
			content = Some(bytes.Clone(body))
		}
		return nil
	})
	return content, err
}

// Download is a streamed file. The caller must close it.
type Download struct {
	io.ReadCloser
	ContentType string
	Size        int64 // in bytes; -1 if unknown
}

// download sends the request and returns the response body as a stream.
func (r *request) download(ctx context.Context) (*Download, error) {
	var file *Download
	r.stream = func(resp *http.Response, done func()) {
		file = &Download{
			ReadCloser:  &downloadBody{resp.Body, ctx, r, done},
			ContentType: resp.Header.Get("Content-Type"),
			Size:        resp.ContentLength,
		}
	}
	if err := r.do(ctx, nil); err != nil {
		return nil, err
	}
	return file, nil
}

// downloadBody wraps read errors in a TransportError.
type downloadBody struct {
	io.ReadCloser
	ctx     context.Context // of the call
	request *request
	done    func()
}

func (s *downloadBody) Read(p []byte) (int, error) {
	n, err := s.ReadCloser.Read(p)
	if err != nil && err != io.EOF {
		err = s.request.transportError(s.ctx, err, true, 1)
	}
	return n, err
}

func (s *downloadBody) Close() error {
	defer s.done()
	return s.ReadCloser.Close()
}

// do sends the request with retries. consume decodes a successful response.
func (r *request) do(ctx context.Context, consume func(*http.Response, []byte) error) error {
	if r.err != nil {
		return &RequestError{Operation: r.op.id, Subject: r.subject, Err: r.err, phrase: r.op.phrase}
	}
	c := r.client
	if !c.beginCall() {
		return r.transportError(ctx, ErrClosed, false, 0)
	}
	ended := false
	end := func() {
		if !ended {
			ended = true
			c.inFlight.Done()
		}
	}
	defer func() {
		if r.stream == nil || !r.streaming {
			end()
		}
	}()
	ctx, finish := c.observe(ctx, r)
	c.budget.deposit()
	for attempts := 1; ; attempts++ {
		status, err := r.attempt(ctx, attempts, consume, end)
		if err == nil {
			finish(status, attempts, nil)
			return nil
		}
		r.maybeExecuted = r.maybeExecuted || mayHaveBeenExecuted(err)
		delay := r.options.retry.delay(attempts, retryAfter(headerOf(err), c.now()))
		if attempts >= r.options.retry.Attempts || !r.isRetryable(err) || !hasTime(ctx, delay) || !c.budget.withdraw() {
			finish(status, attempts, err)
			return err
		}
		c.notifyRetry(ctx, r, attempts, delay, err)
		if stopped := sleep(ctx, c.closed, delay); stopped != nil {
			finish(status, attempts, err)
			e := r.transportError(ctx, stopped, false, attempts)
			e.Last = err
			return e
		}
	}
}

// hasTime reports whether ctx's deadline is at least delay away.
func hasTime(ctx context.Context, delay time.Duration) bool {
	end, ok := ctx.Deadline()
	return !ok || time.Until(end) >= delay
}

// mayHaveBeenExecuted reports whether the cluster may have executed the request despite err.
func mayHaveBeenExecuted(err error) bool {
	var transport *TransportError
	if errors.As(err, &transport) {
		return transport.Sent
	}
	return isTransientStatus(statusOf(err)) && !errors.Is(err, ErrBackpressure)
}

// attempt sends the request under the concurrency limit, resending it only after renewing credentials.
func (r *request) attempt(
	ctx context.Context, attempts int, consume func(*http.Response, []byte) error, end func(),
) (int, error) {
	c := r.client
	release, err := c.limiter.acquire(ctx, c.closed, r.op.free && attempts == 1)
	if err != nil {
		return 0, r.transportError(ctx, err, false, attempts-1)
	}
	if r.longPollTimeout > 0 {
		// A long poll must not hold a slot while it waits.
		release()
	} else {
		defer release()
	}
	for renewed := false; ; renewed = true {
		status, err := r.roundTrip(ctx, attempts, consume, end, renewed)
		if errors.Is(err, errRenewed) {
			continue
		}
		switch {
		case errors.Is(err, ErrBackpressure):
			c.limiter.recordOverload()
		case status != 0:
			c.limiter.recordResponse()
		}
		return status, err
	}
}

// errRenewed signals that the credentials were renewed after a 401.
var errRenewed = errors.New("the credentials were renewed")

func (r *request) roundTrip(
	ctx context.Context, attempts int, consume func(*http.Response, []byte) error, end func(), renewed bool,
) (int, error) {
	c := r.client
	h, abort, err := r.httpRequest()
	defer abort()
	if err != nil {
		return 0, r.requestError(err)
	}
	h.Header["Accept"], h.Header["User-Agent"] = acceptContent, c.userAgent
	if r.options.tenant != "" {
		h.Header.Set("X-Tenant", r.options.tenant)
	}
	if err := c.auth.Authenticate(ctx, h); err != nil {
		if ctx.Err() != nil {
			return 0, r.transportError(ctx, ctx.Err(), false, attempts)
		}
		return 0, r.requestError(&credentialsError{fmt.Errorf("getting credentials: %w", err)})
	}
	timeoutCtx, cancel := ctx, context.CancelFunc(func() {})
	if timeout := r.attemptTimeout(); timeout > 0 {
		timeoutCtx, cancel = context.WithTimeoutCause(ctx, timeout, fmt.Errorf("no response within %v", timeout))
	}
	var begun, sent atomic.Bool
	h = h.WithContext(httptrace.WithClientTrace(timeoutCtx, &httptrace.ClientTrace{
		GetConn: func(string) { begun.Store(true) }, WroteHeaders: func() { sent.Store(true) }}))
	if r.writeForm != nil { // net/http waits for a body that is being read, so a reader that blocks must be cut off
		defer context.AfterFunc(timeoutCtx, func() { _ = h.Body.Close() })()
	}
	c.notifyAttempt(ctx, r, h, attempts)
	resp, err := c.http.Do(h)
	if err != nil {
		defer cancel()
		// A custom transport may not support httptrace. Assume that it sent the request.
		return 0, r.connectionError(ctx, timeoutCtx, err, sent.Load() || !begun.Load() && ctx.Err() == nil, attempts)
	}
	if resp.StatusCode < 300 && r.stream != nil {
		r.streaming = true
		r.stream(resp, func() { cancel(); end() })
		return resp.StatusCode, nil
	}
	defer cancel()
	defer resp.Body.Close()
	if resp.StatusCode == http.StatusUnauthorized && c.renew(ctx, h, renewed) && r.isReplayable() {
		return 0, errRenewed
	}
	return resp.StatusCode, r.readResponse(ctx, timeoutCtx, resp, attempts, consume)
}

var buffers = sync.Pool{New: func() any { return new(bytes.Buffer) }}

const maxPooledBufferSize = 1 << 20

// readResponse passes a successful response to consume and converts any other to an error.
func (r *request) readResponse(
	ctx, timeoutCtx context.Context, resp *http.Response, attempts int, consume func(*http.Response, []byte) error,
) error {
	buffer := buffers.Get().(*bytes.Buffer)
	buffer.Reset()
	defer func() {
		if buffer.Cap() <= maxPooledBufferSize {
			buffers.Put(buffer)
		}
	}()
	limit := r.client.maxResponseSize
	n, err := buffer.ReadFrom(io.LimitReader(resp.Body, limit+1))
	if err != nil {
		return r.connectionError(ctx, timeoutCtx, err, true, attempts)
	}
	body := buffer.Bytes()
	if n > limit {
		return r.unexpectedResponse(resp, body, fmt.Errorf(
			"expected at most %d bytes, found more: ask for a smaller page, or allow more with WithMaxResponseSize", limit))
	}
	if resp.StatusCode < 300 {
		if strings.EqualFold(baseMediaType(resp.Header.Get("Content-Type")), "text/html") {
			return r.unexpectedResponse(resp, body,
				errors.New("expected an API response, found an HTML page: check for a login page or proxy in front of the cluster"))
		}
		if err := consume(resp, body); err != nil {
			return r.unexpectedResponse(resp, body, err)
		}
		return nil
	}
	if place := resp.Header.Get("Location"); place != "" && resp.StatusCode < 400 {
		return r.unexpectedResponse(resp, body, fmt.Errorf(
			"expected an API response, found a redirect to %q, which is not followed: give the client that address",
			redactedURL(place)))
	}
	problem, err := parseProblem(resp.StatusCode, resp.Header.Get("Content-Type"), body)
	if err != nil {
		return r.unexpectedResponse(resp, body, err)
	}
	failure := APIError{
		Operation: r.op.id,
		Subject:   r.subject,
		Status:    resp.StatusCode,
		Problem:   problem,
		Header:    resp.Header,
		Attempts:  attempts,
		phrase:    r.op.phrase,
	}
	if r.op.documentsStatus(resp.StatusCode) {
		return r.op.failure(failure)
	}
	return &UnexpectedStatusError{failure}
}

func (r *request) unexpectedResponse(resp *http.Response, body []byte, err error) error {
	return &UnexpectedResponseError{
		Operation:   r.op.id,
		Subject:     r.subject,
		Status:      resp.StatusCode,
		ContentType: resp.Header.Get("Content-Type"),
		Header:      resp.Header,
		Body:        bytes.Clone(body[:min(len(body), 1024)]),
		Err:         err,
		phrase:      r.op.phrase,
	}
}

func (r *request) requestError(err error) error {
	return &RequestError{Operation: r.op.id, Subject: r.subject, Err: err, phrase: r.op.phrase}
}

// connectionError wraps a failed exchange, preferring a context error as the cause. Upload read errors also arrive
// here.
func (r *request) connectionError(ctx, timeoutCtx context.Context, err error, sent bool, attempts int) error {
	switch {
	case ctx.Err() != nil:
		err = ctx.Err()
	case timeoutCtx.Err() != nil:
		err = fmt.Errorf("%w: %w", context.Cause(timeoutCtx), errAttemptTimeout)
	}
	return r.transportError(ctx, err, sent, attempts)
}

// errAttemptTimeout distinguishes the client's per-attempt timeout from the caller's deadline.
var errAttemptTimeout = attemptTimeoutError{}

type attemptTimeoutError struct{}

func (attemptTimeoutError) Error() string   { return "client timeout exceeded" }
func (attemptTimeoutError) Timeout() bool   { return true }
func (attemptTimeoutError) Temporary() bool { return true }

func (r *request) transportError(ctx context.Context, err error, sent bool, attempts int) *TransportError {
	return &TransportError{
		Operation:      r.op.id,
		Subject:        r.subject,
		Sent:           sent || r.maybeExecuted,
		Attempts:       attempts,
		Err:            err,
		callerCanceled: ctx.Err() != nil,
		phrase:         r.op.phrase,
	}
}

// attemptTimeout returns the configured timeout, extended for long polls. Zero means no timeout.
func (r *request) attemptTimeout() time.Duration {
	if r.options.timeout <= 0 {
		return 0
	}
	if r.longPollTimeout > 0 {
		return max(r.options.timeout, r.longPollTimeout+longPollMargin)
	}
	return r.options.timeout
}

// longPollMargin is added to a long poll's timeout to let the response arrive.
const longPollMargin = 10 * time.Second
