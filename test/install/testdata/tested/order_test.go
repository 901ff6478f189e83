package order

import (
	"testing"

	"github.com/tutti-io/tutti/tuttitest"
)

const order = `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" targetNamespace="t">
  <process id="order" isExecutable="true">
    <startEvent id="start"/>
    <sequenceFlow id="a" sourceRef="start" targetRef="charge"/>
    <serviceTask id="charge">
      <extensionElements><zeebe:taskDefinition type="charge-card"/></extensionElements>
    </serviceTask>
    <sequenceFlow id="b" sourceRef="charge" targetRef="end"/>
    <endEvent id="end"/>
  </process>
</definitions>`

func TestAnOrderIsPaid(t *testing.T) {
	c := tuttitest.New(t)
	c.DeployText("order.bpmn", order)
	c.OnJob("charge-card").Completes(tuttitest.Vars{"paid": true})
	c.Start("order", nil).IsCompleted().HasVariable("paid", true)
}
