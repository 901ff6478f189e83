package record

import "github.com/tutti-io/tutti/internal/storage/codec"

// Metrics holds the job and usage counts of one transaction. Unlike other records, they are summed and not replaced.
type Metrics struct {
	Key   int64 // combines the partition number and the position of the transaction
	At    int64
	Jobs  []JobMetrics
	Usage []UsageMetrics
}

// JobMetrics counts job events by type and worker. Creations have no worker, and each failed attempt counts.
type JobMetrics struct {
	TenantID, Type, Worker     string
	Created, Completed, Failed int64
}

// UsageMetrics counts the usage of one tenant.
type UsageMetrics struct {
	TenantID          string
	ProcessInstances  int64    // root process instances created
	DecisionInstances int64    // evaluations, not counting required decisions
	Assignees         []string // users who were assigned a task
}

// Kind implements Record.
func (*Metrics) Kind() Kind { return KindMetrics }

// RecordKey implements Record.
func (r *Metrics) RecordKey() int64 { return r.Key }

// Fields implements codec.Fields.
func (r *Metrics) Fields(c *codec.Codec) {
	c.Int64(&r.Key)
	c.Int64(&r.At)
	codec.Slice(c, &r.Jobs, func(c *codec.Codec, j *JobMetrics) {
		c.String(&j.TenantID)
		c.String(&j.Type)
		c.String(&j.Worker)
		c.Int64(&j.Created)
		c.Int64(&j.Completed)
		c.Int64(&j.Failed)
	})
	codec.Slice(c, &r.Usage, func(c *codec.Codec, u *UsageMetrics) {
		c.String(&u.TenantID)
		c.Int64(&u.ProcessInstances)
		c.Int64(&u.DecisionInstances)
		c.Strings(&u.Assignees)
	})
}
