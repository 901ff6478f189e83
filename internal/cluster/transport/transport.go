// Package transport carries calls between the nodes of a cluster over gRPC with mutual TLS. Requests and responses are
// opaque bytes.
package transport

import (
	"context"
	"errors"
	"net"
	"strings"
	"sync"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/backoff"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/keepalive"
	"google.golang.org/grpc/peer"
	"google.golang.org/grpc/status"
)

// MaxMessageBytes limits a request or response.
const MaxMessageBytes = 256 << 20

const (
	methodPrefix = "/tutti.Node/"
	maxCalls     = 1 << 15 // concurrent calls per connection
	windowBytes  = 4 << 20 // a fixed flow control window saves the pings that would estimate one
	stopTimeout  = time.Second
)

// Transport is the endpoint of one node. It is safe for concurrent use after Serve.
type Transport struct {
	listener    net.Listener
	address     string
	credentials credentials.TransportCredentials
	server      *grpc.Server

	mu          sync.Mutex
	connections map[string]*grpc.ClientConn // by address; nil after Close
}

// New returns a transport that owns listener and that other nodes reach at address.
func New(listener net.Listener, address string) *Transport {
	return &Transport{listener: listener, address: address, connections: map[string]*grpc.ClientConn{}}
}

// Address returns the address at which other nodes reach this one.
func (t *Transport) Address() string { return t.address }

// Serve starts to pass the calls of nodes that have the same secret to handle.
func (t *Transport) Serve(
	secret []byte, handle func(ctx context.Context, method string, request []byte) ([]byte, error),
) error {
	config, err := tlsConfig(secret)
	if err != nil {
		return err
	}
	t.credentials = credentials.NewTLS(config)
	t.server = grpc.NewServer(
		grpc.Creds(t.credentials), grpc.ForceServerCodec(rawCodec{}), grpc.ConnectionTimeout(5*time.Second),
		grpc.MaxRecvMsgSize(MaxMessageBytes), grpc.MaxConcurrentStreams(maxCalls), grpc.NumStreamWorkers(16),
		grpc.StaticStreamWindowSize(windowBytes), grpc.StaticConnWindowSize(windowBytes),
		grpc.KeepaliveEnforcementPolicy(keepalive.EnforcementPolicy{MinTime: time.Second}),
		grpc.UnknownServiceHandler(func(_ any, stream grpc.ServerStream) error {
			var request []byte
			if err := stream.RecvMsg(&request); err != nil {
				return err
			}
			method, _ := grpc.MethodFromServerStream(stream)
			response, err := handle(stream.Context(), strings.TrimPrefix(method, methodPrefix), request)
			if err != nil {
				return err
			}
			return stream.SendMsg(&response)
		}))
	go func() { _ = t.server.Serve(t.listener) }() // returns when the listener is closed
	return nil
}

// Call sends a request and returns the response. If wasSent is false, the other node has not received the request.
func (t *Transport) Call(
	ctx context.Context, address, method string, request []byte,
) (response []byte, wasSent bool, err error) {
	connection, err := t.connect(address)
	if err != nil {
		return nil, false, err
	}
	var reached peer.Peer // set only if gRPC has opened a stream
	if err := connection.Invoke(ctx, methodPrefix+method, &request, &response, grpc.Peer(&reached)); err != nil {
		return nil, reached.Addr != nil, errors.New(status.Convert(err).Message())
	}
	return response, true, nil
}

func (t *Transport) connect(address string) (*grpc.ClientConn, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.connections == nil {
		return nil, net.ErrClosed
	}
	if connection := t.connections[address]; connection != nil {
		return connection, nil
	}
	connection, err := grpc.NewClient("passthrough:///"+address,
		grpc.WithTransportCredentials(t.credentials), grpc.WithNoProxy(), grpc.WithDisableRetry(),
		grpc.WithDefaultCallOptions(grpc.ForceCodec(rawCodec{}), grpc.MaxCallRecvMsgSize(MaxMessageBytes)),
		grpc.WithStaticStreamWindowSize(windowBytes), grpc.WithStaticConnWindowSize(windowBytes),
		grpc.WithKeepaliveParams(keepalive.ClientParameters{Time: 10 * time.Second, Timeout: 5 * time.Second}),
		grpc.WithConnectParams(grpc.ConnectParams{
			Backoff:           backoff.Config{BaseDelay: 20 * time.Millisecond, Multiplier: 2, MaxDelay: time.Second / 2},
			MinConnectTimeout: 3 * time.Second,
		}))
	if err == nil {
		t.connections[address] = connection
	}
	return connection, err
}

// Disconnect closes the connection to a node, which ends the calls to it.
func (t *Transport) Disconnect(address string) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if connection := t.connections[address]; connection != nil {
		delete(t.connections, address)
		go connection.Close() // can block for seconds if the node is unresponsive
	}
}

// Close stops listening, briefly waits for the calls of other nodes, and closes all connections.
func (t *Transport) Close() {
	if t.server != nil {
		abort := time.AfterFunc(stopTimeout, t.server.Stop)
		t.server.GracefulStop()
		abort.Stop()
	}
	_ = t.listener.Close() // the server may have closed it
	t.mu.Lock()
	defer t.mu.Unlock()
	for _, connection := range t.connections {
		go connection.Close()
	}
	t.connections = nil
}

// rawCodec passes messages of the type *[]byte through.
type rawCodec struct{}

func (rawCodec) Name() string                  { return "raw" }
func (rawCodec) Marshal(v any) ([]byte, error) { return *v.(*[]byte), nil }

func (rawCodec) Unmarshal(data []byte, v any) error {
	*v.(*[]byte) = data
	return nil
}
