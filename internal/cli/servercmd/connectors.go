package servercmd

import (
	"context"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"os"

	"github.com/tutti-io/tutti/client"
	"github.com/tutti-io/tutti/internal/config"
	"github.com/tutti-io/tutti/internal/connector"
	"github.com/tutti-io/tutti/internal/gateway/local"
)

// readConnectors understands the settings of connectors before anything else is begun.
func readConnectors(cfg config.Config) (o connector.Options, err error) {
	if !cfg.Connectors.Enabled {
		return o, nil
	}
	if o.Secrets, err = connector.ReadSecrets(os.Environ(), cfg.Connectors.SecretPrefix, cfg.Connectors.SecretsFile); err != nil {
		return o, err
	}
	if o.Reach.Allow, err = connector.ParseHosts(cfg.Connectors.Allow); err != nil {
		return o, fmt.Errorf("tutti.connectors.allow: %w", err)
	}
	if o.Reach.Deny, err = connector.ParseHosts(cfg.Connectors.Deny); err != nil {
		return o, fmt.Errorf("tutti.connectors.deny: %w", err)
	}
	o.Limit, o.Logger = cfg.BodyLimit, slog.Default()
	return o, nil
}

// startConnectors sets connectors to work on the cluster, as a client with the role connectors.
func (s *server) startConnectors(o connector.Options) (err error) {
	if !s.cfg.Connectors.Enabled {
		return nil
	}
	for _, at := range []net.Listener{s.manageAt} {
		if at == nil {
			continue
		}
		if _, port, err := net.SplitHostPort(at.Addr().String()); err == nil {
			o.Reach.Own = append(o.Reach.Own, port)
		}
	}
	o.Cluster, err = client.New(client.WithoutEnvironment(), client.WithAuth(client.NoAuth()), client.WithLogger(slog.Default()), client.WithMaxResponseSize(1<<30),
		client.WithHTTPClient(&http.Client{Transport: local.Transport{Handler: s.cluster.Part("connectors", "connectors")}}))
	if err != nil {
		return err
	}
	s.connectors, err = connector.Start(o)
	return err
}

// stopConnectors lets requests under way end for half of the time that there is.
func (s *server) stopConnectors() {
	if s.connectors == nil {
		return
	}
	ctx, cancel := context.WithTimeout(context.Background(), s.cfg.ShutdownGrace/2)
	defer cancel()
	if err := s.connectors.Close(ctx); err != nil {
		slog.Warn("Requests of connectors were cut off; they are made again when their jobs are handed out next.", "error", err)
	}
}
