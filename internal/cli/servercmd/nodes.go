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

// several says how this node finds the others; nil: there are none.
func (s *server) several(ctx context.Context) (*tutti.Several, error) {
	c := s.cfg
	if len(c.Nodes) == 0 {
		return nil, nil
	}
	nodes, err := resolve(ctx, c.Nodes)
	if err != nil {
		return nil, err
	}
	self, err := which(ctx, nodes, c.Node)
	if err != nil {
		return nil, err
	}
	listen := func() (net.Listener, error) { return management.Listen(cmp.Or(c.NodeListen, own(self)), "peers") }
	return &tutti.Several{Nodes: nodes, Self: self, Listen: listen, Secret: c.NodeSecret, Patience: c.NodePatience, Quit: ctx.Done()}, nil
}

// resolve takes one name with several addresses for as many nodes.
func resolve(ctx context.Context, nodes []string) ([]string, error) {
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
		return nil, fmt.Errorf("the node %s is not found: %w; name the nodes as they reach each other, with --peers", nodes[0], err)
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

// which finds this node among the nodes: by what was said, or by the addresses of this machine.
func which(ctx context.Context, nodes []string, said string) (string, error) {
	if place, err := strconv.Atoi(said); err == nil {
		if place < 0 || place >= len(nodes) {
			return "", fmt.Errorf("--node: expected a place in the list of nodes, from 0 to %d, found %d", len(nodes)-1, place)
		}
		return nodes[place], nil
	}
	if said != "" {
		if at := slices.IndexFunc(nodes, func(n string) bool { return n == said || strings.HasPrefix(n, said+":") }); at >= 0 {
			return nodes[at], nil
		}
		return "", fmt.Errorf("--node: expected one of the nodes (%s), found %q", strings.Join(nodes, ", "), said)
	}
	var here []string
	for _, node := range nodes {
		if isHere(ctx, node) {
			here = append(here, node)
		}
	}
	if len(here) != 1 {
		return "", fmt.Errorf("%d of the nodes have an address of this machine, and one should: say with --node which one this is (%s)", len(here), strings.Join(nodes, ", "))
	}
	return here[0], nil
}

// isHere tells whether a node has an address of this machine.
func isHere(ctx context.Context, node string) bool {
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
	own, err := net.InterfaceAddrs()
	if err != nil {
		return false
	}
	return slices.ContainsFunc(own, func(a net.Addr) bool {
		ip, ok := a.(*net.IPNet)
		if !ok {
			return false
		}
		at, _ := netip.AddrFromSlice(ip.IP)
		return slices.ContainsFunc(found, func(f netip.Addr) bool { return f.Unmap() == at.Unmap() })
	})
}

// own is where a node listens that others know by an address: there, or, where that is a name, at its port of all addresses.
func own(address string) string {
	host, port, err := net.SplitHostPort(address)
	if err != nil {
		return address
	}
	if _, err := netip.ParseAddr(host); err != nil && host != "localhost" {
		host = ""
	}
	return net.JoinHostPort(host, port)
}
