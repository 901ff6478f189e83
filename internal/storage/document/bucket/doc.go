// Package bucket keeps documents in the object storage of others: S3 and what speaks like it, Google Cloud Storage, Azure Blob Storage.
//
// A document is one object, named after its id. What is known of it stands in a header of the object, so there is nothing beside the bucket that could
// tell another story: every node that is told of the bucket finds the same documents, and so does a cluster that was set up anew. Objects that the API's
// original has put there are documents too. That of several uploads with one id a single one wins is decided by the storage, by a condition on the write.
//
// All three storages let an address be signed with which anybody may do one thing with one object for a while. That is what a link is, and it is how this
// package makes its own requests too: each kind is a signature over a few lines (v4.go, azure.go), and everything else is the same for all (requests.go).
//
// Who has such an address may use it, so none is ever part of an error. An expired document is found by nobody; its object goes when somebody asks for
// it, or by a rule of the bucket. Nothing here makes a bucket or looks through one.
package bucket
