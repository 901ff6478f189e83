package telemetry

import (
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"strconv"
	"strings"
	"time"

	commonpb "go.opentelemetry.io/proto/otlp/common/v1"
	tracepb "go.opentelemetry.io/proto/otlp/trace/v1"

	"github.com/tutti-io/tutti/internal/engine/record"
)

// sampled is the W3C trace flag of a recorded trace.
const sampled = 1

// traceOf returns the trace id of a root process instance. Keys are unique only within a cluster.
func traceOf(cluster string, root int64) [16]byte {
	sum := sha256.Sum256(fmt.Appendf(nil, "%s/%d", cluster, root))
	return [16]byte(sum[:16])
}

func spanID(key int64) []byte { return binary.BigEndian.AppendUint64(nil, uint64(key)) }

// finishedRoot returns the root process instance of r's entity and reports whether the entity has finished.
func finishedRoot(r record.Record) (root int64, finished bool) {
	switch r := r.(type) {
	case *record.ProcessInstance:
		return r.RootKey, r.EndedAt > 0
	case *record.ElementInstance:
		return r.RootInstance, r.EndedAt > 0
	case *record.Job:
		return r.RootInstance, r.EndedAt > 0
	case *record.Incident:
		return r.RootInstance, r.ResolvedAt > 0
	}
	return 0, false
}

// spanOf returns the span of a finished entity.
func spanOf(cluster string, r record.Record) *tracepb.Span {
	root, _ := finishedRoot(r)
	trace := traceOf(cluster, root)
	s := &tracepb.Span{
		TraceId: trace[:],
		SpanId:  spanID(r.RecordKey()),
		Kind:    tracepb.Span_SPAN_KIND_INTERNAL,
		Flags:   sampled,
	}
	switch r := r.(type) {
	case *record.ProcessInstance:
		describe(s, r.ParentElement, r.Definition.ID, r.StartedAt, r.EndedAt)
		s.Attributes = attributes("camunda.process.definition.id", r.Definition.ID, "camunda.process.definition.version",
			strconv.Itoa(int(r.Definition.Version)),
			"camunda.process.instance.key", strconv.FormatInt(r.Key, 10), "camunda.state", r.State, "camunda.tenant.id",
			r.TenantID, "camunda.business.id", r.BusinessID)
	case *record.ElementInstance:
		describe(s, r.ScopeKey, r.ElementName, r.StartedAt, r.EndedAt)
		s.Attributes = attributes("camunda.element.id", r.ElementID, "camunda.element.type", r.Type,
			"camunda.process.instance.key", strconv.FormatInt(r.ProcessInstance, 10), "camunda.state", r.State)
	case *record.Job:
		describe(s, r.ElementInstance, "job "+r.Type, r.CreatedAt, r.EndedAt)
		s.Attributes = attributes("camunda.job.type", r.Type, "camunda.job.kind", r.JobKind, "camunda.job.key",
			strconv.FormatInt(r.Key, 10), "camunda.job.worker", r.Worker, "camunda.state", r.State)
		if r.ErrorCode != "" {
			s.Status = &tracepb.Status{
				Code:    tracepb.Status_STATUS_CODE_ERROR,
				Message: validUTF8(r.ErrorCode + ": " + r.ErrorMessage),
			}
		}
	case *record.Incident:
		describe(s, r.ElementInstance, "incident "+r.ErrorType, r.CreatedAt, r.ResolvedAt)
		s.Attributes = attributes("camunda.incident.key", strconv.FormatInt(r.Key, 10), "camunda.incident.type", r.ErrorType)
		s.Status = &tracepb.Status{Code: tracepb.Status_STATUS_CODE_ERROR, Message: validUTF8(r.Message)}
	}
	return s
}

// describe sets a span's parent, name and times, which are given in Unix milliseconds.
func describe(s *tracepb.Span, parentKey int64, name string, start, end int64) {
	if parentKey != 0 {
		s.ParentSpanId = spanID(parentKey)
	}
	s.Name = validUTF8(name)
	s.StartTimeUnixNano = uint64(start) * uint64(time.Millisecond)
	s.EndTimeUnixNano = uint64(max(start, end)) * uint64(time.Millisecond)
}

// attributes converts alternating names and values, omitting empty values.
func attributes(pairs ...string) (list []*commonpb.KeyValue) {
	for i := 0; i < len(pairs); i += 2 {
		if pairs[i+1] != "" {
			value := &commonpb.AnyValue{Value: &commonpb.AnyValue_StringValue{StringValue: validUTF8(pairs[i+1])}}
			list = append(list, &commonpb.KeyValue{Key: pairs[i], Value: value})
		}
	}
	return list
}

// validUTF8 replaces invalid bytes, which would make encoding fail for the whole batch.
func validUTF8(s string) string { return strings.ToValidUTF8(s, "?") }

// isSampled reports whether a trace is exported. It matches OpenTelemetry's TraceIDRatioBased sampler.
func isSampled(trace [16]byte, ratio float64) bool {
	return ratio >= 1 || binary.BigEndian.Uint64(trace[8:])>>1 < uint64(ratio*(1<<63))
}
