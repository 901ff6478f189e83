package rest

import (
	"net/http"
	"net/http/httptest"
	"net/netip"
	"testing"

	"github.com/tutti-io/tutti/internal/auth/identity"
)

func TestTrustProxiesSetsClientAddress(t *testing.T) {
	proxies := []netip.Prefix{netip.MustParsePrefix("10.0.0.0/8"), netip.MustParsePrefix("2001:db8::1/128")}
	for _, c := range []struct {
		name, from string
		header     []string
		want       string
	}{
		{"direct client", "192.0.2.1:99", nil, "192.0.2.1:99"},
		{"untrusted proxy", "192.0.2.1:99", []string{"198.51.100.7"}, "192.0.2.1:99"},
		{"through a proxy", "10.0.0.1:99", []string{"198.51.100.7"}, "198.51.100.7:0"},
		{"through two", "10.0.0.1:99", []string{"198.51.100.7, 10.0.0.2"}, "198.51.100.7:0"},
		{"through two with separate headers", "10.0.0.1:99", []string{"198.51.100.7", "10.0.0.2"}, "198.51.100.7:0"},
		{"forged first entry", "10.0.0.1:99", []string{"203.0.113.9, 198.51.100.7"}, "198.51.100.7:0"},
		{"from within the proxies' network", "10.0.0.1:99", []string{"10.0.0.9"}, "10.0.0.9:0"},
		{"with a port", "10.0.0.1:99", []string{"198.51.100.7:4711"}, "198.51.100.7:0"},
		{"by IPv6", "[2001:db8::1]:99", []string{"2001:db8:5::7"}, "[2001:db8:5::7]:0"},
		{"by IPv4 written as IPv6", "[::ffff:10.0.0.1]:99", []string{"[::ffff:198.51.100.7]"}, "198.51.100.7:0"},
		{"missing header", "10.0.0.1:99", nil, "10.0.0.1:0"},
		{"invalid entry", "10.0.0.1:99", []string{"198.51.100.7, unknown"}, "10.0.0.1:0"},
		{"a socket without an address", "@", []string{"198.51.100.7"}, "@"},
	} {
		r := httptest.NewRequest("GET", "/", nil)
		r.RemoteAddr, r.Header = c.from, http.Header{"X-Forwarded-For": c.header}
		TrustProxies(proxies, http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
			if r.RemoteAddr != c.want {
				t.Errorf("%s: %s, want %s", c.name, r.RemoteAddr, c.want)
			}
		})).ServeHTTP(httptest.NewRecorder(), r)
	}
}

func TestLockoutUsesForwardedAddress(t *testing.T) {
	s := openProtected(t)
	api := NewAPI(s.cluster, APIOptions{Protected: true})
	var principal identity.Principal
	login := TrustProxies([]netip.Prefix{netip.MustParsePrefix("10.0.0.1/32")},
		http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) { principal, _ = api.passwords.authenticate(r) }))
	try := func(from, password string) string {
		r := httptest.NewRequest("GET", "/", nil)
		r.RemoteAddr, r.Header = "10.0.0.1:99", http.Header{"X-Forwarded-For": {from}}
		r.SetBasicAuth("ada", password)
		login.ServeHTTP(httptest.NewRecorder(), r)
		return principal.ID
	}
	for i := range maxFailures + 1 {
		try("192.0.2.66", string(rune('a'+i)))
	}
	if got := try("192.0.2.66", "secret"); got != "" {
		t.Errorf("the locked address logged in as %s", got)
	}
	if got := try("198.51.100.7", "secret"); got != "ada" {
		t.Error("another address has locked ada out")
	}
}
