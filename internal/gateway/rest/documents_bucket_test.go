package rest

import (
	"io"
	"net/http"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/cluster"
	"github.com/tutti-io/tutti/internal/s3test"
	docstore "github.com/tutti-io/tutti/internal/storage/document"
	"github.com/tutti-io/tutti/objectstore"
)

// bucketOptions returns the options for a fake S3 server.
func bucketOptions(s *s3test.Server) objectstore.Config {
	return objectstore.Config{
		Kind:      objectstore.S3,
		Endpoint:  s.URL,
		Bucket:    s3test.Bucket,
		AccessKey: "test",
		SecretKey: "test",
	}
}

func TestDocumentsInBucket(t *testing.T) {
	remote := s3test.New(t)
	o := bucketOptions(remote)
	missing := o
	missing.Bucket = "missing"
	s := open(t, cluster.Options{
		DocumentStores: map[string]docstore.RemoteConfig{"files": o, "missing": missing},
		DocumentStore:  "files",
	}, APIOptions{})
	s.expect(s.upload("/documents?documentId=invoice", "file=a.txt: hello"), 201, `"storeId":"files"`,
		`"contentHash":"`+hello+`"`)
	s.expect(s.upload("/documents?documentId=invoice", "file=a.txt: hello"), 409)
	s.runScript(`
		GET /documents/invoice?contentHash=` + hello + ` -> 200 hello
		GET /documents/invoice?contentHash=1 -> 400 contentHash
		GET /documents/invoice?contentHash=` + hello + `&storeId=in-memory -> 404
		GET /documents/invoice?storeId=other -> 400 files, local, missing
		POST /documents/other/links?contentHash=` + hello + ` -> 404
		POST /documents/invoice/links?contentHash=` + hello + ` {"timeToLive":9223372036854775807} -> 400 timeToLive
		POST /documents/invoice/links?contentHash=` + hello + ` {"timeToLive":999999999999} -> 400 604800000 milliseconds`)
	link := s.send("POST", "/documents/invoice/links?contentHash="+hello, `{"timeToLive":60000}`)
	s.expect(link, 201, remote.URL, "X-Amz-Expires=60")
	s.expect(s.send("POST", "/documents/invoice/links?contentHash="+hello, ""), 201, "X-Amz-Expires=3600")
	resp, err := http.Get(link.text("url"))
	if err != nil {
		t.Fatal(err)
	}
	defer resp.Body.Close()
	if content, err := io.ReadAll(resp.Body); string(content) != "hello" || err != nil {
		t.Errorf("the link gives %q, %v", content, err)
	}

	// A storage failure affects only its own file.
	remote.Before = func(w http.ResponseWriter, r *http.Request) bool {
		refuse := r.Method == http.MethodPut && strings.Contains(r.Header.Get("Content-Disposition"), "b.txt")
		if refuse {
			s3test.WriteError(w, http.StatusForbidden, "AccessDenied", "this one not")
		}
		return refuse
	}
	s.expect(s.upload("/documents/batch", "files=a.txt: 1", "files=b.txt: 2"), 207, `"createdDocuments":[{`,
		`"fileName":"b.txt"`, `"status":500`, "this one not")
	s.expect(s.upload("/documents?storeId=missing", "file=a.txt: 1"), 500, "'missing'", "NoSuchBucket")
	s.expect(s.send("DELETE", "/documents/invoice", ""), 204)
	s.expect(s.send("DELETE", "/documents/invoice", ""), 404)
}

func TestTruncatedDownloadFails(t *testing.T) {
	remote := s3test.New(t)
	s := open(t, cluster.Options{
		DocumentStore:  "files",
		DocumentStores: map[string]docstore.RemoteConfig{"files": bucketOptions(remote)},
	}, APIOptions{})
	large := strings.Repeat("a", 1<<20)
	a := s.upload("/documents", "file=a.txt: "+large)
	s.expect(a, 201)
	remote.Before = func(w http.ResponseWriter, r *http.Request) bool {
		remote.Before = nil
		remote.ServeHTTP(&abortingWriter{ResponseWriter: w}, r)
		return true
	}
	resp, err := s.client.Get(s.url + "/documents/" + a.text("documentId") + "?contentHash=" + a.text("contentHash"))
	if err != nil { // aborted before the headers
		return
	}
	defer resp.Body.Close()
	if content, err := io.ReadAll(resp.Body); err == nil {
		t.Errorf("%d bytes of %d were read without an error", len(content), len(large))
	}
}

// abortingWriter aborts the response after the first write.
type abortingWriter struct {
	http.ResponseWriter
	written bool
}

func (b *abortingWriter) Write(content []byte) (int, error) {
	if b.written {
		panic(http.ErrAbortHandler)
	}
	b.written = true
	return b.ResponseWriter.Write(content)
}

// A link names only the object. If its id could be chosen, the link would also read a later document of another tenant.
func TestTenantsGetLinksOnlyToGeneratedIDs(t *testing.T) {
	s := open(t, cluster.Options{
		Checks:         identity.Checks{Authorizations: true, Tenants: true},
		DocumentStore:  "files",
		DocumentStores: map[string]docstore.RemoteConfig{"files": bucketOptions(s3test.New(t))},
	}, APIOptions{Protected: true, Tenants: true})
	s.as("").runScript(`POST /setup/user {"username":"ada","password":"secret"} -> 201`)
	eve, links := s.addEve().as("eve"), "/links?contentHash="+hello
	for _, id := range []string{"invoice-1001", "6ba7b810-9dad-41d1-80b4-00c04fd430c8"} {
		s.expect(eve.upload("/documents?documentId="+id, "file=a.txt: hello"), 201)
		s.expect(eve.send("POST", "/documents/"+id+links, ""), 403, "without documentId")
	}
	single, batch := eve.upload("/documents", "file=a.txt: hello"), eve.upload("/documents/batch", "files=a.txt: hello")
	for _, id := range []string{single.text("documentId"), batch.text("createdDocuments", 0, "documentId")} {
		s.expect(eve.send("POST", "/documents/"+id+links, ""), 201)
	}
}
