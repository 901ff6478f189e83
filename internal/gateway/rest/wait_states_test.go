package rest

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/tutti-io/tutti/internal/cluster"
)

const waitStatesPath = "/element-instances/wait-states/search"

// expectItems runs a search and compares its items with a JSON list; see mismatches.
func (s *testServer) expectItems(path, body, items string) testResponse {
	s.t.Helper()
	var want any
	decoder := json.NewDecoder(strings.NewReader(items))
	decoder.UseNumber()
	if err := decoder.Decode(&want); err != nil {
		s.t.Fatal(err)
	}
	if _, err := s.cluster.WaitIdle(s.t.Context()); err != nil {
		s.t.Fatal(err)
	}
	got := s.must("POST", path, body)
	for _, problem := range mismatches(want, got.at("items"), "items") {
		s.t.Errorf("%s %s: %s", path, body, problem)
	}
	return got
}

func TestWaitStatesFollowTheInstance(t *testing.T) {
	s := open(t, cluster.Options{Partitions: 2}, APIOptions{})
	s.pinClock(0)
	s.deploy("waits.bpmn")
	key := s.start("waits", `{"order":"A-1"}`)
	const sorted = `{"sort":[{"field":"elementId"}]}`
	all := fmt.Sprintf(`[
		{"details":{"waitStateType":"CONDITION","expression":"=ready = true","events":["create","update"]}},
		{"elementType":"SERVICE_TASK","details":{"jobType":"work","retries":3}}, {"elementId":"job"},
		{"elementType":"RECEIVE_TASK","details":{"messageName":"paid","correlationKey":"A-1"}},
		{"elementType":"INTERMEDIATE_CATCH_EVENT","details":{"signalName":"go"}},
		{"elementType":"USER_TASK","details":{"taskKey":%q,"dueDate":"2031-01-01T00:00:00.000Z"}},
		{"rootProcessInstanceKey":%q,"details":{"dueDate":%d,"repetitions":0}}]`,
		s.taskOf(key), key, noon.Add(time.Hour).UnixMilli())
	s.expect(s.expectItems(waitStatesPath, sorted, all), 200, `"totalItems":7`)
	s.expect(s.send("GET", "/process-instances/"+key+"/statistics/wait-states", ""), 200,
		`[{"elementId":"condition","waitingCount":1},{"elementId":"job","waitingCount":2},{"elementId":"receive"`)

	const page = `{"sort":[{"field":"elementId","order":"DESC"}],"page":{"limit":2,%q:%#v}}`
	middle := s.expectItems(waitStatesPath, fmt.Sprintf(page, "from", 3), `[{"elementId":"receive"},{"elementId":"job"}]`)
	s.expectItems(waitStatesPath, fmt.Sprintf(page, "after", middle.text("page", "endCursor")),
		`[{"elementId":"job"},{"elementId":"condition"}]`)
	s.expectItems(waitStatesPath, fmt.Sprintf(page, "before", middle.text("page", "startCursor")),
		`[{"elementId":"task"},{"elementId":"signal"}]`)

	s.changeInstance(key, "suspension")
	s.expectItems(waitStatesPath, sorted, all)
	s.changeInstance(key, "resumption")
	s.expectItems(waitStatesPath, sorted, all)

	s.must("POST", "/signals/broadcast", `{"signalName":"go"}`)
	s.must("POST", "/messages/correlation", `{"name":"paid","correlationKey":"A-1","variables":{"ready":true}}`)
	s.must("POST", "/user-tasks/"+s.taskOf(key)+"/completion", `{}`)
	s.complete(s.activateJob("work"), `{}`)
	s.expectItems(waitStatesPath, sorted, `[{"elementId":"job"},
		{"elementId":"signal","details":{"jobKind":"EXECUTION_LISTENER","listenerEventType":"END"}},{"elementId":"timer"}]`)
	s.changeInstance(key, "cancellation")
	s.expectItems(waitStatesPath, sorted, `[]`)
}

func TestWaitStatesAndVariableNamesMigrate(t *testing.T) {
	const timer = `<intermediateCatchEvent id="a">
		<timerEventDefinition><timeDuration>PT1H</timeDuration></timerEventDefinition></intermediateCatchEvent>`
	s := open(t, cluster.Options{}, APIOptions{})
	s.deployProcess("old", `<zeebe:executionListeners><zeebe:executionListener eventType="start" type="before"/>
		</zeebe:executionListeners>`, timer)
	target, key := s.deployProcess("new", "", timer), s.start("old", `{"c":1,"a":2,"b":3}`)
	s.expectItems(waitStatesPath, `{"filter":{"elementInstanceKey":"`+key+`"}}`, `[{"elementType":"PROCESS"}]`)
	s.complete(s.activateJob("before"), `{}`)
	names := "/process-definitions/" + target + "/variable-names/search"
	s.expectItems(names, `{}`, `[]`)
	s.must("POST", "/process-instances/"+key+"/migration",
		`{"targetProcessDefinitionKey":"`+target+`","mappingInstructions":[{"sourceElementId":"a","targetElementId":"a"}]}`)
	s.expectItems(waitStatesPath, `{}`, `[{"bpmnProcessId":"new","details":{"dueDate":"*"}}]`)
	s.start("new", `{"a":4}`)
	first := s.expectItems(names, `{"page":{"limit":2}}`, `[{"name":"a"},{"name":"b"}]`)
	last := s.expectItems(names, `{"page":{"after":"`+first.text("page", "endCursor")+`"}}`, `[{"name":"c"}]`)
	s.expectItems(names, `{"page":{"before":"`+last.text("page", "startCursor")+`"}}`, `[{"name":"a"},{"name":"b"}]`)
}
