package quota

import (
	"fmt"

	"github.com/prometheus/client_golang/prometheus"
)

// Refusal names the quota that a request would exceed.
type Refusal struct {
	Kind  Kind
	Owner Owner
	Limit int64
	Class Class // only for RequestRate
}

// Message returns the explanation for the caller.
func (r *Refusal) Message() string {
	unit, advice := "bytes of documents", "Delete documents, or upload less"
	switch r.Kind {
	case RequestRate:
		unit, advice = string(r.Class)+" requests per second", "Retry shortly"
	case ActiveInstances:
		unit, advice = "active process instances", "Retry when instances have ended"
	}
	return fmt.Sprintf("The request exceeds the quota %s of %s, which is %d %s; nothing was executed. %s.",
		r.Kind, r.Owner.Description(), r.Limit, unit, advice)
}

// Metrics counts refusals. It is a prometheus.Collector.
type Metrics struct{ *prometheus.CounterVec }

// NewMetrics returns metrics without any refusals.
func NewMetrics() Metrics {
	m := Metrics{prometheus.NewCounterVec(prometheus.CounterOpts{
		Name: "tutti_quota_refusals_total", Help: "Requests that were refused because of a quota.",
	}, []string{"quota", "owner"})}
	for _, kind := range kinds {
		m.WithLabelValues(string(kind), "tenant")
		m.WithLabelValues(string(kind), "caller")
	}
	return m
}

// Count records a refusal.
func (m Metrics) Count(r *Refusal) {
	ownerType, _ := r.Owner.split()
	if ownerType != "tenant" {
		ownerType = "caller"
	}
	m.WithLabelValues(string(r.Kind), ownerType).Inc()
}
