package console_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"
)

// timerModel has a boundary timer set by a variable and an hourly event sub-process.
const timerModel = `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" id="d" targetNamespace="t"><process id="slow" isExecutable="true">
  <startEvent id="s"/><sequenceFlow id="f" sourceRef="s" targetRef="t"/><userTask id="t"/>
  <boundaryEvent id="late" attachedToRef="t"><timerEventDefinition><timeDuration>=timeout</timeDuration></timerEventDefinition></boundaryEvent>
  <subProcess id="sub" triggeredByEvent="true"><startEvent id="hourly" isInterrupting="false"><timerEventDefinition><timeCycle>R/PT1H</timeCycle></timerEventDefinition></startEvent></subProcess>
</process></definitions>`

func TestTimersEndpoint(t *testing.T) {
	h := openProtected(t)
	h.post("/users", `{"username": "mia", "password": "`+password+`", "name": "", "email": ""}`, nil)
	h.post("/authorizations", `{"ownerId": "mia", "ownerType": "USER", "resourceId": "open", "resourceType": `+
		`"PROCESS_DEFINITION", "permissionTypes": ["READ_PROCESS_INSTANCE"]}`, nil)
	h.upload(timerModel)
	var created struct{ ProcessInstanceKey string }
	h.post("/process-instances", `{"processDefinitionId": "slow", "variables": {"timeout": "P2D"}}`, &created)
	var timers []struct {
		Element, Of string
		Due         int64
	}
	h.post("/process-instances/search", `{}`, nil) // wait for the read model
	h.send("admin", http.MethodGet, "/console/timers?instance="+created.ProcessInstanceKey, "", "", &timers)
	found := ""
	for _, timer := range timers {
		found += fmt.Sprintf("%s of %q in %v; ",
			timer.Element, timer.Of, time.Until(time.UnixMilli(timer.Due)).Round(time.Hour))
	}
	if want := `hourly of "" in 1h0m0s; late of "t" in 48h0m0s; `; found != want {
		t.Errorf("found %s, want %s", found, want)
	}
	for key, want := range map[string]int{
		created.ProcessInstanceKey: http.StatusForbidden,
		"1":                        http.StatusNotFound,
		"nothing":                  http.StatusBadRequest,
	} {
		r, _ := http.NewRequest(http.MethodGet, h.url+"/console/timers?instance="+key, strings.NewReader(""))
		r.SetBasicAuth("mia", password)
		response, err := http.DefaultClient.Do(r)
		if err != nil {
			t.Fatal(err)
		}
		_ = response.Body.Close()
		if response.StatusCode != want {
			t.Errorf("mia got %s for %q, want %d", response.Status, key, want)
		}
	}
}
