package management

import (
	"net/http"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"
)

// RequestMetrics is a prometheus.Collector that measures API requests by route, method and status.
type RequestMetrics struct {
	seconds  *prometheus.HistogramVec
	inFlight prometheus.Gauge
	byLabels sync.Map // caches a prometheus.Observer per labels; faster than WithLabelValues
}

type requestLabels struct {
	pattern string
	status  int
}

// NewRequestMetrics returns empty request metrics.
func NewRequestMetrics() *RequestMetrics {
	return &RequestMetrics{
		seconds: prometheus.NewHistogramVec(prometheus.HistogramOpts{
			Name: "http_server_requests_seconds",
			Help: "Duration of API requests by route, method and status. " +
				"Includes long polling and awaiting instance completion.",
			Buckets: []float64{.0005, .001, .0025, .005, .01, .025, .05, .1, .25, .5, 1, 2.5, 10},
		}, []string{"method", "uri", "status"}),
		inFlight: prometheus.NewGauge(prometheus.GaugeOpts{
			Name: "http_server_requests_in_flight",
			Help: "API requests in progress, including long polls.",
		}),
	}
}

// Describe implements prometheus.Collector.
func (m *RequestMetrics) Describe(ch chan<- *prometheus.Desc) {
	m.seconds.Describe(ch)
	m.inFlight.Describe(ch)
}

// Collect implements prometheus.Collector.
func (m *RequestMetrics) Collect(ch chan<- prometheus.Metric) {
	m.seconds.Collect(ch)
	m.inFlight.Collect(ch)
}

// Wrap measures the requests that next serves, labeled with the matched http.ServeMux pattern. Unmatched requests share
// one label.
func (m *RequestMetrics) Wrap(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		start := time.Now()
		m.inFlight.Inc()
		response := &statusRecorder{ResponseWriter: w, status: http.StatusOK}
		defer func() {
			m.inFlight.Dec()
			m.observer(requestLabels{r.Pattern, response.status}).Observe(time.Since(start).Seconds())
		}()
		next.ServeHTTP(response, r)
	})
}

func (m *RequestMetrics) observer(l requestLabels) prometheus.Observer {
	if found, ok := m.byLabels.Load(l); ok {
		return found.(prometheus.Observer)
	}
	method, uri, found := strings.Cut(l.pattern, " ")
	if !found {
		method, uri = "any", l.pattern
	}
	if uri == "" {
		uri = "none"
	}
	observer := m.seconds.WithLabelValues(method, uri, strconv.Itoa(l.status))
	m.byLabels.Store(l, observer)
	return observer
}

// statusRecorder records the status of a response.
type statusRecorder struct {
	http.ResponseWriter
	status  int
	written bool
}

func (a *statusRecorder) WriteHeader(status int) {
	if !a.written && status >= 200 {
		a.status, a.written = status, true
	}
	a.ResponseWriter.WriteHeader(status)
}

func (a *statusRecorder) Write(p []byte) (int, error) {
	a.written = true
	return a.ResponseWriter.Write(p)
}

// Unwrap lets http.ResponseController reach the underlying writer.
func (a *statusRecorder) Unwrap() http.ResponseWriter { return a.ResponseWriter }

var _ prometheus.Collector = (*RequestMetrics)(nil)
