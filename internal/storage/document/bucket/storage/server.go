package storage

import (
	"crypto/rand"
	"crypto/rsa"
	"crypto/x509"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"testing"
)

// The one who may use the bucket. With Google it is a key that the server makes.
const (
	Account = "account"
	Secret  = "c2VjcmV0" // a key in base64, as Azure has them
	Region  = "eu-test-1"
	Bucket  = "documents"
)

// Server is a running storage.
type Server struct {
	URL     string
	KeyFile string // of the account, with Google
	// Before sees each request first, and answers it if it returns true.
	Before func(w http.ResponseWriter, r *http.Request) bool

	cloud   cloud
	key     *rsa.PrivateKey
	dir     string
	mu      sync.Mutex
	written int
	objects map[string]object
}

type object struct {
	file   string
	header http.Header
}

// cloud is what is different between the storages.
type cloud struct {
	known             string // how the headers begin that an object keeps
	most              int    // bytes of these
	disposition       string
	generation        string // the header that tells one object from another of the same name
	none, some        string // the headers of the conditions that there is no object, or one of a generation
	taken             int    // the status where there is one
	noObject, noStore string
	signed            func(s *Server, r *http.Request) error
}

var clouds = map[string]cloud{
	"aws":   {"X-Amz-Meta-", 2 << 10, "Content-Disposition", "Etag", "If-None-Match", "If-Match", 412, "NoSuchKey", "NoSuchBucket", (*Server).signedS3},
	"gcp":   {"X-Goog-Meta-", 8 << 10, "Content-Disposition", "X-Goog-Generation", "X-Goog-If-Generation-Match", "X-Goog-If-Generation-Match", 412, "NoSuchKey", "NoSuchBucket", (*Server).signedGCS},
	"azure": {"X-Ms-Meta-", 8 << 10, "X-Ms-Blob-Content-Disposition", "Etag", "If-None-Match", "If-Match", 409, "BlobNotFound", "ContainerNotFound", (*Server).signedAzure},
}

// New starts a storage of a kind that package bucket knows. It ends with the test.
func New(t testing.TB, kind string) *Server {
	t.Helper()
	s := &Server{cloud: clouds[kind], dir: t.TempDir(), objects: map[string]object{}}
	if kind == "gcp" {
		key, err := googleKey()
		if err != nil {
			t.Fatal(err)
		}
		s.key, s.KeyFile = key, keyFile(t, key)
	}
	server := httptest.NewServer(s)
	t.Cleanup(server.Close)
	s.URL = server.URL
	return s
}

// googleKey is that of all storages of Google, as making one takes long.
var googleKey = sync.OnceValues(func() (*rsa.PrivateKey, error) { return rsa.GenerateKey(rand.Reader, 2048) })

// StrangersKey writes the key file of somebody whom no storage of Google knows.
func StrangersKey(t testing.TB) string {
	t.Helper()
	key, err := rsa.GenerateKey(rand.Reader, 2048)
	if err != nil {
		t.Fatal(err)
	}
	return keyFile(t, key)
}

func keyFile(t testing.TB, key *rsa.PrivateKey) string {
	t.Helper()
	der, err := x509.MarshalPKCS8PrivateKey(key)
	if err != nil {
		t.Fatal(err)
	}
	text, err := json.Marshal(map[string]string{"type": "service_account", "client_email": Account,
		"private_key": string(pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: der}))})
	if err != nil {
		t.Fatal(err)
	}
	path := filepath.Join(t.TempDir(), "account.json")
	if err := os.WriteFile(path, text, 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

// Objects tells how many there are.
func (s *Server) Objects() int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return len(s.objects)
}

// Put makes an object that package bucket has not written.
func (s *Server) Put(t testing.TB, name, content string, header http.Header) {
	t.Helper()
	file := filepath.Join(s.dir, "put-"+strconv.Itoa(len(s.objects)))
	if err := os.WriteFile(file, []byte(content), 0o600); err != nil {
		t.Fatal(err)
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	header.Set(s.cloud.generation, "1")
	s.objects[name] = object{file, header}
}

func (s *Server) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if s.Before != nil && s.Before(w, r) {
		return
	}
	if err := s.cloud.signed(s, r); err != nil {
		Refuse(w, http.StatusForbidden, "SignatureDoesNotMatch", err.Error())
		return
	}
	store, name, _ := strings.Cut(strings.TrimPrefix(r.URL.Path, "/"), "/")
	if store != Bucket {
		Refuse(w, http.StatusNotFound, s.cloud.noStore, "there is no "+store)
		return
	}
	if r.Method == http.MethodPut {
		s.write(w, r, name)
		return
	}
	s.mu.Lock()
	o, there := s.objects[name]
	fits := r.Header.Get(s.cloud.some) == "" || r.Header.Get(s.cloud.some) == o.header.Get(s.cloud.generation)
	if there && fits && r.Method == http.MethodDelete {
		delete(s.objects, name)
	}
	s.mu.Unlock()
	switch {
	case !there:
		Refuse(w, http.StatusNotFound, s.cloud.noObject, "there is no "+name)
	case !fits:
		Refuse(w, http.StatusPreconditionFailed, "PreconditionFailed", "it is another by now")
	case r.Method == http.MethodDelete:
		w.WriteHeader(http.StatusNoContent)
	default:
		for header, values := range o.header {
			w.Header()[header] = values
		}
		http.ServeFile(w, r, o.file)
	}
}

// write takes an object whole or not at all.
func (s *Server) write(w http.ResponseWriter, r *http.Request, name string) {
	header, known := http.Header{}, 0
	for key, values := range r.Header {
		if strings.HasPrefix(key, s.cloud.known) {
			header[key] = values
			known += len(key) - len(s.cloud.known) + len(values[0])
		}
	}
	if known > s.cloud.most {
		Refuse(w, http.StatusBadRequest, "MetadataTooLarge", fmt.Sprintf("%d bytes", known))
		return
	}
	s.mu.Lock()
	s.written++
	generation := strconv.Itoa(s.written)
	s.mu.Unlock()
	file, err := os.Create(filepath.Join(s.dir, generation))
	if err == nil {
		_, err = io.Copy(file, r.Body)
		_ = file.Close()
	}
	if err != nil {
		Refuse(w, http.StatusBadRequest, "IncompleteBody", err.Error())
		return
	}
	header.Set("Content-Type", r.Header.Get("Content-Type"))
	header.Set("Content-Disposition", r.Header.Get(s.cloud.disposition))
	header.Set(s.cloud.generation, generation)
	s.mu.Lock()
	defer s.mu.Unlock()
	o, there := s.objects[name]
	none, some := r.Header.Get(s.cloud.none), r.Header.Get(s.cloud.some)
	if there && (none == "*" || some == "0") || !there && some != "" && some != "0" || there && some != "" && some != o.header.Get(s.cloud.generation) {
		Refuse(w, s.cloud.taken, "PreconditionFailed", "there is another")
		return
	}
	s.objects[name] = object{file.Name(), header}
}

// Refuse answers as all three do.
func Refuse(w http.ResponseWriter, status int, code, message string) {
	w.Header().Set("Content-Type", "application/xml")
	w.Header().Set("X-Ms-Error-Code", code)
	w.WriteHeader(status)
	fmt.Fprintf(w, "<?xml version=\"1.0\"?><Error><Code>%s</Code><Message>%s</Message></Error>", code, message)
}
