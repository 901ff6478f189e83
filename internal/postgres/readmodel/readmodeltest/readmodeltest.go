// Package readmodeltest provides read models in PostgreSQL for tests.
package readmodeltest

import (
	"os"
	"strings"
	"sync"
	"testing"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/tutti-io/tutti/internal/postgres/pgtest"
	"github.com/tutti-io/tutti/internal/postgres/readmodel"
	"github.com/tutti-io/tutti/internal/readmodel/projection"
)

// IsSelected reports whether TUTTI_TEST_BACKEND asks test suites to use PostgreSQL instead of SQLite.
func IsSelected() bool { return os.Getenv("TUTTI_TEST_BACKEND") == "postgres" }

// URL returns the URL of a new database with an empty read model.
func URL(t testing.TB) string {
	t.Helper()
	url := pgtest.URL(t)
	if _, err := Pool(t, url).Exec(t.Context(), strings.Join(readmodel.Schema(), ";\n")); err != nil {
		t.Fatal(err)
	}
	return url
}

// Pool returns a pool that is closed when the test ends.
func Pool(t testing.TB, url string, configure ...func(*pgxpool.Config)) *pgxpool.Pool {
	t.Helper()
	config, err := pgxpool.ParseConfig(url)
	if err != nil {
		t.Fatal(err)
	}
	config.MaxConns, config.ConnConfig.DefaultQueryExecMode = 6, pgx.QueryExecModeCacheDescribe
	for _, change := range configure {
		change(config)
	}
	pool, err := pgxpool.NewWithConfig(t.Context(), config)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(pool.Close)
	return pool
}

// Backend returns a backend with its own pools.
func Backend(t testing.TB, url string) projection.Backend {
	return readmodel.New(readmodel.Options{Writer: Pool(t, url), Readers: Pool(t, url)})
}

var backendByDir sync.Map

// Open replaces projection.Open in suites that run on both databases. Options.Dir only identifies the database. The
// store acquires the partitions 0 to 3, because small keys belong to partition 0.
func Open(t testing.TB, options projection.Options) (*projection.Store, error) {
	t.Helper()
	backend, found := backendByDir.Load(options.Dir)
	if !found || options.Dir == "" {
		backend = Backend(t, URL(t))
		backendByDir.Store(options.Dir, backend)
	}
	options.Backend = backend.(projection.Backend)
	store, err := projection.Open(options)
	for partition := int32(0); partition <= 3 && err == nil; partition++ {
		_, err = store.Acquire(t.Context(), partition)
	}
	return store, err
}
