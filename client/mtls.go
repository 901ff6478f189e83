package client

import (
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"log/slog"
	"os"
)

// MTLS configures the client certificate and trusted CAs. Each part is a file path or inline PEM; inline PEM takes
// precedence.
type MTLS struct {
	CertFile, KeyFile, CAFile string
	Cert, Key, CA             []byte
	// Passphrase decrypts a PKCS#8 key (PBES2 with PBKDF2 and AES) or a legacy encrypted PEM key.
	Passphrase string
}

// String describes the configuration without the key and passphrase.
func (m MTLS) String() string {
	part := func(text []byte, file string) string {
		switch {
		case len(text) > 0:
			return "as text"
		case file != "":
			return file
		}
		return "none"
	}
	return fmt.Sprintf("certificate %s, key %s, trusted certificates %s",
		part(m.Cert, m.CertFile), part(m.Key, m.KeyFile), part(m.CA, m.CAFile))
}

// GoString redacts the key and its passphrase.
func (m MTLS) GoString() string { return m.String() }

// LogValue redacts the key and its passphrase.
func (m MTLS) LogValue() slog.Value { return slog.StringValue(m.String()) }

func (m MTLS) isZero() bool {
	return m.CertFile == "" && m.KeyFile == "" && m.CAFile == "" && len(m.Cert) == 0 && len(m.Key) == 0 && len(m.CA) == 0
}

func loadPEM(text []byte, file, what string) ([]byte, error) {
	if len(text) > 0 {
		return text, nil
	}
	if file == "" {
		return nil, nil
	}
	data, err := os.ReadFile(file)
	if err != nil {
		return nil, fmt.Errorf("reading the %s: %w", what, err)
	}
	return data, nil
}

// TLSConfig reads the certificates and the key, and returns a client configuration with them.
func (m MTLS) TLSConfig() (*tls.Config, error) {
	cert, certErr := loadPEM(m.Cert, m.CertFile, "certificate")
	key, keyErr := loadPEM(m.Key, m.KeyFile, "key of the certificate")
	ca, caErr := loadPEM(m.CA, m.CAFile, "certificates to trust")
	if err := errors.Join(certErr, keyErr, caErr); err != nil {
		return nil, err
	}
	c := &tls.Config{MinVersion: tls.VersionTLS12}
	if (cert == nil) != (key == nil) {
		return nil, errors.New("expected a certificate and its key, found only one of them")
	}
	if cert != nil {
		key, err := m.decryptKey(key)
		if err != nil {
			return nil, err
		}
		pair, err := tls.X509KeyPair(cert, key)
		if err != nil {
			return nil, fmt.Errorf("reading the certificate and its key: %w", err)
		}
		c.Certificates = []tls.Certificate{pair}
	}
	if ca != nil {
		c.RootCAs = x509.NewCertPool()
		if !c.RootCAs.AppendCertsFromPEM(ca) {
			return nil, errors.New("expected certificates to trust as PEM, found none that can be read")
		}
	}
	return c, nil
}

// decryptKey decrypts a PEM key. An unencrypted key is returned unchanged.
func (m MTLS) decryptKey(text []byte) ([]byte, error) {
	for rest := text; ; {
		block, after := pem.Decode(rest)
		if block == nil {
			return text, nil // tls.X509KeyPair reports malformed keys
		}
		rest = after
		encrypted := block.Type == "ENCRYPTED PRIVATE KEY"
		old := x509.IsEncryptedPEMBlock(block) //nolint:staticcheck // many keys still use legacy PEM encryption
		if !encrypted && !old {
			continue
		}
		if m.Passphrase == "" {
			return nil, errors.New("the key is encrypted: expected a passphrase, found none")
		}
		if encrypted {
			der, err := decryptPKCS8(block.Bytes, []byte(m.Passphrase))
			if err != nil {
				return nil, fmt.Errorf("decrypting the key: %w", err)
			}
			return pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: der}), nil
		}
		der, err := x509.DecryptPEMBlock(block, []byte(m.Passphrase)) //nolint:staticcheck // see above
		if err != nil {
			return nil, fmt.Errorf("decrypting the key: %w", err)
		}
		return pem.EncodeToMemory(&pem.Block{Type: block.Type, Bytes: der}), nil
	}
}
