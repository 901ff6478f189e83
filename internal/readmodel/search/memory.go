package search

import "context"

// reservationStep is the number of row bytes that a query reads between two memory reservations.
const chargedAtOnce = 1 << 20

type chargeKey struct{}

// WithMemoryBudget returns a context whose queries call reserve for about every MiB of rows that they read. Smaller
// results need no reservation. If reserve fails, the query stops and wraps the error.
func Charged(ctx context.Context, charge func(bytes int) error) context.Context {
	return context.WithValue(ctx, chargeKey{}, charge)
}

// ReserveMemory reserves bytes from the context's memory budget, if it has one.
func Charge(ctx context.Context, bytes int) error {
	if charge, ok := ctx.Value(chargeKey{}).(func(int) error); ok {
		return charge(bytes)
	}
	return nil
}

// memoryMeter tracks the size of the rows that a query has read.
type meter struct {
	ctx   context.Context
	bytes int // since the last reservation
}

// add counts a scanned row and reserves memory once a whole step has accumulated.
func (m *meter) add(columns []any) error {
	for _, c := range columns {
		switch c := c.(type) {
		case *string:
			m.bytes += len(*c)
		case *[]byte:
			m.bytes += len(*c)
		}
	}
	if m.bytes < chargedAtOnce {
		return nil
	}
	bytes := m.bytes
	m.bytes = 0
	return Charge(m.ctx, bytes)
}
