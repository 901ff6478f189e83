package cluster

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
)

// ID returns the cluster id, 32 hexadecimal digits that are the same on all nodes.
func (c *Cluster) ID() string { return c.id }

// Traceparent returns the W3C trace context that links a worker's spans to a job, or "" if tracing is disabled.
func (c *Cluster) Traceparent(root, job int64) string {
	if c.opts.Traces == nil {
		return ""
	}
	return c.opts.Traces.Traceparent(c.ID(), root, job)
}

// SharedSetupKey returns a secret that is the same on all nodes and changes with a purge. It is empty without a
// database.
func (c *Cluster) SharedSetupKey() string {
	if c.member == nil {
		return ""
	}
	mac := hmac.New(sha256.New, c.member.session.Secret)
	mac.Write([]byte("setup key " + c.id))
	return hex.EncodeToString(mac.Sum(nil)[:16])
}
