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
		usage:   "addresses of all nodes, separated by commas, as they reach each other; none: this server is a cluster by itself",
		set:     nodes,
	},
	{
		name: "cluster.node", flag: "node",
		aliases: []string{"camunda.cluster.node-id", "zeebe.broker.cluster.node-id"},
		usage:   "which of the nodes this one is, as its address or its place in the list from 0; none: the one with an address of this machine",
		set: func(c *Config, value string) error {
			c.Node = strings.TrimSpace(value)
			return nil
		},
	},
	{
		name: "cluster.listen", flag: "node-listen",
		usage: "where this node listens for the others, as host:port; none: at its address in the list. Needed where others reach it by way of a proxy or another port",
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
		usage: "file with a secret that all nodes share, at least 32 characters; needed where they are on several machines",
		set:   secretFile,
	},
	{
		name: "cluster.election-timeout", flag: "election-timeout", fallback: "500ms",
		usage: "how long a node may be silent before others take over its work",
		set: func(c *Config, value string) error {
			d, err := time.ParseDuration(strings.TrimSpace(value))
			if err != nil || d < 100*time.Millisecond || d > time.Minute {
				return fmt.Errorf("expected a time from 100ms to 1m, found %q", value)
			}
			c.NodePatience = d
			return nil
		},
	},
}

func nodes(c *Config, value string) error {
	c.Nodes = nil
	for address := range strings.SplitSeq(value, ",") {
		if address = strings.TrimSpace(address); address == "" {
			continue
		}
		host, port, err := net.SplitHostPort(address)
		if err != nil && !strings.Contains(address, ":") {
			host, port, err = address, DefaultNodePort, nil
		}
		if err != nil || host == "" || port == "" || port == "0" {
			return fmt.Errorf("expected addresses as host:port, separated by commas, found %q", address)
		}
		c.Nodes = append(c.Nodes, net.JoinHostPort(host, port))
	}
	return nil
}

// DefaultNodePort is where nodes listen for each other when nothing else is said.
const DefaultNodePort = "26502"

func secretFile(c *Config, value string) error {
	if c.NodeSecret = nil; strings.TrimSpace(value) == "" {
		return nil
	}
	text, err := os.ReadFile(strings.TrimSpace(value))
	if err != nil {
		return fmt.Errorf("expected a file with the cluster's secret: %w", err)
	}
	if len(strings.TrimSpace(string(text))) == 0 {
		return errors.New("the file with the cluster's secret is empty; make one with: openssl rand -hex 32")
	}
	c.NodeSecret = text
	return nil
}
