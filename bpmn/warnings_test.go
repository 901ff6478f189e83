package bpmn

import (
	"fmt"
	"strings"
	"testing"
)

func parseWithNamespaces(rootAttributes, elements string) (*Definitions, error) {
	return Parse("m.bpmn", []byte(`<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
		xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" xmlns:camunda="http://camunda.org/schema/1.0/bpmn"
		xmlns:modeler="http://camunda.org/schema/modeler/1.0" xmlns:flowable="http://flowable.org/bpmn" `+
		rootAttributes+`><process id="p" isExecutable="true"><startEvent id="s"/>`+elements+
		`</process></definitions>`), Options{})
}

func TestWarnings(t *testing.T) {
	for extension, want := range map[string]string{
		`<zeebe:assignmentDefinition assignee="ada"/>`:    "",
		`<zeebe:assignmentDefinition asignee="ada"/>`:     "'asignee' is unknown",
		`<zeebe:assignmentDefinition assignee="${a}"/>`:   "JUEL",
		`<zeebe:ioMaping><zeebe:input/></zeebe:ioMaping>`: "zeebe:ioMaping: the extension is unknown",
		`<zeebe:input source="=1" target="a"/>`:           "move it into <ioMapping>",
		`<zeebe:taskDefinition type="a"/>`:                "zeebe:taskDefinition: the extension has no effect on this element",
		`<zeebe:properties><zeebe:property name="inbound.type" value="io.camunda:webhook:1"/>
		<zeebe:property name="synchronousResponse" value="true"/></zeebe:properties>`: "the property synchronousResponse",
		`<camunda:formData/>`: "Camunda 7 extension 'formData'",
	} {
		d, err := parseWithNamespaces(`camunda:diagramRelationId="1"`,
			`<userTask id="t"><extensionElements>`+extension+`</extensionElements></userTask>`)
		if err != nil {
			t.Fatal(err)
		}
		if len(d.Warnings) != min(len(want), 1) || !strings.Contains(fmt.Sprint(d.Warnings), want) {
			t.Errorf("%s: got %v, want %q", extension, d.Warnings, want)
		}
	}
}

func TestErrorsNameTheOriginOfAModel(t *testing.T) {
	const gateway = `<exclusiveGateway id="g"/><endEvent id="e"/><sequenceFlow id="f" sourceRef="g" targetRef="e">
		<conditionExpression>${approved}</conditionExpression></sequenceFlow>`
	for _, c := range []struct{ root, elements, want, unwanted string }{
		{"", gateway, "JUEL expression as in Camunda 7 and Flowable", "=${"},
		{"", strings.Replace(gateway, "$", "=#", 1), "JUEL", "written for"},
		{`modeler:executionPlatform="Camunda Platform"`, gateway, "written for Camunda 7", "=${"},
		{"", `<serviceTask id="t" camunda:class="A"/>`, "written for Camunda 7", "Flowable"},
		{"", `<serviceTask id="t" flowable:class="A"/>`, "written for Flowable", "Camunda 7"},
		{`modeler:executionPlatform="Camunda Cloud"`, `<serviceTask id="t" camunda:class="A"/>`, "'t'", "written for"},
	} {
		_, err := parseWithNamespaces(c.root, c.elements)
		if err == nil || !strings.Contains(err.Error(), c.want) || strings.Contains(err.Error(), c.unwanted) {
			t.Errorf("%s: got %v, want %q without %q", c.elements, err, c.want, c.unwanted)
		}
	}
}

func TestExtensionsWithoutEffect(t *testing.T) {
	const input = `<extensionElements><zeebe:ioMapping><zeebe:input source="=1" target="a"/></zeebe:ioMapping></extensionElements>`
	for elements, want := range map[string]string{
		`<task id="t"><extensionElements><zeebe:taskDefinition type="a"/></extensionElements></task>`: "no effect on this element",
		`<parallelGateway id="g">` + input + `</parallelGateway>`:                                     "no effect on a gateway",
		`<endEvent id="e">` + input + `</endEvent>`:                                                   "throws neither",
		`<subProcess id="u"><startEvent id="v">` + input + `</startEvent></subProcess>`:               "no effect on a start",
		`<intermediateCatchEvent id="c"><conditionalEventDefinition><extensionElements>
			<zeebe:conditionalFilter variableNames="a"/></extensionElements><condition>=b</condition>
			</conditionalEventDefinition></intermediateCatchEvent>`: "variableNames has no effect",
	} {
		d, err := parseWithNamespaces("", elements)
		if err != nil {
			t.Fatal(err)
		}
		if len(d.Warnings) != 1 || !strings.Contains(d.Warnings[0].Message, want) {
			t.Errorf("%s: got %v, want %q", elements, d.Warnings, want)
		}
	}
}

func TestInvalidBooleansAreRejected(t *testing.T) {
	for elements, want := range map[string]string{
		`<subProcess id="u" triggeredByEvent="no"><startEvent id="v"/></subProcess>`: "triggeredByEvent is 'no'",
		`<callActivity id="c"><extensionElements><zeebe:calledElement processId="q" propagateAllChildVariables="False"/>
			</extensionElements></callActivity>`: "propagateAllChildVariables is 'False'",
	} {
		if _, err := parseWithNamespaces("", elements); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}

func TestUnconvertedModelsAreRejected(t *testing.T) {
	const (
		camunda  = `xmlns:x="http://camunda.org/schema/1.0/bpmn"`
		zeebe    = ` xmlns:zeebe="http://camunda.org/schema/zeebe/1.0"`
		assignee = `<userTask id="t" x:assignee="ada"/>`
		listener = "<userTask id=\"t\"><extensionElements>\n<x:taskListener class=\"A\"/></extensionElements></userTask>"
	)
	for _, c := range []struct{ root, elements, want string }{
		{camunda, assignee, "line 2, userTask 't': the Camunda 7 extension 'assignee' is not supported"},
		{camunda, listener, "line 3, userTask 't': extensionElements: the Camunda 7 extension 'taskListener'"},
		{`xmlns:x="http://operaton.org/schema/1.0/bpmn"`, assignee, "Operaton extension 'assignee'"},
		{`xmlns:x="http://activiti.org/bpmn"`, assignee, "Activiti extension 'assignee'"},
		{camunda + zeebe + ` executionPlatform="Camunda Platform"`, assignee, "extension 'assignee'"},
		{camunda + zeebe, assignee, ""},
		{camunda, `<userTask id="t" x:asyncBefore="true" x:assignee=""/>`, ""},
		{camunda, `</process><process id="sketch">` + assignee, ""},
	} {
		model := []byte(`<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" ` + c.root + `>
			<process id="p" isExecutable="true" x:historyTimeToLive="180"><startEvent id="s"/>` + c.elements +
			`</process></definitions>`)
		d, err := Parse("m.bpmn", model, Options{})
		switch {
		case c.want == "" && (err != nil || len(d.Warnings) < 2):
			t.Errorf("%s: got %v, want only warnings", c.elements, err)
		case c.want != "" && !strings.Contains(fmt.Sprint(err), c.want):
			t.Errorf("%s: got %v, want %q", c.elements, err, c.want)
		}
		if _, err := Parse("m.bpmn", model, Options{SkipValidation: true}); err != nil {
			t.Errorf("%s: a model that is already deployed cannot be read: %v", c.elements, err)
		}
	}
}
