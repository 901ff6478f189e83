package grpc

import (
	"cmp"
	"context"
	"crypto/tls"
	"net"
	"net/http"
	"net/netip"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials"
	_ "google.golang.org/grpc/encoding/gzip" // for clients that compress
	"google.golang.org/grpc/health"
	"google.golang.org/grpc/health/grpc_health_v1"
	"google.golang.org/grpc/keepalive"
	"google.golang.org/grpc/reflection"

	"github.com/tutti-io/tutti/internal/gateway/grpc/protocol"
	"github.com/tutti-io/tutti/internal/gateway/memory"
)

// MaxConnections is the number of connections to which the caller of Server.Serve must limit its listener.
const MaxConnections = 2000

// Transport limits.
const (
	maxStreams           = 500              // concurrent calls per connection
	maxActivationRequest = 64 << 10         // bytes
	streamWindowSize     = 64 << 10         // flow-control window per call, in bytes
	connWindowSize       = 1 << 20          // flow-control window per connection, in bytes
	minPingInterval      = 10 * time.Second // between a client's keepalive pings
	headerSize           = 64 << 10
)

// handlerPoolSize is the number of reused handler goroutines, which saves growing a new stack for each call. Further
// concurrent calls get their own goroutines.
const handlerPoolSize = 64

// keepaliveParams detect dead workers, so that their jobs are released, and close idle connections.
var keepaliveParams = keepalive.ServerParameters{
	Time:              30 * time.Second,
	Timeout:           20 * time.Second,
	MaxConnectionIdle: 5 * time.Minute,
}

// Gateway implements the gRPC gateway service.
type Gateway struct {
	protocol.UnimplementedGatewayServer
	handler http.Handler
	memory  *memory.Budget
}

// Options configures a Server.
type Options struct {
	Handler http.Handler // serves the REST API under /v2
	TLS     *tls.Config  // nil means plaintext
	// MaxMessage limits a request message in bytes (default 4 MiB). MaxDeployment limits a deployment (default 16 MiB).
	MaxMessage, MaxDeployment int64
	// Memory is the budget for large messages in flight (default memory.Process). Calls that exceed it are rejected.
	Memory *memory.Budget
	// ReceiveTimeout limits how long a client may take to send a message (default 30 s).
	ReceiveTimeout time.Duration
	// TrustedProxies are exempt from the limits per client address.
	TrustedProxies []netip.Prefix
	// IsStarting makes health checks report NOT_SERVING until Server.MarkStarted is called.
	IsStarting bool
}

// Server serves the gRPC API on a listener.
type Server struct {
	inner     *grpc.Server
	health    *health.Server
	admission *admission
	handled   *prometheus.CounterVec
}

// NewServer returns a server with the gateway, health and reflection services.
func NewServer(o Options) *Server {
	o.MaxMessage, o.MaxDeployment = cmp.Or(o.MaxMessage, 4<<20), cmp.Or(o.MaxDeployment, 16<<20)
	o.ReceiveTimeout = cmp.Or(o.ReceiveTimeout, 30*time.Second)
	if o.Memory == nil {
		o.Memory = memory.Process
	}
	gateway := &Gateway{handler: o.Handler, memory: o.Memory}
	admission := newAdmission(gateway, o.TrustedProxies)
	settings := []grpc.ServerOption{
		grpc.NumStreamWorkers(handlerPoolSize),
		grpc.ForceServerCodecV2(newBudgetedCodec(o.Memory)),
		// The size limit applies to health and reflection only.
		grpc.InTapHandle(admission.tap), grpc.MaxRecvMsgSize(maxActivationRequest),
		grpc.StaticStreamWindowSize(streamWindowSize), grpc.StaticConnWindowSize(connWindowSize),
		grpc.KeepaliveParams(keepaliveParams),
		grpc.MaxConcurrentStreams(maxStreams), grpc.MaxHeaderListSize(headerSize), grpc.ConnectionTimeout(30 * time.Second),
		grpc.KeepaliveEnforcementPolicy(keepalive.EnforcementPolicy{MinTime: minPingInterval, PermitWithoutStream: true}),
	}
	if o.TLS != nil {
		settings = append(settings, grpc.Creds(credentials.NewTLS(o.TLS)))
	}
	s := &Server{
		inner:     grpc.NewServer(settings...),
		health:    health.NewServer(),
		admission: admission,
		handled:   newHandledCounter(),
	}
	s.inner.RegisterService(s.serviceDesc(o), gateway)
	s.health.SetServingStatus(protocol.Gateway_ServiceDesc.ServiceName, grpc_health_v1.HealthCheckResponse_SERVING)
	if o.IsStarting {
		s.health.Shutdown() // reports NOT_SERVING until Resume
	}
	grpc_health_v1.RegisterHealthServer(s.inner, s.health)
	reflection.Register(s.inner)
	return s
}

// MarkStarted makes health checks report SERVING. See Options.IsStarting.
func (s *Server) MarkStarted() { s.health.Resume() }

// Serve accepts connections until Stop is called, and then returns nil. See MaxConnections.
func (s *Server) Serve(at net.Listener) error { return s.inner.Serve(at) }

// Stop rejects new calls and waits for running calls. It cancels them when ctx is done.
func (s *Server) Stop(ctx context.Context) {
	s.health.Shutdown()
	ended := make(chan struct{})
	go func() {
		s.inner.GracefulStop()
		close(ended)
	}()
	select {
	case <-ended:
	case <-ctx.Done():
		s.inner.Stop()
		<-ended
	}
}
