package telemetry

import (
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"fmt"
	"strconv"

	"github.com/tutti-io/tutti/internal/engine/record"
)

// A span is something that has ended, as OTLP writes it.
type span struct {
	TraceID    string      `json:"traceId"`
	SpanID     string      `json:"spanId"`
	ParentID   string      `json:"parentSpanId,omitempty"`
	Flags      int         `json:"flags"`
	Name       string      `json:"name"`
	Kind       int         `json:"kind"`
	Start      string      `json:"startTimeUnixNano"`
	End        string      `json:"endTimeUnixNano"`
	Attributes []attribute `json:"attributes"`
	Status     status      `json:"status"`
}

type attribute struct {
	Key   string `json:"key"`
	Value value  `json:"value"`
}

type value struct {
	Text string `json:"stringValue"`
}

type status struct {
	Code    int    `json:"code,omitempty"`
	Message string `json:"message,omitempty"`
}

const (
	internalSpan = 1
	failed       = 2
	sampled      = 1
)

// traceOf is the trace of a root process instance. Keys begin anew in each cluster, so its name is part of it.
func traceOf(cluster string, root int64) [16]byte {
	sum := sha256.Sum256(fmt.Appendf(nil, "%s/%d", cluster, root))
	return [16]byte(sum[:16])
}

func spanID(key int64) string { return fmt.Sprintf("%016x", uint64(key)) }

// ended tells whether a record is of something that has ended, and of which root.
func ended(r record.Record) (root int64, yes bool) {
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

// spanOf makes the span of something that has ended.
func spanOf(cluster string, r record.Record) span {
	root, _ := ended(r)
	trace := traceOf(cluster, root)
	s := span{TraceID: hex.EncodeToString(trace[:]), SpanID: spanID(r.RecordKey()), Kind: internalSpan, Flags: sampled}
	switch r := r.(type) {
	case *record.ProcessInstance:
		s.within(r.ParentElement, r.Definition.ID, r.StartedAt, r.EndedAt)
		s.say("camunda.process.definition.id", r.Definition.ID, "camunda.process.definition.version", strconv.Itoa(int(r.Definition.Version)),
			"camunda.process.instance.key", strconv.FormatInt(r.Key, 10), "camunda.state", r.State, "camunda.tenant.id", r.TenantID, "camunda.business.id", r.BusinessID)
	case *record.ElementInstance:
		s.within(r.ScopeKey, r.ElementName, r.StartedAt, r.EndedAt)
		s.say("camunda.element.id", r.ElementID, "camunda.element.type", r.Type, "camunda.process.instance.key", strconv.FormatInt(r.ProcessInstance, 10), "camunda.state", r.State)
	case *record.Job:
		s.within(r.ElementInstance, "job "+r.Type, r.CreatedAt, r.EndedAt)
		s.say("camunda.job.type", r.Type, "camunda.job.kind", r.JobKind, "camunda.job.key", strconv.FormatInt(r.Key, 10), "camunda.job.worker", r.Worker, "camunda.state", r.State)
		if r.ErrorCode != "" {
			s.Status = status{failed, r.ErrorCode + ": " + r.ErrorMessage}
		}
	case *record.Incident:
		s.within(r.ElementInstance, "incident "+r.ErrorType, r.CreatedAt, r.ResolvedAt)
		s.say("camunda.incident.key", strconv.FormatInt(r.Key, 10), "camunda.incident.type", r.ErrorType)
		s.Status = status{failed, r.Message}
	}
	return s
}

// within says what a span is part of, what it is called and how long it took.
func (s *span) within(parent int64, name string, from, to int64) {
	if parent != 0 {
		s.ParentID = spanID(parent)
	}
	s.Name, s.Start, s.End = name, nanos(from), nanos(max(from, to))
}

func nanos(millis int64) string { return strconv.FormatInt(millis, 10) + "000000" }

// say adds attributes, names and values in turn, but for empty ones.
func (s *span) say(pairs ...string) {
	for i := 0; i < len(pairs); i += 2 {
		if pairs[i+1] != "" {
			s.Attributes = append(s.Attributes, attribute{pairs[i], value{pairs[i+1]}})
		}
	}
}

// wanted tells whether a trace is among those that are sent, of which there is a ratio. All nodes and libraries that go by the id say the same.
func wanted(trace [16]byte, ratio float64) bool {
	return ratio >= 1 || binary.BigEndian.Uint64(trace[8:])>>1 < uint64(ratio*(1<<63))
}
