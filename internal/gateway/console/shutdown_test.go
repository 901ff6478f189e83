package console

import (
	"errors"
	"net/http"
	"net/http/httptest"
	"testing"
)

func TestNoSimulationOpensDuringShutdown(t *testing.T) {
	c, err := New(Options{
		Caller:         func(*http.Request) string { return "" },
		OpenSimulation: func() (SimulationCluster, error) { return nil, errors.New("a simulation was opened") },
	})
	if err != nil {
		t.Fatal(err)
	}
	c.Close()
	w := httptest.NewRecorder()
	c.ServeHTTP(w, httptest.NewRequest(http.MethodPost, "/console/simulations", nil))
	if w.Code != http.StatusServiceUnavailable {
		t.Errorf("got %d %s, want 503", w.Code, w.Body)
	}
}
