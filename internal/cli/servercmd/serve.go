package servercmd

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"os"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/spf13/cobra"

	"github.com/tutti-io/tutti"
	"github.com/tutti-io/tutti/internal/cli/browser"
	"github.com/tutti-io/tutti/internal/config"
	"github.com/tutti-io/tutti/internal/connector"
	"github.com/tutti-io/tutti/internal/exporter"
	"github.com/tutti-io/tutti/internal/gateway/basepath"
	"github.com/tutti-io/tutti/internal/gateway/grpc"
	"github.com/tutti-io/tutti/internal/gateway/management"
	"github.com/tutti-io/tutti/internal/gateway/rest"
	"github.com/tutti-io/tutti/internal/postgres"
	"github.com/tutti-io/tutti/internal/storage/backup"
	"github.com/tutti-io/tutti/internal/stream"
	"github.com/tutti-io/tutti/objectstore"
)

func serveCommand(build management.Build) *cobra.Command {
	c := &cobra.Command{
		Use:   "serve",
		Short: "Start a server",
		Long: `Start a server with the REST API on --listen, the gRPC API on --grpc, and health checks and
metrics on --management. With --database, the server is a node of a cluster on PostgreSQL.

Flags override environment variables (such as TUTTI_DATA), which override the YAML file
(--config, TUTTI_CONFIG or ./` + config.DefaultFile + `).
Camunda 8 setting names are also accepted.

SIGINT or SIGTERM starts a graceful shutdown. A second signal exits immediately.`,
		Example: `  tutti serve --data /var/lib/tutti
  tutti serve --data memory --listen 127.0.0.1:9090
  tutti serve --database postgres://tutti@db/tutti --data /var/cache/tutti`,
		Args: cobra.NoArgs,
	}
	c.Flags().SortFlags = false
	c.Flags().String("config", "", "YAML configuration file")
	for _, s := range config.Settings() {
		if s.Flag == "" {
			continue
		}
		if s.IsSwitch {
			c.Flags().Bool(s.Flag, s.Default == "true", s.Usage)
			continue
		}
		c.Flags().String(s.Flag, s.Default, s.Usage)
	}
	c.Flags().Bool("open", false, "open the console in a browser")
	c.RunE = func(c *cobra.Command, _ []string) error {
		startedAt := time.Now()
		cfg, warnings, err := config.Load(configSources(c))
		if err != nil {
			return err
		}
		log, level := newLogger(os.Stdout, os.Stderr, cfg)
		slog.SetDefault(log)
		for _, w := range warnings {
			log.Warn("A setting has no effect.", "key", w.Key, "source", w.Source, "reason", w.Text)
		}
		browse, _ := c.Flags().GetBool("open")
		return serve(c.Context(), c.OutOrStdout(), build, cfg, level, startedAt, browse)
	}
	return c
}

func configSources(c *cobra.Command) config.Sources {
	from := config.Sources{Environ: os.Environ(), Flags: map[string]string{}}
	from.File, _ = c.Flags().GetString("config")
	for _, s := range config.Settings() {
		if flag := c.Flags().Lookup(s.Flag); flag != nil && flag.Changed {
			from.Flags[s.Flag] = flag.Value.String()
		}
	}
	return from
}

// serve runs a server until ctx is done or a listener fails.
func serve(
	ctx context.Context, out io.Writer, build management.Build, cfg config.Config, level *slog.LevelVar,
	startedAt time.Time, browse bool,
) error {
	s, err := startServer(ctx, build, cfg, level)
	if errors.Is(err, context.Canceled) {
		slog.Info("Stopped before it was ready.", "reason", err)
		return nil
	}
	if err != nil {
		return err
	}
	s.printBanner(out, time.Since(startedAt))
	notifySystemd("READY=1")
	if browse {
		if err := browser.Open(s.url()); err != nil {
			slog.Warn("Opening the console failed.", "error", err)
		}
	}
	var failure error
	select {
	case <-ctx.Done():
	case failure = <-s.failed:
		slog.Error("The server stopped listening.", "error", failure)
	}
	notifySystemd("STOPPING=1")
	return errors.Join(failure, s.stop())
}

// server is a running cluster with its REST, gRPC and management listeners.
type server struct {
	build management.Build

	cfg                config.Config
	cluster            *tutti.Cluster
	tls                *tls.Config // nil without TLS
	api                *http.Server
	management         *http.Server
	apiListener        net.Listener
	managementListener net.Listener
	grpcListener       net.Listener // nil if gRPC is off
	grpc               *grpc.Server
	connectors         *connector.Connectors // nil if connectors are off
	traces             *tutti.TraceExporter  // nil if tracing is off
	exporters          []*stream.Exporter
	failed             chan error
	lifecycle          lifecycle
	authEnabled        bool

	webhookListener net.Listener // nil, like the next two fields, unless webhooks have their own address
	webhooks        *http.Server
	webhookGate     *startupGate

	database *postgres.DB          // nil for a single node
	joinErr  atomic.Pointer[error] // why a starting node cannot join its cluster

	setupMu   sync.Mutex // guards the next three fields once the server is serving
	setupKey  string     // of a server in memory
	setupHint string     // how to create the first administrator; empty if one exists
	keyFile   string     // path of the setup key, if stored

	backupSlot chan struct{}      // semaphore that allows one backup at a time
	backups    *backup.Repository // nil without --backup-dir
	nextBackup func(after time.Time) (time.Time, bool)
}

// startServer opens the listeners first, so that a busy port fails before the data directory is touched. The management
// endpoints serve probes while the cluster opens, and the APIs respond with 503.
func startServer(
	ctx context.Context, build management.Build, cfg config.Config, level *slog.LevelVar,
) (_ *server, err error) {
	s := &server{build: build, cfg: cfg, failed: make(chan error, 3), backupSlot: make(chan struct{}, 1)}
	defer func() {
		if err != nil {
			s.abortStart()
		}
	}()
	if s.tls, err = loadTLSConfig(cfg.TLS); err != nil {
		return nil, err
	}
	secrets, err := openSecretStores(ctx, cfg, os.Environ())
	if err != nil {
		return nil, err
	}
	connectors, err := connectorOptions(cfg, secrets)
	if err != nil {
		return nil, err
	}
	if s.apiListener, err = management.Listen(cfg.Listen, "listen", cfg.TrustedProxies...); err != nil {
		return nil, err
	}
	if cfg.Management != config.Off {
		if s.managementListener, err = management.Listen(cfg.Management, "management"); err != nil {
			return nil, err
		}
	}
	if err := s.listenGRPC(); err != nil {
		return nil, err
	}
	if err := s.listenWebhooks(); err != nil {
		return nil, err
	}
	s.authEnabled = cfg.Auth == config.On || cfg.Auth == config.Auto && s.remoteAccessFlag() != ""
	registry := management.NewRegistry(build)
	if err := s.openBackupStore(build); err != nil {
		return nil, err
	}
	if s.managementListener != nil {
		s.management = management.NewServer(rest.Protect(allowedHosts(cfg), management.Handler(management.Sources{
			Health:     management.HealthFunc(s.health),
			Registry:   registry,
			Build:      build,
			Level:      level,
			Backup:     s.backup,
			Repository: s.backups,
			Cluster:    s,
			Pprof:      cfg.Pprof,

			Control:       s.control,
			TestEndpoints: cfg.TestEndpoints || cfg.Data == config.InMemory,

			Guard:             s.managementGuard(),
			OpenTestEndpoints: cfg.TestEndpoints,
		})))
		go s.serveHTTP(s.management, s.managementListener)
	}
	restGate, grpcGate := newStartupGate(cfg, &s.joinErr), newStartupGate(cfg, &s.joinErr)
	s.api = management.NewServer(restGate)
	s.api.TLSConfig = s.tls
	go s.serveHTTP(s.api, s.apiListener)
	s.serveGRPC(grpcGate, registry)
	o := clusterOptions(cfg, build, s.apiListener.Addr().String())
	o.Protected, o.MinPasswordLength = s.authEnabled, s.minPasswordLength()
	o.Secrets, o.JobOnlySecrets = secrets.revealable, secrets.jobOnly
	o.SecretRules, o.BuiltInConnectors = secrets.rules.Rules, cfg.Connectors.Enabled
	o.Backups, o.OnDataReplaced = s.backups, s.onDataReplaced
	if o.Database, err = s.openDatabase(ctx, registry); err != nil {
		return nil, err
	}
	if s.exporters, err = exporter.Open(ctx, cfg.Exporters, slog.Default()); err != nil {
		return nil, err
	}
	o.Exporters = s.exporters
	o.Traces = s.startTraces(registry)
	cluster, err := tutti.Open(o)
	if err != nil {
		return nil, err
	}
	s.cluster = cluster
	if err := s.bootstrapWithRetry(ctx); err != nil {
		return nil, err
	}
	cluster.RegisterMetrics(registry)
	requests := management.NewRequestMetrics()
	registry.MustRegister(requests)
	if s.backups != nil {
		management.BackupMetrics(registry, s.backups)
	}
	handler := requests.Wrap(cluster.Handler())
	if err := s.startConnectors(connectors); err != nil {
		return nil, err
	}
	routes := withExtraRoutes(cfg, handler, s.routeWebhooks(), build)
	s.joinErr.Store(nil)
	s.lifecycle.set(serving, cluster)
	s.startBackupSchedule()
	restGate.open(basepath.Handler(cfg.ContextPath, cfg.TrustedProxies, routes))
	grpcGate.open(handler)
	if s.grpc != nil {
		s.grpc.MarkStarted()
	}
	return s, nil
}

// clusterOptions converts the server configuration to the options of the embedded cluster.
func clusterOptions(cfg config.Config, build management.Build, address string) tutti.Options {
	data := cfg.Data
	if data == config.InMemory {
		data = ""
	}
	var listeners []tutti.GlobalListener
	for _, l := range cfg.GlobalListeners {
		listeners = append(listeners, tutti.GlobalListener{
			ID:       l.ID,
			Type:     l.Type,
			Events:   l.Events,
			Retries:  l.Retries,
			Priority: l.Priority,
			After:    l.After,
		})
	}
	stores := map[string]tutti.DocumentStore{}
	for name, store := range cfg.DocumentStores {
		stores[name] = nil // an alias of the local store
		if store.Kind != "" {
			stores[name] = objectstore.Config(store)
		}
	}
	o := tutti.Options{
		DocumentStores:       stores,
		DocumentStore:        cfg.DocumentStore,
		Data:                 data,
		Partitions:           cfg.Partitions,
		Logger:               slog.Default(),
		Version:              build.Version,
		Address:              address,
		Hosts:                allowedHosts(cfg),
		TrustedProxies:       cfg.TrustedProxies,
		CORSOrigins:          cfg.CORSOrigins,
		RetentionAge:         cfg.HistoryRetention,
		ProcessRetention:     cfg.ProcessRetention,
		RequestTimeout:       cfg.RequestTimeout,
		ExpressionTimeout:    cfg.ExpressionTimeout,
		IDPattern:            cfg.IDPattern,
		RebuildSearch:        cfg.Reindex,
		NoUpgradeCopy:        !cfg.BackupBeforeUpgrade,
		BodyLimit:            cfg.MaxBodySize,
		DeploymentLimit:      cfg.MaxDeploymentSize,
		DocumentsLimit:       cfg.MaxDocumentsSize,
		Unrestricted:         cfg.DisableAuthorizations,
		Tenants:              cfg.MultiTenancy,
		Quotas:               cfg.Quotas,
		GlobalListeners:      listeners,
		UniqueBusinessIDs:    cfg.UniqueBusinessIDs,
		AnalyticsByAssignee:  cfg.AnalyticsByAssignee,
		GatewayDocumentOrder: cfg.GatewayDocumentOrder,
	}
	if p := cfg.OIDC; cfg.AuthMethod == "oidc" {
		o.OIDC = &tutti.OIDC{
			Issuer:         p.Issuer,
			KeysURL:        p.JWKSetURL,
			LoginURL:       p.AuthorizationURL,
			TokenURL:       p.TokenURL,
			LogoutURL:      p.EndSessionURL,
			UserInfoURL:    p.UserInfoURL,
			SkipLogout:     p.SkipLogout,
			SkipUserInfo:   p.SkipUserInfo,
			ClientID:       p.ClientID,
			ClientSecret:   p.ClientSecret,
			RedirectURL:    p.RedirectURL,
			Scope:          p.Scope,
			Audiences:      p.Audiences,
			UsernameClaim:  p.UsernameClaim,
			ClientClaim:    p.ClientClaim,
			GroupsClaim:    p.GroupsClaim,
			PreferUser:     p.PreferUser,
			AcceptIDTokens: p.AcceptIDTokens,
			Skew:           time.Duration(p.ClockSkew),
		}
	}
	return o
}

// url returns the API's base URL for local clients.
func (s *server) url() string { return s.urlOf(s.apiListener) }

// urlOf returns the base URL of a listener that uses the API's TLS settings.
func (s *server) urlOf(listener net.Listener) string {
	at := management.URL(listener.Addr())
	if s.tls != nil {
		at = strings.Replace(at, "http:", "https:", 1)
	}
	return at
}

// allowedHosts returns the accepted Host headers: the configured names, the listen hosts and the machine's hostname.
func allowedHosts(cfg config.Config) []string {
	names := slices.Clone(cfg.AllowedHosts)
	for _, address := range []string{cfg.Listen, cfg.Management, cfg.Connectors.Listen} {
		if host, _, err := net.SplitHostPort(address); err == nil {
			names = append(names, host)
		}
	}
	if machine, err := os.Hostname(); err == nil {
		names = append(names, machine)
	}
	return names
}

// serveHTTP serves until shutdown and sends any other error to s.failed.
func (s *server) serveHTTP(server *http.Server, listener net.Listener) {
	serve := server.Serve
	if server.TLSConfig != nil {
		serve = func(listener net.Listener) error { return server.ServeTLS(listener, "", "") }
	}
	if err := serve(listener); !errors.Is(err, http.ErrServerClosed) {
		s.failed <- fmt.Errorf("serving %s: %w", listener.Addr(), err)
	}
}

// stop shuts down gracefully. It closes the management listener last, so that probes can observe the shutdown.
func (s *server) stop() error {
	slog.Info("Stopping: waiting for in-flight requests.", "timeout", s.cfg.ShutdownGrace)
	ctx, cancel := context.WithTimeout(context.Background(), s.cfg.ShutdownGrace)
	defer cancel()
	s.lifecycle.set(stopping, s.cluster)
	if s.backups != nil {
		s.backups.Close()
	}
	s.stopConnectors()
	s.stopWebhooks(ctx)
	calls := s.stopGRPC(ctx)
	drained := make(chan error, 1)
	go func() { drained <- s.api.Shutdown(ctx) }()
	err := s.cluster.Close(ctx) // also ends long polls, which Shutdown waits for
	if waited := <-drained; waited != nil {
		slog.Warn("Aborted requests that exceeded the shutdown grace period.", "timeout", s.cfg.ShutdownGrace)
		_ = s.api.Close()
	}
	<-calls
	s.closeDatabase()
	s.stopTraces(ctx)
	exporter.Close(s.exporters)
	if s.management != nil {
		_ = s.management.Close()
	}
	if err != nil {
		return fmt.Errorf("closing the cluster: %w", err)
	}
	slog.Info("Stopped.")
	return nil
}

// abortStart releases the listeners and background services after a failed start.
func (s *server) abortStart() {
	if s.api != nil {
		_ = s.api.Close()
	}
	now, cancel := context.WithCancel(context.Background())
	cancel()
	<-s.stopGRPC(now)
	s.stopWebhooks(now)
	if s.cluster != nil {
		_ = s.cluster.Close(context.Background()) // the cause of the abort takes precedence
	}
	s.closeDatabase()
	s.stopTraces(context.Background())
	exporter.Close(s.exporters)
	if s.backups != nil {
		s.backups.Close()
	}
	if s.management != nil {
		_ = s.management.Close()
	}
	for _, listener := range []net.Listener{s.apiListener, s.managementListener, s.grpcListener, s.webhookListener} {
		if listener != nil {
			_ = listener.Close()
		}
	}
}
