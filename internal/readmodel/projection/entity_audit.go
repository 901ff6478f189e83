package projection

import "github.com/tutti-io/tutti/internal/engine/record"

// Audits is the table of audit log entries.
var Audits = entity(record.KindAudit, "audit", func(r *record.Audit, c *columns) {
	c.Key("key", "auditLogKey", &r.Key)
	c.Belongs("process", "processDefinitionId", &r.TenantID, &r.DefinitionID)
	c.Word("operation", "operationType", &r.Operation)
	c.Word("entity_type", "entityType", &r.EntityType)
	c.Text("entity_key", "entityKey", &r.EntityKey)
	c.Word("category", "category", &r.Category)
	c.Word("result", "result", &r.Result)
	c.Time("at", "timestamp", &r.At)
	c.Text("actor", "actorId", &r.ActorID)
	c.Word("actor_type", "actorType", &r.ActorType)
	c.Text("description", "entityDescription", &r.Description)
	c.Key("definition_key", "processDefinitionKey", &r.DefinitionKey)
	c.Key("process_instance", "processInstanceKey", &r.ProcessInstance)
	c.KeyElse("root", "", &r.RootInstance, &r.ProcessInstance)
	c.Key("element_instance", "elementInstanceKey", &r.ElementInstance)
	c.Key("user_task", "userTaskKey", &r.UserTaskKey)
	c.Key("form", "formKey", &r.FormKey)
	c.Key("job", "jobKey", &r.JobKey)
	c.Key("deployment", "deploymentKey", &r.DeploymentKey)
	c.Key("resource", "resourceKey", &r.ResourceKey)
	c.Text("decision_id", "decisionDefinitionId", &r.DecisionID)
	c.Key("decision_key", "decisionDefinitionKey", &r.DecisionKey)
	c.Key("evaluation", "decisionEvaluationKey", &r.EvaluationKey)
	c.Text("requirements_id", "decisionRequirementsId", &r.RequirementsID)
	c.Key("requirements_key", "decisionRequirementsKey", &r.RequirementsKey)
	c.Text("batch", "batchOperationKey", &r.BatchKey)
	c.Word("batch_type", "batchOperationType", &r.BatchType)
	c.Word("related_type", "relatedEntityType", &r.RelatedType)
	c.Text("related_key", "relatedEntityKey", &r.RelatedKey)
},
	on("instance", "process_instance", 500_000, 5),
	only("user_task IS NOT NULL", "user_task", "user_task", 500_000, 5),
)
