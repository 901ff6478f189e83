package objectstore

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"runtime"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"gocloud.dev/blob"

	"github.com/tutti-io/tutti/internal/s3test"
	"github.com/tutti-io/tutti/internal/storage/document"
)

func TestStore(t *testing.T) {
	for name, b := range backends {
		t.Run(name, func(t *testing.T) {
			config := b.start(t)
			for name, test := range map[string]func(*testing.T, *fixture){
				"lifecycle":           testLifecycle,
				"expiry":              testExpiry,
				"concurrent uploads":  testConcurrentUploads,
				"stale delete":        testStaleDelete,
				"Camunda objects":     testCamundaObjects,
				"misconfiguration":    testMisconfiguration,
				"transient failures":  testTransientFailures,
				"truncated download":  testTruncatedDownload,
				"cancellation":        testCancellation,
				"unsupported uploads": testUnsupportedUploads,
				"large upload":        testLargeUpload,
				"backup files":        testBackupFiles,
			} {
				t.Run(name, func(t *testing.T) { test(t, newFixture(t, config, b.external)) })
			}
		})
	}
}

func wantError(t *testing.T, action string, got, want error) {
	t.Helper()
	if !errors.Is(got, want) {
		t.Errorf("%s: got %v, want %v", action, got, want)
	}
}

func testLifecycle(t *testing.T, f *fixture) {
	must(t, f.Ping(t.Context()))
	for _, id := range []string{"a", "a b+c&d=e?f#g%2F", "orders/ü.pdf", `C:\a`, "~*'()!$,;@"} {
		want := document.Document{
			ID: id, FileName: "Jahr 2026 – ü.pdf", ContentType: "application/pdf", ProcessDefinitionID: "order",
			ProcessInstanceKey: 1 << 51, CustomProperties: json.RawMessage(`{"pages":12345678901234567890}`),
		}
		must(t, f.put(t, "content of "+id, want))
		wantError(t, "second upload of "+id, f.put(t, "another", want), document.ErrExists)
		got, content, err := f.get(t, id)
		must(t, err)
		if content != "content of "+id || got.ID != id || got.Size != int64(len(content)) || got.FileName != want.FileName ||
			got.ContentType != want.ContentType || got.ProcessInstanceKey != want.ProcessInstanceKey ||
			string(got.CustomProperties) != string(want.CustomProperties) {
			t.Errorf("%q: got %+v with content %q", id, got, content)
		}
		f.checkLink(t, got, content)
		must(t, f.Delete(t.Context(), id))
		wantError(t, "second deletion of "+id, f.Delete(t.Context(), id), document.ErrNotFound)
		_, _, err = f.get(t, id)
		wantError(t, "read of deleted "+id, err, document.ErrNotFound)
		if f.hasObject(t, id) {
			t.Errorf("the object of %q still exists", id)
		}
	}
	must(t, f.put(t, "", document.Document{ID: "empty"}))
	if got, content, err := f.get(t, "empty"); err != nil || content != "" || got.Size != 0 {
		t.Errorf("empty document: got %+v, %q, %v", got, content, err)
	}
}

// checkLink downloads a document through a link, and checks that the link permits nothing else.
func (f *fixture) checkLink(t *testing.T, meta *document.Document, want string) {
	before := time.Now().Truncate(time.Second)
	link, expiresAt, err := f.Link(t.Context(), meta, time.Hour)
	must(t, err)
	if signedAt := expiresAt.Add(-time.Hour); signedAt.Before(before) || signedAt.After(time.Now()) {
		t.Errorf("the link expires at %v, want one hour from now", expiresAt)
	}
	send := func(method, url string) (int, string, http.Header) {
		request, err := http.NewRequestWithContext(t.Context(), method, url, http.NoBody)
		must(t, err)
		response, err := http.DefaultClient.Do(request)
		must(t, err)
		defer response.Body.Close()
		content, err := io.ReadAll(response.Body)
		must(t, err)
		return response.StatusCode, string(content), response.Header
	}
	status, content, header := send(http.MethodGet, link)
	if status != http.StatusOK || content != want || !strings.HasPrefix(header.Get("Content-Disposition"), "attachment") {
		t.Errorf("GET link: got %d, %q, %v", status, content, header)
	}
	_, _, err = f.Link(t.Context(), meta, 400*24*time.Hour)
	wantError(t, "link for 400 days", err, document.ErrUnsupported)
	if !f.external {
		return
	}
	if status, _, _ := send(http.MethodDelete, link); status != http.StatusForbidden {
		t.Errorf("DELETE link: got %d, want 403", status)
	}
	other := strings.Replace(link, strings.TrimSuffix(f.config.Prefix, "/"), "other", 1)
	if status, _, _ := send(http.MethodGet, other); status != http.StatusForbidden {
		t.Errorf("GET of another object: got %d, want 403", status)
	}
}

func testExpiry(t *testing.T, f *fixture) {
	for range 2 { // the second upload replaces the expired first one
		must(t, f.put(t, "old", document.Document{ID: "a", ExpiresAt: f.clock.Load() + 1000}))
		f.clock.Add(1000)
	}
	_, _, err := f.get(t, "a")
	wantError(t, "read", err, document.ErrNotFound)
	if f.hasObject(t, "a") {
		t.Error("the expired object was not deleted")
	}
	wantError(t, "upload", f.put(t, "late", document.Document{ID: "b", ExpiresAt: f.clock.Load()}), document.ErrExpired)
}

// The competing upload arrives between the store's existence check and its write.
func testConcurrentUploads(t *testing.T, f *fixture) {
	var raced atomic.Bool
	f.inject(func(w http.ResponseWriter, r *http.Request, server http.Handler) {
		if isUpload(r) && !raced.Swap(true) {
			wantError(t, "competing upload", f.put(t, "winner", document.Document{ID: "a"}), nil)
		}
		server.ServeHTTP(w, r)
	})
	wantError(t, "upload", f.put(t, "loser", document.Document{ID: "a"}), document.ErrExists)
	if _, content, err := f.get(t, "a"); content != "winner" {
		t.Errorf("got %q, %v, want the first completed upload", content, err)
	}
}

func isUpload(r *http.Request) bool { return r.Method == http.MethodPut || r.Method == http.MethodPost }

// A delete request must name the version that was read, so that it cannot delete a replacement.
func testStaleDelete(t *testing.T, f *fixture) {
	must(t, f.put(t, "a", document.Document{ID: "a"}))
	f.inject(func(w http.ResponseWriter, r *http.Request, server http.Handler) {
		if r.Method == http.MethodDelete && (r.Header.Get("If-Match") != "" || r.URL.Query().Has("ifGenerationMatch")) {
			s3test.WriteError(w, http.StatusPreconditionFailed, "PreconditionFailed", "replaced")
			return
		}
		server.ServeHTTP(w, r)
	})
	wantError(t, "delete", f.Delete(t.Context(), "a"), document.ErrNotFound)
}

func testCamundaObjects(t *testing.T, f *fixture) {
	metadata := map[string]string{"contentHash": "1234", "fileName": "a.txt", "expiresAt": "2999-01-01T00:00:00Z"}
	if f.config.Kind == S3 {
		metadata = map[string]string{"content-hash": "1234", "filename": "a.txt", "expires-at": "2999-01-01T00:00Z"}
	}
	options := &blob.WriterOptions{ContentType: "text/plain", Metadata: metadata}
	must(t, f.bucket.WriteAll(t.Context(), f.objectName("a"), []byte("hello"), options))
	expired := &blob.WriterOptions{Metadata: map[string]string{"expiresAt": "1960-01-01T00:00:00Z"}}
	must(t, f.bucket.WriteAll(t.Context(), f.objectName("foreign"), []byte("not a document"), expired))
	got, content, err := f.get(t, "a")
	if err != nil || content != "hello" || got.Hash != "1234" || got.FileName != "a.txt" ||
		got.ContentType != "text/plain" || got.Size != 5 || time.UnixMilli(got.ExpiresAt).UTC().Year() != 2999 {
		t.Errorf("got %+v, %q, %v", got, content, err)
	}
	_, _, err = f.get(t, "foreign")
	wantError(t, "read of a foreign object", err, document.ErrNotFound)
	wantError(t, "deletion of a foreign object", f.Delete(t.Context(), "foreign"), document.ErrNotFound)
	wantError(t, "upload over a foreign object", f.put(t, "a", document.Document{ID: "foreign"}), document.ErrExists)
	if !f.hasObject(t, "foreign") {
		t.Error("the foreign object was deleted")
	}
}

func testMisconfiguration(t *testing.T, f *fixture) {
	valid := f.config
	cases := map[string]func(*Config){
		"'missing'":    func(c *Config) { c.Bucket = "missing" },
		"cannot reach": func(c *Config) { c.Endpoint = "http://127.0.0.1:1" },
	}
	if f.external {
		cases["403"] = func(c *Config) { c.SecretKey, c.Connection = "wrong", c.Connection+"d3Jv" }
	}
	for want, change := range cases {
		config := valid
		change(&config)
		f.reopen(t, config)
		errs := map[string]error{"upload": f.put(t, "a", document.Document{ID: "a"})}
		if config.Kind != GCS || config.Bucket != "missing" { // see gcsProvider.errorResponse
			errs["ping"] = f.Ping(t.Context())
			_, _, errs["read"] = f.get(t, "a")
		}
		for action, err := range errs {
			if !errors.Is(err, document.ErrStorage) && !errors.Is(err, document.ErrUnavailable) {
				t.Errorf("%s: got %v, want a storage error with %q", action, err, want)
			} else if s := err.Error(); !strings.Contains(s, want) || strings.Contains(s, "ignature=") ||
				strings.Contains(s, "sig=") {
				t.Errorf("%s: got %v, want %q and no signature", action, err, want)
			}
		}
	}
}

// The first request fails, and the response to the first upload is lost after the server has stored the object.
func testTransientFailures(t *testing.T, f *fixture) {
	var failed, lost atomic.Bool
	f.inject(func(w http.ResponseWriter, r *http.Request, server http.Handler) {
		switch {
		case !failed.Swap(true):
			s3test.WriteError(w, http.StatusServiceUnavailable, "SlowDown", "try later")
		case isUpload(r) && !lost.Swap(true):
			server.ServeHTTP(httptest.NewRecorder(), r)
			w.WriteHeader(http.StatusBadGateway)
		default:
			server.ServeHTTP(w, r)
		}
	})
	must(t, f.put(t, "hello", document.Document{ID: "a"}))
	f.inject(func(w http.ResponseWriter, _ *http.Request, _ http.Handler) {
		s3test.WriteError(w, http.StatusInternalServerError, "InternalError", "broken")
	})
	_, _, err := f.get(t, "a")
	wantError(t, "read", err, document.ErrUnavailable)
	f.inject(func(w http.ResponseWriter, _ *http.Request, _ http.Handler) {
		http.Error(w, "<html><hr>denied", http.StatusForbidden)
	})
	_, _, err = f.get(t, "a")
	wantError(t, "read that a proxy denies, which is not transient", err, document.ErrStorage)
}

func testTruncatedDownload(t *testing.T, f *fixture) {
	must(t, f.put(t, "hello", document.Document{ID: "a"}))
	var first sync.Once
	f.inject(func(w http.ResponseWriter, r *http.Request, server http.Handler) {
		first.Do(func() { server.ServeHTTP(halfWriter{w}, r) })
		panic(http.ErrAbortHandler)
	})
	if _, content, err := f.get(t, "a"); err == nil {
		t.Errorf("got %q without an error", content)
	}
}

// halfWriter drops the second half of each write.
type halfWriter struct{ http.ResponseWriter }

func (h halfWriter) Write(b []byte) (int, error) {
	if _, err := h.ResponseWriter.Write(b[:len(b)/2]); err != nil {
		return 0, err
	}
	return len(b), http.NewResponseController(h.ResponseWriter).Flush()
}

func testCancellation(t *testing.T, f *fixture) {
	ctx, cancel := context.WithCancel(t.Context())
	f.inject(func(_ http.ResponseWriter, r *http.Request, _ http.Handler) {
		cancel()
		<-r.Context().Done()
	})
	_, err := f.Open(ctx, "a")
	wantError(t, "read", err, document.ErrUnavailable)
	wantError(t, "read", err, context.Canceled)
}

func testUnsupportedUploads(t *testing.T, f *fixture) {
	f.inject(func(http.ResponseWriter, *http.Request, http.Handler) { t.Error("a request was sent") })
	for _, meta := range []document.Document{
		{ID: "long name", FileName: strings.Repeat("a", 2000)}, {ID: "/a"}, {ID: "a/../b"}, {ID: "type", ContentType: "a b"},
	} {
		wantError(t, meta.ID, f.put(t, "a", meta), document.ErrUnsupported)
	}
}

// An upload is sent in parts, and is never in memory as a whole.
func testLargeUpload(t *testing.T, f *fixture) {
	if !f.external {
		t.Skip("an in-process server's allocations would be counted")
	}
	const size = 256 << 20
	draft, err := f.drafts.NewDraft(io.LimitReader(rand.NewChaCha8([32]byte{}), size))
	must(t, err)
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	_, err = f.Put(t.Context(), draft, document.Document{ID: "large"})
	runtime.ReadMemStats(&after)
	must(t, err)
	if allocated := after.TotalAlloc - before.TotalAlloc; allocated > size/2 {
		t.Errorf("the upload allocated %d MiB", allocated>>20)
	}
	file, err := f.Open(t.Context(), "large")
	must(t, err)
	defer file.Close()
	if n, err := io.Copy(io.Discard, file); n != size || err != nil {
		t.Errorf("downloaded %d bytes, %v", n, err)
	}
}
