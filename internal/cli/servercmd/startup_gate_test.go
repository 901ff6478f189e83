package servercmd

import (
	"errors"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
)

func TestStartupGate(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var joinErr atomic.Pointer[error]
		gate := newStartupGate(&joinErr)
		expect := func(status int, text string) {
			w := httptest.NewRecorder()
			gate.ServeHTTP(w, httptest.NewRequest(http.MethodPost, "/v2/process-instances", nil))
			if w.Code != status || !strings.Contains(w.Body.String(), text) {
				t.Errorf("got %d %s, want %d with %q", w.Code, w.Body, status, text)
			}
		}
		expect(http.StatusServiceUnavailable, "Nothing was executed, because the server is starting.")

		go expect(http.StatusNoContent, "") // waits until the gate opens
		synctest.Wait()
		joinErr.Store(new(errors.New("the database is unreachable")))
		expect(http.StatusServiceUnavailable, "the database is unreachable")
		gate.open(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusNoContent) }))
		expect(http.StatusNoContent, "")
		synctest.Wait()
	})
}
