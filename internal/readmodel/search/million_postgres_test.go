//go:build integration && unix

package search

import (
	"os"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/tutti-io/tutti/internal/postgres/readmodel"
	"github.com/tutti-io/tutti/internal/postgres/readmodel/readmodeltest"
	"github.com/tutti-io/tutti/internal/readmodel/projection"
)

func init() {
	if readmodeltest.IsSelected() {
		openTemporaryHistory = func(b *testing.B, dir string) *projection.Store {
			return openMillionInPostgres(b, dir, readmodeltest.URL(b))
		}
	}
	if url := os.Getenv("TUTTI_MILLION_DATABASE"); url != "" {
		openHistory = func(b *testing.B, dir string) *projection.Store { return openMillionInPostgres(b, dir, url) }
	}
}

// openMillionInPostgres opens the benchmark history in a database, and imports it from dir on first use.
func openMillionInPostgres(b *testing.B, dir, url string) *projection.Store {
	check := func(_ any, err error) {
		if err != nil {
			b.Fatal(err)
		}
	}
	ctx, pool := b.Context(), readmodeltest.Pool(b, url)
	check(pool.Exec(ctx, strings.Join(readmodel.Schema(), ";")))
	var isImported bool
	check(nil, pool.QueryRow(ctx, "SELECT EXISTS (SELECT FROM tutti.process)").Scan(&isImported))
	if !isImported {
		check(nil, openMillion(b, dir).Close())
		check(nil, pgx.BeginFunc(ctx, pool, func(tx pgx.Tx) error { return readmodel.Import(ctx, tx, dir, nil) }))
		check(pool.Exec(ctx, "VACUUM"))
	}
	store, err := projection.Open(projection.Options{Backend: readmodeltest.Backend(b, url)})
	check(nil, err)
	b.Cleanup(func() { store.Close() })
	serverCPU = readmodeltest.ServerCPU(b, url)
	return store
}
