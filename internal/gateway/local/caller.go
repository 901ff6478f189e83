package local

import "context"

type callerResultKey struct{}

// WithCallerResult returns a context for a request whose authenticated caller is stored in *caller, as a string that
// is the same for all credentials of one user or client. With authentication off, nothing is stored. Such a
// request only verifies credentials, so it counts against no quota.
func WithCallerResult(ctx context.Context, caller *string) context.Context {
	return context.WithValue(ctx, callerResultKey{}, caller)
}

// CallerResultFrom returns the pointer set by WithCallerResult, or nil.
func CallerResultFrom(ctx context.Context) *string {
	caller, _ := ctx.Value(callerResultKey{}).(*string)
	return caller
}
