package cluster

// ID returns the cluster id, 32 hexadecimal digits that are the same on all nodes.
func (c *Cluster) ID() string { return c.id }

// Traceparent returns the W3C trace context that links a worker's spans to a job, or "" if tracing is disabled.
func (c *Cluster) Traceparent(root, job int64) string {
	if c.opts.Traces == nil {
		return ""
	}
	return c.opts.Traces.Traceparent(c.ID(), root, job)
}
