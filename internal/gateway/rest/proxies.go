package rest

import (
	"net"
	"net/http"
	"net/netip"
	"slices"
	"strings"
)

// forwardedFor is the header to which each proxy appends its client's address.
const forwardedFor = "X-Forwarded-For"

// TrustProxies sets RemoteAddr to the client's address for requests from trusted proxies. Clients can forge
// X-Forwarded-For, so it is read from the right, up to the first untrusted address.
func TrustProxies(proxies []netip.Prefix, next http.Handler) http.Handler {
	if len(proxies) == 0 {
		return next
	}
	trusted := func(address netip.Addr) bool {
		return slices.ContainsFunc(proxies, func(p netip.Prefix) bool { return p.Contains(address) })
	}
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		from := parseAddress(r.RemoteAddr)
		if trusted(from) {
			hops := strings.Split(strings.Join(r.Header[forwardedFor], ","), ",")
			for i := len(hops) - 1; i >= 0 && trusted(from); i-- {
				before := parseAddress(strings.TrimSpace(hops[i]))
				if !before.IsValid() {
					break
				}
				from = before
			}
			r.RemoteAddr = net.JoinHostPort(from.String(), "0")
		}
		next.ServeHTTP(w, r)
	})
}

// parseAddress parses an IP address with an optional port. It returns the zero Addr on failure.
func parseAddress(text string) netip.Addr {
	address, err := netip.ParseAddr(strings.Trim(text, "[]"))
	if err != nil {
		at, _ := netip.ParseAddrPort(text)
		address = at.Addr()
	}
	return address.Unmap().WithZone("")
}
