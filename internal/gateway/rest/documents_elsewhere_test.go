package rest

import (
	"io"
	"net/http"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/cluster"
	"github.com/tutti-io/tutti/internal/storage/document/bucket"
	"github.com/tutti-io/tutti/internal/storage/document/bucket/storage"
)

// bucketOf says how to reach the bucket of a storage like Amazon's.
func bucketOf(s *storage.Server) bucket.Options {
	return bucket.Options{Kind: bucket.S3, Endpoint: s.URL, Bucket: storage.Bucket, Region: storage.Region, AccessKey: storage.Account, SecretKey: storage.Secret}
}

// TestDocumentsElsewhere lie in a bucket, and are as those of the cluster itself, with links besides.
func TestDocumentsElsewhere(t *testing.T) {
	far := storage.New(t, bucket.S3)
	o := bucketOf(far)
	missing := o
	missing.Bucket = "missing"
	s := open(t, cluster.Options{DocumentStores: map[string]bucket.Options{"files": o, "missing": missing}, DocumentStore: "files"}, APIOptions{})
	s.expect(s.upload("/documents?documentId=invoice", "file=a.txt: hello"), 201, `"storeId":"files"`, `"contentHash":"`+hello+`"`)
	s.expect(s.upload("/documents?documentId=invoice", "file=a.txt: hello"), 409)
	s.walk(`
		GET /documents/invoice?contentHash=` + hello + ` -> 200 hello
		GET /documents/invoice?contentHash=1 -> 400 contentHash
		GET /documents/invoice?contentHash=` + hello + `&storeId=in-memory -> 404
		GET /documents/invoice?storeId=other -> 400 files, local, missing
		POST /documents/other/links?contentHash=` + hello + ` -> 404
		POST /documents/invoice/links?contentHash=` + hello + ` {"timeToLive":9223372036854775807} -> 400 timeToLive
		POST /documents/invoice/links?contentHash=` + hello + ` {"timeToLive":999999999999} -> 400 604800000 milliseconds`)
	link := s.send("POST", "/documents/invoice/links?contentHash="+hello, `{"timeToLive":60000}`)
	s.expect(link, 201, far.URL)
	answer, err := http.Get(link.text("url"))
	if err != nil {
		t.Fatal(err)
	}
	defer answer.Body.Close()
	if content, err := io.ReadAll(answer.Body); string(content) != "hello" || err != nil {
		t.Errorf("the link gives %q, %v", content, err)
	}

	// What the storage takes of several files is kept, what it does not take is told.
	far.Before = func(w http.ResponseWriter, r *http.Request) bool {
		refuse := r.Method == http.MethodPut && strings.Contains(r.Header.Get("Content-Disposition"), "b.txt")
		if refuse {
			storage.Refuse(w, http.StatusForbidden, "AccessDenied", "this one not")
		}
		return refuse
	}
	s.expect(s.upload("/documents/batch", "files=a.txt: 1", "files=b.txt: 2"), 207, `"createdDocuments":[{`, `"fileName":"b.txt"`, `"status":500`, "this one not")
	s.expect(s.upload("/documents?storeId=missing", "file=a.txt: 1"), 500, "'missing'", "NoSuchBucket")
	s.expect(s.send("DELETE", "/documents/invoice", ""), 204)
	s.expect(s.send("DELETE", "/documents/invoice", ""), 404)
}

// TestADocumentThatBreaksOffElsewhere reaches nobody as a whole one.
func TestADocumentThatBreaksOffElsewhere(t *testing.T) {
	far := storage.New(t, bucket.S3)
	s := open(t, cluster.Options{DocumentStore: "files", DocumentStores: map[string]bucket.Options{"files": bucketOf(far)}}, APIOptions{})
	large := strings.Repeat("a", 1<<20)
	a := s.upload("/documents", "file=a.txt: "+large)
	s.expect(a, 201)
	far.Before = func(w http.ResponseWriter, r *http.Request) bool {
		far.Before = nil
		far.ServeHTTP(&breaking{ResponseWriter: w}, r)
		return true
	}
	answer, err := s.client.Get(s.url + "/documents/" + a.text("documentId") + "?contentHash=" + a.text("contentHash"))
	if err != nil { // before the answer had begun
		return
	}
	defer answer.Body.Close()
	if content, err := io.ReadAll(answer.Body); err == nil {
		t.Errorf("%d bytes of %d came as a whole", len(content), len(large))
	}
}

// breaking hangs up after the first write.
type breaking struct {
	http.ResponseWriter
	written bool
}

func (b *breaking) Write(content []byte) (int, error) {
	if b.written {
		panic(http.ErrAbortHandler)
	}
	b.written = true
	return b.ResponseWriter.Write(content)
}
