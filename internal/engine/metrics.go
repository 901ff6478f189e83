package engine

import (
	"slices"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/internal/engine/record"
)

// What happened is counted here, as records tell only what came of it: a job that failed twice within a batch has one.

// jobStates are the states that a job has after each of JobActions; activating leaves it with the one that it had.
var jobStates = [len(JobActions)]string{jobCreated, "", jobCompleted, jobFailed, jobErrorThrown, jobTimedOut, jobCanceled}

const jobActivated = 1 // of JobActions

const (
	elementActivated = iota
	elementCompleted
	elementTerminated
)

// countElement counts what happened to an element. Those whose model cannot be read have no type.
func (b *Batch) countElement(el *bpmn.Element, action int) {
	t := el.Type
	if t == unreadableType {
		t = bpmn.Unspecified
	}
	b.out.Happened.Elements[t][action]++
}

// countEnd counts an element that ended, by the state that it has then.
func (b *Batch) countEnd(el *bpmn.Element, st string) {
	if st == stateCompleted {
		b.countElement(el, elementCompleted)
		return
	}
	b.countElement(el, elementTerminated)
}

// countJob counts what happened to a job; st is the state that the job got by it.
func (b *Batch) countJob(j *record.Job, st string) {
	b.out.Happened.Jobs[slices.Index(jobStates[:], st)]++
	if st == jobCanceled { // statistics of the API know no such
		return
	}
	worker := j.Worker
	if st == jobCreated {
		worker = ""
	}
	all := b.metrics.Jobs
	i := slices.IndexFunc(all, func(m record.JobMetrics) bool {
		return m.Type == j.Type && m.Worker == worker && m.TenantID == j.TenantID
	})
	if i < 0 {
		i = len(all)
		b.metrics.Jobs = append(all, record.JobMetrics{TenantID: j.TenantID, Type: j.Type, Worker: worker})
	}
	switch m := &b.metrics.Jobs[i]; st {
	case jobCreated:
		m.Created++
	case jobCompleted:
		m.Completed++
	default:
		m.Failed++
	}
}

// usage is what a tenant did in this batch, to be added to.
func (b *Batch) usage(tenant string) *record.UsageMetrics {
	for i := range b.metrics.Usage {
		if b.metrics.Usage[i].TenantID == tenant {
			return &b.metrics.Usage[i]
		}
	}
	b.metrics.Usage = append(b.metrics.Usage, record.UsageMetrics{TenantID: tenant})
	return &b.metrics.Usage[len(b.metrics.Usage)-1]
}

// countAssignee notes that somebody got a user task.
func (b *Batch) countAssignee(tenant, who string) {
	if u := b.usage(tenant); !slices.Contains(u.Assignees, who) {
		u.Assignees = append(u.Assignees, who)
	}
}

// tellMetrics gives the read model what the batch has counted.
func (b *Batch) tellMetrics() {
	if len(b.metrics.Jobs)+len(b.metrics.Usage) > 0 {
		told := b.metrics // a pointer into the batch would keep all of it
		told.Key, told.At = Key(b.e.opts.Partition, b.meta.Position+1), b.now
		b.out.Records = append(b.out.Records, &told)
	}
}
