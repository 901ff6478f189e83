package bpmn

// RESTConnectorType is the job type of a task that sends the HTTP request which its input mappings describe.
const RESTConnectorType = "io.camunda:http-json:1"
