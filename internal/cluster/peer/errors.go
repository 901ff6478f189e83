package peer

import (
	"errors"
	"fmt"
)

// What came of a call that brought no answer. All errors of Call and Fetch are one of these three, and wrap the reason.
var (
	// surely nothing was done; another try is safe
	ErrUnreachable = errors.New("the node was not reached")
	ErrBroken      = errors.New("the node was asked, and its answer never came") // nobody knows whether anything was done
)

// Refusal is an answer: the error that the other node's handler returned, as text. Trying again would be refused again.
type Refusal struct{ Text string }

func (r *Refusal) Error() string { return r.Text }

var errSecret = errors.New("it has another cluster secret than this node")

func unreachable(address string, cause error) error {
	return fmt.Errorf("%w: %s: %w", ErrUnreachable, address, cause)
}

func unanswered(address string, cause error) error {
	return fmt.Errorf("%w: %s: %w", ErrBroken, address, cause)
}
