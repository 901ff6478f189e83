package lint_test

import (
	"encoding/xml"
	"fmt"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/internal/cli/lint"
)

// TestRules lints the processes in testdata/rules.txt. Use -rewrite to update the expected findings.
func TestRules(t *testing.T) {
	datadriven.RunTest(t, "testdata/rules.txt", func(t *testing.T, d *datadriven.TestData) string {
		model, err := bpmn.Parse("model", []byte(buildModel(d.Input)), bpmn.Options{})
		if err != nil {
			return err.Error()
		}
		var b strings.Builder
		for _, f := range lint.Find([]*bpmn.Definitions{model}, []string{"label-required"}) {
			fmt.Fprintf(&b, "%s: %s (%s)\n", f.ElementID, f.Message, f.Rule)
		}
		if b.Len() == 0 {
			return "nothing"
		}
		return b.String()
	})
}

// elementTemplates maps the keywords of the test notation to XML.
var elementTemplates = map[string]string{
	"start":     "<startEvent id=%q/>",
	"end":       "<endEvent id=%q/>",
	"task":      "<manualTask id=%q/>",
	"exclusive": "<exclusiveGateway id=%q default=\"\"/>",
	"parallel":  "<parallelGateway id=%q/>",
	"terminate": "<endEvent id=%q><terminateEventDefinition/></endEvent>",
	"error":     "<endEvent id=%q><errorEventDefinition errorRef=\"gone\"/></endEvent>",
	"wait": "<intermediateCatchEvent id=%q><timerEventDefinition><timeDuration>PT1H</timeDuration>" +
		"</timerEventDefinition></intermediateCatchEvent>",
	"call": `<callActivity id=%q><extensionElements><zeebe:calledElement processId="other"/></extensionElements>` +
		`</callActivity>`,
	"scope":   "<subProcess id=%q>",
	"person":  "<userTask id=%q><extensionElements><zeebe:userTask/></extensionElements></userTask>",
	"older":   "<userTask id=%q/>",
	"catches": "<boundaryEvent id=\"caught\" attachedToRef=%q><errorEventDefinition errorRef=\"gone\"/></boundaryEvent>",
}

// buildModel converts the test notation to BPMN: "exclusive x" declares a gateway, "a > x > b" declares sequence flows,
// and "x ? b" declares a conditional flow, which makes a plain flow from x the default.
func buildModel(text string) string {
	var body strings.Builder
	flows, defaults := 0, []string{}
	for _, line := range strings.Split(text, "\n") {
		words := strings.Fields(line)
		switch {
		case len(words) == 1: // closes a scope
			body.WriteString("</subProcess>")
		case len(words) == 2:
			fmt.Fprintf(&body, elementTemplates[words[0]], words[1])
		}
		for i := 2; i < len(words); i += 2 {
			flows++
			condition := ""
			if words[i-1] == "?" {
				condition = "<conditionExpression>=" + words[i] + "</conditionExpression>"
			} else if strings.Contains(text, words[i-2]+" ? ") {
				defaults = append(defaults, fmt.Sprintf(`id=%q default=""`, words[i-2]), fmt.Sprintf(`id=%q default="f%d"`,
					words[i-2], flows))
			}
			fmt.Fprintf(&body, `<sequenceFlow id="f%d" sourceRef=%q targetRef=%q>%s</sequenceFlow>`,
				flows, words[i-2], words[i], condition)
		}
		body.WriteString("\n")
	}
	defaults = append(defaults, ` default=""`, "")
	return xml.Header + `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" ` +
		`xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" id="file" targetNamespace="t">` +
		`<error id="gone" errorCode="gone"/><process id="process" isExecutable="true">` +
		strings.NewReplacer(defaults...).Replace(body.String()) + "</process></definitions>"
}

func TestEveryRuleIsExplained(t *testing.T) {
	for _, rule := range lint.Rules {
		if rule.Title == "" || rule.Description == "" || lint.RuleByName(rule.Name).Title != rule.Title {
			t.Errorf("%s is not explained", rule.Name)
		}
	}
}

func TestSkippedRulesReportNothing(t *testing.T) {
	text := buildModel("start s\ncall c\nend e\ns > c > e")
	one, err := bpmn.Parse("one", []byte(text), bpmn.Options{})
	if err != nil {
		t.Fatal(err)
	}
	two, err := bpmn.Parse("two", []byte(strings.Replace(text, `process id="process"`, `process id="q"`, 1)),
		bpmn.Options{})
	if err != nil {
		t.Fatal(err)
	}
	if found := lint.Find([]*bpmn.Definitions{one}, nil); len(found) != 1 || found[0].Rule != "label-required" {
		t.Errorf("got %v, want one label-required finding", found)
	}
	if found := lint.Find([]*bpmn.Definitions{one, two}, []string{"label-required"}); len(found) != 2 ||
		found[0].Rule != "missing-process" {
		t.Errorf("got %v, want two missing-process findings", found)
	}
}
