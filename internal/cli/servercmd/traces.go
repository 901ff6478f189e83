package servercmd

import (
	"context"
	"log/slog"
	"os"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/tutti-io/tutti"
	"github.com/tutti-io/tutti/internal/telemetry"
)

// startTraces starts the trace exporter configured by OTEL_* variables. Unsupported values only log a warning, because
// other programs often share these variables.
func (s *server) startTraces(registry *prometheus.Registry) *tutti.TraceExporter {
	o, err := telemetry.FromEnvironment(os.Environ())
	if err != nil {
		slog.Warn("Tracing is disabled: unsupported OpenTelemetry configuration.", "error", err)
	}
	if o == nil || err != nil {
		return nil
	}
	s.traces = tutti.NewTraceExporter(*o)
	registry.MustRegister(prometheus.NewCounterFunc(prometheus.CounterOpts{Name: "tutti_spans_dropped_total",
		Help: "Spans dropped because the collector did not accept them in time."}, func() float64 {
		return float64(s.traces.Dropped())
	}))
	return s.traces
}

// stopTraces flushes pending spans until ctx is done.
func (s *server) stopTraces(ctx context.Context) {
	if s.traces != nil {
		s.traces.Close(ctx)
	}
}
