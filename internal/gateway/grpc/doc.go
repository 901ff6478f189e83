// Package grpc serves the gRPC API. It translates each call into an in-process request to the REST handler with the
// caller's credentials, so both APIs share authorization, validation, limits, metrics and errors. docs/performance.md
// records the cost of the translation.
//
// Instance creation and job activation receive typed results (see callTyped); other calls decode the JSON response.
//
// Callers are authenticated, and memory is reserved, before a message is read. Jobs that cannot be delivered on a
// stream become available to other workers immediately.
package grpc
