package client

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"os"
	"strings"
	"sync"
	"time"
)

const (
	defaultTimeout         = time.Minute
	defaultMaxResponseSize = 64 << 20
	maxIdleConns           = 256
)

// Client calls a cluster's REST API. It is safe for concurrent use. Call [Client.Close] to release its resources.
type Client struct {
	baseURL         string // includes /v2
	auth            Authenticator
	http            *http.Client
	transport       *http.Transport // nil with WithHTTPClient
	log             *slog.Logger
	hooks           []Hooks
	callDefaults    callOptions
	limiter         *limiter
	budget          *retryBudget
	maxResponseSize int64
	userAgent       []string
	tenantID        string
	renewals        renewalBackoff
	pollInterval    time.Duration // default for Eventually
	workerDefaults  []WorkerOption
	now             func() time.Time

	closed    chan struct{} // closed when new calls are rejected
	closeOnce sync.Once
	mu        sync.Mutex // guards the fields below and orders inFlight.Add before close(closed)
	closing   bool       // new workers are rejected
	inFlight  sync.WaitGroup
	workers   map[*Worker]bool
}

// New creates a client without contacting the cluster. Options override environment variables. The default is
// http://127.0.0.1:8080 without authentication.
//
// The error lists all invalid options and variables.
func New(opts ...Option) (*Client, error) {
	cfg := config{environment: os.LookupEnv, now: time.Now, maxResponseSize: defaultMaxResponseSize}
	var errs []error
	for _, o := range opts {
		if err := o(&cfg); err != nil {
			errs = append(errs, err)
		}
	}
	fromEnvironment, err := readEnvironment(cfg.environment)
	if err != nil {
		errs = append(errs, err)
	}
	if len(errs) > 0 {
		return nil, errors.Join(errs...)
	}
	cfg.settings.mergeEnvironment(fromEnvironment)
	return newClient(&cfg)
}

func newClient(cfg *config) (*Client, error) {
	c := &Client{
		baseURL:         cfg.address + "/v2",
		log:             cfg.logger(os.Stderr),
		hooks:           cfg.hooks,
		maxResponseSize: cfg.maxResponseSize,
		tenantID:        cfg.tenant,
		now:             cfg.now,
		userAgent:       []string{userAgent(cfg.userAgent)},
		closed:          make(chan struct{}),
		workers:         map[*Worker]bool{},
		pollInterval:    cfg.eventualPoll,
	}
	pressure, err := cfg.backpressure()
	if err != nil {
		return nil, err
	}
	c.limiter = newLimiter(pressure, cfg.now, c.notifyLoad)
	c.callDefaults = callOptions{retry: cfg.retryPolicy(), timeout: cfg.timeout}
	if c.callDefaults.timeout == 0 {
		c.callDefaults.timeout = defaultTimeout
	}
	c.budget = newRetryBudget(c.callDefaults.retry.Budget)
	c.workerDefaults = append(cfg.workerOptions(), cfg.workers...)
	if err := c.initHTTPClient(cfg); err != nil {
		return nil, err
	}
	c.auth, err = cfg.authenticator(c.http)
	return c, err
}

// Address returns the cluster's URL without the /v2 suffix.
func (c *Client) Address() string { return strings.TrimSuffix(c.baseURL, "/v2") }

// Authenticate adds the client's credentials to a request that the client does not send itself, such as one to the
// management port of the same cluster.
func (c *Client) Authenticate(ctx context.Context, r *http.Request) error {
	return c.auth.Authenticate(ctx, r)
}

// String describes the client without its credentials.
func (c *Client) String() string { return "client of " + c.baseURL }

// GoString describes the client without its credentials.
func (c *Client) GoString() string { return c.String() }

func userAgent(own string) string {
	name := "tutti-client-go/" + Version()
	if own != "" {
		return own + " " + name
	}
	return name
}

func (c *Client) initHTTPClient(cfg *config) error {
	if cfg.http != nil {
		theirs := *cfg.http
		if theirs.CheckRedirect == nil {
			theirs.CheckRedirect = noRedirects
		}
		c.http = &theirs
		return nil
	}
	secure := cfg.tls
	if secure != nil && cfg.mtls != nil {
		return errors.New("expected one of WithTLS and WithMTLS, found both: put the certificates into the tls.Config")
	}
	if m := cfg.certificates(); m != nil {
		made, err := m.TLSConfig()
		if err != nil {
			return fmt.Errorf("loading the client certificate: %w", err)
		}
		secure = made
	}
	c.transport = &http.Transport{
		Proxy:                 http.ProxyFromEnvironment,
		DialContext:           (&net.Dialer{Timeout: 10 * time.Second, KeepAlive: 30 * time.Second}).DialContext,
		TLSClientConfig:       secure,
		TLSHandshakeTimeout:   10 * time.Second,
		ForceAttemptHTTP2:     true,
		MaxIdleConns:          maxIdleConns,
		MaxIdleConnsPerHost:   maxIdleConns,
		IdleConnTimeout:       90 * time.Second,
		ExpectContinueTimeout: time.Second,
	}
	c.http = &http.Client{Transport: c.transport, CheckRedirect: noRedirects}
	return nil
}

// noRedirects disables redirects. Following one could leak the body and credentials, or turn a command into a GET that
// appears to succeed.
func noRedirects(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }

// beginCall registers an in-flight call. It returns false if the client is closed.
func (c *Client) beginCall() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	select {
	case <-c.closed:
		return false
	default:
		c.inFlight.Add(1)
		return true
	}
}

// Close shuts the client down gracefully. It drains the workers, each for up to its [DrainTimeout], cancels pending
// retries and waits for in-flight calls. Use [Client.Shutdown] to set a deadline.
func (c *Client) Close() error { return c.Shutdown(context.Background()) }

// Shutdown is like [Client.Close], but when ctx is done it cancels running handlers and returns an error.
func (c *Client) Shutdown(ctx context.Context) error {
	c.mu.Lock()
	c.closing = true
	running := make([]*Worker, 0, len(c.workers))
	for w := range c.workers {
		running = append(running, w)
	}
	c.mu.Unlock()
	errs := make([]error, len(running))
	var drained sync.WaitGroup
	for i, w := range running {
		drained.Go(func() { errs[i] = w.Shutdown(ctx) })
	}
	drained.Wait()
	c.closeOnce.Do(func() {
		c.mu.Lock()
		close(c.closed)
		c.mu.Unlock()
	})
	done := make(chan struct{})
	go func() {
		c.inFlight.Wait()
		close(done)
	}()
	select {
	case <-done:
	case <-ctx.Done():
		errs = append(errs, fmt.Errorf("calls were still in flight: %w", ctx.Err()))
	}
	if tokens, ok := c.auth.(*tokenSource); ok {
		tokens.cancelRefresh()
	}
	if c.transport != nil {
		c.transport.CloseIdleConnections()
	}
	return errors.Join(errs...)
}

// tenant returns named, or the default tenant if named is empty.
func (c *Client) tenant(named string) string {
	if named != "" {
		return named
	}
	return c.tenantID
}

func (c *Client) tenants(named []string) []string {
	if len(named) > 0 || c.tenantID == "" {
		return named
	}
	return []string{c.tenantID}
}
