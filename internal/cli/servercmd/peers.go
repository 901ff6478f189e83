package servercmd

import (
	"cmp"
	"context"
	"fmt"
	"net"
	"net/netip"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/tutti-io/tutti"
	"github.com/tutti-io/tutti/internal/gateway/management"
)

// peerOptions returns the multi-node options, or nil for a single node.
func (s *server) peerOptions(ctx context.Context) (*tutti.ReplicationOptions, error) {
	c := s.cfg
	if len(c.Peers) == 0 {
		return nil, nil
	}
	nodes, err := resolvePeers(ctx, c.Peers)
	if err != nil {
		return nil, err
	}
	self, err := findSelf(ctx, nodes, c.Node)
	if err != nil {
		return nil, err
	}
	listen := func() (net.Listener, error) {
		return management.Listen(cmp.Or(c.NodeListen, peerListenAddress(self)), "peers")
	}
	return &tutti.ReplicationOptions{
		Nodes:          nodes,
		Self:           self,
		Listen:         listen,
		Secret:         c.ClusterSecret,
		FailureTimeout: c.ElectionTimeout,
		Quit:           ctx.Done(),
	}, nil
}

// resolvePeers expands a single DNS name with several addresses into one peer per address.
func resolvePeers(ctx context.Context, nodes []string) ([]string, error) {
	if len(nodes) != 1 {
		return nodes, nil
	}
	host, port, err := net.SplitHostPort(nodes[0])
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(ctx, 10*time.Second)
	defer cancel()
	found, err := net.DefaultResolver.LookupNetIP(ctx, "ip", host)
	if err != nil {
		return nil, fmt.Errorf("cannot resolve peer %s: %w; check --peers", nodes[0], err)
	}
	if len(found) == 1 {
		return nodes, nil
	}
	all := make([]string, len(found))
	for i, ip := range found {
		all[i] = net.JoinHostPort(ip.Unmap().String(), port)
	}
	slices.Sort(all)
	return slices.Compact(all), nil
}

// findSelf returns this node's entry in nodes, chosen by selector (an index or address) or by the local IP addresses.
func findSelf(ctx context.Context, nodes []string, selector string) (string, error) {
	if index, err := strconv.Atoi(selector); err == nil {
		if index < 0 || index >= len(nodes) {
			return "", fmt.Errorf("--node: expected an index into --peers, from 0 to %d, found %d", len(nodes)-1, index)
		}
		return nodes[index], nil
	}
	if selector != "" {
		if at := slices.IndexFunc(nodes, func(n string) bool {
			return n == selector || strings.HasPrefix(n, selector+":")
		}); at >= 0 {
			return nodes[at], nil
		}
		return "", fmt.Errorf("--node: expected one of the nodes (%s), found %q", strings.Join(nodes, ", "), selector)
	}
	var local []string
	for _, node := range nodes {
		if isLocalAddress(ctx, node) {
			local = append(local, node)
		}
	}
	if len(local) != 1 {
		return "", fmt.Errorf("%d peers have a local address, expected 1: select this node with --node (%s)",
			len(local), strings.Join(nodes, ", "))
	}
	return local[0], nil
}

// isLocalAddress reports whether node resolves to an address of this machine.
func isLocalAddress(ctx context.Context, node string) bool {
	host, _, err := net.SplitHostPort(node)
	if err != nil {
		return false
	}
	ctx, cancel := context.WithTimeout(ctx, 10*time.Second)
	defer cancel()
	found, err := net.DefaultResolver.LookupNetIP(ctx, "ip", host)
	if err != nil {
		return false
	}
	local, err := net.InterfaceAddrs()
	if err != nil {
		return false
	}
	return slices.ContainsFunc(local, func(a net.Addr) bool {
		ip, ok := a.(*net.IPNet)
		if !ok {
			return false
		}
		at, _ := netip.AddrFromSlice(ip.IP)
		return slices.ContainsFunc(found, func(f netip.Addr) bool { return f.Unmap() == at.Unmap() })
	})
}

// peerListenAddress returns the address to bind for an advertised address. A DNS name binds all interfaces.
func peerListenAddress(address string) string {
	host, port, err := net.SplitHostPort(address)
	if err != nil {
		return address
	}
	if _, err := netip.ParseAddr(host); err != nil && host != "localhost" {
		host = ""
	}
	return net.JoinHostPort(host, port)
}
