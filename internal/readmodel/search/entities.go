package search

import (
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/readmodel/projection"
)

// The searchable entities. Fields that correspond to columns are derived, so only additional fields are listed.
var (
	processDefinitions   = entityOf("process definitions", projection.ProcessDefinitions, byProcess(ReadProcessDefinition), plain("hasStartForm", isFlag, "(t.start_form IS NOT NULL)"))
	incidents            = inInstance(entityOf("incidents", projection.Incidents, byProcess(ReadProcessInstance)))
	messageSubscriptions = entityOf("message subscriptions", projection.MessageSubscriptions, byProcess(ReadProcessInstance))
	correlations         = entityOf("correlated message subscriptions", projection.Correlations, byProcess(ReadProcessInstance))
	decisionDefinitions  = existing(entityOf("decision definitions", projection.DecisionDefinitions, byDecision(ReadDecisionDefinition)))
	decisionRequirements = existing(entityOf("decision requirements", projection.DecisionRequirements, byDecision(ReadDecisionRequirements)))
	decisionInstances    = entityOf("decision instances", projection.DecisionInstances, byDecision(ReadDecisionInstance))
)

// excludeDeleted hides the rows that are marked as deleted.
func existing[T any](e *entity[T]) *entity[T] {
	e.always = "t.deleted = 0"
	return e
}

// childOfInstance declares that an entity's rows are indexed by their process instance.
func inInstance[T any](e *entity[T]) *entity[T] {
	e.instance = true
	return e
}

var jobs = func() *entity[record.Job] {
	e := inInstance(entityOf("jobs", projection.Jobs, byProcess(ReadProcessInstance)))
	e.sorted, e.indexedFilters = []string{"", "endTime"}, workerFilter
	return e
}()

var elementInstances = func() *entity[record.ElementInstance] {
	e := inInstance(entityOf("element instances", projection.ElementInstances, byProcess(ReadProcessInstance)))
	e.byElement = true
	return e
}()

var processInstances = func() *entity[record.ProcessInstance] {
	e := entityOf("process instances", projection.ProcessInstances, byProcess(ReadProcessInstance),
		ofDefinition("processDefinitionName", isText, "name"),
		ofDefinition("processDefinitionVersion", isNumber, "version"),
		ofDefinition("processDefinitionVersionTag", isText, "version_tag"),
		ofDefinition("processDefinitionKey", isKey, "key"),
		touchedBy("batchOperationId"),
		touchedBy("batchOperationKey"),
		&field{name: "hasRetriesLeft", kind: isFlag, compared: hasRetriesLeft},
	)
	e.indexed, e.sorted = true, []string{"", "startDate", "endDate"}
	e.indexedFilters = e.variableFilters
	e.joint = map[string]jointly{
		"variables": variablesOf{"t.key", "v.process_instance",
			"v.process_instance = t.key", ""}.joint("variables"),
		"elementId":                  {group: "elements", where: onElements},
		"elementInstanceState":       {group: "elements", where: onElements},
		"hasElementInstanceIncident": {group: "elements", where: onElements},
		"errorMessage":               {group: "incidents", where: onIncidents},
		"incidentErrorHashCode":      {group: "incidents", where: onIncidents},
	}
	return e
}()

var userTasks = func() *entity[record.UserTask] {
	e := inInstance(entityOf("user tasks", projection.UserTasks, ownTasks()))
	e.sorted = []string{"", "creationDate"}
	e.indexedFilters = e.variableFilters
	e.joint = map[string]jointly{
		"processInstanceVariables": variablesOf{"t.process_instance", "v.process_instance",
			"v.process_instance = t.process_instance", "v.scope IS NULL"}.joint("processInstanceVariables"),
		"localVariables": variablesOf{"t.element_instance", "v.scope",
			"v.scope = t.element_instance AND v.process_instance = t.process_instance",
			"v.scope IS NOT NULL"}.joint("localVariables"),
	}
	return e
}()

// Variables have separate entities for truncated and full values.
var (
	variables             = valued(projection.ShortVariables)
	wholeVariables        = valued(projection.Variables)
	clusterVariables      = shared(projection.ShortClusterVariables)
	wholeClusterVariables = shared(projection.ClusterVariables)
)

// variableValueField sorts by the truncated value, which bounds the cursor, but filters by the full value.
var shownValue = &field{name: "value", kind: isText, value: "substr(t.value,1,8191)", compared: "t.value"}

func valued(rows *projection.Rows[record.Variable]) *entity[record.Variable] {
	e := inInstance(entityOf("variables", rows, byProcess(ReadProcessInstance), shownValue))
	e.indexedFilters = nameAndValueFilter
	return e
}

func shared(rows *projection.Rows[record.ClusterVariable]) *entity[record.ClusterVariable] {
	return entityOf("cluster variables", rows, byName(ReadClusterVariable), shownValue, plain("scope", isText, "(CASE WHEN t.tenant IS NULL THEN 'GLOBAL' ELSE 'TENANT' END)"))
}

var audits = entityOf("audit entries", projection.Audits, byProcess(ReadProcessInstance),
	nullable("agentElementId", isText, "NULL")) // not recorded yet
