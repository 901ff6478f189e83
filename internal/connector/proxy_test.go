package connector

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"strings"
	"testing"
)

// startProxy starts a proxy that sends the method and target of each authenticated request to a channel. It responds
// in place of the target, without TLS.
func startProxy(t *testing.T) (Proxies, chan string) {
	requests := make(chan string, 10)
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Header.Get("Proxy-Authorization") != "Basic dTpw" {
			w.WriteHeader(http.StatusProxyAuthRequired)
			return
		}
		requests <- r.Method + " " + r.RequestURI
		switch {
		case r.URL.Path == "/redirect":
			http.Redirect(w, r, "http://169.254.169.254/", http.StatusFound)
		case strings.HasSuffix(r.RequestURI, ":443"):
			w.WriteHeader(http.StatusBadGateway)
		case r.Method == http.MethodConnect:
			conn, buffer, _ := http.NewResponseController(w).Hijack()
			defer conn.Close()
			_, _ = io.WriteString(conn, "HTTP/1.1 200 OK\r\n\r\n")
			if inner, err := http.ReadRequest(buffer.Reader); err == nil {
				requests <- inner.Host + inner.Header.Get("Proxy-Authorization")
				_, _ = io.WriteString(conn, "HTTP/1.1 204 No Content\r\n\r\n")
			}
		}
	}))
	t.Cleanup(server.Close)
	host, port, _ := net.SplitHostPort(server.Listener.Addr().String())
	values := map[string]string{"HOST": host, "PORT": port, "USER": "u", "PASSWORD": "p", "HOSTS": "*.intern|127.*"}
	proxies, err := ProxiesFromEnvironment(func(name string) string {
		return values[name[strings.LastIndex(name, "_")+1:]]
	})
	if err != nil {
		t.Fatal(err)
	}
	return proxies, requests
}

func fakeLookupIP(_ context.Context, _, host string) ([]netip.Addr, error) {
	address, err := netip.ParseAddr(
		strings.NewReplacer("public.test", "8.8.8.8", "private.test", "10.0.0.1",
			"meta.test", "169.254.169.254").Replace(host))
	if err != nil {
		return nil, err
	}
	return []netip.Addr{address}, nil
}

func TestProxyKeepsEgressPolicy(t *testing.T) {
	proxies, requests := startProxy(t)
	proxyURL := "http://" + proxies.byScheme["http"].Host
	for _, c := range []struct{ allow, deny, url, hostHeader, want string }{
		{"", "", "http://unknown.test/", "", "GET http://unknown.test/, 200"},
		{"", "", "https://unknown.test/", "", "CONNECT unknown.test:443, error"},
		{"", "", "http://meta.test/", "", "blocked"},
		{"", "", "http://[::ffff:169.254.169.254]/", "", "blocked"},
		{"", "", "http://0xa9fea9fe/", "", "error"},
		{"", "", "http://public.test/redirect", "", "GET http://public.test/redirect, blocked"},
		{"unknown.test public", "", "http://unknown.test/", "", "GET http://unknown.test/, 200"},
		{"public.test", "", "http://unknown.test/", "", "blocked"},
		{"public.test", "", "http://public.test/", "private.test", "CONNECT 8.8.8.8:80, private.test, 204"},
		{"public", "", "http://public.test/", "", "CONNECT 8.8.8.8:80, public.test, 204"},
		{"public", "", "https://public.test/", "", "CONNECT 8.8.8.8:443, error"},
		{"public", "", "https://private.test/", "", "blocked"},
		{"public", "", "http://10.0.0.1/", "", "blocked"},
		{"public", "", "http://10.0.0.1:65616/", "", "error"},
		{"public", "", "http://unknown.test/", "", "error"},
		{"", "*.test", "http://UNKNOWN.test./", "", "blocked"},
		{"", "public.test", "http://ｐublic.test/", "", "blocked"},
		{"private.test", "10.0.0.0/8", "http://private.test/", "", "blocked"},
		{"", "", proxyURL, "", "407"}, // direct, so without credentials
		{"public", "", proxyURL, "", "blocked"},
	} {
		var policy EgressPolicy
		policy.Allow, _ = ParseHosts(strings.Fields(c.allow))
		policy.Deny, _ = ParseHosts(strings.Fields(c.deny))
		router := newProxyRouter(&policy, proxies)
		for _, transport := range router.byScheme {
			transport.lookupIP = fakeLookupIP
		}
		r, err := http.NewRequest("GET", c.url, nil)
		if err != nil {
			t.Fatal(err)
		}
		r.Host = c.hostHeader
		response, err := newHTTPSender(router, 100).http.Do(r)
		got, outcome := "", "error"
		if _, ok := errors.AsType[*blockedError](err); ok {
			outcome = "blocked"
		} else if err == nil {
			outcome = fmt.Sprint(response.StatusCode)
			_ = response.Body.Close()
		}
		for len(requests) > 0 {
			got += <-requests + ", "
		}
		if got+outcome != c.want {
			t.Errorf("%+v: got %s%s (%v)", c, got, outcome, err)
		}
	}
}

func TestInvalidProxySettings(t *testing.T) {
	for want, values := range map[string]map[string]string{
		"PROXY_HOST:":     {"HOST": "http://u:hunter2@proxy", "PORT": "1"},
		"PROXY_PORT:":     {"HOST": "proxy"},
		"PROXY_SCHEME:":   {"HOST": "proxy", "PORT": "1", "SCHEME": "ftp"},
		"PROXY_USER":      {"HOST": "proxy", "PORT": "1", "PASSWORD": "hunter2"},
		"NON_PROXY_HOSTS": {"CONNECTOR_HTTP_NON_PROXY_HOSTS": "10.0.0.0/8"},
	} {
		_, err := ProxiesFromEnvironment(func(name string) string {
			return values[strings.TrimPrefix(name, "CONNECTOR_HTTPS_PROXY_")]
		})
		if err == nil || !strings.Contains(err.Error(), want) || strings.Contains(err.Error(), "hunter2") {
			t.Errorf("%v: %v", values, err)
		}
	}
}
