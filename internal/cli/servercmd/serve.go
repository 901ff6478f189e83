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
	"time"

	"github.com/spf13/cobra"

	"github.com/tutti-io/tutti"
	"github.com/tutti-io/tutti/internal/cli/browser"
	"github.com/tutti-io/tutti/internal/cluster"
	"github.com/tutti-io/tutti/internal/config"
	"github.com/tutti-io/tutti/internal/connector"
	"github.com/tutti-io/tutti/internal/gateway/grpc"
	"github.com/tutti-io/tutti/internal/gateway/management"
	"github.com/tutti-io/tutti/internal/gateway/rest"
	"github.com/tutti-io/tutti/internal/storage/backup"
)

func serveCommand(build management.Build) *cobra.Command {
	c := &cobra.Command{
		Use:   "serve",
		Short: "Start a cluster, or a node of one",
		Long: `Start a cluster: the API on --listen, the same over gRPC on --grpc, health and metrics on --management.
With --peers the server is one of several that are a cluster together.

Settings come from defaults, then a YAML file (--config, TUTTI_CONFIG, or ` + config.DefaultFile + ` here), then the
environment (TUTTI_DATA and so on; the names of the original's settings are understood), then
flags. SIGINT and SIGTERM let running requests end; a second one ends the process at once.`,
		Example: `  tutti serve --data /var/lib/tutti
  tutti serve --data memory --listen 127.0.0.1:9090`,
		Args: cobra.NoArgs,
	}
	c.Flags().SortFlags = false
	c.Flags().String("config", "", "YAML file with settings")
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
		began := time.Now()
		cfg, warnings, err := config.Load(sources(c))
		if err != nil {
			return err
		}
		log, level := logger(os.Stderr, cfg)
		slog.SetDefault(log)
		for _, w := range warnings {
			log.Warn("A setting has no effect.", "key", w.Key, "where", w.Where, "why", w.Text)
		}
		browse, _ := c.Flags().GetBool("open")
		return serve(c.Context(), c.OutOrStdout(), build, cfg, level, began, browse)
	}
	return c
}

func sources(c *cobra.Command) config.Sources {
	from := config.Sources{Environ: os.Environ(), Flags: map[string]string{}}
	from.File, _ = c.Flags().GetString("config")
	for _, s := range config.Settings() {
		if flag := c.Flags().Lookup(s.Flag); flag != nil && flag.Changed {
			from.Flags[s.Flag] = flag.Value.String()
		}
	}
	return from
}

// serve runs a cluster until ctx is done.
func serve(ctx context.Context, out io.Writer, build management.Build, cfg config.Config, level *slog.LevelVar, began time.Time, browse bool) error {
	for {
		s, err := start(ctx, build, cfg, level)
		if errors.Is(err, cluster.ErrEndedEarly) {
			slog.Info("Stopped before it was ready.", "why", err)
			return nil
		}
		if err != nil {
			return err
		}
		s.announce(out, time.Since(began))
		notify("READY=1")
		if browse {
			if err := browser.Open(s.url()); err != nil { // the server runs all the same
				slog.Warn("The console is not shown.", "error", err)
			}
			browse = false
		}
		var failure error
		select {
		case <-ctx.Done():
		case failure = <-s.failed:
			slog.Error("The server stopped listening.", "error", failure)
		case <-s.cluster.Reopen():
			slog.Warn("This node starts again on a copy of the others' data.")
			if err := s.stop(); err != nil {
				return err
			}
			began = time.Now()
			continue
		}
		notify("STOPPING=1") // not above: a service that says so has to end
		return errors.Join(failure, s.stop())
	}
}

// A server is a cluster with its two addresses.
type server struct {
	build management.Build

	cfg        config.Config
	cluster    *tutti.Cluster
	tls        *tls.Config // nil: the API speaks plain HTTP
	api        *http.Server
	management *http.Server
	apiAt      net.Listener
	manageAt   net.Listener
	grpcAt     net.Listener // nil: there is no gRPC API
	grpc       *grpc.Server
	connectors *connector.Connectors // nil: they are not wanted
	traces     *tutti.Traces         // nil: nobody wants them
	failed     chan error
	phase      phase
	protected  bool
	firstLogin string // how the first administrator comes in; empty: there is one
	keyFile    string // where the key for that is; empty: nowhere

	backupTurn  chan struct{} // has room for the one backup that may be made
	shelf       *backup.Shelf // where backups are kept; nil: nowhere
	backupTimes func(after time.Time) (time.Time, bool)
}

// start takes the addresses first: a busy port is the most common mistake, and nothing should have been touched then.
func start(ctx context.Context, build management.Build, cfg config.Config, level *slog.LevelVar) (_ *server, err error) {
	s := &server{build: build, cfg: cfg, failed: make(chan error, 2), backupTurn: make(chan struct{}, 1)}
	defer func() {
		if err != nil {
			s.abandon()
		}
	}()
	if s.tls, err = certificates(cfg.TLS); err != nil {
		return nil, err
	}
	connectors, err := readConnectors(cfg)
	if err != nil {
		return nil, err
	}
	if s.apiAt, err = management.Listen(cfg.Listen, "listen"); err != nil {
		return nil, err
	}
	if cfg.Management != config.Off {
		if s.manageAt, err = management.Listen(cfg.Management, "management"); err != nil {
			return nil, err
		}
	}
	if err := s.listenGRPC(); err != nil {
		return nil, err
	}
	registry := management.NewRegistry(build)
	if err := s.openShelf(build); err != nil {
		return nil, err
	}
	if s.manageAt != nil {
		s.management = management.NewServer(rest.Protect(hosts(cfg), management.Handler(management.Sources{
			Health: management.HealthFunc(s.health), Registry: registry, Build: build, Level: level, Backup: s.backup, Shelf: s.shelf, Cluster: s, Pprof: cfg.Pprof,
		})))
		go s.run(s.management, s.manageAt)
	}
	s.protected = cfg.Protection == config.On || cfg.Protection == config.Auto && s.exposed()
	o := options(cfg, build, s.apiAt.Addr().String())
	o.Protected = s.protected
	if o.Several, err = s.several(ctx); err != nil {
		return nil, err
	}
	o.Traces = s.startTraces(registry)
	cluster, err := tutti.Open(o)
	if err != nil {
		return nil, err
	}
	s.cluster = cluster
	if err := s.introduce(); err != nil {
		return nil, err
	}
	cluster.Metrics(registry)
	requests := management.NewRequests()
	registry.MustRegister(requests)
	if s.shelf != nil {
		management.BackupMetrics(registry, s.shelf)
	}
	handler := requests.Wrap(cluster.Handler())
	if err := s.startConnectors(connectors); err != nil {
		return nil, err
	}
	s.api = management.NewServer(withMore(cfg, handler, s.connectors, build))
	s.phase.set(serving, cluster)
	s.tendShelf()
	s.api.TLSConfig = s.tls
	go s.run(s.api, s.apiAt)
	s.serveGRPC(handler, registry)
	return s, nil
}

func options(cfg config.Config, build management.Build, address string) tutti.Options {
	data := cfg.Data
	if data == config.InMemory {
		data = ""
	}
	var listeners []tutti.GlobalListener
	for _, l := range cfg.GlobalListeners {
		listeners = append(listeners, tutti.GlobalListener{ID: l.ID, Type: l.Type, Events: l.Events, Retries: l.Retries, Priority: l.Priority, After: l.After})
	}
	stores := map[string]tutti.DocumentStore{}
	for name, store := range cfg.DocumentStores {
		stores[name] = tutti.DocumentStore(store)
	}
	o := tutti.Options{
		DocumentStores: stores, DocumentStore: cfg.DocumentStore,
		Data: data, Partitions: cfg.Partitions, Logger: slog.Default(), Version: build.Version, Address: address, Hosts: hosts(cfg), TrustedProxies: cfg.TrustedProxies,
		RetentionAge: cfg.RetentionAge, RequestTimeout: cfg.RequestTimeout, ExpressionTimeout: cfg.ExpressionTimeout,
		IDPattern:     cfg.IDPattern,
		RebuildSearch: cfg.RebuildSearch, NoUpgradeCopy: !cfg.UpgradeCopy, BodyLimit: cfg.BodyLimit, DeploymentLimit: cfg.DeploymentLimit, DocumentsLimit: cfg.DocumentsLimit,
		Unrestricted: cfg.Unrestricted, Tenants: cfg.Tenants, GlobalListeners: listeners, UniqueBusinessIDs: cfg.UniqueBusinessIDs,
		GatewayDocumentOrder: cfg.GatewayDocumentOrder,
	}
	if p := cfg.OIDC; cfg.Authentication == "oidc" {
		o.OIDC = &tutti.OIDC{Issuer: p.Issuer, KeysURL: p.KeysURL, LoginURL: p.LoginURL, TokenURL: p.TokenURL, ClientID: p.ClientID, ClientSecret: p.ClientSecret,
			RedirectURL: p.RedirectURL, Scope: p.Scope, Audiences: p.Audiences, UsernameClaim: p.UsernameClaim, ClientClaim: p.ClientClaim, GroupsClaim: p.GroupsClaim,
			PreferUser: p.PreferUser, Skew: time.Duration(p.Skew)}
	}
	return o
}

// exposed tells whether others than this machine reach the cluster.
func (s *server) exposed() bool {
	return management.Exposed(s.apiAt.Addr()) || s.grpcAt != nil && management.Exposed(s.grpcAt.Addr())
}

// url is the address of the API for somebody on this machine.
func (s *server) url() string {
	at := management.URL(s.apiAt.Addr())
	if s.tls != nil {
		at = strings.Replace(at, "http:", "https:", 1)
	}
	return at
}

// hosts are the names of this server: those that were told, those it listens on and the machine's own.
func hosts(cfg config.Config) []string {
	names := slices.Clone(cfg.Hosts)
	for _, address := range []string{cfg.Listen, cfg.Management} {
		if host, _, err := net.SplitHostPort(address); err == nil {
			names = append(names, host)
		}
	}
	if machine, err := os.Hostname(); err == nil {
		names = append(names, machine)
	}
	return names
}

func (s *server) run(server *http.Server, at net.Listener) {
	serve := server.Serve
	if server.TLSConfig != nil {
		serve = func(at net.Listener) error { return server.ServeTLS(at, "", "") }
	}
	if err := serve(at); !errors.Is(err, http.ErrServerClosed) {
		s.failed <- fmt.Errorf("serving %s: %w", at.Addr(), err)
	}
}

// stop lets requests end, then closes the cluster, then the management address, so that probes see it all.
func (s *server) stop() error {
	slog.Info("Stopping: running requests may end.", "within", s.cfg.ShutdownGrace)
	ctx, cancel := context.WithTimeout(context.Background(), s.cfg.ShutdownGrace)
	defer cancel()
	s.phase.set(stopping, s.cluster)
	if s.shelf != nil {
		s.shelf.Close()
	}
	s.stopConnectors()
	calls := s.stopGRPC(ctx)
	drained := make(chan error, 1)
	go func() { drained <- s.api.Shutdown(ctx) }()
	err := s.cluster.Close(ctx) // ends the requests that wait for work, which the line above waits for
	if waited := <-drained; waited != nil {
		slog.Warn("Some requests did not end in time and were cut off.", "within", s.cfg.ShutdownGrace)
		_ = s.api.Close()
	}
	<-calls
	s.stopTraces(ctx)
	if s.management != nil {
		_ = s.management.Close()
	}
	if err != nil {
		return fmt.Errorf("closing the cluster: %w", err)
	}
	slog.Info("Stopped.")
	return nil
}

// abandon undoes a start that failed.
func (s *server) abandon() {
	s.stopTraces(context.Background())
	if s.shelf != nil {
		s.shelf.Close()
	}
	if s.management != nil {
		_ = s.management.Close()
	}
	for _, at := range []net.Listener{s.apiAt, s.manageAt, s.grpcAt} {
		if at != nil {
			_ = at.Close()
		}
	}
}
