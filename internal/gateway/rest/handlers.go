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
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/gateway/contract"
	"github.com/tutti-io/tutti/internal/readmodel/search"
)

// API carries out the operations of the contract on a cluster.
type API struct {
	cluster    *cluster.Cluster
	reader     *search.Reader
	everything *search.View // of somebody who may see everything
	o          APIOptions
	logins     *logins
	refusals   refusals
	views      views
	setupKey   string       // what it takes to make the first administrator; empty: nobody can by the API
	outageTold atomic.Int64 // when the log last heard that the identity provider fails, in seconds
}

// APIOptions says how operations behave where the request does not.
type APIOptions struct {
	Version         string
	RequestTimeout  time.Duration // of a request that waits; 0: 10 s
	Expression      time.Duration // after which an expression is given up, as the last resort; 0: 5 s
	DeploymentLimit int64         // bytes of all files of a deployment; 0: 16 MiB
	Host            string        // as the topology tells it
	Port            int32
	Protected       bool           // only those who log in may use the API
	Provider        *oidc.Provider // knows everybody who calls; nil: the cluster does, by their passwords
	Logger          *slog.Logger
	Tenants         bool // there are others than the default one: commands say whose they are
}

// NewAPI returns the operations of a cluster.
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
	reader := search.NewReader(c.Store(), o.RequestTimeout)
	return &API{cluster: c, reader: reader, everything: reader.For(search.Everything()), o: o, logins: newLogins(c.Directory, o.Logger), refusals: refusals{now: time.Now}}
}

// Handlers are the operations that are built.
func (a *API) Handlers() *contract.Handlers {
	h := &contract.Handlers{}
	a.instances(h)
	a.batchOperations(h)
	a.jobs(h)
	a.userTasks(h)
	a.messages(h)
	a.deployments(h)
	a.documents(h)
	a.decisions(h)
	a.decisionHistory(h)
	a.clusterVariables(h)
	a.identities(h)
	a.globalListeners(h)
	a.system(h)
	a.searches(h)
	a.tenanted(h)
	return h
}

// do executes a command and returns its reply as R.
func do[R any](ctx context.Context, a *API, cmd engine.Command) (R, error) {
	return doWithin[R](ctx, a, a.o.RequestTimeout, cmd)
}

func doWithin[R any](ctx context.Context, a *API, limit time.Duration, cmd engine.Command) (reply R, err error) {
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	v, err := a.cluster.Execute(ctx, requestOf(ctx).who, cmd)
	if err != nil {
		return reply, problemOf(err)
	}
	reply, _ = v.(R)
	return reply, nil
}

// span is a length of time in milliseconds as a request gives it. Beyond a century it is a century: some clients say "for ever" by the largest
// number, and a deadline has to be a date.
func span(millis int64) int64 { return min(millis, 100*365*24*time.Hour.Milliseconds()) }

// document is a copy of variables: a command may outlive its request, whose memory they lie in.
func document(j contract.JSON) []byte {
	if !j.IsObject() {
		return nil
	}
	return bytes.Clone(j)
}

// orEmpty is a document, or the empty one.
func orEmpty(doc []byte) contract.JSON {
	if len(doc) == 0 {
		return contract.JSON("{}")
	}
	return doc
}

// problemOf says what a failed command means over HTTP.
func problemOf(err error) error {
	var r *engine.Rejection
	if errors.As(err, &r) {
		return &Problem{Status: statuses[r.Code], Title: string(r.Code), Detail: r.Message}
	}
	if errors.Is(err, cluster.ErrStopped) {
		return &Problem{Status: http.StatusServiceUnavailable, Title: "UNAVAILABLE",
			Detail: "The server is stopping; the command was not executed. Send it again when the server is back."}
	}
	return &Problem{Status: http.StatusServiceUnavailable, Title: "UNAVAILABLE",
		Detail: "The command was not executed, as its partition has stopped because the storage failed: " + err.Error()}
}

var statuses = map[engine.Code]int{
	engine.InvalidArgument:   http.StatusBadRequest,
	engine.NotFound:          http.StatusNotFound,
	engine.InvalidState:      http.StatusConflict,
	engine.AlreadyExists:     http.StatusConflict,
	engine.Forbidden:         http.StatusForbidden,
	engine.ProcessingError:   http.StatusInternalServerError,
	engine.ResourceExhausted: http.StatusServiceUnavailable,
	engine.DeadlineExceeded:  http.StatusGatewayTimeout,
}
