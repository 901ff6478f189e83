package readmodel

import (
	"fmt"
	"strings"

	"github.com/tutti-io/tutti/internal/readmodel/projection"
)

// reportingView is a view of the schema tutti_reporting. These views are a public interface, documented in
// docs/guides/sql-reporting.md: columns may be appended, but never removed, renamed or changed in type.
type reportingView struct {
	name    string
	from    string // t is the entity's row
	columns []string
}

// The joins are outer joins on primary keys, which PostgreSQL omits if a query does not need them.
const (
	joinProcess    = " t LEFT JOIN tutti.process p ON p.id = t.process"
	joinDefinition = joinProcess + " LEFT JOIN tutti.definition d ON d.id = t.definition"
	joinElement    = joinProcess + " LEFT JOIN tutti.element e ON e.id = t.element" +
		" LEFT JOIN tutti.definition d ON d.id = e.definition"

	processColumns    = "p.tenant AS tenant_id, p.process_id AS process_definition_id"
	definitionColumns = processColumns + ", d.key AS process_definition_key, d.version AS process_definition_version"
	instanceColumn    = "t.process_instance AS process_instance_key"
	elementColumns    = definitionColumns + ", " + instanceColumn + ", e.element_id"
	elementKeyColumn  = "t.element_instance AS element_instance_key"
	incidentColumn    = "t.has_incident = 1 AS has_incident"
)

func timestamp(column string) string {
	return fmt.Sprintf("timestamptz 'epoch' + t.%s * interval '1 millisecond' AS %[1]s", column)
}

func interned(column string) string { return fmt.Sprintf("text_%s.value AS %[1]s", column) }

func labels(kind int, name string) string {
	return fmt.Sprintf("ARRAY(SELECT value FROM tutti.label WHERE owner = t.key AND kind = %d ORDER BY 1) AS %s",
		kind, name)
}

var reportingViews = []reportingView{
	{"process_definitions", "process_definition" + joinProcess, []string{
		"t.key AS process_definition_key", processColumns, "t.version AS process_definition_version", "t.version_tag",
		"t.name", interned("state"), "t.latest = 1 AS is_latest", timestamp("deployed_at"),
	}},
	{"process_instances", "process_instance" + joinDefinition, []string{
		"t.key AS process_instance_key", definitionColumns, "t.parent AS parent_process_instance_key",
		"coalesce(t.root, t.key) AS root_process_instance_key", "t.business_id",
		labels(projection.LabelInstanceTag, "tags"), interned("state"), incidentColumn,
		timestamp("started_at"), timestamp("ended_at"),
	}},
	{"element_instances", "element_instance" + joinElement, []string{
		"t.key AS element_instance_key", elementColumns, "e.name AS element_name", interned("type"), interned("state"),
		incidentColumn, timestamp("started_at"), timestamp("ended_at"),
	}},
	{"variables", "variable" + joinDefinition, []string{
		"t.key AS variable_key", definitionColumns, instanceColumn, "coalesce(t.scope, t.process_instance) AS scope_key",
		"t.name", "t.value",
	}},
	{"jobs", "job" + joinElement, []string{
		"t.key AS job_key", elementColumns, elementKeyColumn, "t.job_type AS type", interned("job_kind"), interned("state"),
		"t.worker", "t.retries", "t.error_code", "t.error_message", timestamp("created_at"), timestamp("ended_at"),
	}},
	{"user_tasks", "user_task" + joinElement, []string{
		"t.key AS user_task_key", elementColumns, elementKeyColumn, "t.name", interned("state"), "t.assignee",
		labels(projection.LabelCandidateGroup, "candidate_groups"), labels(projection.LabelCandidateUser, "candidate_users"),
		"t.priority", timestamp("created_at"), timestamp("due_at"), timestamp("follow_up_at"), timestamp("completed_at"),
	}},
	{"incidents", "incident" + joinElement, []string{
		"t.key AS incident_key", elementColumns, elementKeyColumn, "t.job AS job_key", interned("error_type"),
		"t.message AS error_message", interned("state"), timestamp("created_at"), timestamp("resolved_at"),
	}},
	{"decision_instances", "decision_instance t LEFT JOIN tutti.process p ON p.id = t.decision", []string{
		"t.evaluation_instance AS decision_evaluation_instance_key", "p.tenant AS tenant_id",
		"p.process_id AS decision_definition_id", "t.definition AS decision_definition_key",
		"t.version AS decision_definition_version", instanceColumn, elementKeyColumn, "t.name", interned("state"),
		"t.result", "t.failure", timestamp("evaluated_at"),
	}},
}

func reportingSchema() []string {
	statements := []string{createSchema("tutti_reporting")}
	for _, v := range reportingViews {
		from := v.from
		for _, column := range v.columns {
			if _, name, _ := strings.Cut(column, " AS "); column == interned(name) {
				from += fmt.Sprintf("\n  LEFT JOIN tutti.text text_%s ON text_%[1]s.id = t.%[1]s", name)
			}
		}
		statements = append(statements, createView("tutti_reporting."+v.name,
			fmt.Sprintf("SELECT\n  %s\nFROM tutti.%s", strings.Join(v.columns, ",\n  "), from)))
	}
	return statements
}
