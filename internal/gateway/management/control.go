package management

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"time"
)

// Control changes the clock, the exporting status and the data of a running cluster.
type Control interface {
	Now(context.Context) (time.Time, error)
	AdvanceClock(ctx context.Context, millis int64) error
	PinClock(context.Context, time.Time) error
	ResetClock(context.Context) error
	// Purge deletes all data and returns when the cluster serves requests again.
	Purge(dryRun bool) (changeID int64, err error)
	SetExportingStatus(status string) error
	// StatusOf returns the HTTP status for an error of the other methods.
	StatusOf(error) int
}

var (
	errBadRequest = errors.New("invalid request")
	// errClockUnreadable hides the cause, whose status and text would tell the caller to repeat the change.
	errClockUnreadable = errors.New("the clock was changed, but the new time is unknown: read it with GET /actuator/clock")
)

// controlEndpoint returns the body of a successful response.
type controlEndpoint func(*http.Request, Control) (any, error)

// registerControlRoutes registers the endpoints that Camunda Process Test and backup scripts use.
func registerControlRoutes(mux *http.ServeMux, from Sources) {
	handle := func(pattern string, status int, endpoint controlEndpoint) {
		mux.Handle(pattern, http.NewCrossOriginProtection().Handler(controlHandler(from.Control, status, endpoint)))
	}
	handleInTests := func(pattern string, status int, endpoint controlEndpoint) {
		if from.TestEndpoints {
			handle(pattern, status, endpoint)
			return
		}
		mux.HandleFunc(pattern, func(w http.ResponseWriter, _ *http.Request) {
			writeJSON(w, http.StatusForbidden, map[string]string{"message": "clock changes and purge are disabled: " +
				"start a test server with --data memory or --test-endpoints (zeebe.clock.controlled=true)"})
		})
	}
	handle("GET /actuator/clock", http.StatusOK, readClock)
	handleInTests("POST /actuator/clock/add", http.StatusOK, changeClock("offsetMilli", Control.AdvanceClock))
	handleInTests("POST /actuator/clock/pin", http.StatusOK, changeClock("epochMilli",
		func(c Control, ctx context.Context, millis int64) error {
			return c.PinClock(ctx, time.UnixMilli(millis))
		}))
	handleInTests("DELETE /actuator/clock", http.StatusOK, resetClock)
	handleInTests("POST /actuator/cluster/purge", http.StatusAccepted, purge(from.Cluster))
	handle("POST /actuator/exporting/pause", http.StatusOK, func(r *http.Request, c Control) (any, error) {
		if r.URL.Query().Get("soft") == "true" {
			return exportingResponse, c.SetExportingStatus("SOFT_PAUSED")
		}
		return exportingResponse, c.SetExportingStatus("PAUSED")
	})
	handle("POST /actuator/exporting/resume", http.StatusOK, func(_ *http.Request, c Control) (any, error) {
		return exportingResponse, c.SetExportingStatus("EXPORTING")
	})
}

// exportingResponse is the body that backup scripts for Camunda 8 expect with status 200.
var exportingResponse = map[string]any{"status": http.StatusNoContent, "body": nil, "contentType": nil}

func controlHandler(control func() (Control, error), status int, endpoint controlEndpoint) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		fail := func(status int, err error) { writeJSON(w, status, map[string]string{"message": err.Error()}) }
		c, err := control()
		if err != nil {
			fail(http.StatusServiceUnavailable, err)
			return
		}
		// A caller that disconnects must not leave the partitions with different clocks.
		ctx, cancel := context.WithTimeout(context.WithoutCancel(r.Context()), time.Minute)
		defer cancel()
		switch body, err := endpoint(r.WithContext(ctx), c); {
		case errors.Is(err, errBadRequest):
			fail(http.StatusBadRequest, err)
		case errors.Is(err, errClockUnreadable):
			fail(http.StatusGatewayTimeout, err)
		case err != nil:
			fail(c.StatusOf(err), err)
		default:
			writeJSON(w, status, body)
		}
	}
}

func readClock(r *http.Request, c Control) (any, error) {
	now, err := c.Now(r.Context())
	return map[string]any{"epochMilli": now.UnixMilli(), "instant": now.UTC().Format(time.RFC3339Nano)}, err
}

func readClockAfterChange(r *http.Request, c Control) (any, error) {
	body, err := readClock(r, c)
	if err != nil {
		return nil, errClockUnreadable
	}
	return body, nil
}

func resetClock(r *http.Request, c Control) (any, error) {
	if err := c.ResetClock(r.Context()); err != nil {
		return nil, err
	}
	return readClockAfterChange(r, c)
}

// changeClock returns an endpoint that passes a field of the request body to change.
func changeClock(field string, change func(Control, context.Context, int64) error) controlEndpoint {
	return func(r *http.Request, c Control) (any, error) {
		var body map[string]json.Number
		decodeErr := json.NewDecoder(io.LimitReader(r.Body, 1<<12)).Decode(&body)
		millis, err := body[field].Int64()
		if decodeErr != nil || err != nil {
			return nil, fmt.Errorf("%w: expected a JSON object with %s, a whole number", errBadRequest, field)
		}
		if err := change(c, r.Context(), millis); err != nil {
			return nil, err
		}
		return readClockAfterChange(r, c)
	}
}

func purge(nodes Cluster) controlEndpoint {
	return func(r *http.Request, c Control) (any, error) {
		dryRun, err := parseDryRun(r.URL.RawQuery)
		if err != nil {
			return nil, err
		}
		brokers, _, err := nodes.Brokers(r.Context())
		if err != nil {
			return nil, err
		}
		id, err := c.Purge(dryRun)
		return map[string]any{
			"changeId":         id,
			"currentTopology":  brokers,
			"plannedChanges":   []any{map[string]any{"operation": "DELETE_HISTORY", "brokerId": 0}},
			"expectedTopology": brokers,
		}, err
	}
}

// parseDryRun rejects unknown queries, so that a misspelled dry run deletes nothing.
func parseDryRun(query string) (bool, error) {
	switch strings.ToLower(query) {
	case "dryrun=true", "dry-run=true":
		return true, nil
	case "", "dryrun=false", "dry-run=false":
		return false, nil
	}
	return false, fmt.Errorf("%w: expected dryRun=true, dryRun=false or no query, found %q", errBadRequest, query)
}
