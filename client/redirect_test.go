package client

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"time"
)

func TestRedirectsAreNotFollowed(t *testing.T) {
	elsewhere := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		t.Errorf("%s %s arrives with %q", r.Method, r.URL, r.Header.Get("Authorization"))
	}))
	t.Cleanup(elsewhere.Close)
	for _, status := range []int{301, 302, 303, 307, 308} {
		address := serve(t, func(w http.ResponseWriter, r *http.Request) {
			w.Header().Set("Location", elsewhere.URL+"/login")
			w.WriteHeader(status)
		})
		for _, cl := range []*Client{newTestClient(t, address, WithAuth(BasicAuth("a", "b"))),
			newTestClient(t, address, WithHTTPClient(&http.Client{}))} {
			_, command := cl.CreateProcessInstance(t.Context(), ProcessInstanceCreationInstructionByID{ProcessDefinitionID: "p"})
			_, query := cl.GetTopology(t.Context())
			for _, err := range []error{command, query, cl.CompleteJob(t.Context(), "17", JobCompletionRequest{})} {
				var resp *UnexpectedResponseError
				if !errors.As(err, &resp) || !strings.Contains(err.Error(), elsewhere.URL+"/login") {
					t.Errorf("%d: %v", status, err)
				}
			}
		}
	}
}

func TestHTMLResponseIsAnError(t *testing.T) {
	cl := newTestClient(t, serve(t, func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "text/html; charset=utf-8")
		fmt.Fprint(w, "<html>who are you?</html>")
	}))
	_, xml := cl.GetProcessDefinitionXML(t.Context(), "17")
	for _, err := range []error{cl.CompleteJob(t.Context(), "17", JobCompletionRequest{}), xml} {
		if err == nil || !strings.Contains(err.Error(), "an HTML page") {
			t.Error(err)
		}
	}
}

func TestNullResultIsAnError(t *testing.T) {
	topology, err := newTestClient(t, serve(t, func(w http.ResponseWriter, _ *http.Request) {
		fmt.Fprint(w, " null\n")
	})).GetTopology(t.Context())
	var resp *UnexpectedResponseError
	if topology != nil || !errors.As(err, &resp) || !strings.Contains(err.Error(), "found null") {
		t.Errorf("%v, %v", topology, err)
	}
}

func TestRetryAfterBeyondDeadlineFailsImmediately(t *testing.T) {
	cl := newTestClient(t, serve(t, func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Retry-After", "3600")
		problem(w, 429, "TOO_MANY_REQUESTS", "later")
	}))
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	_, err := cl.GetTopology(ctx)
	if !errors.Is(err, ErrBackpressure) || ctx.Err() != nil {
		t.Errorf("%v, %v", err, ctx.Err())
	}
}

// untracedTransport does not support httptrace.
type untracedTransport struct{}

func (untracedTransport) RoundTrip(r *http.Request) (*http.Response, error) {
	return http.DefaultTransport.RoundTrip(r.WithContext(context.WithoutCancel(context.Background())))
}

// TestPossiblySentRequestIsNotErrNotSent covers a transport without tracing and a failed retry after a sent attempt.
func TestPossiblySentRequestIsNotErrNotSent(t *testing.T) {
	var calls atomic.Int32
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		calls.Add(1)
		connection, _, _ := w.(http.Hijacker).Hijack()
		_ = connection.Close()
	}))
	t.Cleanup(server.Close)
	_, err := newTestClient(t, server.URL, WithHTTPClient(&http.Client{Transport: untracedTransport{}})).PublishMessage(
		t.Context(), MessagePublicationRequest{Name: "m"})
	if calls.Load() != 1 || errors.Is(err, ErrNotSent) || !errors.Is(err, ErrNetwork) {
		t.Errorf("%d calls, %v", calls.Load(), err)
	}

	cl := newTestClient(t, server.URL, WithRetry(Retry{Base: time.Millisecond}), WithHooks(Hooks{
		Retry: func(context.Context, Call, int, time.Duration, error) { _ = server.Listener.Close() }}))
	_, err = cl.PublishMessage(t.Context(), MessagePublicationRequest{Name: "m"}, Idempotent())
	if calls.Load() != 2 || errors.Is(err, ErrNotSent) {
		t.Errorf("%d calls, %v", calls.Load(), err)
	}
}
