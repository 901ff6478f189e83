package readmodel

import (
	"fmt"

	"github.com/tutti-io/tutti/internal/readmodel/projection"
)

// Index is a secondary index in the schema tutti. Queries must return the same results without it, and a changed
// index needs a new name.
type Index struct {
	Name, Table string
	Definition  string // follows the table name in CREATE INDEX
}

// Indexes returns the secondary indexes of the read model.
func Indexes() (all []Index) {
	for _, t := range projection.Tables() {
		all = append(all, indexes(t)...)
	}
	return all
}

func (i Index) create(kind string) string {
	return fmt.Sprintf("CREATE %s IF NOT EXISTS %s ON tutti.%s %s", kind, i.Name, i.Table, i.Definition)
}

// CreateIfTableIsEmpty returns the statement that creates the index only on an empty table, where that is instant.
func (i Index) CreateIfTableIsEmpty() string {
	return onlyIf(fmt.Sprintf("%s AND pg_relation_size('tutti.%s') = 0", isMissing(i.Name), i.Table), i.create("INDEX"))
}

// CreateConcurrently returns the statement that builds the index without blocking writers. It cannot run in a
// transaction, and leaves an invalid index if it is interrupted.
func (i Index) CreateConcurrently() string { return i.create("INDEX CONCURRENTLY") }
