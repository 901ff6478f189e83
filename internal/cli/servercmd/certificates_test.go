package servercmd

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"math/big"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/tutti-io/tutti/internal/config"
)

// authority is a certificate authority for tests.
type authority struct {
	t    *testing.T
	cert *x509.Certificate
	key  *ecdsa.PrivateKey
	file string
}

func newAuthority(t *testing.T) *authority {
	a := &authority{t: t}
	a.file, _, a.cert, a.key = a.sign("authority", time.Hour)
	return a
}

// sign issues a certificate and writes it and its key to files. The first call creates the self-signed CA certificate.
func (a *authority) sign(
	name string, life time.Duration,
) (certFile, keyFile string, _ *x509.Certificate, _ *ecdsa.PrivateKey) {
	a.t.Helper()
	must := func(err error) {
		if err != nil {
			a.t.Fatal(err)
		}
	}
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	must(err)
	template := &x509.Certificate{
		SerialNumber: big.NewInt(time.Now().UnixNano()),
		Subject:      pkix.Name{CommonName: name},
		NotBefore:    time.Now().Add(-2 * time.Hour),
		NotAfter:     time.Now().Add(life),
		IPAddresses:  []net.IP{net.IPv4(127, 0, 0, 1)},
		ExtKeyUsage:  []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth, x509.ExtKeyUsageClientAuth},
	}
	parent, signer := a.cert, a.key
	if parent == nil {
		template.IsCA, template.BasicConstraintsValid, template.KeyUsage = true, true, x509.KeyUsageCertSign
		parent, signer = template, key
	}
	der, err := x509.CreateCertificate(rand.Reader, template, parent, &key.PublicKey, signer)
	must(err)
	secret, err := x509.MarshalPKCS8PrivateKey(key)
	must(err)
	dir := a.t.TempDir()
	certFile, keyFile = filepath.Join(dir, name+".pem"), filepath.Join(dir, name+".key")
	must(os.WriteFile(certFile, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der}), 0o600))
	must(os.WriteFile(keyFile, pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: secret}), 0o600))
	cert, err := x509.ParseCertificate(der)
	must(err)
	return certFile, keyFile, cert, key
}

// client returns an HTTP client that trusts the CA and presents the given certificate, if any.
func (a *authority) client(certFile, keyFile string) *http.Client {
	a.t.Helper()
	roots := x509.NewCertPool()
	roots.AddCert(a.cert)
	c := &tls.Config{RootCAs: roots}
	if certFile != "" {
		pair, err := tls.LoadX509KeyPair(certFile, keyFile)
		if err != nil {
			a.t.Fatal(err)
		}
		c.Certificates = []tls.Certificate{pair}
	}
	transport := &http.Transport{TLSClientConfig: c, ForceAttemptHTTP2: true}
	a.t.Cleanup(transport.CloseIdleConnections)
	return &http.Client{Transport: transport}
}

func TestTLSClientAuth(t *testing.T) {
	ca, otherCA := newAuthority(t), newAuthority(t)
	server, serverKey, _, _ := ca.sign("server", time.Hour)
	good, goodKey, _, _ := ca.sign("client", time.Hour)
	expired, expiredKey, _, _ := ca.sign("expired", -time.Hour)
	foreign, foreignKey, _, _ := otherCA.sign("client", time.Hour)
	clients := map[string]*http.Client{
		"anonymous": ca.client("", ""),
		"ours":      ca.client(good, goodKey),
		"expired":   ca.client(expired, expiredKey),
		"foreign":   ca.client(foreign, foreignKey),
	}
	for auth, accepted := range map[string]string{
		config.None: "anonymous ours expired foreign",
		config.Want: "anonymous ours",
		config.Need: "ours",
	} {
		s, banner := startTestServer(t, func(c *config.Config) {
			c.Auth, c.TLS = config.Off, config.TLS{Certificate: server, Key: serverKey, ClientAuth: auth}
			if auth != config.None {
				c.TLS.ClientCA = ca.file
			}
		})
		if !strings.Contains(banner, "https://127.0.0.1:") {
			t.Errorf("the banner has no https address:\n%s", banner)
		}
		for name, client := range clients {
			status, text := doRequest(t, client, "GET", s.url()+"/v2/topology", "", "", "")
			if in := strings.Contains(" "+accepted+" ", " "+name+" "); in != (status == 200) {
				t.Errorf("client-auth %s: %s gets %d %s", auth, name, status, text)
			}
		}
		if status, text := doRequest(t, http.DefaultClient, "GET", s.url()+"/v2/topology", "", "", ""); status != 0 {
			t.Errorf("a client that trusts others gets %d %s", status, text)
		}
		if status, _ := doRequest(t, http.DefaultClient, "GET", strings.Replace(s.url(), "https", "http", 1)+"/v2/topology",
			"", "", ""); status == 200 {
			t.Error("the server also accepts plain HTTP")
		}
	}
	if _, err := loadTLSConfig(config.TLS{Certificate: server, Key: goodKey, ClientAuth: config.None}); err == nil {
		t.Error("a mismatched key was accepted")
	}
}

func TestCertificateIsReloaded(t *testing.T) {
	ca := newAuthority(t)
	file, key, before, _ := ca.sign("before", time.Hour)
	next, nextKey, after, _ := ca.sign("after", time.Hour)
	c := &certificateReloader{config: config.TLS{Certificate: file, Key: key}}
	if err := c.load(); err != nil {
		t.Fatal(err)
	}
	served := func() string {
		now, err := c.get(nil)
		if err != nil {
			t.Fatal(err)
		}
		leaf, err := x509.ParseCertificate(now.Certificate[0])
		if err != nil {
			t.Fatal(err)
		}
		return leaf.Subject.CommonName
	}
	forceReload := func() {
		c.checkedAt = c.checkedAt.Add(-certificateCheckInterval)
		c.modTime = c.modTime.Add(-time.Second)
	}
	for step, want := range []*x509.Certificate{before, before, after} {
		switch step {
		case 1: // new certificate, old key
			if err := os.Rename(next, file); err != nil {
				t.Fatal(err)
			}
			forceReload()
		case 2:
			if err := os.Rename(nextKey, key); err != nil {
				t.Fatal(err)
			}
			forceReload()
		}
		if got := served(); got != want.Subject.CommonName {
			t.Errorf("step %d: the certificate is %s", step, got)
		}
	}
}
