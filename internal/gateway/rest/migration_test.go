package rest

import (
	"fmt"
	"testing"

	"github.com/tutti-io/tutti/internal/cluster"
)

// TestSearchesReflectMigration checks that active entities move to the target definition and finished ones do not.
func TestSearchesReflectMigration(t *testing.T) {
	s := open(t, cluster.Options{}, APIOptions{})
	s.deploy("review.form", "hire.form", "onboarding.bpmn")
	instance := s.start("onboarding", `{"person":"Bo"}`)
	task := s.taskOf(instance)
	target := s.deploy("promotion.bpmn").text("deployments", 0, "processDefinition", "processDefinitionKey")
	s.must("POST", "/process-instances/"+instance+"/migration", `{"targetProcessDefinitionKey":"`+target+
		`","mappingInstructions":[{"sourceElementId":"review","targetElementId":"talk"}]}`)

	moved := fmt.Sprintf(`{"filter":{"processInstanceKey":%q,"processDefinitionKey":%q}}`, instance, target)
	for path, want := range map[string]map[string]any{
		"/process-instances/search": {
			"processDefinitionId":   "promotion",
			"processDefinitionName": "Promotion",
			"state":                 "ACTIVE",
		},
		"/element-instances/search": {"processDefinitionId": "promotion", "elementId": "talk", "state": "ACTIVE"},
		"/user-tasks/search": {
			"processDefinitionId": "promotion",
			"elementId":           "talk",
			"userTaskKey":         task,
			"candidateUsers":      []any{"ada"},
		},
	} {
		found := s.must("POST", path, moved)
		for _, wrong := range mismatches([]any{want}, found.at("items"), path) {
			t.Error(wrong)
		}
	}
	if started := s.must("POST", "/element-instances/search",
		fmt.Sprintf(`{"filter":{"processInstanceKey":%q,"elementId":"hired"}}`, instance)); started.text("items", 0,
		"processDefinitionId") != "onboarding" {
		t.Errorf("the start event that was passed before the migration is %v", started)
	}
	if n := s.must("POST", "/variables/search", fmt.Sprintf(`{"filter":{"processInstanceKey":%q}}`, instance)).at("page",
		"totalItems"); fmt.Sprint(n) != "2" {
		t.Errorf("there are %v variables, want person and note", n)
	}
	s.must("POST", "/user-tasks/"+task+"/completion", `{}`)
	if ended := s.must("GET", "/process-instances/"+instance, ""); ended.text("state") != "COMPLETED" ||
		ended.text("processDefinitionKey") != target {
		t.Errorf("the instance ended as %v", ended)
	}
}
