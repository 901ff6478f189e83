package bench

import (
	"bytes"
	"fmt"
)

// modelTemplate is a BPMN process; its arguments are the process ID and the elements between start and end.
const modelTemplate = `<?xml version="1.0" encoding="UTF-8"?>
<bpmn:definitions xmlns:bpmn="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0"
    id="definitions" targetNamespace="http://bpmn.io/schema/bpmn">
  <bpmn:process id="%[1]s" isExecutable="true">
    <bpmn:startEvent id="start"><bpmn:outgoing>in</bpmn:outgoing></bpmn:startEvent>
    %[2]s
    <bpmn:endEvent id="end"><bpmn:incoming>out</bpmn:incoming></bpmn:endEvent>
  </bpmn:process>
</bpmn:definitions>
`

const serviceTaskXML = `<bpmn:sequenceFlow id="in" sourceRef="start" targetRef="task"/>
    <bpmn:serviceTask id="task">
      <bpmn:extensionElements><zeebe:taskDefinition type="%s" retries="3"/></bpmn:extensionElements>
      <bpmn:incoming>in</bpmn:incoming><bpmn:outgoing>out</bpmn:outgoing>
    </bpmn:serviceTask>
    <bpmn:sequenceFlow id="out" sourceRef="task" targetRef="end"/>`

const directFlowXML = `<bpmn:sequenceFlow id="in" sourceRef="start" targetRef="end"/>`

const smallVariables = `{"order":"A-1042","amount":129.95}`

// oneTaskProcess returns a process with one service task whose job type is id.
func oneTaskProcess(id string) taskProcess {
	return taskProcess{
		files:           []file{{id + ".bpmn", fmt.Appendf(nil, modelTemplate, id, fmt.Sprintf(serviceTaskXML, id))}},
		tasks:           1,
		appendVariables: func(b []byte) []byte { return append(b, smallVariables...) },
		result:          func(job) string { return `{"approved":true,"rate":4}` },
	}
}

// straightThroughModel returns a process with only a start and an end event.
func straightThroughModel(id string) []byte {
	xml := fmt.Appendf(nil, modelTemplate, id, directFlowXML)
	return bytes.Replace(xml, []byte("<bpmn:incoming>out<"), []byte("<bpmn:incoming>in<"), 1)
}

const boundary = "tutti-bench-boundary"

// file is a resource to deploy.
type file struct {
	name    string
	content []byte
}

// deploymentBody returns the multipart body that deploys files.
func deploymentBody(files []file) (body []byte) {
	for _, f := range files {
		body = fmt.Appendf(body, "--%s\r\nContent-Disposition: form-data; name=\"resources\"; "+
			"filename=%q\r\nContent-Type: text/xml\r\n\r\n%s\r\n", boundary, f.name, f.content)
	}
	return fmt.Appendf(body, "--%s--\r\n", boundary)
}
