package peer

import (
	"bytes"
	"crypto/ed25519"
	"crypto/hkdf"
	"crypto/rand"
	"crypto/sha256"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"errors"
	"fmt"
	"math/big"
	"net"
	"time"
)

// shortestSecret is in bytes. Whoever reaches the port is shown a certificate, and can try at home which secret signs
// such a one: only length helps against that.
const shortestSecret = 32

// everybodyKnows takes the place of a missing secret, so that there is one way to connect and not two. It protects
// nothing.
const everybodyKnows = "nodes on one machine need no secret"

const serverName = "tutti"

// trust is who belongs to the cluster: whoever shows a certificate that one of the authorities signed.
type trust struct {
	own         tls.Certificate
	authorities *x509.CertPool
	open        bool // there is no secret, so others are spoken to on this machine only
}

// newTrust derives it from a secret. Several lines are several secrets, of which the first signs and all are taken.
func newTrust(secret []byte) (*trust, error) {
	t := &trust{authorities: x509.NewCertPool()}
	var secrets [][]byte
	for line := range bytes.Lines(secret) {
		if line = bytes.TrimSpace(line); len(line) > 0 {
			secrets = append(secrets, line)
		}
	}
	if len(secrets) == 0 {
		t.open = true
		secrets = [][]byte{[]byte(everybodyKnows)}
	}
	for i, s := range secrets {
		if len(s) < shortestSecret {
			return nil, fmt.Errorf("the cluster's secret has %d characters and needs %d, as a short one can be guessed; make "+
				"one with: openssl rand -hex 32", len(s), shortestSecret)
		}
		authority, key, err := newAuthority(s)
		if err != nil {
			return nil, err
		}
		t.authorities.AddCert(authority)
		if i == 0 {
			if t.own, err = newCertificate(authority, key); err != nil {
				return nil, err
			}
		}
	}
	return t, nil
}

// newAuthority makes of a secret the same authority everywhere. Its certificate holds at all times, as clocks may be
// wrong.
func newAuthority(secret []byte) (*x509.Certificate, ed25519.PrivateKey, error) {
	seed, err := hkdf.Key(sha256.New, secret, nil, "tutti: the authority of a cluster's nodes, 1", ed25519.SeedSize)
	if err != nil {
		return nil, nil, err
	}
	key := ed25519.NewKeyFromSeed(seed)
	template := certificate(1)
	template.IsCA, template.KeyUsage = true, x509.KeyUsageCertSign
	raw, err := x509.CreateCertificate(rand.Reader, template, template, key.Public(), key)
	if err != nil {
		return nil, nil, err
	}
	authority, err := x509.ParseCertificate(raw)
	return authority, key, err
}

// newCertificate makes the one that this process shows to others. Its key is nowhere else and dies with the process.
func newCertificate(authority *x509.Certificate, key ed25519.PrivateKey) (tls.Certificate, error) {
	public, private, err := ed25519.GenerateKey(rand.Reader)
	if err != nil {
		return tls.Certificate{}, err
	}
	template := certificate(2)
	template.KeyUsage = x509.KeyUsageDigitalSignature
	template.ExtKeyUsage = []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth, x509.ExtKeyUsageClientAuth}
	template.DNSNames = []string{serverName}
	raw, err := x509.CreateCertificate(rand.Reader, template, authority, public, key)
	return tls.Certificate{Certificate: [][]byte{raw}, PrivateKey: private}, err
}

func certificate(serial int64) *x509.Certificate {
	return &x509.Certificate{
		SerialNumber:          big.NewInt(serial),
		Subject:               pkix.Name{CommonName: serverName},
		NotBefore:             time.Unix(0, 0),
		NotAfter:              time.Date(9999, 12, 31, 23, 59, 59, 0, time.UTC),
		BasicConstraintsValid: true,
	}
}

func (t *trust) server() *tls.Config {
	c := t.config(protocols...)
	c.ClientAuth, c.ClientCAs = tls.RequireAndVerifyClientCert, t.authorities
	return c
}

func (t *trust) client(protocol string) *tls.Config {
	c := t.config(protocol)
	c.RootCAs, c.ServerName = t.authorities, serverName
	return c
}

func (t *trust) config(protocols ...string) *tls.Config {
	return &tls.Config{
		MinVersion:             tls.VersionTLS13,
		Certificates:           []tls.Certificate{t.own},
		NextProtos:             protocols,
		SessionTicketsDisabled: true,
		// Small records at the beginning show a page earlier to a person; nodes want fewer.
		DynamicRecordSizingDisabled: true,
	}
}

// explain says what a failed handshake means. Its client finds out by the server's certificate, its server by the
// client's, and each tells the other with an alert.
func explain(err error) error {
	var unknown x509.UnknownAuthorityError
	var told *net.OpError
	refused := errors.As(err, &unknown)
	if errors.As(err, &told) && told.Op == "remote error" {
		text := told.Err.Error()
		refused = text == badCertificate.Error() || text == unknownAuthority.Error()
	}
	if refused {
		return fmt.Errorf("%w (%w)", errSecret, err)
	}
	return err
}

// Alerts by their numbers in the standard of TLS.
const (
	badCertificate   = tls.AlertError(42)
	unknownAuthority = tls.AlertError(48)
)
