package projection

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/readmodel/sqlite"
)

// A migration leaves the finished rows of a process instance with the process in which they ran. The instance has one
// label of the kind LabelFormerProcess for each such process, so that a search can find all rows of a process through
// their instances. The label's value is the interned number of the process.

// formerProcessTables lists the tables whose rows a search can find through their process instances.
var formerProcessTables = []*table{ElementInstances.table, Variables.table, Jobs.table, UserTasks.table,
	Incidents.table}

// LabelFormerProcesses returns the statement that labels the process instances p that meet a condition. It repeats the
// condition for each of formerProcessTables. prefix qualifies the table names.
func LabelFormerProcesses(prefix, condition string) string {
	var selects []string
	for _, t := range formerProcessTables {
		selects = append(selects, fmt.Sprintf(`
  SELECT %[1]d, CAST(t.process AS TEXT), p.key FROM %[2]sprocess_instance p, %[2]s%[3]s t
  WHERE %[4]s AND t.process_instance = p.key AND t.process <> p.process`,
			LabelFormerProcess, prefix, t.Table, condition))
	}
	return "INSERT INTO " + prefix + "label (kind, value, owner)" + strings.Join(selects, " UNION") +
		" ON CONFLICT DO NOTHING"
}

// labelFormerProcesses labels the instances that the transaction has migrated. Rewriting them deleted their labels.
func (w *writer) labelFormerProcesses(ctx context.Context) error {
	migrated := w.changes.byKind[record.KindProcessInstance].rewritten
	if len(migrated) == 0 {
		return nil
	}
	args := slices.Repeat([]any{sqlite.EncodeList(migrated)}, len(formerProcessTables))
	return w.exec(ctx, LabelFormerProcesses("", "p.key"+sqlite.InList), args...)
}
