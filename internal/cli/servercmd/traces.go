package servercmd

import (
	"context"
	"log/slog"
	"os"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/tutti-io/tutti"
	"github.com/tutti-io/tutti/internal/telemetry"
)

// startTraces sends traces where the environment says. A variable that asks for something else is told and ignored: it is meant for many programs.
func (s *server) startTraces(registry *prometheus.Registry) *tutti.Traces {
	o, err := telemetry.FromEnvironment(os.Environ())
	if err != nil {
		slog.Warn("There are no traces, as the environment asks for what is not there.", "error", err)
	}
	if o == nil || err != nil {
		return nil
	}
	s.traces = tutti.NewTraces(*o)
	registry.MustRegister(prometheus.NewCounterFunc(prometheus.CounterOpts{Name: "tutti_spans_dropped_total",
		Help: "Spans that were not sent, as nobody took them in time."}, func() float64 { return float64(s.traces.Dropped()) }))
	return s.traces
}

// stopTraces sends what is left, while ctx lasts.
func (s *server) stopTraces(ctx context.Context) {
	if s.traces != nil {
		s.traces.Close(ctx)
	}
}
