package projection

import "github.com/tutti-io/tutti/internal/engine/record"

// ProcessInstances is the table of process instances. All versions of a process share the value of the process column,
// so one index range covers them. The definition is immutable, so a migration deletes and reinserts the row.
var ProcessInstances = entity(record.KindProcessInstance, "process_instance", func(r *record.ProcessInstance, c *columns) {
	c.Key("key", "processInstanceKey", &r.Key)
	c.Belongs("process", "processDefinitionId", &r.TenantID, &r.Definition.ID)
	c.Definition(&r.Definition)
	c.Time("started_at", "startDate", &r.StartedAt)
	c.Key("parent", "parentProcessInstanceKey", &r.ParentKey)
	c.Key("parent_element", "parentElementInstanceKey", &r.ParentElement)
	c.KeyElse("root", "", &r.RootKey, &r.Key)
	c.Text("business_id", "businessId", &r.BusinessID)
	c.List("tags", &r.Tags)
	c.Labels("tags", LabelInstanceTag, r.Tags)
	c.Changing()
	c.Word("state", "state", &r.State)
	c.TimeOrNone("ended_at", "endDate", &r.EndedAt)
	c.Flag("has_incident", "hasIncident", &r.HasIncident)
},
	on("process", "process, started_at, definition", 1_000_000, 50_000, 2, 2),
	on("started", "started_at, process", 1_000_000, 2, 1),
	on("ended", "ended_at", 1_000_000, 2),
	only("definition > 0", "definition", "definition", 1_000_000, 100), // only for statements that repeat the condition
	only("state = ACTIVE", "active", "process, started_at, definition", 20_000, 2_000, 2, 2),
	only("state = ACTIVE", "live", "started_at, process", 20_000, 2, 1),
	only("state = TERMINATED", "terminated", "process, started_at, definition", 5_000, 500, 2, 2),
	only("has_incident = 1", "incident", "process, started_at, definition", 1_000, 100, 2, 2),
	only("root IS NOT NULL", "root", "root", 100_000, 5),
	only("parent IS NOT NULL", "parent", "parent", 100_000, 2),
	only("parent_element IS NOT NULL", "parent_element", "parent_element", 100_000, 1),
	only("business_id IS NOT NULL", "business", "business_id", 500_000, 2),
)
