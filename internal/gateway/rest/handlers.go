package rest

import (
	"bytes"
	"context"
	"errors"
	"log/slog"
	"net/http"
	"sync/atomic"
	"time"

	"github.com/tutti-io/tutti/internal/auth/oidc"
	"github.com/tutti-io/tutti/internal/cluster"
	"github.com/tutti-io/tutti/internal/cluster/maintenance"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/gateway/contract"
	"github.com/tutti-io/tutti/internal/quota"
	"github.com/tutti-io/tutti/internal/readmodel/search"
	"github.com/tutti-io/tutti/internal/secretstore"
)

// API implements the contract's operations on a cluster. Larger groups of handlers have their own types.
type API struct {
	cluster         *cluster.Cluster
	reader          *search.Reader
	unrestricted    *search.View // view without permission or tenant filters
	options         APIOptions
	passwords       *passwordVerifier
	logins          loginAuditor
	denials         sharedDenialLimiter
	views           viewCache
	countsDocuments bool         // some owner has a quota of document bytes
	setupKey        string       // required to create the first administrator; empty disables setup
	outageLoggedAt  atomic.Int64 // Unix time of the last identity provider warning
}

// APIOptions configures an API.
type APIOptions struct {
	Version         string
	RequestTimeout  time.Duration // default 10 s
	Expression      time.Duration // time limit for evaluating an expression; default 5 s
	BodyLimit       int64         // reported in the system configuration; see Options.MaxBody
	DeploymentLimit int64         // total bytes per deployment; default 16 MiB
	Host            string        // reported in the topology
	Port            int32
	Protected       bool           // authentication is required
	Provider        *oidc.Provider // nil means password authentication
	Logger          *slog.Logger
	Tenants         bool // multi-tenancy is enabled

	MinPasswordLength int // in characters, for passwords that callers choose

	Quotas       quota.Config  // those of the cluster
	QuotaMetrics quota.Metrics // required with Quotas

	AnalyticsByAssignee bool // analytics include user task times per assignee

	Maintenance *maintenance.Controller // the default keeps its state in memory and has no backups

	Secrets        secretstore.Store // optional
	JobOnlySecrets secretstore.Store // optional; never listed or revealed
	SecretRules    secretstore.Rules
	// BuiltInConnectors reserves the REST connector's jobs for the internal client with ConnectorRole, if Protected.
	BuiltInConnectors bool
}

// NewAPI returns the API of a cluster.
func NewAPI(c *cluster.Cluster, o APIOptions) *API {
	if o.RequestTimeout <= 0 {
		o.RequestTimeout = 10 * time.Second
	}
	if o.DeploymentLimit <= 0 {
		o.DeploymentLimit = 16 << 20
	}
	if o.Logger == nil {
		o.Logger = slog.New(slog.DiscardHandler)
	}
	if o.Maintenance == nil {
		options := maintenance.Options{Logger: o.Logger, SetRecovering: c.SetRecovering}
		if c.HasDatabase() {
			options.Database = c
		}
		o.Maintenance = maintenance.New(options)
	}
	reader := search.NewReader(c.Store(), o.RequestTimeout)
	a := &API{
		cluster:      c,
		reader:       reader,
		unrestricted: reader.For(search.FullAccess()),
		options:      o,
		passwords:    newPasswordVerifier(c.Directory, o.Logger),
	}
	a.countsDocuments = o.Quotas.Has(quota.DocumentBytes)
	a.logins.api, a.passwords.onFailure = a, a.logins.recordFailure
	c.OnBatchSearches(a.batches().startSearches)
	return a
}

// Handlers returns the handlers of all implemented operations.
func (a *API) Handlers() *contract.Handlers {
	h := &contract.Handlers{}
	a.registerInstanceCommands(h)
	a.batches().register(h)
	a.batches().registerSuspension(h)
	a.registerJobCommands(h)
	a.registerUserTaskCommands(h)
	a.registerEventCommands(h)
	agentHandlers{a}.register(h)
	a.registerDeployments(h)
	documentHandlers{a}.register(h)
	a.registerEvaluations(h)
	a.batches().registerDecisionHistory(h)
	a.registerClusterVariables(h)
	secretHandlers{a}.register(h)
	identityHandlers{a}.register(h)
	apiTokens{a}.register(h)
	a.registerGlobalListeners(h)
	a.registerSystem(h)
	backupHandlers{a}.register(h)
	maintenanceHandlers{a}.register(h)
	(&clusterStatusHandlers{api: a}).register(h)
	queryHandlers{a}.register(h)
	a.addTenantChecks(h)
	return h
}

// execute runs a command as the request's caller and returns its reply as R.
func execute[R any](ctx context.Context, a *API, cmd engine.Command) (R, error) {
	return executeWithTimeout[R](ctx, a, a.options.RequestTimeout, cmd)
}

func executeWithTimeout[R any](
	ctx context.Context, a *API, limit time.Duration, cmd engine.Command,
) (reply R, err error) {
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	v, err := a.cluster.Execute(ctx, requestInfoFrom(ctx).principal, cmd)
	if err != nil {
		return reply, commandProblem(err)
	}
	reply, _ = v.(R)
	return reply, nil
}

// clampMillis caps a duration at 100 years. Some clients send the largest integer to mean forever, which would overflow
// a deadline.
func clampMillis(millis int64) int64 { return min(millis, 100*365*24*time.Hour.Milliseconds()) }

// cloneVariables copies a variables object, because a command can outlive the request body. It returns nil for other
// values.
func cloneVariables(j contract.JSON) []byte {
	if !j.IsObject() {
		return nil
	}
	return bytes.Clone(j)
}

// orEmptyObject returns doc, or {} if doc is empty.
func orEmptyObject(doc []byte) contract.JSON {
	if len(doc) == 0 {
		return contract.JSON("{}")
	}
	return doc
}

// commandProblem converts a command error to a problem.
func commandProblem(err error) error {
	var r *engine.Rejection
	if errors.As(err, &r) {
		if r.Quota != nil {
			return resourceExhausted(r.Message)
		}
		return &Problem{Status: statusByCode[r.Code], Title: string(r.Code), Detail: r.Message}
	}
	if errors.Is(err, cluster.ErrStopped) {
		return &Problem{Status: http.StatusServiceUnavailable, Title: "UNAVAILABLE",
			Detail: "The server is stopping; the command was not executed. Retry when the server is available."}
	}
	return &Problem{Status: http.StatusServiceUnavailable, Title: "UNAVAILABLE",
		Detail: "The command was not executed because its partition stopped after a storage failure: " + err.Error()}
}

// StatusOf returns the HTTP status of a rejection, and 500 for other errors.
func StatusOf(err error) int {
	if r, ok := errors.AsType[*engine.Rejection](err); ok {
		return statusByCode[r.Code]
	}
	return http.StatusInternalServerError
}

var statusByCode = map[engine.Code]int{
	engine.InvalidArgument:   http.StatusBadRequest,
	engine.NotFound:          http.StatusNotFound,
	engine.InvalidState:      http.StatusConflict,
	engine.AlreadyExists:     http.StatusConflict,
	engine.Forbidden:         http.StatusForbidden,
	engine.ProcessingError:   http.StatusInternalServerError,
	engine.ResourceExhausted: http.StatusServiceUnavailable,
	engine.Unavailable:       http.StatusServiceUnavailable,
	engine.DeadlineExceeded:  http.StatusGatewayTimeout,
}
