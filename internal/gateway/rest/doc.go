// Package rest serves the REST API as an http.Handler. Server handles HTTP; API implements the operations on a cluster.
//
// A request passes through these steps:
//
//   - Protect rejects cross-origin writes and unknown host names (403).
//   - The path and method select an operation (404, 405).
//   - Options.Middleware, normally API.Authenticate, identifies the caller and checks permissions (401, 403).
//   - An operation without a handler returns 501.
//   - The content type is checked (415) and the body is read up to its limit (413).
//   - Package contract decodes and validates the request (400).
//   - The handler runs. An error becomes a problem detail, and a panic becomes a 500.
//
// Every error response is a contract.ProblemDetail whose instance is the request path. A handler chooses the status by
// returning a *Problem.
package rest
