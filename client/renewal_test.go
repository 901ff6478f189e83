package client

import (
	"context"
	"net/http"
	"os"
	"path/filepath"
	"sync/atomic"
	"testing"
	"time"
)

func TestRenewalBacksOffWhenAllTokensAreRejected(t *testing.T) {
	i := newIssuer(t)
	address, _ := authServer(t, func(string) bool { return false })
	c := newTestClient(t, address, WithOAuth(i.config()))
	var after atomic.Int64
	start := time.Unix(1_000_000, 0)
	c.now = func() time.Time { return start.Add(time.Duration(after.Load())) }
	for _, step := range []struct {
		after        time.Duration
		wantRequests int32
	}{{0, 2}, {time.Second, 2}, {4 * time.Second, 2}, {5 * time.Second, 3}, {10 * time.Second, 3}, {16 * time.Second, 4}} {
		after.Store(int64(step.after))
		for range 10 {
			_, err := c.GetTopology(t.Context())
			checkIs(t, err, []error{ErrUnauthorized}, nil)
		}
		if i.requests.Load() != step.wantRequests {
			t.Errorf("after %v: %d requests for a token, want %d", step.after, i.requests.Load(), step.wantRequests)
		}
	}
}

func TestValidTokenIsUsedDuringRefresh(t *testing.T) {
	i := newIssuer(t)
	silent := make(chan struct{})
	defer close(silent)
	i.fail = func(_ http.ResponseWriter, n int32) bool {
		if n > 1 {
			<-silent
		}
		return false
	}
	source, at, getToken := timedSource(t, i.config())
	if _, err := getToken(); err != nil {
		t.Fatal(err)
	}
	at(3500 * time.Second)
	over, cancel := context.WithCancel(t.Context())
	cancel()
	if got, err := source.get(over); err != nil || got.Access != "token-1-cluster" {
		t.Errorf("%v, %v", got, err)
	}
	source.cancelRefresh()
	if source.flight != nil {
		t.Error("the background refresh was not canceled")
	}
}

func TestCorruptTokenCacheIsIgnored(t *testing.T) {
	for _, text := range []string{
		`{"accessToken":"a\u0000b","refresh":"2099-01-01T00:00:00Z","expires":"2099-01-01T00:00:00Z"}`,
		`{"accessToken":"a\nb","refresh":"2099-01-01T00:00:00Z","expires":"2099-01-01T00:00:00Z"}`,
		`{"accessToken":"a","refresh":"2099-01-01T00:00:00Z"}`,
		`{"accessToken":"a","refr`,
	} {
		i := newIssuer(t)
		o := i.config()
		o.CacheDir = t.TempDir()
		source, _, getToken := timedSource(t, o)
		if err := os.WriteFile(source.cache.path, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		if got, err := getToken(); err != nil || got != "Bearer token-1-cluster" {
			t.Errorf("with %s in %s: %q, %v", text, filepath.Base(source.cache.path), got, err)
		}
	}
}
