package rest

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/cluster"
)

// commandScript runs requests that depend on each other. The expected values come from the API reference.
type commandScript struct {
	*testServer
	keys map[string]string // values of the placeholders <name>
}

// openCommandScript starts a server whose clock is pinned to 2030-01-01, which is 1893456000000 in Unix milliseconds.
func openCommandScript(t *testing.T, partitions int32) commandScript {
	s := commandScript{open(t, cluster.Options{Partitions: partitions}, APIOptions{}), map[string]string{}}
	s.must("PUT", "/clock", `{"timestamp":1893456000000}`)
	return s
}

// run executes one step per line, each after the cluster has become idle:
//
//	METHOD path body -> status, and optionally a part of the response or a JSON pattern
//	search entity filter -> JSON pattern of the items
//	start process variables -> name for the key of the instance
//	activate type -> name for the key of the job; name-element is its element instance
//	active instance -> sorted ids of the active elements
//	variables scope -> sorted name=value pairs
//
// Patterns are those of mismatches. In addition, the string "@name" defines the placeholder <name>.
func (s commandScript) run(script string) {
	s.t.Helper()
	for line := range strings.Lines(lineContinuation.ReplaceAllString(script, "")) {
		if line = strings.TrimSpace(line); line == "" || strings.HasPrefix(line, "#") {
			continue
		}
		if _, err := s.cluster.WaitIdle(s.t.Context()); err != nil {
			s.t.Fatal(err)
		}
		step, want, _ := strings.Cut(expandKeys(s.t, line, s.keys), " ->")
		words := append(strings.SplitN(strings.TrimSpace(step), " ", 3), "")
		if got, ok := s.runStep(words[0], words[1], words[2], strings.TrimSpace(want)); !ok {
			s.t.Errorf("%s\n  got %v", line, got)
		}
	}
}

func (s commandScript) runStep(verb, target, body, want string) (got any, ok bool) {
	s.t.Helper()
	list := func(entity, filter string, format func(item testResponse) string) (any, bool) {
		var found []string
		for _, item := range s.must("POST", "/"+entity+"/search", `{"filter":`+filter+`}`).at("items").([]any) {
			found = append(found, format(testResponse{body: item}))
		}
		slices.Sort(found)
		return found, strings.Join(found, " ") == want
	}
	switch verb {
	case "search":
		return s.runStep("POST", "/"+target+"/search", `{"filter":`+body+`}`, `200 {"items":`+want+`}`)
	case "start":
		s.keys[want] = s.start(target, body)
		return nil, true
	case "activate":
		job := s.activateJob(target)
		s.keys[want], s.keys[want+"-element"] = job.text("jobs", 0, "jobKey"), job.text("jobs", 0, "elementInstanceKey")
		return nil, true
	case "active":
		return list("element-instances", `{"state":"ACTIVE","processInstanceKey":"`+target+`"}`,
			func(item testResponse) string { return item.text("elementId") })
	case "variables":
		return list("variables", `{"scopeKey":"`+target+`"}`,
			func(item testResponse) string { return item.text("name") + "=" + item.text("value") })
	}
	response := s.send(verb, target, body)
	status, want, _ := strings.Cut(want, " ")
	if fmt.Sprint(response.status) != status {
		return response, false
	}
	if !strings.HasPrefix(want, "{") {
		return response, strings.Contains(response.String(), want)
	}
	var pattern any
	decoder := json.NewDecoder(strings.NewReader(want))
	decoder.UseNumber()
	if err := decoder.Decode(&pattern); err != nil {
		s.t.Fatalf("%s: %v", want, err)
	}
	problems := mismatches(s.bind(pattern, response), response.body, "")
	return fmt.Sprint(problems, " in ", response), problems == nil
}

// bind stores the values of got that pattern names with "@name", and replaces those strings by "*".
func (s commandScript) bind(pattern any, got testResponse) any {
	switch p := pattern.(type) {
	case map[string]any:
		for name := range p {
			p[name] = s.bind(p[name], testResponse{body: got.at(name)})
		}
	case []any:
		for i := range p {
			p[i] = s.bind(p[i], testResponse{body: got.at(i)})
		}
	case string:
		if name, ok := strings.CutPrefix(p, "@"); ok {
			s.keys[name] = got.text()
			return "*"
		}
	}
	return pattern
}

// deployModel deploys a process and stores its key as <id-definition>. The model can refer to the messages m and n,
// the signal s and the error e, whose names equal their ids.
func (s commandScript) deployModel(id string, elements ...string) {
	s.t.Helper()
	got := s.deployFiles(id+".bpmn", `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
		xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" id="definitions" targetNamespace="t">
		<message id="m" name="m"><extensionElements><zeebe:subscription correlationKey="=k"/></extensionElements></message>
		<message id="n" name="n"/><signal id="s" name="s"/><error id="e" errorCode="e"/>
		<process id="`+id+`" isExecutable="true">`+strings.Join(elements, "")+`</process></definitions>`)
	if got.status != 200 {
		s.t.Fatal(got)
	}
	s.keys[id+"-definition"] = got.text("deployments", 0, "processDefinition", "processDefinitionKey")
}

// flowChain returns the sequence flows that connect elements in order.
func flowChain(ids ...string) (xml string) {
	for i := 1; i < len(ids); i++ {
		xml += fmt.Sprintf(`<sequenceFlow id="%s-%s" sourceRef="%[1]s" targetRef="%[2]s"/>`, ids[i-1], ids[i])
	}
	return xml
}

// startChain returns a none start event and the sequence flows from it through the elements.
func startChain(ids ...string) string {
	start := "before-" + ids[0]
	return `<startEvent id="` + start + `"/>` + flowChain(append([]string{start}, ids...)...)
}

// jobTask returns a service task whose job type is its id.
func jobTask(id string, children ...string) string {
	return `<serviceTask id="` + id + `"><extensionElements><zeebe:taskDefinition type="` + id + `"/></extensionElements>` +
		strings.Join(children, "") + `</serviceTask>`
}

// twoIterations makes an activity a parallel multi-instance activity with the variable i.
const twoIterations = `<multiInstanceLoopCharacteristics><extensionElements>
	<zeebe:loopCharacteristics inputCollection="=[1,2]" inputElement="i"/></extensionElements>
	</multiInstanceLoopCharacteristics>`

// callOf returns the call activity "call".
func callOf(process string) string {
	return `<callActivity id="call"><extensionElements><zeebe:calledElement processId="` + process +
		`"/></extensionElements></callActivity>`
}
