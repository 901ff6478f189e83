package engine

import (
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"

	"github.com/tutti-io/tutti/internal/engine/record"
)

// newLeaseToken returns a token that identifies one activation of a job. It fences earlier activations and is not a
// credential. The time is included because keys repeat after a backup is restored.
func (js *Jobs) newLeaseToken() string {
	var seed [16]byte
	binary.BigEndian.PutUint64(seed[:], uint64(js.tx.NewKey()))
	binary.BigEndian.PutUint64(seed[8:], uint64(js.tx.now))
	sum := sha256.Sum256(seed[:])
	return hex.EncodeToString(sum[:12])
}

// checkLease rejects a command on a leased job unless it has the token of the latest activation.
func checkLease(j *record.Job, token, verb string) *Rejection {
	switch {
	case j.LeaseToken == "" || j.LeaseToken == token:
		return nil
	case token == "":
		return Reject(InvalidState, "Job %d cannot be %s: it is leased, and the request has no lease token. "+
			"Send the jobLeaseToken of its latest activation.", j.Key, verb)
	}
	return Reject(InvalidState, "Job %d cannot be %s: the lease token is not that of its latest activation. "+
		"The job was activated again; discard the result of this attempt.", j.Key, verb)
}

// countLeaseSkip counts an activation without leases from q if leased jobs of the same type and tenant are waiting.
func (js *Jobs) countLeaseSkip(q JobQueue) {
	q.Leased = true
	if r := js.readQueue(q, nil, 1); !r.finish() {
		js.tx.out.Counts.Jobs[jobSkipped]++
	}
}
