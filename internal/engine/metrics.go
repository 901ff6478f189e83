package engine

import (
	"slices"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/internal/engine/record"
)

// metrics counts events as they occur. Records cannot be used for this, because a transaction keeps only the last
// record of each entity.
type metrics struct {
	tx     *Tx
	record record.Metrics
}

// Counts holds the number of lifecycle events in a transaction, for monitoring. It is not stored.
type Counts struct {
	Elements  [bpmn.NumElementTypes][len(ElementActions)]int64 // process instances count as ProcessType
	Jobs      [len(JobActions)]int64
	Incidents [len(IncidentActions)]int64
}

// Metric labels for the indexes of the arrays in Counts.
var (
	ElementActions = [...]string{"activated", "completed", "terminated"}
	JobActions     = [...]string{"created", "activated", "completed", "failed", "error thrown", "timed out", "canceled",
		"skipped"}
	IncidentActions = [...]string{"created", "resolved"}
)

// jobStates holds the job state that results from each of JobActions. Activation does not change the state.
var jobStates = [len(JobActions)]string{jobCreated, "", jobCompleted, jobFailed, jobErrorThrown, jobTimedOut,
	jobCanceled}

// Indexes into JobActions.
const (
	jobActivated = 1
	jobSkipped   = 7
)

const (
	elementActivated = iota
	elementCompleted
	elementTerminated
)

// countElement counts one of ElementActions for el.
func (ms *metrics) countElement(el *bpmn.Element, action int) {
	t := el.Type
	if t == unreadableType {
		t = bpmn.Unspecified
	}
	ms.tx.out.Counts.Elements[t][action]++
}

// countEnd counts an element that ended in the given state.
func (ms *metrics) countEnd(el *bpmn.Element, st string) {
	if st == stateCompleted {
		ms.countElement(el, elementCompleted)
		return
	}
	ms.countElement(el, elementTerminated)
}

// countJob counts the transition of a job to the given state.
func (ms *metrics) countJob(j *record.Job, st string) {
	ms.tx.out.Counts.Jobs[slices.Index(jobStates[:], st)]++
	if st == jobCanceled { // the API's job statistics have no count of canceled jobs
		return
	}
	worker := j.Worker
	if st == jobCreated {
		worker = ""
	}
	all := ms.record.Jobs
	i := slices.IndexFunc(all, func(m record.JobMetrics) bool {
		return m.Type == j.Type && m.Worker == worker && m.TenantID == j.TenantID
	})
	if i < 0 {
		i = len(all)
		ms.record.Jobs = append(all, record.JobMetrics{TenantID: j.TenantID, Type: j.Type, Worker: worker})
	}
	switch m := &ms.record.Jobs[i]; st {
	case jobCreated:
		m.Created++
	case jobCompleted:
		m.Completed++
	default:
		m.Failed++
	}
}

// usage returns the tenant's usage counters of this transaction, creating them if necessary.
func (ms *metrics) usage(tenant string) *record.UsageMetrics {
	for i := range ms.record.Usage {
		if ms.record.Usage[i].TenantID == tenant {
			return &ms.record.Usage[i]
		}
	}
	ms.record.Usage = append(ms.record.Usage, record.UsageMetrics{TenantID: tenant})
	return &ms.record.Usage[len(ms.record.Usage)-1]
}

// countAssignee records that a user was assigned a task.
func (ms *metrics) countAssignee(tenant, assignee string) {
	if u := ms.usage(tenant); !slices.Contains(u.Assignees, assignee) {
		u.Assignees = append(u.Assignees, assignee)
	}
}

// emit sends the transaction's job and usage metrics to the read model.
func (ms *metrics) emit() {
	if len(ms.record.Jobs)+len(ms.record.Usage) > 0 {
		snapshot := ms.record // copy, so that the record does not keep the Tx alive
		snapshot.Key, snapshot.At = Key(ms.tx.engine.opts.Partition, ms.tx.meta.Position+1), ms.tx.now
		ms.tx.out.Records = append(ms.tx.out.Records, &snapshot)
	}
}
