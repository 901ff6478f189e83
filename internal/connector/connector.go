package connector

import (
	"cmp"
	"context"
	"log/slog"
	"net/http"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/client"
	"github.com/tutti-io/tutti/internal/secretstore"
)

// Options configures the connector runtime.
type Options struct {
	Cluster     *client.Client // the gateway must know it as the built-in connector; see secret.Deferred
	Secrets     secretstore.Store
	SecretRules SecretRules
	Egress      EgressPolicy
	Proxies     Proxies
	Limit       int64 // maximum bytes of a response or webhook body; defaults to 4 MiB
	Logger      *slog.Logger

	// Triggers, if set, replaces Cluster for starting instances and publishing messages from webhooks.
	Triggers *client.Client
	// OwnIssuer is the OpenID Connect issuer of the server's own tokens, which are hidden from webhook expressions.
	OwnIssuer string
	// ResponseHeaders names the headers that webhook responses may have in addition to the default ones.
	ResponseHeaders []string
}

// defaultBodyLimit matches the API's default request size limit.
const defaultBodyLimit = 4 << 20

// Connectors is the running connector runtime.
type Connectors struct {
	worker  *client.Worker
	inbound *webhookHandler
	models  *inputCache
}

// Start starts the HTTP connector's job worker and creates the webhook handler.
func Start(o Options) (*Connectors, error) {
	if o.Limit == 0 {
		o.Limit = defaultBodyLimit
	}
	if o.Logger == nil {
		o.Logger = slog.Default()
	}
	if o.Secrets == nil {
		o.Secrets = secretstore.Map{}
	}
	x := newHTTPSender(newProxyRouter(&o.Egress, o.Proxies), o.Limit)
	c := &httpWorker{cluster: o.Cluster, secrets: o.Secrets, rules: o.SecretRules,
		models: &inputCache{cluster: o.Cluster}, sender: x}
	in := &webhookHandler{
		cluster:         cmp.Or(o.Triggers, o.Cluster),
		secrets:         o.Secrets,
		rules:           o.SecretRules,
		limit:           o.Limit,
		budget:          newBodyBudget(o.Limit),
		ownIssuer:       o.OwnIssuer,
		responseHeaders: allowedResponseHeaders(o.ResponseHeaders),
		log:             o.Logger,
		webhooks: &webhookRegistry{
			cluster: o.Cluster,
			log:     o.Logger,
			keys:    &http.Client{Transport: x.http.Transport, Timeout: defaultTimeout},
		},
	}
	worker := o.Cluster.NewWorker(bpmn.RESTConnectorType, c.handle, client.Concurrency(concurrency),
		client.WorkerName("connectors"), client.AssignedTenants())
	if err := worker.Start(context.Background()); err != nil {
		return nil, err
	}
	return &Connectors{worker: worker, inbound: in, models: c.models}, nil
}

// Webhooks returns the handler for requests below Path. Each webhook authenticates callers as its model specifies.
func (c *Connectors) Webhooks() http.Handler { return c.inbound }

// ClearCaches discards the cached process definitions. After a restore, their keys may identify other models.
func (c *Connectors) ClearCaches() {
	c.models.mu.Lock()
	defer c.models.mu.Unlock()
	c.models.inputs = nil
	c.inbound.webhooks.isCleared.Store(true)
}

// Close stops activating jobs and waits for running requests until ctx is done. Unfinished jobs are retried after their
// timeout.
func (c *Connectors) Close(ctx context.Context) error { return c.worker.Shutdown(ctx) }
