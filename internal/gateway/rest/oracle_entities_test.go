package rest

import (
	"cmp"
	"context"
	"encoding/json"
	"maps"
	"slices"
	"strconv"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/readmodel/search"
)

// oracleRow is an item of an unfiltered search by an administrator.
type oracleRow struct {
	item object // as the API returns it
	// derived holds the values of the filter and sort fields that the item does not show. A list is a field with
	// several values.
	derived object
}

func (r *oracleRow) get(field string) any {
	if v, ok := r.derived[field]; ok {
		return v
	}
	return r.item[field]
}

func (r *oracleRow) text(field string) string {
	s, _ := r.get(field).(string)
	return s
}

// oracleRows is a list of rows in the order of their keys.
type oracleRows []*oracleRow

func (rows oracleRows) keep(matches func(*oracleRow) bool) oracleRows {
	return slices.DeleteFunc(slices.Clone(rows), func(r *oracleRow) bool { return !matches(r) })
}

func (rows oracleRows) where(field string, value any) oracleRows {
	return rows.keep(func(r *oracleRow) bool { return r.get(field) == value })
}

func (rows oracleRows) values(field string) []any {
	values := []any{}
	for _, r := range rows {
		values = append(values, r.get(field))
	}
	return values
}

// oracleEntity is the oracle's definition of one kind of searchable entity.
type oracleEntity struct {
	rows    oracleRows
	key     string // the field that the operation to get one entity takes, if there is one
	canRead func(*oracleCaller, *oracleRow) bool
	// predicates holds the filter fields that are not a comparison with the row's value.
	predicates map[string]func(r *oracleRow, filter object, field string) bool
}

// matches reports whether a row meets a filter.
func (e *oracleEntity) matches(r *oracleRow, filter object) bool {
	for field, condition := range filter {
		var ok bool
		switch values, isList := r.get(field).([]any); {
		case field == "$or":
			groups := condition.([]any)
			ok = len(groups) == 0 || slices.ContainsFunc(groups, func(g any) bool { return e.matches(r, g.(object)) })
		case e.predicates[field] != nil:
			ok = e.predicates[field](r, filter, field)
		case field == "tags" || field == "elementInstanceKeys":
			ok = !slices.ContainsFunc(condition.([]any), func(c any) bool { return !matchesValues(values, c, isEqual) })
		case isList:
			ok = matchesValues(values, condition, isEqual)
		default:
			ok = matchesValue(r.get(field), condition)
		}
		if !ok {
			return false
		}
	}
	return true
}

type oraclePredicates = map[string]func(r *oracleRow, filter object, field string) bool

// readRows reads all items of a search in the order of their keys.
func (o *searchOracle) readRows(path string, filter object) (rows oracleRows) {
	got := o.admin.must("POST", path, toJSON(object{"filter": filter, "page": object{"limit": search.MaxLimit}}))
	items := got.at("items").([]any)
	if got.at("page", "totalItems") != json.Number(strconv.Itoa(len(items))) || got.at("page", "hasMoreTotalItems") == true {
		o.t.Fatalf("%s: %d items, but the page is %v", path, len(items), got.at("page"))
	}
	for _, item := range items {
		rows = append(rows, &oracleRow{item.(object), object{}})
	}
	return rows
}

// addStored adds the fields that the API filters or authorizes by without showing them.
func addStored[R any](
	o *searchOracle, rows oracleRows, read func(context.Context, search.Query) (search.Result[R], error),
	fields func(*R) object,
) {
	stored, err := read(o.t.Context(), search.Query{Page: search.Page{Limit: search.MaxLimit}})
	if err != nil || len(stored.Items) != len(rows) {
		o.t.Fatalf("read %d records for %d items: %v", len(stored.Items), len(rows), err)
	}
	for i, r := range rows {
		maps.Copy(r.derived, fields(&stored.Items[i]))
	}
}

// requires returns the rule that a row is visible in its tenant with a permission for the ID in a field.
func requires(permission, field string) func(*oracleCaller, *oracleRow) bool {
	return func(c *oracleCaller, r *oracleRow) bool { return c.hasTenant(r) && c.has(permission, r.text(field)) }
}

var (
	canReadInstance   = requires("READ_PROCESS_INSTANCE", "processDefinitionId")
	canReadDefinition = requires("READ_PROCESS_DEFINITION", "processDefinitionId")
)

func canReadTask(c *oracleCaller, r *oracleRow) bool {
	names := func(property string, ids ...string) bool {
		values, isList := r.item[property].([]any)
		if !isList {
			values = []any{r.item[property]}
		}
		return slices.Contains(c.taskProperties, property) &&
			slices.ContainsFunc(ids, func(id string) bool { return slices.Contains(values, any(id)) })
	}
	return c.hasTenant(r) && (c.has("READ_USER_TASK", r.text("processDefinitionId")) || names("assignee", c.name) ||
		names("candidateUsers", c.name) || names("candidateGroups", c.groups...))
}

func canReadAudit(c *oracleCaller, r *oracleRow) bool {
	if len(c.permissions["AUDIT_LOG"]) > 0 {
		return requires("AUDIT_LOG", "category")(c, r)
	}
	return canReadInstance(c, r)
}

func canReadBatchItem(c *oracleCaller, r *oracleRow) bool {
	permission := "READ_PROCESS_INSTANCE"
	if r.get("operationType") == "DELETE_DECISION_INSTANCE" {
		permission = "READ_DECISION_INSTANCE"
	}
	return c.has("BATCH", "*") && requires(permission, "ownerId")(c, r)
}

// readEntities reads all rows, and defines the entities by the path of their search.
func (o *searchOracle) readEntities() {
	o.entities = map[string]*oracleEntity{
		"process-definitions":              {key: "processDefinitionKey", canRead: canReadDefinition},
		"process-instances":                {key: "processInstanceKey", canRead: canReadInstance},
		"element-instances":                {key: "elementInstanceKey", canRead: canReadInstance},
		"element-instances/wait-states":    {canRead: requires("READ_PROCESS_INSTANCE", "bpmnProcessId")},
		"variables":                        {key: "variableKey", canRead: canReadInstance},
		"jobs":                             {canRead: canReadInstance},
		"user-tasks":                       {key: "userTaskKey", canRead: canReadTask},
		"incidents":                        {key: "incidentKey", canRead: canReadInstance},
		"message-subscriptions":            {canRead: canReadInstance},
		"correlated-message-subscriptions": {canRead: canReadInstance},
		"agent-definitions":                {key: "agentDefinitionKey", canRead: canReadDefinition},
		"agent-instances":                  {key: "agentInstanceKey", canRead: canReadInstance},
		"audit-logs":                       {key: "auditLogKey", canRead: canReadAudit},
		"resources":                        {key: "resourceKey", canRead: requires("RESOURCE", "resourceId")},
		"batch-operation-items":            {canRead: canReadBatchItem},
		"batch-operations":                 {key: "batchOperationKey", canRead: requires("BATCH", "batchOperationKey")},
		"decision-definitions": {key: "decisionDefinitionKey",
			canRead: requires("READ_DECISION_DEFINITION", "decisionDefinitionId")},
		"decision-requirements": {key: "decisionRequirementsKey",
			canRead: requires("DECISION_REQUIREMENTS_DEFINITION", "decisionRequirementsId")},
		"decision-instances": {key: "decisionEvaluationInstanceKey",
			canRead: requires("READ_DECISION_INSTANCE", "decisionDefinitionId")},
	}
	for name, e := range o.entities {
		e.rows, e.predicates = o.readRows("/"+name+"/search", object{}), oraclePredicates{}
	}
	o.addStoredFields()
	o.defineDefinitionFields()
	o.defineInstanceFields()
	for _, r := range o.rows("user-tasks") {
		variables := o.rows("variables")
		maps.Copy(r.derived, object{"candidateGroup": r.item["candidateGroups"], "candidateUser": r.item["candidateUsers"],
			"processInstanceVariables": variables.where("scopeKey", r.get("processInstanceKey")),
			"localVariables":           variables.where("scopeKey", r.get("elementInstanceKey"))})
	}
	o.entities["user-tasks"].predicates = oraclePredicates{"processInstanceVariables": hasVariables,
		"localVariables": hasVariables}
	o.entities["incidents"].predicates["errorMessage"] = func(r *oracleRow, filter object, field string) bool {
		return matchesValues([]any{r.get(field)}, filter[field], containsPhrase)
	}
	for _, r := range o.rows("element-instances/wait-states") {
		r.derived["waitStateType"] = r.item["details"].(object)["waitStateType"]
	}
	for _, r := range o.rows("batch-operations") {
		r.derived["operationType"] = r.item["batchOperationType"]
	}
	o.entities["decision-instances"].showsMinusOne("processDefinitionKey", "processInstanceKey", "elementInstanceKey")
	o.entities["batch-operation-items"].showsMinusOne("processInstanceKey")
}

// showsMinusOne defines key fields that show a missing value as -1, and that a filter on -1 finds.
func (e *oracleEntity) showsMinusOne(fields ...string) {
	for _, field := range fields {
		for _, r := range e.rows.where(field, "-1") {
			r.derived[field] = nil
		}
		e.predicates[field] = func(r *oracleRow, filter object, field string) bool {
			return matchesValues([]any{r.get(field)}, filter[field], func(v, operand any) bool {
				return cmp.Or(v, any("-1")) == operand
			})
		}
	}
}

func (o *searchOracle) rows(entity string) oracleRows { return o.entities[entity].rows }

func (o *searchOracle) addStoredFields() {
	key, all := func(k int64) string { return strconv.FormatInt(k, 10) }, o.api.unrestricted
	addStored(o, o.rows("element-instances"), all.ElementInstances, func(r *record.ElementInstance) object {
		return object{"elementInstanceScopeKey": key(r.ScopeKey)}
	})
	addStored(o, o.rows("variables"), all.Variables, func(r *record.Variable) object {
		full, err := all.Variable(o.t.Context(), r.Key)
		if err != nil {
			o.t.Fatal(err)
		}
		return object{"processDefinitionId": r.DefinitionID, "value": string(full.Value)}
	})
	addStored(o, o.rows("decision-instances"), all.DecisionInstances, func(r *record.DecisionInstance) object {
		return object{"decisionRequirementsKey": key(r.RequirementsKey)}
	})
	addStored(o, o.rows("resources"), all.Resources, func(r *record.Resource) object {
		return object{"deploymentKey": key(r.DeploymentKey)}
	})
	addStored(o, o.rows("batch-operation-items"), all.BatchItems, func(r *record.BatchItem) object {
		return object{"tenantId": r.TenantID, "ownerId": r.DefinitionID}
	})
}

// defineDefinitionFields defines isLatestVersion: no deployed definition with the same ID has a higher version.
func (o *searchOracle) defineDefinitionFields() {
	for entity, id := range map[string]string{"process-definitions": "processDefinitionId",
		"decision-definitions": "decisionDefinitionId"} {
		deployed := o.rows(entity).keep(func(r *oracleRow) bool { return r.get("state") == nil || r.get("state") == "ACTIVE" })
		for _, r := range o.rows(entity) {
			versions := deployed.where(id, r.get(id)).where("tenantId", r.get("tenantId")).values("version")
			r.derived["isLatestVersion"] = len(versions) > 0 && slices.MaxFunc(versions, compareValues) == r.get("version")
		}
		o.entities[entity].predicates["isLatestVersion"] = func(r *oracleRow, filter object, field string) bool {
			return filter[field] == false || r.get(field) == true
		}
	}
}

// defineInstanceFields defines the filters of a process instance that concern related rows.
func (o *searchOracle) defineInstanceFields() {
	for _, r := range o.rows("incidents") {
		r.derived["incidentErrorHashCode"] = messageHash(r.text("errorMessage"))
	}
	for _, r := range o.rows("element-instances") {
		r.derived["elementInstanceState"], r.derived["hasElementInstanceIncident"] = r.get("state"), r.get("hasIncident")
	}
	for _, r := range o.rows("process-instances") {
		own := func(entity string) oracleRows {
			return o.rows(entity).where("processInstanceKey", r.get("processInstanceKey"))
		}
		batches := own("batch-operation-items").values("batchOperationKey")
		elements, incidents := own("element-instances"), own("incidents").where("state", "ACTIVE")
		maps.Copy(r.derived, object{"batchOperationId": batches, "batchOperationKey": batches,
			"hasRetriesLeft": len(own("jobs").where("hasFailedWithRetriesLeft", true)) > 0, "variables": own("variables"),
			"elementId": elements, "elementInstanceState": elements, "hasElementInstanceIncident": elements,
			"errorMessage": incidents, "incidentErrorHashCode": incidents})
	}
	hasElement := hasRelated(o.entities["element-instances"], "elementId", "elementInstanceState",
		"hasElementInstanceIncident")
	hasIncident := hasRelated(o.entities["incidents"], "errorMessage", "incidentErrorHashCode")
	o.entities["process-instances"].predicates = oraclePredicates{"variables": hasVariables, "elementId": hasElement,
		"elementInstanceState": hasElement, "hasElementInstanceIncident": hasElement,
		"errorMessage": withoutIncidents(hasIncident), "incidentErrorHashCode": withoutIncidents(hasIncident)}
}

// hasRelated returns the predicate that one related row meets the conditions on all the fields.
func hasRelated(related *oracleEntity, fields ...string) func(*oracleRow, object, string) bool {
	return func(r *oracleRow, filter object, field string) bool {
		conditions := maps.Clone(filter)
		maps.DeleteFunc(conditions, func(name string, _ any) bool { return !slices.Contains(fields, name) })
		return slices.ContainsFunc(r.get(field).(oracleRows), func(x *oracleRow) bool {
			return related.matches(x, conditions)
		})
	}
}

// withoutIncidents adds $exists: false to a predicate on incidents. It means that no active incident has the field.
func withoutIncidents(hasIncident func(*oracleRow, object, string) bool) func(*oracleRow, object, string) bool {
	return func(r *oracleRow, filter object, field string) bool {
		rest := object{}
		for _, name := range []string{"errorMessage", "incidentErrorHashCode"} {
			if filter[name] == nil {
				continue
			}
			operators := maps.Clone(operatorsOf(filter[name]))
			if operators["$exists"] == false {
				if !matchesValues(r.get(name).(oracleRows).values(name), object{"$exists": false}, isEqual) {
					return false
				}
				delete(operators, "$exists")
			}
			if len(operators) > 0 {
				rest[name] = operators
			}
		}
		return len(rest) == 0 || hasIncident(r, rest, field)
	}
}

// hasVariables is the predicate that for each name, one variable meets all conditions on that name. A variable that
// does not exist meets only $exists: false.
func hasVariables(r *oracleRow, filter object, field string) bool {
	conditions := map[any][]any{}
	for _, c := range filter[field].([]any) {
		name, value := c.(object)["name"], c.(object)["value"]
		if value == nil {
			value = object{"$exists": true}
		}
		conditions[name] = append(conditions[name], value)
	}
	for name, all := range conditions {
		values := r.get(field).(oracleRows).where("name", name).values("value")
		isAbsent := len(values) == 0 && !slices.ContainsFunc(all, func(c any) bool { return toJSON(c) != `{"$exists":false}` })
		if !isAbsent && !slices.ContainsFunc(values, func(v any) bool {
			return !slices.ContainsFunc(all, func(c any) bool { return !matchesValue(v, c) })
		}) {
			return false
		}
	}
	return true
}
