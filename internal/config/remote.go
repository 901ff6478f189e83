package config

import (
	"net/netip"
	"net/url"
	"slices"
	"strings"
)

// RemoteAccessFlag returns the flag of a setting that only a server with callers on other machines needs, or "" if
// there is none. Such callers reach a loopback address through a proxy, a tunnel or a web page.
func (c *Config) RemoteAccessFlag() string {
	switch {
	case len(c.AllowedHosts) > 0:
		return "--allowed-hosts"
	case len(c.TrustedProxies) > 0:
		return "--trusted-proxies"
	case c.ContextPath != "":
		return "--context-path"
	case slices.ContainsFunc(c.CORSOrigins, isRemoteOrigin):
		return "--cors-origins"
	case c.TLS.Certificate != "":
		return "--tls-certificate"
	}
	return ""
}

// isRemoteOrigin reports whether another machine serves the pages of an origin.
func isRemoteOrigin(origin string) bool {
	u, err := url.Parse(origin)
	if err != nil {
		return true
	}
	address, _ := netip.ParseAddr(u.Hostname())
	return !address.IsLoopback() && !strings.HasSuffix("."+u.Hostname(), ".localhost")
}
