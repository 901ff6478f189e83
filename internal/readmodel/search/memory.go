package search

import "context"

// chargedAtOnce is how many bytes of rows are read before somebody is asked whether there may be more.
const chargedAtOnce = 1 << 20

type chargeKey struct{}

// Charged returns a context whose queries ask charge before they hold more memory: with the bytes of rows to come, in steps of 1 MiB, the first
// of which is free. An error of charge ends the query and is in the query's error.
func Charged(ctx context.Context, charge func(bytes int) error) context.Context {
	return context.WithValue(ctx, chargeKey{}, charge)
}

// Charge asks for the memory of something else than rows, as queries do for theirs.
func Charge(ctx context.Context, bytes int) error {
	if charge, ok := ctx.Value(chargeKey{}).(func(int) error); ok {
		return charge(bytes)
	}
	return nil
}

// meter adds up what the rows of a query hold.
type meter struct {
	ctx   context.Context
	bytes int // since the last charge
}

// add counts the columns of a row.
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
