package search

import (
	"slices"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/readmodel/projection"
)

// The searchable entities. Fields that correspond to columns are derived, so only additional fields are listed.
var (
	processDefinitions = newEntity("process definitions", projection.ProcessDefinitions,
		byProcess(ReadProcessDefinition),
		requiredField("hasStartForm", kindBool, "CAST(t.start_form IS NOT NULL AS INTEGER)"))
	incidents = childOfInstance(newEntity("incidents", projection.Incidents, byProcess(ReadProcessInstance),
		errorMessageField("t.message")))
	messageSubscriptions = newEntity("message subscriptions", projection.MessageSubscriptions,
		byProcess(ReadProcessInstance), subscriptionTypeField(),
		elementDefinitionField("processDefinitionName", kindString, "name"),
		elementDefinitionField("processDefinitionVersion", kindNumber, "version"))
	correlations = newEntity("correlated message subscriptions", projection.Correlations,
		byProcess(ReadProcessInstance))
	decisionDefinitions = excludeDeleted(newEntity("decision definitions", projection.DecisionDefinitions,
		byDecision(ReadDecisionDefinition)))
	decisionRequirements = excludeDeleted(newEntity("decision requirements", projection.DecisionRequirements,
		byDecision(ReadDecisionRequirements)))
	decisionInstances = newEntity("decision instances", projection.DecisionInstances, byDecision(ReadDecisionInstance),
		minusOneIfMissing(nullableField("processDefinitionKey", kindKey, "t.process_definition")),
		minusOneIfMissing(nullableField("processInstanceKey", kindKey, "t.process_instance")),
		minusOneIfMissing(elementInstanceKeyField("elementInstanceKey")))
)

// minusOneIfMissing returns a key field that matches -1 for a missing key, because the API shows it as -1.
func minusOneIfMissing(plain *field) *field {
	f := *plain
	f.where = func(b *builder, c Condition) error {
		values, err := bindAll(c, kindKey)
		if err != nil || !slices.Contains(values, operand{v: int64(-1)}) {
			return plain.writeCondition(b, c)
		}
		writeComparison(b, "ifnull("+plain.value+",-1)", kindKey, c.Op, values)
		return nil
	}
	return &f
}

// subscriptionTypeField returns the field that distinguishes start events, which have no process instance.
func subscriptionTypeField() *field {
	f := requiredField("messageSubscriptionType", kindString,
		"(CASE WHEN t.process_instance IS NULL THEN 'START_EVENT' ELSE 'PROCESS_EVENT' END)")
	f.hint = func(b *builder, values []operand) {
		if len(values) == 1 && values[0].v == "START_EVENT" {
			b.WriteString(" AND t.process_instance IS NULL")
		}
	}
	return f
}

// genericResources is the searchable entity for deployed files other than processes, decisions and forms.
var genericResources = func() *entity[record.Resource] {
	e := newEntity("resources", projection.ResourcesWithoutContent, byName(ReadResource, "t.resource_id"))
	e.baseCondition = "t.type = 'generic' AND t.deleted = 0"
	return e
}()

// excludeDeleted hides the rows that are marked as deleted.
func excludeDeleted[T any](e *entity[T]) *entity[T] {
	e.baseCondition = "t.deleted = 0"
	return e
}

// includeDeleted returns a copy of e that reverses excludeDeleted.
func includeDeleted[T any](e *entity[T]) *entity[T] {
	all := *e
	all.baseCondition = ""
	return &all
}

// childOfInstance declares that an entity's rows are indexed by their process instance.
func childOfInstance[T any](e *entity[T]) *entity[T] {
	e.hasInstanceIndex = true
	return e
}

// jobs is the searchable entity for jobs.
var jobs = func() *entity[record.Job] {
	e := childOfInstance(newEntity("jobs", projection.Jobs, byProcess(ReadProcessInstance),
		indexedTextField("type", "t.job_type")))
	e.indexedOrders, e.indexedFilters = []string{"", "endTime"}, workerFilter
	return e
}()

// elementInstances is the searchable entity for element instances.
var elementInstances = func() *entity[record.ElementInstance] {
	e := childOfInstance(newEntity("element instances", projection.ElementInstances, byProcess(ReadProcessInstance)))
	e.hasElementIndex = true
	return e
}()

// processInstances is the searchable entity for process instances.
var processInstances = func() *entity[record.ProcessInstance] {
	e := newEntity("process instances", projection.ProcessInstances, byProcess(ReadProcessInstance),
		definitionField("processDefinitionName", kindString, "name"),
		definitionField("processDefinitionVersion", kindNumber, "version"),
		definitionField("processDefinitionVersionTag", kindString, "version_tag"),
		definitionField("processDefinitionKey", kindKey, "key"),
		instanceStateField(),
		batchOperationField("batchOperationId"),
		batchOperationField("batchOperationKey"),
		&field{name: "hasRetriesLeft", kind: kindBool, filterExpr: hasRetriesLeft},
	)
	e.hasOwnerIndex, e.indexedOrders = true, []string{"", "startDate", "endDate"}
	e.indexedFilters = e.variableFilters
	e.related = map[string]relatedField{
		"variables": variablesOf{"t.key", "v.process_instance",
			"v.process_instance = t.key", ""}.asField("variables"),
		"elementId":                  {group: "elements", where: writeHasElementInstance},
		"elementInstanceState":       {group: "elements", where: writeHasElementInstance},
		"hasElementInstanceIncident": {group: "elements", where: writeHasElementInstance},
		"errorMessage":               {group: "incidents", where: writeHasIncident},
		"incidentErrorHashCode":      {group: "incidents", where: writeHasIncident},
	}
	return e
}()

// userTasks is the searchable entity for user tasks.
var userTasks = func() *entity[record.UserTask] {
	e := childOfInstance(newEntity("user tasks", projection.UserTasks, byProcessOrAssignment()))
	e.indexedOrders = []string{"", "creationDate"}
	e.indexedFilters = e.variableFilters
	e.related = map[string]relatedField{
		"processInstanceVariables": variablesOf{"t.process_instance", "v.process_instance",
			"v.process_instance = t.process_instance", "v.scope IS NULL"}.asField("processInstanceVariables"),
		"localVariables": variablesOf{"t.element_instance", "v.scope",
			"v.scope = t.element_instance AND v.process_instance = t.process_instance",
			"v.scope IS NOT NULL"}.asField("localVariables"),
	}
	return e
}()

// Variables have separate entities for truncated and full values.
var (
	variables            = newVariableEntity(projection.TruncatedVariables)
	fullVariables        = newVariableEntity(projection.Variables)
	clusterVariables     = newClusterVariableEntity(projection.TruncatedClusterVariables)
	fullClusterVariables = newClusterVariableEntity(projection.ClusterVariables)
)

// variableValueField sorts by the truncated value, which bounds the cursor, but filters by the full value.
var variableValueField = &field{name: "value", kind: kindString, value: "substr(t.value,1,8191)", filterExpr: "t.value"}

func newVariableEntity(rows *projection.Rows[record.Variable]) *entity[record.Variable] {
	e := childOfInstance(newEntity("variables", rows, byProcess(ReadProcessInstance), variableValueField))
	e.indexedFilters = nameAndValueFilter
	return e
}

func newClusterVariableEntity(rows *projection.Rows[record.ClusterVariable]) *entity[record.ClusterVariable] {
	return newEntity("cluster variables", rows, byName(ReadClusterVariable, "t.name"), variableValueField,
		&field{name: "metadata", kind: kindString, where: writeMetadataCondition},
		requiredField("kind", kindString, "(CASE WHEN t.has_secrets = 1 THEN 'SECRET_REFERENCE' ELSE 'JSON' END)"),
		requiredField("scope", kindString, "(CASE WHEN t.tenant IS NULL THEN 'GLOBAL' ELSE 'TENANT' END)"))
}

// audits is the searchable entity for audit log entries.
var audits = newEntity("audit entries", projection.Audits, byProcess(ReadProcessInstance))
