package servercmd

import (
	"context"
	"net/http"

	"github.com/tutti-io/tutti/internal/connector"
	"github.com/tutti-io/tutti/internal/gateway/basepath"
	"github.com/tutti-io/tutti/internal/gateway/management"
	"github.com/tutti-io/tutti/internal/gateway/rest"
)

// listenWebhooks opens the separate listener for webhooks, if one is configured. It responds with 503 until
// routeWebhooks is called.
func (s *server) listenWebhooks() (err error) {
	if !s.cfg.Connectors.Enabled || s.cfg.Connectors.Listen == "" {
		return nil
	}
	s.webhookListener, err = management.Listen(s.cfg.Connectors.Listen, "connectors-listen", s.cfg.TrustedProxies...)
	if err != nil {
		return err
	}
	s.webhookGate = newStartupGate(s.cfg, &s.joinErr)
	s.webhooks = management.NewServer(s.webhookGate)
	s.webhooks.TLSConfig = s.tls.Clone()
	go s.serveHTTP(s.webhooks, s.webhookListener)
	return nil
}

// routeWebhooks serves the webhooks on their separate listener, or else returns their handler for the API's listener.
// It returns nil if the API's listener serves no webhooks.
func (s *server) routeWebhooks() http.Handler {
	if s.connectors == nil {
		return nil
	}
	handler := rest.TrustProxies(s.cfg.TrustedProxies, rest.Protect(allowedHosts(s.cfg), s.connectors.Webhooks()))
	if s.webhooks == nil {
		return handler
	}
	mux := http.NewServeMux()
	mux.Handle(connector.Path, handler)
	s.webhookGate.open(basepath.Handler(s.cfg.ContextPath, s.cfg.TrustedProxies, mux))
	return nil
}

// webhookURL returns the URL below which local clients reach the webhooks.
func (s *server) webhookURL() string {
	listener := s.apiListener
	if s.webhookListener != nil {
		listener = s.webhookListener
	}
	return s.urlOf(listener) + s.cfg.ContextPath + connector.Path
}

// stopWebhooks closes the separate listener for webhooks and waits for its requests until ctx is done.
func (s *server) stopWebhooks(ctx context.Context) {
	if s.webhooks != nil && s.webhooks.Shutdown(ctx) != nil {
		_ = s.webhooks.Close()
	}
}
