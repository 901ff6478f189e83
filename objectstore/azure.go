package objectstore

import (
	"context"
	"errors"
	"strings"
	"time"

	"github.com/Azure/azure-sdk-for-go/sdk/azcore"
	"github.com/Azure/azure-sdk-for-go/sdk/azcore/policy"
	azblob "github.com/Azure/azure-sdk-for-go/sdk/storage/azblob/blob"
	"github.com/Azure/azure-sdk-for-go/sdk/storage/azblob/container"
	"gocloud.dev/blob"
	"gocloud.dev/blob/azureblob"
)

type azureProvider struct{}

func (azureProvider) open(c Config) (*blob.Bucket, error) {
	if c.Connection == "" {
		return nil, errors.New("expected a connection string, found none; managed identities are not supported")
	}
	connection := c.Connection
	if c.Endpoint != "" {
		connection = strings.TrimRight(connection, ";") + ";BlobEndpoint=" + c.Endpoint
	}
	client, err := container.NewClientFromConnectionString(connection, c.Bucket, &container.ClientOptions{
		ClientOptions: azcore.ClientOptions{
			Transport: newHTTPClient(),
			Retry:     policy.RetryOptions{MaxRetries: maxAttempts - 1, RetryDelay: maxBackoff / 2, MaxRetryDelay: maxBackoff},
		},
	})
	if err != nil || !strings.Contains(connection, "AccountKey=") { // links are signed with the key
		return nil, errors.New("expected a connection string with AccountName and AccountKey")
	}
	return azureblob.OpenBucket(context.Background(), client, nil)
}

func (azureProvider) metadata(r *blob.Reader) map[string]string {
	var response azblob.DownloadStreamResponse
	r.As(&response)
	metadata := map[string]string{}
	for name, value := range response.Metadata {
		metadata[name] = *value
	}
	return metadata
}

// requireVersion makes a delete request conditional on the object's ETag.
func (azureProvider) requireVersion(request asFunc, version *blob.Attributes) {
	var options *azblob.DeleteOptions
	if request(&options) {
		options.AccessConditions = &azblob.AccessConditions{
			ModifiedAccessConditions: &azblob.ModifiedAccessConditions{IfMatch: (*azcore.ETag)(&version.ETag)},
		}
	}
}

func (azureProvider) errorResponse(err error) errorResponse {
	var response *azcore.ResponseError
	if !errors.As(err, &response) {
		return errorResponse{}
	}
	return errorResponse{response.StatusCode, response.ErrorCode, response.ErrorCode == "BlobNotFound"}
}

func (azureProvider) maxLinkTTL() time.Duration { return 365 * 24 * time.Hour }
