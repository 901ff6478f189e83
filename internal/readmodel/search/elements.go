package search

import (
	"slices"

	"github.com/tutti-io/tutti/internal/readmodel/projection"
	"github.com/tutti-io/tutti/internal/readmodel/sqlite"
)

var elementID = &field{name: "elementId", kind: isText, column: "x.element", path: "SELECT id FROM element WHERE ", inner: "element_id"}

// elements resolves an equality condition on elementId to the element numbers within the filter's processes and
// definitions. ok is false for any other condition.
func (in *belonging) elements(names *projection.Names, c Condition) (numbers []int64, ok bool) {
	if c.Field != "elementId" || c.Op != Eq && c.Op != In {
		return nil, false
	}
	var processes []int64
	if len(in.fits) > 0 {
		processes = in.numbers(names)
	}
	for _, v := range c.Values {
		id, _ := v.(string)
		if id == "" {
			return nil, false
		}
		numbers = append(numbers, names.Elements(id, func(definition int64) bool {
			if in.versions != nil && !slices.Contains(in.versions, definition) {
				return false
			}
			_, fits := slices.BinarySearch(processes, names.ProcessOf(definition))
			return len(in.fits) == 0 || fits
		})...)
	}
	slices.Sort(numbers)
	return slices.Compact(numbers), true
}

// writeElementFilter merges the conditions on element ID, definition and owner into one condition on the element
// column, if possible. It returns the remaining conditions.
func atElements(b *builder, in *belonging, conditions []Condition) (rest []Condition, written bool) {
	at := slices.IndexFunc(conditions, func(c Condition) bool { return c.Field == "elementId" })
	if at < 0 || in.own {
		return conditions, false
	}
	numbers, ok := in.elements(b.names, conditions[at])
	if !ok {
		return conditions, false
	}
	if b.walksElements(numbers, conditions) {
		b.WriteString(sqlite.NoIndex)
	}
	b.WriteString("t.element")
	b.among(numbers)
	rest = slices.Delete(slices.Clone(conditions), at, at+1)
	return slices.DeleteFunc(rest, func(c Condition) bool { return namesVersions(c) }), true
}

// selectsDefinitions reports whether a condition lists definition keys, which ownerFilter.versions then covers.
func namesVersions(c Condition) bool {
	return c.Field == "processDefinitionKey" && (c.Op == Eq || c.Op == In)
}

// prefersElementScan reports whether an ordered scan of element instances is cheaper than a lookup by element.
func (b *builder) walksElements(numbers []int64, conditions []Condition) bool {
	active := slices.ContainsFunc(conditions, func(c Condition) bool {
		return c.Field == "state" && c.Op == Eq && c.Values[0] == "ACTIVE"
	})
	if b.counts == nil || b.order != "" && b.order != "startDate" || len(numbers) == 1 && b.order == "startDate" && !active || narrow(conditions) {
		return false
	}
	var some, all projection.Count
	b.counts(func(c projection.Counts) {
		some, all = c.Sum(projection.ByElement, numbers), c.Of(projection.ByElement, 0)
	})
	if active && b.order == "startDate" { // a partial index contains only the active rows
		return b.walks(fitting(some, conditions), fitting(all, conditions))
	}
	return b.walks(fitting(some, conditions), all.All())
}

// writeHasElementInstance writes the condition that the process instance has an element instance that meets all
// conditions. The subquery is correlated if checking each process instance is cheaper.
func onElements(b *builder, conditions, all []Condition) error {
	fields := fieldsOf(
		elementID,
		interned("elementInstanceState", "x.state"),
		plain("hasElementInstanceIncident", isFlag, "x.has_incident").constant(),
	)
	var numbers []int64
	named, asks := false, false
	for _, c := range conditions {
		if some, ok := b.in.elements(b.names, c); ok && !named {
			numbers, named = some, true
			fields["elementId"] = &field{where: func(b *builder, c Condition) error {
				if _, ok := b.in.elements(b.names, c); !ok {
					return elementID.condition(b, c)
				}
				if asks && len(numbers) > 1 {
					b.WriteString(sqlite.NoIndex) // avoid one index lookup per element and instance
				}
				b.WriteString("x.element")
				b.among(numbers)
				return nil
			}}
		}
	}
	if asks = b.asksInstances(numbers, named, conditions, all); asks {
		b.WriteString("EXISTS (SELECT 1 FROM element_instance x WHERE x.process_instance = t.key")
	} else {
		b.WriteString("t.key IN (SELECT x.process_instance FROM element_instance x WHERE 1")
	}
	return onRows(b, fields, conditions)
}

// countAtElements returns a statement that counts the process instances that are active at given elements, using only
// the element index. It returns nil if there are other conditions.
func countAtElements(ask question, in *belonging, rest []Condition) *statement {
	var numbers []int64
	named, active := false, false
	for _, c := range rest {
		some, ok := in.elements(ask.names, c)
		switch {
		case ok && !named:
			numbers, named = some, true
		case c.Field == "elementInstanceState" && c.Op == Eq && c.Values[0] == "ACTIVE":
			active = true
		case !namesVersions(c): // the element numbers already imply the definitions
			return nil
		}
	}
	if !named || !active || in.own {
		return nil
	}
	var b builder
	b.WriteString("SELECT count(*) FROM (SELECT DISTINCT x.process_instance FROM element_instance x WHERE x.element")
	b.among(numbers)
	b.WriteString(" AND x.state = " + activeText + " LIMIT ")
	b.param(int64(MaxTotal + 1))
	b.WriteByte(')')
	return &statement{b.String(), b.args}
}

// prefersCheckPerInstance reports whether checking each process instance is cheaper than starting from the elements.
func (b *builder) asksInstances(numbers []int64, named bool, conditions, all []Condition) bool {
	if b.counts == nil || narrow(all) {
		return true
	}
	var elements, instances projection.Count
	b.counts(func(c projection.Counts) {
		elements, instances = c.Of(projection.ByElement, 0), c.Of(projection.ByProcess, 0)
		if named {
			elements = c.Sum(projection.ByElement, numbers)
		}
		if len(b.in.fits) > 0 {
			instances = c.Sum(projection.ByProcess, b.in.numbers(b.names))
		}
	})
	some := fitting(elements, conditions)
	if slices.ContainsFunc(conditions, func(c Condition) bool {
		return c.Field == "hasElementInstanceIncident" && c.Op == Eq && c.Values[0] == true
	}) {
		some = elements.Failed
	}
	return b.walks(some, fitting(instances, all))
}

// matchesFewInstances reports whether the conditions leave few enough process instances to check each one.
func (b *builder) fewInstances(conditions []Condition) bool {
	if narrow(conditions) {
		return true
	}
	if b.counts == nil || b.in == nil || len(b.in.fits) == 0 {
		return false
	}
	var some projection.Count
	b.counts(func(c projection.Counts) { some = c.Sum(projection.ByProcess, b.in.numbers(b.names)) })
	return fitting(some, conditions) <= maxInstances
}
