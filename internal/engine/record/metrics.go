package record

import "github.com/tutti-io/tutti/internal/storage/codec"

// Metrics are what one batch of a partition adds to the counts of what happened: those outlive jobs and instances. They describe no
// entity, so they are added up where other records replace one another.
type Metrics struct {
	Key   int64 // the partition's number and the batch's position, as keys are made
	At    int64
	Jobs  []JobMetrics
	Usage []UsageMetrics
}

// JobMetrics count what happened to the jobs of a type and worker. Created jobs have no worker yet. A job that fails twice counts twice.
type JobMetrics struct {
	TenantID, Type, Worker     string
	Created, Completed, Failed int64
}

// UsageMetrics count what a tenant did.
type UsageMetrics struct {
	TenantID          string
	ProcessInstances  int64    // roots only
	DecisionInstances int64    // evaluations, whatever else each needed
	Assignees         []string // who got a user task
}

func (*Metrics) Kind() Kind         { return KindMetrics }
func (r *Metrics) RecordKey() int64 { return r.Key }

// Fields visits the record's fields.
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
