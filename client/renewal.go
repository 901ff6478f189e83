package client

import (
	"context"
	"net/http"
	"sync"
	"time"
)

// renewalBackoff pauses credential renewal, with exponential backoff, when fresh credentials are also rejected.
// Otherwise every call would cause a token request.
type renewalBackoff struct {
	mu    sync.Mutex
	pause time.Duration
	until time.Time
}

const (
	minRenewalPause = 5 * time.Second
	maxRenewalPause = 5 * time.Minute
)

// renew refreshes the credentials after a 401 and reports whether to resend the request.
func (c *Client) renew(ctx context.Context, rejected *http.Request, alreadyRenewed bool) bool {
	r, ok := c.auth.(Renewer)
	if !ok || !c.renewals.allow(c.now(), alreadyRenewed) {
		return false
	}
	renewed, err := r.Renew(ctx, rejected)
	return renewed && err == nil
}

func (r *renewalBackoff) allow(now time.Time, alreadyRenewed bool) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	if now.Before(r.until) {
		return false
	}
	if !alreadyRenewed {
		return true
	}
	if now.After(r.until.Add(r.pause)) { // reset the backoff after a period without rejections
		r.pause = 0
	}
	r.pause = min(max(2*r.pause, minRenewalPause), maxRenewalPause)
	r.until = now.Add(r.pause)
	return false
}
