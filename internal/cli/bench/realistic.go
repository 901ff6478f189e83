package bench

import (
	"fmt"
	"math/rand/v2"
	"strings"
)

const messageVariables = `{"paid":true}`

// realisticProcess returns an order process with ten service tasks, a decision, a message and a timer. id is also the
// job type, the message name and the decision's ID.
func realisticProcess(id string) taskProcess {
	const tasks = 10
	var elements strings.Builder
	previous := "start"
	add := func(tag, element, content string) {
		fmt.Fprintf(&elements, `<sequenceFlow id="to-%[2]s" sourceRef="%[4]s" targetRef="%[2]s"/>`+
			`<%[1]s id="%[2]s">%[3]s</%[1]s>`+"\n", tag, element, content, previous)
		previous = element
	}
	for n := 1; n <= tasks; n++ {
		add("serviceTask", fmt.Sprint("task", n),
			`<extensionElements><zeebe:taskDefinition type="`+id+`"/></extensionElements>`)
		switch n {
		case 2:
			add("businessRuleTask", "decide",
				`<extensionElements><zeebe:calledDecision decisionId="`+id+`" resultVariable="discount"/></extensionElements>`)
		case 5:
			add("intermediateCatchEvent", "payment", `<messageEventDefinition messageRef="paid"/>`)
		case 8:
			add("intermediateCatchEvent", "pause",
				`<timerEventDefinition><timeDuration>PT0.1S</timeDuration></timerEventDefinition>`)
		}
	}
	add("endEvent", "end", "")
	return taskProcess{
		files: []file{
			{id + ".bpmn", fmt.Appendf(nil, realisticTemplate, id, elements.String())},
			{id + ".dmn", fmt.Appendf(nil, decisionTemplate, id)},
		},
		tasks: tasks, messageTask: "task5", lastTask: fmt.Sprint("task", tasks),
		appendVariables: appendOrder,
		result: func(j job) string {
			return fmt.Sprintf(`{"status":%[1]q,%[1]q:{"ok":true,"reference":%q}}`, j.element, j.key)
		},
	}
}

// appendOrder appends six variables of about 5 KB in total. They are random, so that the store cannot compress them
// better than real data.
func appendOrder(b []byte) []byte {
	b = fmt.Appendf(b, `{"orderId":"%016x","amount":%d.95,"currency":"EUR","express":false,`+
		`"customer":{"id":"%08x","tier":%q,"name":"Ada Example","email":"ada@example.com",`+
		`"address":{"street":"12 Station Road","city":"Leeds","country":"GB"}},"items":[`,
		rand.Uint64(), rand.IntN(2000), rand.Uint32(), []string{"gold", "basic"}[rand.IntN(2)])
	for range 41 {
		b = fmt.Appendf(b, `{"sku":"%016x","description":"Replacement part %08x, packed separately",`+
			`"quantity":%d,"price":%d.49},`, rand.Uint64(), rand.Uint32(), 1+rand.IntN(9), 100+rand.IntN(900))
	}
	return append(b[:len(b)-1], "]}"...)
}

const realisticTemplate = `<?xml version="1.0" encoding="UTF-8"?>
<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0"
    id="definitions" targetNamespace="http://bpmn.io/schema/bpmn">
  <message id="paid" name="%[1]s">
    <extensionElements><zeebe:subscription correlationKey="=orderId"/></extensionElements>
  </message>
  <process id="%[1]s" isExecutable="true"><startEvent id="start"/>%[2]s</process>
</definitions>
`

const decisionTemplate = `<?xml version="1.0" encoding="UTF-8"?>
<definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="%[1]s-requirements" name="Discount"
    namespace="http://camunda.org/schema/1.0/dmn">
  <decision id="%[1]s" name="Discount">
    <decisionTable id="table" hitPolicy="FIRST">
      <input id="tier"><inputExpression typeRef="string"><text>customer.tier</text></inputExpression></input>
      <input id="amount"><inputExpression typeRef="number"><text>amount</text></inputExpression></input>
      <output id="percent" name="percent" typeRef="number"/>
      <rule id="large"><inputEntry><text>-</text></inputEntry><inputEntry><text>&gt;= 1500</text></inputEntry>
        <outputEntry><text>10</text></outputEntry></rule>
      <rule id="gold"><inputEntry><text>"gold"</text></inputEntry><inputEntry><text>&gt;= 100</text></inputEntry>
        <outputEntry><text>5</text></outputEntry></rule>
      <rule id="other"><inputEntry><text>-</text></inputEntry><inputEntry><text>-</text></inputEntry>
        <outputEntry><text>0</text></outputEntry></rule>
    </decisionTable>
  </decision>
</definitions>
`
