package fairshare

import (
	"net/netip"
	"slices"
)

// AddressKey returns the key of the client at hostPort: its IPv4 address, or its IPv6 /64 network, because one machine
// can use all addresses of such a network. It returns the zero key for a proxy, which stands for many clients, and if
// hostPort is not an IP address with a port.
func AddressKey(hostPort string, proxies []netip.Prefix) netip.Prefix {
	at, _ := netip.ParseAddrPort(hostPort)
	address := at.Addr().Unmap().WithZone("")
	if slices.ContainsFunc(proxies, func(p netip.Prefix) bool { return p.Contains(address) }) {
		return netip.Prefix{}
	}
	key, _ := address.Prefix(min(address.BitLen(), 64)) // the zero address yields the zero prefix
	return key
}
