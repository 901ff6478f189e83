package clientotel

import (
	"context"

	"go.opentelemetry.io/otel"
	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/codes"
	"go.opentelemetry.io/otel/propagation"
	"go.opentelemetry.io/otel/trace"

	"github.com/tutti-io/tutti/client"
)

// Handler wraps next in a span for each job. If the job has a traceparent header, the span joins the process instance's
// trace.
func Handler(next client.Handler, opts ...Option) client.Handler {
	o := options{tracers: otel.GetTracerProvider()}
	for _, option := range opts {
		option(&o)
	}
	tracer := o.tracers.Tracer(instrumentationScope, trace.WithInstrumentationVersion(client.Version()))
	return func(ctx context.Context, job *client.Job) (client.Object, error) {
		var headers struct {
			Traceparent string `json:"traceparent"`
		}
		if job.CustomHeaders.Decode(&headers) == nil {
			ctx = propagation.TraceContext{}.Extract(ctx, propagation.MapCarrier{"traceparent": headers.Traceparent})
		}
		ctx, span := tracer.Start(ctx, job.Type, trace.WithSpanKind(trace.SpanKindConsumer),
			trace.WithAttributes(attribute.String("camunda.job.key", string(job.JobKey))))
		defer span.End()
		variables, err := next(ctx, job)
		if err != nil {
			span.SetStatus(codes.Error, err.Error())
		}
		return variables, err
	}
}
