package search

import (
	"fmt"

	"github.com/tutti-io/tutti/internal/readmodel/projection"
	"github.com/tutti-io/tutti/internal/readmodel/sqlite"
)

// isStartPeriod reports whether a query has no conditions other than bounds on the start date.
func isStartPeriod(q Query) bool {
	_, rest := splitConditions(q.Conditions, func(c Condition) bool { return c.Field == "startDate" && c.Op >= Gt })
	return len(rest) == 0 && len(q.Or) == 0
}

// countElementsInPeriod returns a statement that counts the element instances of a definition's process instances
// that started within validated bounds. It uses the stored counts of blocks (see projection.BlockBits) that lie
// inside the period, and reads the instances of the other blocks that overlap it.
func countElementsInPeriod(definition int64, bounds []Condition) statement {
	within := func(lower, upper string) (all statement) {
		for _, c := range bounds {
			column := upper
			if c.Op == Gt || c.Op == Gte {
				column = lower
			}
			var b builder
			values, _ := bindAll(c, kindTime)
			writeComparison(&b, column, kindTime, c.Op, values)
			all = and(all, b.statement())
		}
		return all
	}
	isCounted := concat("b.migrated = 0 AND ", within("b.first_start", "b.last_start"))
	inBlock := fmt.Sprintf("t.key >= b.id << %[1]d AND t.key < (b.id + 1) << %[1]d", projection.BlockBits)
	return concat(`SELECT id, sum(active), sum(terminated), sum(failed), sum(completed) FROM (
		SELECT e.element_id AS id, c.active, c.terminated, c.failed, c.completed FROM block b
		CROSS JOIN block_element c ON c.block = b.id CROSS JOIN element e ON e.id = c.element
		WHERE c.definition = `, definition, " AND ", isCounted, `
		UNION ALL `+elementSums+`FROM block b
		CROSS JOIN process_instance t`+sqlite.UseIndex("process_instance_definition")+` ON `+inBlock+joinElementInstances+`
		WHERE t.definition > 0 AND t.definition = `, definition, " AND NOT (", isCounted, ") AND ",
		and(within("b.last_start", "b.first_start"), within("t.started_at", "t.started_at")), ` GROUP BY e.element_id
		) parts GROUP BY id ORDER BY id`)
}
