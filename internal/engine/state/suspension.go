package state

import "github.com/tutti-io/tutti/internal/storage/codec"

// Suspensions stores which process instances are suspended, and the steps that wait for their resumption.
type Suspensions struct{ tx *Tx }

// Suspension exists from the suspension of a process instance until all its deferred steps have been scheduled again.
type Suspension struct {
	IsSuspended bool
	Since       int64 // Unix milliseconds
	DefersSteps bool  // stays set after resumption until the steps that were queued by then have been deferred too
}

// Fields implements codec.Fields.
func (s *Suspension) Fields(c *codec.Codec) {
	c.Bool(&s.IsSuspended)
	c.Int64(&s.Since)
	c.Bool(&s.DefersSteps)
}

// Get returns the suspension of a process instance, or nil.
func (ss *Suspensions) Get(process int64) *Suspension {
	s := new(Suspension)
	if !ss.tx.get(appendKey(ss.tx.prefix(tableSuspension), process), s) {
		return nil
	}
	return s
}

// Put writes the suspension of a process instance.
func (ss *Suspensions) Put(process int64, s *Suspension) {
	ss.tx.put(appendKey(ss.tx.prefix(tableSuspension), process), s)
}

// Delete removes the suspension of a process instance.
func (ss *Suspensions) Delete(process int64) {
	ss.tx.delete(appendKey(ss.tx.prefix(tableSuspension), process))
}

// ResumePhase orders the deferred steps of a process instance. The numbers are stored.
type ResumePhase int64

// Phases of a resumption. Conditions come first, so that no step changes their variables again. Jobs come last,
// so that no worker gets a job that an overdue event cancels.
const (
	ResumeConditions    ResumePhase = 0
	ResumeSteps         ResumePhase = 1
	ResumeSubscriptions ResumePhase = 3 // reopen the message subscriptions
	ResumeEvents        ResumePhase = 4 // overdue timers and buffered messages
	ResumeJobs          ResumePhase = 5
)

// DeferredID identifies a deferred step. Steps are sorted by these fields.
type DeferredID struct {
	Process int64 // or the key of a Backlog
	Phase   ResumePhase
	Order   int64 // of an event, derived from its time; of a condition, its element instance
	Key     int64
}

func (ss *Suspensions) stepKey(id DeferredID) []byte {
	k := appendKey(appendKey(ss.tx.prefix(tableDeferredStep), id.Process), int64(id.Phase))
	return appendKey(appendKey(k, id.Order), id.Key)
}

// Step returns an encoded deferred step, or nil.
func (ss *Suspensions) Step(id DeferredID) []byte {
	var b Blob
	ss.tx.get(ss.stepKey(id), &b)
	return b.Data
}

// PutStep writes an encoded deferred step.
func (ss *Suspensions) PutStep(id DeferredID, step []byte) { ss.tx.put(ss.stepKey(id), &Blob{step}) }

// DeleteStep removes a deferred step.
func (ss *Suspensions) DeleteStep(id DeferredID) { ss.tx.delete(ss.stepKey(id)) }

// EachStep visits the deferred steps of a process instance in order until visit returns false. visit may use the Tx.
func (ss *Suspensions) EachStep(process int64, visit func(id DeferredID, step []byte) bool) {
	ss.tx.scan(appendKey(ss.tx.prefix(tableDeferredStep), process), func(k, v []byte) bool {
		var b Blob
		mustDecode(v, &b)
		return visit(DeferredID{process, ResumePhase(keyAt(k, len(k)-24)), keyAt(k, len(k)-16), lastKey(k)}, b.Data)
	})
}
