package servercmd

import (
	"context"
	"fmt"
	"log/slog"
	"net"
	"net/http"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/tutti-io/tutti/internal/config"
	"github.com/tutti-io/tutti/internal/gateway/grpc"
	"github.com/tutti-io/tutti/internal/gateway/management"
)

// listenGRPC opens the gRPC listener. With the default --grpc, it skips gRPC if the port is busy or the REST API uses
// an ephemeral port.
func (s *server) listenGRPC() (err error) {
	if s.cfg.GRPC == config.Off {
		return nil
	}
	isDefault := s.cfg.GRPC == config.Default().GRPC
	host, port, err := net.SplitHostPort(s.cfg.GRPC)
	if err != nil {
		return err
	}
	if apiHost, apiPort, err := net.SplitHostPort(s.cfg.Listen); host == config.Auto && err == nil {
		if isDefault && apiPort == "0" {
			return nil
		}
		host = apiHost
	}
	s.grpcListener, err = management.ListenWithLimit(net.JoinHostPort(host, port), "grpc", grpc.MaxConnections,
		s.cfg.TrustedProxies)
	if err != nil && isDefault {
		slog.Warn("The gRPC API is disabled because its port is unavailable.", "error", err)
		return nil
	}
	return err
}

// serveGRPC serves gRPC calls through the REST handler in the background and registers their metrics.
func (s *server) serveGRPC(handler http.Handler, metrics prometheus.Registerer) {
	if s.grpcListener == nil {
		return
	}
	s.grpc = grpc.NewServer(grpc.Options{
		Handler:        handler,
		IsStarting:     true,
		TLS:            s.tls,
		MaxMessage:     s.cfg.MaxBodySize,
		MaxDeployment:  s.cfg.MaxDeploymentSize,
		TrustedProxies: s.cfg.TrustedProxies,
	})
	metrics.MustRegister(s.grpc.Metrics())
	go func() {
		if err := s.grpc.Serve(s.grpcListener); err != nil {
			s.failed <- fmt.Errorf("serving %s: %w", s.grpcListener.Addr(), err)
		}
	}()
}

// stopGRPC drains gRPC calls until ctx is done. The returned channel is closed when the server has stopped.
func (s *server) stopGRPC(ctx context.Context) <-chan struct{} {
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		if s.grpc != nil {
			s.grpc.Stop(ctx)
		}
	}()
	return ended
}
