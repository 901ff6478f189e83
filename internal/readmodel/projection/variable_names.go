package projection

import (
	"context"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/readmodel/sqlite"
)

// The table variable_name holds the distinct variable names of each process definition, by definition number. A name
// stays until the definition is deleted with its history.
const (
	createVariableNames = "CREATE TABLE variable_name (definition INTEGER NOT NULL, name TEXT NOT NULL, " +
		"PRIMARY KEY (definition, name))" + sqlite.Clustered
	fillVariableNames = "INSERT INTO variable_name SELECT DISTINCT definition, name FROM variable " +
		"WHERE definition IS NOT NULL AND name IS NOT NULL"
)

var insertVariableName = sqlite.InsertIfAbsent("variable_name", "SELECT id, ? FROM definition WHERE key = ?")

// Bounds of writer.storedNames.
const (
	maxCachedNames      = 1 << 15
	maxCachedNameLength = 256
)

type variableName struct {
	definitionKey int64
	name          string
}

// writeVariableNames stores the names of the transaction's variables. A cached name costs no statement.
func (w *writer) writeVariableNames(ctx context.Context) error {
	for _, r := range w.changes.byKind[record.KindVariable].rows {
		v, ok := r.(*record.Variable)
		if !ok || v.Name == "" || w.storedNames[variableName{v.DefinitionKey, v.Name}] {
			continue
		}
		if err := w.exec(ctx, insertVariableName, v.Name, v.DefinitionKey); err != nil {
			return err
		}
		if len(w.storedNames) >= maxCachedNames {
			clear(w.storedNames)
		}
		if len(v.Name) <= maxCachedNameLength {
			w.storedNames[variableName{v.DefinitionKey, v.Name}] = true
		}
	}
	return nil
}
