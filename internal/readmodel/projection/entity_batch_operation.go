package projection

import "github.com/tutti-io/tutti/internal/engine/record"

// BatchOperations is the table of batch operations.
var BatchOperations = defineTable(record.KindBatchOperation, "batch_operation",
	func(r *record.BatchOperation, c *columns) {
		c.Key("key", "batchOperationKey", &r.Key)
		c.Interned("type", "operationType", &r.Type)
		c.Interned("actor_type", "actorType", &r.ActorType)
		c.String("actor", "actorId", &r.ActorID)
		c.BeginMutable()
		c.Interned("state", "state", &r.State)
		c.OptionalTime("started_at", "startDate", &r.StartedAt)
		c.OptionalTime("ended_at", "endDate", &r.EndedAt)
		c.Number("total", "", &r.Total)
		c.Number("completed", "", &r.Completed)
		c.Number("failed", "", &r.Failed)
	})

// BatchItems is the table of batch operation items.
var BatchItems = defineTable(record.KindBatchItem, "batch_item", func(r *record.BatchItem, c *columns) {
	c.Key("key", "", &r.Key)
	c.Key("batch", "batchOperationKey", &r.Batch)
	c.Interned("type", "operationType", &r.Type)
	c.Key("item", "itemKey", &r.Item)
	c.Key("process_instance", "processInstanceKey", &r.ProcessInstance)
	c.Key("root", "", &r.RootInstance)
	c.OwnedBy("process", "", &r.TenantID, &r.DefinitionID)
	c.BeginMutable()
	c.Interned("state", "state", &r.State)
	c.OptionalTime("processed_at", "processedDate", &r.ProcessedAt)
	c.String("error", "", &r.Error)
},
	fullIndex("batch", "batch", 100_000, 1_000),
	fullIndex("instance", "process_instance", 100_000, 2),
)
