// Package exporter implements the sinks of package stream, Kafka and webhooks, and their public event format. Only the
// binary imports it, so that programs that embed the engine do not link a Kafka client.
package exporter

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"log/slog"
	"maps"
	"os"
	"slices"

	"github.com/tutti-io/tutti/internal/config"
	"github.com/tutti-io/tutti/internal/stream"
)

type sink interface {
	stream.Sink
	target() string // see stream.Exporter.Target
	close()
}

// Open validates the settings and returns the exporters in the order of their names. A destination that is unreachable
// is no error. The caller must call Close after closing the cluster.
func Open(ctx context.Context, settings map[string]config.Exporter, log *slog.Logger) ([]*stream.Exporter, error) {
	var all []*stream.Exporter
	for _, name := range slices.Sorted(maps.Keys(settings)) {
		e, err := open(ctx, name, settings[name], log.With("exporter", name))
		if err != nil {
			Close(all)
			return nil, fmt.Errorf("exporter %s: %w", name, err)
		}
		all = append(all, e)
	}
	return all, nil
}

// Close closes the connections of exporters that Open returned.
func Close(exporters []*stream.Exporter) {
	for _, e := range exporters {
		e.Sink.(sink).close()
	}
}

func open(ctx context.Context, name string, c config.Exporter, log *slog.Logger) (*stream.Exporter, error) {
	f, err := newFilter(c)
	if err != nil {
		return nil, err
	}
	tlsConfig, err := loadTLS(c.TLS)
	if err != nil {
		return nil, err
	}
	var s sink
	if len(c.Kafka.Brokers) > 0 {
		s, err = openKafka(ctx, c, tlsConfig, log)
	} else {
		s, err = newWebhook(c, tlsConfig, log)
	}
	if err != nil {
		return nil, err
	}
	return &stream.Exporter{
		Name: name, Target: s.target(), Sink: s, Kinds: f.kinds, Accepts: f.accepts,
		MaxBacklogBytes: c.MaxBacklog, Backpressure: c.OnOverflow == config.Backpressure,
	}, nil
}

// loadTLS returns nil if no TLS setting is present.
func loadTLS(c config.ExporterTLS) (*tls.Config, error) {
	if c == (config.ExporterTLS{}) {
		return nil, nil
	}
	t := &tls.Config{}
	if c.CA != "" {
		text, err := os.ReadFile(c.CA)
		if err != nil {
			return nil, fmt.Errorf("tls.ca: %w", err)
		}
		if t.RootCAs = x509.NewCertPool(); !t.RootCAs.AppendCertsFromPEM(text) {
			return nil, fmt.Errorf("tls.ca: expected PEM certificates in %s, found none", c.CA)
		}
	}
	if c.Certificate != "" || c.Key != "" {
		// The files are read for each connection, so that a renewed certificate needs no restart.
		t.GetClientCertificate = func(*tls.CertificateRequestInfo) (*tls.Certificate, error) {
			pair, err := tls.LoadX509KeyPair(c.Certificate, c.Key)
			return &pair, err
		}
		if _, err := t.GetClientCertificate(nil); err != nil {
			return nil, fmt.Errorf("expected tls.certificate and tls.key to name a pair of PEM files: %w", err)
		}
	}
	return t, nil
}
