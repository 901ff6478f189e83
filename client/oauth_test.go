package client

import (
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"time"
)

// timedSource returns a token source, a function that sets its clock and one that returns its Authorization header.
func timedSource(
	t *testing.T, o OAuthConfig,
) (source *tokenSource, at func(time.Duration), getToken func() (string, error)) {
	t.Helper()
	start, after := time.Unix(1_000_000, 0), atomic.Int64{}
	o.now = func() time.Time { return start.Add(time.Duration(after.Load())) }
	a, err := OAuth(o)
	if err != nil {
		t.Fatal(err)
	}
	return a.(*tokenSource), func(d time.Duration) { after.Store(int64(d)) }, func() (string, error) {
		r := httptest.NewRequest("GET", "/", nil)
		err := a.Authenticate(t.Context(), r)
		return r.Header.Get("Authorization"), err
	}
}

// waitForRefresh blocks until the in-flight token request ends.
func waitForRefresh(s *tokenSource) {
	s.mu.Lock()
	f := s.flight
	s.mu.Unlock()
	if f != nil {
		<-f.done
	}
}

func TestTokenRefreshBacksOffDuringOutage(t *testing.T) {
	i := newIssuer(t)
	i.fail = func(w http.ResponseWriter, n int32) bool {
		if n > 1 {
			w.WriteHeader(503)
		}
		return n > 1
	}
	o := i.config()
	o.RetryMax = 1
	source, at, getToken := timedSource(t, o)
	for _, step := range []struct {
		after        time.Duration
		wantRequests int32
		fails        bool
	}{
		{0, 1, false}, {3414 * time.Second, 1, false},
		{3416 * time.Second, 3, false}, {3417 * time.Second, 3, false}, {3420 * time.Second, 3, false},
		{3421 * time.Second, 5, false}, {3599 * time.Second, 7, false}, {3605 * time.Second, 9, true},
	} {
		at(step.after)
		got, err := getToken()
		waitForRefresh(source)
		if (err != nil) != step.fails || i.requests.Load() != step.wantRequests ||
			!step.fails && got != "Bearer token-1-cluster" {
			t.Errorf("after %v: %q, %v, %d requests, want %d", step.after, got, err, i.requests.Load(), step.wantRequests)
		}
	}
}

func TestRefreshDoesNotBlockCalls(t *testing.T) {
	i := newIssuer(t)
	release := make(chan struct{})
	i.fail = func(_ http.ResponseWriter, n int32) bool {
		if n == 2 {
			<-release
		}
		return false
	}
	source, at, getToken := timedSource(t, i.config())
	if got, err := getToken(); err != nil || got != "Bearer token-1-cluster" {
		t.Fatal(got, err)
	}
	at(3500 * time.Second)
	for range 10 {
		if got, err := getToken(); err != nil || got != "Bearer token-1-cluster" {
			t.Errorf("meanwhile: %q, %v", got, err)
		}
	}
	close(release)
	waitForRefresh(source)
	if got, _ := getToken(); got != "Bearer token-2-cluster" || i.requests.Load() != 2 {
		t.Errorf("then: %q after %d requests", got, i.requests.Load())
	}
}

func TestRenewIgnoresStaleToken(t *testing.T) {
	i := newIssuer(t)
	s, _, getToken := timedSource(t, i.config())
	refuse := func(authorization string) {
		t.Helper()
		r := httptest.NewRequest("GET", "/", nil)
		r.Header.Set("Authorization", authorization)
		if again, err := s.Renew(t.Context(), r); !again || err != nil {
			t.Error(again, err)
		}
	}
	for _, step := range []struct{ refused, want string }{
		{"", "Bearer token-1-cluster"}, {"Bearer token-1-cluster", "Bearer token-2-cluster"},
		{"Bearer token-1-cluster", "Bearer token-2-cluster"}, {"Bearer token-2-cluster", "Bearer token-3-cluster"},
	} {
		refuse(step.refused)
		if got, err := getToken(); err != nil || got != step.want {
			t.Errorf("after %q was refused: %q, %v, want %q", step.refused, got, err, step.want)
		}
	}
}

func TestTokenServerResponses(t *testing.T) {
	var elsewhere atomic.Int32
	other := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		elsewhere.Add(1)
		fmt.Fprint(w, `{"access_token":"a"}`)
	}))
	t.Cleanup(other.Close)
	for _, c := range []struct {
		name         string
		status       int
		body         string
		want         string // the header
		text         string // of the error
		wantRequests int32
	}{
		{"a life that is text", 200, `{"access_token":"a","expires_in":"3600"}`, "Bearer a", "", 1},
		{"no life", 200, `{"access_token":"a"}`, "Bearer a", "", 1},
		{"null lifetime", 200, `{"access_token":"a","expires_in":null}`, "Bearer a", "", 1},
		{"no token", 200, `{"expires_in":3600}`, "", "access_token", 1},
		{"token with a line break", 200, `{"access_token":"a\r\nX: y"}`, "", "access_token", 1},
		{"oversized response", 200, `{"access_token":"` + strings.Repeat("a", maxTokenResponseSize) + `"}`, "",
			"access_token",
			1},
		{"a redirect", 307, "", "", "307", 1},
		{"too many", 429, "", "", "429", 3},
		{"broken", 500, "<html>", "", "500", 3},
		{"secret in the response", 400, `{"error":"invalid_scope","error_description":"s3cret is no scope"}`, "",
			"400 invalid_scope: [secret] is no scope", 1},
		{"a long story", 400, `{"error":"x","error_description":"` + strings.Repeat("ä", 10000) + `"}`, "", "ä...", 1},
	} {
		var requests atomic.Int32
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			requests.Add(1)
			w.Header().Set("Location", other.URL)
			w.WriteHeader(c.status)
			fmt.Fprint(w, c.body)
		}))
		_, _, getToken := timedSource(t, OAuthConfig{
			TokenURL:     server.URL,
			ClientID:     "worker",
			ClientSecret: "s3cret",
			RetryMax:     2,
			RetryBase:    time.Millisecond,
		})
		got, err := getToken()
		server.Close()
		if got != c.want || (err == nil) != (c.text == "") || requests.Load() != c.wantRequests {
			t.Errorf("%s: %q, %v after %d requests, want %q after %d", c.name, got, err, requests.Load(), c.want, c.wantRequests)
		}
		var auth *AuthError
		if err != nil && (!errors.As(err, &auth) || !strings.Contains(err.Error(), c.text) ||
			strings.Contains(err.Error(), "s3cret") || len(err.Error()) > 700) {
			t.Errorf("%s: %T: %v, want %q", c.name, err, err, c.text)
		}
	}
	if elsewhere.Load() != 0 {
		t.Error("the secret went where a redirect led")
	}
}
