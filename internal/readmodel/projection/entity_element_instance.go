package projection

import "github.com/tutti-io/tutti/internal/engine/record"

// ElementInstances is the table of element instances.
var ElementInstances = entity(record.KindElementInstance, "element_instance", func(r *record.ElementInstance, c *columns) {
	c.Key("key", "elementInstanceKey", &r.Key)
	c.Belongs("process", "processDefinitionId", &r.TenantID, &r.DefinitionID)
	c.Element(&r.DefinitionKey, &r.DefinitionID, nil, &r.ElementID, &r.ElementName)
	c.Word("type", "type", &r.Type)
	c.Key("process_instance", "processInstanceKey", &r.ProcessInstance)
	c.KeyElse("root", "", &r.RootInstance, &r.ProcessInstance)
	c.KeyElse("scope", "elementInstanceScopeKey", &r.ScopeKey, &r.ProcessInstance)
	c.Time("started_at", "startDate", &r.StartedAt)
	c.Changing()
	c.Word("state", "state", &r.State)
	c.TimeOrNone("ended_at", "endDate", &r.EndedAt)
	c.Flag("has_incident", "hasIncident", &r.HasIncident)
	c.Key("incident", "incidentKey", &r.IncidentKey)
	c.Word("flows", "", &r.Flows)
},
	on("instance", "process_instance", 3_000_000, 4),
	on("element", "element, started_at", 3_000_000, 50_000, 2),
	on("started", "started_at, element", 3_000_000, 2, 1),
	only("state = ACTIVE", "active", "element, process_instance", 20_000, 500, 1),
	only("state = ACTIVE", "live", "started_at, element", 20_000, 2, 1),
	only("scope IS NOT NULL", "scope", "scope", 100_000, 3),
	only("has_incident = 1", "incident", "element, process_instance", 1_000, 50, 1),
)
