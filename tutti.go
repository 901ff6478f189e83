package tutti

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"net/netip"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/auth/oidc"
	"github.com/tutti-io/tutti/internal/cluster"
	"github.com/tutti-io/tutti/internal/cluster/maintenance"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/globaltables"
	"github.com/tutti-io/tutti/internal/gateway/basepath"
	"github.com/tutti-io/tutti/internal/gateway/console"
	"github.com/tutti-io/tutti/internal/gateway/rest"
	"github.com/tutti-io/tutti/internal/quota"
	"github.com/tutti-io/tutti/internal/readmodel/search"
	"github.com/tutti-io/tutti/internal/service"
	"github.com/tutti-io/tutti/internal/storage/backup"
	"github.com/tutti-io/tutti/internal/storage/datadir"
	"github.com/tutti-io/tutti/internal/storage/document"
	"github.com/tutti-io/tutti/internal/stream"
	"github.com/tutti-io/tutti/internal/telemetry"
)

// Options configures a [Cluster]. The zero value is an in-memory cluster with one partition and no authentication.
type Options struct {
	// Data is the path of the data directory, which is created if needed. If empty, all data is kept in memory.
	Data string
	// Partitions is the number of partitions, up to 1024. The default is that of an existing data directory, where it
	// cannot be changed, or 1.
	Partitions int
	// Logger receives the cluster's log. The default is slog.Default().
	Logger *slog.Logger
	// Version is the program version reported by the topology endpoint and recorded in backups.
	Version string

	// Address is the optional host:port that the topology endpoint reports for this node.
	Address string
	// Hosts lists the public host names of the API, such as "tutti.example.com"; "*" allows any. IP addresses and private
	// network names are always allowed. Requests for other hosts are rejected with 403 to prevent DNS rebinding.
	Hosts []string
	// TrustedProxies lists the reverse proxies whose X-Forwarded-For header determines the client address for logging and
	// login rate limits. By default no proxy is trusted.
	TrustedProxies []netip.Prefix
	// ContextPath, such as "/tutti", makes the handler serve everything below that path as well as at the root. A trusted
	// or loopback proxy that removes a prefix names it in the header X-Forwarded-Prefix instead.
	ContextPath string
	// CORSOrigins lists the origins, such as "https://app.example.com", whose web pages may call the API.
	CORSOrigins []string

	// RebuildSearch forces a rebuild of the read model from the engine state. If the existing read model is unusable, the
	// history of finished instances is lost. A missing or outdated read model is rebuilt even without this option.
	RebuildSearch bool

	// NoUpgradeCopy skips the safety copy that is made before upgrading a data directory of an older version. The copy
	// needs as much disk space as the read model.
	NoUpgradeCopy bool

	// RetentionAge is how long finished process instances are kept. Zero keeps them forever.
	RetentionAge time.Duration
	// ProcessRetention overrides RetentionAge by process id. Called instances are deleted with their root instance.
	ProcessRetention map[string]time.Duration
	// RequestTimeout applies to blocking requests that do not set their own timeout. The default is 10 seconds.
	RequestTimeout time.Duration
	// AnalyticsByAssignee lets the console's Analytics page show user task times per assignee.
	AnalyticsByAssignee bool
	// ExpressionTimeout limits the evaluation of one FEEL expression, in addition to the step and memory limits. The
	// default is 5 seconds.
	ExpressionTimeout time.Duration
	// UniqueBusinessIDs rejects a new process instance with 409 ALREADY_EXISTS if an active instance of the same process
	// has its business id.
	UniqueBusinessIDs bool
	// IDPattern is a regular expression that the ids of new users, groups, roles, tenants and mapping rules must match.
	// The default allows ASCII letters, digits and _~@.+-. Ids from an identity provider are not checked.
	IDPattern string
	// GatewayDocumentOrder makes an exclusive gateway take the first sequence flow in the file whose condition is true,
	// as the BPMN specification says. By default it takes the last, as Camunda 8 does.
	GatewayDocumentOrder bool
	// Protected requires authentication and enforces authorizations. If false, every caller has full access.
	Protected bool
	// Unrestricted disables authorization checks in a protected cluster: every authenticated caller has all permissions.
	Unrestricted bool
	// MinPasswordLength is the least number of characters in a password that is set through the API or the console.
	MinPasswordLength int
	// OIDC authenticates callers with an OpenID Connect provider instead of built-in users. It requires Protected.
	OIDC *OIDC
	// Tenants enables multi-tenancy: commands must name a tenant, and callers of a protected cluster can access only their
	// own tenants.
	Tenants bool
	// Quotas limits the request rate, active instances and document bytes of tenants and callers.
	Quotas Quotas
	// BodyLimit is the maximum size of a JSON request body in bytes. The default is 4 MiB.
	BodyLimit int64
	// DeploymentLimit is the maximum total size of a deployment in bytes. The default is 16 MiB.
	DeploymentLimit int64
	// DocumentsLimit is the maximum total size of a document upload in bytes. The default is 1 GiB.
	DocumentsLimit int64
	// DocumentStores configures document stores in object storage, by name, in addition to the built-in store "local".
	DocumentStores map[string]DocumentStore
	// DocumentStore names the store for requests that do not select one. The default is "local".
	DocumentStore string

	// Secrets provides the values of camunda.secrets.NAME to job workers and to API callers with the permission REVEAL.
	Secrets SecretStore
	// JobOnlySecrets provides further secrets to job workers. The API does not list or reveal them.
	JobOnlySecrets SecretStore
	// SecretRules assigns secrets to tenants. Without a rule, only the tenant <default> can use a secret.
	SecretRules []SecretRule
	// BuiltInConnectors reserves the REST connector's jobs for the connectors of the tutti binary. It is not a stable API.
	BuiltInConnectors bool

	// Traces, if set, exports a span for each finished process instance, element, job and incident. Close it after closing
	// the cluster.
	Traces *TraceExporter

	// Database makes the tutti binary a node of a cluster on PostgreSQL, with Data as its cache. It is not a stable API.
	Database *DatabaseOptions

	// GlobalListeners replaces the listeners configured at the previous start. Listeners created through the API are kept.
	GlobalListeners []GlobalListener

	// OnDataReplaced is called after a purge or restore, before requests are served again. Use it to create users and
	// to clear caches. It must not send requests to the cluster's handler. An error leaves the cluster unavailable.
	OnDataReplaced func() error
	// Backups is the backup directory of the tutti binary. Embedding programs use [Cluster.Backup] instead.
	Backups *backup.Repository
	// Exporters are the event exporters of the tutti binary. They are not a stable API.
	Exporters []*stream.Exporter

	rateClock func() time.Time // replaces the clock of request rates in tests
}

// TraceExporter sends spans to an OpenTelemetry (OTLP) endpoint.
type TraceExporter = telemetry.Exporter

// TraceOptions configures a [TraceExporter].
type TraceOptions = telemetry.Options

// NewTraceExporter starts an exporter for Options.Traces. The caller must close it.
func NewTraceExporter(o TraceOptions) *TraceExporter { return telemetry.New(o) }

// OIDC configures an OpenID Connect provider. Issuer is required, and ClientID or Audiences. Browser login
// requires ClientID.
type OIDC = oidc.Config

// DocumentStore configures a document store outside the data directory. objectstore.Config implements it.
type DocumentStore = document.RemoteConfig

// NodeStatus describes a member of a multi-node cluster.
type NodeStatus = cluster.NodeStatus

// Cluster is a running workflow engine, or the local node of a multi-node cluster. It is safe for concurrent use.
type Cluster struct {
	options     Options
	lock        io.Closer
	idPattern   identity.IDPattern
	provider    *oidc.Provider // nil without OIDC
	maintenance *maintenance.Controller
	handler     http.Handler
	latest      atomic.Pointer[generation]
	serving     atomic.Pointer[generation] // lags behind latest while Options.OnDataReplaced runs
	reopenErr   atomic.Pointer[error]      // set if the stores could not be opened after a purge or restore
	joinErr     atomic.Pointer[error]      // set while the node fails to join its cluster again
	background  *service.Group
	refusals    quota.Metrics
	closeOnce   sync.Once
	closeErr    error
}

// Health is the result of a health check.
type Health struct {
	Ready      bool              // whether the node accepts commands and searches
	Live       bool              // false after a failure that requires a restart
	Components map[string]string // error message by component name; empty for a healthy component
}

// Open starts a cluster and recovers its state from the data directory, if there is one. It fails if the options are
// invalid or the directory is locked, corrupt or incompatible. The caller must call [Cluster.Close].
func Open(o Options) (*Cluster, error) {
	idPattern, err := identity.ParseIDPattern(o.IDPattern)
	if err != nil {
		return nil, err
	}
	if o.Partitions < 0 || o.Partitions > cluster.MaxPartitions {
		return nil, fmt.Errorf("expected 1 to %d partitions, found %d", cluster.MaxPartitions, o.Partitions)
	}
	if o.Logger == nil {
		o.Logger = slog.Default()
	}
	if o.Database != nil && (o.Data == "" || o.RebuildSearch) {
		return nil, errors.New("--database needs a cache directory in --data, and cannot be combined with --reindex")
	}
	c := &Cluster{options: o, idPattern: idPattern, background: service.NewGroup(), refusals: quota.NewMetrics()}
	contextPath, err := basepath.Parse(o.ContextPath)
	if err := errors.Join(err, rest.CheckOrigins(o.CORSOrigins), o.validateQuotas()); err != nil {
		return nil, err
	}
	if o.OIDC != nil {
		if c.provider, err = oidc.New(*o.OIDC); err != nil {
			return nil, err
		}
		if len(c.provider.Config().Audiences) == 0 {
			return nil, errors.New("OIDC requires an audience, or the tokens of other applications would be accepted: " +
				"set the client id (tutti.oidc.client-id) or the audiences (tutti.oidc.audiences)")
		}
	}
	open := c.openSingleNode
	if o.Database != nil {
		open = c.openMember
	}
	if err := open(); err != nil {
		return nil, errors.Join(err, c.unlock())
	}
	c.handler = rest.StripPhysicalTenant(rest.Protect(o.Hosts, http.HandlerFunc(c.serveHTTP)))
	c.handler = rest.TrustProxies(o.TrustedProxies, rest.AllowOrigins(o.CORSOrigins, c.handler))
	c.handler = basepath.Handler(contextPath, o.TrustedProxies, c.handler)
	return c, nil
}

// openSingleNode opens the data directory, or the stores in memory.
func (c *Cluster) openSingleNode() (err error) {
	o := c.options
	if o.Data != "" {
		if c.lock, err = datadir.Lock(o.Data); err != nil {
			return err
		}
	}
	c.maintenance = maintenance.New(maintenance.Options{
		Dir: o.Data, Backups: o.Backups, Logger: o.Logger, Reopen: c.reopen,
		Partitions:    func() int32 { return c.node().PartitionCount() },
		SetRecovering: func(recovering bool) { c.node().SetRecovering(recovering) },
	})
	if err := c.maintenance.Load(); err != nil {
		return err
	}
	g, err := c.openGeneration(o)
	c.latest.Store(g)
	c.serving.Store(g)
	return err
}

// openGeneration opens the stores and builds the API on them.
func (c *Cluster) openGeneration(o Options) (*generation, error) {
	var database *cluster.DatabaseOptions
	var control datadir.Control
	if o.Database != nil {
		database = &o.Database.DatabaseOptions
	} else {
		control = c.maintenance.State()
	}
	hasDataDir := o.Data != "" && database == nil
	if hasDataDir {
		if err := datadir.Upgrade(o.Data, !o.NoUpgradeCopy, o.Logger); err != nil {
			return nil, err
		}
	}
	inner, err := cluster.Open(cluster.Options{
		Dir:                  o.Data,
		Partitions:           int32(o.Partitions),
		Version:              o.Version,
		Logger:               o.Logger,
		Retention:            o.RetentionAge,
		ProcessRetention:     o.ProcessRetention,
		IDPattern:            c.idPattern,
		KeyFloor:             control.KeyFloor,
		Recovering:           control.Recovering,
		ExpressionTimeout:    o.ExpressionTimeout,
		RebuildSearch:        o.RebuildSearch,
		UniqueBusinessIDs:    o.UniqueBusinessIDs,
		GatewayDocumentOrder: o.GatewayDocumentOrder,
		Database:             database,
		Quotas:               o.Quotas,
		QuotaMetrics:         c.refusals,
		Traces:               o.Traces,
		Exporters:            o.Exporters,
		ExportingStatus:      c.maintenance.ExportingStatus,
		APIAddress:           o.Address,
		DocumentStores:       o.DocumentStores,
		DocumentStore:        o.DocumentStore,
		Checks: identity.Checks{
			Authorizations: o.Protected && !o.Unrestricted,
			Tenants:        o.Protected && o.Tenants,
		},
	})
	if err != nil {
		return nil, err
	}
	g := &generation{inner: inner, replaced: make(chan struct{})}
	if hasDataDir {
		if err := datadir.RecordFormats(o.Data, o.Version); err != nil {
			return nil, errors.Join(err, inner.Close())
		}
	}
	g.configureListeners(o)
	host, port := splitAddress(o.Address)
	g.api = rest.NewAPI(inner, rest.APIOptions{
		Version:             o.Version,
		Host:                host,
		Port:                port,
		RequestTimeout:      o.RequestTimeout,
		AnalyticsByAssignee: o.AnalyticsByAssignee,
		Expression:          o.ExpressionTimeout,
		BodyLimit:           o.BodyLimit,
		DeploymentLimit:     o.DeploymentLimit,
		Protected:           o.Protected,
		MinPasswordLength:   o.MinPasswordLength,
		Tenants:             o.Tenants,
		Provider:            c.provider,
		Quotas:              o.Quotas,
		QuotaMetrics:        c.refusals,
		Secrets:             o.Secrets,
		JobOnlySecrets:      o.JobOnlySecrets,
		SecretRules:         o.SecretRules,
		BuiltInConnectors:   o.BuiltInConnectors,
		Maintenance:         c.maintenance,
		Logger:              o.Logger,
	})
	if err := g.buildHandler(o); err != nil {
		return nil, errors.Join(err, inner.Close())
	}
	if err := g.api.ResumeBatchOperations(); err != nil {
		return nil, errors.Join(err, inner.Close())
	}
	return g, nil
}

// buildHandler assembles the HTTP handler: middleware first, then the console, which passes other paths on to the REST
// API.
func (g *generation) buildHandler(o Options) (err error) {
	if o.rateClock == nil {
		o.rateClock = time.Now
	}
	handlers, limiter := g.api.Handlers(), rest.NewRateLimiter(g.api, o.rateClock)
	if o.Database != nil {
		o.Data = "PostgreSQL"
	}
	g.console, err = console.New(console.Options{
		Store: g.inner.Store(), Reader: search.NewReader(g.inner.Store(), o.RequestTimeout).For(search.FullAccess()),
		CurrentView:    g.api.CurrentView,
		Caller:         func(r *http.Request) string { return rest.CallerKey(g.api, r) },
		Now:            g.inner.Now,
		Info:           console.Info{Version: o.Version, Data: o.Data, Partitions: int(g.inner.PartitionCount())},
		DiskSpace:      func() (uint64, bool) { return g.inner.FreeDiskBytes(), g.inner.DiskWarning() != "" },
		Timers:         g.inner.Timers,
		ImportChanges:  g.inner.ImportChanges,
		OpenSimulation: o.openSimulation,
		Next: rest.New(rest.Options{
			Handlers:     handlers,
			MaxBody:      o.BodyLimit,
			MaxForm:      o.DeploymentLimit,
			MaxDocuments: o.DocumentsLimit,
			Logger:       o.Logger,
			Middleware:   limiter.Authenticate,
			Version:      o.Version,
		}),
	})
	if err != nil {
		return err
	}
	routes := g.api.RequireFullAccess("/console/", g.console,
		"/console/events", "/console/activity", "/console/idle-jobs", "/console/timers", "/console/clock")
	routes = rest.Downloads(g.api, "/console/export", routes)
	routes = g.api.Nodes("/console/nodes", routes)
	routes = g.api.ConsoleStatistics("/console/statistics", routes)
	routes = g.api.ConsoleTasks("/console/tasks", routes)
	routes = g.api.ConsoleIdentity("/console/identity", routes)
	routes = g.api.SavedFilters("/console/saved-filters", routes)
	routes = g.api.Permissions("/console/permissions", routes)
	routes = g.api.Exporters("/console/exporters", routes)
	routes = limiter.Console(routes)
	g.handler = g.api.Sessions(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if strings.HasPrefix(r.URL.Path, "/console") {
			routes.ServeHTTP(w, r)
		} else { // API requests skip the handlers of the console's routes
			g.console.ServeHTTP(w, r)
		}
	}))
	return nil
}

// splitAddress parses host:port. It returns zero values for invalid input, since the address is only informational.
func splitAddress(address string) (string, int32) {
	host, port, err := net.SplitHostPort(address)
	if err != nil {
		return "", 0
	}
	number, err := strconv.ParseUint(port, 10, 16)
	if err != nil {
		return "", 0
	}
	return host, int32(number)
}

// HasAdmin reports whether the cluster has an administrator.
func (c *Cluster) HasAdmin() bool {
	return c.node().Directory().HasAdmin()
}

// HasUser reports whether a built-in user with the given name exists.
func (c *Cluster) HasUser(username string) bool { return c.node().Directory().User(username) != nil }

// SetSetupKey sets the secret needed to create the first administrator of a protected cluster over HTTP, at
// /setup?key=… or with the X-Setup-Key header of createAdminUser. Call it before serving requests. Without a key, only
// [Cluster.CreateAdmin] and [Cluster.SeedIdentity] can create one. A purge or restore clears the key; set it again in
// Options.OnDataReplaced.
func (c *Cluster) SetSetupKey(key string) { c.latest.Load().api.SetSetupKey(key) }

// CreateAdmin creates an administrator unless one exists, and reports whether it did.
func (c *Cluster) CreateAdmin(ctx context.Context, username, password string) (created bool, err error) {
	if c.HasAdmin() {
		return false, nil
	}
	_, err = c.node().Execute(ctx, identity.Principal{}, &globaltables.CreateAdmin{
		User: identity.User{Username: username, Password: identity.HashPassword(password)},
	})
	var rejection *engine.Rejection
	if errors.As(err, &rejection) && rejection.Code == engine.Forbidden {
		return false, nil
	}
	return err == nil, err
}

// SeedIdentity atomically creates those of the given users, roles and other identity entries that do not exist yet. It
// is idempotent, and retries during overload or failover until ctx is done.
func (c *Cluster) SeedIdentity(ctx context.Context, entries ...identity.Entry) error {
	for {
		_, err := c.node().Execute(ctx, identity.Principal{},
			&globaltables.SeedIdentity{Entries: entries, ExternalTypes: c.latest.Load().api.ExternalTypes()})
		var rejection *engine.Rejection
		if !errors.As(err, &rejection) || rejection.Code != engine.ResourceExhausted &&
			rejection.Code != engine.Unavailable && rejection.Code != engine.DeadlineExceeded {
			return err
		}
		select {
		case <-time.After(100 * time.Millisecond):
		case <-c.node().SessionEnded():
			return err
		case <-ctx.Done():
			return err
		}
	}
}

// PartitionCount returns the number of partitions.
func (c *Cluster) PartitionCount() int { return int(c.node().PartitionCount()) }

// Nodes returns the members of a multi-node cluster ordered by number, or nil for a single node.
func (c *Cluster) Nodes(ctx context.Context) []NodeStatus { return c.node().Nodes(ctx) }

// MovePartition makes node the leader of partition and waits for the transfer.
func (c *Cluster) MovePartition(ctx context.Context, partition, node int32) error {
	return c.node().MovePartition(ctx, partition, node)
}

// Handler returns the handler for the REST API under /v2 and, unless built with the noconsole tag, the console at /. It
// rejects cross-origin browser requests and hosts that Options.Hosts does not allow.
func (c *Cluster) Handler() http.Handler { return c.handler }

// InternalHandler returns a handler for in-process components. It skips authentication and executes every request as
// the caller name with the permissions of role. Never expose it on a network.
func (c *Cluster) InternalHandler(name, role string) http.Handler {
	return rest.AsInternalClient(name, role, c.handler)
}

// RequireAdmin wraps next so that, in a protected cluster, it serves only requests whose Authorization header
// identifies a member of the role admin. With Options.Unrestricted, every authenticated caller is admitted.
func (c *Cluster) RequireAdmin(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		rest.RequireAdmin(c.serving.Load().api, next).ServeHTTP(w, r)
	})
}

// Health returns the node's liveness and readiness. It does not block.
func (c *Cluster) Health() Health {
	if err := c.reopenErr.Load(); err != nil {
		return Health{Components: map[string]string{"journal": (*err).Error()}}
	}
	if err := c.joinErr.Load(); err != nil {
		return Health{Live: true, Components: map[string]string{"database": (*err).Error()}}
	}
	g := c.serving.Load()
	h := Health{Live: true, Components: map[string]string{"readModel": "", "journal": ""}}
	leadsAny := false
	for _, p := range g.inner.Partitions() {
		leadsAny = leadsAny || p.IsLocal
		text := ""
		if p.Err != nil {
			text, h.Live = p.Err.Error(), false
		}
		h.Components["partition-"+strconv.Itoa(int(p.Number))] = text
	}
	// With a database the node loads a failed partition again, and serves the others meanwhile if it has any.
	h.Ready = (h.Live || g.inner.HasDatabase() && leadsAny) && !g.gate.isClosed()
	if g.inner.HasDatabase() {
		h.Live, h.Components["database"] = true, ""
	}
	if err := g.inner.DatabaseErr(); err != nil {
		h.Components["database"], h.Ready = err.Error(), false
	}
	if err := g.inner.JournalErr(); err != nil {
		h.Components["journal"], h.Ready = err.Error(), false
	}
	h.Components["disk"] = g.inner.DiskWarning() // low disk space does not affect readiness
	if err := g.inner.ReadModelErr(); err != nil {
		h.Components["readModel"], h.Ready = err.Error(), false
	}
	if g.isRetired.Load() { // its partitions were stopped on purpose
		return Health{Live: true}
	}
	return h
}

// RegisterMetrics registers the cluster's Prometheus metrics with r. It panics if they are already registered.
func (c *Cluster) RegisterMetrics(r prometheus.Registerer) { r.MustRegister(collector{c}, c.refusals) }

// IdleState describes a cluster that has no work in progress.
type IdleState struct {
	// NextDue is the cluster time of the next timer, job timeout, retry backoff or message expiry, or zero if there is
	// none.
	NextDue time.Time
	NewJobs bool // NewJobs reports whether jobs became available since the previous call to WaitIdle.
}

// WaitIdle blocks until all effects of earlier commands have been processed, so that only a new command or the clock
// can cause more work. It does not wait for jobs or user tasks to be completed.
func (c *Cluster) WaitIdle(ctx context.Context) (IdleState, error) {
	inner, err := c.node().WaitIdle(ctx)
	idle := IdleState{NewJobs: inner.NewJobs}
	if inner.NextDue != 0 {
		idle.NextDue = time.UnixMilli(inner.NextDue)
	}
	return idle, err
}

// Purge deletes all data of the cluster, including users and sessions, and resets its clock.
// Requests that arrive meanwhile wait. Keys are not reused. Backups and documents in object storage are kept. Once the
// purge has begun, it is not affected by ctx.
func (c *Cluster) Purge(ctx context.Context) error {
	if err := ctx.Err(); err != nil {
		return err
	}
	_, err := c.maintenance.Purge(false)
	return err
}

// Reset is a faster [Cluster.Purge] for an in-memory cluster that is not used concurrently. It waits until the cluster
// is idle, and may skip Options.GlobalListeners and Options.OnDataReplaced.
func (c *Cluster) Reset(ctx context.Context) error {
	if c.maintenance.State() != (datadir.Control{}) && c.options.Data == "" { // the mode may need a reset too
		return c.Purge(ctx)
	}
	return c.node().Purge(ctx)
}

// Maintenance returns the controller behind the management endpoints of the tutti binary. It is not a stable API.
func (c *Cluster) Maintenance() *maintenance.Controller { return c.maintenance }

// Backup writes a consistent snapshot of the data directory to w as a tar archive while the cluster keeps running. See
// [Restore]. It fails for an in-memory cluster.
func (c *Cluster) Backup(ctx context.Context, w io.Writer) error { return c.node().Backup(ctx, w) }

// Close shuts the cluster down gracefully: it rejects new requests, ends long polls, closes the stores and waits for
// requests in flight until ctx is done. Acknowledged commands are durable even if ctx ends early. Further calls wait
// for the first and return its result.
func (c *Cluster) Close(ctx context.Context) error {
	c.closeOnce.Do(func() {
		c.maintenance.Close()
		c.background.Stop()
		c.background.Wait()
		g := c.latest.Load()
		g.console.Close()
		c.closeErr = errors.Join(g.gate.drain(ctx, g.inner.Close), c.unlock())
	})
	return c.closeErr
}

func (c *Cluster) unlock() error {
	if c.lock == nil {
		return nil
	}
	return c.lock.Close()
}
