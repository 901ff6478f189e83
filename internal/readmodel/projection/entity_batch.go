package projection

import "github.com/tutti-io/tutti/internal/engine/record"

// BatchOperations is the table of batch operations.
var BatchOperations = entity(record.KindBatchOperation, "batch_operation", func(r *record.BatchOperation, c *columns) {
	c.Key("key", "batchOperationKey", &r.Key)
	c.Word("type", "operationType", &r.Type)
	c.Word("actor_type", "actorType", &r.ActorType)
	c.Text("actor", "actorId", &r.ActorID)
	c.Changing()
	c.Word("state", "state", &r.State)
	c.TimeOrNone("started_at", "startDate", &r.StartedAt)
	c.TimeOrNone("ended_at", "endDate", &r.EndedAt)
	c.Number("total", "", &r.Total)
	c.Number("completed", "", &r.Completed)
	c.Number("failed", "", &r.Failed)
})

// BatchItems is the table of batch operation items.
var BatchItems = entity(record.KindBatchItem, "batch_item", func(r *record.BatchItem, c *columns) {
	c.Key("key", "", &r.Key)
	c.Key("batch", "batchOperationKey", &r.Batch)
	c.Word("type", "operationType", &r.Type)
	c.Key("item", "itemKey", &r.Item)
	c.Key("process_instance", "processInstanceKey", &r.ProcessInstance)
	c.Key("root", "", &r.RootInstance)
	c.Belongs("process", "", &r.TenantID, &r.DefinitionID)
	c.Changing()
	c.Word("state", "state", &r.State)
	c.TimeOrNone("processed_at", "processedDate", &r.ProcessedAt)
	c.Text("error", "", &r.Error)
},
	on("batch", "batch", 100_000, 1_000),
	on("instance", "process_instance", 100_000, 2),
)
