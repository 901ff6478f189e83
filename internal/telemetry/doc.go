// Package telemetry tells OpenTelemetry what processes do: an instance and all that it calls are one trace, with a span for each process instance, element,
// job and incident, sent when it has ended.
//
// Nothing is kept for that. A record of what has ended says when it began and what it belongs to, and the ids of traces and spans follow from keys: any
// node can tell its part, before and after a restart, and a worker can be told at once which span its own belong to (Traceparent).
//
// # What holds
//
//   - The cluster never waits: what finds no room in the queue is dropped, counted, and told in the log once a minute.
//   - A trace is sent whole or not at all, as far as it depends on the ratio of traces that are wanted.
//   - Variables are in no span.
//
// # What it is not
//
// It sends OTLP as JSON over HTTP and nothing else. It is no tracer for code: the calls of clients have package client/clientotel.
package telemetry
