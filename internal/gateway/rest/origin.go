package rest

import (
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"slices"
	"strings"
)

// AnyHost among the names given to Protect lets every name pass.
const AnyHost = "*"

// unowned are the ends of names that nobody outside of a network can own: those reserved for private use, for tests and for
// documentation. A stranger cannot make them lead here.
var unowned = []string{
	".localhost", ".local", ".internal", ".svc", ".home.arpa", ".test", ".example", ".invalid", ".example.com", ".example.net", ".example.org",
}

// Protect keeps web pages of others from using a server through the browser of somebody who can reach it. That matters most where being
// unreachable is the only protection there is. Two things are refused with 403:
//
//   - a request that a page of another origin makes, unless it only reads, which the browser does not let that page see;
//   - a request to a name that a stranger could have made lead here ("DNS rebinding"), for then the browser takes the stranger's page for one of
//     this server. Addresses, names without a dot and those reserved for private use cannot be such names. Others must be among hosts.
//
// Programs that are no browsers say nothing of origins, and meet the second rule only.
//
// Protect also drains the body of every request that is answered early, so that the client receives the response.
func Protect(hosts []string, next http.Handler) http.Handler {
	g := &guard{hosts: map[string]bool{}}
	for _, host := range hosts {
		g.hosts[strings.ToLower(host)] = true
	}
	return drainBodies(func(w http.ResponseWriter, r *http.Request) {
		if p := g.check(r); p != nil {
			setHeaders(w.Header())
			WriteProblem(w, r, p)
			return
		}
		next.ServeHTTP(w, r)
	})
}

type guard struct {
	hosts map[string]bool
	cross http.CrossOriginProtection
}

func (g *guard) check(r *http.Request) *Problem {
	if host := hostname(r.Host); !g.knows(host) {
		return problemf(http.StatusForbidden, TitleForbidden, "expected an address or a known name of this server in the header Host, found %q: "+
			"if it is a name of this server, add it to the setting tutti.allowed-hosts (--allowed-hosts, TUTTI_ALLOWED_HOSTS)", r.Host)
	}
	if g.cross.Check(r) != nil && !g.behindProxy(r) {
		return problemf(http.StatusForbidden, TitleForbidden, "the request comes from a web page of another origin, %q, which may not command this server: "+
			"let the page's own server send it", r.Header.Get("Origin"))
	}
	return nil
}

// behindProxy tells whether a page is this server's own though it does not look so: a proxy put another name into Host, and the
// browser says nothing better, as it does not over plain HTTP.
func (g *guard) behindProxy(r *http.Request) bool {
	origin, err := url.Parse(r.Header.Get("Origin"))
	return err == nil && r.Header.Get("Sec-Fetch-Site") == "" && g.hosts[strings.ToLower(origin.Hostname())]
}

// knows tells whether a host is one that no stranger can have made lead here.
func (g *guard) knows(host string) bool {
	if _, err := netip.ParseAddr(host); err == nil || !strings.Contains(host, ".") || g.hosts[host] || g.hosts[AnyHost] {
		return true
	}
	return slices.ContainsFunc(unowned, func(end string) bool { return strings.HasSuffix("."+host, end) })
}

// hostname is a host without its port, in the form in which names are compared. It is empty for clients of HTTP/1.0.
func hostname(host string) string {
	if name, _, err := net.SplitHostPort(host); err == nil {
		host = name
	}
	return strings.ToLower(strings.TrimSuffix(strings.Trim(host, "[]"), "."))
}
