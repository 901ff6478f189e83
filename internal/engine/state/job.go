package state

import "github.com/tutti-io/tutti/internal/engine/record"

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

func (tx *Tx) activatableKey(tenant, jobType string, key int64) []byte {
	return appendKey(appendString(appendString(tx.prefix(tableActivatable), jobType), tenant), key)
}

// AddActivatable adds a job to the index of activatable jobs.
func (tx *Tx) AddActivatable(j *record.Job) {
	tx.putIndex(tx.activatableKey(j.TenantID, j.Type, j.Key))
}

// RemoveActivatable removes a job from the index of activatable jobs.
func (tx *Tx) RemoveActivatable(j *record.Job) {
	tx.delete(tx.activatableKey(j.TenantID, j.Type, j.Key))
}

// EachActivatable visits the keys of activatable jobs in ascending order, starting at from, until visit returns false.
// A tight lower bound avoids scanning tombstones.
func (tx *Tx) EachActivatable(tenant, jobType string, from int64, visit func(key int64) bool) {
	tx.scanFrom(appendString(appendString(tx.prefix(tableActivatable), jobType), tenant), from, func(k, _ []byte) bool {
		return visit(lastKey(k))
	})
}
