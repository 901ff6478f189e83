package servercmd

import (
	"errors"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"

	"github.com/tutti-io/tutti/internal/config"
)

func TestStartupGate(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var joinErr atomic.Pointer[error]
		gate, host := newStartupGate(config.Default(), &joinErr), "localhost"
		expect := func(status int, text string) {
			w := httptest.NewRecorder()
			gate.ServeHTTP(w, httptest.NewRequest(http.MethodPost, "http://"+host+"/v2/process-instances", nil))
			if w.Code != status || !strings.Contains(w.Body.String(), text) {
				t.Errorf("got %d %s, want %d with %q", w.Code, w.Body, status, text)
			}
		}
		expect(http.StatusServiceUnavailable, "Nothing was executed, because the server is starting.")

		go expect(http.StatusNoContent, "") // waits until the gate opens
		synctest.Wait()
		joinErr.Store(new(errors.New("the database is unreachable")))
		expect(http.StatusServiceUnavailable, "the database is unreachable")
		host = "attacker.com"
		expect(http.StatusForbidden, host)
		gate.open(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusNoContent) }))
		expect(http.StatusNoContent, "")
		synctest.Wait()
	})
}
