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

// listenGRPC takes the address of the gRPC API, if it is to have one. Where nobody asked for it, it stays away from an API that has any free port, and
// from a port that is taken.
func (s *server) listenGRPC() (err error) {
	if s.cfg.GRPC == config.Off {
		return nil
	}
	unasked := s.cfg.GRPC == config.Default().GRPC
	host, port, err := net.SplitHostPort(s.cfg.GRPC)
	if err != nil {
		return err
	}
	if beside, own, err := net.SplitHostPort(s.cfg.Listen); host == config.Auto && err == nil {
		if unasked && own == "0" {
			return nil
		}
		host = beside
	}
	s.grpcAt, err = management.Listen(net.JoinHostPort(host, port), "grpc")
	if err != nil && unasked {
		slog.Warn("There is no gRPC API, as its port cannot be had.", "error", err)
		return nil
	}
	return err
}

// serveGRPC answers calls by the API's handler, and counts them.
func (s *server) serveGRPC(handler http.Handler, metrics prometheus.Registerer) {
	if s.grpcAt == nil {
		return
	}
	s.grpc = grpc.NewServer(grpc.Options{Handler: handler, TLS: s.tls, MaxMessage: s.cfg.BodyLimit, MaxDeployment: s.cfg.DeploymentLimit})
	metrics.MustRegister(s.grpc.Handled())
	go func() {
		if err := s.grpc.Serve(s.grpcAt); err != nil {
			s.failed <- fmt.Errorf("serving %s: %w", s.grpcAt.Addr(), err)
		}
	}()
}

// stopGRPC lets calls end until ctx is done. The channel is closed then.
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
