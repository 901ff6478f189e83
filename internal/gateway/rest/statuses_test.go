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

// TestEveryOperationFailsAsListed brings each operation to the failures that the contract lists for it and that have the same cause everywhere: what
// cannot be read, what is not there, a defect, and a disk that stands still while too many wait for it. Those for want of a login or of a
// permission are in TestTheMatrix.
func TestEveryOperationFailsAsListed(t *testing.T) {
	fs := newStallingFS()
	m := &matrix{t: t, site: open(t, cluster.Options{FS: fs}, APIOptions{})}
	m.happen(m.site)
	expect := func(op *contract.Operation, status int, got answer) {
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

	each(http.StatusBadRequest, func(op *contract.Operation) { expect(op, http.StatusBadRequest, m.garbled(op)) })
	each(http.StatusNotFound, func(op *contract.Operation) {
		// The variables of a tenant may be made before it is.
		if strings.Contains(op.Path, "{") && !memberSearch(op) && op.ID != "createTenantClusterVariable" {
			expect(op, http.StatusNotFound, m.about(op, "nowhere", "2251799813999999"))
		}
	})
	m.site.walk(fill(t, `
		POST /deployments {} -> 415 multipart/form-data
		POST /process-instances/<plain-open>/deletion {} -> 409
		POST /process-instances/<plain-open>/migration {"targetProcessDefinitionKey":"<plain>","mappingInstructions":[{"sourceElementId":"plain","targetElementId":"plain"}]} -> 409 'task' is active
		POST /process-instances/<plain-open>/modification {"activateInstructions":[{"elementId":"task"}]} -> 204
		POST /conditionals/evaluation {"processDefinitionKey":"2251799813999999","variables":{}} -> 404
		POST /process-instances {"processDefinitionId":"plain","awaitCompletion":true,"requestTimeout":1} -> 504`, m.keys))
	m.late(fs)
	broken := *m
	broken.site = m.site.defective()
	each(http.StatusInternalServerError, func(op *contract.Operation) {
		got, _ := broken.send(op, "nobody")
		expect(op, http.StatusInternalServerError, got)
	})

	goOn := crowd(m.site, fs, m.keys["plain-task"])
	defer goOn()
	each(http.StatusServiceUnavailable, func(op *contract.Operation) {
		if op.ID == "getStatus" { // that is no command: partitions that are busy are there
			return
		}
		got, _ := m.send(op, "nobody")
		expect(op, http.StatusServiceUnavailable, got)
	})
}

// late sends commands whose requests end before the disk has taken them.
func (m *matrix) late(fs *stallingFS) {
	m.t.Helper()
	instance := m.site.start("plain", `{}`)
	defer fs.stall()()
	m.site.behind(APIOptions{RequestTimeout: 100 * time.Millisecond}).walk(`
		PUT /element-instances/` + instance + `/variables {"variables":{"a":1}} -> 504 may still be executed
		POST /process-instances/` + instance + `/cancellation {} -> 504 may still be executed`)
}

// TestEveryMembership makes each kind of member one of each kind of body, twice, and takes it out again, twice.
func TestEveryMembership(t *testing.T) {
	m := &matrix{t: t, site: open(t, cluster.Options{}, APIOptions{})}
	m.site.walk(`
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
		out := slices.IndexFunc(contract.Operations[:], func(o contract.Operation) bool { return o.Method == http.MethodDelete && o.Path == in.Path })
		var got []int
		for _, op := range []*contract.Operation{in, in, &contract.Operations[out], &contract.Operations[out]} {
			a, _ := m.send(op, "nobody")
			got = append(got, a.status)
		}
		if want := []int{204, 409, 204, 404}; !slices.Equal(got, want) {
			t.Errorf("%s: in, in again, out, out again are answered %v, want %v", in.ID, got, want)
		}
	}
	if kinds != 12 {
		t.Errorf("%d kinds of membership", kinds)
	}
}

// memberSearch tells of the searches for members: those of what does not exist are an empty page.
func memberSearch(op *contract.Operation) bool {
	return strings.HasSuffix(op.Path, "/search") && strings.Count(op.Path, "/") == 4
}

// garbled asks with a body that is none or, where there is no body, with a key or an id that is no text.
func (m *matrix) garbled(op *contract.Operation) answer {
	switch {
	case op.RequestType == formType:
		return m.site.sendAs(op.Method, op.Path, formType+"; boundary=b", strings.NewReader("no form"))
	case op.RequestType != "":
		return m.site.send(op.Method, placeholder.ReplaceAllString(op.Path, "1"), `[]`)
	}
	return m.site.send(op.Method, placeholder.ReplaceAllString(op.Path, "%FF")+"?startTime=never&from=never", "")
}

// about asks for an operation on something else than there is.
func (m *matrix) about(op *contract.Operation, id, key string) answer {
	path := placeholder.ReplaceAllStringFunc(op.Path, func(name string) string {
		switch {
		case name == "{decisionEvaluationInstanceKey}":
			return key + "-1"
		case strings.HasSuffix(name, "Key}"):
			return key
		}
		return id
	})
	body := fill(m.t, asked[op.ID].body, m.keys)
	if body == "" && op.RequestType != "" {
		body = `{}`
	}
	return m.site.send(op.Method, path, body)
}
