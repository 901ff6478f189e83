package grpc

import (
	"github.com/prometheus/client_golang/prometheus"
	"google.golang.org/grpc/status"

	"github.com/tutti-io/tutti/internal/gateway/grpc/protocol"
)

// Metrics returns the counter of completed calls. Its name and labels match Camunda 8 dashboards.
func (s *Server) Metrics() prometheus.Collector { return s.handled }

func newHandledCounter() *prometheus.CounterVec {
	return prometheus.NewCounterVec(prometheus.CounterOpts{
		Name: "grpc_server_handled_total", Help: "Completed gRPC calls, by method and code.",
	}, []string{"grpc_service", "grpc_method", "grpc_code"})
}

// codeLabels are the gRPC codes as Camunda 8 spells them in this metric.
var codeLabels = [...]string{
	"OK", "CANCELLED", "UNKNOWN", "INVALID_ARGUMENT", "DEADLINE_EXCEEDED", "NOT_FOUND", "ALREADY_EXISTS",
	"PERMISSION_DENIED", "RESOURCE_EXHAUSTED",
	"FAILED_PRECONDITION", "ABORTED", "OUT_OF_RANGE", "UNIMPLEMENTED", "INTERNAL", "UNAVAILABLE", "DATA_LOSS",
	"UNAUTHENTICATED",
}

// countCall records a completed call. Only registered methods reach it, so the label values are bounded.
func (s *Server) countCall(method string, err error) {
	s.handled.WithLabelValues(protocol.Gateway_ServiceDesc.ServiceName, method, codeLabels[status.Code(err)]).Inc()
}
