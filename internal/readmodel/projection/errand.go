package projection

import "context"

// Errand is what a read is about, as far as that tells how long it may keep its connection. Reads of one kind wait for each other, so that
// slow ones never take all connections, however many there are.
type Errand uint8

const (
	LookUp Errand = iota // of few rows, by key or of one process instance
	Search               // by what indexes help with
	Scan                 // of texts or values, one after the other
)

// How many connections there are for reads, and how many of them a kind may have at the same time.
const (
	readers   = 6
	searching = 4 // Search and Scan
	scanning  = 2
)

// seats are free while their channels have room.
type seats struct{ searching, scanning chan struct{} }

func newSeats() seats {
	return seats{searching: make(chan struct{}, searching), scanning: make(chan struct{}, scanning)}
}

// Sit waits until a read may ask for a connection; leave says that it has given it back. Who sits must not ask for another seat.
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
