package projection

import (
	"context"
	"fmt"
	"slices"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/readmodel/sqlite"
)

// BlockBits defines blocks: process instances whose keys differ only in this many low bits form one block, about a
// thousand instances that started at nearly the same time. The table block stores bounds for their start times, and
// block_element counts their element instances. Statistics over a period add up the blocks inside the period and
// read individual instances only at its two ends.
//
// Element instances are counted under the definition in which they ran. In a block marked as migrated, that may not
// be the current definition of their process instance.
const BlockBits = 14

const createBlocks = `
CREATE TABLE block (id INTEGER PRIMARY KEY, first_start INTEGER, last_start INTEGER, migrated INTEGER);
CREATE TABLE block_element (block INTEGER, definition INTEGER, element INTEGER, active INTEGER, failed INTEGER,
  completed INTEGER, terminated INTEGER, PRIMARY KEY (block, definition, element))` + sqlite.Clustered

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
	const upsert = `INSERT INTO block_element VALUES (?, ?, ?, ?, ?, ?, ?)` + sqlite.OnConflictUpdate + `
		active = active + excluded.active, failed = failed + excluded.failed,
		completed = completed + excluded.completed, terminated = terminated + excluded.terminated`
	const deleteEmpty = `DELETE FROM block_element WHERE block = ? AND definition = ? AND element = ?
		AND active + failed + completed + terminated = 0`
	for at, c := range w.blocks {
		if c == (Count{}) {
			continue
		}
		definition := w.interner.dict.elements[at.element].Definition
		err := w.exec(ctx, upsert, at.block, definition, at.element, c.Active, c.Failed, c.Completed, c.Terminated)
		if err == nil && c.All() < 0 {
			err = w.exec(ctx, deleteEmpty, at.block, definition, at.element)
		}
		if err != nil {
			return err
		}
	}
	return nil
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
	const upsert = `INSERT INTO block VALUES (?, ?, ?, 0)` + sqlite.OnConflictUpdate + `
		first_start = min(first_start, excluded.first_start), last_start = max(last_start, excluded.last_start)`
	for id, b := range blocks {
		if err := w.exec(ctx, upsert, id, b.first, b.last); err != nil {
			return err
		}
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
