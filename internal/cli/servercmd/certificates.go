package servercmd

import (
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"log/slog"
	"os"
	"sync"
	"time"

	"github.com/tutti-io/tutti/internal/config"
)

// certificateCheckInterval is how often the certificate file is checked for changes.
const certificateCheckInterval = time.Minute

// loadTLSConfig returns the server's TLS configuration, or nil if TLS is not configured.
func loadTLSConfig(c config.TLS) (*tls.Config, error) {
	if c.Certificate == "" {
		return nil, nil
	}
	reloader := &certificateReloader{config: c}
	if err := reloader.load(); err != nil {
		return nil, err
	}
	out := &tls.Config{MinVersion: tls.VersionTLS12, GetCertificate: reloader.get}
	if c.ClientAuth == config.None {
		return out, nil
	}
	text, err := os.ReadFile(c.ClientCA)
	if err != nil {
		return nil, fmt.Errorf("reading the client CA file: %w", err)
	}
	if out.ClientCAs = x509.NewCertPool(); !out.ClientCAs.AppendCertsFromPEM(text) {
		return nil, fmt.Errorf("no PEM certificates found in %s", c.ClientCA)
	}
	out.ClientAuth = tls.VerifyClientCertIfGiven
	if c.ClientAuth == config.Need {
		out.ClientAuth = tls.RequireAndVerifyClientCert
	}
	return out, nil
}

// certificateReloader serves a certificate and reloads it when its file changes.
type certificateReloader struct {
	config    config.TLS
	mu        sync.Mutex
	current   *tls.Certificate
	modTime   time.Time // of the certificate file when it was loaded
	checkedAt time.Time
}

func (c *certificateReloader) load() error {
	pair, err := tls.LoadX509KeyPair(c.config.Certificate, c.config.Key)
	if err != nil {
		return fmt.Errorf("read the certificate %s and its key %s: %w", c.config.Certificate, c.config.Key, err)
	}
	c.current, c.checkedAt = &pair, time.Now()
	if file, err := os.Stat(c.config.Certificate); err == nil {
		c.modTime = file.ModTime()
	}
	return nil
}

// get implements tls.Config.GetCertificate. It keeps the previous certificate if reloading fails.
func (c *certificateReloader) get(*tls.ClientHelloInfo) (*tls.Certificate, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if time.Since(c.checkedAt) < certificateCheckInterval {
		return c.current, nil
	}
	c.checkedAt = time.Now()
	if file, err := os.Stat(c.config.Certificate); err != nil || !file.ModTime().Equal(c.modTime) {
		if err := c.load(); err != nil {
			slog.Warn("Reloading the certificate failed; keeping the previous one.", "error", err)
		}
	}
	return c.current, nil
}
