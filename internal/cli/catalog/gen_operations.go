// Code generated from api/openapi.json by tools/apigen; DO NOT EDIT.

package catalog

var operations = [...]Operation{
	{
		ID: "getAgentDefinition", Method: "GET", Path: "/agent-definitions/{agentDefinitionKey}", Summary: "Get an agent definition",
	},
	{
		ID: "searchAgentDefinitions", Method: "POST", Path: "/agent-definitions/search", Summary: "Search agent definitions",
		Paged: true,
		Sort:  []string{"agentDefinitionKey", "agentType", "name", "elementId", "processDefinitionId", "processDefinitionKey", "processDefinitionVersion", "processDefinitionVersionTag", "tenantId"},
		Filter: []Field{
			{Name: "agentDefinitionKey", Kind: Text, Doc: "", Filter: true},
			{Name: "agentType", Kind: Text, Doc: "", Filter: true, Like: true, Choices: []string{"AI_AGENT_SUB_PROCESS", "AI_AGENT_TASK", "EXTERNAL_AGENT"}},
			{Name: "name", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "elementId", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "processDefinitionId", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "processDefinitionKey", Kind: Text, Doc: "", Filter: true},
			{Name: "processDefinitionVersion", Kind: Number, Doc: "", Filter: true},
			{Name: "processDefinitionVersionTag", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "tenantId", Kind: Text, Doc: "", Filter: true, Like: true},
		},
	},
	{
		ID: "createAgentInstance", Method: "POST", Path: "/agent-instances", Summary: "Create an agent instance",
		Body: []Field{
			{Name: "elementInstanceKey", Kind: Text, Doc: "", Required: true},
			{Name: "jobKey", Kind: Text, Doc: "", Required: true},
			{Name: "jobLeaseToken", Kind: Text, Doc: "Identifies one activation of a leased job. Only the latest token can complete or fail the job or throw an error.", Required: true},
			{Name: "history", Kind: JSON, Doc: "", Required: true},
		},
	},
	{
		ID: "getAgentInstance", Method: "GET", Path: "/agent-instances/{agentInstanceKey}", Summary: "Get an agent instance",
	},
	{
		ID: "updateAgentInstance", Method: "PATCH", Path: "/agent-instances/{agentInstanceKey}", Summary: "Update an agent instance",
		Body: []Field{
			{Name: "elementInstanceKey", Kind: Text, Doc: "", Required: true},
			{Name: "status", Kind: Text, Doc: "", Choices: []string{"IDLE", "THINKING", "TOOL_CALLING", "TOOL_DISCOVERY"}},
			{Name: "jobKey", Kind: Text, Doc: "", Required: true},
			{Name: "jobLeaseToken", Kind: Text, Doc: "Identifies one activation of a leased job. Only the latest token can complete or fail the job or throw an error.", Required: true},
			{Name: "history", Kind: JSON, Doc: ""},
		},
	},
	{
		ID: "searchAgentInstances", Method: "POST", Path: "/agent-instances/search", Summary: "Search agent instances",
		Paged: true,
		Sort:  []string{"agentInstanceKey", "agentDefinitionKey", "status", "elementId", "processInstanceKey", "rootProcessInstanceKey", "processDefinitionKey", "tenantId", "creationDate", "lastUpdatedDate", "completionDate"},
		Filter: []Field{
			{Name: "agentInstanceKey", Kind: Text, Doc: "", Filter: true},
			{Name: "agentDefinitionKey", Kind: Text, Doc: "", Filter: true},
			{Name: "status", Kind: Text, Doc: "", Filter: true, Like: true, Choices: []string{"UNKNOWN", "COMPLETED", "IDLE", "INITIALIZING", "THINKING", "TOOL_CALLING", "TOOL_DISCOVERY"}},
			{Name: "elementId", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "processInstanceKey", Kind: Text, Doc: "", Filter: true},
			{Name: "rootProcessInstanceKey", Kind: Text, Doc: "The root instance of the call hierarchy; null if unknown.", Filter: true},
			{Name: "processDefinitionKey", Kind: Text, Doc: "", Filter: true},
			{Name: "tenantId", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "creationDate", Kind: Time, Doc: "", Filter: true},
			{Name: "lastUpdatedDate", Kind: Time, Doc: "", Filter: true},
			{Name: "completionDate", Kind: Time, Doc: "", Filter: true},
			{Name: "elementInstanceKeys", Kind: JSON, Doc: ""},
			{Name: "processDefinitionId", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "processDefinitionVersion", Kind: Number, Doc: "", Filter: true},
			{Name: "processDefinitionVersionTag", Kind: Text, Doc: "", Filter: true, Like: true},
		},
	},
	{
		ID: "searchAgentInstanceHistory", Method: "POST", Path: "/agent-instances/{agentInstanceKey}/history/search", Summary: "Search an agent's history",
		Paged: true,
		Sort:  []string{"producedAt", "historyItemKey", "loopIteration"},
		Filter: []Field{
			{Name: "historyItemKey", Kind: Text, Doc: "", Filter: true},
			{Name: "role", Kind: Text, Doc: "", Filter: true, Choices: []string{"USER", "ASSISTANT", "TOOL_RESULT", "CONFIGURATION"}},
			{Name: "elementInstanceKey", Kind: Text, Doc: "", Filter: true},
			{Name: "jobKey", Kind: Text, Doc: "", Filter: true},
			{Name: "loopIteration", Kind: Number, Doc: "The number of the agent's loop iteration.", Filter: true},
			{Name: "commitStatus", Kind: Text, Doc: "PENDING until the job ends; then COMMITTED if the job completed under the item's lease, otherwise DISCARDED.", Filter: true, Choices: []string{"COMMITTED", "PENDING", "DISCARDED"}},
			{Name: "producedAt", Kind: Time, Doc: "", Filter: true},
		},
	},
	{
		ID: "searchAuditLogs", Method: "POST", Path: "/audit-logs/search", Summary: "Search the audit log",
		Paged: true,
		Sort:  []string{"actorId", "actorType", "auditLogKey", "batchOperationKey", "batchOperationType", "category", "decisionDefinitionId", "decisionDefinitionKey", "decisionEvaluationKey", "decisionRequirementsId", "decisionRequirementsKey", "elementInstanceKey", "entityKey", "entityType", "jobKey", "operationType", "processDefinitionId", "processDefinitionKey", "processInstanceKey", "inboundChannelType", "inboundChannelToolName", "result", "tenantId", "timestamp", "userTaskKey"},
		Filter: []Field{
			{Name: "auditLogKey", Kind: Text, Doc: "", Filter: true},
			{Name: "processDefinitionKey", Kind: Text, Doc: "", Filter: true},
			{Name: "processInstanceKey", Kind: Text, Doc: "", Filter: true},
			{Name: "elementInstanceKey", Kind: Text, Doc: "", Filter: true},
			{Name: "operationType", Kind: Text, Doc: "", Filter: true, Like: true, Choices: []string{"ASSIGN", "CANCEL", "COMPLETE", "CREATE", "DELETE", "EVALUATE", "MIGRATE", "MODIFY", "RESOLVE", "RESUME", "SUSPEND", "UNASSIGN", "UNKNOWN", "UPDATE"}},
			{Name: "result", Kind: Text, Doc: "", Filter: true, Like: true, Choices: []string{"FAIL", "SUCCESS"}},
			{Name: "timestamp", Kind: Time, Doc: "", Filter: true},
			{Name: "actorId", Kind: Text, Doc: "The username or client id of the actor.", Filter: true, Like: true},
			{Name: "actorType", Kind: Text, Doc: "", Filter: true, Like: true, Choices: []string{"ANONYMOUS", "CLIENT", "UNKNOWN", "USER"}},
			{Name: "agentElementId", Kind: Text, Doc: "The element of the agent or ad-hoc sub-process whose worker performed the operation.", Filter: true, Like: true},
			{Name: "entityKey", Kind: Text, Doc: "The key or id of the affected entity.", Filter: true},
			{Name: "entityType", Kind: Text, Doc: "", Filter: true, Like: true, Choices: []string{"AUTHORIZATION", "BATCH", "DECISION", "GROUP", "INCIDENT", "JOB", "MAPPING_RULE", "PROCESS_INSTANCE", "RESOURCE", "ROLE", "TENANT", "USER", "USER_TASK", "VARIABLE", "CLIENT"}},
			{Name: "tenantId", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "category", Kind: Text, Doc: "", Filter: true, Like: true, Choices: []string{"ADMIN", "DEPLOYED_RESOURCES", "USER_TASKS"}},
			{Name: "deploymentKey", Kind: Text, Doc: "", Filter: true},
			{Name: "formKey", Kind: Text, Doc: "", Filter: true},
			{Name: "resourceKey", Kind: Text, Doc: "", Filter: true},
			{Name: "batchOperationType", Kind: Text, Doc: "", Filter: true, Like: true, Choices: []string{"ADD_VARIABLE", "CANCEL_PROCESS_INSTANCE", "DELETE_DECISION_DEFINITION", "DELETE_DECISION_INSTANCE", "DELETE_PROCESS_DEFINITION", "DELETE_PROCESS_INSTANCE", "MIGRATE_PROCESS_INSTANCE", "MODIFY_PROCESS_INSTANCE", "RESOLVE_INCIDENT", "RESUME_PROCESS_INSTANCE", "SUSPEND_PROCESS_INSTANCE", "UPDATE_JOB", "UPDATE_VARIABLE"}},
			{Name: "processDefinitionId", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "jobKey", Kind: Text, Doc: "", Filter: true},
			{Name: "userTaskKey", Kind: Text, Doc: "", Filter: true},
			{Name: "decisionRequirementsId", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "decisionRequirementsKey", Kind: Text, Doc: "", Filter: true},
			{Name: "decisionDefinitionId", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "decisionDefinitionKey", Kind: Text, Doc: "", Filter: true},
			{Name: "decisionEvaluationKey", Kind: Text, Doc: "", Filter: true},
			{Name: "relatedEntityKey", Kind: Text, Doc: "The key or id of a related entity.", Filter: true},
			{Name: "relatedEntityType", Kind: Text, Doc: "", Filter: true, Like: true, Choices: []string{"AUTHORIZATION", "BATCH", "DECISION", "GROUP", "INCIDENT", "JOB", "MAPPING_RULE", "PROCESS_INSTANCE", "RESOURCE", "ROLE", "TENANT", "USER", "USER_TASK", "VARIABLE", "CLIENT"}},
			{Name: "entityDescription", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "inboundChannelType", Kind: Text, Doc: "MCP if an MCP tool issued the command.", Filter: true, Like: true},
			{Name: "inboundChannelToolName", Kind: Text, Doc: "The name of the MCP tool that issued the command.", Filter: true, Like: true},
		},
	},
	{
		ID: "getAuditLog", Method: "GET", Path: "/audit-logs/{auditLogKey}", Summary: "Get an audit log entry",
	},
	{
		ID: "getAuthentication", Method: "GET", Path: "/authentication/me", Summary: "Get the current user",
	},
	{
		ID: "searchOwnAuthorizations", Method: "POST", Path: "/authentication/me/authorizations/search", Summary: "Search the caller's authorizations",
		Paged: true,
		Sort:  []string{"ownerId", "ownerType", "resourceId", "resourcePropertyName", "resourceType"},
		Filter: []Field{
			{Name: "ownerId", Kind: Text, Doc: "The username, or the id of the client, role, group or mapping rule."},
			{Name: "ownerType", Kind: Text, Doc: "", Choices: []string{"USER", "CLIENT", "ROLE", "GROUP", "MAPPING_RULE", "UNSPECIFIED"}},
			{Name: "resourceIds", Kind: Text, Doc: "", List: true},
			{Name: "resourcePropertyNames", Kind: Text, Doc: "", List: true},
			{Name: "resourceType", Kind: Text, Doc: "", Choices: []string{"AUDIT_LOG", "AUTHORIZATION", "BACKUP", "BATCH", "CLUSTER_VARIABLE", "COMPONENT", "DECISION_DEFINITION", "DECISION_REQUIREMENTS_DEFINITION", "DOCUMENT", "EXPORTER", "EXPRESSION", "GLOBAL_LISTENER", "GROUP", "MAPPING_RULE", "MESSAGE", "PROCESS_DEFINITION", "RESOURCE", "ROLE", "SECRET", "SYSTEM", "TENANT", "USER", "USER_TASK"}},
		},
	},
	{
		ID: "createAuthorization", Method: "POST", Path: "/authorizations", Summary: "Create an authorization",
		Body: []Field{
			{Name: "ownerId", Kind: Text, Doc: "The username, or the id of the client, role, group or mapping rule.", Required: true},
			{Name: "ownerType", Kind: Text, Doc: "", Choices: []string{"USER", "CLIENT", "ROLE", "GROUP", "MAPPING_RULE", "UNSPECIFIED"}, Required: true},
			{Name: "resourceId", Kind: Text, Doc: "The id of a resource, or * for all."},
			{Name: "resourceType", Kind: Text, Doc: "", Choices: []string{"AUDIT_LOG", "AUTHORIZATION", "BACKUP", "BATCH", "CLUSTER_VARIABLE", "COMPONENT", "DECISION_DEFINITION", "DECISION_REQUIREMENTS_DEFINITION", "DOCUMENT", "EXPORTER", "EXPRESSION", "GLOBAL_LISTENER", "GROUP", "MAPPING_RULE", "MESSAGE", "PROCESS_DEFINITION", "RESOURCE", "ROLE", "SECRET", "SYSTEM", "TENANT", "USER", "USER_TASK"}, Required: true},
			{Name: "permissionTypes", Kind: Text, Doc: "", List: true, Choices: []string{"ACCESS", "CANCEL_PROCESS_INSTANCE", "CLAIM", "CLAIM_USER_TASK", "COMPLETE", "COMPLETE_USER_TASK", "CREATE", "CREATE_BATCH_OPERATION_CANCEL_PROCESS_INSTANCE", "CREATE_BATCH_OPERATION_DELETE_DECISION_DEFINITION", "CREATE_BATCH_OPERATION_DELETE_DECISION_INSTANCE", "CREATE_BATCH_OPERATION_DELETE_PROCESS_DEFINITION", "CREATE_BATCH_OPERATION_DELETE_PROCESS_INSTANCE", "CREATE_BATCH_OPERATION_MIGRATE_PROCESS_INSTANCE", "CREATE_BATCH_OPERATION_MODIFY_PROCESS_INSTANCE", "CREATE_BATCH_OPERATION_RESOLVE_INCIDENT", "CREATE_BATCH_OPERATION_SUSPEND_PROCESS_INSTANCE", "CREATE_BATCH_OPERATION_UPDATE_JOB", "CREATE_DECISION_INSTANCE", "CREATE_PROCESS_INSTANCE", "CREATE_TASK_LISTENER", "DELETE", "DELETE_DECISION_INSTANCE", "DELETE_DRD", "DELETE_FORM", "DELETE_PROCESS", "DELETE_PROCESS_INSTANCE", "DELETE_RESOURCE", "DELETE_TASK_LISTENER", "EVALUATE", "MODIFY_PROCESS_INSTANCE", "PAUSE", "READ", "READ_DECISION_DEFINITION", "READ_DECISION_INSTANCE", "READ_JOB_METRIC", "READ_PROCESS_DEFINITION", "READ_PROCESS_INSTANCE", "READ_USAGE_METRIC", "READ_USER_TASK", "READ_TASK_LISTENER", "RESTORE", "REVEAL", "SUSPEND_PROCESS_INSTANCE", "UPDATE", "UPDATE_PROCESS_INSTANCE", "UPDATE_USER_TASK", "UPDATE_TASK_LISTENER"}, Required: true},
			{Name: "resourcePropertyName", Kind: Text, Doc: "The property that selects the resources, instead of an id."},
		},
	},
	{
		ID: "searchAuthorizations", Method: "POST", Path: "/authorizations/search", Summary: "Search authorizations",
		Paged: true,
		Sort:  []string{"ownerId", "ownerType", "resourceId", "resourcePropertyName", "resourceType"},
		Filter: []Field{
			{Name: "ownerId", Kind: Text, Doc: "The username, or the id of the client, role, group or mapping rule."},
			{Name: "ownerType", Kind: Text, Doc: "", Choices: []string{"USER", "CLIENT", "ROLE", "GROUP", "MAPPING_RULE", "UNSPECIFIED"}},
			{Name: "resourceIds", Kind: Text, Doc: "", List: true},
			{Name: "resourcePropertyNames", Kind: Text, Doc: "", List: true},
			{Name: "resourceType", Kind: Text, Doc: "", Choices: []string{"AUDIT_LOG", "AUTHORIZATION", "BACKUP", "BATCH", "CLUSTER_VARIABLE", "COMPONENT", "DECISION_DEFINITION", "DECISION_REQUIREMENTS_DEFINITION", "DOCUMENT", "EXPORTER", "EXPRESSION", "GLOBAL_LISTENER", "GROUP", "MAPPING_RULE", "MESSAGE", "PROCESS_DEFINITION", "RESOURCE", "ROLE", "SECRET", "SYSTEM", "TENANT", "USER", "USER_TASK"}},
		},
	},
	{
		ID: "updateAuthorization", Method: "PUT", Path: "/authorizations/{authorizationKey}", Summary: "Replace an authorization",
		Body: []Field{
			{Name: "ownerId", Kind: Text, Doc: "The username, or the id of the client, role, group or mapping rule.", Required: true},
			{Name: "ownerType", Kind: Text, Doc: "", Choices: []string{"USER", "CLIENT", "ROLE", "GROUP", "MAPPING_RULE", "UNSPECIFIED"}, Required: true},
			{Name: "resourceId", Kind: Text, Doc: "The id of a resource, or * for all."},
			{Name: "resourceType", Kind: Text, Doc: "", Choices: []string{"AUDIT_LOG", "AUTHORIZATION", "BACKUP", "BATCH", "CLUSTER_VARIABLE", "COMPONENT", "DECISION_DEFINITION", "DECISION_REQUIREMENTS_DEFINITION", "DOCUMENT", "EXPORTER", "EXPRESSION", "GLOBAL_LISTENER", "GROUP", "MAPPING_RULE", "MESSAGE", "PROCESS_DEFINITION", "RESOURCE", "ROLE", "SECRET", "SYSTEM", "TENANT", "USER", "USER_TASK"}, Required: true},
			{Name: "permissionTypes", Kind: Text, Doc: "", List: true, Choices: []string{"ACCESS", "CANCEL_PROCESS_INSTANCE", "CLAIM", "CLAIM_USER_TASK", "COMPLETE", "COMPLETE_USER_TASK", "CREATE", "CREATE_BATCH_OPERATION_CANCEL_PROCESS_INSTANCE", "CREATE_BATCH_OPERATION_DELETE_DECISION_DEFINITION", "CREATE_BATCH_OPERATION_DELETE_DECISION_INSTANCE", "CREATE_BATCH_OPERATION_DELETE_PROCESS_DEFINITION", "CREATE_BATCH_OPERATION_DELETE_PROCESS_INSTANCE", "CREATE_BATCH_OPERATION_MIGRATE_PROCESS_INSTANCE", "CREATE_BATCH_OPERATION_MODIFY_PROCESS_INSTANCE", "CREATE_BATCH_OPERATION_RESOLVE_INCIDENT", "CREATE_BATCH_OPERATION_SUSPEND_PROCESS_INSTANCE", "CREATE_BATCH_OPERATION_UPDATE_JOB", "CREATE_DECISION_INSTANCE", "CREATE_PROCESS_INSTANCE", "CREATE_TASK_LISTENER", "DELETE", "DELETE_DECISION_INSTANCE", "DELETE_DRD", "DELETE_FORM", "DELETE_PROCESS", "DELETE_PROCESS_INSTANCE", "DELETE_RESOURCE", "DELETE_TASK_LISTENER", "EVALUATE", "MODIFY_PROCESS_INSTANCE", "PAUSE", "READ", "READ_DECISION_DEFINITION", "READ_DECISION_INSTANCE", "READ_JOB_METRIC", "READ_PROCESS_DEFINITION", "READ_PROCESS_INSTANCE", "READ_USAGE_METRIC", "READ_USER_TASK", "READ_TASK_LISTENER", "RESTORE", "REVEAL", "SUSPEND_PROCESS_INSTANCE", "UPDATE", "UPDATE_PROCESS_INSTANCE", "UPDATE_USER_TASK", "UPDATE_TASK_LISTENER"}, Required: true},
			{Name: "resourcePropertyName", Kind: Text, Doc: "The property that selects the resources, instead of an id."},
		},
	},
	{
		ID: "getAuthorization", Method: "GET", Path: "/authorizations/{authorizationKey}", Summary: "Get an authorization",
	},
	{
		ID: "deleteAuthorization", Method: "DELETE", Path: "/authorizations/{authorizationKey}", Summary: "Delete an authorization",
	},
	{
		ID: "takeRuntimeBackup", Method: "POST", Path: "/backups/runtime", Summary: "Take a runtime backup",
		Body: []Field{
			{Name: "backupId", Kind: Number, Doc: ""},
		},
	},
	{
		ID: "listRuntimeBackups", Method: "GET", Path: "/backups/runtime", Summary: "List runtime backups",
		Query: []Field{
			{Name: "prefix", Kind: Text, Doc: "Only backups whose id starts with these digits, followed by *: 17*."},
		},
	},
	{
		ID: "getRuntimeBackupState", Method: "GET", Path: "/backups/runtime/state", Summary: "Get the backup state",
	},
	{
		ID: "deleteRuntimeBackupState", Method: "DELETE", Path: "/backups/runtime/state", Summary: "Reset the backup state",
	},
	{
		ID: "syncRuntimeBackupState", Method: "POST", Path: "/backups/runtime/state/sync", Summary: "Reload the backup state",
	},
	{
		ID: "getRuntimeBackup", Method: "GET", Path: "/backups/runtime/{backupId}", Summary: "Get a runtime backup",
	},
	{
		ID: "deleteRuntimeBackup", Method: "DELETE", Path: "/backups/runtime/{backupId}", Summary: "Delete a runtime backup",
	},
	{
		ID: "takeHistoryBackup", Method: "POST", Path: "/backups/history", Summary: "Take a history backup",
		Body: []Field{
			{Name: "backupId", Kind: Number, Doc: "", Required: true},
		},
	},
	{
		ID: "listHistoryBackups", Method: "GET", Path: "/backups/history", Summary: "List history backups",
		Query: []Field{
			{Name: "prefix", Kind: Text, Doc: "Only backups whose id starts with these digits, followed by *: 17*."},
			{Name: "verbose", Kind: Flag, Doc: "Whether to include details. The default is true."},
		},
	},
	{
		ID: "getHistoryBackup", Method: "GET", Path: "/backups/history/{backupId}", Summary: "Get a history backup",
	},
	{
		ID: "deleteHistoryBackup", Method: "DELETE", Path: "/backups/history/{backupId}", Summary: "Delete a history backup",
	},
	{
		ID: "searchBatchOperationItems", Method: "POST", Path: "/batch-operation-items/search", Summary: "Search items of batch operations",
		Paged: true,
		Sort:  []string{"batchOperationKey", "itemKey", "processInstanceKey", "processedDate", "state"},
		Filter: []Field{
			{Name: "batchOperationKey", Kind: Text, Doc: "", Filter: true},
			{Name: "itemKey", Kind: Text, Doc: "", Filter: true},
			{Name: "processInstanceKey", Kind: Text, Doc: "", Filter: true},
			{Name: "state", Kind: Text, Doc: "", Filter: true, Like: true, Choices: []string{"ACTIVE", "COMPLETED", "CANCELED", "FAILED"}},
			{Name: "operationType", Kind: Text, Doc: "", Filter: true, Like: true, Choices: []string{"ADD_VARIABLE", "CANCEL_PROCESS_INSTANCE", "DELETE_DECISION_DEFINITION", "DELETE_DECISION_INSTANCE", "DELETE_PROCESS_DEFINITION", "DELETE_PROCESS_INSTANCE", "MIGRATE_PROCESS_INSTANCE", "MODIFY_PROCESS_INSTANCE", "RESOLVE_INCIDENT", "RESUME_PROCESS_INSTANCE", "SUSPEND_PROCESS_INSTANCE", "UPDATE_JOB", "UPDATE_VARIABLE"}},
		},
	},
	{
		ID: "searchBatchOperations", Method: "POST", Path: "/batch-operations/search", Summary: "Search batch operations",
		Paged: true,
		Sort:  []string{"batchOperationKey", "operationType", "state", "startDate", "endDate", "actorType", "actorId"},
		Filter: []Field{
			{Name: "batchOperationKey", Kind: Text, Doc: "", Filter: true},
			{Name: "operationType", Kind: Text, Doc: "", Filter: true, Like: true, Choices: []string{"ADD_VARIABLE", "CANCEL_PROCESS_INSTANCE", "DELETE_DECISION_DEFINITION", "DELETE_DECISION_INSTANCE", "DELETE_PROCESS_DEFINITION", "DELETE_PROCESS_INSTANCE", "MIGRATE_PROCESS_INSTANCE", "MODIFY_PROCESS_INSTANCE", "RESOLVE_INCIDENT", "RESUME_PROCESS_INSTANCE", "SUSPEND_PROCESS_INSTANCE", "UPDATE_JOB", "UPDATE_VARIABLE"}},
			{Name: "state", Kind: Text, Doc: "", Filter: true, Like: true, Choices: []string{"ACTIVE", "CANCELED", "COMPLETED", "CREATED", "FAILED", "PARTIALLY_COMPLETED", "SUSPENDED"}},
			{Name: "actorType", Kind: Text, Doc: "", Choices: []string{"ANONYMOUS", "CLIENT", "UNKNOWN", "USER"}},
			{Name: "actorId", Kind: Text, Doc: "The username or client id of the actor.", Filter: true, Like: true},
		},
	},
	{
		ID: "getBatchOperation", Method: "GET", Path: "/batch-operations/{batchOperationKey}", Summary: "Get a batch operation",
	},
	{
		ID: "cancelBatchOperation", Method: "POST", Path: "/batch-operations/{batchOperationKey}/cancellation", Summary: "Cancel a batch operation",
	},
	{
		ID: "resumeBatchOperation", Method: "POST", Path: "/batch-operations/{batchOperationKey}/resumption", Summary: "Resume a batch operation",
	},
	{
		ID: "suspendBatchOperation", Method: "POST", Path: "/batch-operations/{batchOperationKey}/suspension", Summary: "Suspend a batch operation",
	},
	{
		ID: "pinClock", Method: "PUT", Path: "/clock", Summary: "Pin the clock",
		Body: []Field{
			{Name: "timestamp", Kind: Number, Doc: "The time, in Unix milliseconds.", Required: true},
		},
	},
	{
		ID: "resetClock", Method: "POST", Path: "/clock/reset", Summary: "Reset the clock",
	},
	{
		ID: "createGlobalClusterVariable", Method: "POST", Path: "/cluster-variables/global", Summary: "Create a global cluster variable",
		Body: []Field{
			{Name: "name", Kind: Text, Doc: "", Required: true},
			{Name: "value", Kind: JSON, Doc: "Any JSON value.", Required: true},
			{Name: "metadata", Kind: JSON, Doc: "Up to 100 strings or numbers to search by. Expressions cannot read them."},
			{Name: "kind", Kind: Text, Doc: "SECRET_REFERENCE if the value may contain secret references. The default is JSON.", Choices: []string{"JSON", "SECRET_REFERENCE"}},
		},
	},
	{
		ID: "getGlobalClusterVariable", Method: "GET", Path: "/cluster-variables/global/{name}", Summary: "Get a global cluster variable",
	},
	{
		ID: "updateGlobalClusterVariable", Method: "PUT", Path: "/cluster-variables/global/{name}", Summary: "Update a global cluster variable",
		Body: []Field{
			{Name: "value", Kind: JSON, Doc: "Any JSON value.", Required: true},
			{Name: "metadata", Kind: JSON, Doc: "Replaces all metadata. If omitted, the metadata is kept."},
		},
	},
	{
		ID: "deleteGlobalClusterVariable", Method: "DELETE", Path: "/cluster-variables/global/{name}", Summary: "Delete a global cluster variable",
	},
	{
		ID: "searchClusterVariables", Method: "POST", Path: "/cluster-variables/search", Summary: "Search cluster variables",
		Query: []Field{
			{Name: "truncateValues", Kind: Flag, Doc: "Whether to truncate long values and set isTruncated. The default is true."},
		},
		Paged: true,
		Sort:  []string{"name", "value", "tenantId", "scope"},
		Filter: []Field{
			{Name: "name", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "value", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "scope", Kind: Text, Doc: "", Filter: true, Like: true, Choices: []string{"GLOBAL", "TENANT"}},
			{Name: "tenantId", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "isTruncated", Kind: Flag, Doc: "Whether the value was truncated. Get the variable to read the full value."},
			{Name: "metadata", Kind: JSON, Doc: ""},
			{Name: "kind", Kind: Text, Doc: "", Filter: true, Like: true, Choices: []string{"JSON", "SECRET_REFERENCE"}},
		},
	},
	{
		ID: "createTenantClusterVariable", Method: "POST", Path: "/cluster-variables/tenants/{tenantId}", Summary: "Create a cluster variable of a tenant",
		Body: []Field{
			{Name: "name", Kind: Text, Doc: "", Required: true},
			{Name: "value", Kind: JSON, Doc: "Any JSON value.", Required: true},
			{Name: "metadata", Kind: JSON, Doc: "Up to 100 strings or numbers to search by. Expressions cannot read them."},
			{Name: "kind", Kind: Text, Doc: "SECRET_REFERENCE if the value may contain secret references. The default is JSON.", Choices: []string{"JSON", "SECRET_REFERENCE"}},
		},
	},
	{
		ID: "getTenantClusterVariable", Method: "GET", Path: "/cluster-variables/tenants/{tenantId}/{name}", Summary: "Get a cluster variable of a tenant",
	},
	{
		ID: "updateTenantClusterVariable", Method: "PUT", Path: "/cluster-variables/tenants/{tenantId}/{name}", Summary: "Update a cluster variable of a tenant",
		Body: []Field{
			{Name: "value", Kind: JSON, Doc: "Any JSON value.", Required: true},
			{Name: "metadata", Kind: JSON, Doc: "Replaces all metadata. If omitted, the metadata is kept."},
		},
	},
	{
		ID: "deleteTenantClusterVariable", Method: "DELETE", Path: "/cluster-variables/tenants/{tenantId}/{name}", Summary: "Delete a cluster variable of a tenant",
	},
	{
		ID: "evaluateConditionals", Method: "POST", Path: "/conditionals/evaluation", Summary: "Evaluate conditional start events",
		Body: []Field{
			{Name: "tenantId", Kind: Text, Doc: ""},
			{Name: "processDefinitionKey", Kind: Text, Doc: ""},
			{Name: "variables", Kind: JSON, Doc: "", Required: true},
		},
	},
	{
		ID: "searchCorrelatedMessageSubscriptions", Method: "POST", Path: "/correlated-message-subscriptions/search", Summary: "Search correlated message subscriptions",
		Paged: true,
		Sort:  []string{"businessId", "correlationKey", "correlationTime", "elementId", "elementInstanceKey", "messageKey", "messageName", "partitionId", "processDefinitionId", "processDefinitionKey", "processInstanceKey", "subscriptionKey", "tenantId"},
		Filter: []Field{
			{Name: "businessId", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "correlationKey", Kind: Text, Doc: "The value that matches a message to a subscription.", Filter: true, Like: true},
			{Name: "correlationTime", Kind: Time, Doc: "", Filter: true},
			{Name: "elementId", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "elementInstanceKey", Kind: Text, Doc: "", Filter: true},
			{Name: "messageKey", Kind: Text, Doc: "", Filter: true},
			{Name: "messageName", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "partitionId", Kind: Number, Doc: "The number of the partition, from 1.", Filter: true},
			{Name: "processDefinitionId", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "processDefinitionKey", Kind: Text, Doc: "", Filter: true},
			{Name: "processInstanceKey", Kind: Text, Doc: "", Filter: true},
			{Name: "subscriptionKey", Kind: Text, Doc: "", Filter: true},
			{Name: "tenantId", Kind: Text, Doc: "", Filter: true, Like: true},
		},
	},
	{
		ID: "evaluateDecision", Method: "POST", Path: "/decision-definitions/evaluation", Summary: "Evaluate a decision",
		Body: []Field{
			{Name: "decisionDefinitionId", Kind: Text, Doc: ""},
			{Name: "variables", Kind: JSON, Doc: ""},
			{Name: "tenantId", Kind: Text, Doc: ""},
			{Name: "decisionDefinitionKey", Kind: Text, Doc: ""},
		},
	},
	{
		ID: "searchDecisionDefinitions", Method: "POST", Path: "/decision-definitions/search", Summary: "Search decision definitions",
		Paged: true,
		Sort:  []string{"decisionDefinitionKey", "decisionDefinitionId", "name", "version", "decisionRequirementsId", "decisionRequirementsKey", "decisionRequirementsName", "decisionRequirementsVersion", "tenantId"},
		Filter: []Field{
			{Name: "decisionDefinitionId", Kind: Text, Doc: ""},
			{Name: "name", Kind: Text, Doc: ""},
			{Name: "isLatestVersion", Kind: Flag, Doc: "Only the latest version of each."},
			{Name: "version", Kind: Number, Doc: ""},
			{Name: "decisionRequirementsId", Kind: Text, Doc: ""},
			{Name: "tenantId", Kind: Text, Doc: ""},
			{Name: "decisionDefinitionKey", Kind: Text, Doc: ""},
			{Name: "decisionRequirementsKey", Kind: Text, Doc: ""},
			{Name: "decisionRequirementsName", Kind: Text, Doc: ""},
			{Name: "decisionRequirementsVersion", Kind: Number, Doc: ""},
		},
	},
	{
		ID: "getDecisionDefinition", Method: "GET", Path: "/decision-definitions/{decisionDefinitionKey}", Summary: "Get a decision definition",
	},
	{
		ID: "getDecisionDefinitionXML", Method: "GET", Path: "/decision-definitions/{decisionDefinitionKey}/xml", Summary: "Get the XML of a decision definition",
	},
	{
		ID: "searchDecisionInstances", Method: "POST", Path: "/decision-instances/search", Summary: "Search decision instances",
		Paged: true,
		Sort:  []string{"businessId", "decisionDefinitionId", "decisionDefinitionKey", "decisionDefinitionName", "decisionDefinitionType", "decisionDefinitionVersion", "decisionEvaluationInstanceKey", "decisionEvaluationKey", "elementInstanceKey", "evaluationDate", "evaluationFailure", "processDefinitionKey", "processInstanceKey", "rootDecisionDefinitionKey", "state", "tenantId"},
		Filter: []Field{
			{Name: "decisionEvaluationInstanceKey", Kind: Text, Doc: "", Filter: true},
			{Name: "state", Kind: Text, Doc: "", Filter: true, Like: true, Choices: []string{"EVALUATED", "FAILED", "UNSPECIFIED", "UNKNOWN"}},
			{Name: "evaluationFailure", Kind: Text, Doc: ""},
			{Name: "evaluationDate", Kind: Time, Doc: "", Filter: true},
			{Name: "decisionDefinitionId", Kind: Text, Doc: ""},
			{Name: "decisionDefinitionName", Kind: Text, Doc: ""},
			{Name: "decisionDefinitionVersion", Kind: Number, Doc: ""},
			{Name: "decisionDefinitionType", Kind: Text, Doc: "", Choices: []string{"DECISION_TABLE", "LITERAL_EXPRESSION", "UNSPECIFIED", "UNKNOWN"}},
			{Name: "tenantId", Kind: Text, Doc: ""},
			{Name: "decisionEvaluationKey", Kind: Text, Doc: ""},
			{Name: "processDefinitionKey", Kind: Text, Doc: ""},
			{Name: "processInstanceKey", Kind: Text, Doc: ""},
			{Name: "businessId", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "decisionDefinitionKey", Kind: Text, Doc: "", Filter: true},
			{Name: "elementInstanceKey", Kind: Text, Doc: "", Filter: true},
			{Name: "rootDecisionDefinitionKey", Kind: Text, Doc: "", Filter: true},
			{Name: "decisionRequirementsKey", Kind: Text, Doc: "", Filter: true},
		},
	},
	{
		ID: "getDecisionInstance", Method: "GET", Path: "/decision-instances/{decisionEvaluationInstanceKey}", Summary: "Get a decision instance",
	},
	{
		ID: "deleteDecisionInstance", Method: "POST", Path: "/decision-instances/{decisionEvaluationKey}/deletion", Summary: "Delete a decision instance",
		Body: []Field{
			{Name: "operationReference", Kind: Number, Doc: "A positive number that is accepted for compatibility. It is not stored and has no effect."},
		},
	},
	{
		ID: "deleteDecisionInstancesBatchOperation", Method: "POST", Path: "/decision-instances/deletion", Summary: "Delete decision instances in a batch",
		Body: []Field{
			{Name: "filter", Kind: JSON, Doc: "The search conditions, all of which must match.", Required: true},
			{Name: "operationReference", Kind: Number, Doc: "A positive number that is accepted for compatibility. It is not stored and has no effect."},
		},
	},
	{
		ID: "searchDecisionRequirements", Method: "POST", Path: "/decision-requirements/search", Summary: "Search decision requirements",
		Paged: true,
		Sort:  []string{"decisionRequirementsKey", "decisionRequirementsName", "version", "decisionRequirementsId", "tenantId"},
		Filter: []Field{
			{Name: "decisionRequirementsName", Kind: Text, Doc: ""},
			{Name: "decisionRequirementsId", Kind: Text, Doc: ""},
			{Name: "decisionRequirementsKey", Kind: Text, Doc: ""},
			{Name: "version", Kind: Number, Doc: ""},
			{Name: "tenantId", Kind: Text, Doc: ""},
			{Name: "resourceName", Kind: Text, Doc: ""},
		},
	},
	{
		ID: "getDecisionRequirements", Method: "GET", Path: "/decision-requirements/{decisionRequirementsKey}", Summary: "Get decision requirements",
	},
	{
		ID: "getDecisionRequirementsXML", Method: "GET", Path: "/decision-requirements/{decisionRequirementsKey}/xml", Summary: "Get the XML of decision requirements",
	},
	{
		ID: "getDocument", Method: "GET", Path: "/documents/{documentId}", Summary: "Download a document",
		Query: []Field{
			{Name: "storeId", Kind: Text, Doc: "The store that has the file; the default store if omitted."},
			{Name: "contentHash", Kind: Text, Doc: "The content hash from the document reference. It must match the document."},
		},
	},
	{
		ID: "deleteDocument", Method: "DELETE", Path: "/documents/{documentId}", Summary: "Delete a document",
		Query: []Field{
			{Name: "storeId", Kind: Text, Doc: "The store that has the file; the default store if omitted."},
		},
	},
	{
		ID: "createDocumentLink", Method: "POST", Path: "/documents/{documentId}/links", Summary: "Create a link to a document",
		Query: []Field{
			{Name: "storeId", Kind: Text, Doc: "The store that has the file; the default store if omitted."},
			{Name: "contentHash", Kind: Text, Doc: "The content hash from the document reference. It must match the document."},
		},
		Body: []Field{
			{Name: "timeToLive", Kind: Number, Doc: "How long the link is valid, in milliseconds."},
		},
	},
	{
		ID: "activateAdHocSubProcessActivities", Method: "POST", Path: "/element-instances/ad-hoc-activities/{adHocSubProcessInstanceKey}/activation", Summary: "Activate elements of an ad-hoc sub-process",
		Body: []Field{
			{Name: "elements", Kind: JSON, Doc: "", Required: true},
			{Name: "cancelRemainingInstances", Kind: Flag, Doc: "Whether to terminate the active elements of the sub-process first."},
		},
	},
	{
		ID: "searchElementInstanceWaitStates", Method: "POST", Path: "/element-instances/wait-states/search", Summary: "Search wait states",
		Paged: true,
		Sort:  []string{"elementInstanceKey", "processInstanceKey", "rootProcessInstanceKey", "elementId"},
		Filter: []Field{
			{Name: "elementInstanceKey", Kind: Text, Doc: "", Filter: true},
			{Name: "processInstanceKey", Kind: Text, Doc: "", Filter: true},
			{Name: "rootProcessInstanceKey", Kind: Text, Doc: "The root instance of the call hierarchy; null if unknown.", Filter: true},
			{Name: "elementId", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "elementType", Kind: Text, Doc: "", Filter: true, Like: true, Choices: []string{"AD_HOC_SUB_PROCESS", "AD_HOC_SUB_PROCESS_INNER_INSTANCE", "BOUNDARY_EVENT", "BUSINESS_RULE_TASK", "CALL_ACTIVITY", "END_EVENT", "EVENT_BASED_GATEWAY", "EVENT_SUB_PROCESS", "EXCLUSIVE_GATEWAY", "INCLUSIVE_GATEWAY", "INTERMEDIATE_CATCH_EVENT", "INTERMEDIATE_THROW_EVENT", "MANUAL_TASK", "MULTI_INSTANCE_BODY", "PARALLEL_GATEWAY", "PROCESS", "RECEIVE_TASK", "SCRIPT_TASK", "SEND_TASK", "SEQUENCE_FLOW", "SERVICE_TASK", "START_EVENT", "SUB_PROCESS", "TASK", "UNKNOWN", "UNSPECIFIED", "USER_TASK"}},
			{Name: "waitStateType", Kind: Text, Doc: "", Filter: true, Like: true, Choices: []string{"JOB", "MESSAGE", "USER_TASK", "TIMER", "SIGNAL", "CONDITION"}},
		},
	},
	{
		ID: "searchElementInstances", Method: "POST", Path: "/element-instances/search", Summary: "Search element instances",
		Paged: true,
		Sort:  []string{"elementInstanceKey", "processInstanceKey", "processDefinitionKey", "processDefinitionId", "startDate", "endDate", "elementId", "elementName", "type", "state", "incidentKey", "tenantId"},
		Filter: []Field{
			{Name: "processDefinitionId", Kind: Text, Doc: ""},
			{Name: "state", Kind: Text, Doc: "", Filter: true, Like: true, Choices: []string{"ACTIVE", "COMPLETED", "TERMINATED"}},
			{Name: "type", Kind: Text, Doc: "", Choices: []string{"UNSPECIFIED", "PROCESS", "SUB_PROCESS", "EVENT_SUB_PROCESS", "AD_HOC_SUB_PROCESS", "AD_HOC_SUB_PROCESS_INNER_INSTANCE", "START_EVENT", "INTERMEDIATE_CATCH_EVENT", "INTERMEDIATE_THROW_EVENT", "BOUNDARY_EVENT", "END_EVENT", "SERVICE_TASK", "RECEIVE_TASK", "USER_TASK", "MANUAL_TASK", "TASK", "EXCLUSIVE_GATEWAY", "INCLUSIVE_GATEWAY", "PARALLEL_GATEWAY", "EVENT_BASED_GATEWAY", "SEQUENCE_FLOW", "MULTI_INSTANCE_BODY", "CALL_ACTIVITY", "BUSINESS_RULE_TASK", "SCRIPT_TASK", "SEND_TASK", "UNKNOWN"}},
			{Name: "elementId", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "elementName", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "hasIncident", Kind: Flag, Doc: "Whether it has an active incident."},
			{Name: "tenantId", Kind: Text, Doc: ""},
			{Name: "elementInstanceKey", Kind: Text, Doc: ""},
			{Name: "processInstanceKey", Kind: Text, Doc: ""},
			{Name: "processDefinitionKey", Kind: Text, Doc: ""},
			{Name: "incidentKey", Kind: Text, Doc: ""},
			{Name: "startDate", Kind: Time, Doc: "", Filter: true},
			{Name: "endDate", Kind: Time, Doc: "", Filter: true},
			{Name: "elementInstanceScopeKey", Kind: Text, Doc: "The scope an element instance runs in."},
			{Name: "$or", Kind: JSON, Doc: "Alternative filters. At least one must match, in addition to the other conditions."},
		},
	},
	{
		ID: "getElementInstance", Method: "GET", Path: "/element-instances/{elementInstanceKey}", Summary: "Get an element instance",
	},
	{
		ID: "searchElementInstanceIncidents", Method: "POST", Path: "/element-instances/{elementInstanceKey}/incidents/search", Summary: "Search incidents of an element instance",
		Paged: true,
		Sort:  []string{"incidentKey", "processDefinitionKey", "processDefinitionId", "processInstanceKey", "errorType", "elementId", "elementInstanceKey", "creationTime", "state", "jobKey", "tenantId"},
		Filter: []Field{
			{Name: "processDefinitionId", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "errorType", Kind: Text, Doc: "", Filter: true, Like: true, Choices: []string{"AD_HOC_SUB_PROCESS_NO_RETRIES", "CALLED_DECISION_ERROR", "CALLED_ELEMENT_ERROR", "CONDITION_ERROR", "DECISION_EVALUATION_ERROR", "EXECUTION_LISTENER_NO_RETRIES", "EXTRACT_VALUE_ERROR", "FORM_NOT_FOUND", "IO_MAPPING_ERROR", "JOB_NO_RETRIES", "MESSAGE_SIZE_EXCEEDED", "RESOURCE_NOT_FOUND", "SECRET_RESOLUTION_ERROR", "TASK_LISTENER_NO_RETRIES", "UNHANDLED_ERROR_EVENT", "UNKNOWN", "UNSPECIFIED"}},
			{Name: "errorMessage", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "elementId", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "creationTime", Kind: Time, Doc: "", Filter: true},
			{Name: "state", Kind: Text, Doc: "", Filter: true, Like: true, Choices: []string{"ACTIVE", "MIGRATED", "PENDING", "RESOLVED", "UNKNOWN"}},
			{Name: "tenantId", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "incidentKey", Kind: Text, Doc: "", Filter: true},
			{Name: "processDefinitionKey", Kind: Text, Doc: "", Filter: true},
			{Name: "processInstanceKey", Kind: Text, Doc: "", Filter: true},
			{Name: "elementInstanceKey", Kind: Text, Doc: "", Filter: true},
			{Name: "jobKey", Kind: Text, Doc: "", Filter: true},
		},
	},
	{
		ID: "createElementInstanceVariables", Method: "PUT", Path: "/element-instances/{elementInstanceKey}/variables", Summary: "Set variables of an element instance",
		Body: []Field{
			{Name: "variables", Kind: JSON, Doc: "", Required: true},
			{Name: "local", Kind: Flag, Doc: "Whether to write the variables to this scope without propagating them."},
			{Name: "operationReference", Kind: Number, Doc: "A positive number that is accepted for compatibility. It is not stored and has no effect."},
		},
	},
	{
		ID: "getExportingStatus", Method: "GET", Path: "/exporting", Summary: "Get the exporting status",
	},
	{
		ID: "pauseExporting", Method: "POST", Path: "/exporting/pause", Summary: "Pause exporting",
		Query: []Field{
			{Name: "soft", Kind: Flag, Doc: "Whether the status becomes SOFT_PAUSED instead of PAUSED."},
		},
	},
	{
		ID: "resumeExporting", Method: "POST", Path: "/exporting/resume", Summary: "Resume exporting",
	},
	{
		ID: "evaluateExpression", Method: "POST", Path: "/expression/evaluation", Summary: "Evaluate an expression",
		Body: []Field{
			{Name: "expression", Kind: Text, Doc: "A FEEL expression if it starts with =. Otherwise it is a literal number or string.", Required: true},
			{Name: "tenantId", Kind: Text, Doc: ""},
			{Name: "scopeKey", Kind: Text, Doc: "An active process or element instance whose variables the expression can read. The request's variables take precedence."},
			{Name: "variables", Kind: JSON, Doc: ""},
		},
	},
	{
		ID: "getFormByKey", Method: "GET", Path: "/forms/{formKey}", Summary: "Get a form",
	},
	{
		ID: "createGlobalTaskListener", Method: "POST", Path: "/global-task-listeners", Summary: "Create a global task listener",
		Body: []Field{
			{Name: "type", Kind: Text, Doc: "The type of the jobs.", Required: true},
			{Name: "retries", Kind: Number, Doc: "How often a job may be tried."},
			{Name: "afterNonGlobal", Kind: Flag, Doc: "Whether the listener runs after those of the task's model, instead of before."},
			{Name: "priority", Kind: Number, Doc: "Listeners of a higher priority run first."},
			{Name: "eventTypes", Kind: Text, Doc: "The events the listener is for.", List: true, Choices: []string{"all", "creating", "assigning", "updating", "completing", "canceling"}, Required: true},
			{Name: "id", Kind: Text, Doc: "", Required: true},
		},
	},
	{
		ID: "getGlobalTaskListener", Method: "GET", Path: "/global-task-listeners/{id}", Summary: "Get a global task listener",
	},
	{
		ID: "updateGlobalTaskListener", Method: "PUT", Path: "/global-task-listeners/{id}", Summary: "Update a global task listener",
		Body: []Field{
			{Name: "type", Kind: Text, Doc: "The type of the jobs.", Required: true},
			{Name: "retries", Kind: Number, Doc: "How often a job may be tried."},
			{Name: "afterNonGlobal", Kind: Flag, Doc: "Whether the listener runs after those of the task's model, instead of before."},
			{Name: "priority", Kind: Number, Doc: "Listeners of a higher priority run first."},
			{Name: "eventTypes", Kind: Text, Doc: "The events the listener is for.", List: true, Choices: []string{"all", "creating", "assigning", "updating", "completing", "canceling"}, Required: true},
		},
	},
	{
		ID: "deleteGlobalTaskListener", Method: "DELETE", Path: "/global-task-listeners/{id}", Summary: "Delete a global task listener",
	},
	{
		ID: "searchGlobalTaskListeners", Method: "POST", Path: "/global-task-listeners/search", Summary: "Search global task listeners",
		Paged: true,
		Sort:  []string{"id", "type", "afterNonGlobal", "priority", "source"},
		Filter: []Field{
			{Name: "id", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "type", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "retries", Kind: Number, Doc: "", Filter: true},
			{Name: "eventTypes", Kind: JSON, Doc: "The events the listener is for."},
			{Name: "afterNonGlobal", Kind: Flag, Doc: "Whether the listener runs after those of the task's model, instead of before."},
			{Name: "priority", Kind: Number, Doc: "", Filter: true},
			{Name: "source", Kind: Text, Doc: "", Filter: true, Like: true, Choices: []string{"CONFIGURATION", "API"}},
		},
	},
	{
		ID: "createGroup", Method: "POST", Path: "/groups", Summary: "Create a group",
		Body: []Field{
			{Name: "groupId", Kind: Text, Doc: "", Required: true},
			{Name: "name", Kind: Text, Doc: "", Required: true},
			{Name: "description", Kind: Text, Doc: ""},
		},
	},
	{
		ID: "searchGroups", Method: "POST", Path: "/groups/search", Summary: "Search groups",
		Paged: true,
		Sort:  []string{"name", "groupId"},
		Filter: []Field{
			{Name: "groupId", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "name", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "$or", Kind: JSON, Doc: "Alternative filters. At least one must match, in addition to the other conditions."},
		},
	},
	{
		ID: "getGroup", Method: "GET", Path: "/groups/{groupId}", Summary: "Get a group",
	},
	{
		ID: "updateGroup", Method: "PUT", Path: "/groups/{groupId}", Summary: "Update a group",
		Body: []Field{
			{Name: "name", Kind: Text, Doc: "", Required: true},
			{Name: "description", Kind: Text, Doc: ""},
		},
	},
	{
		ID: "deleteGroup", Method: "DELETE", Path: "/groups/{groupId}", Summary: "Delete a group",
	},
	{
		ID: "searchClientsForGroup", Method: "POST", Path: "/groups/{groupId}/clients/search", Summary: "Search clients of a group",
		Paged: true,
		Sort:  []string{"clientId"},
	},
	{
		ID: "assignClientToGroup", Method: "PUT", Path: "/groups/{groupId}/clients/{clientId}", Summary: "Add a client to a group",
	},
	{
		ID: "unassignClientFromGroup", Method: "DELETE", Path: "/groups/{groupId}/clients/{clientId}", Summary: "Remove a client from a group",
	},
	{
		ID: "searchMappingRulesForGroup", Method: "POST", Path: "/groups/{groupId}/mapping-rules/search", Summary: "Search mapping rules of a group",
		Paged: true,
		Sort:  []string{"mappingRuleId", "claimName", "claimValue", "name"},
		Filter: []Field{
			{Name: "claimName", Kind: Text, Doc: "The name of the token claim."},
			{Name: "claimValue", Kind: Text, Doc: "The value the claim must have."},
			{Name: "name", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "mappingRuleId", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "$or", Kind: JSON, Doc: "Alternative filters. At least one must match, in addition to the other conditions."},
		},
	},
	{
		ID: "assignMappingRuleToGroup", Method: "PUT", Path: "/groups/{groupId}/mapping-rules/{mappingRuleId}", Summary: "Add a mapping rule to a group",
	},
	{
		ID: "unassignMappingRuleFromGroup", Method: "DELETE", Path: "/groups/{groupId}/mapping-rules/{mappingRuleId}", Summary: "Remove a mapping rule from a group",
	},
	{
		ID: "searchRolesForGroup", Method: "POST", Path: "/groups/{groupId}/roles/search", Summary: "Search roles of a group",
		Paged: true,
		Sort:  []string{"name", "roleId"},
		Filter: []Field{
			{Name: "roleId", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "name", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "$or", Kind: JSON, Doc: "Alternative filters. At least one must match, in addition to the other conditions."},
		},
	},
	{
		ID: "searchUsersForGroup", Method: "POST", Path: "/groups/{groupId}/users/search", Summary: "Search users of a group",
		Paged: true,
		Sort:  []string{"username"},
	},
	{
		ID: "assignUserToGroup", Method: "PUT", Path: "/groups/{groupId}/users/{username}", Summary: "Add a user to a group",
	},
	{
		ID: "unassignUserFromGroup", Method: "DELETE", Path: "/groups/{groupId}/users/{username}", Summary: "Remove a user from a group",
	},
	{
		ID: "searchIncidents", Method: "POST", Path: "/incidents/search", Summary: "Search incidents",
		Paged: true,
		Sort:  []string{"incidentKey", "processDefinitionKey", "processDefinitionId", "processInstanceKey", "errorType", "elementId", "elementInstanceKey", "creationTime", "state", "jobKey", "tenantId"},
		Filter: []Field{
			{Name: "processDefinitionId", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "errorType", Kind: Text, Doc: "", Filter: true, Like: true, Choices: []string{"AD_HOC_SUB_PROCESS_NO_RETRIES", "CALLED_DECISION_ERROR", "CALLED_ELEMENT_ERROR", "CONDITION_ERROR", "DECISION_EVALUATION_ERROR", "EXECUTION_LISTENER_NO_RETRIES", "EXTRACT_VALUE_ERROR", "FORM_NOT_FOUND", "IO_MAPPING_ERROR", "JOB_NO_RETRIES", "MESSAGE_SIZE_EXCEEDED", "RESOURCE_NOT_FOUND", "SECRET_RESOLUTION_ERROR", "TASK_LISTENER_NO_RETRIES", "UNHANDLED_ERROR_EVENT", "UNKNOWN", "UNSPECIFIED"}},
			{Name: "errorMessage", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "elementId", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "creationTime", Kind: Time, Doc: "", Filter: true},
			{Name: "state", Kind: Text, Doc: "", Filter: true, Like: true, Choices: []string{"ACTIVE", "MIGRATED", "PENDING", "RESOLVED", "UNKNOWN"}},
			{Name: "tenantId", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "incidentKey", Kind: Text, Doc: "", Filter: true},
			{Name: "processDefinitionKey", Kind: Text, Doc: "", Filter: true},
			{Name: "processInstanceKey", Kind: Text, Doc: "", Filter: true},
			{Name: "elementInstanceKey", Kind: Text, Doc: "", Filter: true},
			{Name: "jobKey", Kind: Text, Doc: "", Filter: true},
		},
	},
	{
		ID: "getIncident", Method: "GET", Path: "/incidents/{incidentKey}", Summary: "Get an incident",
	},
	{
		ID: "resolveIncident", Method: "POST", Path: "/incidents/{incidentKey}/resolution", Summary: "Resolve an incident",
		Body: []Field{
			{Name: "operationReference", Kind: Number, Doc: "A positive number that is accepted for compatibility. It is not stored and has no effect."},
		},
	},
	{
		ID: "getProcessInstanceStatisticsByDefinition", Method: "POST", Path: "/incidents/statistics/process-instances-by-definition", Summary: "Count instances with an error by definition",
		Filter: []Field{
			{Name: "errorHashCode", Kind: Number, Doc: "A hash of the error message.", Required: true},
		},
		Paged: true,
		Sort:  []string{"activeInstancesWithErrorCount", "processDefinitionKey", "tenantId"},
	},
	{
		ID: "getProcessInstanceStatisticsByError", Method: "POST", Path: "/incidents/statistics/process-instances-by-error", Summary: "Count instances by error",
		Paged: true,
		Sort:  []string{"errorMessage", "activeInstancesWithErrorCount"},
	},
	{
		ID: "activateJobs", Method: "POST", Path: "/jobs/activation", Summary: "Activate jobs",
		Body: []Field{
			{Name: "type", Kind: Text, Doc: "", Required: true},
			{Name: "worker", Kind: Text, Doc: "The name of the worker, shown in searches and statistics."},
			{Name: "timeout", Kind: Number, Doc: "How long the jobs are locked for the worker, in milliseconds.", Required: true},
			{Name: "maxJobsToActivate", Kind: Number, Doc: "The maximum number of jobs to return.", Required: true},
			{Name: "fetchVariable", Kind: Text, Doc: "The variables to return with each job; all visible variables if omitted.", List: true},
			{Name: "requestTimeout", Kind: Number, Doc: "How long to wait for jobs when there are none, in milliseconds. Zero: the server's default; negative: not at all."},
			{Name: "tenantIds", Kind: Text, Doc: "The tenants whose jobs to activate.", List: true},
			{Name: "tenantFilter", Kind: Text, Doc: "", Choices: []string{"PROVIDED", "ASSIGNED"}},
			{Name: "withLease", Kind: Flag, Doc: "Whether each activated job gets a lease token. A job that was leased once is only activated with a lease again."},
		},
	},
	{
		ID: "searchJobs", Method: "POST", Path: "/jobs/search", Summary: "Search jobs",
		Paged: true,
		Sort:  []string{"creationTime", "deadline", "deniedReason", "elementId", "elementInstanceKey", "endTime", "errorCode", "errorMessage", "hasFailedWithRetriesLeft", "isDenied", "jobKey", "kind", "listenerEventType", "priority", "processDefinitionId", "processDefinitionKey", "processInstanceKey", "retries", "state", "tenantId", "type", "worker"},
		Filter: []Field{
			{Name: "deadline", Kind: Time, Doc: "When the worker's lock on the job expires.", Filter: true},
			{Name: "deniedReason", Kind: Text, Doc: "The listener's reason for denying.", Filter: true, Like: true},
			{Name: "elementId", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "elementInstanceKey", Kind: Text, Doc: "", Filter: true},
			{Name: "endTime", Kind: Time, Doc: "", Filter: true},
			{Name: "errorCode", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "errorMessage", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "hasFailedWithRetriesLeft", Kind: Flag, Doc: "Whether the job failed before and may be tried again."},
			{Name: "isDenied", Kind: Flag, Doc: "Whether a task listener denied the transition."},
			{Name: "jobKey", Kind: Text, Doc: "", Filter: true},
			{Name: "kind", Kind: Text, Doc: "", Filter: true, Like: true, Choices: []string{"BPMN_ELEMENT", "EXECUTION_LISTENER", "TASK_LISTENER", "AD_HOC_SUB_PROCESS"}},
			{Name: "listenerEventType", Kind: Text, Doc: "", Filter: true, Like: true, Choices: []string{"ASSIGNING", "BEFORE_ALL", "CANCEL", "CANCELING", "COMPLETING", "CREATING", "END", "START", "UNSPECIFIED", "UPDATING"}},
			{Name: "priority", Kind: Number, Doc: "The job's priority.", Filter: true},
			{Name: "processDefinitionId", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "processDefinitionKey", Kind: Text, Doc: "", Filter: true},
			{Name: "processInstanceKey", Kind: Text, Doc: "", Filter: true},
			{Name: "retries", Kind: Number, Doc: "", Filter: true},
			{Name: "state", Kind: Text, Doc: "", Filter: true, Like: true, Choices: []string{"CANCELED", "COMPLETED", "CREATED", "ERROR_THROWN", "FAILED", "MIGRATED", "PRIORITY_UPDATED", "RETRIES_UPDATED", "TIMEOUT_UPDATED", "TIMED_OUT"}},
			{Name: "tenantId", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "type", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "worker", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "creationTime", Kind: Time, Doc: "", Filter: true},
			{Name: "lastUpdateTime", Kind: Time, Doc: "", Filter: true},
		},
	},
	{
		ID: "updateJob", Method: "PATCH", Path: "/jobs/{jobKey}", Summary: "Update a job",
		Body: []Field{
			{Name: "retries", Kind: Number, Doc: "", Within: "changeset"},
			{Name: "timeout", Kind: Number, Doc: "The new lock duration from now, in milliseconds.", Within: "changeset"},
			{Name: "priority", Kind: Number, Doc: "The new priority: any 32-bit integer, higher first.", Within: "changeset"},
			{Name: "operationReference", Kind: Number, Doc: "A positive number that is accepted for compatibility. It is not stored and has no effect."},
			{Name: "jobLeaseToken", Kind: Text, Doc: "Identifies one activation of a leased job. Only the latest token can complete or fail the job or throw an error."},
		},
	},
	{
		ID: "completeJob", Method: "POST", Path: "/jobs/{jobKey}/completion", Summary: "Complete a job",
		Body: []Field{
			{Name: "variables", Kind: JSON, Doc: "The result variables of the job."},
			{Name: "result", Kind: JSON, Doc: ""},
			{Name: "jobLeaseToken", Kind: Text, Doc: "Identifies one activation of a leased job. Only the latest token can complete or fail the job or throw an error."},
			{Name: "businessId", Kind: Text, Doc: "Assigned to the process instance together with the completion. If the assignment is rejected, the job stays open."},
		},
	},
	{
		ID: "throwJobError", Method: "POST", Path: "/jobs/{jobKey}/error", Summary: "Throw an error for a job",
		Body: []Field{
			{Name: "errorCode", Kind: Text, Doc: "The code by which the error is caught.", Required: true},
			{Name: "errorMessage", Kind: Text, Doc: ""},
			{Name: "variables", Kind: JSON, Doc: "Variables to set where the error is caught."},
			{Name: "jobLeaseToken", Kind: Text, Doc: "Identifies one activation of a leased job. Only the latest token can complete or fail the job or throw an error."},
		},
	},
	{
		ID: "failJob", Method: "POST", Path: "/jobs/{jobKey}/failure", Summary: "Fail a job",
		Body: []Field{
			{Name: "retries", Kind: Number, Doc: "The remaining retries. Zero raises an incident."},
			{Name: "errorMessage", Kind: Text, Doc: ""},
			{Name: "retryBackOff", Kind: Number, Doc: "The delay before the job can be activated again, in milliseconds."},
			{Name: "variables", Kind: JSON, Doc: "Variables to set at the job's element."},
			{Name: "jobLeaseToken", Kind: Text, Doc: "Identifies one activation of a leased job. Only the latest token can complete or fail the job or throw an error."},
		},
	},
	{
		ID: "updateJobsBatchOperation", Method: "POST", Path: "/jobs/batch-update", Summary: "Update jobs in a batch",
		Body: []Field{
			{Name: "filter", Kind: JSON, Doc: "The search conditions, all of which must match.", Required: true},
			{Name: "retries", Kind: Number, Doc: "", Within: "changeset"},
			{Name: "timeout", Kind: Number, Doc: "The new lock duration from now, in milliseconds.", Within: "changeset"},
			{Name: "priority", Kind: Number, Doc: "The new priority: any 32-bit integer, higher first.", Within: "changeset"},
			{Name: "operationReference", Kind: Number, Doc: "A positive number that is accepted for compatibility. It is not stored and has no effect."},
		},
	},
	{
		ID: "getGlobalJobStatistics", Method: "GET", Path: "/jobs/statistics/global", Summary: "Count jobs",
		Query: []Field{
			{Name: "from", Kind: Time, Doc: "The beginning of the time range.", Required: true},
			{Name: "to", Kind: Time, Doc: "The end of the time range.", Required: true},
			{Name: "jobType", Kind: Text, Doc: "Only jobs of this type."},
		},
	},
	{
		ID: "getJobTypeStatistics", Method: "POST", Path: "/jobs/statistics/by-types", Summary: "Count jobs by type",
		Filter: []Field{
			{Name: "from", Kind: Time, Doc: "", Required: true},
			{Name: "to", Kind: Time, Doc: "", Required: true},
			{Name: "jobType", Kind: Text, Doc: "", Filter: true, Like: true},
		},
		Paged: true,
	},
	{
		ID: "getJobWorkerStatistics", Method: "POST", Path: "/jobs/statistics/by-workers", Summary: "Count jobs by worker",
		Filter: []Field{
			{Name: "from", Kind: Time, Doc: "", Required: true},
			{Name: "to", Kind: Time, Doc: "", Required: true},
			{Name: "jobType", Kind: Text, Doc: "", Required: true},
		},
		Paged: true,
	},
	{
		ID: "getJobTimeSeriesStatistics", Method: "POST", Path: "/jobs/statistics/time-series", Summary: "Count jobs over time",
		Filter: []Field{
			{Name: "from", Kind: Time, Doc: "", Required: true},
			{Name: "to", Kind: Time, Doc: "", Required: true},
			{Name: "jobType", Kind: Text, Doc: "", Required: true},
			{Name: "resolution", Kind: Text, Doc: "The length of a time bucket, as an ISO 8601 duration."},
		},
		Paged: true,
	},
	{
		ID: "getJobErrorStatistics", Method: "POST", Path: "/jobs/statistics/errors", Summary: "Count errors of jobs",
		Filter: []Field{
			{Name: "from", Kind: Time, Doc: "", Required: true},
			{Name: "to", Kind: Time, Doc: "", Required: true},
			{Name: "jobType", Kind: Text, Doc: "", Required: true},
			{Name: "errorCode", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "errorMessage", Kind: Text, Doc: "", Filter: true, Like: true},
		},
		Paged: true,
	},
	{
		ID: "getLicense", Method: "GET", Path: "/license", Summary: "Get the license",
	},
	{
		ID: "createMappingRule", Method: "POST", Path: "/mapping-rules", Summary: "Create a mapping rule",
		Body: []Field{
			{Name: "claimName", Kind: Text, Doc: "The name of the token claim.", Required: true},
			{Name: "claimValue", Kind: Text, Doc: "The value the claim must have.", Required: true},
			{Name: "name", Kind: Text, Doc: "", Required: true},
			{Name: "mappingRuleId", Kind: Text, Doc: "", Required: true},
		},
	},
	{
		ID: "searchMappingRule", Method: "POST", Path: "/mapping-rules/search", Summary: "Search mapping rules",
		Paged: true,
		Sort:  []string{"mappingRuleId", "claimName", "claimValue", "name"},
		Filter: []Field{
			{Name: "claimName", Kind: Text, Doc: "The name of the token claim."},
			{Name: "claimValue", Kind: Text, Doc: "The value the claim must have."},
			{Name: "name", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "mappingRuleId", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "$or", Kind: JSON, Doc: "Alternative filters. At least one must match, in addition to the other conditions."},
		},
	},
	{
		ID: "updateMappingRule", Method: "PUT", Path: "/mapping-rules/{mappingRuleId}", Summary: "Update a mapping rule",
		Body: []Field{
			{Name: "claimName", Kind: Text, Doc: "The name of the token claim.", Required: true},
			{Name: "claimValue", Kind: Text, Doc: "The value the claim must have.", Required: true},
			{Name: "name", Kind: Text, Doc: "", Required: true},
		},
	},
	{
		ID: "deleteMappingRule", Method: "DELETE", Path: "/mapping-rules/{mappingRuleId}", Summary: "Delete a mapping rule",
	},
	{
		ID: "getMappingRule", Method: "GET", Path: "/mapping-rules/{mappingRuleId}", Summary: "Get a mapping rule",
	},
	{
		ID: "searchMessageSubscriptions", Method: "POST", Path: "/message-subscriptions/search", Summary: "Search message subscriptions",
		Paged: true,
		Sort:  []string{"messageSubscriptionKey", "processDefinitionId", "processDefinitionName", "processDefinitionVersion", "processInstanceKey", "elementId", "elementInstanceKey", "messageSubscriptionState", "messageSubscriptionType", "lastUpdatedDate", "messageName", "correlationKey", "tenantId", "toolName", "inboundConnectorType", "businessId"},
		Filter: []Field{
			{Name: "messageSubscriptionKey", Kind: Text, Doc: "", Filter: true},
			{Name: "processDefinitionKey", Kind: Text, Doc: "", Filter: true},
			{Name: "processDefinitionId", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "processInstanceKey", Kind: Text, Doc: "", Filter: true},
			{Name: "elementId", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "elementInstanceKey", Kind: Text, Doc: "", Filter: true},
			{Name: "messageSubscriptionState", Kind: Text, Doc: "", Filter: true, Like: true, Choices: []string{"CORRELATED", "CREATED", "DELETED", "MIGRATED"}},
			{Name: "lastUpdatedDate", Kind: Time, Doc: "", Filter: true},
			{Name: "messageName", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "correlationKey", Kind: Text, Doc: "The value that matches a message to a subscription.", Filter: true, Like: true},
			{Name: "tenantId", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "messageSubscriptionType", Kind: Text, Doc: "", Filter: true, Like: true, Choices: []string{"START_EVENT", "PROCESS_EVENT"}},
			{Name: "processDefinitionName", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "processDefinitionVersion", Kind: Number, Doc: "", Filter: true},
			{Name: "toolName", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "inboundConnectorType", Kind: Text, Doc: "The element's extension property inbound.type.", Filter: true, Like: true},
			{Name: "businessId", Kind: Text, Doc: "", Filter: true, Like: true},
		},
	},
	{
		ID: "correlateMessage", Method: "POST", Path: "/messages/correlation", Summary: "Correlate a message",
		Body: []Field{
			{Name: "name", Kind: Text, Doc: "", Required: true},
			{Name: "correlationKey", Kind: Text, Doc: "The value that matches a message to a subscription."},
			{Name: "variables", Kind: JSON, Doc: ""},
			{Name: "tenantId", Kind: Text, Doc: ""},
			{Name: "businessId", Kind: Text, Doc: "The business id of the instance that the message starts. Running instances receive the message only if they have this id."},
		},
	},
	{
		ID: "publishMessage", Method: "POST", Path: "/messages/publication", Summary: "Publish a message",
		Body: []Field{
			{Name: "name", Kind: Text, Doc: "", Required: true},
			{Name: "correlationKey", Kind: Text, Doc: "The value that matches a message to a subscription."},
			{Name: "timeToLive", Kind: Number, Doc: "How long the message is buffered, in milliseconds."},
			{Name: "messageId", Kind: Text, Doc: "A unique id. A duplicate is rejected while this message is buffered."},
			{Name: "variables", Kind: JSON, Doc: ""},
			{Name: "tenantId", Kind: Text, Doc: ""},
			{Name: "businessId", Kind: Text, Doc: "The business id of the instance that the message starts. Running instances receive the message only if they have this id."},
		},
	},
	{
		ID: "searchProcessDefinitions", Method: "POST", Path: "/process-definitions/search", Summary: "Search process definitions",
		Paged: true,
		Sort:  []string{"processDefinitionKey", "name", "resourceName", "version", "versionTag", "processDefinitionId", "tenantId"},
		Filter: []Field{
			{Name: "name", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "isLatestVersion", Kind: Flag, Doc: "Only the latest version of each."},
			{Name: "resourceName", Kind: Text, Doc: ""},
			{Name: "version", Kind: Number, Doc: ""},
			{Name: "versionTag", Kind: Text, Doc: "The version tag from the model."},
			{Name: "processDefinitionId", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "tenantId", Kind: Text, Doc: ""},
			{Name: "processDefinitionKey", Kind: Text, Doc: ""},
			{Name: "hasStartForm", Kind: Flag, Doc: "Whether the none start event has a form."},
			{Name: "state", Kind: Text, Doc: "", Choices: []string{"ACTIVE", "DRAINING", "DELETED"}},
		},
	},
	{
		ID: "getProcessDefinitionMessageSubscriptionStatistics", Method: "POST", Path: "/process-definitions/statistics/message-subscriptions", Summary: "Count message subscriptions by definition",
		Paged: true,
		Filter: []Field{
			{Name: "messageSubscriptionKey", Kind: Text, Doc: "", Filter: true},
			{Name: "processDefinitionKey", Kind: Text, Doc: "", Filter: true},
			{Name: "processDefinitionId", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "processInstanceKey", Kind: Text, Doc: "", Filter: true},
			{Name: "elementId", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "elementInstanceKey", Kind: Text, Doc: "", Filter: true},
			{Name: "messageSubscriptionState", Kind: Text, Doc: "", Filter: true, Like: true, Choices: []string{"CORRELATED", "CREATED", "DELETED", "MIGRATED"}},
			{Name: "lastUpdatedDate", Kind: Time, Doc: "", Filter: true},
			{Name: "messageName", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "correlationKey", Kind: Text, Doc: "The value that matches a message to a subscription.", Filter: true, Like: true},
			{Name: "tenantId", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "messageSubscriptionType", Kind: Text, Doc: "", Filter: true, Like: true, Choices: []string{"START_EVENT", "PROCESS_EVENT"}},
			{Name: "processDefinitionName", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "processDefinitionVersion", Kind: Number, Doc: "", Filter: true},
			{Name: "toolName", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "inboundConnectorType", Kind: Text, Doc: "The element's extension property inbound.type.", Filter: true, Like: true},
			{Name: "businessId", Kind: Text, Doc: "", Filter: true, Like: true},
		},
	},
	{
		ID: "getProcessDefinitionInstanceStatistics", Method: "POST", Path: "/process-definitions/statistics/process-instances", Summary: "Count instances by process",
		Paged: true,
		Sort:  []string{"processDefinitionId", "activeInstancesWithIncidentCount", "activeInstancesWithoutIncidentCount"},
	},
	{
		ID: "getProcessDefinition", Method: "GET", Path: "/process-definitions/{processDefinitionKey}", Summary: "Get a process definition",
	},
	{
		ID: "getStartProcessForm", Method: "GET", Path: "/process-definitions/{processDefinitionKey}/form", Summary: "Get the start form of a process",
	},
	{
		ID: "getProcessDefinitionStatistics", Method: "POST", Path: "/process-definitions/{processDefinitionKey}/statistics/element-instances", Summary: "Count instances by element of a definition",
		Body: []Field{
			{Name: "filter", Kind: JSON, Doc: "The search conditions, all of which must match."},
		},
	},
	{
		ID: "searchProcessDefinitionVariableNames", Method: "POST", Path: "/process-definitions/{processDefinitionKey}/variable-names/search", Summary: "Search variable names",
		Paged: true,
		Filter: []Field{
			{Name: "name", Kind: Text, Doc: "", Filter: true, Like: true},
		},
	},
	{
		ID: "getProcessDefinitionXML", Method: "GET", Path: "/process-definitions/{processDefinitionKey}/xml", Summary: "Get the XML of a process definition",
	},
	{
		ID: "getProcessDefinitionInstanceVersionStatistics", Method: "POST", Path: "/process-definitions/statistics/process-instances-by-version", Summary: "Count instances by version",
		Paged: true,
		Sort:  []string{"processDefinitionId", "processDefinitionKey", "processDefinitionName", "processDefinitionVersion", "activeInstancesWithIncidentCount", "activeInstancesWithoutIncidentCount"},
		Filter: []Field{
			{Name: "processDefinitionId", Kind: Text, Doc: "", Required: true},
			{Name: "tenantId", Kind: Text, Doc: ""},
		},
	},
	{
		ID: "createProcessInstance", Method: "POST", Path: "/process-instances", Summary: "Create a process instance",
		Body: []Field{
			{Name: "processDefinitionKey", Kind: Text, Doc: ""},
			{Name: "processDefinitionVersion", Kind: Number, Doc: "Ignored, because the key determines the version."},
			{Name: "variables", Kind: JSON, Doc: ""},
			{Name: "startInstructions", Kind: JSON, Doc: "Elements to start at, instead of the none start event."},
			{Name: "runtimeInstructions", Kind: JSON, Doc: "Instructions that apply while the instance runs."},
			{Name: "tenantId", Kind: Text, Doc: ""},
			{Name: "operationReference", Kind: Number, Doc: "A positive number that is accepted for compatibility. It is not stored and has no effect."},
			{Name: "awaitCompletion", Kind: Flag, Doc: "Whether to respond only when the instance has completed."},
			{Name: "requestTimeout", Kind: Number, Doc: "How long to wait for the response, in milliseconds. Zero selects the server's default."},
			{Name: "fetchVariables", Kind: Text, Doc: "The variables to return when awaiting; all of the root scope if omitted.", List: true},
			{Name: "tags", Kind: Text, Doc: "", List: true},
			{Name: "businessId", Kind: Text, Doc: ""},
			{Name: "processDefinitionId", Kind: Text, Doc: ""},
			{Name: "processDefinitionVersionTag", Kind: Text, Doc: "Selects the most recently deployed version with this tag."},
		},
	},
	{
		ID: "cancelProcessInstancesBatchOperation", Method: "POST", Path: "/process-instances/cancellation", Summary: "Cancel process instances in a batch",
		Body: []Field{
			{Name: "filter", Kind: JSON, Doc: "The search conditions, all of which must match.", Required: true},
			{Name: "operationReference", Kind: Number, Doc: "A positive number that is accepted for compatibility. It is not stored and has no effect."},
		},
	},
	{
		ID: "deleteProcessInstancesBatchOperation", Method: "POST", Path: "/process-instances/deletion", Summary: "Delete process instances in a batch",
		Body: []Field{
			{Name: "filter", Kind: JSON, Doc: "The search conditions, all of which must match.", Required: true},
			{Name: "operationReference", Kind: Number, Doc: "A positive number that is accepted for compatibility. It is not stored and has no effect."},
		},
	},
	{
		ID: "resolveIncidentsBatchOperation", Method: "POST", Path: "/process-instances/incident-resolution", Summary: "Resolve incidents in a batch",
		Body: []Field{
			{Name: "filter", Kind: JSON, Doc: "The search conditions, all of which must match.", Required: true},
			{Name: "operationReference", Kind: Number, Doc: "A positive number that is accepted for compatibility. It is not stored and has no effect."},
		},
	},
	{
		ID: "migrateProcessInstancesBatchOperation", Method: "POST", Path: "/process-instances/migration", Summary: "Migrate process instances in a batch",
		Body: []Field{
			{Name: "filter", Kind: JSON, Doc: "The search conditions, all of which must match.", Required: true},
			{Name: "migrationPlan", Kind: JSON, Doc: "", Required: true},
			{Name: "operationReference", Kind: Number, Doc: "A positive number that is accepted for compatibility. It is not stored and has no effect."},
		},
	},
	{
		ID: "modifyProcessInstancesBatchOperation", Method: "POST", Path: "/process-instances/modification", Summary: "Modify process instances in a batch",
		Body: []Field{
			{Name: "filter", Kind: JSON, Doc: "The search conditions, all of which must match.", Required: true},
			{Name: "moveInstructions", Kind: JSON, Doc: "The tokens to move.", Required: true},
			{Name: "operationReference", Kind: Number, Doc: "A positive number that is accepted for compatibility. It is not stored and has no effect."},
		},
	},
	{
		ID: "resumeProcessInstancesBatchOperation", Method: "POST", Path: "/process-instances/resumption", Summary: "Resume process instances in a batch",
		Body: []Field{
			{Name: "filter", Kind: JSON, Doc: "The search conditions, all of which must match.", Required: true},
			{Name: "operationReference", Kind: Number, Doc: "A positive number that is accepted for compatibility. It is not stored and has no effect."},
		},
	},
	{
		ID: "searchProcessInstances", Method: "POST", Path: "/process-instances/search", Summary: "Search process instances",
		Paged: true,
		Sort:  []string{"processInstanceKey", "processDefinitionId", "processDefinitionName", "processDefinitionVersion", "processDefinitionVersionTag", "processDefinitionKey", "parentProcessInstanceKey", "parentElementInstanceKey", "startDate", "endDate", "suspendedDate", "state", "hasIncident", "tenantId", "businessId"},
		Filter: []Field{
			{Name: "startDate", Kind: Time, Doc: "", Filter: true},
			{Name: "endDate", Kind: Time, Doc: "", Filter: true},
			{Name: "state", Kind: Text, Doc: "", Filter: true, Like: true, Choices: []string{"ACTIVE", "COMPLETED", "SUSPENDED", "TERMINATED"}},
			{Name: "hasIncident", Kind: Flag, Doc: "Whether it has an active incident."},
			{Name: "suspendedDate", Kind: Time, Doc: "When the instance was suspended; set only while it is suspended.", Filter: true},
			{Name: "tenantId", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "variables", Kind: JSON, Doc: ""},
			{Name: "processInstanceKey", Kind: Text, Doc: "", Filter: true},
			{Name: "parentProcessInstanceKey", Kind: Text, Doc: "The instance that called this one.", Filter: true},
			{Name: "parentElementInstanceKey", Kind: Text, Doc: "The call activity that called this one.", Filter: true},
			{Name: "batchOperationId", Kind: Text, Doc: "The former name of batchOperationKey.", Filter: true, Like: true},
			{Name: "batchOperationKey", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "errorMessage", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "hasRetriesLeft", Kind: Flag, Doc: "Whether a job of the instance failed and may be tried again."},
			{Name: "elementInstanceState", Kind: Text, Doc: "Only instances with an element in this state.", Filter: true, Like: true, Choices: []string{"ACTIVE", "COMPLETED", "TERMINATED"}},
			{Name: "elementId", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "hasElementInstanceIncident", Kind: Flag, Doc: "Only instances with an element that has an incident."},
			{Name: "incidentErrorHashCode", Kind: Number, Doc: "Only instances with an incident of this error.", Filter: true},
			{Name: "tags", Kind: Text, Doc: "", List: true},
			{Name: "businessId", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "processDefinitionId", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "processDefinitionName", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "processDefinitionVersion", Kind: Number, Doc: "", Filter: true},
			{Name: "processDefinitionVersionTag", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "processDefinitionKey", Kind: Text, Doc: "", Filter: true},
			{Name: "$or", Kind: JSON, Doc: "Alternative filters. At least one must match, in addition to the other conditions."},
		},
	},
	{
		ID: "suspendProcessInstancesBatchOperation", Method: "POST", Path: "/process-instances/suspension", Summary: "Suspend process instances in a batch",
		Body: []Field{
			{Name: "filter", Kind: JSON, Doc: "The search conditions, all of which must match.", Required: true},
			{Name: "operationReference", Kind: Number, Doc: "A positive number that is accepted for compatibility. It is not stored and has no effect."},
		},
	},
	{
		ID: "getProcessInstance", Method: "GET", Path: "/process-instances/{processInstanceKey}", Summary: "Get a process instance",
	},
	{
		ID: "assignProcessInstanceBusinessId", Method: "POST", Path: "/process-instances/{processInstanceKey}/business-id-assignment", Summary: "Assign a business id",
		Body: []Field{
			{Name: "businessId", Kind: Text, Doc: "", Required: true},
		},
	},
	{
		ID: "getProcessInstanceCallHierarchy", Method: "GET", Path: "/process-instances/{processInstanceKey}/call-hierarchy", Summary: "Get the callers of a process instance",
	},
	{
		ID: "cancelProcessInstance", Method: "POST", Path: "/process-instances/{processInstanceKey}/cancellation", Summary: "Cancel a process instance",
		Body: []Field{
			{Name: "operationReference", Kind: Number, Doc: "A positive number that is accepted for compatibility. It is not stored and has no effect."},
		},
	},
	{
		ID: "deleteProcessInstance", Method: "POST", Path: "/process-instances/{processInstanceKey}/deletion", Summary: "Delete a process instance",
		Body: []Field{
			{Name: "operationReference", Kind: Number, Doc: "A positive number that is accepted for compatibility. It is not stored and has no effect."},
		},
	},
	{
		ID: "resolveProcessInstanceIncidents", Method: "POST", Path: "/process-instances/{processInstanceKey}/incident-resolution", Summary: "Resolve the incidents of a process instance",
	},
	{
		ID: "searchProcessInstanceIncidents", Method: "POST", Path: "/process-instances/{processInstanceKey}/incidents/search", Summary: "Search incidents of a process instance",
		Paged: true,
		Sort:  []string{"incidentKey", "processDefinitionKey", "processDefinitionId", "processInstanceKey", "errorType", "elementId", "elementInstanceKey", "creationTime", "state", "jobKey", "tenantId"},
		Filter: []Field{
			{Name: "processDefinitionId", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "errorType", Kind: Text, Doc: "", Filter: true, Like: true, Choices: []string{"AD_HOC_SUB_PROCESS_NO_RETRIES", "CALLED_DECISION_ERROR", "CALLED_ELEMENT_ERROR", "CONDITION_ERROR", "DECISION_EVALUATION_ERROR", "EXECUTION_LISTENER_NO_RETRIES", "EXTRACT_VALUE_ERROR", "FORM_NOT_FOUND", "IO_MAPPING_ERROR", "JOB_NO_RETRIES", "MESSAGE_SIZE_EXCEEDED", "RESOURCE_NOT_FOUND", "SECRET_RESOLUTION_ERROR", "TASK_LISTENER_NO_RETRIES", "UNHANDLED_ERROR_EVENT", "UNKNOWN", "UNSPECIFIED"}},
			{Name: "errorMessage", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "elementId", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "creationTime", Kind: Time, Doc: "", Filter: true},
			{Name: "state", Kind: Text, Doc: "", Filter: true, Like: true, Choices: []string{"ACTIVE", "MIGRATED", "PENDING", "RESOLVED", "UNKNOWN"}},
			{Name: "tenantId", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "incidentKey", Kind: Text, Doc: "", Filter: true},
			{Name: "processDefinitionKey", Kind: Text, Doc: "", Filter: true},
			{Name: "processInstanceKey", Kind: Text, Doc: "", Filter: true},
			{Name: "elementInstanceKey", Kind: Text, Doc: "", Filter: true},
			{Name: "jobKey", Kind: Text, Doc: "", Filter: true},
		},
	},
	{
		ID: "migrateProcessInstance", Method: "POST", Path: "/process-instances/{processInstanceKey}/migration", Summary: "Migrate a process instance",
		Body: []Field{
			{Name: "targetProcessDefinitionKey", Kind: Text, Doc: "", Required: true},
			{Name: "mappingInstructions", Kind: JSON, Doc: "The mapping from source elements to target elements.", Required: true},
			{Name: "operationReference", Kind: Number, Doc: "A positive number that is accepted for compatibility. It is not stored and has no effect."},
		},
	},
	{
		ID: "modifyProcessInstance", Method: "POST", Path: "/process-instances/{processInstanceKey}/modification", Summary: "Modify a process instance",
		Body: []Field{
			{Name: "operationReference", Kind: Number, Doc: "A positive number that is accepted for compatibility. It is not stored and has no effect."},
			{Name: "activateInstructions", Kind: JSON, Doc: "The elements to activate."},
			{Name: "moveInstructions", Kind: JSON, Doc: "The tokens to move."},
			{Name: "terminateInstructions", Kind: JSON, Doc: "The element instances to terminate."},
		},
	},
	{
		ID: "resumeProcessInstance", Method: "POST", Path: "/process-instances/{processInstanceKey}/resumption", Summary: "Resume a process instance",
		Body: []Field{
			{Name: "operationReference", Kind: Number, Doc: "A positive number that is accepted for compatibility. It is not stored and has no effect."},
		},
	},
	{
		ID: "getProcessInstanceSequenceFlows", Method: "GET", Path: "/process-instances/{processInstanceKey}/sequence-flows", Summary: "Get the flows an instance took",
	},
	{
		ID: "getProcessInstanceStatistics", Method: "GET", Path: "/process-instances/{processInstanceKey}/statistics/element-instances", Summary: "Count element instances of an instance",
	},
	{
		ID: "getProcessInstanceWaitStateStatistics", Method: "GET", Path: "/process-instances/{processInstanceKey}/statistics/wait-states", Summary: "Count the wait states of an instance",
	},
	{
		ID: "suspendProcessInstance", Method: "POST", Path: "/process-instances/{processInstanceKey}/suspension", Summary: "Suspend a process instance",
		Body: []Field{
			{Name: "operationReference", Kind: Number, Doc: "A positive number that is accepted for compatibility. It is not stored and has no effect."},
		},
	},
	{
		ID: "searchResources", Method: "POST", Path: "/resources/search", Summary: "Search resources",
		Paged: true,
		Sort:  []string{"resourceKey", "resourceName", "resourceId", "version", "versionTag", "deploymentKey", "tenantId"},
		Filter: []Field{
			{Name: "resourceKey", Kind: Text, Doc: "", Filter: true},
			{Name: "resourceName", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "resourceId", Kind: Text, Doc: "The id of a resource, or * for all.", Filter: true, Like: true},
			{Name: "version", Kind: Number, Doc: "", Filter: true},
			{Name: "versionTag", Kind: Text, Doc: "The version tag from the model.", Filter: true, Like: true},
			{Name: "deploymentKey", Kind: Text, Doc: "", Filter: true},
			{Name: "tenantId", Kind: Text, Doc: ""},
		},
	},
	{
		ID: "getResource", Method: "GET", Path: "/resources/{resourceKey}", Summary: "Get a resource",
	},
	{
		ID: "getResourceContent", Method: "GET", Path: "/resources/{resourceKey}/content", Summary: "Get the content of a resource",
	},
	{
		ID: "getResourceContentBinary", Method: "GET", Path: "/resources/{resourceKey}/content/binary", Summary: "Download a resource",
	},
	{
		ID: "deleteResource", Method: "POST", Path: "/resources/{resourceKey}/deletion", Summary: "Delete a resource",
		Body: []Field{
			{Name: "operationReference", Kind: Number, Doc: "A positive number that is accepted for compatibility. It is not stored and has no effect."},
			{Name: "deleteHistory", Kind: Flag, Doc: "Whether to remove the history of the instances as well."},
		},
	},
	{
		ID: "createRole", Method: "POST", Path: "/roles", Summary: "Create a role",
		Body: []Field{
			{Name: "roleId", Kind: Text, Doc: "", Required: true},
			{Name: "name", Kind: Text, Doc: "", Required: true},
			{Name: "description", Kind: Text, Doc: ""},
		},
	},
	{
		ID: "searchRoles", Method: "POST", Path: "/roles/search", Summary: "Search roles",
		Paged: true,
		Sort:  []string{"name", "roleId"},
		Filter: []Field{
			{Name: "roleId", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "name", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "$or", Kind: JSON, Doc: "Alternative filters. At least one must match, in addition to the other conditions."},
		},
	},
	{
		ID: "getRole", Method: "GET", Path: "/roles/{roleId}", Summary: "Get a role",
	},
	{
		ID: "updateRole", Method: "PUT", Path: "/roles/{roleId}", Summary: "Update a role",
		Body: []Field{
			{Name: "name", Kind: Text, Doc: "", Required: true},
			{Name: "description", Kind: Text, Doc: ""},
		},
	},
	{
		ID: "deleteRole", Method: "DELETE", Path: "/roles/{roleId}", Summary: "Delete a role",
	},
	{
		ID: "searchClientsForRole", Method: "POST", Path: "/roles/{roleId}/clients/search", Summary: "Search clients of a role",
		Paged: true,
		Sort:  []string{"clientId"},
	},
	{
		ID: "assignRoleToClient", Method: "PUT", Path: "/roles/{roleId}/clients/{clientId}", Summary: "Assign a role to a client",
	},
	{
		ID: "unassignRoleFromClient", Method: "DELETE", Path: "/roles/{roleId}/clients/{clientId}", Summary: "Unassign a role from a client",
	},
	{
		ID: "searchGroupsForRole", Method: "POST", Path: "/roles/{roleId}/groups/search", Summary: "Search groups of a role",
		Paged: true,
		Sort:  []string{"groupId"},
	},
	{
		ID: "assignRoleToGroup", Method: "PUT", Path: "/roles/{roleId}/groups/{groupId}", Summary: "Assign a role to a group",
	},
	{
		ID: "unassignRoleFromGroup", Method: "DELETE", Path: "/roles/{roleId}/groups/{groupId}", Summary: "Unassign a role from a group",
	},
	{
		ID: "searchMappingRulesForRole", Method: "POST", Path: "/roles/{roleId}/mapping-rules/search", Summary: "Search mapping rules of a role",
		Paged: true,
		Sort:  []string{"mappingRuleId", "claimName", "claimValue", "name"},
		Filter: []Field{
			{Name: "claimName", Kind: Text, Doc: "The name of the token claim."},
			{Name: "claimValue", Kind: Text, Doc: "The value the claim must have."},
			{Name: "name", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "mappingRuleId", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "$or", Kind: JSON, Doc: "Alternative filters. At least one must match, in addition to the other conditions."},
		},
	},
	{
		ID: "assignRoleToMappingRule", Method: "PUT", Path: "/roles/{roleId}/mapping-rules/{mappingRuleId}", Summary: "Assign a role to a mapping rule",
	},
	{
		ID: "unassignRoleFromMappingRule", Method: "DELETE", Path: "/roles/{roleId}/mapping-rules/{mappingRuleId}", Summary: "Unassign a role from a mapping rule",
	},
	{
		ID: "searchUsersForRole", Method: "POST", Path: "/roles/{roleId}/users/search", Summary: "Search users of a role",
		Paged: true,
		Sort:  []string{"username"},
	},
	{
		ID: "assignRoleToUser", Method: "PUT", Path: "/roles/{roleId}/users/{username}", Summary: "Assign a role to a user",
	},
	{
		ID: "unassignRoleFromUser", Method: "DELETE", Path: "/roles/{roleId}/users/{username}", Summary: "Unassign a role from a user",
	},
	{
		ID: "resolveSecrets", Method: "POST", Path: "/secrets/resolve", Summary: "Resolve secrets",
		Body: []Field{
			{Name: "references", Kind: Text, Doc: "Secret references, such as camunda.secrets.API_KEY.", List: true, Required: true},
		},
	},
	{
		ID: "listSecrets", Method: "POST", Path: "/secrets/list", Summary: "List secrets",
	},
	{
		ID: "createAdminUser", Method: "POST", Path: "/setup/user", Summary: "Create the first administrator",
		Body: []Field{
			{Name: "password", Kind: Text, Doc: "", Required: true},
			{Name: "username", Kind: Text, Doc: "", Required: true},
			{Name: "name", Kind: Text, Doc: ""},
			{Name: "email", Kind: Text, Doc: ""},
		},
	},
	{
		ID: "broadcastSignal", Method: "POST", Path: "/signals/broadcast", Summary: "Broadcast a signal",
		Body: []Field{
			{Name: "signalName", Kind: Text, Doc: "", Required: true},
			{Name: "variables", Kind: JSON, Doc: ""},
			{Name: "tenantId", Kind: Text, Doc: ""},
		},
	},
	{
		ID: "getStatus", Method: "GET", Path: "/status", Summary: "Get the status of the cluster",
	},
	{
		ID: "getUsageMetrics", Method: "GET", Path: "/system/usage-metrics", Summary: "Get usage metrics",
		Query: []Field{
			{Name: "startTime", Kind: Time, Doc: "The beginning of the time range.", Required: true},
			{Name: "endTime", Kind: Time, Doc: "The end of the time range.", Required: true},
			{Name: "tenantId", Kind: Text, Doc: "Only the metrics of this tenant."},
			{Name: "withTenants", Kind: Flag, Doc: "Whether to count by tenant as well."},
		},
	},
	{
		ID: "getSystemConfiguration", Method: "GET", Path: "/system/configuration", Summary: "Get the configuration",
	},
	{
		ID: "createTenant", Method: "POST", Path: "/tenants", Summary: "Create a tenant",
		Body: []Field{
			{Name: "tenantId", Kind: Text, Doc: "", Required: true},
			{Name: "name", Kind: Text, Doc: "", Required: true},
			{Name: "description", Kind: Text, Doc: ""},
		},
	},
	{
		ID: "searchTenants", Method: "POST", Path: "/tenants/search", Summary: "Search tenants",
		Paged: true,
		Sort:  []string{"key", "name", "tenantId"},
		Filter: []Field{
			{Name: "tenantId", Kind: Text, Doc: ""},
			{Name: "name", Kind: Text, Doc: ""},
		},
	},
	{
		ID: "getTenant", Method: "GET", Path: "/tenants/{tenantId}", Summary: "Get a tenant",
	},
	{
		ID: "updateTenant", Method: "PUT", Path: "/tenants/{tenantId}", Summary: "Update a tenant",
		Body: []Field{
			{Name: "name", Kind: Text, Doc: "", Required: true},
			{Name: "description", Kind: Text, Doc: ""},
		},
	},
	{
		ID: "deleteTenant", Method: "DELETE", Path: "/tenants/{tenantId}", Summary: "Delete a tenant",
	},
	{
		ID: "searchClientsForTenant", Method: "POST", Path: "/tenants/{tenantId}/clients/search", Summary: "Search clients of a tenant",
		Paged: true,
		Sort:  []string{"clientId"},
	},
	{
		ID: "assignClientToTenant", Method: "PUT", Path: "/tenants/{tenantId}/clients/{clientId}", Summary: "Add a client to a tenant",
	},
	{
		ID: "unassignClientFromTenant", Method: "DELETE", Path: "/tenants/{tenantId}/clients/{clientId}", Summary: "Remove a client from a tenant",
	},
	{
		ID: "searchGroupIdsForTenant", Method: "POST", Path: "/tenants/{tenantId}/groups/search", Summary: "Search groups of a tenant",
		Paged: true,
		Sort:  []string{"groupId"},
	},
	{
		ID: "assignGroupToTenant", Method: "PUT", Path: "/tenants/{tenantId}/groups/{groupId}", Summary: "Add a group to a tenant",
	},
	{
		ID: "unassignGroupFromTenant", Method: "DELETE", Path: "/tenants/{tenantId}/groups/{groupId}", Summary: "Remove a group from a tenant",
	},
	{
		ID: "searchMappingRulesForTenant", Method: "POST", Path: "/tenants/{tenantId}/mapping-rules/search", Summary: "Search mapping rules of a tenant",
		Paged: true,
		Sort:  []string{"mappingRuleId", "claimName", "claimValue", "name"},
		Filter: []Field{
			{Name: "claimName", Kind: Text, Doc: "The name of the token claim."},
			{Name: "claimValue", Kind: Text, Doc: "The value the claim must have."},
			{Name: "name", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "mappingRuleId", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "$or", Kind: JSON, Doc: "Alternative filters. At least one must match, in addition to the other conditions."},
		},
	},
	{
		ID: "assignMappingRuleToTenant", Method: "PUT", Path: "/tenants/{tenantId}/mapping-rules/{mappingRuleId}", Summary: "Add a mapping rule to a tenant",
	},
	{
		ID: "unassignMappingRuleFromTenant", Method: "DELETE", Path: "/tenants/{tenantId}/mapping-rules/{mappingRuleId}", Summary: "Remove a mapping rule from a tenant",
	},
	{
		ID: "searchRolesForTenant", Method: "POST", Path: "/tenants/{tenantId}/roles/search", Summary: "Search roles of a tenant",
		Paged: true,
		Sort:  []string{"name", "roleId"},
		Filter: []Field{
			{Name: "roleId", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "name", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "$or", Kind: JSON, Doc: "Alternative filters. At least one must match, in addition to the other conditions."},
		},
	},
	{
		ID: "assignRoleToTenant", Method: "PUT", Path: "/tenants/{tenantId}/roles/{roleId}", Summary: "Add a role to a tenant",
	},
	{
		ID: "unassignRoleFromTenant", Method: "DELETE", Path: "/tenants/{tenantId}/roles/{roleId}", Summary: "Remove a role from a tenant",
	},
	{
		ID: "searchUsersForTenant", Method: "POST", Path: "/tenants/{tenantId}/users/search", Summary: "Search users of a tenant",
		Paged: true,
		Sort:  []string{"username"},
	},
	{
		ID: "assignUserToTenant", Method: "PUT", Path: "/tenants/{tenantId}/users/{username}", Summary: "Add a user to a tenant",
	},
	{
		ID: "unassignUserFromTenant", Method: "DELETE", Path: "/tenants/{tenantId}/users/{username}", Summary: "Remove a user from a tenant",
	},
	{
		ID: "getTopology", Method: "GET", Path: "/topology", Summary: "Get the topology",
	},
	{
		ID: "changeClusterMode", Method: "PATCH", Path: "/mode", Summary: "Change the cluster mode",
		Query: []Field{
			{Name: "mode", Kind: Text, Doc: "The mode to switch to.", Choices: []string{"PROCESSING", "RECOVERING"}, Required: true},
			{Name: "dryRun", Kind: Flag, Doc: "Whether to return the plan without executing it."},
		},
	},
	{
		ID: "restore", Method: "POST", Path: "/restore", Summary: "Restore a backup",
		Query: []Field{
			{Name: "dryRun", Kind: Flag, Doc: "Whether to return the plan without executing it."},
		},
		Body: []Field{
			{Name: "from", Kind: Time, Doc: ""},
			{Name: "to", Kind: Time, Doc: ""},
			{Name: "backupIds", Kind: Number, Doc: "", List: true},
		},
	},
	{
		ID: "getRestoreStatus", Method: "GET", Path: "/restore", Summary: "Get the restore status",
	},
	{
		ID: "getClusterExportingStatus", Method: "GET", Path: "/cluster/v2/exporting", Summary: "Get the exporting status (all physical tenants)",
	},
	{
		ID: "pauseClusterExporting", Method: "POST", Path: "/cluster/v2/exporting/pause", Summary: "Pause exporting (all physical tenants)",
		Query: []Field{
			{Name: "soft", Kind: Flag, Doc: "Whether the status becomes SOFT_PAUSED instead of PAUSED."},
		},
	},
	{
		ID: "resumeClusterExporting", Method: "POST", Path: "/cluster/v2/exporting/resume", Summary: "Resume exporting (all physical tenants)",
	},
	{
		ID: "takeRuntimeBackupAsClusterAdmin", Method: "POST", Path: "/cluster/v2/backups/runtime", Summary: "Take a runtime backup (all physical tenants)",
		Query: []Field{
			{Name: "physicalTenantId", Kind: Text, Doc: "Only this physical tenant. Tutti has one, \"default\"."},
		},
		Body: []Field{
			{Name: "backupId", Kind: Number, Doc: ""},
		},
	},
	{
		ID: "listRuntimeBackupsAsClusterAdmin", Method: "GET", Path: "/cluster/v2/backups/runtime", Summary: "List runtime backups (all physical tenants)",
		Query: []Field{
			{Name: "physicalTenantId", Kind: Text, Doc: "Only this physical tenant. Tutti has one, \"default\"."},
			{Name: "prefix", Kind: Text, Doc: "Only backups whose id starts with these digits, followed by *: 17*."},
		},
	},
	{
		ID: "getRuntimeBackupStateAsClusterAdmin", Method: "GET", Path: "/cluster/v2/backups/runtime/state", Summary: "Get the backup state (all physical tenants)",
		Query: []Field{
			{Name: "physicalTenantId", Kind: Text, Doc: "Only this physical tenant. Tutti has one, \"default\"."},
		},
	},
	{
		ID: "deleteRuntimeBackupStateAsClusterAdmin", Method: "DELETE", Path: "/cluster/v2/backups/runtime/state", Summary: "Reset the backup state (all physical tenants)",
		Query: []Field{
			{Name: "physicalTenantId", Kind: Text, Doc: "Only this physical tenant. Tutti has one, \"default\"."},
		},
	},
	{
		ID: "syncRuntimeBackupStateAsClusterAdmin", Method: "POST", Path: "/cluster/v2/backups/runtime/state/sync", Summary: "Reload the backup state (all physical tenants)",
		Query: []Field{
			{Name: "physicalTenantId", Kind: Text, Doc: "Only this physical tenant. Tutti has one, \"default\"."},
		},
	},
	{
		ID: "getRuntimeBackupAsClusterAdmin", Method: "GET", Path: "/cluster/v2/backups/runtime/{backupId}", Summary: "Get a runtime backup (all physical tenants)",
		Query: []Field{
			{Name: "physicalTenantId", Kind: Text, Doc: "Only this physical tenant. Tutti has one, \"default\"."},
		},
	},
	{
		ID: "deleteRuntimeBackupAsClusterAdmin", Method: "DELETE", Path: "/cluster/v2/backups/runtime/{backupId}", Summary: "Delete a runtime backup (all physical tenants)",
		Query: []Field{
			{Name: "physicalTenantId", Kind: Text, Doc: "Only this physical tenant. Tutti has one, \"default\"."},
		},
	},
	{
		ID: "takeHistoryBackupAsClusterAdmin", Method: "POST", Path: "/cluster/v2/backups/history", Summary: "Take a history backup (all physical tenants)",
		Query: []Field{
			{Name: "physicalTenantId", Kind: Text, Doc: "Only this physical tenant. Tutti has one, \"default\"."},
		},
		Body: []Field{
			{Name: "backupId", Kind: Number, Doc: "", Required: true},
		},
	},
	{
		ID: "listHistoryBackupsAsClusterAdmin", Method: "GET", Path: "/cluster/v2/backups/history", Summary: "List history backups (all physical tenants)",
		Query: []Field{
			{Name: "physicalTenantId", Kind: Text, Doc: "Only this physical tenant. Tutti has one, \"default\"."},
			{Name: "prefix", Kind: Text, Doc: "Only backups whose id starts with these digits, followed by *: 17*."},
			{Name: "verbose", Kind: Flag, Doc: "Whether to include details. The default is true."},
		},
	},
	{
		ID: "getHistoryBackupAsClusterAdmin", Method: "GET", Path: "/cluster/v2/backups/history/{backupId}", Summary: "Get a history backup (all physical tenants)",
		Query: []Field{
			{Name: "physicalTenantId", Kind: Text, Doc: "Only this physical tenant. Tutti has one, \"default\"."},
		},
	},
	{
		ID: "deleteHistoryBackupAsClusterAdmin", Method: "DELETE", Path: "/cluster/v2/backups/history/{backupId}", Summary: "Delete a history backup (all physical tenants)",
		Query: []Field{
			{Name: "physicalTenantId", Kind: Text, Doc: "Only this physical tenant. Tutti has one, \"default\"."},
		},
	},
	{
		ID: "changeClusterModeAsClusterAdmin", Method: "PATCH", Path: "/cluster/v2/mode", Summary: "Change the cluster mode (all physical tenants)",
		Query: []Field{
			{Name: "mode", Kind: Text, Doc: "The mode to switch to.", Choices: []string{"PROCESSING", "RECOVERING"}, Required: true},
			{Name: "physicalTenantId", Kind: Text, Doc: "Only this physical tenant. Tutti has one, \"default\"."},
			{Name: "dryRun", Kind: Flag, Doc: "Whether to return the plan without executing it."},
		},
	},
	{
		ID: "restoreAsClusterAdmin", Method: "POST", Path: "/cluster/v2/restore", Summary: "Restore a backup (all physical tenants)",
		Query: []Field{
			{Name: "physicalTenantId", Kind: Text, Doc: "Only this physical tenant. Tutti has one, \"default\"."},
			{Name: "dryRun", Kind: Flag, Doc: "Whether to return the plan without executing it."},
		},
		Body: []Field{
			{Name: "from", Kind: Time, Doc: ""},
			{Name: "to", Kind: Time, Doc: ""},
			{Name: "backupIds", Kind: Number, Doc: "", List: true},
			{Name: "overrides", Kind: JSON, Doc: ""},
		},
	},
	{
		ID: "getClusterStatus", Method: "GET", Path: "/cluster/v2/status", Summary: "Get the cluster status",
	},
	{
		ID: "getClusterTopology", Method: "GET", Path: "/cluster/v2/topology", Summary: "Get the cluster topology",
	},
	{
		ID: "createUser", Method: "POST", Path: "/users", Summary: "Create a user",
		Body: []Field{
			{Name: "password", Kind: Text, Doc: "", Required: true},
			{Name: "username", Kind: Text, Doc: "", Required: true},
			{Name: "name", Kind: Text, Doc: ""},
			{Name: "email", Kind: Text, Doc: ""},
		},
	},
	{
		ID: "searchUsers", Method: "POST", Path: "/users/search", Summary: "Search users",
		Paged: true,
		Sort:  []string{"username", "name", "email"},
		Filter: []Field{
			{Name: "username", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "name", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "email", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "$or", Kind: JSON, Doc: "Alternative filters. At least one must match, in addition to the other conditions."},
		},
	},
	{
		ID: "getUser", Method: "GET", Path: "/users/{username}", Summary: "Get a user",
	},
	{
		ID: "updateUser", Method: "PUT", Path: "/users/{username}", Summary: "Update a user",
		Body: []Field{
			{Name: "password", Kind: Text, Doc: ""},
			{Name: "name", Kind: Text, Doc: ""},
			{Name: "email", Kind: Text, Doc: ""},
		},
	},
	{
		ID: "deleteUser", Method: "DELETE", Path: "/users/{username}", Summary: "Delete a user",
	},
	{
		ID: "searchUserTasks", Method: "POST", Path: "/user-tasks/search", Summary: "Search user tasks",
		Paged: true,
		Sort:  []string{"creationDate", "completionDate", "followUpDate", "dueDate", "priority", "name", "businessId"},
		Filter: []Field{
			{Name: "state", Kind: Text, Doc: "", Filter: true, Like: true, Choices: []string{"CREATING", "CREATED", "ASSIGNING", "UPDATING", "COMPLETING", "COMPLETED", "CANCELING", "CANCELED", "FAILED"}},
			{Name: "assignee", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "businessId", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "priority", Kind: Number, Doc: "", Filter: true},
			{Name: "elementId", Kind: Text, Doc: ""},
			{Name: "name", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "candidateGroup", Kind: Text, Doc: "A group whose members may claim the task.", Filter: true, Like: true},
			{Name: "candidateUser", Kind: Text, Doc: "A user who may claim the task.", Filter: true, Like: true},
			{Name: "tenantId", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "processDefinitionId", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "creationDate", Kind: Time, Doc: "", Filter: true},
			{Name: "completionDate", Kind: Time, Doc: "", Filter: true},
			{Name: "followUpDate", Kind: Time, Doc: "When to look at the task again.", Filter: true},
			{Name: "dueDate", Kind: Time, Doc: "When the task is due.", Filter: true},
			{Name: "processInstanceVariables", Kind: JSON, Doc: "Conditions on variables of the process instance."},
			{Name: "localVariables", Kind: JSON, Doc: "Conditions on local variables of the task."},
			{Name: "userTaskKey", Kind: Text, Doc: ""},
			{Name: "processDefinitionKey", Kind: Text, Doc: "", Filter: true},
			{Name: "processInstanceKey", Kind: Text, Doc: "", Filter: true},
			{Name: "elementInstanceKey", Kind: Text, Doc: ""},
			{Name: "tags", Kind: Text, Doc: "", List: true},
			{Name: "$or", Kind: JSON, Doc: "Alternative filters. At least one must match, in addition to the other conditions."},
		},
	},
	{
		ID: "getUserTask", Method: "GET", Path: "/user-tasks/{userTaskKey}", Summary: "Get a user task",
	},
	{
		ID: "updateUserTask", Method: "PATCH", Path: "/user-tasks/{userTaskKey}", Summary: "Update a user task",
		Body: []Field{
			{Name: "dueDate", Kind: Time, Doc: "When the task is due.", Within: "changeset"},
			{Name: "followUpDate", Kind: Time, Doc: "When to look at the task again.", Within: "changeset"},
			{Name: "candidateUsers", Kind: Text, Doc: "The users who may claim the task.", List: true, Within: "changeset"},
			{Name: "candidateGroups", Kind: Text, Doc: "The groups whose members may claim the task.", List: true, Within: "changeset"},
			{Name: "priority", Kind: Number, Doc: "From 0 to 100; the higher, the more urgent.", Within: "changeset"},
			{Name: "action", Kind: Text, Doc: "A custom action name that is passed to task listeners."},
		},
	},
	{
		ID: "unassignUserTask", Method: "DELETE", Path: "/user-tasks/{userTaskKey}/assignee", Summary: "Unassign a user task",
	},
	{
		ID: "assignUserTask", Method: "POST", Path: "/user-tasks/{userTaskKey}/assignment", Summary: "Assign a user task",
		Body: []Field{
			{Name: "assignee", Kind: Text, Doc: ""},
			{Name: "allowOverride", Kind: Flag, Doc: "Whether to replace an existing assignee. The default is true."},
			{Name: "action", Kind: Text, Doc: "A custom action name that is passed to task listeners."},
		},
	},
	{
		ID: "searchUserTaskAuditLogs", Method: "POST", Path: "/user-tasks/{userTaskKey}/audit-logs/search", Summary: "Search the audit log of a user task",
		Paged: true,
		Sort:  []string{"actorId", "actorType", "auditLogKey", "batchOperationKey", "batchOperationType", "category", "decisionDefinitionId", "decisionDefinitionKey", "decisionEvaluationKey", "decisionRequirementsId", "decisionRequirementsKey", "elementInstanceKey", "entityKey", "entityType", "jobKey", "operationType", "processDefinitionId", "processDefinitionKey", "processInstanceKey", "inboundChannelType", "inboundChannelToolName", "result", "tenantId", "timestamp", "userTaskKey"},
		Filter: []Field{
			{Name: "operationType", Kind: Text, Doc: "", Filter: true, Like: true, Choices: []string{"ASSIGN", "CANCEL", "COMPLETE", "CREATE", "DELETE", "EVALUATE", "MIGRATE", "MODIFY", "RESOLVE", "RESUME", "SUSPEND", "UNASSIGN", "UNKNOWN", "UPDATE"}},
			{Name: "result", Kind: Text, Doc: "", Filter: true, Like: true, Choices: []string{"FAIL", "SUCCESS"}},
			{Name: "timestamp", Kind: Time, Doc: "", Filter: true},
			{Name: "actorType", Kind: Text, Doc: "", Filter: true, Like: true, Choices: []string{"ANONYMOUS", "CLIENT", "UNKNOWN", "USER"}},
			{Name: "actorId", Kind: Text, Doc: "The username or client id of the actor.", Filter: true, Like: true},
		},
	},
	{
		ID: "completeUserTask", Method: "POST", Path: "/user-tasks/{userTaskKey}/completion", Summary: "Complete a user task",
		Body: []Field{
			{Name: "variables", Kind: JSON, Doc: ""},
			{Name: "action", Kind: Text, Doc: "A custom action name that is passed to task listeners."},
		},
	},
	{
		ID: "searchUserTaskEffectiveVariables", Method: "POST", Path: "/user-tasks/{userTaskKey}/effective-variables/search", Summary: "Search the effective variables of a user task",
		Query: []Field{
			{Name: "truncateValues", Kind: Flag, Doc: "Whether to truncate long values and set isTruncated. The default is true."},
		},
		Paged: true,
		Sort:  []string{"value", "name", "tenantId", "variableKey", "scopeKey", "processInstanceKey"},
		Filter: []Field{
			{Name: "name", Kind: Text, Doc: "", Filter: true, Like: true},
		},
	},
	{
		ID: "getUserTaskForm", Method: "GET", Path: "/user-tasks/{userTaskKey}/form", Summary: "Get the form of a user task",
	},
	{
		ID: "searchUserTaskVariables", Method: "POST", Path: "/user-tasks/{userTaskKey}/variables/search", Summary: "Search the variables of a user task",
		Query: []Field{
			{Name: "truncateValues", Kind: Flag, Doc: "Whether to truncate long values and set isTruncated. The default is true."},
		},
		Paged: true,
		Sort:  []string{"value", "name", "tenantId", "variableKey", "scopeKey", "processInstanceKey"},
		Filter: []Field{
			{Name: "name", Kind: Text, Doc: "", Filter: true, Like: true},
		},
	},
	{
		ID: "searchVariables", Method: "POST", Path: "/variables/search", Summary: "Search variables",
		Query: []Field{
			{Name: "truncateValues", Kind: Flag, Doc: "Whether to truncate long values and set isTruncated. The default is true."},
		},
		Paged: true,
		Sort:  []string{"value", "name", "tenantId", "variableKey", "scopeKey", "processInstanceKey"},
		Filter: []Field{
			{Name: "name", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "value", Kind: Text, Doc: "", Filter: true, Like: true},
			{Name: "tenantId", Kind: Text, Doc: ""},
			{Name: "isTruncated", Kind: Flag, Doc: "Whether the value was truncated. Get the variable to read the full value."},
			{Name: "variableKey", Kind: Text, Doc: "", Filter: true},
			{Name: "scopeKey", Kind: Text, Doc: "The process instance or element instance that holds the variable.", Filter: true},
			{Name: "processInstanceKey", Kind: Text, Doc: "", Filter: true},
		},
	},
	{
		ID: "getVariable", Method: "GET", Path: "/variables/{variableKey}", Summary: "Get a variable",
	},
	{
		ID: "triggerClusterRebalance", Method: "POST", Path: "/cluster/v2/rebalance", Summary: "Rebalance the cluster",
		Query: []Field{
			{Name: "dryRun", Kind: Flag, Doc: "Whether to return the plan without executing it."},
		},
		Body: []Field{
			{Name: "replicationLagThreshold", Kind: Number, Doc: ""},
			{Name: "replicationTimeout", Kind: Text, Doc: ""},
			{Name: "maxTransferAttempts", Kind: Number, Doc: ""},
			{Name: "leaderWaitTimeout", Kind: Text, Doc: ""},
		},
	},
	{
		ID: "getClusterRebalance", Method: "GET", Path: "/cluster/v2/rebalance", Summary: "Get the cluster's balance",
	},
	{
		ID: "cancelClusterRebalance", Method: "DELETE", Path: "/cluster/v2/rebalance", Summary: "Cancel a rebalance",
	},
	{
		ID: "getClusterUpgradeStatus", Method: "GET", Path: "/cluster/v2/status/upgrade", Summary: "Get the upgrade status",
	},
	{
		ID: "createApiToken", Method: "POST", Path: "/tutti/v1/api-tokens", Summary: "Create an API token",
		Body: []Field{
			{Name: "name", Kind: Text, Doc: "What the token is for. It is unique among the tokens of a user.", Required: true},
			{Name: "username", Kind: Text, Doc: "The owner of the token; the caller by default."},
			{Name: "expirationDate", Kind: Time, Doc: "When the token stops working: in 90 days by default, and in 366 days at most."},
			{Name: "permissions", Kind: JSON, Doc: "Restricts the token to these permissions, as far as its owner has them. Without this field, the token has all permissions of its owner."},
			{Name: "tenantIds", Kind: Text, Doc: "Restricts the token to these tenants of its owner. Without this field, the token has all tenants of its owner.", List: true},
		},
	},
	{
		ID: "searchApiTokens", Method: "POST", Path: "/tutti/v1/api-tokens/search", Summary: "Search API tokens",
		Paged: true,
		Sort:  []string{"name", "username", "creationDate", "expirationDate"},
		Filter: []Field{
			{Name: "tokenId", Kind: Text, Doc: "The id of the token.", Filter: true, Like: true},
			{Name: "name", Kind: Text, Doc: "The name of the token.", Filter: true, Like: true},
			{Name: "username", Kind: Text, Doc: "The owner of the token.", Filter: true, Like: true},
		},
	},
	{
		ID: "revokeApiToken", Method: "DELETE", Path: "/tutti/v1/api-tokens/{tokenId}", Summary: "Revoke an API token",
	},
	{
		ID: "searchSessions", Method: "POST", Path: "/tutti/v1/sessions/search", Summary: "Search sessions",
		Paged: true,
		Sort:  []string{"username", "creationDate"},
		Filter: []Field{
			{Name: "username", Kind: Text, Doc: "The user who logged in.", Filter: true, Like: true},
			{Name: "ipAddress", Kind: Text, Doc: "The IP address from which the user logged in.", Filter: true, Like: true},
		},
	},
	{
		ID: "endSession", Method: "DELETE", Path: "/tutti/v1/sessions/{sessionId}", Summary: "End a session",
	},
	{
		ID: "endUserSessions", Method: "DELETE", Path: "/tutti/v1/users/{username}/sessions", Summary: "End all sessions of a user",
	},
	{
		ID: "searchDisabledUsers", Method: "POST", Path: "/tutti/v1/disabled-users/search", Summary: "Search disabled users",
		Paged: true,
		Sort:  []string{"username", "disabledDate"},
		Filter: []Field{
			{Name: "username", Kind: Text, Doc: "The username of the user.", Filter: true, Like: true},
		},
	},
	{
		ID: "disableUser", Method: "PUT", Path: "/tutti/v1/disabled-users/{username}", Summary: "Disable a user",
	},
	{
		ID: "enableUser", Method: "DELETE", Path: "/tutti/v1/disabled-users/{username}", Summary: "Enable a user",
	},
}
