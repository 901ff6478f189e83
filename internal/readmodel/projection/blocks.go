package projection

import (
	"context"
	"fmt"
	"slices"

	"github.com/tutti-io/tutti/internal/engine/record"
)

// BlockBits defines blocks: process instances whose keys differ only in this many low bits form one block, about a
// thousand instances that started at nearly the same time. The table block stores bounds for their start times, and
// block_element counts their element instances. Statistics over a period add up the blocks inside the period and
// read individual instances only at its two ends.
//
// Element instances are counted under the definition in which they ran. In a block marked as migrated, that may not
// be the current definition of their process instance.
const BlockBits = 14

var (
	blockTable = &TableSchema{Name: "block", KeyLength: 1, Columns: slices.Concat(
		integers(Keep, "id"), integers(Min, "first_start"), integers(Max, "last_start"), integers(Keep, "migrated"))}
	blockElementTable = &TableSchema{Name: "block_element", KeyLength: 3, Columns: slices.Concat(
		integers(Keep, "block", "definition", "element"), integers(Sum, "active", "failed", "completed", "terminated"))}
)

// rebuildBlocks recomputes both tables from the instances.
var rebuildBlocks = fmt.Sprintf(`
DELETE FROM block;
DELETE FROM block_element;
INSERT INTO block SELECT key >> %[1]d, min(started_at), max(started_at), max(EXISTS (
    SELECT 1 FROM element_instance x CROSS JOIN element e ON e.id = x.element
    WHERE x.process_instance = t.key AND e.definition != t.definition))
  FROM process_instance t GROUP BY 1;
INSERT INTO block_element SELECT ifnull(process_instance, 0) >> %[1]d, e.definition, e.id,
    sum(state IS %[2]d AND has_incident IS NOT 1), sum(state IS %[2]d AND has_incident IS 1),
    sum(state IS %[3]d), sum(state IS %[4]d)
  FROM element_instance x CROSS JOIN element e ON e.id = x.element GROUP BY 1, 3`,
	BlockBits, TextActive, TextCompleted, TextTerminated)

// blockCounts holds the current transaction's changes to block_element.
type blockCounts map[blockElement]Count

type blockElement struct{ block, element int64 }

func (b blockCounts) add(at blockElement, state, incident, n int64) {
	count := b[at]
	if s := counterFor(&count, state, incident); s != nil && at.element != 0 {
		*s += n
		b[at] = count
	}
}

// saveBlockCounts applies the collected changes and deletes the counts that have dropped to zero.
func (w *writer) saveBlockCounts(ctx context.Context) error {
	var values []any
	var reduced []int64
	for at, c := range w.blocks {
		if c == (Count{}) {
			continue
		}
		if at.element >= int64(len(w.interner.dict.elements)) { // interned by another node
			if w.interner.lock(); w.interner.err != nil {
				return w.interner.err
			}
		}
		element, _ := w.interner.dict.Element(at.element)
		values = append(values, at.block, element.Definition, at.element, c.Active, c.Failed, c.Completed, c.Terminated)
		if c.All() < 0 {
			reduced = append(reduced, at.block)
		}
	}
	if err := w.db.Upsert(ctx, blockElementTable, values); err != nil {
		return err
	}
	slices.Sort(reduced)
	return w.execIn(ctx, "DELETE FROM block_element WHERE block IN ", slices.Compact(reduced),
		" AND active + failed + completed + terminated = 0")
}

// extendBlocks widens the blocks' start time bounds to cover the written process instances and marks migrations.
func (w *writer) extendBlocks(ctx context.Context, instances *tableChanges) error {
	type bounds struct{ first, last int64 }
	blocks := map[int64]bounds{}
	for _, r := range instances.rows {
		if p, ok := r.(*record.ProcessInstance); ok {
			b, found := blocks[p.Key>>BlockBits]
			if !found {
				b = bounds{p.StartedAt, p.StartedAt}
			}
			blocks[p.Key>>BlockBits] = bounds{min(b.first, p.StartedAt), max(b.last, p.StartedAt)}
		}
	}
	var values []any
	for id, b := range blocks {
		values = append(values, id, b.first, b.last, int64(0))
	}
	if err := w.db.Upsert(ctx, blockTable, values); err != nil {
		return err
	}
	return w.execPerBlock(ctx, "UPDATE block SET migrated = 1 WHERE id = ?", instances.rewritten)
}

var deleteEmptyBlock = fmt.Sprintf(`DELETE FROM block WHERE id = ? AND NOT EXISTS (
	SELECT 1 FROM process_instance WHERE key >= block.id << %[1]d AND key < (block.id + 1) << %[1]d)`, BlockBits)

// execPerBlock runs a statement once for each block that contains one of the process instances.
func (w *writer) execPerBlock(ctx context.Context, query string, instances []int64) error {
	blocks := make([]int64, len(instances))
	for i, key := range instances {
		blocks[i] = key >> BlockBits
	}
	slices.Sort(blocks)
	for _, id := range slices.Compact(blocks) {
		if err := w.exec(ctx, query, id); err != nil {
			return err
		}
	}
	return nil
}
