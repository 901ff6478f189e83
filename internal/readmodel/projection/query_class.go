package projection

import "context"

// QueryClass classifies a query by how long it may hold a connection. The slower classes have concurrency limits, so
// they can never occupy all connections.
type QueryClass uint8

const (
	Lookup QueryClass = iota // reads a few rows, by key or by process instance
	Search                   // can use an index
	Scan                     // matches or sorts the rows of a whole table
)

// The size of the read connection pool, and the concurrency limits of the query classes.
const (
	readConnections = 6
	maxSearches     = 4 // Search and Scan together
	maxScans        = 2
)

// connectionSlots holds one semaphore for each concurrency limit.
type connectionSlots struct{ searches, scans chan struct{} }

func newConnectionSlots() connectionSlots {
	return connectionSlots{searches: make(chan struct{}, maxSearches), scans: make(chan struct{}, maxScans)}
}

// AcquireSlot blocks until a query of the given class may use a read connection. The caller must call release
// afterwards, and must not acquire a second slot before that, which could deadlock.
func (s *Store) AcquireSlot(ctx context.Context, class QueryClass) (release func(), err error) {
	taken := make([]chan struct{}, 0, 2)
	release = func() {
		for _, slot := range taken {
			<-slot
		}
	}
	for _, slot := range [...][]chan struct{}{
		Lookup: nil,
		Search: {s.slots.searches},
		Scan:   {s.slots.scans, s.slots.searches},
	}[class] {
		select {
		case slot <- struct{}{}:
			taken = append(taken, slot)
		case <-ctx.Done():
			release()
			return nil, ctx.Err()
		}
	}
	return release, nil
}
