package connector

import (
	"cmp"
	"fmt"
	"net"
	"net/netip"
	"net/url"
	"path"
	"strconv"
	"strings"
)

// Proxies selects the HTTP proxy for a request. The zero value connects directly.
type Proxies struct {
	byScheme map[string]*url.URL // by the scheme of the request
	bypass   []string            // lower-case host patterns
}

// ProxiesFromEnvironment reads the proxy variables of Camunda's connector runtime.
func ProxiesFromEnvironment(getenv func(string) string) (Proxies, error) {
	p := Proxies{byScheme: map[string]*url.URL{}}
	for _, scheme := range []string{"http", "https"} {
		proxy, err := readProxy(getenv, "CONNECTOR_"+strings.ToUpper(scheme)+"_PROXY_")
		if err != nil {
			return p, err
		}
		if proxy != nil {
			p.byScheme[scheme] = proxy
		}
	}
	isSeparator := func(r rune) bool { return r == '|' || r == ',' || r == ' ' }
	for _, pattern := range strings.FieldsFunc(getenv("CONNECTOR_HTTP_NON_PROXY_HOSTS"), isSeparator) {
		if pattern = strings.Trim(pattern, "[]"); strings.ContainsAny(pattern, `/\[]`) {
			return p, fmt.Errorf("CONNECTOR_HTTP_NON_PROXY_HOSTS: expected hosts such as localhost|*.example.com|10.*, "+
				"found %q", pattern)
		}
		p.bypass = append(p.bypass, strings.ToLower(pattern))
	}
	return p, nil
}

// readProxy returns the proxy that the variables with a prefix describe, or nil if they are not set.
func readProxy(getenv func(string) string, prefix string) (*url.URL, error) {
	host, port := strings.Trim(getenv(prefix+"HOST"), "[]"), getenv(prefix+"PORT")
	user, password := getenv(prefix+"USER"), getenv(prefix+"PASSWORD")
	if host+port+user+password == "" {
		return nil, nil
	}
	if _, err := netip.ParseAddr(host); err != nil && (host == "" || strings.ContainsAny(host, ":/@ ")) {
		// The value is not quoted, because it may be a URL with a password.
		return nil, fmt.Errorf("%sHOST: expected a host name or address, without scheme or port", prefix)
	}
	if number, err := strconv.ParseUint(port, 10, 16); err != nil || number == 0 {
		return nil, fmt.Errorf("%sPORT: expected a port from 1 to 65535, found %q", prefix, port)
	}
	proxy := &url.URL{Scheme: cmp.Or(strings.ToLower(getenv(prefix+"SCHEME")), "http"), Host: net.JoinHostPort(host, port)}
	switch {
	case proxy.Scheme != "http" && proxy.Scheme != "https":
		return nil, fmt.Errorf("%sSCHEME: expected http or https, found %q", prefix, proxy.Scheme)
	case user != "":
		proxy.User = url.UserPassword(user, password)
	case password != "":
		return nil, fmt.Errorf("%sPASSWORD requires %[1]sUSER", prefix)
	}
	return proxy, nil
}

// bypasses reports whether requests to host connect directly.
func (p Proxies) bypasses(host string) bool {
	host = strings.ToLower(strings.TrimSuffix(host, "."))
	for _, pattern := range p.bypass {
		if matches, _ := path.Match(pattern, host); matches {
			return true
		}
	}
	return false
}
