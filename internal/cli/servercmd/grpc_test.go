package servercmd

import (
	"crypto/tls"
	"crypto/x509"
	"net"
	"strings"
	"testing"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/credentials/insecure"

	"github.com/tutti-io/tutti/internal/config"
	"github.com/tutti-io/tutti/internal/gateway/grpc/protocol"
)

func grpcPartitionCount(t *testing.T, at net.Addr, by credentials.TransportCredentials) int32 {
	t.Helper()
	connection, err := grpc.NewClient(at.String(), grpc.WithTransportCredentials(by))
	if err != nil {
		t.Fatal(err)
	}
	defer connection.Close()
	topology, err := protocol.NewGatewayClient(connection).Topology(t.Context(), &protocol.TopologyRequest{})
	if err != nil {
		t.Fatal(err)
	}
	return topology.PartitionsCount
}

func TestGRPCListenAddress(t *testing.T) {
	s, banner := startTestServer(t, func(c *config.Config) { c.GRPC, c.Partitions = "auto:0", 3 })
	if n := grpcPartitionCount(t, s.grpcListener.Addr(), insecure.NewCredentials()); n != 3 ||
		!strings.Contains(banner, s.grpcListener.Addr().String()) {
		t.Errorf("%d partitions at %v, and the banner is\n%s", n, s.grpcListener.Addr(), banner)
	}
	if s, _ := startTestServer(t, nil); s.grpcListener != nil {
		t.Errorf("with an ephemeral REST port, gRPC listens on %v", s.grpcListener.Addr())
	}
	if s, _ := startTestServer(t, func(c *config.Config) { c.GRPC = config.Off }); s.grpcListener != nil {
		t.Errorf("it listens on %v though it is off", s.grpcListener.Addr())
	}
	busy := s.grpcListener.Addr().String()
	c := config.Default()
	c.Data, c.Listen, c.Management, c.GRPC = config.InMemory, "127.0.0.1:0", config.Off, busy
	if _, err := startServer(t.Context(), testBuild, c, nil); err == nil || !strings.Contains(err.Error(), "--grpc") {
		t.Errorf("an address that is taken: %v", err)
	}
}

func TestGRPCUsesRESTCertificate(t *testing.T) {
	ca := newAuthority(t)
	certificate, key, _, _ := ca.sign("server", time.Hour)
	s, _ := startTestServer(t, func(c *config.Config) {
		c.GRPC, c.TLS = "auto:0", config.TLS{Certificate: certificate, Key: key, ClientAuth: config.None}
		c.Auth = config.Off
	})
	roots := x509.NewCertPool()
	roots.AddCert(ca.cert)
	if n := grpcPartitionCount(t, s.grpcListener.Addr(), credentials.NewTLS(&tls.Config{RootCAs: roots})); n != 1 {
		t.Errorf("%d partitions", n)
	}
}
