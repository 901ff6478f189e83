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

// renewal is how often the certificate's file is looked at: what renews it need not restart the server.
const renewal = time.Minute

// certificates reads what the settings name; nil stands for plain HTTP.
func certificates(c config.TLS) (*tls.Config, error) {
	if c.Certificate == "" {
		return nil, nil
	}
	own := &certificate{config: c}
	if err := own.read(); err != nil {
		return nil, err
	}
	out := &tls.Config{MinVersion: tls.VersionTLS12, GetCertificate: own.get}
	if c.ClientAuth == config.None {
		return out, nil
	}
	text, err := os.ReadFile(c.Clients)
	if err != nil {
		return nil, fmt.Errorf("read the certificates that sign those of clients: %w", err)
	}
	if out.ClientCAs = x509.NewCertPool(); !out.ClientCAs.AppendCertsFromPEM(text) {
		return nil, fmt.Errorf("expected certificates in %s, such as begin with -----BEGIN CERTIFICATE-----, found none", c.Clients)
	}
	out.ClientAuth = tls.VerifyClientCertIfGiven
	if c.ClientAuth == config.Need {
		out.ClientAuth = tls.RequireAndVerifyClientCert
	}
	return out, nil
}

// certificate is that of the server, as its files say.
type certificate struct {
	config config.TLS
	mu     sync.Mutex
	now    *tls.Certificate
	of     time.Time // when the file was written
	looked time.Time
}

func (c *certificate) read() error {
	pair, err := tls.LoadX509KeyPair(c.config.Certificate, c.config.Key)
	if err != nil {
		return fmt.Errorf("read the certificate %s and its key %s: %w", c.config.Certificate, c.config.Key, err)
	}
	c.now, c.looked = &pair, time.Now()
	if file, err := os.Stat(c.config.Certificate); err == nil {
		c.of = file.ModTime()
	}
	return nil
}

// get goes on with the old certificate while there is no good new one.
func (c *certificate) get(*tls.ClientHelloInfo) (*tls.Certificate, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if time.Since(c.looked) < renewal {
		return c.now, nil
	}
	c.looked = time.Now()
	if file, err := os.Stat(c.config.Certificate); err != nil || !file.ModTime().Equal(c.of) {
		if err := c.read(); err != nil {
			slog.Warn("The new certificate cannot be used; the old one stays.", "error", err)
		}
	}
	return c.now, nil
}
