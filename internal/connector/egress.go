package connector

import (
	"context"
	"fmt"
	"net"
	"net/netip"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"time"
)

// EgressPolicy restricts the hosts that connectors can connect to. The zero value blocks only link-local, multicast,
// unspecified and cloud metadata addresses.
type EgressPolicy struct {
	Allow           Hosts    // if not empty, all other hosts are blocked
	Deny            Hosts    // takes precedence over Allow
	ManagementPorts []string // ports of this machine that are blocked regardless of Allow
	IsPublicOnly    bool     // an empty Allow permits only public addresses
}

// Hosts is a set of host names and networks. A name with a leading dot matches subdomains.
type Hosts struct {
	names    []string
	networks []netip.Prefix
	public   bool // matches all public addresses
}

// ParseHosts reads names such as api.example.com or *.example.com, addresses, networks such as 10.0.0.0/8, and the word
// public.
func ParseHosts(texts []string) (h Hosts, err error) {
	for _, text := range texts {
		if text == "public" {
			h.public = true
			continue
		}
		if address, err := netip.ParseAddr(text); err == nil {
			h.networks = append(h.networks, netip.PrefixFrom(address.Unmap(), address.Unmap().BitLen()))
			continue
		}
		if network, err := netip.ParsePrefix(text); err == nil {
			h.networks = append(h.networks, network.Masked())
			continue
		}
		name := strings.ToLower(strings.TrimPrefix(text, "*"))
		if strings.ContainsAny(name, "*:/ ") || name == "" {
			return h, fmt.Errorf("expected names such as api.example.com or *.example.com, addresses, networks such as "+
				"10.0.0.0/8, or public, found %q", text)
		}
		h.names = append(h.names, name)
	}
	return h, nil
}

func (h Hosts) empty() bool { return len(h.names)+len(h.networks) == 0 && !h.public }

func (h Hosts) hasName(host string) bool {
	host = strings.ToLower(strings.TrimSuffix(host, "."))
	return slices.ContainsFunc(h.names, func(name string) bool {
		return host == name || strings.HasPrefix(name, ".") && strings.HasSuffix(host, name)
	})
}

func (h Hosts) hasAddress(address netip.Addr) bool {
	if h.public && address.IsGlobalUnicast() && !address.IsPrivate() && !reserved.hasAddress(address) {
		return true
	}
	return slices.ContainsFunc(h.networks, func(n netip.Prefix) bool { return n.Contains(address) })
}

// metadata lists the cloud metadata services that are not link-local. They expose the machine's credentials.
var metadata = Hosts{networks: []netip.Prefix{
	netip.MustParsePrefix("fd00:ec2::/32"), netip.MustParsePrefix("100.100.100.200/32"),
	netip.MustParsePrefix("168.63.129.16/32"), netip.MustParsePrefix("192.0.0.192/32"),
}}

// reserved lists networks that are neither private nor public, such as carrier NAT and documentation ranges.
var reserved = Hosts{networks: []netip.Prefix{
	netip.MustParsePrefix("0.0.0.0/8"), netip.MustParsePrefix("100.64.0.0/10"), netip.MustParsePrefix("192.0.0.0/24"),
	netip.MustParsePrefix("192.0.2.0/24"),
	netip.MustParsePrefix("198.18.0.0/15"), netip.MustParsePrefix("198.51.100.0/24"),
	netip.MustParsePrefix("203.0.113.0/24"), netip.MustParsePrefix("240.0.0.0/4"),
	netip.MustParsePrefix("168.63.129.16/32"), netip.MustParsePrefix("2001:db8::/32"), netip.MustParsePrefix("fec0::/10"),
	// These embed an IPv4 address, which may be private.
	netip.MustParsePrefix("::/96"), netip.MustParsePrefix("64:ff9b:1::/48"), netip.MustParsePrefix("2002::/16"),
}}

// nat64Prefix is the range of IPv6 addresses that embed an IPv4 address in their last four bytes.
var nat64Prefix = netip.MustParsePrefix("64:ff9b::/96")

// blockedError means that the egress policy rejected a connection.
type blockedError struct{ host, reason string }

func (e *blockedError) Error() string {
	return fmt.Sprintf("connectors may not connect to %s: %s", e.host, e.reason)
}

// dependsOnAddress reports whether the allowlist or denylist needs the address of host to decide.
func (r *EgressPolicy) dependsOnAddress(host string) bool {
	return r.allowed().hasAddressRules() && !r.Allow.hasName(host) || r.Deny.hasAddressRules()
}

// allowed returns the allowlist that is in effect. It is empty if all hosts are allowed.
func (r *EgressPolicy) allowed() Hosts {
	if r.IsPublicOnly && r.Allow.empty() {
		return Hosts{public: true}
	}
	return r.Allow
}

func (h Hosts) hasAddressRules() bool { return len(h.networks) > 0 || h.public }

// checkName returns a *blockedError if the policy forbids connecting to host at any address.
func (r *EgressPolicy) checkName(host string) error {
	switch {
	case r.Deny.hasName(host):
		return &blockedError{host, "the host is in tutti.connectors.deny"}
	case !r.Allow.empty() && !r.Allow.hasAddressRules() && !r.Allow.hasName(host):
		return &blockedError{host, "the host is not in tutti.connectors.allow"}
	}
	return nil
}

// check returns a *blockedError if the policy forbids connecting to host at the resolved address.
func (r *EgressPolicy) check(host string, to netip.AddrPort) error {
	address := to.Addr().Unmap().WithZone("")
	if b := address.As16(); nat64Prefix.Contains(address) {
		address = netip.AddrFrom4([4]byte(b[12:]))
	}
	named := r.Allow.hasName(host)
	switch {
	case r.Deny.hasName(host) || r.Deny.hasAddress(address):
		return &blockedError{host, "the host is in tutti.connectors.deny"}
	case slices.Contains(r.ManagementPorts, strconv.Itoa(int(to.Port()))) && isLocalAddress(address):
		return &blockedError{host, fmt.Sprintf("port %d of this machine is a management port", to.Port())}
	case r.Allow.hasAddress(address):
		return nil
	case address.IsLinkLocalUnicast(), address.IsMulticast(), address.IsUnspecified(), metadata.hasAddress(address):
		return &blockedError{host,
			fmt.Sprintf(
				"%s is a cloud metadata, link-local or non-unicast address; to permit it, add it to tutti.connectors.allow",
				address)}
	case r.Allow.empty() && r.IsPublicOnly && !r.allowed().hasAddress(address):
		return &blockedError{host, "its address is not public; to permit it, list public and this host in " +
			"tutti.connectors.allow"}
	case !r.Allow.empty() && !named:
		return &blockedError{host, "the host is not in tutti.connectors.allow"}
	}
	return nil
}

// isLocalAddress reports whether address belongs to this machine.
func isLocalAddress(address netip.Addr) bool {
	if address.IsLoopback() || address.IsUnspecified() {
		return true
	}
	all, err := net.InterfaceAddrs()
	return err != nil || slices.ContainsFunc(all, func(a net.Addr) bool {
		own, err := netip.ParsePrefix(a.String())
		return err == nil && own.Addr().Unmap() == address
	})
}

type connectTimeoutKey struct{}

// dial opens a connection. It checks the address after name resolution, which prevents DNS rebinding.
func (r *EgressPolicy) dial(ctx context.Context, network, address string) (net.Conn, error) {
	host, _, err := net.SplitHostPort(address)
	if err != nil {
		return nil, err
	}
	timeout, _ := ctx.Value(connectTimeoutKey{}).(time.Duration)
	dialer := net.Dialer{Timeout: timeout, Control: func(_, resolved string, _ syscall.RawConn) error {
		to, err := netip.ParseAddrPort(resolved)
		if err != nil {
			return err
		}
		return r.check(host, to)
	}}
	return dialer.DialContext(ctx, network, address)
}
