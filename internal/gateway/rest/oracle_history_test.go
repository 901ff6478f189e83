package rest

import (
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"time"
)

// object is a JSON object.
type object = map[string]any

func toJSON(v any) string {
	text, err := json.Marshal(v)
	if err != nil {
		panic(err)
	}
	return string(text)
}

func oneOf[T any](r *rand.Rand, values ...T) T { return values[r.IntN(len(values))] }

// someOf returns each value with a probability of one half.
func someOf[T any](r *rand.Rand, values ...T) []T {
	return slices.DeleteFunc(append([]T{}, values...), func(T) bool { return r.IntN(2) == 0 })
}

// The names that a random history uses.
var (
	oracleTenants   = []string{"<default>", "red"}
	oracleProcesses = []string{"alpha", "beta", "gamma"}
	oracleUsers     = []string{"ann", "bob", "cy"}
	oracleGroups    = []string{"hr", "law"}
	// "Aa" and "BB" have the same hash code.
	oracleErrors = []string{"Aa", "BB", "POST failed: Connection refused", "connection REFUSED", "Größe 5 * 3?", ""}
)

// randomHistory sends random commands to the engine, as an administrator of all tenants.
type randomHistory struct {
	*testServer
	rand        *rand.Rand
	now         time.Duration // since noon
	deployments int
}

// historyActions lists the commands of a history with their weights. Each reports whether the engine accepted it.
var historyActions = map[string]struct {
	weight int
	run    func(*randomHistory) bool
}{
	"start":             {8, (*randomHistory).startInstance},
	"complete a job":    {7, (*randomHistory).completeJob},
	"fail a job":        {4, (*randomHistory).failJob},
	"report an agent":   {2, (*randomHistory).reportAgent},
	"publish a message": {4, (*randomHistory).publishMessage},
	"migrate":           {5, (*randomHistory).migrate},
	"modify":            {2, (*randomHistory).modify},
	"deploy":            {1, func(h *randomHistory) bool { return h.deployVersion(h.tenant(), h.process()) }},
	"batch operation":   {1, (*randomHistory).runBatchOperation},
	"complete a task":   {4, (*randomHistory).completeTask},
	"assign a task": {2, func(h *randomHistory) bool {
		return h.try("POST", "/user-tasks/"+h.openTask()+"/assignment", object{"assignee": oneOf(h.rand, oracleUsers...)})
	}},
	"update a task": {2, func(h *randomHistory) bool {
		return h.try("PATCH", "/user-tasks/"+h.openTask(), object{"changeset": object{"priority": h.rand.IntN(101),
			oneOf(h.rand, "dueDate", "followUpDate"): noon.Add(h.now + time.Hour), "candidateGroups": h.groups()}})
	}},
	"set a variable": {2, func(h *randomHistory) bool {
		element := h.pick("element-instances", `{"state":"ACTIVE"}`).text("elementInstanceKey")
		return h.try("PUT", "/element-instances/"+element+"/variables",
			object{"local": h.rand.IntN(2) == 0, "variables": object{oneOf(h.rand, "note", "extra"): h.value()}})
	}},
	"resolve an incident": {2, func(h *randomHistory) bool {
		incident := h.pick("incidents", `{"state":"ACTIVE","errorType":"JOB_NO_RETRIES"}`)
		return h.try("PATCH", "/jobs/"+incident.text("jobKey"), object{"changeset": object{"retries": 2, "priority": 3}}) &&
			h.try("POST", "/incidents/"+incident.text("incidentKey")+"/resolution", object{})
	}},
	"evaluate a decision": {1, func(h *randomHistory) bool {
		return h.try("POST", "/decision-definitions/evaluation", object{"tenantId": h.tenant(),
			"decisionDefinitionId": "rate", "variables": object{"amount": oneOf(h.rand, 5, 500)}})
	}},
	"cancel":  {2, func(h *randomHistory) bool { return h.changeAny(`"ACTIVE"`, "cancellation") }},
	"suspend": {2, func(h *randomHistory) bool { return h.changeAny(`"ACTIVE"`, "suspension") }},
	"resume":  {1, func(h *randomHistory) bool { return h.changeAny(`"SUSPENDED"`, "resumption") }},
	"delete an instance": {1, func(h *randomHistory) bool {
		return h.changeAny(`{"$in":["COMPLETED","TERMINATED"]}`, "deletion")
	}},
	"delete a decision instance": {1, func(h *randomHistory) bool {
		key := h.pick("decision-instances", `{}`).text("decisionEvaluationKey")
		return h.try("POST", "/decision-instances/"+key+"/deletion", object{})
	}},
	"delete a definition": {1, func(h *randomHistory) bool {
		d := h.pick("process-definitions", `{"state":"ACTIVE"}`)
		return h.deployVersion(d.text("tenantId"), d.text("processDefinitionId")) && h.try("POST",
			"/resources/"+d.text("processDefinitionKey")+"/deletion", object{"deleteHistory": h.rand.IntN(2) == 0})
	}},
}

// run deploys the models and runs the actions in random order: for a number of rounds, and until each has succeeded.
func (h *randomHistory) run(rounds int) {
	h.pinClock(h.now)
	for _, tenant := range oracleTenants {
		for _, id := range oracleProcesses {
			h.deployVersion(tenant, id)
		}
	}
	var round []string
	for _, name := range slices.Sorted(maps.Keys(historyActions)) {
		round = append(round, slices.Repeat([]string{name}, historyActions[name].weight)...)
	}
	missing := maps.Clone(historyActions)
	for n := 0; n < rounds || len(missing) > 0; n++ {
		if n > rounds+20 {
			h.t.Fatalf("these actions never succeed: %v", slices.Sorted(maps.Keys(missing)))
		}
		h.rand.Shuffle(len(round), func(i, j int) { round[i], round[j] = round[j], round[i] })
		for _, name := range round {
			if historyActions[name].run(h) {
				delete(missing, name)
			}
			if h.rand.IntN(4) == 0 { // other commands share a time, and the clock sometimes goes back
				h.now += time.Duration(h.rand.IntN(100_000)-20_000) * time.Millisecond
				h.pinClock(h.now)
			}
			h.waitIdle()
		}
	}
}

func (h *randomHistory) waitIdle() {
	if _, err := h.cluster.WaitIdle(h.t.Context()); err != nil {
		h.t.Fatal(err)
	}
}

// try sends a command and reports whether it succeeded. It skips a path with an empty key.
func (h *randomHistory) try(method, path string, body object) bool {
	if strings.Contains(path, "//") || strings.HasSuffix(path, "/") {
		return false
	}
	got := h.send(method, path, toJSON(body))
	if got.status >= 500 {
		h.t.Fatalf("%s %s %s: %v", method, path, toJSON(body), got)
	}
	return got.status < 300
}

// pick returns a random match of a search. Its fields are empty if there is none.
func (h *randomHistory) pick(entity, filter string) testResponse {
	items := h.must("POST", "/"+entity+"/search", `{"filter":`+filter+`}`).at("items").([]any)
	if len(items) == 0 {
		return testResponse{}
	}
	return testResponse{body: oneOf(h.rand, items...)}
}

func (h *randomHistory) tenant() string   { return oneOf(h.rand, oracleTenants...) }
func (h *randomHistory) process() string  { return oneOf(h.rand, oracleProcesses...) }
func (h *randomHistory) groups() []string { return someOf(h.rand, oracleGroups...) }
func (h *randomHistory) order() string    { return oneOf(h.rand, "A-1", "A-2", "b-3") }

func (h *randomHistory) openTask() string {
	return h.pick("user-tasks", `{"state":"CREATED"}`).text("userTaskKey")
}

// value returns a variable's value. Some differ only after the indexed prefix, and some searches truncate.
func (h *randomHistory) value() any {
	long := strings.Repeat("long ", 10)
	if h.rand.IntN(25) == 0 {
		return strings.Repeat(long, 170)
	}
	return oneOf[any](h.rand, 5, 500, true, nil, "", "a*b", "Müller", long+"1", long+"2", []int{1, 2})
}

func (h *randomHistory) variables() object {
	return object{"branches": someOf(h.rand, "task", "task", "loop", "call", "agent"), "order": h.order(),
		"amount": oneOf(h.rand, 5, 500), "items": oneOf[any](h.rand, []int{1, 2}, []int{1, 2, 3}, []int{}, "no list"),
		"groups": h.groups(), "users": someOf(h.rand, oracleUsers...), oneOf(h.rand, "note", "extra"): h.value()}
}

func (h *randomHistory) deployVersion(tenant, id string) bool {
	read := func(name string) string {
		content, err := os.ReadFile("testdata/files/" + name)
		if err != nil {
			h.t.Fatal(err)
		}
		return string(content)
	}
	h.deployments++
	model := strings.NewReplacer("{id}", id, "{name}", oneOf(h.rand, "", "Sales", "Support"),
		"{tag}", oneOf(h.rand, "spring", "fall"), "{form}", oneOf(h.rand, "", `<zeebe:formDefinition formId="hire"/>`),
	).Replace(read("oracle.bpmn"))
	revision := fmt.Sprintf("<!-- %d -->", h.deployments)
	var parts []string
	for name, content := range map[string]string{id + ".bpmn": model + revision, "hire.form": read("hire.form"),
		"rating.dmn": read("rating.dmn") + revision, id + ".txt": revision} {
		parts = append(parts, "resources="+name+": "+content)
	}
	slices.Sort(parts)
	h.expect(h.upload("/deployments", append(parts, "tenantId: "+tenant)...), 200)
	return true
}

func (h *randomHistory) startInstance() bool {
	d := h.pick("process-definitions", `{"state":"ACTIVE"}`)
	body := object{"processDefinitionKey": d.text("processDefinitionKey"), "tenantId": d.text("tenantId"),
		"variables": h.variables(), "tags": someOf(h.rand, "urgent", "t:1")}
	if h.rand.IntN(2) == 0 {
		body["businessId"] = h.order()
	}
	return h.try("POST", "/process-instances", body)
}

func (h *randomHistory) activate(jobType string) testResponse {
	return h.activateFor(jobType, oneOf(h.rand, "w1", "w2"))
}

func (h *randomHistory) activateFor(jobType, worker string) testResponse {
	return testResponse{body: h.must("POST", "/jobs/activation", toJSON(object{"type": jobType, "maxJobsToActivate": 1,
		"timeout": 60_000, "requestTimeout": -1, "worker": worker, "tenantIds": oracleTenants,
		"withLease": jobType == "answer"})).at("jobs", 0)}
}

func (h *randomHistory) completeJob() bool {
	return h.try("POST", "/jobs/"+h.activate("work").text("jobKey")+"/completion", object{})
}

// completeTask also runs the task's listener, for which the request waits.
func (h *randomHistory) completeTask() bool {
	task, status := h.openTask(), make(chan int, 1)
	if task == "" {
		return false
	}
	body, result := toJSON(object{"variables": object{"note": h.value()}}), object{"type": "userTask"}
	if h.rand.IntN(4) == 0 {
		result["denied"], result["deniedReason"] = true, "not yet"
	}
	go func() { status <- h.send("POST", "/user-tasks/"+task+"/completion", body).status }()
	for len(status) == 0 {
		h.try("POST", "/jobs/"+h.activateFor("check", "w1").text("jobKey")+"/completion", object{"result": result})
	}
	return <-status < 300
}

func (h *randomHistory) failJob() bool {
	path, message := "/jobs/"+h.activate("work").text("jobKey"), oneOf(h.rand, oracleErrors...)
	if h.rand.IntN(5) == 0 {
		return h.try("POST", path+"/error", object{"errorCode": oneOf(h.rand, "E1", "E2"), "errorMessage": message})
	}
	return h.try("POST", path+"/failure",
		object{"retries": h.rand.IntN(3) / 2, "retryBackOff": 600_000, "errorMessage": message})
}

func (h *randomHistory) reportAgent() bool {
	activated := h.activate("answer")
	job := agentJob{activated.text("jobKey"), activated.text("elementInstanceKey"), activated.text("jobLeaseToken")}
	if job.key == "" {
		return false
	}
	got := h.send("POST", "/agent-instances", job.report(setupItem, historyItem("question", "USER")))
	if h.rand.IntN(3) > 0 {
		h.try("POST", "/jobs/"+job.key+"/completion", object{"jobLeaseToken": job.lease})
	}
	return got.status < 300
}

func (h *randomHistory) publishMessage() bool {
	body := object{"tenantId": h.tenant(), "name": "start-" + h.process(), "variables": h.variables()}
	if h.rand.IntN(4) > 0 {
		s := h.pick("message-subscriptions",
			`{"messageSubscriptionType":"PROCESS_EVENT","messageSubscriptionState":{"$neq":"DELETED"}}`)
		body = object{"tenantId": s.text("tenantId"), "name": s.text("messageName"),
			"correlationKey": s.text("correlationKey")}
	}
	return h.try("POST", "/messages/publication", body)
}

// migrate moves an instance to another version or another process.
func (h *randomHistory) migrate() bool {
	instance := h.pick("process-instances", `{"state":"ACTIVE"}`)
	if instance.body == nil {
		return false
	}
	target := h.pick("process-definitions", toJSON(object{"state": "ACTIVE", "tenantId": instance.text("tenantId")}))
	var mappings []object
	for _, id := range strings.Fields("review noted work sub each paid call answer pause") {
		mappings = append(mappings, object{"sourceElementId": id, "targetElementId": id})
	}
	return h.try("POST", "/process-instances/"+instance.text("processInstanceKey")+"/migration",
		object{"targetProcessDefinitionKey": target.text("processDefinitionKey"), "mappingInstructions": mappings}) &&
		target.text("processDefinitionId") != instance.text("processDefinitionId")
}

func (h *randomHistory) modify() bool {
	instance := h.pick("process-instances", `{"state":"ACTIVE"}`).at("processInstanceKey")
	element := h.pick("element-instances", toJSON(object{"state": "ACTIVE", "processInstanceKey": instance}))
	return h.try("POST", "/process-instances/"+element.text("processInstanceKey")+"/modification", object{
		"terminateInstructions": []object{{"elementInstanceKey": element.text("elementInstanceKey")}},
		"activateInstructions":  []object{{"elementId": oneOf(h.rand, "review", "work", "sub", "paid")}}})
}

// changeAny applies an operation to a root instance whose state matches a condition.
func (h *randomHistory) changeAny(state, operation string) bool {
	instance := h.pick("process-instances", `{"parentProcessInstanceKey":{"$exists":false},"state":`+state+`}`)
	return h.try("POST", "/process-instances/"+instance.text("processInstanceKey")+"/"+operation, object{})
}

func (h *randomHistory) runBatchOperation() bool {
	path, filter := "/process-instances/"+oneOf(h.rand, "cancellation", "suspension", "resumption", "deletion"),
		object{"businessId": h.order(), "tags": []string{"urgent"}}
	if h.rand.IntN(4) == 0 {
		path, filter = "/decision-instances/deletion", object{"decisionDefinitionVersion": 1 + h.rand.IntN(5)}
	}
	return fmt.Sprint(h.awaitBatchOperation(h.must("POST", path, toJSON(object{"filter": filter}))).at(
		"operationsTotalCount")) != "0"
}
