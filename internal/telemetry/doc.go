// Package telemetry exports process execution as OpenTelemetry traces, using OTLP over HTTP.
//
// A root process instance and its children form one trace. Each process instance, element instance, job and incident is
// a span, exported when it ends. Trace and span ids are derived from keys, so the exporter keeps no state per instance,
// and traces survive restarts and leader changes.
//
// Exporting never blocks the engine: spans that do not fit in the queue are dropped and counted. Sampling applies to
// whole traces. Spans contain no variables. For tracing client calls, see package clientotel.
package telemetry
