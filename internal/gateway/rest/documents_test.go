package rest

import (
	"bytes"
	"fmt"
	"io"
	"math/rand/v2"
	"mime/multipart"
	"net/http"
	"net/http/httptest"
	"net/textproto"
	"net/url"
	"runtime"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/cluster"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/storage/disk"
)

// upload sends a form. Each part is "name: content" or "name=file name: content"; a third word after the file name is
// the metadata in the part's header.
func (s *testServer) upload(path string, parts ...string) testResponse {
	s.t.Helper()
	var body bytes.Buffer
	form := multipart.NewWriter(&body)
	for _, part := range parts {
		head, content, _ := strings.Cut(part, ": ")
		name, file, isFile := strings.Cut(head, "=")
		file, metadata, _ := strings.Cut(file, " ")
		header := textproto.MIMEHeader{"Content-Disposition": {fmt.Sprintf(`form-data; name=%q`, name)}}
		if isFile {
			header = textproto.MIMEHeader{
				"Content-Disposition": {fmt.Sprintf(`form-data; name=%q; filename=%q`, name, file)},
				"Content-Type":        {"text/plain"},
			}
		}
		if metadata != "" {
			header.Set("X-Document-Metadata", metadata)
		}
		w, err := form.CreatePart(header)
		if err == nil {
			_, err = io.WriteString(w, content)
		}
		if err != nil {
			s.t.Fatal(err)
		}
	}
	if err := form.Close(); err != nil {
		s.t.Fatal(err)
	}
	return s.sendAs("POST", path, form.FormDataContentType(), &body)
}

func (s *testServer) expect(a testResponse, status int, parts ...string) {
	s.t.Helper()
	for _, part := range append(parts, "") {
		if a.status != status || !strings.Contains(a.String(), part) {
			s.t.Errorf("got %v, want %d with %s", a, status, part)
			return
		}
	}
}

// The SHA-256 of "hello".
const hello = "2cf24dba5fb0a30e26e83b2ac5b9e29e1b161e5c1fa7425e73043362938b9824"

func TestDocumentLifecycle(t *testing.T) {
	s := open(t, cluster.Options{}, APIOptions{})
	a := s.upload("/documents?documentId=invoice&storeId=in-memory", "file=a.txt: hello")
	s.expect(a, 201, `"documentId":"invoice"`, `"storeId":"in-memory"`, `"camunda.document.type":"camunda"`,
		`"contentHash":"`+hello+`"`, `"fileName":"a.txt"`,
		`"contentType":"text/plain"`, `"size":5`, `"expiresAt":null`, `"customProperties":{}`)
	a = s.upload("/documents", `metadata: {"fileName":"b.pdf","contentType":"application/pdf","size":99,`+
		`"expiresAt":"2999-01-01T00:00:00Z","processDefinitionId":"order",`+
		`"processInstanceKey":"2251799813685249","customProperties":{"pages":12345678901234567890}}`, "file=a.txt: hello")
	s.expect(a, 201, `"fileName":"b.pdf"`, `"contentType":"application/pdf"`, `"size":5`,
		`"expiresAt":"2999-01-01T00:00:00.000Z"`, `"processDefinitionId":"order"`,
		`"processInstanceKey":"2251799813685249"`, `{"pages":12345678901234567890}`)
	s.expect(s.send("GET", "/documents/"+a.text("documentId")+"?contentHash="+hello, ""), 200, `"hello"`)

	s.expect(s.upload("/documents?documentId=invoice", "file=a.txt: other"), 409, "ALREADY_EXISTS")
	s.expect(s.upload("/documents?storeId=other", "file=a.txt: hello"), 400, "'other'")
	s.expect(s.upload("/documents?documentId=..", "file=a.txt: hello"), 400, "documentId")
	s.expect(s.upload("/documents?documentId="+strings.Repeat("a", 257), "file=a.txt: hello"), 400, "documentId")
	s.expect(s.upload("/documents", "metadata: {}"), 400, "there is none")
	s.expect(s.upload("/documents", "file=a: 1", "file=b: 2"), 400, "at most 1")
	s.expect(s.upload("/documents", "file=a: 1", "metadata: {}", "metadata: {}"), 400, "one object")
	s.expect(s.upload("/documents", "file=a: 1", "metadata: nonsense"), 400, "'metadata'")
	s.expect(s.upload("/documents", "file=a: 1", `metadata: {"size":"big"}`), 400, "size")
	s.expect(s.upload("/documents", "file=a: 1", `metadata: {"contentType":"a/b/c"}`), 400, "contentType")
	s.expect(s.upload("/documents", "file=a: 1", `metadata: {"expiresAt":"2001-01-01T00:00:00Z"}`), 400, "future")
	s.expect(s.upload("/documents", "file=a: 1", "metadata: "+strings.Repeat(" ", maxDocumentsMetadata+1)), 400, "bytes")
	s.expect(s.upload("/documents", `file=a {"customProperties":{"a":"`+strings.Repeat("a", maxDocumentsMetadata)+
		`"}}: 1`), 400, "bytes")
	s.expect(s.upload("/documents", "file="+strings.Repeat("a", maxDocumentsMetadata+1)+": 1"), 400, "bytes")
	s.expect(s.upload("/documents", "files=a: 1"), 400, "expected file and metadata")
	s.expect(s.sendAs("POST", "/documents", "multipart/form-data; boundary=b",
		strings.NewReader("--b\r\nContent-Disposition: form-data; name=\"file\"\r\n\r\nhalf")), 400)

	s.runScript(`
		POST /documents {} -> 415
		POST /documents/batch {} -> 415
		GET /documents/invoice?contentHash=` + hello + ` -> 200 hello
		GET /documents/invoice -> 400 contentHash
		GET /documents/invoice?contentHash=1 -> 400 contentHash
		GET /documents/invoice?storeId=other -> 400 'other'
		GET /documents/other -> 404
		POST /documents/invoice/links -> 400 contentHash
		POST /documents/invoice/links?contentHash=` + hello + ` {"timeToLive":0} -> 400 timeToLive
		POST /documents/invoice/links?contentHash=` + hello + ` -> 403 does not support links
		POST /documents/other/links -> 404
		DELETE /documents/invoice?storeId=other -> 400 'other'
		DELETE /documents/invoice -> 204
		DELETE /documents/invoice -> 404
		GET /documents/invoice?contentHash=` + hello + ` -> 404`)
}

// TestMultiDocumentUpload checks that an invalid file fails alone and an invalid request fails completely.
func TestMultiDocumentUpload(t *testing.T) {
	s := open(t, cluster.Options{}, APIOptions{})
	a := s.upload("/documents/batch", "files=a.txt: hello", `files=b.txt {"fileName":"c.txt"}: 2`)
	s.expect(a, 201, `"failedDocuments":[]`, `"fileName":"a.txt"`, `"fileName":"c.txt"`)
	for i, content := range []string{"hello", "2"} {
		d := a.at("createdDocuments", i)
		s.expect(s.send("GET", "/documents/"+testResponse{body: d}.text("documentId")+"?contentHash="+
			testResponse{body: d}.text("contentHash"), ""), 200, content)
	}
	past := `{"expiresAt":"2001-01-01T00:00:00Z"}`
	a = s.upload("/documents/batch", "files=a.txt: 1", "files=b.txt: 2", "metadataList: ["+past+`,{"fileName":"z.txt"}]`)
	s.expect(a, 207, `"createdDocuments":[{`, `"fileName":"z.txt"`, `"failedDocuments":[{`, `"fileName":"a.txt"`,
		`"status":400`, "future")
	s.expect(s.upload("/documents/batch", "metadataList: "+past, "files=a.txt: 1", "metadataList: {}", "files=b.txt: 2"),
		207, `"fileName":"b.txt"`)
	s.expect(s.upload("/documents/batch", "files=a.txt: 1", "files=b.txt: 2", "metadataList: [{}]"), 400,
		"found 1 for 2 files")
	s.expect(s.upload("/documents/batch", "files=: 1", "metadataList: \n[{}]"), 201, `"size":1`)
	s.expect(s.upload("/documents/batch", "files=a.txt {: 1"), 400, "X-Document-Metadata")
	s.expect(s.upload("/documents/batch", "files=a.txt: 1", "metadataList: [{}"), 400, "metadataList")
	s.expect(s.upload("/documents/batch", "metadataList: []"), 400, "there is none")
	s.expect(s.upload("/documents/batch?storeId=other", "files=a.txt: 1"), 400, "'other'")
	many := make([]string, maxDocuments+1)
	for i := range many {
		many[i] = "files=a: 1"
	}
	s.expect(s.upload("/documents/batch", many...), 400, "at most 1000")
}

func TestDocumentIDIsNotTreatedAsPath(t *testing.T) {
	s := open(t, cluster.Options{Dir: t.TempDir()}, APIOptions{})
	for _, id := range []string{"../../read.db", "/etc/passwd", "a/b", `C:\a`, "a?b#c%2F",
		"batch", strings.Repeat("ü", 256)} {
		s.expect(s.upload("/documents?documentId="+url.QueryEscape(id), "file="+"x: hello"), 201)
		s.expect(s.send("GET", "/documents/"+url.PathEscape(id)+"?contentHash="+hello, ""), 200, "hello")
		s.expect(s.send("DELETE", "/documents/"+url.PathEscape(id), ""), 204)
	}
}

func TestDocumentsExpire(t *testing.T) {
	s := open(t, cluster.Options{}, APIOptions{})
	expires := time.Now().Add(time.Hour).UTC()
	s.expect(s.upload("/documents?documentId=a", "file=a: hello", `metadata: {"expiresAt":"`+expires.Format(time.RFC3339)+
		`"}`), 201)
	s.expect(s.send("GET", "/documents/a?contentHash="+hello, ""), 200)
	if _, err := s.cluster.Execute(t.Context(), identity.Principal{},
		&engine.PinClock{At: expires.UnixMilli()}); err != nil {
		t.Fatal(err)
	}
	s.expect(s.send("GET", "/documents/a?contentHash="+hello, ""), 404)
	s.expect(s.send("DELETE", "/documents/a", ""), 404)
}

func TestDocumentsOnFullDisk(t *testing.T) {
	var free atomic.Uint64
	free.Store(1 << 30)
	s := open(t, cluster.Options{
		Dir:   t.TempDir(),
		Space: func() (disk.Space, error) { return disk.Space{Free: free.Load(), Total: 1 << 30}, nil },
	}, APIOptions{})
	s.expect(s.upload("/documents?documentId=a", "file=a: hello"), 201)
	free.Store(50 << 20)
	for s.cluster.DiskWarning() == "" {
		runtime.Gosched()
	}
	s.expect(s.upload("/documents", "file=a: hello"), 503, "RESOURCE_EXHAUSTED", "50 MiB left")
	s.expect(s.upload("/documents/batch", "files=a: hello"), 207, `"status":503`)
	s.expect(s.send("GET", "/documents/a?contentHash="+hello, ""), 200)
	s.expect(s.send("DELETE", "/documents/a", ""), 204)
}

func TestLargeDocumentIsStreamed(t *testing.T) {
	s := open(t, cluster.Options{Dir: t.TempDir()}, APIOptions{})
	s.checkLargeDocument(t, cluster.LocalDocumentStore)
}

func (s *testServer) checkLargeDocument(t *testing.T, store string) {
	const size = 64 << 20
	send := func(bytes int64) testResponse {
		r, w := io.Pipe()
		form := multipart.NewWriter(w)
		go func() {
			part, err := form.CreateFormFile("file", "large")
			if err == nil {
				_, err = io.CopyN(part, rand.NewChaCha8([32]byte{}), bytes)
			}
			if err == nil {
				err = form.Close()
			}
			w.CloseWithError(err)
		}()
		return s.sendAs("POST", "/documents?storeId="+store, form.FormDataContentType(), r)
	}
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	a := send(size)
	runtime.ReadMemStats(&after)
	s.expect(a, 201, fmt.Sprintf(`"size":%d`, size))
	copiesChunks := s.cluster.HasDatabase() && store == cluster.LocalDocumentStore // in the driver, one at a time
	if !copiesChunks && after.TotalAlloc-before.TotalAlloc > size/2 {
		t.Errorf("%d MiB were allocated for one in %s", (after.TotalAlloc-before.TotalAlloc)>>20, store)
	}
	response, err := s.client.Get(s.url + "/documents/" + a.text("documentId") + "?contentHash=" + a.text("contentHash") +
		"&storeId=" + store)
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()
	if n, err := io.Copy(io.Discard, response.Body); n != size || err != nil ||
		response.Header.Get("Content-Disposition") != "attachment; filename=large" {
		t.Errorf("%d bytes came back, %v, %v", n, err, response.Header)
	}
}

func TestUploadSizeLimit(t *testing.T) {
	s := open(t, cluster.Options{}, APIOptions{})
	server := New(Options{Handlers: NewAPI(s.cluster, APIOptions{}).Handlers(), MaxDocuments: 1000})
	body := "--b\r\nContent-Disposition: form-data; name=\"file\"\r\n\r\n" + strings.Repeat("a", 1000) + "\r\n--b--\r\n"
	for _, length := range []int64{int64(len(body)), -1} {
		r, err := http.NewRequest("POST", Base+"/documents", strings.NewReader(body))
		if err != nil {
			t.Fatal(err)
		}
		r.ContentLength = length
		r.Header.Set("Content-Type", "multipart/form-data; boundary=b")
		w := httptest.NewRecorder()
		if server.ServeHTTP(w, r); w.Code != http.StatusRequestEntityTooLarge {
			t.Errorf("a form of %d bytes: %d %s", length, w.Code, w.Body.String())
		}
	}
}

// FuzzUpload checks that no form causes a 5xx response.
func FuzzUpload(f *testing.F) {
	f.Add("/documents", "--b\r\nContent-Disposition: form-data; name=\"file\"; filename=\"a\"\r\n\r\nhello\r\n--b--\r\n")
	f.Add("/documents?documentId=a", "--b\r\nContent-Disposition: form-data; "+
		"name=\"metadata\"\r\n\r\n{\"fileName\":\"\\u0000\\n\",\"contentType\":\"a/b;c=\\u00fc\"}\r\n"+
		"--b\r\nContent-Disposition: form-data; name=\"file\"\r\n\r\n\r\n--b--\r\n")
	f.Add("/documents/batch", "--b\r\nContent-Disposition: form-data; name=\"files\"; "+
		"filename=\"../a\"\r\nX-Document-Metadata: {}\r\n\r\n--b--\r\n")
	f.Add("/documents/batch", "--b\r\nContent-Disposition: form-data; name=\"metadataList\"\r\n\r\n[null,{}]\r\n--b--\r\n")
	s := open(f, cluster.Options{}, APIOptions{})
	f.Fuzz(func(t *testing.T, path, body string) {
		if address, err := url.Parse(s.url + path); err != nil || !strings.HasPrefix(address.Path, Base+"/documents") {
			t.Skip()
		}
		s := s.forTest(t)
		a := s.sendAs("POST", path, "multipart/form-data; boundary=b", strings.NewReader(body))
		if a.status >= 500 {
			t.Errorf("%v", a)
		}
		if a.status == http.StatusCreated && a.text("documentId") != "" {
			s.expect(s.send("GET", "/documents/"+url.PathEscape(a.text("documentId"))+"?contentHash="+a.text("contentHash"), ""),
				200)
			s.expect(s.send("DELETE", "/documents/"+url.PathEscape(a.text("documentId")), ""), 204)
		}
	})
}

func TestDocumentsAreNotServedAsCode(t *testing.T) {
	s := open(t, cluster.Options{}, APIOptions{})
	s.expect(s.upload("/documents?documentId=code", "file=a.js: hello"), 201)
	for destination, want := range map[string]int{
		"script": 403, "serviceworker": 403, "style": 403, "json": 403, "future": 403, "image": 200, "iframe": 200,
	} {
		r, err := http.NewRequest("GET", s.url+"/documents/code?contentHash="+hello, nil)
		if err != nil {
			t.Fatal(err)
		}
		r.Header.Set("Sec-Fetch-Dest", destination)
		response, err := s.transport.RoundTrip(r)
		if err != nil {
			t.Fatal(err)
		}
		if _ = response.Body.Close(); response.StatusCode != want {
			t.Errorf("as %s: got %d, want %d", destination, response.StatusCode, want)
		}
	}
}
