package mcp

// tool maps an MCP tool to a REST operation.
type tool struct {
	name, description string
	operation         string // method and path; {names} are taken from the input
	input             []input
}

// input is a tool argument. A name ending in ! is required. A name ending in * is a time range and expands to
// <name>From and <name>To.
type input struct{ name, kind, description string }

// JSON Schema types of tool arguments.
const (
	typeString  = "string"
	typeInteger = "integer"
	typeBoolean = "boolean"
	typeObject  = "object"
)

// Arguments that several tools share.
var (
	incidentKeyInput  = input{"incidentKey!", typeString, "Key of the incident."}
	instanceKeyInput  = input{"processInstanceKey", typeString, "Key of the process instance."}
	definitionIDInput = input{"processDefinitionId", typeString, "Process ID from the BPMN model."}
	taskKeyInput      = input{"userTaskKey!", typeString, "Key of the user task."}
)

// tools mirrors the tools of Camunda 8's MCP server.
var tools = []tool{
	{"getClusterStatus", "Checks whether the cluster is healthy.", "GET /status", nil},
	{"getTopology", "Returns the cluster's nodes, partitions and version.", "GET /topology", nil},

	{"searchIncidents", "Searches incidents: errors that block process instances.", "POST /incidents/search", []input{
		{"state", typeString, "ACTIVE, RESOLVED, PENDING or MIGRATED; ACTIVE incidents block their instance."},
		{"errorType", typeString, "Error type, such as JOB_NO_RETRIES or EXTRACT_VALUE_ERROR."},
		definitionIDInput,
		instanceKeyInput,
		{"elementId", typeString, "Element ID from the BPMN model."},
		{"creationTime*", typeString, "Creation time."},
	}},
	{"getIncident", "Returns an incident, including its element and error message.", "GET /incidents/{incidentKey}",
		[]input{incidentKeyInput}},
	{"resolveIncident", "Resolves an incident so that its process instance continues. Fix the cause first. " +
		"A job without retries gets one more.", "POST /incidents/{incidentKey}/resolution", []input{incidentKeyInput}},

	{"searchProcessDefinitions", "Searches deployed processes.", "POST /process-definitions/search",
		[]input{definitionIDInput, {"name", typeString, "Name of the process."},
			{"version", typeInteger, "Version of the process."},
			{"isLatestVersion", typeBoolean, "Return only the latest version of each process."}}},
	{"getProcessDefinition", "Returns a deployed process.", "GET /process-definitions/{processDefinitionKey}", []input{
		{"processDefinitionKey!", typeString, "Key of the process definition."},
	}},
	{"getProcessDefinitionXml", "Returns the BPMN model of a process.",
		"GET /process-definitions/{processDefinitionKey}/xml", []input{
			{"processDefinitionKey!", typeString, "Key of the process definition."},
		}},

	{"searchProcessInstances", "Searches process instances, both active and finished.", "POST /process-instances/search",
		[]input{definitionIDInput, instanceKeyInput,
			{"state", typeString, "ACTIVE, SUSPENDED, COMPLETED or TERMINATED."}, {"hasIncident", typeBoolean,
				"Whether the instance has an active incident."}, {"businessId", typeString, "Business ID of the instance."},
			{"startDate*", typeString, "Start time."}, {"endDate*", typeString, "End time."}}},
	{"getProcessInstance", "Returns a process instance.", "GET /process-instances/{processInstanceKey}", []input{
		{"processInstanceKey!", typeString, "Key of the process instance."},
	}},
	{"createProcessInstance", "Starts a process instance, by process ID (latest version) or by process definition key.",
		"POST /process-instances", []input{definitionIDInput,
			{"processDefinitionKey", typeString, "Key of the process definition, instead of the ID."},
			{"variables", typeObject, "Initial variables."}, {"businessId", typeString, "Your own identifier for the instance."},
			{"tenantId", typeString, "Tenant ID; required if multi-tenancy is enabled."},
			{"awaitCompletion", typeBoolean, "Wait until the instance completes and return its variables."}}},

	{"searchUserTasks", "Searches user tasks.", "POST /user-tasks/search", []input{
		{"state", typeString, "CREATED (open), COMPLETED or CANCELED."},
		{"assignee", typeString, "Username of the assignee."},
		{"candidateGroup", typeString, "ID of a candidate group."},
		{"candidateUser", typeString, "Username of a candidate user."},
		definitionIDInput,
		instanceKeyInput,
		{"creationDate*", typeString, "Creation time."},
	}},
	{"getUserTask", "Returns a user task.", "GET /user-tasks/{userTaskKey}", []input{taskKeyInput}},
	{"completeUserTask", "Completes a user task so that its process instance continues.",
		"POST /user-tasks/{userTaskKey}/completion",
		[]input{taskKeyInput, {"variables", typeObject, "Variables to set on completion."}}},
	{"assignUserTask", "Assigns a user task to a user.", "POST /user-tasks/{userTaskKey}/assignment",
		[]input{taskKeyInput, {"assignee!", typeString, "Username of the new assignee."},
			{"allowOverride", typeBoolean, "Whether to replace an existing assignee. Defaults to true."}}},
	{"searchUserTaskVariables", "Searches the variables visible to a user task.",
		"POST /user-tasks/{userTaskKey}/variables/search",
		[]input{taskKeyInput, {"name", typeString, "Name of the variable."}}},

	{"searchVariables",
		"Searches variables of process instances. Long values are truncated; getVariable returns the full value.",
		"POST /variables/search", []input{{"name", typeString, "Name of the variable."},
			instanceKeyInput, {"scopeKey", typeString, "Key of the element instance that owns the variable."}}},
	{"getVariable", "Returns a variable with its full value.", "GET /variables/{variableKey}",
		[]input{{"variableKey!", typeString, "Key of the variable."}}},
}
