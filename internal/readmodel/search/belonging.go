package search

import (
	"fmt"
	"slices"

	"github.com/tutti-io/tutti/internal/readmodel/projection"
	"github.com/tutti-io/tutti/internal/readmodel/sqlite"
)

// planContext holds the inputs, other than the conditions, that determine the generated SQL.
type question struct {
	names  *projection.Names
	counts func(func(projection.Counts)) // nil if the counters must not be used
	access *Access
	rows   int64  // the number of rows needed
	order  string // the first sort field, "" for the key, or anyOrder

	checksEachRow bool // another index selects the rows, so filters on variables must not use the value index
}

// anyOrder is the value of planContext.order if the order of the rows is irrelevant.
const anyOrder = "-"

// ownerFilter is the set of processes or decisions that remain after applying the conditions on tenant, process ID and
// definition key, and the caller's permissions. It becomes a single SQL condition on the owner column.
type belonging struct {
	ids  []string // the candidate process IDs; nil for any
	fits []func(projection.Process) bool
	own  bool // user tasks that name the caller are visible too

	versions []int64 // the candidate definition numbers; nil for any
	found    []int64 // the cached result of numbers
	known    bool
}

// splitOwnerFilter separates a conjunction into an ownerFilter and the remaining conditions. If restricted is true, the
// filter includes the caller's permissions.
func (e *entity[T]) belongs(b *builder, conditions []Condition, restricted bool) (in belonging, rest []Condition, err error) {
	for _, c := range conditions {
		f := e.fields[c.Field]
		if f == nil || f.part == nil && !f.version || c.Op >= Like {
			rest = append(rest, c)
			continue
		}
		values, err := bindAll(c, f.kind)
		if err != nil {
			return in, nil, err
		}
		if f.part != nil {
			in.narrow(f, c.Op, values)
			continue
		}
		rest = append(rest, c)
		if c.Op == Eq || c.Op == In {
			in.only(b.names, values)
		}
	}
	if restricted && e.rights.by != "" && !b.access.all(e.rights.needs) {
		if in.own = e.rights.own; !in.own {
			in.fits = append(in.fits, b.access.sees(e.rights.needs))
			if may := b.access.May[e.rights.needs]; in.ids == nil && !may.All {
				in.ids = append([]string{}, may.Some...)
			}
		}
	}
	return in, rest, nil
}

// restrictToDefinitions limits the filter to the process definitions with the given keys.
func (in *belonging) only(names *projection.Names, keys []bound) {
	versions, ids, of := []int64{}, []string{}, []projection.Process{}
	for _, key := range keys {
		version := names.DefinitionNumber(key.v.(int64))
		if version == 0 || in.versions != nil && !slices.Contains(in.versions, version) {
			continue
		}
		p := names.Process(names.ProcessOf(version))
		versions, ids, of = append(versions, version), append(ids, p.ID), append(of, p)
	}
	in.versions, in.ids = versions, ids
	in.fits = append(in.fits, func(p projection.Process) bool { return slices.Contains(of, p) })
}

// addCondition adds a condition on the tenant or the process ID.
func (in *belonging) narrow(f *field, op Op, values []bound) {
	if op == Exists {
		in.fits = append(in.fits, func(p projection.Process) bool { return (f.part(p) != "") == (values[0].v == int64(1)) })
		return
	}
	texts := make([]string, len(values))
	for i, v := range values {
		texts[i] = v.v.(string)
	}
	not := op == Neq || op == NotIn
	in.fits = append(in.fits, func(p projection.Process) bool { return slices.Contains(texts, f.part(p)) != not })
	if f.value == processID && !not {
		slices.Sort(texts)
		in.ids = slices.Compact(texts)
	}
}

const processID = "process.process_id"

// numbers returns the sorted numbers of the matching processes.
func (in *belonging) numbers(names *projection.Names) []int64 {
	if in.known {
		return in.found
	}
	in.known = true
	in.found = names.Processes(in.ids, func(p projection.Process) bool {
		return !slices.ContainsFunc(in.fits, func(fits func(projection.Process) bool) bool { return !fits(p) })
	})
	slices.Sort(in.found)
	in.found = slices.Compact(in.found) // ids repeats an ID that several tenants use
	return in.found
}

// writeOwnerFilter writes the filter's condition unless all processes match, and reports whether it did.
func (e *entity[T]) writeBelonging(b *builder, in *belonging, conditions []Condition) bool {
	if len(in.fits) == 0 && !in.own {
		return false
	}
	if in.own {
		e.writeOwn(b, in, conditions)
		return true
	}
	column, numbers := e.rights.by, in.numbers(b.names)
	if len(numbers) == b.names.AllProcesses() {
		return false
	}
	switch e.reach(b, numbers, conditions) {
	case walking:
		column = sqlite.NoIndex + column
	case byInstance:
		b.WriteString("t.process_instance IN (SELECT p.key FROM process_instance p WHERE p.process")
		b.among(numbers)
		b.WriteByte(')')
		return true
	}
	if len(numbers) == 0 {
		b.WriteByte('0')
		return true
	}
	b.WriteString(column)
	b.among(numbers)
	return true
}

// writeTaskAccess writes the condition for user tasks that belong to a permitted process or name the caller. If the
// permitted processes have few instances, the SQL collects the task keys first.
func (e *entity[T]) writeOwn(b *builder, in *belonging, conditions []Condition) {
	sees, tenants := b.access.sees(e.rights.needs), b.access.Tenants
	var may, all []int64
	for _, n := range in.numbers(b.names) {
		p := b.names.Process(n)
		if sees(p) {
			may = append(may, n)
		}
		if tenants.Has(p.Tenant) {
			all = append(all, n)
		}
	}
	var instances projection.Count
	if b.counts != nil {
		b.counts(func(c projection.Counts) { instances = c.Sum(projection.ByProcess, may) })
	}
	created := slices.ContainsFunc(conditions, func(c Condition) bool { return c.Field == "state" && c.Op == Eq && c.Values[0] == "CREATED" })
	if len(all) == b.names.AllProcesses() {
		b.WriteByte('1')
	} else {
		b.WriteString("t.process")
		b.among(all)
	}
	if len(may) == len(all) {
		return
	}
	if instances.All() > 4*maxInstances { // the limit is higher because few instances have tasks
		b.WriteString(" AND (t.process")
		b.among(may)
		b.WriteString(" OR t.key IN (")
		if !b.access.mine(b, created) {
			b.WriteString("NULL")
		}
		b.WriteString("))")
		return
	}
	b.WriteString(" AND t.key IN (")
	if b.access.mine(b, created) {
		b.WriteString(" UNION ALL ")
	}
	if created {
		fmt.Fprintf(b, "SELECT u.key FROM user_task u WHERE u.state = %d AND u.process", projection.TextCreated)
	} else {
		b.WriteString("SELECT u.key FROM process_instance p CROSS JOIN user_task u ON u.process_instance = p.key WHERE p.process")
	}
	b.among(may)
	b.WriteByte(')')
}

// maxInlineParams is the longest list that gets one parameter per number. A longer list is a single parameter.
const maxInline = 20

// writeIn continues a column name with the condition that its value is one of the numbers.
func (b *builder) among(numbers []int64) {
	switch {
	case len(numbers) == 1:
		b.WriteString(" = ")
		b.param(numbers[0])
	case len(numbers) <= maxInline:
		values := make([]any, len(numbers))
		for i, n := range numbers {
			values[i] = n
		}
		b.WriteString(" IN ")
		b.params(values)
	default:
		b.write(statement{sqlite.InList, []any{sqlite.EncodeList(numbers)}})
	}
}
