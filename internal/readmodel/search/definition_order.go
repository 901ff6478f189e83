package search

import (
	"slices"
	"strings"

	"github.com/tutti-io/tutti/internal/readmodel/projection"
	"github.com/tutti-io/tutti/internal/readmodel/sqlite"
)

// No index has process instances in the order of a property of their definition, such as its name. Instead of sorting
// all instances, the search sorts the definitions and reads their instances group by group until the page is full.

// definitionGroup is the definitions that have the same value in the first sort field.
type definitionGroup struct {
	value       any
	definitions []int64
}

// sortsByDefinition reports whether a query sorts process instances by a property of their definition, and has only
// conditions for which the store's counts predict the number of matches.
func (e *entity[T]) sortsByDefinition(q Query, p *plan) bool {
	column := p.order.fields[0].column
	return e.hasOwnerIndex && (column == "t.definition" || column == "t.process") && e.totalFromCounters(p.pc, q) != nil
}

// definitionGroups returns the groups in reading order, starting with the group of the plan's cursor.
func definitionGroups(s *snapshot, p *plan, owners *ownerFilter) (groups []definitionGroup, err error) {
	first := p.order.fields[0]
	var b builder
	b.WriteString("SELECT t.definition, ifnull(t.process,0), " + first.value +
		" FROM (SELECT id AS definition, process FROM definition) t" + first.join)
	if p.cursor != nil {
		b.write(statement{" WHERE " + first.value + " IS NOT DISTINCT FROM ? OR ", p.cursor.values[:1]})
		first.writeAfter(&b, p.cursor.values[0], p.order.desc[0] != p.backwards, p.backwards)
	}
	b.WriteString(" ORDER BY ")
	byFirst := order{p.order.fields[:1], p.order.desc[:1]}
	byFirst.write(&b, p.backwards, func(_ int, f *field) string { return f.value })
	err = s.rows(b.String(), b.args, func(scan func(...any) error) error {
		var definition, process int64
		var value any
		if err := scan(&definition, &process, &value); err != nil {
			return err
		}
		_, isAllowed := slices.BinarySearch(owners.numbers(p.pc.dict), process)
		if len(owners.predicates) > 0 && !isAllowed ||
			owners.versions != nil && !slices.Contains(owners.versions, definition) {
			return nil
		}
		if len(groups) == 0 || groups[len(groups)-1].value != value {
			groups = append(groups, definitionGroup{value: value})
		}
		last := &groups[len(groups)-1]
		last.definitions = append(last.definitions, definition)
		return nil
	})
	return groups, err
}

// leadingKeysByDefinition returns the keys of the matches up to the end of the requested page.
func (e *entity[T]) leadingKeysByDefinition(s *snapshot, q Query, p *plan) (keys []int64, err error) {
	owners, rest, err := e.splitOwnerFilter(&builder{planContext: &p.pc}, q.Conditions, true)
	if err != nil {
		return nil, err
	}
	groups, err := definitionGroups(s, p, &owners)
	for err == nil && len(groups) > 0 && int64(len(keys)) < p.pc.rows {
		// Small groups share one statement. The counts may be newer than the snapshot, so they only guide this choice.
		missing, n := p.pc.rows-int64(len(keys)), 0
		var definitions, found []int64
		var matching, all int64
		p.pc.counts(func(c projection.Counts) {
			for ; n < len(groups); n++ {
				count := c.Sum(projection.ByDefinition, groups[n].definitions)
				if n > 0 && matching+countInState(count, rest) > missing {
					break
				}
				definitions = append(definitions, groups[n].definitions...)
				matching, all = matching+countInState(count, rest), all+count.All()
			}
		})
		part := p
		if n == 1 {
			part = p.withinGroup(groups[0].value)
		}
		var src source
		manyMatch := p.pc.choose("use the index by definition", 4*matching >= all)
		if src, err = e.instancesOf(s, part, definitions, rest, manyMatch); err == nil {
			found, err = s.keys(part.selectKeys(src, missing))
		}
		keys, groups = append(keys, found...), groups[n:]
	}
	return keys, err
}

// withinGroup returns the plan for the rows that have the given value in the first sort field.
func (p *plan) withinGroup(value any) *plan {
	within := *p
	within.order, within.cursor = order{p.order.fields[1:], p.order.desc[1:]}, nil
	if p.cursor != nil && p.cursor.values[0] == value {
		within.cursor = &cursor{p.cursor.values[1:], p.cursor.key}
	}
	return &within
}

// instancesOf returns the instances of some definitions that meet the conditions. It does not check permissions.
func (e *entity[T]) instancesOf(
	s *snapshot, p *plan, definitions []int64, conditions []Condition, manyMatch bool,
) (source, error) {
	index, restrict := "definition", and(inNumbers("t.definition", definitions), statement{sql: "t.definition > 0"})
	if !manyMatch || p.order.fields[0].name == "startDate" {
		var processes []int64
		for _, definition := range definitions {
			processes = append(processes, s.reader.store.Dictionary().ProcessOf(definition))
		}
		slices.Sort(processes)
		index, restrict = "process", and(restrict, inNumbers("t.process", slices.Compact(processes)))
		for _, c := range conditions {
			if c.Field == "state" && c.Values[0] != "COMPLETED" { // the other states have partial indexes
				index = strings.ToLower(c.Values[0].(string))
			}
		}
	}
	b := builder{planContext: &p.pc}
	b.write(concat(" WHERE ", restrict))
	err := e.writeFieldConditions(&b, conditions, conditions, false)
	return source{from: "process_instance t" + sqlite.UseIndex("process_instance_"+index), where: b.statement()}, err
}
