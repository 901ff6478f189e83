package projection

import "github.com/tutti-io/tutti/internal/engine/record"

// ElementInstances is the table of element instances.
var ElementInstances = defineTable(record.KindElementInstance, "element_instance",
	func(r *record.ElementInstance, c *columns) {
		c.Key("key", "elementInstanceKey", &r.Key)
		c.OwnedBy("process", "processDefinitionId", &r.TenantID, &r.DefinitionID)
		c.Element(&r.DefinitionKey, &r.DefinitionID, nil, &r.ElementID, &r.ElementName)
		c.Interned("type", "type", &r.Type)
		c.Key("process_instance", "processInstanceKey", &r.ProcessInstance)
		c.KeyWithFallback("root", "", &r.RootInstance, &r.ProcessInstance)
		c.KeyWithFallback("scope", "elementInstanceScopeKey", &r.ScopeKey, &r.ProcessInstance)
		c.Time("started_at", "startDate", &r.StartedAt)
		c.BeginMutable()
		c.Interned("state", "state", &r.State)
		c.OptionalTime("ended_at", "endDate", &r.EndedAt)
		c.Bool("has_incident", "hasIncident", &r.HasIncident)
		c.Key("incident", "incidentKey", &r.IncidentKey)
		c.Interned("flows", "", &r.Flows)
	},
	fullIndex("instance", "process_instance", 3_000_000, 4),
	fullIndex("element", "element, started_at", 3_000_000, 50_000, 2),
	fullIndex("started", "started_at, element", 3_000_000, 2, 1),
	partialIndex("state = ACTIVE", "active", "element, process_instance", 20_000, 500, 1),
	partialIndex("state = ACTIVE", "live", "started_at, element", 20_000, 2, 1),
	partialIndex("scope IS NOT NULL", "scope", "scope", 100_000, 3),
	partialIndex("has_incident = 1", "incident", "element, process_instance", 1_000, 50, 1),
)
