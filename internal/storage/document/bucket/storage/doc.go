// Package storage is an object storage for tests: one bucket over HTTP that speaks like S3, Google Cloud Storage or Azure Blob Storage, as far as
// package bucket has to do with them. It checks each signature against the request as it came in, conditions, and the bounds on what an object is
// told about itself; it refuses with the codes that the real ones have. Before lets a test make it slow, broken or silent.
//
// It shares no code with package bucket: what one gets wrong the other does not.
package storage
