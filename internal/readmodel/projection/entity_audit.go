package projection

import "github.com/tutti-io/tutti/internal/engine/record"

// isStandaloneAudit selects the entries that are not deleted with a process instance. The entry for the deletion of an
// instance has its key, but no definition.
const isStandaloneAudit = "process_instance IS NULL OR definition_key IS NULL"

// Audits is the table of audit log entries.
var Audits = defineTable(record.KindAudit, "audit", func(r *record.Audit, c *columns) {
	c.Key("key", "auditLogKey", &r.Key)
	c.OwnedBy("process", "processDefinitionId", &r.TenantID, &r.DefinitionID)
	c.Interned("operation", "operationType", &r.Operation)
	c.Interned("entity_type", "entityType", &r.EntityType)
	c.String("entity_key", "entityKey", &r.EntityKey)
	c.Interned("category", "category", &r.Category)
	c.Interned("result", "result", &r.Result)
	c.Time("at", "timestamp", &r.At)
	c.String("actor", "actorId", &r.ActorID)
	c.Interned("actor_type", "actorType", &r.ActorType)
	c.String("description", "entityDescription", &r.Description)
	c.Key("definition_key", "processDefinitionKey", &r.DefinitionKey)
	c.Key("process_instance", "processInstanceKey", &r.ProcessInstance)
	c.KeyWithFallback("root", "", &r.RootInstance, &r.ProcessInstance)
	c.Key("element_instance", "elementInstanceKey", &r.ElementInstance)
	c.Key("user_task", "userTaskKey", &r.UserTaskKey)
	c.Key("form", "formKey", &r.FormKey)
	c.Key("job", "jobKey", &r.JobKey)
	c.Key("deployment", "deploymentKey", &r.DeploymentKey)
	c.Key("resource", "resourceKey", &r.ResourceKey)
	c.String("decision_id", "decisionDefinitionId", &r.DecisionID)
	c.Key("decision_key", "decisionDefinitionKey", &r.DecisionKey)
	c.Key("evaluation", "decisionEvaluationKey", &r.EvaluationKey)
	c.String("requirements_id", "decisionRequirementsId", &r.RequirementsID)
	c.Key("requirements_key", "decisionRequirementsKey", &r.RequirementsKey)
	c.String("batch", "batchOperationKey", &r.BatchKey)
	c.Interned("batch_type", "batchOperationType", &r.BatchType)
	c.Interned("related_type", "relatedEntityType", &r.RelatedType)
	c.String("related_key", "relatedEntityKey", &r.RelatedKey)
	c.Interned("channel", "inboundChannelType", &r.ChannelType)
	c.String("tool", "inboundChannelToolName", &r.ToolName)
	c.String("agent_element", "agentElementId", &r.AgentElementID)
},
	fullIndex("instance", "process_instance", 500_000, 5),
	partialIndex(isStandaloneAudit, "standalone", "at", 10_000, 2),
	partialIndex("channel IS NOT NULL", "channel", "channel", 10_000, 10_000),
	partialIndex("tool IS NOT NULL", "tool", "tool", 10_000, 500),
	partialIndex("user_task IS NOT NULL", "user_task", "user_task", 500_000, 5),
)
