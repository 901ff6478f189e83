// Package clientotel instruments a client with OpenTelemetry spans, trace propagation and metrics.
//
//	c, err := client.New(client.WithHooks(clientotel.Hooks()))
//
// It is separate so that package client needs only the standard library. It uses the global providers and propagator by
// default.
//
// Each call has a client span named after the operation, with the attributes http.request.method, url.template,
// http.response.status_code, http.request.resend_count and camunda.subject (the path parameters). A failed call sets
// the span's status. The metrics are:
//
//	camunda.client.operation.duration  histogram, seconds, by operation and status (0: no response)
//	camunda.client.retries             counter, by operation
//	camunda.client.concurrency.limit   gauge, maximum concurrent calls (0: unlimited)
package clientotel
