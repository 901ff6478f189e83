package management

import (
	"log/slog"
	"net/http"
	"net/http/pprof"
	"regexp"
	"sort"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/collectors"
	"github.com/prometheus/client_golang/prometheus/promhttp"

	"github.com/tutti-io/tutti/internal/storage/backup"
)

// Sources holds the dependencies of the management endpoints.
type Sources struct {
	Health     Health
	Registry   *prometheus.Registry
	Build      Build
	Level      *slog.LevelVar     // changed by POST /actuator/loggers
	Backup     Backup             // optional
	Repository *backup.Repository // stored backups; nil if no backup directory is configured
	Cluster    Cluster            // optional
	Pprof      bool               // serve /debug/pprof

	Control       func() (Control, error) // fails while the server starts or stops; required with Cluster
	TestEndpoints bool                    // allow clock changes and purge

	// Guard wraps all endpoints except health and metrics. If it is nil, they are open.
	Guard func(http.Handler) http.Handler
	// OpenTestEndpoints exempts the endpoints of Camunda Process Test, which sends no credentials, from Guard.
	OpenTestEndpoints bool
}

// Handler serves the management paths.
func Handler(from Sources) http.Handler {
	mux := http.NewServeMux()
	registerHealthRoutes(mux, from.Health)
	registerLogLevelRoutes(mux, from.Level)
	mux.HandleFunc("GET /actuator/info", func(w http.ResponseWriter, _ *http.Request) {
		writeJSON(w, http.StatusOK, map[string]any{"build": from.Build})
	})
	mux.Handle("GET /actuator/prometheus", promhttp.HandlerFor(from.Registry, promhttp.HandlerOpts{
		// A failing collector must not hide the other collectors' metrics.
		ErrorHandling: promhttp.ContinueOnError,
	}))
	if from.Backup != nil {
		registerBackupRoute(mux, from.Backup)
	}
	registerStoredBackupRoutes(mux, from.Repository)
	if from.Cluster != nil {
		registerClusterRoutes(mux, from.Cluster)
		registerControlRoutes(mux, from)
	}
	if from.Pprof { // without pprof.Cmdline, because flags can contain passwords
		mux.HandleFunc("GET /debug/pprof/", pprof.Index)
		mux.HandleFunc("GET /debug/pprof/profile", pprof.Profile)
		mux.HandleFunc("GET /debug/pprof/symbol", pprof.Symbol)
		mux.HandleFunc("GET /debug/pprof/trace", pprof.Trace)
	}
	links := indexLinks(from.Pprof)
	mux.HandleFunc("GET /actuator", func(w http.ResponseWriter, _ *http.Request) { writeJSON(w, http.StatusOK, links) })
	mux.HandleFunc("GET /{$}", func(w http.ResponseWriter, r *http.Request) {
		http.Redirect(w, r, "/actuator", http.StatusTemporaryRedirect)
	})
	if from.Guard == nil {
		return mux
	}
	guarded := from.Guard(mux)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if _, route := mux.Handler(r); openRoutes.MatchString(route) ||
			from.OpenTestEndpoints && testRoutes.MatchString(route) {
			mux.ServeHTTP(w, r)
		} else {
			guarded.ServeHTTP(w, r)
		}
	})
}

// The route patterns that are exempt from Sources.Guard, always and with Sources.OpenTestEndpoints.
var (
	openRoutes = regexp.MustCompile(`^GET /(actuator/health(/\w+)?|actuator/prometheus|health|ready|startup)$`)
	testRoutes = regexp.MustCompile(`^(\w+ /actuator/clock(/\w+)?|POST /actuator/cluster/purge|GET /actuator/cluster)$`)
)

// indexLinks returns the endpoint links for GET /actuator.
func indexLinks(pprof bool) map[string]any {
	paths := []string{"health", "health/liveness", "health/readiness", "health/startup", "info", "loggers", "prometheus",
		"backup", "backupRuntime", "backupHistory", "clock", "cluster"}
	sort.Strings(paths)
	links := map[string]any{"self": map[string]string{"href": "/actuator"}}
	for _, path := range paths {
		links[path] = map[string]string{"href": "/actuator/" + path}
	}
	if pprof {
		links["pprof"] = map[string]string{"href": "/debug/pprof/"}
	}
	return map[string]any{"_links": links}
}

// NewRegistry returns a registry with process, Go runtime and build metrics.
func NewRegistry(build Build) *prometheus.Registry {
	registry := prometheus.NewRegistry()
	info := prometheus.NewGauge(prometheus.GaugeOpts{
		Name:        "tutti_build_info",
		Help:        "Always 1; the labels identify the build.",
		ConstLabels: prometheus.Labels{"version": build.Version, "revision": build.Revision, "go": build.Go},
	})
	info.Set(1)
	registry.MustRegister(info, collectors.NewGoCollector(),
		collectors.NewProcessCollector(collectors.ProcessCollectorOpts{}))
	return registry
}
