// Package s3test runs an in-process S3 server with fault injection. The server does not check signatures; the
// integration tests of package objectstore use real servers for that.
package s3test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/johannesboyne/gofakes3"
	"github.com/johannesboyne/gofakes3/backend/s3mem"
)

// Bucket is the name of the server's only bucket.
const Bucket = "documents"

// Server is a running S3 server.
type Server struct {
	URL string
	// Before, if set, is called for each request. It returns true if it has written the response.
	Before func(w http.ResponseWriter, r *http.Request) bool

	handler http.Handler
}

// New starts a server that stops when the test ends.
func New(t testing.TB) *Server {
	t.Helper()
	backend := s3mem.New()
	if err := backend.CreateBucket(Bucket); err != nil {
		t.Fatal(err)
	}
	s := &Server{handler: gofakes3.New(backend).Server()}
	server := httptest.NewServer(s)
	t.Cleanup(server.Close)
	s.URL = server.URL
	return s
}

func (s *Server) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if s.Before == nil || !s.Before(w, r) {
		s.handler.ServeHTTP(w, r)
	}
}

// WriteError writes an S3 error response.
func WriteError(w http.ResponseWriter, status int, code, message string) {
	w.Header().Set("Content-Type", "application/xml")
	w.WriteHeader(status)
	fmt.Fprintf(w, "<Error><Code>%s</Code><Message>%s</Message></Error>", code, message)
}
