// Package objectstore stores an embedded engine's documents in Amazon S3 (or a compatible server), Google Cloud Storage
// or Azure Blob Storage:
//
//	tutti.Options{
//		DocumentStore: "files",
//		DocumentStores: map[string]tutti.DocumentStore{
//			"files": objectstore.Config{Kind: objectstore.S3, Bucket: "invoices", Region: "eu-central-1"},
//		},
//	}
//
// It is separate from package tutti because it links the three cloud SDKs.
//
// Each document is one object, named after the document id, with the document's metadata in the object's metadata.
// Objects written by Camunda 8 are readable too. Uploads are conditional writes, so only one of several concurrent
// uploads with the same id succeeds. An expired document's object is deleted when it is next accessed; use a lifecycle
// rule of the bucket to delete the others.
package objectstore

import (
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/url"
	"strings"
	"time"

	"github.com/tutti-io/tutti/internal/storage/document"
)

// Values of Config.Kind.
const (
	S3    = "aws"
	GCS   = "gcp"
	Azure = "azure"
)

// Config identifies an existing bucket and the credentials for it. It implements tutti.DocumentStore.
type Config struct {
	Kind   string // S3, GCS or Azure
	Bucket string // name of the bucket or Azure container
	Prefix string // prefix of all object names; a trailing slash is added

	Endpoint string // overrides the provider's default URL
	Region   string // S3 only; optional if Endpoint is set

	AccessKey, SecretKey string // S3 only; if empty, the AWS SDK's default credential chain is used
	KeyFile              string // GCS only: path of a service account key in JSON
	Connection           string // Azure only: connection string with the account name and key

	// KeepDays is the expiration of the S3 bucket's lifecycle rule, in days. Documents that expire later are tagged
	// NoAutoDelete=true, as in Camunda 8.
	KeepDays int
}

// Open validates c without contacting the provider. It is called by tutti.Open.
func (c Config) Open(now func() int64) (document.Remote, error) {
	if c.Bucket == "" {
		return nil, errors.New("expected a bucket name, found none")
	}
	c.Prefix = c.folder()
	if c.Endpoint = strings.TrimSuffix(c.Endpoint, "/"); c.Endpoint != "" {
		u, err := url.Parse(c.Endpoint)
		if err != nil || u.Host == "" || u.Scheme != "https" && u.Scheme != "http" || u.User != nil || u.RawQuery != "" {
			return nil, errors.New("expected an endpoint such as https://storage.example.com, without credentials or a query")
		}
	}
	p, ok := providers[c.Kind]
	if !ok {
		return nil, fmt.Errorf("expected the kind %s, %s or %s, found %q", S3, GCS, Azure, c.Kind)
	}
	bucket, err := p.open(c)
	if err != nil {
		return nil, err
	}
	return &store{config: c, provider: p, bucket: bucket, now: now}, nil
}

// folder returns the prefix with a trailing slash, or "".
func (c Config) folder() string {
	if c.Prefix == "" || strings.HasSuffix(c.Prefix, "/") {
		return c.Prefix
	}
	return c.Prefix + "/"
}

// configureTransport makes requests to an unresponsive server fail, and returns content exactly as it was stored.
func configureTransport(t *http.Transport) {
	t.Proxy = http.ProxyFromEnvironment
	t.TLSHandshakeTimeout = 10 * time.Second
	t.ResponseHeaderTimeout = time.Minute
	t.IdleConnTimeout = time.Minute
	t.MaxIdleConnsPerHost = 16
	t.DisableCompression = true
}

func newHTTPClient() *http.Client {
	transport := &http.Transport{DialContext: (&net.Dialer{Timeout: 10 * time.Second}).DialContext}
	configureTransport(transport)
	return &http.Client{Transport: transport}
}
