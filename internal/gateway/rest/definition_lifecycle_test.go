package rest

import (
	"fmt"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/cluster"
)

func TestDeletedDefinitionDrains(t *testing.T) {
	for _, deleteHistory := range []bool{false, true} {
		for last := range 3 { // each partition has the last instance once
			options := cluster.Options{Dir: t.TempDir(), Partitions: 3}
			s := open(t, options, APIOptions{})
			definition := s.deployProcess("p", "", workActivity)
			run := func(script string) {
				t.Helper()
				if _, err := s.cluster.WaitIdle(t.Context()); err != nil {
					t.Fatal(err)
				}
				s.runScript(strings.ReplaceAll(script, "KEY", definition))
			}
			keys := []string{s.start("p", `{}`), s.start("p", `{}`), s.start("p", `{}`)}
			s.changeInstance(keys[last], "suspension")
			s.changeInstance(keys[(last+1)%3], "cancellation")
			run(fmt.Sprintf(`POST /resources/KEY/deletion {"deleteHistory":%t} -> 200 "batchOperation":null`, deleteHistory))
			s.changeInstance(keys[(last+2)%3], "cancellation")
			s = s.restarted(t, options)
			run(strings.Repeat(`POST /process-instances {"processDefinitionKey":"KEY"} -> 404`+"\n", 3) + `
				POST /process-instances {"processDefinitionId":"p"} -> 404
				POST /resources/KEY/deletion {} -> 200
				POST /resources/KEY/deletion {"deleteHistory":true} -> 409 draining
				POST /process-definitions/search {"filter":{"state":"DRAINING"}} -> 200 "totalItems":1
				POST /process-instances/search {} -> 200 "totalItems":3`)
			s.changeInstance(keys[last], "cancellation")
			if !deleteHistory {
				run(`GET /process-definitions/KEY -> 200 "state":"DELETED"
					POST /resources/KEY/deletion {} -> 404
					POST /resources/KEY/deletion {"deleteHistory":true} -> 200 DELETE_PROCESS_INSTANCE`)
			}
			run(`POST /process-instances/search {} -> 200 "totalItems":0
				POST /batch-operations/search {"filter":{"state":"COMPLETED"}} -> 200 "operationsCompletedCount":3
				GET /process-definitions/KEY -> 404`)
		}
	}
}

func TestStartByVersionTag(t *testing.T) {
	s := open(t, cluster.Options{}, APIOptions{})
	var keys []string
	for i, tag := range []string{"stable", "next", "stable", "next"} {
		keys = append(keys, s.deployProcess("p", fmt.Sprintf(`<zeebe:versionTag value=%q/><!--%d-->`, tag, i), workActivity))
	}
	s.runScript(strings.NewReplacer("START", `POST /process-instances {"processDefinitionVersionTag":`, "KEY", keys[2]).
		Replace(`START "stable","processDefinitionId":"p"} -> 200 "processDefinitionVersion":3
		START "other","processDefinitionId":"p"} -> 404 version tag 'other'
		START "","processDefinitionId":"p"} -> 400
		START "stable","processDefinitionId":"p","processDefinitionVersion":3} -> 400
		START "stable","processDefinitionKey":"KEY"} -> 400
		POST /resources/KEY/deletion {} -> 200
		START "stable","processDefinitionId":"p"} -> 200 "processDefinitionVersion":1`))
}

func TestExecutionListenerEventTypesAndHeaders(t *testing.T) {
	s := open(t, cluster.Options{}, APIOptions{})
	listener := func(event string) string {
		return `<zeebe:executionListeners><zeebe:executionListener eventType="` + event + `" type="listen">
			<zeebe:taskHeaders><zeebe:header key="b" value="listener"/></zeebe:taskHeaders>
			</zeebe:executionListener></zeebe:executionListeners>`
	}
	s.deployProcess("p", listener("cancel"), `<serviceTask id="a"><extensionElements><zeebe:taskDefinition type="work"/>
		<zeebe:taskHeaders><zeebe:header key="a" value="task"/><zeebe:header key="b" value="task"/></zeebe:taskHeaders>`+
		listener("beforeAll")+`</extensionElements><multiInstanceLoopCharacteristics><extensionElements>
		<zeebe:loopCharacteristics inputCollection="=items"/></extensionElements></multiInstanceLoopCharacteristics>
		</serviceTask>`)
	instance := s.start("p", `{}`)
	job := s.activateJob("listen")
	s.expect(job, 200, `"listenerEventType":"BEFORE_ALL"`, `"customHeaders":{"a":"task","b":"listener"}`)
	s.complete(job, `{"variables":{"items":[1,2]}}`)
	s.expect(s.activateJob("work"), 200, `"customHeaders":{"a":"task","b":"task"}`)
	s.changeInstance(instance, "cancellation")
	job = s.activateJob("listen")
	s.runScript(`POST /process-instances/` + instance + `/cancellation {} -> 409 INVALID_STATE`)
	s.expect(job, 200, `"listenerEventType":"CANCEL"`, `"customHeaders":{"b":"listener"}`)
	s.runScript("GET /process-instances/" + instance + ` -> 200 "state":"ACTIVE"`)
	s.complete(job, `{}`)
	s.runScript("GET /process-instances/" + instance + ` -> 200 "state":"TERMINATED"`)
}
