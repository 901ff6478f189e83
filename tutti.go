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
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/auth/oidc"
	"github.com/tutti-io/tutti/internal/cluster"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/globaltables"
	"github.com/tutti-io/tutti/internal/gateway/console"
	"github.com/tutti-io/tutti/internal/gateway/rest"
	"github.com/tutti-io/tutti/internal/readmodel/search"
	"github.com/tutti-io/tutti/internal/storage/datadir"
	"github.com/tutti-io/tutti/internal/storage/document"
	"github.com/tutti-io/tutti/internal/telemetry"
)

// Options is what a cluster can be told. The zero value is a cluster of one partition in memory.
type Options struct {
	// Data is the folder of the store. It is made when it is not there. Empty keeps everything in memory.
	Data string
	// Partitions is the number of partitions, 1 to 1024; 0 stands for 1. A folder keeps the number it was made with.
	Partitions int
	// Logger gets what the cluster has to say; nil stands for slog.Default.
	Logger *slog.Logger
	// Version is what the topology gives as the version of this program.
	Version string

	// Address is the host:port that the topology gives for this node; empty gives none.
	Address string
	// Hosts are the public names under which the API is reached, such as "tutti.example.com"; "*" takes any. Addresses and names that only
	// exist inside of a network need not be told. A request to another name is refused with 403: it may come from a web page of
	// a stranger, who made his own name lead here.
	Hosts []string
	// TrustedProxies are the addresses of proxies in front of the handler. What they say in the header X-Forwarded-For of who sent a request counts
	// where failed logins are limited and in the log; of all others it does not. None are trusted unless told.
	TrustedProxies []netip.Prefix

	// RebuildSearch makes what searches see anew from what lives, where it does not fit the rest of the folder: what had finished is lost
	// where the present read model cannot be used. One that is missing or has fallen behind is built again without being asked.
	RebuildSearch bool

	// NoUpgradeCopy changes a folder of an older version without keeping it as it is first. The copy takes as much space as what searches see.
	NoUpgradeCopy bool

	// RetentionAge is the age at which finished instances are removed; 0 keeps them.
	RetentionAge time.Duration
	// RequestTimeout holds open a request that waits and does not say how long; 0 stands for 10 s.
	RequestTimeout time.Duration
	// ExpressionTimeout ends an expression that neither its steps nor its memory ended; 0 stands for 5 s.
	ExpressionTimeout time.Duration
	// UniqueBusinessIDs refuses to start a process instance (409 ALREADY_EXISTS) while the process has an active one with the same business id.
	UniqueBusinessIDs bool
	// IDPattern is a regular expression that the ids of new users, groups, roles, tenants and mapping rules must match.
	// The default allows ASCII letters, digits and _~@.+-. Ids from an identity provider are not checked.
	IDPattern string
	// GatewayDocumentOrder makes an exclusive gateway take the first sequence flow in the file whose condition is true,
	// as the BPMN specification says. By default it takes the last, as Camunda 8 does.
	GatewayDocumentOrder bool
	// Protected lets in only who logs in, and everybody may do what authorizations give them and nothing else. Otherwise whoever reaches the
	// handler may do everything.
	Protected bool
	// Unrestricted lets those who log in do everything all the same: authorizations do not count.
	Unrestricted bool
	// OIDC is the identity provider that knows who calls; nil: the cluster has users of its own. It needs Protected.
	OIDC *OIDC
	// Tenants keeps tenants apart: callers meet what belongs to their own, and nothing else. Commands have to name the tenant that they are for.
	Tenants bool
	// BodyLimit is the greatest JSON body in bytes; 0 stands for 4 MiB.
	BodyLimit int64
	// DeploymentLimit is the greatest deployment in bytes, all files together; 0 stands for 16 MiB.
	DeploymentLimit int64
	// DocumentsLimit is the greatest upload of documents in bytes, all files together; 0 stands for 1 GiB.
	DocumentsLimit int64
	// DocumentStores are stores of documents in the object storage of others, by name, beside the cluster's own, whose name is local.
	DocumentStores map[string]DocumentStore
	// DocumentStore names the store that takes documents when none is named; empty stands for the cluster's own.
	DocumentStore string

	// Traces is told of process instances, elements, jobs and incidents that have ended; nil: nobody is. Who made it closes it, after the cluster.
	Traces *Traces

	// Several makes this a node of a cluster of several; nil: it is a cluster by itself. It needs a folder.
	Several *Several

	// GlobalListeners are there whenever the cluster is opened with them, beside those that the API makes, and gone when it is opened without.
	GlobalListeners []GlobalListener
}

// Traces sends traces to whoever takes OTLP.
type Traces = telemetry.Exporter

// TraceOptions say where traces go.
type TraceOptions = telemetry.Options

// NewTraces begins to send traces.
func NewTraces(o TraceOptions) *Traces { return telemetry.New(o) }

// OIDC says which identity provider it is, and what the cluster is to it. Issuer is needed, and ClientID for logging in by the browser.
type OIDC = oidc.Config

// DocumentStore configures a document store outside the data directory. objectstore.Config implements it.
type DocumentStore = document.RemoteConfig

// Several says how the nodes of a cluster find each other. All hold everything, and any of them answers anything.
type Several = cluster.Several

// SeenNode is a node of a cluster of several, as another one sees it.
type SeenNode = cluster.Seen

// Cluster is an open cluster. Its methods may be called from any goroutine.
type Cluster struct {
	options Options
	lock    io.Closer
	inner   *cluster.Cluster
	handler http.Handler
	api     *rest.API
	console *console.Console
	gate    gate
	closing sync.Once
	closed  error
}

// Health is how a cluster is at one moment.
type Health struct {
	Ready      bool              // it takes commands and answers searches
	Live       bool              // false: it stopped for a reason that only a restart can mend
	Components map[string]string // what is wrong, by part; an empty text is a part that is well
}

// Open opens a cluster. The error says what is wrong with the folder or the options and what to do about it.
func Open(o Options) (*Cluster, error) {
	idPattern, err := identity.ParseIDPattern(o.IDPattern)
	if err != nil {
		return nil, err
	}
	if o.Partitions == 0 {
		o.Partitions = 1
	}
	if o.Partitions < 1 || o.Partitions > 1024 {
		return nil, fmt.Errorf("expected 1 to 1024 partitions, found %d", o.Partitions)
	}
	if o.Logger == nil {
		o.Logger = slog.Default()
	}
	if o.Several != nil && o.Data == "" {
		return nil, errors.New("a node of several needs a data folder, as it must not forget what it has promised to the others")
	}
	c := &Cluster{options: o}
	var provider *oidc.Provider
	if o.OIDC != nil {
		var err error
		if provider, err = oidc.New(*o.OIDC); err != nil {
			return nil, err
		}
	}
	if o.Data != "" {
		lock, err := datadir.Lock(o.Data)
		if err != nil {
			return nil, err
		}
		c.lock = lock
		if err := datadir.Upgrade(o.Data, !o.NoUpgradeCopy, o.Logger); err != nil {
			return nil, errors.Join(err, c.unlock())
		}
	}
	inner, err := cluster.Open(cluster.Options{Dir: o.Data, Partitions: int32(o.Partitions), Version: o.Version, Logger: o.Logger, Retention: o.RetentionAge,
		IDPattern:  idPattern,
		Expression: o.ExpressionTimeout, RebuildSearch: o.RebuildSearch, UniqueBusinessIDs: o.UniqueBusinessIDs,
		GatewayDocumentOrder: o.GatewayDocumentOrder, Several: o.Several, Traces: o.Traces, API: o.Address,
		DocumentStores: o.DocumentStores, DocumentStore: o.DocumentStore, Checks: identity.Checks{Authorizations: o.Protected && !o.Unrestricted, Tenants: o.Protected && o.Tenants}})
	if err != nil {
		return nil, errors.Join(err, c.unlock())
	}
	c.inner = inner
	if o.Data != "" {
		if err := datadir.RecordFormats(o.Data, o.Version); err != nil {
			return nil, errors.Join(err, inner.Close(), c.unlock())
		}
	}
	c.configureListeners()
	host, port := splitAddress(o.Address)
	c.api = rest.NewAPI(inner, rest.APIOptions{Version: o.Version, Host: host, Port: port, RequestTimeout: o.RequestTimeout, Expression: o.ExpressionTimeout,
		DeploymentLimit: o.DeploymentLimit, Protected: o.Protected, Tenants: o.Tenants,
		Provider: provider, Logger: o.Logger})
	if err := c.serve(); err != nil {
		return nil, errors.Join(err, inner.Close(), c.unlock())
	}
	if err := c.api.ResumeBatchOperations(); err != nil {
		return nil, errors.Join(err, inner.Close(), c.unlock())
	}
	return c, nil
}

// serve puts the console in front of the API: it takes what a browser opens, and leaves everything else to it.
func (c *Cluster) serve() (err error) {
	o, handlers := c.options, c.api.Handlers()
	c.console, err = console.New(console.Options{
		Store: c.inner.Store(), Reader: search.NewReader(c.inner.Store(), o.RequestTimeout).For(search.Everything()),
		CurrentView:    c.api.CurrentView,
		Info:           console.Info{Version: o.Version, Data: o.Data, Partitions: o.Partitions},
		DiskSpace:      func() (uint64, bool) { return c.inner.Free(), c.inner.Full() != "" },
		Timers:         c.inner.Timers,
		OpenSimulation: o.stage,
		Next: rest.New(rest.Options{Handlers: handlers, MaxBody: o.BodyLimit, MaxForm: o.DeploymentLimit, MaxDocuments: o.DocumentsLimit,
			Logger: o.Logger, Middleware: c.api.Authenticate, Version: o.Version}),
	})
	if err != nil {
		return err
	}
	c.handler = rest.TrustProxies(o.TrustedProxies, rest.Protect(o.Hosts, c.gate.guard(c.api.Sessions(c.api.Permissions("/console/rights", c.api.SavedFilters("/console/views", c.api.Nodes("/console/nodes", c.api.RequireFullAccess("/console/", c.console, "/console/events", "/console/series", "/console/idle", "/console/timers"))))))))
	return nil
}

// splitAddress gives what is no address as no host and no port: the topology says it for information only.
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

// HasAdmin tells whether there is anybody who may do everything.
func (c *Cluster) HasAdmin() bool {
	return c.inner.Directory().HasAdmin()
}

// HasUser tells whether the cluster has a user of its own.
func (c *Cluster) HasUser(username string) bool { return c.inner.Directory().User(username) != nil }

// LockSetup sets the key by which the first administrator of a protected cluster can be made, at /setup?key=… or by createAdminUser with the header
// X-Setup-Key. It is to be called before the handler serves. Without a key only MakeAdmin and Introduce make one.
func (c *Cluster) LockSetup(key string) { c.api.SetSetupKey(key) }

// MakeAdmin creates a user who may do everything, unless somebody may already. It tells whether it did.
func (c *Cluster) MakeAdmin(ctx context.Context, username, password string) (made bool, err error) {
	if c.HasAdmin() {
		return false, nil
	}
	_, err = c.inner.Execute(ctx, identity.Principal{}, &globaltables.CreateAdmin{User: identity.User{Username: username, Password: identity.HashPassword(password)}})
	var refused *engine.Rejection
	if errors.As(err, &refused) && refused.Code == engine.Forbidden {
		return false, nil
	}
	return err == nil, err
}

// Introduce sees to it that the directory has some entries: those that are not there are added, all or, with one mistake, none. While other nodes are
// just being lost it tries again until ctx is done: done twice, it is the same.
func (c *Cluster) Introduce(ctx context.Context, entries ...identity.Entry) error {
	for {
		_, err := c.inner.Execute(ctx, identity.Principal{}, &globaltables.SeedIdentity{Entries: entries, ExternalTypes: c.api.ExternalTypes()})
		var refused *engine.Rejection
		if !errors.As(err, &refused) || refused.Code != engine.ResourceExhausted && refused.Code != engine.DeadlineExceeded {
			return err
		}
		select {
		case <-time.After(100 * time.Millisecond):
		case <-ctx.Done():
			return err
		}
	}
}

// Reopen is closed when a node of several has to be closed and opened again to go on, as it was away for so long that it has fetched a copy of the
// others' data.
func (c *Cluster) Reopen() <-chan struct{} { return c.inner.Reopen() }

// Nodes lists the nodes of a cluster of several, in the order of joining; nil: this one is the cluster.
func (c *Cluster) Nodes(ctx context.Context) []SeenNode { return c.inner.Nodes(ctx) }

// Move lets another node decide for a partition, and returns when it does.
func (c *Cluster) Move(ctx context.Context, partition, node int32) error {
	return c.inner.Move(ctx, partition, node)
}

// Dismiss removes a node for good. To come back it has to join as a new one, with an empty data folder.
func (c *Cluster) Dismiss(ctx context.Context, node int32) error { return c.inner.Dismiss(ctx, node) }

// Handler serves the REST API below /v2, and the console at / unless it was built without (tag noconsole). It refuses what web pages of other
// origins send, and names that Options.Hosts does not know.
func (c *Cluster) Handler() http.Handler { return c.handler }

// Part is the Handler for a part of this program: it needs no login, calls by its own name, and may do what the role may. It must not be served.
func (c *Cluster) Part(name, role string) http.Handler {
	return rest.AsInternalClient(name, role, c.handler)
}

// Health tells how the cluster is, without waiting for anything.
func (c *Cluster) Health() Health {
	h := Health{Live: true, Components: map[string]string{"readModel": "", "journal": ""}}
	for _, p := range c.inner.Partitions() {
		text := ""
		if p.Err != nil {
			text, h.Live = p.Err.Error(), false
		}
		h.Components["partition-"+strconv.Itoa(int(p.Number))] = text
	}
	apart, restart := c.inner.Connected()
	if apart != nil {
		h.Components["nodes"] = apart.Error()
	}
	h.Live = h.Live && !restart
	h.Ready = h.Live && apart == nil && !c.gate.isClosed()
	if err := c.inner.Damage(); err != nil {
		h.Components["journal"], h.Ready = err.Error(), false
	}
	h.Components["disk"] = c.inner.Full() // short of space it goes on with what it has
	if err := c.inner.Store().Err(); err != nil {
		h.Components["readModel"], h.Ready = err.Error(), false
	}
	return h
}

// Metrics registers what the cluster measures.
func (c *Cluster) Metrics(r prometheus.Registerer) { r.MustRegister(c.inner.Collector()) }

// Rest is how a cluster is while nothing happens in it.
type Rest struct {
	NextDue time.Time // by the cluster's clock, when a timer, the end of a job's time, of a backoff or of a message's life is due; zero: nothing is
	NewJobs bool      // some became available since Settle was called last
}

// Settle waits until the cluster is at rest: everything that follows from what was asked so far has happened, and nothing
// more will before somebody asks for something or the clock moves on. Jobs and user tasks that wait are at rest.
func (c *Cluster) Settle(ctx context.Context) (Rest, error) {
	inner, err := c.inner.Settle(ctx)
	rest := Rest{NewJobs: inner.NewJobs}
	if inner.NextDue != 0 {
		rest.NextDue = time.UnixMilli(inner.NextDue)
	}
	return rest, err
}

// Purge removes everything from a cluster in memory: definitions, instances and their history, messages, variables. Its clock
// follows the machine's again. Nobody else may use the cluster meanwhile. A cluster with a folder refuses it.
func (c *Cluster) Purge(ctx context.Context) error { return c.inner.Purge(ctx) }

// Backup writes the data folder as it was at one moment after the call, as a tar archive; the cluster goes on meanwhile. Unpacked into an
// empty folder it is a data folder again. A cluster in memory has none.
func (c *Cluster) Backup(ctx context.Context, w io.Writer) error { return c.inner.Backup(ctx, w) }

// Close ends the cluster: it takes no new requests, ends those that wait for work, lets the others come to their end
// until ctx is done, and closes the store. Nothing that was answered is lost if ctx ends early. A second call waits for
// the first and returns the same.
func (c *Cluster) Close(ctx context.Context) error {
	c.closing.Do(func() {
		c.console.Close()
		c.closed = errors.Join(c.gate.drain(ctx, c.inner.Close), c.unlock())
	})
	return c.closed
}

func (c *Cluster) unlock() error {
	if c.lock == nil {
		return nil
	}
	return c.lock.Close()
}
