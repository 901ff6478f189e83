package rest

import (
	"errors"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/cluster"
)

// disconnectedWriter fails every write and reports a partial delivery.
type disconnectedWriter struct {
	*httptest.ResponseRecorder
	delivered int
}

func (g disconnectedWriter) Write([]byte) (int, error) { return 0, g }
func (g disconnectedWriter) Error() string             { return errors.ErrUnsupported.Error() }
func (g disconnectedWriter) Delivered() int            { return g.delivered }

// TestUndeliveredJobsAreReleased pins the clock, so the jobs cannot time out.
func TestUndeliveredJobsAreReleased(t *testing.T) {
	s := open(t, cluster.Options{}, APIOptions{})
	s.pinClock(0)
	s.deploy("shipping.bpmn", "picking.bpmn")
	for range 3 {
		s.start("shipping", `{"what":"lamp"}`)
	}
	api := NewAPI(s.cluster, APIOptions{})
	r := httptest.NewRequest("POST", Base+"/jobs/activation",
		strings.NewReader(`{"type":"take","timeout":60000,"maxJobsToActivate":3}`))
	r.Header.Set("Content-Type", "application/json")
	New(Options{Handlers: api.Handlers(), Middleware: api.Authenticate}).ServeHTTP(
		disconnectedWriter{httptest.NewRecorder(), 1}, r)
	free := 0
	for _, wait := range []string{"10000", "10000", "-1"} { // two released jobs, then none
		jobs := s.must("POST", "/jobs/activation", `{"type":"take","timeout":60000,"maxJobsToActivate":1,"requestTimeout":`+
			wait+`}`).at("jobs").([]any)
		free += len(jobs)
	}
	if free != 2 {
		t.Errorf("%d of 3 jobs were released, want 2", free)
	}
}
