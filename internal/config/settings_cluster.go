package config

import (
	"errors"
	"fmt"
	"net"
	"os"
	"strings"
	"time"
)

var clusterSettings = []setting{
	{
		name: "cluster.peers", flag: "peers",
		aliases: []string{"camunda.cluster.initial-contact-points", "zeebe.broker.cluster.initial-contact-points"},
		usage:   "comma-separated addresses of all nodes, including this one; empty for a single node",
		set:     setPeers,
	},
	{
		name: "cluster.node", flag: "node",
		aliases: []string{"camunda.cluster.node-id", "zeebe.broker.cluster.node-id"},
		usage:   "this node's address or zero-based index in the peer list; detected by default",
		set: func(c *Config, value string) error {
			c.Node = strings.TrimSpace(value)
			return nil
		},
	},
	{
		name: "cluster.listen", flag: "node-listen",
		usage: "listen address for peer connections, if it differs from the address in the peer list",
		set: func(c *Config, value string) error {
			if c.NodeListen = strings.TrimSpace(value); c.NodeListen == "" {
				return nil
			}
			if _, port, err := net.SplitHostPort(c.NodeListen); err != nil || port == "" {
				return fmt.Errorf("expected an address as host:port, found %q", value)
			}
			return nil
		},
	},
	{
		name: "cluster.secret-file", flag: "cluster-secret-file",
		usage: "file with the nodes' shared secret (at least 32 characters); required across machines",
		set:   loadClusterSecret,
	},
	{
		name: "cluster.election-timeout", flag: "election-timeout", defaultValue: "500ms",
		usage: "time after which an unreachable leader is replaced",
		set: func(c *Config, value string) error {
			d, err := time.ParseDuration(strings.TrimSpace(value))
			if err != nil || d < 100*time.Millisecond || d > time.Minute {
				return fmt.Errorf("expected a duration from 100ms to 1m, found %q", value)
			}
			c.ElectionTimeout = d
			return nil
		},
	},
}

func setPeers(c *Config, value string) error {
	c.Peers = nil
	for address := range strings.SplitSeq(value, ",") {
		if address = strings.TrimSpace(address); address == "" {
			continue
		}
		host, port, err := net.SplitHostPort(address)
		if err != nil && !strings.Contains(address, ":") {
			host, port, err = address, DefaultPeerPort, nil
		}
		if err != nil || host == "" || port == "" || port == "0" {
			return fmt.Errorf("expected addresses as host:port, separated by commas, found %q", address)
		}
		c.Peers = append(c.Peers, net.JoinHostPort(host, port))
	}
	return nil
}

// DefaultPeerPort is used for peers that are listed without a port.
const DefaultPeerPort = "26502"

// loadClusterSecret reads ClusterSecret from the file named by value. An empty value clears the secret.
func loadClusterSecret(c *Config, value string) error {
	if c.ClusterSecret = nil; strings.TrimSpace(value) == "" {
		return nil
	}
	text, err := os.ReadFile(strings.TrimSpace(value))
	if err != nil {
		return fmt.Errorf("reading the cluster secret: %w", err)
	}
	if len(strings.TrimSpace(string(text))) == 0 {
		return errors.New("the cluster secret file is empty; generate a secret with: openssl rand -hex 32")
	}
	c.ClusterSecret = text
	return nil
}
