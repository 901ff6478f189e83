package projection

import (
	"context"
	"fmt"
	"slices"

	"github.com/tutti-io/tutti/internal/engine/record"
)

// BlockBits defines blocks: process instances whose keys differ only in this many low bits form one block, about a
// thousand instances that started at nearly the same time. The table block stores bounds for their start times.
const BlockBits = 14

var blockTable = &TableSchema{Name: "block", KeyLength: 1, Columns: slices.Concat(
	integers(Keep, "id"), integers(Min, "first_start"), integers(Max, "last_start"))}

// rebuildBlocks recomputes the table from the instances.
var rebuildBlocks = fmt.Sprintf(`DELETE FROM block; INSERT INTO block (id, first_start, last_start)
  SELECT key >> %d, min(started_at), max(started_at) FROM process_instance GROUP BY 1`, BlockBits)

// extendBlocks widens the blocks' start time bounds to cover the written process instances.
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
		values = append(values, id, b.first, b.last)
	}
	return w.db.Upsert(ctx, blockTable, values)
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
