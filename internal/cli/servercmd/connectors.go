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
	"github.com/tutti-io/tutti/internal/gateway/rest"
	"github.com/tutti-io/tutti/internal/quota"
)

// connectorOptions validates the connector settings.
func connectorOptions(cfg config.Config, secrets secretStores) (o connector.Options, err error) {
	if !cfg.Connectors.Enabled {
		return o, nil
	}
	if o.Proxies, err = connector.ProxiesFromEnvironment(os.Getenv); err != nil {
		return o, err
	}
	if o.Egress.Allow, err = connector.ParseHosts(cfg.Connectors.Allow); err != nil {
		return o, fmt.Errorf("tutti.connectors.allow: %w", err)
	}
	if o.Egress.Deny, err = connector.ParseHosts(cfg.Connectors.Deny); err != nil {
		return o, fmt.Errorf("tutti.connectors.deny: %w", err)
	}
	if cfg.AuthMethod == "oidc" {
		o.OwnIssuer = cfg.OIDC.Issuer
	}
	o.ResponseHeaders, o.SecretRules = cfg.Connectors.ResponseHeaders, secrets.rules
	o.Secrets, o.Limit, o.Logger = secrets.all(), cfg.MaxBodySize, slog.Default()
	return o, nil
}

// startConnectors starts the connector runtime as an in-process client with the role "connectors".
func (s *server) startConnectors(o connector.Options) (err error) {
	if !s.cfg.Connectors.Enabled {
		return nil
	}
	o.Egress.IsPublicOnly = s.authEnabled
	for _, at := range []net.Listener{s.managementListener} {
		if at == nil {
			continue
		}
		if _, port, err := net.SplitHostPort(at.Addr().String()); err == nil {
			o.Egress.ManagementPorts = append(o.Egress.ManagementPorts, port)
		}
	}
	options := []client.Option{client.WithoutEnvironment(), client.WithAuth(client.NoAuth()),
		client.WithLogger(slog.Default()), client.WithMaxResponseSize(1 << 30),
		client.WithHTTPClient(&http.Client{
			Transport: local.Transport{Handler: s.cluster.InternalHandler("connectors", rest.ConnectorRole)},
		})}
	if o.Cluster, err = client.New(options...); err != nil {
		return err
	}
	// All tenants share these clients, so a refusal for one tenant must not make them wait or reduce their concurrency.
	if s.cfg.Quotas.Has(quota.RequestRate) || s.cfg.Quotas.Has(quota.ActiveInstances) {
		options = append(options, client.WithBackpressure(client.Legacy), client.WithRetry(client.Retry{Attempts: 1}))
		if o.Triggers, err = client.New(options...); err != nil {
			return err
		}
	}
	s.connectors, err = connector.Start(o)
	return err
}

// stopConnectors waits up to half the shutdown grace period for in-flight connector requests.
func (s *server) stopConnectors() {
	if s.connectors == nil {
		return
	}
	ctx, cancel := context.WithTimeout(context.Background(), s.cfg.ShutdownGrace/2)
	defer cancel()
	if err := s.connectors.Close(ctx); err != nil {
		slog.Warn("Connector requests were aborted; they will be retried when their jobs are activated again.", "error", err)
	}
}
