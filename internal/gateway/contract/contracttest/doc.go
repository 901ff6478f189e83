// Package contracttest validates HTTP responses against the API contract in tests. It reads api/openapi.json directly
// and does not use the generated codecs, so it also catches generator bugs.
//
// A test wraps its handler or its client once:
//
//	server := httptest.NewServer(contracttest.Handler(t, cluster.Handler()))
//	client := contracttest.Client(t, http.DefaultTransport)
//
// The checks cover the status, the content type and the body: required fields, nullability, types, enums, patterns,
// bounds and formats. Unknown fields are reported even if the schema is open. An error must be a problem detail with a
// matching status that the contract or api/error-statuses.json lists for the operation, or that any operation may
// return.
package contracttest
