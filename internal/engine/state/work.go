package state

import (
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/storage/codec"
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
	tx.scanFrom(appendString(appendString(tx.prefix(tableActivatable), jobType), tenant), from, func(k, _ []byte) bool { return visit(lastKey(k)) })
}

// UserTask is a user task that has not ended.
type UserTask struct{ record.UserTask }

// UserTask returns a user task, or nil.
func (tx *Tx) UserTask(key int64) *UserTask {
	t := new(UserTask)
	if !tx.get(appendKey(tx.prefix(tableUserTask), key), t) {
		return nil
	}
	return t
}

// PutUserTask writes a user task.
func (tx *Tx) PutUserTask(t *UserTask) { tx.put(appendKey(tx.prefix(tableUserTask), t.Key), t) }

// DeleteUserTask removes a user task.
func (tx *Tx) DeleteUserTask(key int64) { tx.delete(appendKey(tx.prefix(tableUserTask), key)) }

// Incident returns an active incident, or nil.
func (tx *Tx) Incident(key int64) *record.Incident {
	i := new(record.Incident)
	if !tx.get(appendKey(tx.prefix(tableIncident), key), i) {
		return nil
	}
	return i
}

// PutIncident writes an incident.
func (tx *Tx) PutIncident(i *record.Incident) { tx.put(appendKey(tx.prefix(tableIncident), i.Key), i) }

// DeleteIncident removes an incident.
func (tx *Tx) DeleteIncident(key int64) { tx.delete(appendKey(tx.prefix(tableIncident), key)) }

// Timer is a scheduled timer event.
type Timer struct {
	Key        int64
	DueAt      int64
	Instance   int64 // element instance that waits; 0 for a start event
	Element    int32 // index of the timer event
	Process    int64
	Definition int64
	Repeats    int32  // remaining firings; -1 for unlimited
	Cycle      string // cycle expression; empty if the timer fires once
}

// Fields implements codec.Fields.
func (t *Timer) Fields(c *codec.Codec) {
	c.Int64(&t.Key)
	c.Int64(&t.DueAt)
	c.Int64(&t.Instance)
	c.Int32(&t.Element)
	c.Int64(&t.Process)
	c.Int64(&t.Definition)
	c.Int32(&t.Repeats)
	c.String(&t.Cycle)
}

// owner returns the key that indexes t: its element instance, or the definition of a start event.
func (t *Timer) owner() int64 {
	if t.Instance != 0 {
		return t.Instance
	}
	return t.Definition
}

// Timer returns a timer, or nil.
func (tx *Tx) Timer(key int64) *Timer {
	t := new(Timer)
	if !tx.get(appendKey(tx.prefix(tableTimer), key), t) {
		return nil
	}
	return t
}

// PutTimer writes a timer and its index entries.
func (tx *Tx) PutTimer(t *Timer) {
	tx.put(appendKey(tx.prefix(tableTimer), t.Key), t)
	tx.putIndex(appendKey(appendKey(tx.prefix(tableTimerByElement), t.owner()), t.Key))
	tx.AddDue(Due{t.DueAt, DueTimer, t.Key})
}

// DeleteTimer removes a timer and its index entries.
func (tx *Tx) DeleteTimer(t *Timer) {
	tx.delete(appendKey(tx.prefix(tableTimer), t.Key))
	tx.delete(appendKey(appendKey(tx.prefix(tableTimerByElement), t.owner()), t.Key))
	tx.RemoveDue(Due{t.DueAt, DueTimer, t.Key})
}

// TimersOf lists the timers of an element instance, or of a definition's start events.
func (tx *Tx) TimersOf(owner int64) []*Timer {
	var out []*Timer
	tx.scan(appendKey(tx.prefix(tableTimerByElement), owner), func(k, _ []byte) bool {
		if t := tx.Timer(lastKey(k)); t != nil {
			out = append(out, t)
		}
		return true
	})
	return out
}

// newRecordEntity returns an empty value for a table that stores records directly, or nil.
func newRecordEntity(t table) codec.Fields {
	switch t {
	case tableJob:
		return new(record.Job)
	case tableIncident:
		return new(record.Incident)
	}
	return nil
}
