package projection

import (
	"cmp"
	"context"
	"slices"

	"github.com/tutti-io/tutti/internal/engine/record"
)

// The table variable_name holds the distinct variable names of each process definition, by definition number. A name
// stays until the definition is deleted with its history.
var variableNameTable = &TableSchema{Name: "variable_name", KeyLength: 2,
	Columns: slices.Concat(integers(Keep, "definition"), texts("name"))}

const fillVariableNames = "INSERT INTO variable_name SELECT DISTINCT definition, name FROM variable " +
	"WHERE definition IS NOT NULL AND name IS NOT NULL"

// maxNamesPerDefinition limits the stored names of a definition, because instances can compute any number of names.
// The limit is checked once per transaction, so the last transaction may exceed it.
const maxNamesPerDefinition = 10_000

// Bounds of writer.storedNames.
const (
	maxCachedNames      = 1 << 15
	maxCachedNameLength = 256
)

type variableName struct {
	definitionKey int64
	name          string
}

// limitMarker returns the entry of writer.storedNames for a definition that has reached maxNamesPerDefinition.
func limitMarker(definitionKey int64) variableName { return variableName{definitionKey: definitionKey} }

// writeVariableNames stores the names of the transaction's variables. A cached name costs no statement.
func (w *writer) writeVariableNames(ctx context.Context) error {
	var names []variableName
	for _, r := range w.changes.byKind[record.KindVariable].rows {
		v, ok := r.(*record.Variable)
		if !ok || v.Name == "" || w.storedNames[variableName{v.DefinitionKey, v.Name}] ||
			w.storedNames[limitMarker(v.DefinitionKey)] {
			continue
		}
		names = append(names, variableName{v.DefinitionKey, v.Name})
		if len(w.storedNames) >= maxCachedNames {
			clear(w.storedNames)
		}
		if len(v.Name) <= maxCachedNameLength {
			w.storedNames[variableName{v.DefinitionKey, v.Name}] = true
		}
	}
	// Nodes that insert the same names in different orders would deadlock.
	slices.SortFunc(names, func(a, b variableName) int {
		return cmp.Or(cmp.Compare(a.definitionKey, b.definitionKey), cmp.Compare(a.name, b.name))
	})
	var values []any
	var stored int
	for i, n := range names {
		definition := w.interner.definitions[n.definitionKey]
		if i == 0 || n.definitionKey != names[i-1].definitionKey {
			const count = "SELECT count(*) FROM variable_name WHERE definition = ?"
			if err := w.db.Query(ctx, count, []any{definition}, scanInto(&stored)); err != nil {
				return err
			}
		}
		if stored < maxNamesPerDefinition {
			values = append(values, definition, n.name)
		} else {
			w.storedNames[limitMarker(n.definitionKey)] = true
		}
	}
	return w.db.Upsert(ctx, variableNameTable, values)
}
