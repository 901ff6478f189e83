// Package pgtest starts private PostgreSQL servers for tests. Tests that use it carry the build tag "integration", and
// are skipped if PostgreSQL is not installed.
package pgtest

import (
	"context"
	"crypto/rand"
	"net/url"
	"os"
	"strings"
	"sync"
	"testing"

	"github.com/jackc/pgx/v5"
)

var sharedServer = sync.OnceValues(func() (*Server, error) { return newServer(nil, initdb) })

// URL creates an empty database, which is dropped when the test ends, and returns its URL. The database is on the
// server named by the URL in TUTTI_TEST_DATABASE, or else on one that all tests of the process share. Its ICU locale
// exposes SQL that depends on the default collation.
func URL(t testing.TB) string {
	t.Helper()
	admin := os.Getenv("TUTTI_TEST_DATABASE")
	if admin == "" {
		skipUnlessInstalled(t)
		server, err := sharedServer()
		if err != nil {
			t.Fatal(err)
		}
		admin = server.URL()
	}
	address, err := url.Parse(admin)
	if err != nil || address.Scheme == "" {
		t.Fatal("TUTTI_TEST_DATABASE must be a URL such as postgres://user@host/database")
	}
	name := "tutti_test_" + strings.ToLower(rand.Text())
	const options = " TEMPLATE template0 ENCODING 'UTF8' LOCALE_PROVIDER icu ICU_LOCALE 'en-US'"
	if err := execute(admin, "CREATE DATABASE "+name+options); err != nil {
		t.Fatalf("creating a test database: %v", err)
	}
	t.Cleanup(func() {
		if err := execute(admin, "DROP DATABASE "+name+" WITH (FORCE)"); err != nil {
			t.Logf("dropping the test database %s: %v", name, err)
		}
	})
	address.Path = "/" + name
	return address.String()
}

// PooledURL is like URL, with PgBouncer in front of the shared server.
func PooledURL(t testing.TB) string {
	t.Helper()
	return ThroughPooler(t, URL(t))
}

// ThroughPooler returns the URL at which PgBouncer serves a database. The argument is a result of [URL].
func ThroughPooler(t testing.TB, database string) string {
	t.Helper()
	address, err := url.Parse(database)
	check(t, err)
	if os.Getenv("TUTTI_TEST_DATABASE") == "" {
		server, _ := sharedServer() // URL has checked the error
		address.Host = server.startPooler(t)
	}
	return address.String()
}

func execute(url, statement string) error {
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	defer cancel()
	conn, err := pgx.Connect(ctx, url)
	if err != nil {
		return err
	}
	defer conn.Close(ctx)
	_, err = conn.Exec(ctx, statement)
	return err
}
