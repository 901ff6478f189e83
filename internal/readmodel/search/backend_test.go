package search

import (
	"testing"

	"github.com/tutti-io/tutti/internal/readmodel/projection"
)

// openPostgres is set if the suite runs on PostgreSQL.
var openPostgres func(testing.TB, projection.Options) (*projection.Store, error)

// openStore opens a store in the database that the suite runs on.
func openStore(t testing.TB, opts projection.Options) (*projection.Store, error) {
	if openPostgres != nil {
		return openPostgres(t, opts)
	}
	return projection.Open(opts)
}

func requireSQLite(t testing.TB) {
	t.Helper()
	if openPostgres != nil {
		t.Skip("this test is specific to SQLite")
	}
}
