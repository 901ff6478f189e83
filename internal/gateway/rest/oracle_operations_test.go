package rest

import (
	"context"
	"encoding/json"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/readmodel/search"
)

// oracleOperation is the oracle's definition of a search or statistic.
type oracleOperation struct {
	entity *oracleEntity // the rows that the filter applies to
	// parent is the entity whose key is in the path, and within selects the rows for one of them.
	parent *oracleEntity
	within func(parent *oracleRow) oracleRows
	// isAuthorizedByParent means that the permission to read the parent covers all rows.
	isAuthorizedByParent bool
	// defaults holds the conditions for fields that the filter does not have.
	defaults object
	// aggregate, if set, computes the items of a statistic from the rows that match.
	aggregate func(oracleRows) []object
}

// operations returns the oracle's searches and statistics by their path in the contract.
func (o *searchOracle) operations() map[string]oracleOperation {
	e := o.entities
	instances, tasks, incidents := e["process-instances"], e["user-tasks"], e["incidents"]
	// Statistics and variable names of a definition describe its instances.
	definitions := &oracleEntity{rows: o.rows("process-definitions"), key: "processDefinitionKey", canRead: canReadInstance}
	ofInstance := func(entity string) func(*oracleRow) oracleRows {
		return func(p *oracleRow) oracleRows {
			return o.rows(entity).where("processInstanceKey", p.get("processInstanceKey"))
		}
	}
	all := map[string]oracleOperation{
		"/process-instances/{processInstanceKey}/incidents/search": {entity: incidents, parent: instances,
			within: func(p *oracleRow) oracleRows { return o.incidentsBelow(p.get("processInstanceKey")) }},
		"/element-instances/{elementInstanceKey}/incidents/search": {entity: incidents, parent: e["element-instances"],
			within: func(p *oracleRow) oracleRows { return o.incidentsBelow(p.get("elementInstanceKey")) }},
		"/user-tasks/{userTaskKey}/variables/search": {entity: e["variables"], parent: tasks, isAuthorizedByParent: true,
			within: func(p *oracleRow) oracleRows { return o.taskVariables(p, false) }},
		"/user-tasks/{userTaskKey}/effective-variables/search": {entity: e["variables"], parent: tasks,
			isAuthorizedByParent: true, within: func(p *oracleRow) oracleRows { return o.taskVariables(p, true) }},
		"/user-tasks/{userTaskKey}/audit-logs/search": {entity: e["audit-logs"], parent: tasks, isAuthorizedByParent: true,
			within: func(p *oracleRow) oracleRows { return o.rows("audit-logs").where("userTaskKey", p.get("userTaskKey")) }},
		"/agent-instances/{agentInstanceKey}/history/search": {entity: &oracleEntity{canRead: canReadInstance},
			parent: e["agent-instances"], within: o.agentHistory, defaults: object{"commitStatus": "COMMITTED"}},
		"/process-definitions/{processDefinitionKey}/variable-names/search": {entity: &oracleEntity{}, parent: definitions,
			isAuthorizedByParent: true, within: func(p *oracleRow) oracleRows {
				return o.readRows("/process-definitions/"+p.text("processDefinitionKey")+"/variable-names/search", object{})
			}},
		"/process-definitions/{processDefinitionKey}/statistics/element-instances": {entity: instances, parent: definitions,
			within: func(p *oracleRow) oracleRows {
				return instances.rows.where("processDefinitionKey", p.get("processDefinitionKey"))
			}, aggregate: func(rows oracleRows) []object { return countElements(rows, "processInstanceKey") }},
		"/process-instances/{processInstanceKey}/statistics/element-instances": {entity: instances, parent: instances,
			within:    ofInstance("process-instances"),
			aggregate: func(rows oracleRows) []object { return countElements(rows, "elementInstanceKey") }},
		"/process-instances/{processInstanceKey}/statistics/wait-states": {entity: e["element-instances/wait-states"],
			parent: instances, within: ofInstance("element-instances/wait-states"),
			aggregate: grouped("elementId", func(g oracleRows) object {
				return object{"waitingCount": g.distinct("elementInstanceKey")}
			})},
		"/process-definitions/statistics/process-instances": {entity: definitions,
			aggregate: grouped("processDefinitionId tenantId", func(versions oracleRows) object {
				counts := o.countRunning(versions)
				counts["hasMultipleVersions"] = len(versions) > 1
				counts["latestProcessDefinitionName"] = versions[len(versions)-1].get("name")
				return counts
			})},
		"/process-definitions/statistics/process-instances-by-version": {entity: definitions,
			aggregate: grouped("processDefinitionKey processDefinitionId tenantId", func(g oracleRows) object {
				counts := o.countRunning(g)
				counts["processDefinitionName"], counts["processDefinitionVersion"] = g[0].get("name"), g[0].get("version")
				return counts
			})},
		"/process-definitions/statistics/message-subscriptions": {entity: subset(e["message-subscriptions"], isOpen),
			aggregate: grouped("processDefinitionKey processDefinitionId tenantId", func(g oracleRows) object {
				return object{"activeSubscriptions": g.distinct("messageSubscriptionKey"),
					"processInstancesWithActiveSubscriptions": g.distinct("processInstanceKey")}
			})},
		"/incidents/statistics/process-instances-by-error": {entity: o.activeIncidents(),
			aggregate: grouped("errorHashCode", func(g oracleRows) object {
				return object{"errorMessage": g[0].get("errorMessage"),
					"activeInstancesWithErrorCount": g.distinct("processInstanceKey")}
			})},
		"/incidents/statistics/process-instances-by-definition": {entity: o.activeIncidents(),
			aggregate: grouped("processDefinitionKey processDefinitionId tenantId", func(g oracleRows) object {
				d := definitions.rows.where("processDefinitionKey", g[0].get("processDefinitionKey"))[0]
				return object{"processDefinitionName": d.text("name"), "processDefinitionVersion": d.get("version"),
					"activeInstancesWithErrorCount": g.distinct("processInstanceKey")}
			})},
		"/jobs/statistics/errors": {entity: o.jobErrors(), aggregate: grouped("errorCode errorMessage",
			func(g oracleRows) object {
				return object{"errorCode": g[0].text("errorCode"), "errorMessage": g[0].text("errorMessage"),
					"workers": g.distinct("worker")}
			})},
	}
	for name, entity := range e {
		all["/"+name+"/search"] = oracleOperation{entity: entity}
	}
	return all
}

// distinct returns the number of different values of a field that are not missing.
func (rows oracleRows) distinct(field string) json.Number {
	seen := map[any]bool{}
	for _, v := range slices.DeleteFunc(rows.values(field), isMissing) {
		seen[v] = true
	}
	return json.Number(strconv.Itoa(len(seen)))
}

// grouped returns the aggregate with one item for each combination of the fields, which the item also contains.
func grouped(fields string, summarize func(oracleRows) object) func(oracleRows) []object {
	return func(rows oracleRows) (items []object) {
		groups := map[string]oracleRows{}
		keyOf := func(r *oracleRow) object {
			key := object{}
			for _, field := range strings.Fields(fields) {
				key[field] = r.get(field)
			}
			return key
		}
		for _, r := range rows {
			groups[toJSON(keyOf(r))] = append(groups[toJSON(keyOf(r))], r)
		}
		for _, g := range groups {
			item := keyOf(g[0])
			maps.Copy(item, summarize(g))
			items = append(items, item)
		}
		return items
	}
}

func subset(e *oracleEntity, matches func(*oracleRow) bool) *oracleEntity {
	return &oracleEntity{rows: e.rows.keep(matches), canRead: e.canRead, predicates: maps.Clone(e.predicates)}
}

// countElements counts the distinct values of a field among the element instances of some process instances.
func countElements(instances oracleRows, counted string) []object {
	var elements oracleRows
	for _, p := range instances {
		elements = append(elements, p.get("elementId").(oracleRows).keep(func(r *oracleRow) bool {
			return r.get("type") != "MULTI_INSTANCE_BODY" || r.get("state") == "ACTIVE" && r.get("incidentKey") != nil
		})...)
	}
	return grouped("elementId", func(g oracleRows) object {
		active := g.where("state", "ACTIVE")
		return object{"active": active.where("hasIncident", false).distinct(counted),
			"incidents": active.where("hasIncident", true).distinct(counted),
			"completed": g.where("state", "COMPLETED").distinct(counted),
			"canceled":  g.where("state", "TERMINATED").distinct(counted)}
	})(elements)
}

func (o *searchOracle) countRunning(definitions oracleRows) object {
	keys := definitions.values("processDefinitionKey")
	running := o.rows("process-instances").keep(func(r *oracleRow) bool {
		return r.get("endDate") == nil && slices.Contains(keys, r.get("processDefinitionKey"))
	})
	return object{"activeInstancesWithIncidentCount": running.where("hasIncident", true).distinct("processInstanceKey"),
		"activeInstancesWithoutIncidentCount": running.where("hasIncident", false).distinct("processInstanceKey")}
}

// isOpen reports whether a subscription waits for a message. "noted" is the model's only non-interrupting event.
func isOpen(r *oracleRow) bool {
	state := r.get("messageSubscriptionState")
	return state != "DELETED" && (state != "CORRELATED" || r.get("elementId") == "noted")
}

func (o *searchOracle) activeIncidents() *oracleEntity {
	active := subset(o.entities["incidents"], func(r *oracleRow) bool { return r.get("state") == "ACTIVE" })
	for _, r := range active.rows {
		r.derived["errorHashCode"] = r.get("incidentErrorHashCode")
	}
	return active
}

func (o *searchOracle) jobErrors() *oracleEntity {
	failed := subset(o.entities["jobs"], func(r *oracleRow) bool {
		return r.get("errorCode") != nil || r.get("errorMessage") != nil
	})
	for _, r := range failed.rows {
		maps.Copy(r.derived, object{"jobType": r.get("type"), "from": r.get("lastUpdateTime"), "to": r.get("lastUpdateTime")})
	}
	for field, operator := range map[string]string{"from": "$gte", "to": "$lt"} {
		failed.predicates[field] = func(r *oracleRow, filter object, field string) bool {
			return matchesValue(r.get(field), object{operator: filter[field]})
		}
	}
	return failed
}

// enclosing returns the key of an element instance or process instance, followed by those of its scopes up to its
// process instance. If crossesCalls is set, it continues with the call activities up to the root instance.
func (o *searchOracle) enclosing(key any, crossesCalls bool) (keys []any) {
	for key != nil {
		keys = append(keys, key)
		if elements := o.rows("element-instances").where("elementInstanceKey", key); len(elements) > 0 {
			key = elements[0].get("elementInstanceScopeKey")
		} else if instances := o.rows("process-instances").where("processInstanceKey", key); crossesCalls && len(instances) > 0 {
			key = instances[0].get("parentElementInstanceKey")
		} else {
			key = nil
		}
	}
	return keys
}

func (o *searchOracle) incidentsBelow(key any) oracleRows {
	return o.rows("incidents").keep(func(r *oracleRow) bool {
		if r.derived["enclosing"] == nil {
			r.derived["enclosing"] = o.enclosing(r.get("elementInstanceKey"), true)
		}
		return slices.Contains(r.derived["enclosing"].([]any), key)
	})
}

func (o *searchOracle) taskVariables(task *oracleRow, hidesShadowed bool) oracleRows {
	scopes := o.enclosing(task.get("elementInstanceKey"), false)
	depth := func(r *oracleRow) int { return slices.Index(scopes, r.get("scopeKey")) }
	visible := o.rows("variables").keep(func(r *oracleRow) bool { return depth(r) >= 0 })
	return visible.keep(func(r *oracleRow) bool {
		return !hidesShadowed || !slices.ContainsFunc(visible.where("name", r.get("name")), func(other *oracleRow) bool {
			return depth(other) < depth(r)
		})
	})
}

func (o *searchOracle) agentHistory(agent *oracleRow) oracleRows {
	rows := o.readRows("/agent-instances/"+agent.text("agentInstanceKey")+"/history/search",
		object{"commitStatus": object{"$exists": true}})
	key, _ := strconv.ParseInt(agent.text("agentInstanceKey"), 10, 64)
	addStored(o, rows, func(ctx context.Context, q search.Query) (search.Result[record.AgentHistoryItem], error) {
		q.Conditions = []search.Condition{{Field: "commitStatus", Op: search.Exists, Values: []any{true}}}
		return o.api.unrestricted.AgentHistory(ctx, key, q)
	}, func(r *record.AgentHistoryItem) object {
		return object{"tenantId": r.TenantID, "processDefinitionId": r.DefinitionID}
	})
	return rows
}

// itemFor returns a row's item as a caller receives it. The counts of a batch operation cover only visible items.
func (o *searchOracle) itemFor(c *oracleCaller, r *oracleRow) object {
	if r.item["operationsTotalCount"] == nil {
		return r.item
	}
	visible := o.rows("batch-operation-items").where("batchOperationKey", r.get("batchOperationKey")).keep(
		func(r *oracleRow) bool { return canReadBatchItem(c, r) })
	item, succeeded := maps.Clone(r.item), slices.Concat(visible.where("state", "COMPLETED"), visible.where("state", "SKIPPED"))
	maps.Copy(item, object{"operationsTotalCount": visible.distinct("itemKey"),
		"operationsCompletedCount": succeeded.distinct("itemKey"),
		"operationsFailedCount":    visible.where("state", "FAILED").distinct("itemKey")})
	return item
}
