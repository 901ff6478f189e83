package search

import (
	"context"
	"slices"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/readmodel/projection"
)

// Batch operations have no process or tenant, so one permission covers all. visibleItems further restricts their items.
var (
	batchOperations = newEntity("batch operations", projection.BatchOperations, allOrNone(ReadBatch))
	batchItems      = newEntity("items of batch operations", projection.BatchItems, allOrNone(ReadBatch),
		minusOneIfMissing(nullableField("processInstanceKey", kindKey, "t.process_instance")))
)

// BatchOperations searches batch operations. Their counts include only the items that the caller may read.
func (v *View) BatchOperations(ctx context.Context, q Query) (Result[record.BatchOperation], error) {
	found, err := find(ctx, v, batchOperations, q, nil)
	if err == nil {
		err = v.countVisibleItems(ctx, found.Items)
	}
	return found, err
}

// BatchOperation returns a batch operation, or ErrNotFound. Its counts include only the items that the caller may read.
func (v *View) BatchOperation(ctx context.Context, key int64) (*record.BatchOperation, error) {
	o, err := get(ctx, v, batchOperations, key)
	if err != nil {
		return nil, err
	}
	one := []record.BatchOperation{*o}
	err = v.countVisibleItems(ctx, one)
	return &one[0], err
}

// BatchItems searches the batch operation items that the caller may read.
func (v *View) BatchItems(ctx context.Context, q Query) (Result[record.BatchItem], error) {
	return find(ctx, v, batchItems, q, v.visibleItems())
}

// deleteDecisionsType is the SQL literal for the only batch operation type whose items are decision instances.
const deleteDecisionsType = "'DELETE_DECISION_INSTANCE'"

// visibleItems returns the condition for items whose process or decision instance the caller may read, or nil for all.
func (v *View) visibleItems() *statement {
	if v.access.allowsAll(ReadProcessInstance) && v.access.allowsAll(ReadDecisionInstance) {
		return nil
	}
	b, dict := builder{}, v.dict()
	permittedProcesses := func(p Permission) []int64 {
		ids := v.access.Permissions[p].Some
		if v.access.Permissions[p].All {
			ids = nil
		} else if ids == nil {
			ids = []string{}
		}
		found := dict.Processes(ids, v.access.processFilter(p))
		slices.Sort(found)
		return slices.Compact(found)
	}
	b.WriteString("(CASE WHEN t.type = (SELECT id FROM text WHERE value = " + deleteDecisionsType + ") THEN t.process")
	b.writeIn(permittedProcesses(ReadDecisionInstance))
	b.WriteString(" ELSE t.process")
	b.writeIn(permittedProcesses(ReadProcessInstance))
	b.WriteString(" END)")
	return &statement{b.String(), b.args}
}

// countVisibleItems recomputes the counts of batch operations, so that they do not reveal unauthorized items.
func (v *View) countVisibleItems(ctx context.Context, operations []record.BatchOperation) error {
	visible := v.visibleItems()
	if visible == nil || len(operations) == 0 {
		return nil
	}
	operationByKey, keys := map[int64]*record.BatchOperation{}, make([]int64, len(operations))
	for i := range operations {
		o := &operations[i]
		o.Total, o.Completed, o.Failed = 0, 0, 0
		operationByKey[o.Key], keys[i] = o, o.Key
	}
	b := builder{}
	b.WriteString("SELECT t.batch, ifnull(t.state,0), count(*) FROM batch_item t WHERE t.batch")
	b.writeIn(keys)
	b.WriteString(" AND " + visible.sql + " GROUP BY 1, 2")
	b.args = append(b.args, visible.args...)
	return v.rows(ctx, projection.Search, "counting the items of batch operations", &b,
		func(scan func(...any) error) error {
			var batch, state, n int64
			if err := scan(&batch, &state, &n); err != nil {
				return err
			}
			o := operationByKey[batch]
			o.Total += int32(n)
			switch v.dict().Text(state) {
			case "COMPLETED", "SKIPPED":
				o.Completed += int32(n)
			case "FAILED":
				o.Failed += int32(n)
			}
			return nil
		})
}
