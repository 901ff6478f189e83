package projection

import "context"

// QueryClass classifies a query by how long it may hold a connection. The slower classes have concurrency limits, so
// they can never occupy all connections.
type Errand uint8

const (
	LookUp Errand = iota // reads a few rows, by key or by process instance
	Search               // can use an index
	Scan                 // matches or sorts the rows of a whole table
)

// The size of the read connection pool, and the concurrency limits of the query classes.
const (
	readers   = 6
	searching = 4 // Search and Scan together
	scanning  = 2
)

// connectionSlots holds one semaphore for each concurrency limit.
type seats struct{ searching, scanning chan struct{} }

func newSeats() seats {
	return seats{searching: make(chan struct{}, searching), scanning: make(chan struct{}, scanning)}
}

// AcquireSlot blocks until a query of the given class may use a read connection. The caller must call release
// afterwards, and must not acquire a second slot before that, which could deadlock.
func (s *Store) Sit(ctx context.Context, e Errand) (leave func(), err error) {
	taken := make([]chan struct{}, 0, 2)
	leave = func() {
		for _, seat := range taken {
			<-seat
		}
	}
	for _, seat := range [...][]chan struct{}{LookUp: nil, Search: {s.seats.searching}, Scan: {s.seats.scanning, s.seats.searching}}[e] {
		select {
		case seat <- struct{}{}:
			taken = append(taken, seat)
		case <-ctx.Done():
			leave()
			return nil, ctx.Err()
		}
	}
	return leave, nil
}
