package partition

import (
	"context"
	"sync"
)

// Turns tells how far the round of those with stored steps has come. A command whose slice was over is answered before all that follows from it has
// happened; who asks after that waits until it has had its first turn, and so sees what a short instance does as if it had been in time.
type Turns struct {
	mu   sync.Mutex
	owed int64 // the last place in the round that a command left behind
	upTo int64 // all places before this have had their turn
	news chan struct{}
}

// Note takes in what a batch says of the round.
func (s *Turns) Note(owed, upTo int64) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.owed, s.upTo = max(s.owed, owed), max(s.upTo, upTo)
	if s.news != nil {
		close(s.news)
		s.news = nil
	}
}

// Wait waits until everything that was acknowledged before the call has had a turn. It ends early with stop, with no error.
func (s *Turns) Wait(ctx context.Context, stop <-chan struct{}) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	for owed := s.owed; owed >= s.upTo && owed != 0; {
		if s.news == nil {
			s.news = make(chan struct{})
		}
		news := s.news
		s.mu.Unlock()
		var err error
		select {
		case <-news:
		case <-ctx.Done():
			err = ctx.Err()
		case <-stop:
			owed = 0
		}
		s.mu.Lock()
		if err != nil {
			return err
		}
	}
	return nil
}

// Served waits until everything that was acknowledged before the call has had a turn.
func (p *Partition) Served(ctx context.Context) error {
	if err := p.turned.Wait(ctx, p.stop); err != nil {
		return err
	}
	select {
	case <-p.stop:
		return p.Err()
	default:
		return nil
	}
}
