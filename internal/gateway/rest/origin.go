package rest

import (
	"context"
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"slices"
	"strings"
)

// AnyHost, when passed to Protect, allows every host name.
const AnyHost = "*"

// reservedSuffixes are domains reserved for private use, tests and documentation. Attackers cannot register them.
var reservedSuffixes = []string{
	".localhost", ".local", ".internal", ".svc", ".home.arpa", ".test", ".example", ".invalid", ".example.com",
	".example.net", ".example.org",
}

// Protect keeps other websites from using the server through a visitor's browser, which matters most when
// authentication is off. It rejects with 403:
//   - cross-origin requests with unsafe methods (CSRF);
//   - host names that could be used for DNS rebinding. IP addresses, names without a dot and reserved domains are
//     always allowed; other names must be in hosts.
//
// Non-browser clients send no origin, so only the second rule applies to them.
//
// Protect also drains the body after an early response, so that the client receives the response.
func Protect(hosts []string, next http.Handler) http.Handler {
	g := &originGuard{hosts: map[string]bool{}}
	for _, host := range hosts {
		g.hosts[strings.ToLower(host)] = true
	}
	return drainBodies(func(w http.ResponseWriter, r *http.Request) {
		isProxied := g.isProxiedSameOrigin(r)
		if p := g.check(r, isProxied); p != nil {
			setSecurityHeaders(w.Header())
			WriteProblem(w, r, p)
			return
		}
		_, originHost, _ := strings.Cut(r.Header.Get("Origin"), "://")
		if isProxied && hostname(originHost) != hostname(r.Host) {
			r = r.WithContext(context.WithValue(r.Context(), proxiedOriginKey{}, true))
		}
		next.ServeHTTP(w, r)
	})
}

// proxiedOriginKey marks a request from this server's own pages whose Host a proxy has replaced, so that it may use
// sessions. Pages on another port of the same host are not marked.
type proxiedOriginKey struct{}

// originGuard implements the Host and Origin checks of Protect.
type originGuard struct {
	hosts map[string]bool
	cross http.CrossOriginProtection
}

func (g *originGuard) check(r *http.Request, isProxied bool) *Problem {
	if host := hostname(r.Host); !g.allowsHost(host) {
		return problemf(http.StatusForbidden, TitleForbidden,
			"expected an address or a known name of this server in the header Host, found %q: "+
				"if it is a name of this server, add it to the setting tutti.allowed-hosts (--allowed-hosts, TUTTI_ALLOWED_HOSTS)",
			r.Host)
	}
	if g.cross.Check(r) != nil && !isProxied && r.Context().Value(corsOriginKey{}) == nil {
		return problemf(http.StatusForbidden, TitleForbidden,
			"the request comes from a web page of another origin, %q, which may not modify data on this server: "+
				"if it is this server behind a proxy, add its host name to tutti.allowed-hosts (--allowed-hosts); "+
				"if it is your own front end, add it to tutti.cors-origins (--cors-origins)", r.Header.Get("Origin"))
	}
	return nil
}

// isProxiedSameOrigin reports whether the Origin is an allowed host. This covers proxies that rewrite Host on plain
// HTTP, where browsers do not send Sec-Fetch-Site.
func (g *originGuard) isProxiedSameOrigin(r *http.Request) bool {
	if r.Header["Origin"] == nil {
		return false
	}
	origin, err := url.Parse(r.Header.Get("Origin"))
	return err == nil && r.Header.Get("Sec-Fetch-Site") == "" && g.hosts[strings.ToLower(origin.Hostname())]
}

// allowsHost reports whether host is configured or safe from DNS rebinding.
func (g *originGuard) allowsHost(host string) bool {
	if _, err := netip.ParseAddr(host); err == nil || !strings.Contains(host, ".") || g.hosts[host] || g.hosts[AnyHost] {
		return true
	}
	return slices.ContainsFunc(reservedSuffixes, func(end string) bool { return strings.HasSuffix("."+host, end) })
}

// hostname returns the normalized host without its port. It is empty for HTTP/1.0 clients.
func hostname(host string) string {
	if name, _, err := net.SplitHostPort(host); err == nil {
		host = name
	}
	return strings.ToLower(strings.TrimSuffix(strings.Trim(host, "[]"), "."))
}
