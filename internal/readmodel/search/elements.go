package search

import (
	"slices"

	"github.com/tutti-io/tutti/internal/readmodel/projection"
	"github.com/tutti-io/tutti/internal/readmodel/sqlite"
)

var elementIDField = &field{
	name:         "elementId",
	kind:         kindString,
	column:       "x.element",
	lookupQuery:  "SELECT id FROM element WHERE ",
	lookupColumn: "element_id",
}

// elements resolves an equality condition on elementId to the element numbers within the filter's processes and
// definitions. ok is false for any other condition.
func (owners *ownerFilter) elements(dict *projection.Dictionary, c Condition) (numbers []int64, ok bool) {
	if c.Field != "elementId" || c.Op != Eq && c.Op != In {
		return nil, false
	}
	var processes []int64
	if len(owners.predicates) > 0 {
		processes = owners.numbers(dict)
	}
	for _, v := range c.Values {
		id, _ := v.(string)
		if id == "" {
			return nil, false
		}
		numbers = append(numbers, dict.Elements(id, func(definition int64) bool {
			if owners.versions != nil && !slices.Contains(owners.versions, definition) {
				return false
			}
			_, matches := slices.BinarySearch(processes, dict.ProcessOf(definition))
			return len(owners.predicates) == 0 || matches
		})...)
	}
	slices.Sort(numbers)
	return slices.Compact(numbers), true
}

// writeElementFilter merges the conditions on element ID, definition and owner into one condition on the element
// column, if possible. It returns the remaining conditions.
func writeElementFilter(b *builder, owners *ownerFilter, conditions []Condition) (rest []Condition, written bool) {
	at := slices.IndexFunc(conditions, func(c Condition) bool { return c.Field == "elementId" })
	if at < 0 || owners.includesOwnTasks {
		return conditions, false
	}
	numbers, ok := owners.elements(b.dict, conditions[at])
	if !ok {
		return conditions, false
	}
	if b.choose("scan element instances in order", b.prefersElementScan(numbers, conditions)) {
		b.WriteString(sqlite.NoIndex)
	}
	b.WriteString("t.element")
	b.writeIn(numbers)
	rest = slices.Delete(slices.Clone(conditions), at, at+1)
	return slices.DeleteFunc(rest, func(c Condition) bool { return selectsDefinitions(c) }), true
}

// selectsDefinitions reports whether a condition lists definition keys, which ownerFilter.versions then covers.
func selectsDefinitions(c Condition) bool {
	return c.Field == "processDefinitionKey" && (c.Op == Eq || c.Op == In)
}

// prefersElementScan reports whether an ordered scan of element instances is cheaper than a lookup by element.
func (b *builder) prefersElementScan(numbers []int64, conditions []Condition) bool {
	active := slices.ContainsFunc(conditions, func(c Condition) bool {
		return c.Field == "state" && c.Op == Eq && c.Values[0] == "ACTIVE"
	})
	if b.counts == nil || b.order != "" && b.order != "startDate" || len(numbers) == 1 && b.order == "startDate" &&
		!active || isNarrow(conditions) {
		return false
	}
	var matching, all projection.Count
	b.counts(func(c projection.Counts) {
		matching, all = c.Sum(projection.ByElement, numbers), c.Of(projection.ByElement, 0)
	})
	if active && b.order == "startDate" { // a partial index contains only the active rows
		return b.prefersScan(countInState(matching, conditions), countInState(all, conditions))
	}
	return b.prefersScan(countInState(matching, conditions), all.All())
}

// writeHasElementInstance writes the condition that the process instance has an element instance that meets all
// conditions. The subquery is correlated if checking each process instance is cheaper.
func writeHasElementInstance(b *builder, conditions, all []Condition) error {
	fields := fieldsByName(
		elementIDField,
		internedField("elementInstanceState", "x.state"),
		requiredField("hasElementInstanceIncident", kindBool, "x.has_incident").withLiteralTrue(),
	)
	owners := b.owners
	if !slices.ContainsFunc(conditions, selectsActiveElements) {
		owners = &ownerFilter{} // an element that ended before a migration belongs to the former definition
	}
	var numbers []int64
	at := slices.IndexFunc(conditions, func(c Condition) (ok bool) {
		numbers, ok = owners.elements(b.dict, c)
		return ok
	})
	isCorrelated := b.choose("check elements per instance", b.prefersCheckPerInstance(numbers, at >= 0, conditions, all))
	if isCorrelated {
		b.WriteString("EXISTS (SELECT 1 FROM element_instance x WHERE x.process_instance = t.key")
	} else {
		b.WriteString("t.key IN (SELECT x.process_instance FROM element_instance x WHERE TRUE")
	}
	if at >= 0 {
		column := "x.element"
		if isCorrelated && len(numbers) > 1 {
			column = sqlite.NoIndex + column // avoid one index lookup per element and instance
		}
		b.write(concat(" AND ", inNumbers(column, numbers)))
		conditions = slices.Delete(slices.Clone(conditions), at, at+1)
	}
	return finishSubquery(b, fields, conditions)
}

func selectsActiveElements(c Condition) bool {
	return c.Field == "elementInstanceState" && c.Op == Eq && len(c.Values) == 1 && c.Values[0] == "ACTIVE"
}

// countAtElements returns a statement that counts the process instances that are active at given elements, using only
// the element index. It returns nil if there are other conditions.
func countAtElements(pc planContext, owners *ownerFilter, rest []Condition) *statement {
	var numbers []int64
	hasElementIDs, active := false, false
	for _, c := range rest {
		matching, ok := owners.elements(pc.dict, c)
		switch {
		case ok && !hasElementIDs:
			numbers, hasElementIDs = matching, true
		case selectsActiveElements(c):
			active = true
		case !selectsDefinitions(c): // the element numbers already imply the definitions
			return nil
		}
	}
	if !hasElementIDs || !active || owners.includesOwnTasks {
		return nil
	}
	var b builder
	b.WriteString("SELECT count(*) FROM (SELECT DISTINCT x.process_instance FROM element_instance x WHERE x.element")
	b.writeIn(numbers)
	b.WriteString(" AND x.state = " + activeLiteral + " LIMIT ")
	b.param(int64(MaxTotal + 1))
	b.WriteString(") q")
	return &statement{b.String(), b.args}
}

// prefersCheckPerInstance reports whether checking each process instance is cheaper than starting from the elements.
func (b *builder) prefersCheckPerInstance(numbers []int64, hasElementIDs bool, conditions, all []Condition) bool {
	if b.counts == nil || isNarrow(all) {
		return true
	}
	var elements, instances projection.Count
	b.counts(func(c projection.Counts) {
		elements, instances = c.Of(projection.ByElement, 0), c.Of(projection.ByProcess, 0)
		if hasElementIDs {
			elements = c.Sum(projection.ByElement, numbers)
		}
		if len(b.owners.predicates) > 0 {
			instances = c.Sum(projection.ByProcess, b.owners.numbers(b.dict))
		}
	})
	matching := countInState(elements, conditions)
	if slices.ContainsFunc(conditions, func(c Condition) bool {
		return c.Field == "hasElementInstanceIncident" && c.Op == Eq && c.Values[0] == true
	}) {
		matching = elements.Failed
	}
	return b.prefersScan(matching, countInState(instances, all))
}

// matchesFewInstances reports whether the conditions leave few enough process instances to check each one.
func (b *builder) matchesFewInstances(conditions []Condition) bool {
	if isNarrow(conditions) {
		return true
	}
	if b.counts == nil || b.owners == nil || len(b.owners.predicates) == 0 {
		return false
	}
	var matching projection.Count
	b.counts(func(c projection.Counts) { matching = c.Sum(projection.ByProcess, b.owners.numbers(b.dict)) })
	return countInState(matching, conditions) <= maxInstanceLookups
}
