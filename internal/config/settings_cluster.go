package config

import (
	"errors"
	"fmt"
	"net"
	"strings"
	"time"
)

var clusterSettings = []setting{
	{
		name: "database", flag: "database",
		usage: "URL of the PostgreSQL database that the nodes of a cluster share; --data is then a cache",
		set: func(c *Config, value string) error {
			c.Database = strings.TrimSpace(value) // the driver validates it without quoting the password
			return nil
		},
	},
	{
		name: "cluster.migrate", flag: "migrate", defaultValue: "true",
		usage: "create or upgrade the database schema at startup",
		set:   boolSetter(func(c *Config) *bool { return &c.Migrate }),
	},
	{
		name: "cluster.peer-listen", flag: "peer-listen",
		usage: "address for other nodes; default: a free loopback port, or port " + DefaultPeerPort +
			" if --listen is not on loopback",
		set: optionalAddressSetter(func(c *Config) *string { return &c.PeerListen }),
	},
	{
		name: "cluster.peer-advertise", flag: "peer-advertise",
		usage: "address at which other nodes reach this one, if it differs from --peer-listen",
		set:   optionalAddressSetter(func(c *Config) *string { return &c.PeerAdvertise }),
	},
	{
		name: "cluster.lease", flag: "lease", defaultValue: "3s",
		usage: "time after which other nodes take over the partitions of an unresponsive node",
		set: func(c *Config, value string) error {
			d, err := time.ParseDuration(strings.TrimSpace(value))
			if err != nil || d < time.Second || d > time.Minute {
				return fmt.Errorf("expected a duration from 1s to 1m, found %q", value)
			}
			c.Lease = d
			return nil
		},
	},
	{
		name: "cluster.snapshot-bytes", defaultValue: "0",
		usage: "bytes of state changes between two snapshots of a partition in the database; 0 selects 4 to 16 MiB",
		set:   intSetter(func(c *Config) *int { return &c.SnapshotBytes }, 0, 1<<30),
	},
}

// DefaultPeerPort is the port for other nodes of a server that is reachable from other machines.
const DefaultPeerPort = "26502"

func optionalAddressSetter(field func(*Config) *string) func(*Config, string) error {
	return func(c *Config, value string) error {
		value = strings.TrimSpace(value)
		if _, port, err := net.SplitHostPort(value); value != "" && (err != nil || port == "") {
			return fmt.Errorf("expected an address as host:port, found %q", value)
		}
		*field(c) = value
		return nil
	}
}

// validateCluster rejects settings that need a database, because the nodes would silently be separate servers.
func (c *Config) validateCluster() error {
	if c.Database == "" && (c.PeerListen != "" || c.PeerAdvertise != "") {
		return errors.New("--peer-listen and --peer-advertise need --database, through which the nodes find each other")
	}
	return nil
}
