package projection

import (
	"fmt"
	"slices"
	"strings"
)

// What no list of columns can say of files that older versions wrote.
const (
	typedSince     = 3 // before, columns had no types
	belongingSince = 4 // before, rows had a tenant, and process instances the number of a text as their process
)

// retype declares the types of columns that had none. Their values have the right ones already, so only the text that declares
// a table changes.
func (s *schema) retype() (statements []string) {
	for _, t := range tables {
		columns := make([]Column, len(s.columns[t.Table]))
		for i, name := range s.columns[t.Table] {
			columns[i] = Column{Name: name}
			if slices.Contains(formerTexts, name) || t == Resources.table && name == "type" {
				columns[i].Kind = IsText
			}
			if known := slices.IndexFunc(t.stored, func(c Column) bool { return c.Name == name }); known >= 0 {
				columns[i] = t.stored[known]
			}
		}
		if len(columns) > 0 {
			statements = append(statements, fmt.Sprintf("UPDATE sqlite_schema SET sql = '%s' WHERE type = 'table' AND name = '%s'", ddl(t.Table, columns), t.Table))
		}
	}
	return statements
}

// formerTexts are columns that only older versions have.
var formerTexts = []string{"process_id", "decision_id", "requirements_id"}

// belong fills the columns that tell where a row belongs. A process definition and a decision had a tenant and an id in columns of
// their own, and what is a part of a process leads to its definition.
func (s *schema) belong() (statements []string) {
	do := func(format string, args ...any) { statements = append(statements, fmt.Sprintf(format, args...)) }
	for _, t := range tables {
		for _, i := range t.indexes { // made again at the end, which takes less time than changing them
			do("DROP INDEX IF EXISTS %s_%s", t.Table, i.name)
			delete(s.indexes, t.Table+"_"+i.name)
		}
	}
	do("CREATE TABLE process (id INTEGER PRIMARY KEY, tenant TEXT, process_id TEXT)")
	do("CREATE INDEX process_former ON process (process_id)")
	do("CREATE TABLE tally (id INTEGER PRIMARY KEY, changes BLOB NOT NULL)")
	fill := func(t *table, column, id string) {
		if s.columns[t.Table] == nil {
			return
		}
		if !slices.Contains(s.columns[t.Table], column) {
			do("ALTER TABLE %s ADD COLUMN %s INTEGER", t.Table, column)
			s.columns[t.Table] = append(s.columns[t.Table], column)
		}
		if !strings.HasPrefix(id, "t.") {
			do("UPDATE %s AS t SET %s = (SELECT d.process FROM %s)", t.Table, column, id)
			return
		}
		const tenant = "(SELECT value FROM text WHERE id = t.tenant)"
		do("INSERT INTO process (tenant, process_id) SELECT %s, %s FROM %s t EXCEPT SELECT tenant, process_id FROM process", tenant, id, t.Table)
		do("UPDATE %s AS t SET %s = (SELECT p.id FROM process p WHERE p.process_id IS %s AND p.tenant IS %s)", t.Table, column, id, tenant)
	}
	fill(DecisionDefinitions.table, "decision", "t.decision_id")
	fill(DecisionInstances.table, "decision", "t.decision_id")
	fill(DecisionRequirements.table, "decision", "t.requirements_id")
	fill(ProcessDefinitions.table, "process", "t.process_id")
	do("UPDATE definition SET process = (SELECT p.process FROM process_definition p WHERE p.key = definition.key)")
	fill(ProcessInstances.table, "process", "definition d WHERE d.id = t.definition")
	fill(Variables.table, "process", "definition d WHERE d.id = t.definition")
	fill(Audits.table, "process", "definition d WHERE d.key = t.definition_key")
	for _, t := range []*table{ElementInstances.table, Jobs.table, UserTasks.table, Incidents.table, MessageSubscriptions.table, Correlations.table} {
		fill(t, "process", "element e CROSS JOIN definition d ON d.id = e.definition WHERE e.id = t.element")
	}
	do("DROP INDEX process_former")
	return statements
}
