package bench

import (
	"time"

	"github.com/HdrHistogram/hdrhistogram-go"
)

// maxTrackedLatency caps the values that percentiles are computed from. The reported maximum is exact.
const maxTrackedLatency = 24 * time.Hour

// histogram records latencies with 1% precision. The zero value is empty. It is not safe for concurrent use.
type histogram struct {
	micros *hdrhistogram.Histogram
	max    time.Duration
}

// values returns the underlying histogram, allocating it on first use.
func (h *histogram) values() *hdrhistogram.Histogram {
	if h.micros == nil {
		h.micros = hdrhistogram.New(1, maxTrackedLatency.Microseconds(), 2)
	}
	return h.micros
}

func (h *histogram) add(d time.Duration) {
	h.max = max(h.max, d)
	_ = h.values().RecordValue(min(max(d, 0), maxTrackedLatency).Microseconds()) // fails only out of range
}

func (h *histogram) merge(other *histogram) {
	h.max = max(h.max, other.max)
	h.values().Merge(other.values())
}

// quantile returns the latency at quantile q, from 0 to 1.
func (h *histogram) quantile(q float64) time.Duration {
	return min(time.Duration(h.values().ValueAtPercentile(100*q))*time.Microsecond, h.max)
}

// Latency summarizes request latencies in milliseconds.
type Latency struct {
	P50 float64 `json:"p50Ms"`
	P99 float64 `json:"p99Ms"`
	Max float64 `json:"maxMs"`
}

func (h *histogram) latency() Latency {
	ms := func(d time.Duration) float64 { return round(float64(d)/float64(time.Millisecond), 3) }
	return Latency{P50: ms(h.quantile(0.50)), P99: ms(h.quantile(0.99)), Max: ms(h.max)}
}
