package rest

import (
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/tutti-io/tutti/internal/cluster"
	"github.com/tutti-io/tutti/internal/gateway/contract"
)

// TestEveryOperationFailsAsListed provokes each operation's generic errors: malformed input, unknown entity, internal
// error and overload. TestAuthorizationMatrix covers 401 and 403.
func TestEveryOperationFailsAsListed(t *testing.T) {
	fs := newStallingFS()
	m := &matrix{t: t, server: open(t, cluster.Options{FS: fs}, APIOptions{Secrets: testSecrets})}
	m.populate(m.server)
	expect := func(op *contract.Operation, status int, got testResponse) {
		t.Helper()
		if got.status != status {
			t.Errorf("%s: want %d, got %.300s", op.ID, status, got)
		}
	}
	each := func(status int, run func(op *contract.Operation)) {
		for i := range contract.Operations {
			if op := &contract.Operations[i]; slices.Contains(op.Statuses, status) {
				run(op)
			}
		}
	}

	each(http.StatusBadRequest, func(op *contract.Operation) { expect(op, http.StatusBadRequest, m.sendMalformed(op)) })
	each(http.StatusNotFound, func(op *contract.Operation) {
		if strings.Contains(op.Path, "{") && !isMemberSearch(op) && !isClusterOperation(op) {
			expect(op, http.StatusNotFound, m.sendWithIDs(op, "nowhere", "2251799813999999"))
		}
	})
	m.server.runScript(expandKeys(t, `
		POST /deployments {} -> 415 multipart/form-data
		POST /process-instances/<plain-open>/deletion {} -> 409
		POST /process-instances/<plain-open>/migration {"targetProcessDefinitionKey":"<plain>","mappingInstructions":[{"sourceElementId":"plain","targetElementId":"plain"}]} -> 409 'task' is active
		POST /process-instances/<plain-open>/modification {"activateInstructions":[{"elementId":"task"}]} -> 204
		POST /conditionals/evaluation {"processDefinitionKey":"2251799813999999","variables":{}} -> 404
		POST /process-instances {"processDefinitionId":"plain","awaitCompletion":true,"requestTimeout":1} -> 504`, m.keys))
	m.checkTimeouts(fs)
	broken := *m
	broken.server = m.server.withPanickingHandlers()
	each(http.StatusInternalServerError, func(op *contract.Operation) {
		got, _ := broken.send(op, "anonymous")
		expect(op, http.StatusInternalServerError, got)
	})

	resume := overloadPartition(m.server, fs, m.keys["plain-task"])
	defer resume()
	each(http.StatusServiceUnavailable, func(op *contract.Operation) {
		if op.Method == http.MethodGet || isClusterOperation(op) || op.ID == "listSecrets" { // only commands are affected
			return
		}
		got, _ := m.send(op, "anonymous")
		expect(op, http.StatusServiceUnavailable, got)
	})
}

// checkTimeouts sends commands that time out while the disk is stalled.
func (m *matrix) checkTimeouts(fs *stallingFS) {
	m.t.Helper()
	instance := m.server.start("plain", `{}`)
	defer fs.stall()()
	m.server.withOptions(APIOptions{RequestTimeout: 100 * time.Millisecond}).runScript(`
		PUT /element-instances/` + instance + `/variables {"variables":{"a":1}} -> 504 may still be executed
		POST /process-instances/` + instance + `/cancellation {} -> 504 may still be executed`)
}

// TestEveryMembership adds and removes every kind of member twice.
func TestEveryMembership(t *testing.T) {
	m := &matrix{t: t, server: open(t, cluster.Options{}, APIOptions{})}
	m.server.runScript(`
		POST /users {"username":"bo","password":"x"} -> 201
		POST /groups {"groupId":"crew","name":"Crew"} -> 201
		POST /roles {"roleId":"clerk","name":"Clerk"} -> 201
		POST /tenants {"tenantId":"north","name":"North"} -> 201
		POST /mapping-rules {"mappingRuleId":"ops","name":"Ops","claimName":"team","claimValue":"ops"} -> 201`)
	kinds := 0
	for i := range contract.Operations {
		in := &contract.Operations[i]
		if !strings.HasPrefix(in.ID, "assign") || strings.Count(in.Path, "{") != 2 {
			continue
		}
		kinds++
		out := slices.IndexFunc(contract.Operations[:], func(o contract.Operation) bool {
			return o.Method == http.MethodDelete && o.Path == in.Path
		})
		var got []int
		for _, op := range []*contract.Operation{in, in, &contract.Operations[out], &contract.Operations[out]} {
			a, _ := m.send(op, "anonymous")
			got = append(got, a.status)
		}
		if want := []int{204, 409, 204, 404}; !slices.Equal(got, want) {
			t.Errorf("%s: add, add, remove, remove returned %v, want %v", in.ID, got, want)
		}
	}
	if kinds != 12 {
		t.Errorf("%d kinds of membership", kinds)
	}
}

// isMemberSearch reports whether op searches members, which returns an empty page instead of 404.
func isMemberSearch(op *contract.Operation) bool {
	return strings.HasSuffix(op.Path, "/search") && strings.Count(op.Path, "/") == 4
}

// sendMalformed calls an operation with an invalid body or, if it has no body, invalid parameters.
func (m *matrix) sendMalformed(op *contract.Operation) testResponse {
	switch {
	case op.RequestType == formContentType:
		return m.server.sendAs(op.Method, op.Path, formContentType+"; boundary=b", strings.NewReader("no form"))
	case op.RequestType != "":
		return m.server.send(op.Method, placeholder.ReplaceAllString(op.Path, "1"), `[]`)
	}
	return m.server.send(op.Method, placeholder.ReplaceAllString(op.Path, "%FF")+
		"?startTime=never&from=never&prefix=never&soft=never", "")
}

// sendWithIDs calls an operation with the given ID or key in all path parameters.
func (m *matrix) sendWithIDs(op *contract.Operation, id, key string) testResponse {
	path := placeholder.ReplaceAllStringFunc(op.Path, func(name string) string {
		switch {
		case name == "{decisionEvaluationInstanceKey}":
			return key + "-1"
		case strings.HasSuffix(name, "Key}"):
			return key
		}
		return id
	})
	body := expandKeys(m.t, sampleRequests[op.ID].body, m.keys)
	if body == "" && op.RequestType != "" {
		body = `{}`
	}
	return m.server.send(op.Method, path, body)
}
