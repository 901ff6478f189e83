package projection

import (
	"fmt"

	"github.com/tutti-io/tutti/internal/engine/record"
)

// Conditions of partial indexes. SUSPENDED is the only state of process instances that has no fixed number, so it is
// above those that have. SQLite also uses an index for either side of its OR.
var (
	isSuspended = fmt.Sprintf("state >= %d", FirstUnseededText)
	isRunning   = "state = ACTIVE OR " + isSuspended
)

// ProcessInstances is the table of process instances. All versions of a process share the value of the process column,
// so one index range covers them. The definition is immutable, so a migration deletes and reinserts the row.
var ProcessInstances = defineTable(record.KindProcessInstance, "process_instance",
	func(r *record.ProcessInstance, c *columns) {
		c.Key("key", "processInstanceKey", &r.Key)
		c.OwnedBy("process", "processDefinitionId", &r.TenantID, &r.Definition.ID)
		c.Definition(&r.Definition)
		c.Time("started_at", "startDate", &r.StartedAt)
		c.Key("parent", "parentProcessInstanceKey", &r.ParentKey)
		c.Key("parent_element", "parentElementInstanceKey", &r.ParentElement)
		c.KeyWithFallback("root", "", &r.RootKey, &r.Key)
		c.List("tags", &r.Tags)
		c.Labels("tags", LabelInstanceTag, r.Tags)
		c.BeginMutable()
		c.String("business_id", "businessId", &r.BusinessID)
		c.Interned("state", "state", &r.State)
		c.OptionalTime("ended_at", "endDate", &r.EndedAt)
		c.Bool("has_incident", "hasIncident", &r.HasIncident)
		c.OptionalTime("suspended_at", "suspendedDate", &r.SuspendedAt)
	},
	fullIndex("process", "process, started_at, definition", 1_000_000, 50_000, 2, 2),
	fullIndex("started", "started_at, process", 1_000_000, 2, 1),
	fullIndex("ended", "ended_at", 1_000_000, 2),
	// only for statements that repeat the condition
	partialIndex("definition > 0", "definition", "definition", 1_000_000, 100),
	partialIndex(isRunning, "active", "process, started_at, definition, state", 20_000, 2_000, 2, 2, 2),
	partialIndex(isRunning, "live", "started_at, process, state", 20_000, 2, 1, 1),
	partialIndex(isSuspended, "suspended", "started_at, process", 1_000, 2, 1),
	partialIndex("state = TERMINATED", "terminated", "process, started_at, definition", 5_000, 500, 2, 2),
	partialIndex("has_incident = 1", "incident", "process, started_at, definition", 1_000, 100, 2, 2),
	partialIndex("root IS NOT NULL", "root", "root", 100_000, 5),
	partialIndex("parent IS NOT NULL", "parent", "parent", 100_000, 2),
	partialIndex("parent_element IS NOT NULL", "parent_element", "parent_element", 100_000, 1),
	partialIndex("business_id IS NOT NULL", "business", "business_id", 500_000, 2),
)
