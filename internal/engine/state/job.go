package state

import (
	"encoding/binary"
	"slices"

	"github.com/tutti-io/tutti/internal/engine/record"
)

// Job returns a job, or nil.
func (tx *Tx) Job(key int64) *record.Job {
	j := new(record.Job)
	if !tx.get(appendKey(tx.prefix(tableJob), key), j) {
		return nil
	}
	return j
}

// PutJob writes a job. The caller maintains the indexes of activatable jobs and due times.
func (tx *Tx) PutJob(j *record.Job) { tx.put(appendKey(tx.prefix(tableJob), j.Key), j) }

// DeleteJob removes a job.
func (tx *Tx) DeleteJob(key int64) { tx.delete(appendKey(tx.prefix(tableJob), key)) }

// JobQueue identifies the activatable jobs of one tenant and job type. Jobs that were leased before have a queue of
// their own, so that workers without leases do not have to scan past them.
type JobQueue struct {
	Tenant, Type string
	Leased       bool
}

// QueueOf returns the queue in which j waits while it is activatable.
func QueueOf(j *record.Job) JobQueue { return JobQueue{j.TenantID, j.Type, j.LeaseToken != ""} }

// JobPosition is a position in the order of activation: highest priority first, then lowest key.
type JobPosition struct {
	Priority int32
	Key      int64
}

// PositionOf returns the position of j in its queue.
func PositionOf(j *record.Job) JobPosition { return JobPosition{j.Priority, j.Key} }

// Before reports whether a job at p is activated before one at other.
func (p JobPosition) Before(other JobPosition) bool {
	return p.Priority > other.Priority || p.Priority == other.Priority && p.Key < other.Key
}

// Next returns the first position after p.
func (p JobPosition) Next() JobPosition { return JobPosition{p.Priority, p.Key + 1} }

func (tx *Tx) jobQueuePrefix(q JobQueue) []byte {
	t := tableActivatable
	if q.Leased {
		t = tableActivatableLeased
	}
	return appendString(appendString(tx.prefix(t), q.Type), q.Tenant)
}

// appendJobPosition appends p to a key, preserving the order. The default priority takes no space. Other priorities
// start with two bytes that sort before or after all job keys, which begin with a positive partition number.
func appendJobPosition(k []byte, p JobPosition) []byte {
	switch {
	case p.Priority > 0:
		k = binary.BigEndian.AppendUint32(append(k, 0, 0), ^uint32(p.Priority))
	case p.Priority < 0:
		k = binary.BigEndian.AppendUint32(append(k, 0xff, 0xff), ^uint32(p.Priority))
	}
	return appendKey(k, p.Key)
}

// decodeJobPosition reverses appendJobPosition.
func decodeJobPosition(k []byte) JobPosition {
	p := JobPosition{Key: lastKey(k)}
	if len(k) > 8 {
		p.Priority = int32(^binary.BigEndian.Uint32(k[2:]))
	}
	return p
}

// AddActivatable adds a job to the index of activatable jobs. Its priority and lease must not change while it is there.
func (tx *Tx) AddActivatable(j *record.Job) {
	tx.putIndex(appendJobPosition(tx.jobQueuePrefix(QueueOf(j)), PositionOf(j)))
}

// RemoveActivatable removes a job from the index of activatable jobs.
func (tx *Tx) RemoveActivatable(j *record.Job) {
	tx.delete(appendJobPosition(tx.jobQueuePrefix(QueueOf(j)), PositionOf(j)))
}

// EachActivatable visits the jobs of a queue from one position (included) to another (excluded), until visit returns
// false. Tight bounds avoid scanning tombstones.
func (tx *Tx) EachActivatable(q JobQueue, from, to JobPosition, visit func(JobPosition) bool) {
	prefix := slices.Clip(tx.jobQueuePrefix(q)) // appending copies it
	tx.kv.Scan(appendJobPosition(prefix, from), appendJobPosition(prefix, to), func(k, _ []byte) bool {
		return visit(decodeJobPosition(k[len(prefix):]))
	})
}
