// Package clustertest lets one test suite run on a single node and on PostgreSQL. With TUTTI_TEST_BACKEND=postgres, a
// test talks to the second of two nodes, so its commands for partition 1 are forwarded to the first. The nodes
// connect through PgBouncer.
package clustertest

import (
	"net"
	"sync"
	"testing"
	"time"

	"github.com/tutti-io/tutti/internal/cluster"
	"github.com/tutti-io/tutti/internal/cluster/transport"
	"github.com/tutti-io/tutti/internal/postgres"
	"github.com/tutti-io/tutti/internal/postgres/pgtest"
	"github.com/tutti-io/tutti/internal/postgres/readmodel/readmodeltest"
)

// Lease is so long that a slow machine causes no takeover.
const Lease = time.Minute

// UsesDatabase reports whether the suite runs on PostgreSQL.
func UsesDatabase() bool { return readmodeltest.IsSelected() }

var urlByDir sync.Map

// URL returns the database that stands in for a data directory. An empty dir gets a new database each time.
func URL(t testing.TB, dir string) string {
	t.Helper()
	url, exists := urlByDir.Load(dir)
	if !exists || dir == "" {
		url = pgtest.PooledURL(t)
		urlByDir.Store(dir, url)
	}
	return url.(string)
}

// Database returns the options of a node on loopback.
func Database(t testing.TB, url string) *cluster.DatabaseOptions {
	t.Helper()
	db, err := postgres.Open(postgres.Options{URL: url})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(db.Close)
	return &cluster.DatabaseOptions{Database: db, Lease: Lease, Listen: func() (cluster.Transport, error) {
		l, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			return nil, err
		}
		return transport.New(l, l.Addr().String()), nil
	}}
}
