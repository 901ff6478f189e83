package connector

import (
	"bufio"
	"cmp"
	"context"
	"crypto/tls"
	"encoding/base64"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"regexp"
	"strings"
	"time"
	"unicode"
)

// proxyRouter sends each request, including each redirect, directly or through the proxy for its scheme.
type proxyRouter struct {
	egress   *EgressPolicy
	proxies  Proxies
	direct   *http.Transport
	byScheme map[string]*proxyTransport
}

func newProxyRouter(egress *EgressPolicy, proxies Proxies) *proxyRouter {
	router := &proxyRouter{egress, proxies, newTransport(egress.dial), map[string]*proxyTransport{}}
	for scheme, proxy := range proxies.byScheme {
		t := &proxyTransport{proxy: proxy, egress: egress, lookupIP: net.DefaultResolver.LookupNetIP}
		t.byName, t.byAddress = newTransport(dialProxy), newTransport(t.dialTunnel)
		t.byName.Proxy = http.ProxyURL(proxy)
		router.byScheme[scheme] = t
	}
	return router
}

// withTLS returns a router that uses config for its targets. It keeps no connections, so that a request never gets one
// that was authenticated with another request's certificate.
func (p *proxyRouter) withTLS(config *tls.Config) *proxyRouter {
	router := newProxyRouter(p.egress, p.proxies)
	transports := []*http.Transport{router.direct}
	for _, t := range router.byScheme {
		transports = append(transports, t.byName, t.byAddress)
		if t.proxy.Scheme == "https" { // config does not apply to the proxy itself
			t.byName.DialTLSContext = func(ctx context.Context, network, address string) (net.Conn, error) {
				return (&tls.Dialer{NetDialer: &net.Dialer{Timeout: connectTimeout(ctx)}}).DialContext(ctx, network, address)
			}
		}
	}
	for _, t := range transports {
		t.TLSClientConfig, t.DisableKeepAlives = config.Clone(), true
	}
	return router
}

// RoundTrip implements http.RoundTripper.
func (p *proxyRouter) RoundTrip(r *http.Request) (*http.Response, error) {
	if t := p.byScheme[r.URL.Scheme]; t != nil && !p.proxies.bypasses(r.URL.Hostname()) {
		return t.RoundTrip(r)
	}
	return p.direct.RoundTrip(r)
}

// proxyTransport applies the egress policy to the targets of proxied requests. A proxy resolves names itself and may
// get another address than this machine. Where a configured rule depends on the address, the proxy is therefore asked
// for a tunnel to the checked address instead of the name.
type proxyTransport struct {
	proxy             *url.URL
	egress            *EgressPolicy
	lookupIP          func(ctx context.Context, network, host string) ([]netip.Addr, error)
	byName, byAddress *http.Transport
}

// RoundTrip implements http.RoundTripper.
func (t *proxyTransport) RoundTrip(r *http.Request) (*http.Response, error) {
	host := r.URL.Hostname()
	_, parseErr := netip.ParseAddr(host)
	isIPAddress := parseErr == nil
	// The transport would make a custom Host header the target of the proxy, and it normalizes non-ASCII names.
	isTargetAmbiguous := r.Host != "" && r.Host != r.URL.Host ||
		strings.ContainsFunc(host, func(c rune) bool { return c > unicode.MaxASCII })
	if isTargetAmbiguous || !isIPAddress && (t.egress.dependsOnAddress(host) || !dnsNamePattern.MatchString(host)) {
		return t.byAddress.RoundTrip(r)
	}
	ctx, cancel := context.WithTimeout(r.Context(), connectTimeout(r.Context()))
	defer cancel()
	// A failed lookup is not an error here, because often only the proxy can resolve external names.
	addresses, _ := t.resolve(ctx, host, cmp.Or(r.URL.Port(), r.URL.Scheme))
	err := t.egress.checkName(host)
	if isIPAddress && len(addresses) == 0 {
		err = fmt.Errorf("%s is not a valid address and port", r.URL.Host)
	}
	for _, address := range addresses {
		err = cmp.Or(err, t.egress.check(host, address))
	}
	if err != nil {
		if r.Body != nil {
			_ = r.Body.Close()
		}
		return nil, err
	}
	return t.byName.RoundTrip(r)
}

// dnsNamePattern excludes hosts such as 0xa9fea9fe, which a proxy may interpret as an address.
var dnsNamePattern = regexp.MustCompile(`^([\w-]+\.)*[A-Za-z][\w-]*\.?$`)

// resolve returns the addresses of host. service is a port number or a scheme.
func (t *proxyTransport) resolve(ctx context.Context, host, service string) (found []netip.AddrPort, err error) {
	port, err := net.DefaultResolver.LookupPort(ctx, "tcp", service)
	if err != nil {
		return nil, err
	}
	addresses, err := t.lookupIP(ctx, "ip", host)
	for _, address := range addresses {
		found = append(found, netip.AddrPortFrom(address.Unmap(), uint16(port)))
	}
	return found, err
}

// dialTunnel opens a tunnel to the first address of the target that is allowed and reachable.
func (t *proxyTransport) dialTunnel(ctx context.Context, _, target string) (conn net.Conn, err error) {
	ctx, cancel := context.WithTimeout(ctx, connectTimeout(ctx))
	defer cancel()
	host, port, err := net.SplitHostPort(target)
	if err != nil {
		return nil, err
	}
	addresses, err := t.resolve(ctx, host, port)
	if len(addresses) == 0 {
		return nil, fmt.Errorf("cannot check the address against tutti.connectors.allow and deny: %w", err)
	}
	for _, address := range addresses {
		if err = t.egress.check(host, address); err != nil {
			continue
		}
		if conn, err = t.connect(ctx, address.String()); err == nil {
			break
		}
	}
	return conn, err
}

// connect sends a CONNECT request to the proxy and returns the tunnel.
func (t *proxyTransport) connect(ctx context.Context, address string) (_ net.Conn, err error) {
	conn, err := dialProxy(ctx, "tcp", t.proxy.Host)
	if err != nil {
		return nil, fmt.Errorf("connecting to the proxy: %w", err)
	}
	if t.proxy.Scheme == "https" {
		conn = tls.Client(conn, &tls.Config{ServerName: t.proxy.Hostname()})
	}
	defer context.AfterFunc(ctx, func() { _ = conn.Close() })()
	defer func() {
		if err != nil {
			_ = conn.Close()
		}
	}()
	r := &http.Request{Method: http.MethodConnect, URL: &url.URL{Opaque: address}, Host: address, Header: http.Header{}}
	if password, ok := t.proxy.User.Password(); ok {
		credentials := base64.StdEncoding.EncodeToString([]byte(t.proxy.User.Username() + ":" + password))
		r.Header.Set("Proxy-Authorization", "Basic "+credentials)
	}
	if err := r.Write(conn); err != nil {
		return nil, fmt.Errorf("writing to the proxy: %w", err)
	}
	// The buffer can be discarded, because HTTP and TLS servers send nothing before the client does.
	response, err := http.ReadResponse(bufio.NewReader(io.LimitReader(conn, maxHeaderBytes)), r)
	if err != nil {
		return nil, fmt.Errorf("reading from the proxy: %w", cmp.Or(ctx.Err(), err))
	}
	if response.StatusCode != http.StatusOK {
		return nil, fmt.Errorf("the proxy refused a tunnel to %s with status %d", address, response.StatusCode)
	}
	return conn, nil
}

// dialProxy connects to a proxy. The egress policy does not apply, because the operator chose the address.
func dialProxy(ctx context.Context, network, address string) (net.Conn, error) {
	return (&net.Dialer{Timeout: connectTimeout(ctx)}).DialContext(ctx, network, address)
}

func connectTimeout(ctx context.Context) time.Duration {
	timeout, _ := ctx.Value(connectTimeoutKey{}).(time.Duration)
	return cmp.Or(timeout, defaultTimeout)
}
