package objectstore

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"os"
	"time"

	"cloud.google.com/go/storage"
	"github.com/googleapis/gax-go/v2"
	"gocloud.dev/blob"
	"gocloud.dev/blob/gcsblob"
	"golang.org/x/oauth2"
	"golang.org/x/oauth2/google"
	"google.golang.org/api/googleapi"
	"google.golang.org/api/option"
)

type gcsProvider struct{}

func (gcsProvider) open(c Config) (*blob.Bucket, error) {
	const expected = "expected a service account key file in GOOGLE_APPLICATION_CREDENTIALS or the key-file setting"
	if c.KeyFile == "" {
		return nil, errors.New(expected + ", found none; workload identity is not supported")
	}
	key, err := os.ReadFile(c.KeyFile)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", expected, err)
	}
	account, err := google.JWTConfigFromJSON(key, storage.ScopeReadWrite)
	if err != nil {
		return nil, fmt.Errorf("%s: %s: %w", expected, c.KeyFile, err)
	}
	ctx := context.WithValue(context.Background(), oauth2.HTTPClient, newHTTPClient())
	options := []option.ClientOption{option.WithHTTPClient(account.Client(ctx))}
	if c.Endpoint != "" {
		options = append(options, option.WithEndpoint(c.Endpoint+"/storage/v1/"))
	}
	client, err := storage.NewClient(ctx, options...)
	if err != nil {
		return nil, err
	}
	client.SetRetry(storage.WithMaxAttempts(maxAttempts),
		storage.WithBackoff(gax.Backoff{Initial: maxBackoff / 2, Max: maxBackoff}))
	return gcsblob.OpenBucket(ctx, nil, c.Bucket,
		&gcsblob.Options{Client: client, GoogleAccessID: account.Email, PrivateKey: account.PrivateKey})
}

func (gcsProvider) metadata(r *blob.Reader) map[string]string {
	var reader *storage.Reader
	if !r.As(&reader) {
		return nil
	}
	return reader.Metadata()
}

// requireVersion makes a delete request conditional on the object's generation.
func (gcsProvider) requireVersion(request asFunc, version *blob.Attributes) {
	var object **storage.ObjectHandle
	var attrs storage.ObjectAttrs
	if request(&object) && version.As(&attrs) {
		*object = (*object).If(storage.Conditions{GenerationMatch: attrs.Generation})
	}
}

// errorResponse extracts the server's response from err. The GCS SDK reports a missing bucket as a missing object,
// except in uploads.
func (gcsProvider) errorResponse(err error) errorResponse {
	var apiErr *googleapi.Error
	var tokenErr *oauth2.RetrieveError
	switch {
	case errors.Is(err, storage.ErrObjectNotExist):
		return errorResponse{status: http.StatusNotFound, objectMissing: true}
	case errors.As(err, &apiErr):
		return errorResponse{status: apiErr.Code, message: apiErr.Message}
	case errors.As(err, &tokenErr):
		return errorResponse{status: tokenErr.Response.StatusCode, message: "(cannot get an access token)"}
	}
	return errorResponse{}
}

func (gcsProvider) maxLinkTTL() time.Duration { return 7 * 24 * time.Hour }

// configureGCSLink selects V4 signing and the configured endpoint. It does nothing for other providers.
func (c Config) configureGCSLink(request asFunc) error {
	var options *storage.SignedURLOptions
	if !request(&options) {
		return nil
	}
	endpoint, err := url.Parse(c.Endpoint)
	if err != nil {
		return err
	}
	options.Scheme, options.Hostname, options.Insecure = storage.SigningSchemeV4, endpoint.Host, endpoint.Scheme == "http"
	return nil
}
