package search

import (
	"fmt"
	"slices"
	"strconv"

	"github.com/tutti-io/tutti/internal/readmodel/projection"
	"github.com/tutti-io/tutti/internal/readmodel/sqlite"
)

// ownerFilter is the set of processes or decisions that remain after applying the conditions on tenant, process ID and
// definition key, and the caller's permissions. It becomes a single SQL condition on the owner column.
type ownerFilter struct {
	ids              []string // the candidate process IDs; nil for any
	predicates       []func(projection.Process) bool
	includesOwnTasks bool // user tasks that name the caller are visible too

	versions   []int64 // the candidate definition numbers; nil for any
	found      []int64 // the cached result of numbers
	isResolved bool
}

// splitOwnerFilter separates a conjunction into an ownerFilter and the remaining conditions. If restricted is true, the
// filter includes the caller's permissions.
func (e *entity[T]) splitOwnerFilter(
	b *builder, conditions []Condition, restricted bool,
) (owners ownerFilter, rest []Condition, err error) {
	for _, c := range conditions {
		f := e.fields[c.Field]
		if f == nil || f.ownerPart == nil && !f.isDefinitionKey || c.Op >= Like {
			rest = append(rest, c)
			continue
		}
		values, err := bindAll(c, f.kind)
		if err != nil {
			return owners, nil, err
		}
		if f.ownerPart != nil {
			owners.addCondition(f, c.Op, values)
			continue
		}
		rest = append(rest, c)
		if c.Op == Eq || c.Op == In {
			owners.restrictToDefinitions(b.dict, values)
		}
	}
	if restricted && e.rule.ownerColumn != "" && !b.access.allowsAll(e.rule.permission) {
		if owners.includesOwnTasks = e.rule.includesOwnTasks; !owners.includesOwnTasks {
			owners.predicates = append(owners.predicates, b.access.processFilter(e.rule.permission))
			if permitted := b.access.Permissions[e.rule.permission]; owners.ids == nil && !permitted.All {
				owners.ids = append([]string{}, permitted.Some...)
			}
		}
	}
	return owners, rest, nil
}

// restrictToDefinitions limits the filter to the process definitions with the given keys.
func (owners *ownerFilter) restrictToDefinitions(dict *projection.Dictionary, keys []operand) {
	versions, ids, processes := []int64{}, []string{}, []projection.Process{}
	for _, key := range keys {
		version := dict.DefinitionNumber(key.v.(int64))
		if version == 0 || owners.versions != nil && !slices.Contains(owners.versions, version) {
			continue
		}
		p := dict.Process(dict.ProcessOf(version))
		versions, ids, processes = append(versions, version), append(ids, p.ID), append(processes, p)
	}
	owners.versions, owners.ids = versions, ids
	owners.predicates = append(owners.predicates, func(p projection.Process) bool { return slices.Contains(processes, p) })
}

// addCondition adds a condition on the tenant or the process ID.
func (owners *ownerFilter) addCondition(f *field, op Op, values []operand) {
	if op == Exists {
		owners.predicates = append(owners.predicates, func(p projection.Process) bool {
			return (f.ownerPart(p) != "") == (values[0].v == int64(1))
		})
		return
	}
	texts := make([]string, len(values))
	for i, v := range values {
		texts[i] = v.v.(string)
	}
	negated := op == Neq || op == NotIn
	owners.predicates = append(owners.predicates, func(p projection.Process) bool {
		return slices.Contains(texts, f.ownerPart(p)) != negated
	})
	if f.value == processIDColumn && !negated {
		slices.Sort(texts)
		owners.ids = slices.Compact(texts)
	}
}

const processIDColumn = "process.process_id"

// numbers returns the sorted numbers of the matching processes.
func (owners *ownerFilter) numbers(dict *projection.Dictionary) []int64 {
	if owners.isResolved {
		return owners.found
	}
	owners.isResolved = true
	owners.found = dict.Processes(owners.ids, func(p projection.Process) bool {
		return !slices.ContainsFunc(owners.predicates,
			func(matches func(projection.Process) bool) bool { return !matches(p) })
	})
	slices.Sort(owners.found)
	owners.found = slices.Compact(owners.found) // ids repeats an ID that several tenants use
	return owners.found
}

// writeOwnerFilter writes the filter's condition if one is needed, and reports whether it did.
func (e *entity[T]) writeOwnerFilter(b *builder, owners *ownerFilter, conditions []Condition) bool {
	if len(owners.predicates) == 0 && !owners.includesOwnTasks {
		return false
	}
	if owners.includesOwnTasks {
		e.writeTaskAccess(b, owners, conditions)
		return true
	}
	column, numbers := e.rule.ownerColumn, owners.numbers(b.dict)
	if len(numbers) == b.dict.ProcessCount() {
		if !b.isShared && b.access.allowsAll(e.rule.permission) {
			return false
		}
		b.writeIsKnownProcess(column)
		return true
	}
	switch e.chooseAccessPath(b, numbers, conditions) {
	case orderedScan:
		column = sqlite.NoIndex + column
	case instanceLookup:
		b.write(concat(belongsToInstanceOf("t", numbers), " AND "))
		column = sqlite.NoIndex + column
	}
	if len(numbers) == 0 {
		b.WriteString("FALSE")
		return true
	}
	b.WriteString(column)
	b.writeIn(numbers)
	return true
}

// belongsToInstanceOf returns the condition that a row belongs to a process instance that is in one of the processes,
// or was migrated out of one. The row's own process can be another.
func belongsToInstanceOf(row string, processes []int64) statement {
	labels := make([]string, len(processes))
	for i, number := range processes {
		labels[i] = strconv.FormatInt(number, 10)
	}
	return concat(row+".process_instance IN (SELECT p.key FROM process_instance p WHERE ",
		inNumbers("p.process", processes), statement{
			fmt.Sprintf(" UNION ALL SELECT owner FROM label WHERE kind = %d AND value%s)", projection.LabelFormerProcess,
				sqlite.InList), []any{sqlite.EncodeList(labels)}})
}

// writeIsKnownProcess writes the condition for all processes in the dictionary. The statement can also see processes
// that were added later, and the caller's permissions for those have not been checked.
func (b *builder) writeIsKnownProcess(column string) {
	b.WriteString(sqlite.NoIndex + column + " <= ")
	b.param(int64(b.dict.ProcessCount()))
}

// writeTaskAccess writes the condition for user tasks that belong to a permitted process or name the caller. If the
// permitted processes have few instances, the SQL collects the task keys first.
func (e *entity[T]) writeTaskAccess(b *builder, owners *ownerFilter, conditions []Condition) {
	canRead, tenants := b.access.processFilter(e.rule.permission), b.access.Tenants
	var permitted, all []int64
	for _, n := range owners.numbers(b.dict) {
		p := b.dict.Process(n)
		if canRead(p) {
			permitted = append(permitted, n)
		}
		if tenants.Has(p.Tenant) {
			all = append(all, n)
		}
	}
	var instances projection.Count
	if b.counts != nil {
		b.counts(func(c projection.Counts) { instances = c.Sum(projection.ByProcess, permitted) })
	}
	created := slices.ContainsFunc(conditions, func(c Condition) bool {
		return c.Field == "state" && c.Op == Eq && c.Values[0] == "CREATED"
	})
	if len(all) == b.dict.ProcessCount() {
		b.writeIsKnownProcess("t.process")
	} else {
		b.WriteString("t.process")
		b.writeIn(all)
	}
	if len(permitted) == len(all) {
		return
	}
	// The limit is higher because few instances have tasks.
	if b.choose("check the permission per task", instances.All() > 4*maxInstanceLookups) {
		b.WriteString(" AND (t.process")
		b.writeIn(permitted)
		b.WriteString(" OR t.key IN (")
		if !b.access.writeOwnTaskKeys(b, created) {
			b.WriteString("NULL")
		}
		b.WriteString("))")
		return
	}
	b.WriteString(" AND t.key IN (")
	if b.access.writeOwnTaskKeys(b, created) {
		b.WriteString(" UNION ALL ")
	}
	if created {
		fmt.Fprintf(b, "SELECT u.key FROM user_task u WHERE u.state = %d AND u.process", projection.TextCreated)
	} else {
		b.write(concat("SELECT u.key FROM user_task u WHERE ", belongsToInstanceOf("u", permitted),
			" AND "+sqlite.NoIndex+"u.process"))
	}
	b.writeIn(permitted)
	b.WriteByte(')')
}
