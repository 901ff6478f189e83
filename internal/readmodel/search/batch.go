package search

import (
	"context"
	"slices"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/readmodel/projection"
)

// Batch operations belong to no process and no tenant: who may read any may read all. What they work on belongs somewhere.
var (
	batchOperations = entityOf("batch operations", projection.BatchOperations, allOrNone(ReadBatch))
	batchItems      = entityOf("items of batch operations", projection.BatchItems, allOrNone(ReadBatch))
)

// BatchOperations searches them. Their counts are of the items that the caller may see.
func (v *View) BatchOperations(ctx context.Context, q Query) (Result[record.BatchOperation], error) {
	found, err := find(ctx, v, batchOperations, q, nil)
	if err == nil {
		err = v.countItems(ctx, found.Items)
	}
	return found, err
}

// BatchOperation by key, or ErrNotFound. Its counts are of the items that the caller may see.
func (v *View) BatchOperation(ctx context.Context, key int64) (*record.BatchOperation, error) {
	o, err := get(ctx, v, batchOperations, key)
	if err != nil {
		return nil, err
	}
	one := []record.BatchOperation{*o}
	err = v.countItems(ctx, one)
	return &one[0], err
}

// BatchItems searches what batch operations work on, as far as the caller may see that.
func (v *View) BatchItems(ctx context.Context, q Query) (Result[record.BatchItem], error) {
	return find(ctx, v, batchItems, q, v.itemsSeen())
}

// deletesDecisions is the type of the batch operations whose items are decision instances; those of all others are in process instances.
const deletesDecisions = "'DELETE_DECISION_INSTANCE'"

// itemsSeen is the condition on items whose process instance or decision instance the caller may see; nil: all.
func (v *View) itemsSeen() *statement {
	if v.access.all(ReadProcessInstance) && v.access.all(ReadDecisionInstance) {
		return nil
	}
	b, names := builder{}, v.names()
	of := func(p Permission) []int64 {
		ids := v.access.May[p].Some
		if v.access.May[p].All {
			ids = nil
		} else if ids == nil {
			ids = []string{}
		}
		found := names.Processes(ids, v.access.sees(p))
		slices.Sort(found)
		return slices.Compact(found)
	}
	b.WriteString("(CASE WHEN t.type IS (SELECT id FROM text WHERE value = " + deletesDecisions + ") THEN t.process")
	b.among(of(ReadDecisionInstance))
	b.WriteString(" ELSE t.process")
	b.among(of(ReadProcessInstance))
	b.WriteString(" END)")
	return &statement{b.String(), b.args}
}

// countItems puts what the caller may see in the place of the counts of some batch operations, who else would tell how much there is of others.
func (v *View) countItems(ctx context.Context, operations []record.BatchOperation) error {
	seen := v.itemsSeen()
	if seen == nil || len(operations) == 0 {
		return nil
	}
	at, keys := map[int64]*record.BatchOperation{}, make([]int64, len(operations))
	for i := range operations {
		o := &operations[i]
		o.Total, o.Completed, o.Failed = 0, 0, 0
		at[o.Key], keys[i] = o, o.Key
	}
	b := builder{}
	b.WriteString("SELECT t.batch, ifnull(t.state,0), count(*) FROM batch_item t WHERE t.batch")
	b.among(keys)
	b.WriteString(" AND " + seen.sql + " GROUP BY 1, 2")
	b.args = append(b.args, seen.args...)
	return v.rows(ctx, projection.Search, "counting the items of batch operations", &b, func(scan func(...any) error) error {
		var batch, state, n int64
		if err := scan(&batch, &state, &n); err != nil {
			return err
		}
		o := at[batch]
		o.Total += int32(n)
		switch v.names().Text(state) {
		case "COMPLETED", "SKIPPED":
			o.Completed += int32(n)
		case "FAILED":
			o.Failed += int32(n)
		}
		return nil
	})
}
