package client

import (
	"crypto/tls"
	"errors"
	"fmt"
	"log/slog"
	"math"
	"net/http"
	"strings"
	"time"
)

// Option configures a client in [New]. Options override environment variables.
type Option func(*config) error

// config collects the options and environment settings for New.
type config struct {
	settings
	auth            Authenticator
	oauth           *OAuthConfig
	mtls            *MTLS
	tls             *tls.Config
	http            *http.Client
	log             *slog.Logger
	hooks           []Hooks
	retry           Retry
	pressure        *Backpressure
	timeout         time.Duration
	maxResponseSize int64
	userAgent       string
	workers         []WorkerOption
	environment     func(string) (string, bool)
	now             func() time.Time
}

// WithAddress sets the cluster's URL, such as "http://127.0.0.1:8080". The /v2 suffix is optional.
func WithAddress(address string) Option {
	return func(c *config) error {
		base, err := baseAddress(address)
		if err != nil {
			return fmt.Errorf("WithAddress: %w", err)
		}
		c.address = base
		return nil
	}
}

// WithAuth sets the authenticator: [NoAuth], [BasicAuth], [BearerToken], [OAuth] or an [AuthFunc].
func WithAuth(a Authenticator) Option {
	return func(c *config) error {
		if a == nil {
			return errors.New("WithAuth: expected an Authenticator, found nil: use NoAuth to send no credentials")
		}
		c.auth = a
		return nil
	}
}

// WithBasicAuth sends a name and a password with every request.
func WithBasicAuth(user, password string) Option { return WithAuth(BasicAuth(user, password)) }

// WithOAuth authenticates with the OAuth client credentials grant.
func WithOAuth(o OAuthConfig) Option {
	return func(c *config) error {
		c.oauth = &o
		return nil
	}
}

// WithMTLS sets the client certificate and trusted CAs.
func WithMTLS(m MTLS) Option {
	return func(c *config) error {
		c.mtls = &m
		return nil
	}
}

// WithTLS sets the TLS configuration.
func WithTLS(t *tls.Config) Option {
	return func(c *config) error {
		c.tls = t
		return nil
	}
}

// WithHTTPClient sends requests through h. TLS options do not apply to h, and [Client.Close] does not close its
// connections.
func WithHTTPClient(h *http.Client) Option {
	return func(c *config) error {
		c.http = h
		return nil
	}
}

// WithLogger sets the logger. Calls are logged at Debug, retries at Info and worker failures at Warn and Error. The
// default logs to stderr at CAMUNDA_SDK_LOG_LEVEL, or Warn.
func WithLogger(l *slog.Logger) Option {
	return func(c *config) error {
		c.log = l
		return nil
	}
}

// WithHooks adds hooks. They run in the order they were added.
func WithHooks(h Hooks) Option {
	return func(c *config) error {
		c.hooks = append(c.hooks, h)
		return nil
	}
}

// WithRetry sets the retry policy.
func WithRetry(r Retry) Option {
	return func(c *config) error {
		c.retry = r
		return nil
	}
}

// WithBackpressure sets the policy: [Balanced], [Conservative], [Aggressive], [Legacy] or [Strict].
func WithBackpressure(b Backpressure) Option {
	return func(c *config) error {
		c.pressure = &b
		return nil
	}
}

// WithTimeout sets the timeout per attempt. Zero means one minute; a negative value disables it. A long poll gets at
// least its request timeout plus ten seconds.
func WithTimeout(d time.Duration) Option {
	return func(c *config) error {
		c.timeout = d
		return nil
	}
}

// WithMaxResponseSize limits response bodies, except downloads. The default is 64 MiB.
func WithMaxResponseSize(bytes int64) Option {
	return func(c *config) error {
		if bytes <= 0 {
			return fmt.Errorf("WithMaxResponseSize: expected at least one byte, found %d", bytes)
		}
		c.maxResponseSize = min(bytes, math.MaxInt64-1) // one extra byte is read to detect oversized bodies
		return nil
	}
}

// WithTenant sets the default tenant.
func WithTenant(id string) Option {
	return func(c *config) error {
		c.tenant = id
		return nil
	}
}

// WithUserAgent prepends name to the User-Agent header.
func WithUserAgent(name string) Option {
	return func(c *config) error {
		c.userAgent = strings.TrimSpace(name)
		return nil
	}
}

// WithWorkerDefaults sets default options for all workers.
func WithWorkerDefaults(opts ...WorkerOption) Option {
	return func(c *config) error {
		c.workers = append(c.workers, opts...)
		return nil
	}
}

// WithoutEnvironment ignores environment variables.
func WithoutEnvironment() Option {
	return WithEnvironment(func(string) (string, bool) { return "", false })
}

// WithEnvironment reads lookup instead of the environment.
func WithEnvironment(lookup func(string) (string, bool)) Option {
	return func(c *config) error {
		c.environment = lookup
		return nil
	}
}

// CallOption changes one call.
type CallOption func(*callOptions)

type callOptions struct {
	retry      Retry
	timeout    time.Duration
	idempotent bool
	query      []queryOption
	tenant     string
}

// queryOption is a query parameter set by a CallOption. Operations without that parameter reject it.
type queryOption struct{ option, name, value string }

func withQuery(option, name, value string) CallOption {
	return func(o *callOptions) { o.query = append(o.query, queryOption{option, name, value}) }
}

// FullValues disables the truncation of long values in a variable search.
func FullValues() CallOption { return withQuery("FullValues", "truncateValues", "false") }

// DocumentStore selects a document store instead of the default one.
func DocumentStore(id string) CallOption { return withQuery("DocumentStore", "storeId", id) }

// WithDocumentID sets the ID of the document that [Client.CreateDocument] creates.
func WithDocumentID(id string) CallOption { return withQuery("WithDocumentID", "documentId", id) }

// ContentHash passes the hash from a document reference. The cluster rejects the request if it does not match.
func ContentHash(hash string) CallOption { return withQuery("ContentHash", "contentHash", hash) }

// OnlyTenant restricts a search or a document operation to one of the caller's tenants. An uploaded document then
// belongs only to that tenant. It has no effect without multi-tenancy.
func OnlyTenant(id string) CallOption {
	return func(o *callOptions) { o.tenant = id }
}

// NoRetry sends a call once.
func NoRetry() CallOption {
	return func(o *callOptions) { o.retry.Attempts = 1 }
}

// Attempts sends a call at most n times.
func Attempts(n int) CallOption {
	return func(o *callOptions) { o.retry.Attempts = max(n, 1) }
}

// Idempotent allows retrying a call that may already have been executed, such as publishing a message with an ID.
func Idempotent() CallOption {
	return func(o *callOptions) { o.idempotent = true }
}

// Timeout sets the timeout per attempt. A negative value disables it.
func Timeout(d time.Duration) CallOption {
	return func(o *callOptions) { o.timeout = d }
}
