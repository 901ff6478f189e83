package objectstore

import (
	"crypto/rand"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/tutti-io/tutti/internal/s3test"
	"github.com/tutti-io/tutti/internal/storage/document"
)

// backend is a server that the tests run against. The integration build tag adds real servers.
type backend struct {
	start    func(*testing.T) Config
	external bool // the server is a separate process and verifies signatures
}

var backends = map[string]backend{
	"gofakes3": {start: func(t *testing.T) Config {
		return Config{Kind: S3, Endpoint: s3test.New(t).URL, Bucket: s3test.Bucket, AccessKey: "test", SecretKey: "test"}
	}},
}

// fault handles a request in place of the server.
type fault func(w http.ResponseWriter, r *http.Request, server http.Handler)

// fixture is a store with its own prefix, a fake clock, and a proxy that injects faults.
type fixture struct {
	*store
	external bool
	drafts   *document.Store
	clock    atomic.Int64
	fault    atomic.Pointer[fault]
}

func newFixture(t *testing.T, config Config, external bool) *fixture {
	f := &fixture{external: external}
	f.clock.Store(time.Now().UnixMilli())
	endpoint, err := url.Parse(config.Endpoint)
	must(t, err)
	server := httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "http", Host: endpoint.Host})
	server.ErrorLog = log.New(io.Discard, "", 0)
	proxy := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if inject := f.fault.Load(); inject != nil {
			(*inject)(w, r, server)
			return
		}
		server.ServeHTTP(w, r)
	}))
	t.Cleanup(proxy.Close)
	config.Endpoint, config.Prefix = proxy.URL+endpoint.Path, rand.Text()
	f.reopen(t, config)
	f.drafts, err = document.Open(document.Options{
		FS: vfs.Default, Dir: t.TempDir(), Now: f.clock.Load, Full: func() string { return "" },
	})
	must(t, err)
	return f
}

func (f *fixture) reopen(t *testing.T, config Config) {
	t.Helper()
	remote, err := config.Open(f.clock.Load)
	must(t, err)
	f.store = remote.(*store)
}

func (f *fixture) inject(fault fault) { f.fault.Store(&fault) }

func (f *fixture) put(t *testing.T, content string, meta document.Document) error {
	draft, err := f.drafts.NewDraft(strings.NewReader(content))
	if err == nil {
		_, err = f.Put(t.Context(), draft, meta)
	}
	return err
}

func (f *fixture) get(t *testing.T, id string) (*document.Document, string, error) {
	file, err := f.Open(t.Context(), id)
	if err != nil {
		return nil, "", err
	}
	defer file.Close()
	content, err := io.ReadAll(file)
	return &file.Document, string(content), err
}

func (f *fixture) hasObject(t *testing.T, id string) bool {
	t.Helper()
	exists, err := f.bucket.Exists(t.Context(), f.objectName(id))
	must(t, err)
	return exists
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
