// Package contract defines the REST API in Go: types for keys, enums, requests and results, request decoding and
// validation, result encoding, and the table of operations. tools/apigen generates gen_*.go from api/openapi.json; the
// other files are the runtime that the generated code calls. The package does no I/O and no authorization.
//
// # Writing a handler
//
// A server sets one function per operation in Handlers. A handler receives a validated request and returns a result or
// an error, which the gateway converts to a problem detail. A nil handler means not implemented.
//
//	h := &contract.Handlers{}
//	h.CompleteJob = func(ctx context.Context, in *contract.CompleteJobInput) error {
//		return jobs.Complete(ctx, int64(in.JobKey), in.Body.Variables)
//	}
//
// Every search body implements SearchRequest, so one function can serve all searches.
//
// # Types
//
//   - Keys are int64 types in Go and decimal strings on the wire. Zero means no key.
//   - A required or defaulted field is a plain value, an optional scalar is an Opt, and an optional object is a
//     pointer. A list is nil if it was omitted.
//   - In a request, null in an optional, non-nullable field counts as omitted, because existing clients send it.
//   - Free-form JSON such as variables stays encoded (see JSON). It shares memory with the request body, which must not
//     be modified or reused after decoding.
//   - A union is one struct. Either exactly one of its alternative fields is set, or its discriminator is.
//   - Dates are time.Time. In a user task update, an empty string decodes to the zero time and clears the date.
//   - Results encode nil lists as [], nil maps and free-form objects as {}, and unset nullable fields as null.
//   - Operations with a non-JSON response return Raw. Operations with a form receive a *multipart.Reader.
//
// # Errors
//
// A *ValidationError lists the violations of a request, found in one pass. A *SyntaxError means the body cannot be
// parsed: invalid JSON or UTF-8, an unpaired surrogate, nesting deeper than 1,000, a duplicate name in a free-form
// object, or U+0000 in a name. Open objects ignore unknown fields; filters are always closed. Handlers use NewViolation
// for rules that the contract cannot express.
package contract
