package management

import (
	"encoding/json"
	"net/http"
)

// Status is the health of the server or a component, as Spring Boot Actuator names it.
type Status string

// Health statuses. OutOfService means healthy but not serving, as during startup and shutdown.
const (
	Up           Status = "UP"
	Down         Status = "DOWN"
	OutOfService Status = "OUT_OF_SERVICE"
)

// A Report is the health of a server at one moment.
type Report struct {
	Started    bool                 // startup has finished; never reverts
	Ready      bool                 // the server accepts requests
	Live       bool                 // false if the server needs a restart
	Components map[string]Component // by name: "partition-1", "readModel"
}

// Component is the health of one server component.
type Component struct {
	Status  Status         `json:"status"`
	Details map[string]any `json:"details,omitempty"`
}

// Health supplies health reports. It is called for every probe and must not block.
type Health interface {
	Health() Report
}

// HealthFunc adapts a function to the Health interface.
type HealthFunc func() Report

// Health calls the function.
func (f HealthFunc) Health() Report { return f() }

// status returns the worst status in the report.
func (r Report) status() Status {
	status := Up
	if !r.Ready {
		status = OutOfService
	}
	for _, c := range r.Components {
		if c.Status == Down {
			status = Down
		}
	}
	if !r.Live {
		status = Down
	}
	return status
}

type healthResponse struct {
	Status     Status               `json:"status"`
	Components map[string]Component `json:"components,omitempty"`
	Groups     []string             `json:"groups,omitempty"`
}

func registerHealthRoutes(mux *http.ServeMux, health Health) {
	mux.HandleFunc("GET /actuator/health", func(w http.ResponseWriter, _ *http.Request) {
		report := health.Health()
		response := healthResponse{
			Status:     report.status(),
			Components: report.Components,
			Groups:     []string{"liveness", "readiness", "startup", "status"},
		}
		writeJSON(w, httpStatus(response.Status), response)
	})
	groups := map[string]func(Report) bool{
		"liveness":  func(r Report) bool { return r.Live },
		"readiness": func(r Report) bool { return r.Ready },
		"startup":   func(r Report) bool { return r.Started },
		"status":    func(r Report) bool { return r.Ready }, // probed by the Compose files of the official SDKs
	}
	for name, isUp := range groups {
		mux.HandleFunc("GET /actuator/health/"+name, func(w http.ResponseWriter, _ *http.Request) {
			status := Up
			if !isUp(health.Health()) {
				status = Down
				if name != "liveness" {
					status = OutOfService
				}
			}
			writeJSON(w, httpStatus(status), healthResponse{Status: status})
		})
	}
	// Legacy probe paths, which return only a status.
	for path, group := range map[string]string{
		"GET /health":  "liveness",
		"GET /ready":   "readiness",
		"GET /startup": "startup",
	} {
		mux.HandleFunc(path, func(w http.ResponseWriter, _ *http.Request) {
			if groups[group](health.Health()) {
				w.WriteHeader(http.StatusNoContent)
				return
			}
			w.WriteHeader(http.StatusServiceUnavailable)
		})
	}
}

func httpStatus(status Status) int {
	if status == Up {
		return http.StatusOK
	}
	return http.StatusServiceUnavailable
}

func writeJSON(w http.ResponseWriter, status int, body any) {
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(status)
	_ = json.NewEncoder(w).Encode(body) // fails only if the client has disconnected
}
