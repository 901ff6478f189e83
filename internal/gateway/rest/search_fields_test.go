package rest

import (
	"encoding/json"
	"maps"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/api"
	"github.com/tutti-io/tutti/internal/gateway/contract"
	"github.com/tutti-io/tutti/internal/gateway/contract/contracttest"
)

// readOperations returns the read model's operations by ID.
func readOperations() map[string]*contract.Operation {
	h := &contract.Handlers{}
	queryHandlers{&API{}}.register(h)
	out := map[string]*contract.Operation{}
	for i := range contract.Operations {
		if op := &contract.Operations[i]; op.IsImplemented(h) {
			out[op.ID] = op
		}
	}
	return out
}

func TestEveryReadHasACase(t *testing.T) {
	remaining := readOperations()
	for _, c := range append(readCases(t, "testdata/reads.txt"), readCases(t, "testdata/agent_reads.txt")...) {
		path := strings.NewReplacer("<", "", ">", "").Replace(c.path)
		if c.status < 300 {
			delete(remaining, contracttest.Operation(httptest.NewRequest(c.method, Base+path, nil)))
		}
	}
	for id := range remaining {
		t.Errorf("%s has no case that succeeds in testdata/reads.txt", id)
	}
}

// schema is a node of the OpenAPI document.
type schema map[string]any

func (s schema) at(names ...string) schema {
	for _, name := range names {
		next, _ := s[name].(map[string]any)
		s = schema(next).resolved()
	}
	return s
}

func (s schema) resolved() schema {
	for {
		ref, ok := s["$ref"].(string)
		if !ok {
			return s
		}
		s = openAPIDocument.at(strings.Split(strings.TrimPrefix(ref, "#/"), "/")...)
	}
}

// parts returns the schema and its allOf and oneOf parts.
func (s schema) parts() []schema {
	out := []schema{s}
	for _, all := range []string{"allOf", "oneOf"} {
		list, _ := s[all].([]any)
		for _, part := range list {
			out = append(out, schema(part.(map[string]any)).resolved().parts()...)
		}
	}
	return out
}

// property returns the schema of a field.
func (s schema) property(name string) schema {
	for _, part := range s.parts() {
		if p := part.at("properties", name); len(p) > 0 {
			return p
		}
	}
	return nil
}

func (s schema) fields() (names []string) {
	for _, part := range s.parts() {
		names = slices.AppendSeq(names, maps.Keys(part.at("properties")))
	}
	slices.Sort(names)
	return slices.Compact(names)
}

func (s schema) enum() (values []string) {
	for _, part := range s.parts() {
		list, _ := part["enum"].([]any)
		for _, v := range list {
			text, _ := v.(string)
			values = append(values, text)
		}
	}
	return values
}

var openAPIDocument = func() (s schema) {
	if err := json.Unmarshal(api.OpenAPI, &s); err != nil {
		panic(err)
	}
	return s
}()

// requestSchema returns the schema of an operation's request body.
func requestSchema(op *contract.Operation) schema {
	return openAPIDocument.at("paths", op.Path, strings.ToLower(op.Method), "requestBody", "content", "application/json",
		"schema")
}

// TestEveryFieldCanBeSearchedAndSorted checks that the read model supports every filter field, operator and sort field
// of the contract.
func TestEveryFieldCanBeSearchedAndSorted(t *testing.T) {
	s, keys := openPopulated(t)
	byKey := strings.NewReplacer("{processDefinitionKey}", keys["plain"], "{processInstanceKey}", keys["hiring"],
		"{elementInstanceKey}", keys["take-element"], "{userTaskKey}", keys["review-task"],
		"{agentInstanceKey}", startAgent(s).agent)
	tried := 0
	for id, op := range readOperations() {
		if op.RequestType == "" {
			continue
		}
		t.Run(id, func(t *testing.T) {
			shape, path := requestSchema(op), byKey.Replace(op.Path)
			required := ""
			if slices.ContainsFunc(shape.parts(), func(p schema) bool {
				r, _ := p["required"].([]any)
				return slices.Contains(r, any("filter"))
			}) {
				required = `"filter":{"processDefinitionId":"plain"},`
				if id == "getProcessInstanceStatisticsByDefinition" {
					required = `"filter":{"errorHashCode":1},`
				}
			}
			if id == "getJobTypeStatistics" { // the filter is optional, but its window is not
				required = `"filter":{"from":"2030-01-01T00:00:00Z","to":"2030-01-02T00:00:00Z"},`
			}
			items := shape.property("sort").at("items")
			for _, field := range items.property("field").enum() {
				for _, order := range []string{"ASC", "DESC"} {
					tried++
					if got := s.send(op.Method, path, `{`+required+`"sort":[{"field":"`+field+`","order":"`+order+
						`"}]}`); got.status != http.StatusOK {
						t.Errorf("sort by %s: %v", field, got)
					}
				}
			}
			for _, field := range shape.property("filter").fields() {
				tried += filterBy(t, s, op.Method, path, field, required == "")
			}
		})
	}
	if tried < 1500 {
		t.Errorf("only %d requests were tried: are the schemas still read?", tried)
	}
}

// sampleValues contains a valid value for every filter field.
var sampleValues = []string{`"2251799813685249"`, `"a"`, `7`, `true`, `"2030-01-01T00:00:00Z"`, `"ACTIVE"`, `"CREATED"`,
	`"SERVICE_TASK"`, `"JOB_NO_RETRIES"`, `"BPMN_ELEMENT"`,
	`"UNSPECIFIED"`, `"EVALUATED"`, `"DECISION_TABLE"`, `"ASSIGN"`, `"SUCCESS"`, `"ANONYMOUS"`, `"USER_TASK"`, `"ADMIN"`,
	`"RESOLVE_INCIDENT"`, `"2251799813685249-1"`, `"EXTERNAL_AGENT"`, `"IDLE"`, `"USER"`, `"PENDING"`, `["1"]`,
	`["a"]`, `"START_EVENT"`, `[{"name":"a","value":"1"}]`,
	`[{"processInstanceKey":"2251799813685249"}]`}

// filterBy tries every operator on a field and returns how many requests that took.
func filterBy(t *testing.T, s *testServer, method, path, field string, free bool) (tried int) {
	send := func(condition string) bool {
		tried++
		got := s.send(method, path, `{"filter":{"`+field+`":`+condition+`}}`)
		if got.status != http.StatusOK &&
			(got.status != http.StatusBadRequest || free && !strings.Contains(got.text("detail"), "filter")) {
			t.Errorf("%s: %s: %v", field, condition, got)
		}
		return got.status == http.StatusOK
	}
	value := ""
	for _, v := range sampleValues {
		if send(v) {
			value = v
			break
		}
	}
	if value == "" {
		if free {
			t.Errorf("%s: no value is accepted", field)
		}
		return tried
	}
	if send(`{"$eq":` + value + `}`) {
		for _, op := range []string{`"$neq":` + value, `"$exists":true`, `"$exists":false`, `"$in":[` + value + `]`,
			`"$in":[]`} {
			if !send(`{` + op + `}`) {
				t.Errorf("%s does not accept %s", field, op)
			}
		}
		// Fields that lack these operators must return 400.
		for _, op := range []string{`"$like":"a*"`, `"$notIn":[` + value + `]`, `"$gt":` + value, `"$gte":` + value,
			`"$lt":` + value, `"$lte":` + value} {
			send(`{` + op + `}`)
		}
	}
	return tried
}
