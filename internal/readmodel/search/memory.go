package search

import "context"

// reservationStep is the number of row bytes that a query reads between two memory reservations.
const reservationStep = 1 << 20

type memoryBudgetKey struct{}

// WithMemoryBudget returns a context whose queries call reserve for about every MiB of rows that they read. Smaller
// results need no reservation. If reserve fails, the query stops and wraps the error.
func WithMemoryBudget(ctx context.Context, reserve func(bytes int) error) context.Context {
	return context.WithValue(ctx, memoryBudgetKey{}, reserve)
}

// ReserveMemory reserves bytes from the context's memory budget, if it has one.
func ReserveMemory(ctx context.Context, bytes int) error {
	if reserve, ok := ctx.Value(memoryBudgetKey{}).(func(int) error); ok {
		return reserve(bytes)
	}
	return nil
}

// memoryMeter tracks the size of the rows that a query has read.
type memoryMeter struct {
	ctx   context.Context
	bytes int // since the last reservation
}

// add counts a scanned row and reserves memory once a whole step has accumulated.
func (m *memoryMeter) add(columns []any) error {
	for _, c := range columns {
		switch c := c.(type) {
		case *string:
			m.bytes += len(*c)
		case *[]byte:
			m.bytes += len(*c)
		}
	}
	if m.bytes < reservationStep {
		return nil
	}
	bytes := m.bytes
	m.bytes = 0
	return ReserveMemory(m.ctx, bytes)
}
