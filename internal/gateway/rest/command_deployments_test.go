package rest

import (
	"strings"
	"testing"
)

func TestDeploymentListsEveryKindOfResource(t *testing.T) {
	s := openCommandScript(t, 1)
	s.expect(s.deploy("plain.bpmn", "rating.dmn", "hire.form", "robot.rpa"), 200, `"deploymentKey":"`,
		`"processDefinitionId":"plain"`, `"processDefinitionVersion":1,"resourceName":"plain.bpmn"`,
		`"decisionDefinitionId":"rate"`, `"name":"Rate of discount"`,
		`"decisionRequirementsName":"Rating","resourceName":"rating.dmn"`, `"formId":"hire"`, `"resourceName":"hire.form"`,
		`"resourceId":"robot"`, `"resourceName":"robot.rpa"`)
	for _, name := range []string{"notes.md", "settings.xml", "README"} {
		s.expect(s.deployFiles(name, "<settings/>"), 200, `"resourceId":"`+name+`"`, `"version":1`)
		s.expect(s.deployFiles(name, "<other/>"), 200, `"resourceId":"`+name+`"`, `"version":2`)
	}
	s.expect(s.deployFiles("p.xml", processXML(serviceTaskXML(""))), 200, `"processDefinitionId":"p"`)
	s.expect(s.deployFiles("p.xml", processXML("")), 400, "p.xml")
	s.expect(s.deployFiles("good.txt", "text", "bad.bpmn", "<a/>"), 400, "bad.bpmn")
	s.run(`search resources {"resourceName":"good.txt"} -> []`)
}

func TestDeploymentAcceptsFilesInAnyPart(t *testing.T) {
	s := openCommandScript(t, 1)
	deploy := func(parts ...string) testResponse {
		form := ""
		for _, part := range parts {
			form += "--b\r\nContent-Disposition: form-data; " + part + "\r\n\r\ntext\r\n"
		}
		return s.sendAs("POST", "/deployments", "multipart/form-data; boundary=b", strings.NewReader(form+"--b--\r\n"))
	}
	s.expect(deploy(`name="resources"; filename="a.txt"`, `name="second"; filename="docs/b.txt"`), 200,
		`"resourceName":"a.txt"`, `"resourceName":"b.txt"`)
	s.expect(deploy(`name="resources"; filename="a.txt"`, `name="tenant"`), 400, "tenant", "must be a file")
}

func TestDeletionOfFormsResourcesAndDecisions(t *testing.T) {
	s := openCommandScript(t, 1)
	s.keys["form"] = s.deploy("hire.form").text("deployments", 0, "form", "formKey")
	s.keys["file"] = s.deploy("robot.rpa").text("deployments", 0, "resource", "resourceKey")
	s.deploy("rating.dmn")
	s.run(`
		POST /resources/<form>/deletion {"deleteHistory":true} -> 200 {"resourceKey":"<form>","batchOperation":null}
		POST /resources/<form>/deletion {} -> 404
		POST /resources/<file>/deletion {"deleteHistory":true} -> 200 {"resourceKey":"<file>","batchOperation":null}
		GET /resources/<file> -> 404
		POST /decision-definitions/evaluation {"decisionDefinitionId":"rate"} -> 200 {"decisionRequirementsKey":"@graph"}
		POST /resources/<graph>/deletion {} -> 200 {"batchOperation":null}
		POST /decision-definitions/evaluation {"decisionDefinitionId":"rate"} -> 404
		search decision-instances {} -> [{}]
		POST /resources/<graph>/deletion {"deleteHistory":true} -> 200 \
			{"batchOperation":{"batchOperationType":"DELETE_DECISION_INSTANCE"}}
		search decision-instances {} -> []`)
}

// totalDecision doubles the result of the decision "base", whose two rules conflict for a negative x.
const totalDecision = `<definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="graph" name="G" namespace="t">
	<decision id="base" name="Base"><decisionTable hitPolicy="UNIQUE">
		<input id="in" label="X"><inputExpression><text>x</text></inputExpression></input><output id="out" name="y"/>
		<rule id="negative"><inputEntry><text>&lt; 0</text></inputEntry><outputEntry><text>0</text></outputEntry></rule>
		<rule id="any"><inputEntry><text>-</text></inputEntry><outputEntry><text>x + 1</text></outputEntry></rule>
	</decisionTable></decision>
	<decision id="total" name="Total"><informationRequirement><requiredDecision href="#base"/></informationRequirement>
		<literalExpression><text>base * 2</text></literalExpression></decision></definitions>`

func TestDecisionEvaluationAndDeletion(t *testing.T) {
	s := openCommandScript(t, 1)
	s.expect(s.deployFiles("g.dmn", totalDecision), 200)
	s.expect(s.deployFiles("g.dmn", strings.Replace(totalDecision, "* 2", "* 3", 1)), 200)
	s.run(strings.ReplaceAll(`
		search decision-definitions {"decisionDefinitionId":"total","version":1} -> \
			[{"decisionDefinitionKey":"@total","decisionRequirementsKey":"@graph"}]
		EVALUATE {"decisionDefinitionId":"total","variables":{"x":4}} -> 200 {"decisionDefinitionVersion":2,"output":"15"}
		EVALUATE {"decisionDefinitionKey":"<total>","variables":{"x":4}} -> 200 {"decisionDefinitionId":"total",\
			"decisionDefinitionKey":"<total>","decisionDefinitionName":"Total","decisionDefinitionVersion":1,"output":"10",\
			"decisionRequirementsId":"graph","decisionRequirementsKey":"<graph>","tenantId":"<default>",\
			"decisionEvaluationKey":"@evaluation","decisionInstanceKey":"@deprecated","failedDecisionDefinitionId":null,\
			"failureMessage":null,"evaluatedDecisions":[{"decisionDefinitionId":"base","decisionDefinitionName":"Base",\
			"decisionDefinitionVersion":1,"decisionDefinitionType":"DECISION_TABLE","output":"5",\
			"decisionEvaluationInstanceKey":"@base","evaluatedInputs":[{"inputId":"in","inputName":"X","inputValue":"4"}],\
			"matchedRules":[{"ruleId":"any","ruleIndex":2,"evaluatedOutputs":[{"outputId":"out","outputName":"y",\
			"outputValue":"5","ruleId":"any","ruleIndex":2}]}]},\
			{"decisionDefinitionKey":"<total>","decisionDefinitionType":"LITERAL_EXPRESSION","output":"10"}]}
		GET /decision-instances/<base> -> 200 {"decisionEvaluationKey":"<deprecated>","decisionDefinitionId":"base"}
		POST /decision-instances/<evaluation>/deletion {} -> 204
		POST /decision-instances/<evaluation>/deletion {} -> 404
		search decision-instances {} -> [{"decisionDefinitionVersion":2},{"decisionDefinitionVersion":2}]
		POST /decision-instances/deletion {"filter":{"decisionDefinitionId":"base"}} -> 200
		search decision-instances {} -> [{"decisionDefinitionId":"total"}]
		EVALUATE {"decisionDefinitionId":"total","variables":{"x":-1}} -> 200 \
			{"failedDecisionDefinitionId":"base","failureMessage":"~UNIQUE","output":"null"}
		EVALUATE {"decisionDefinitionId":"total","decisionDefinitionKey":"<total>"} -> 400 exactly one`,
		"EVALUATE", "POST /decision-definitions/evaluation"))
}

func TestPinnedClockDoesNotAdvanceUntilReset(t *testing.T) {
	s := openCommandScript(t, 2)
	s.deployModel("p", startChain("a"), jobTask("a"))
	s.run(`
		start p {} -> first
		start p {} -> second
		search process-instances {"startDate":"2030-01-01T00:00:00Z"} -> [{},{}]
		POST /clock/reset -> 204
		start p {} -> first
		start p {} -> second
		search process-instances {"startDate":{"$neq":"2030-01-01T00:00:00Z"}} -> [{},{}]`)
}
