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

// partitions asks the gRPC API how many there are.
func partitions(t *testing.T, at net.Addr, by credentials.TransportCredentials) int32 {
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

func TestTheGRPCAPIListensWhereItIsWanted(t *testing.T) {
	s, screen := served(t, func(c *config.Config) { c.GRPC, c.Partitions = "auto:0", 3 })
	if n := partitions(t, s.grpcAt.Addr(), insecure.NewCredentials()); n != 3 || !strings.Contains(screen, s.grpcAt.Addr().String()) {
		t.Errorf("%d partitions at %v, and the screen says\n%s", n, s.grpcAt.Addr(), screen)
	}
	if s, _ := served(t, nil); s.grpcAt != nil {
		t.Errorf("beside an API that has any free port it listens on %v", s.grpcAt.Addr())
	}
	if s, _ := served(t, func(c *config.Config) { c.GRPC = config.Off }); s.grpcAt != nil {
		t.Errorf("it listens on %v though it is off", s.grpcAt.Addr())
	}
	busy := s.grpcAt.Addr().String()
	c := config.Default()
	c.Data, c.Listen, c.Management, c.GRPC = config.InMemory, "127.0.0.1:0", config.Off, busy
	if _, err := start(t.Context(), testBuild, c, nil); err == nil || !strings.Contains(err.Error(), "--grpc") {
		t.Errorf("an address that is taken: %v", err)
	}
}

func TestTheGRPCAPIHasTheCertificateOfTheOther(t *testing.T) {
	us := newAuthority(t)
	certificate, key, _, _ := us.sign("server", time.Hour)
	s, _ := served(t, func(c *config.Config) {
		c.GRPC, c.TLS = "auto:0", config.TLS{Certificate: certificate, Key: key, ClientAuth: config.None}
	})
	roots := x509.NewCertPool()
	roots.AddCert(us.cert)
	if n := partitions(t, s.grpcAt.Addr(), credentials.NewTLS(&tls.Config{RootCAs: roots})); n != 1 {
		t.Errorf("%d partitions", n)
	}
}
