package memory

import "io"

// Step is the granularity of reservations in bytes. Smaller messages reserve nothing.
const Step = 1 << 20

// Reader reserves memory for the bytes read through it.
type Reader struct {
	io.ReadCloser
	Reservation  *Reservation
	ExhaustedErr error // returned by Read when the budget is exhausted
	Rejected     bool  // Read has returned ExhaustedErr

	pending int // bytes read but not yet reserved
}

// Read implements io.Reader.
func (r *Reader) Read(b []byte) (int, error) {
	if r.Rejected || r.pending >= Step && !r.Reservation.Grow(r.pending) {
		r.Rejected = true
		return 0, r.ExhaustedErr
	}
	if r.pending >= Step {
		r.pending = 0
	}
	n, err := r.ReadCloser.Read(b[:min(len(b), Step)])
	r.pending += n
	return n, err
}
