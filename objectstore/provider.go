package objectstore

import (
	"time"

	"gocloud.dev/blob"
)

// Retry settings for all SDKs. A client is waiting for the response, so they are lower than the SDKs' defaults.
const (
	maxAttempts = 3
	maxBackoff  = 400 * time.Millisecond
)

// asFunc gives access to the SDK's request type behind a portable call. See blob.Bucket.As.
type asFunc = func(any) bool

// provider has the operations that package blob does not offer portably.
type provider interface {
	// open creates the SDK client without sending a request.
	open(Config) (*blob.Bucket, error)
	// metadata returns the metadata of the object version that r reads.
	metadata(r *blob.Reader) map[string]string
	// requireVersion makes a delete request fail if the object is no longer the given version.
	requireVersion(request asFunc, version *blob.Attributes)
	// errorResponse extracts the server's response from err. The codes of package gcerrors are too coarse: they report
	// a missing bucket, an unknown host and some denied requests as NotFound.
	errorResponse(err error) errorResponse
	// maxLinkTTL returns the longest validity of a signed URL.
	maxLinkTTL() time.Duration
}

// errorResponse is a failed HTTP response.
type errorResponse struct {
	status        int // 0 if there was no response
	message       string
	objectMissing bool // the object does not exist, as opposed to the bucket
}

var providers = map[string]provider{S3: s3Provider{}, GCS: gcsProvider{}, Azure: azureProvider{}}
