package projection

import (
	"slices"
	"testing"

	"github.com/tutti-io/tutti/internal/readmodel/sqlite"
)

// OpenPostgres is set if the suite runs on PostgreSQL. The external test package sets it, to avoid an import cycle.
var OpenPostgres func(testing.TB, Options) (*Store, error)

// OneTaskInstance is exported for the external test package.
var OneTaskInstance = oneTaskInstance

// openStore opens a store in the database that the suite runs on.
func openStore(t testing.TB, opts Options) (*Store, error) {
	if OpenPostgres != nil {
		return OpenPostgres(t, opts)
	}
	return Open(opts)
}

func requireSQLite(t testing.TB) {
	t.Helper()
	if OpenPostgres != nil {
		t.Skip("this test is specific to SQLite")
	}
}

// A table or column that Tables lacks would be missing in PostgreSQL and lost by an import.
func TestTablesDescribeTheWholeFile(t *testing.T) {
	requireSQLite(t)
	conn, err := open(t, Options{}).Readers().Conn(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	stored, err := sqlite.ReadSchema(t.Context(), conn)
	if err != nil {
		t.Fatal(err)
	}
	described := map[string][]string{}
	for _, table := range Tables() {
		described[table.Name] = slices.Sorted(slices.Values(table.ColumnNames()))
	}
	for name, columns := range stored.Columns {
		isFileOnly := slices.Contains([]string{"position", "tally", "sqlite_stat1", "sqlite_stat4"}, name)
		if slices.Sort(columns); !isFileOnly && !slices.Equal(columns, described[name]) {
			t.Errorf("%s has the columns %v, but Tables lists %v", name, columns, described[name])
		}
	}
}
