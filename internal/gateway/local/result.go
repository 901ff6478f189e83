package local

import "context"

// ResultFunc receives an operation's result as a pointer to its type in package contract. It runs before the handler
// returns, and an error means that the result did not reach the client.
type ResultFunc func(result any) error

type resultKey struct{}

// WithResultFunc returns a context for a request whose result is passed to f instead of being encoded as JSON.
func WithResultFunc(ctx context.Context, f ResultFunc) context.Context {
	return context.WithValue(ctx, resultKey{}, f)
}

// ResultFuncFrom returns the function set by WithResultFunc, or nil.
func ResultFuncFrom(ctx context.Context) ResultFunc {
	f, _ := ctx.Value(resultKey{}).(ResultFunc)
	return f
}
