package management

import (
	"context"
	"errors"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"
)

// unreadableClock accepts changes, but fails like a node that has lost its database when it is read.
type unreadableClock struct{ Control }

func (unreadableClock) Now(context.Context) (time.Time, error) {
	return time.Time{}, errors.New("unavailable")
}
func (unreadableClock) AdvanceClock(context.Context, int64) error { return nil }
func (unreadableClock) ResetClock(context.Context) error          { return nil }
func (unreadableClock) StatusOf(error) int                        { return http.StatusServiceUnavailable }

func TestExecutedClockChangeIsNeverReportedAsNotExecuted(t *testing.T) {
	mux := http.NewServeMux()
	registerControlRoutes(mux, Sources{
		TestEndpoints: true,
		Control:       func() (Control, error) { return unreadableClock{}, nil },
	})
	for route, want := range map[string]int{
		"GET /actuator/clock":      http.StatusServiceUnavailable,
		"POST /actuator/clock/add": http.StatusGatewayTimeout,
		"DELETE /actuator/clock":   http.StatusGatewayTimeout,
	} {
		method, path, _ := strings.Cut(route, " ")
		response := httptest.NewRecorder()
		mux.ServeHTTP(response, httptest.NewRequest(method, path, strings.NewReader(`{"offsetMilli": 1000}`)))
		if response.Code != want {
			t.Errorf("%s: status %d, want %d", route, response.Code, want)
		}
	}
}
