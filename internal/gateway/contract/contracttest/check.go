package contracttest

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"mime"
	"net/http"
	"slices"
	"strconv"
	"sync"
	"testing"

	"github.com/tutti-io/tutti/api"
	"github.com/tutti-io/tutti/internal/gateway/contract"
)

// Check fails the test if an operation's response violates the contract.
func Check(t testing.TB, operationID string, status int, header http.Header, body []byte) {
	t.Helper()
	recordOutcome(Outcome{operationID, status})
	for _, problem := range Problems(operationID, status, header, body) {
		t.Errorf("%s returned %d: %s\n%s", operationID, status, problem, excerpt(body))
	}
}

func excerpt(body []byte) []byte {
	const limit = 2000
	if len(body) > limit {
		return append(bytes.Clone(body[:limit]), "…"...)
	}
	return body
}

// Problems returns the contract violations of a response.
func Problems(operationID string, status int, header http.Header, body []byte) []string {
	doc := loadSpec()
	op := doc.operations[operationID]
	if op == nil {
		return []string{"the contract has no such operation"}
	}
	response, ok := asObject(op["responses"])[strconv.Itoa(status)].(map[string]any)
	if !ok && !slices.Contains(universalStatuses, status) {
		return []string{"the contract does not list this status"}
	}
	mediaType, _, _ := mime.ParseMediaType(header.Get("Content-Type"))
	content := asObject(response["content"])
	if status >= 400 && (mediaType != "application/json" || content[mediaType] == nil) {
		return doc.checkProblem(status, header, body)
	}
	if status == http.StatusNoContent || len(content) == 0 {
		if len(body) > 0 {
			return []string{"there must be no body"}
		}
		return nil
	}
	if schemaOf, ok := content["application/json"].(map[string]any); ok &&
		asObject(schemaOf["schema"])["type"] != "string" {
		if mediaType != "application/json" {
			return []string{fmt.Sprintf("the content type is %q, not application/json", mediaType)}
		}
		return doc.checkBody(asObject(schemaOf["schema"]), body)
	}
	if _, ok := content[mediaType]; !ok && content["application/octet-stream"] == nil &&
		content["application/json"] == nil {
		return []string{fmt.Sprintf("the content type %q is not one the contract lists", mediaType)}
	}
	return nil
}

// universalStatuses are the error statuses that any operation may return, even if the contract does not list them.
var universalStatuses = []int{405, 413, 415, 500, 501, 503, 504}

// checkProblem checks that an error response is a complete problem detail.
func (d *spec) checkProblem(status int, header http.Header, body []byte) []string {
	if mediaType, _, _ := mime.ParseMediaType(header.Get("Content-Type")); mediaType != contract.ProblemType {
		return []string{fmt.Sprintf("the content type is %q, not %s", mediaType, contract.ProblemType)}
	}
	problems := d.checkBody(map[string]any{"$ref": "#/components/schemas/ProblemDetail"}, body)
	if len(problems) > 0 {
		return problems
	}
	var p struct {
		Status                  int
		Title, Detail, Instance string
	}
	if err := json.Unmarshal(body, &p); err != nil {
		return []string{err.Error()}
	}
	if p.Status != status {
		problems = append(problems, fmt.Sprintf("the problem detail has status %d", p.Status))
	}
	if p.Title == "" || p.Detail == "" || p.Instance == "" {
		problems = append(problems, "title, detail and instance must not be empty")
	}
	return problems
}

// checkBody validates a JSON body against a schema.
func (d *spec) checkBody(schema map[string]any, body []byte) []string {
	if err := contract.CheckJSON(body); err != nil {
		return []string{err.Error()}
	}
	decoder := json.NewDecoder(bytes.NewReader(body))
	decoder.UseNumber()
	var value any
	if err := decoder.Decode(&value); err != nil {
		return []string{err.Error()}
	}
	c := &validator{spec: d}
	c.checkValue(schema, value, "")
	return c.problems
}

// spec is the parsed OpenAPI document.
type spec struct {
	root       map[string]any
	operations map[string]map[string]any
}

// loadSpec returns Camunda's contract with the operations and schemas of Tutti's own document added.
var loadSpec = sync.OnceValue(func() *spec {
	own := parseDocument(api.Tutti)
	d := &spec{root: parseDocument(api.OpenAPI), operations: map[string]map[string]any{}}
	maps.Copy(asObject(asObject(d.root["components"])["schemas"]), asObject(asObject(own["components"])["schemas"]))
	for _, document := range []map[string]any{d.root, own} {
		for _, path := range asObject(document["paths"]) {
			for _, op := range asObject(path) {
				id, _ := asObject(op)["operationId"].(string)
				d.operations[id] = asObject(op)
			}
		}
	}
	return d
})

func parseDocument(text []byte) (root map[string]any) {
	decoder := json.NewDecoder(bytes.NewReader(text))
	decoder.UseNumber()
	if err := decoder.Decode(&root); err != nil {
		panic(fmt.Sprintf("contracttest: the contract is not valid JSON: %v", err))
	}
	return root
}

func asObject(v any) map[string]any {
	m, _ := v.(map[string]any)
	return m
}
