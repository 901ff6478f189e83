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
		`<camunda:formData/>`:                             "Camunda 7 extension 'formData'",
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
