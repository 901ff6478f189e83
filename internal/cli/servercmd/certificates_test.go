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

// authority signs certificates.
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

// sign makes a certificate with its key, in files and for use. The first one is the authority's own.
func (a *authority) sign(name string, life time.Duration) (certFile, keyFile string, _ *x509.Certificate, _ *ecdsa.PrivateKey) {
	a.t.Helper()
	must := func(err error) {
		if err != nil {
			a.t.Fatal(err)
		}
	}
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	must(err)
	template := &x509.Certificate{SerialNumber: big.NewInt(time.Now().UnixNano()), Subject: pkix.Name{CommonName: name}, NotBefore: time.Now().Add(-2 * time.Hour),
		NotAfter: time.Now().Add(life), IPAddresses: []net.IP{net.IPv4(127, 0, 0, 1)}, ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth, x509.ExtKeyUsageClientAuth}}
	parent, signer := a.cert, a.key
	if parent == nil {
		template.IsCA, template.BasicConstraintsValid, template.KeyUsage = true, true, x509.KeyUsageCertSign
		parent, signer = template, key
	}
	der, err := x509.CreateCertificate(rand.Reader, template, parent, &key.PublicKey, signer)
	must(err)
	secret, err := x509.MarshalPKCS8PrivateKey(key)
	must(err)
	folder := a.t.TempDir()
	certFile, keyFile = filepath.Join(folder, name+".pem"), filepath.Join(folder, name+".key")
	must(os.WriteFile(certFile, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der}), 0o600))
	must(os.WriteFile(keyFile, pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: secret}), 0o600))
	cert, err := x509.ParseCertificate(der)
	must(err)
	return certFile, keyFile, cert, key
}

// client trusts the authority, and shows a certificate if it has one.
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

// TestTLS asks servers that speak it, with and without certificates of clients.
func TestTLS(t *testing.T) {
	us, others := newAuthority(t), newAuthority(t)
	server, serverKey, _, _ := us.sign("server", time.Hour)
	good, goodKey, _, _ := us.sign("client", time.Hour)
	over, overKey, _, _ := us.sign("over", -time.Hour)
	foreign, foreignKey, _, _ := others.sign("client", time.Hour)
	clients := map[string]*http.Client{"nobody": us.client("", ""), "ours": us.client(good, goodKey), "over": us.client(over, overKey), "foreign": us.client(foreign, foreignKey)}
	for auth, welcome := range map[string]string{config.None: "nobody ours over foreign", config.Want: "nobody ours", config.Need: "ours"} {
		s, screen := served(t, func(c *config.Config) {
			c.TLS = config.TLS{Certificate: server, Key: serverKey, ClientAuth: auth}
			if auth != config.None {
				c.TLS.Clients = us.file
			}
		})
		if !strings.Contains(screen, "https://127.0.0.1:") {
			t.Errorf("the screen names no https address:\n%s", screen)
		}
		for who, client := range clients {
			status, text := ask(t, client, "GET", s.url()+"/v2/topology", "", "", "")
			if in := strings.Contains(" "+welcome+" ", " "+who+" "); in != (status == 200) {
				t.Errorf("client-auth %s: %s gets %d %s", auth, who, status, text)
			}
		}
		if status, text := ask(t, http.DefaultClient, "GET", s.url()+"/v2/topology", "", "", ""); status != 0 {
			t.Errorf("a client that trusts others gets %d %s", status, text)
		}
		if status, _ := ask(t, http.DefaultClient, "GET", strings.Replace(s.url(), "https", "http", 1)+"/v2/topology", "", "", ""); status == 200 {
			t.Error("it speaks plain HTTP as well")
		}
	}
	if _, err := certificates(config.TLS{Certificate: server, Key: goodKey, ClientAuth: config.None}); err == nil {
		t.Error("a certificate is taken with the key of another")
	}
}

// TestCertificatesAreRenewed writes another one into the file.
func TestCertificatesAreRenewed(t *testing.T) {
	us := newAuthority(t)
	file, key, before, _ := us.sign("before", time.Hour)
	next, nextKey, after, _ := us.sign("after", time.Hour)
	c := &certificate{config: config.TLS{Certificate: file, Key: key}}
	if err := c.read(); err != nil {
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
	look := func() { c.looked = c.looked.Add(-renewal); c.of = c.of.Add(-time.Second) }
	for step, want := range []*x509.Certificate{before, before, after} {
		switch step {
		case 1: // half of it is there
			if err := os.Rename(next, file); err != nil {
				t.Fatal(err)
			}
			look()
		case 2:
			if err := os.Rename(nextKey, key); err != nil {
				t.Fatal(err)
			}
			look()
		}
		if got := served(); got != want.Subject.CommonName {
			t.Errorf("step %d: the certificate is %s", step, got)
		}
	}
}
