package rest

import (
	"fmt"
	"net/http"
	"regexp"
	"testing"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/cluster"
	"github.com/tutti-io/tutti/internal/engine/globaltables"
	"github.com/tutti-io/tutti/internal/gateway/contract"
)

// basicAuthTransport adds credentials and the setup key to each request.
type basicAuthTransport struct {
	http.RoundTripper
	username, password string
}

func (l basicAuthTransport) RoundTrip(r *http.Request) (*http.Response, error) {
	if l.username != "" {
		r.SetBasicAuth(l.username, l.password)
	}
	r.Header.Set(setupKeyHeader, testSetupKey)
	return l.RoundTripper.RoundTrip(r)
}

// as returns a client for a user whose password is "secret".
func (s *testServer) as(username string) *testServer {
	other, client := *s, *s.client
	client.Transport = basicAuthTransport{client.Transport, username, "secret"}
	other.client = &client
	return &other
}

// openProtected starts a server with authorization checks and the administrator ada.
func openProtected(t *testing.T) *testServer {
	return openWithChecks(t, identity.Checks{Authorizations: true})
}

func openWithChecks(t *testing.T, checks identity.Checks) *testServer {
	s := open(t, cluster.Options{Checks: checks}, APIOptions{Protected: true})
	s.as("").runScript(`
		POST /setup/user {"username":"ada","password":"secret"} -> 201 ada
		POST /setup/user {"username":"eve","password":"secret"} -> 403 FORBIDDEN`)
	return s
}

// TestLastAdministratorCannotBeRemoved also checks that setup is impossible without a setup key.
func TestLastAdministratorCannotBeRemoved(t *testing.T) {
	s := openProtected(t)
	s.as("ada").runScript(`
		POST /users {"username":"bo","password":"secret"} -> 201
		POST /authorizations {"ownerType":"USER","ownerId":"bo","resourceType":"USER","resourceId":"*","permissionTypes":["DELETE"]} -> 201`)
	s.as("bo").runScript(`DELETE /users/ada -> 409 The last administrator cannot be removed`)
	s.as("ada").runScript(`
		DELETE /users/ada -> 409 INVALID_STATE
		DELETE /roles/admin/users/ada -> 409 INVALID_STATE
		POST /groups {"groupId":"crew","name":"Crew"} -> 201
		PUT /roles/admin/groups/crew -> 204
		DELETE /roles/admin/users/ada -> 409 INVALID_STATE
		PUT /groups/crew/users/ada -> 204
		DELETE /roles/admin/users/ada -> 204
		DELETE /groups/crew/users/ada -> 409 INVALID_STATE
		DELETE /roles/admin/groups/crew -> 409 INVALID_STATE
		DELETE /groups/crew -> 409 INVALID_STATE
		PUT /roles/admin/users/bo -> 204
		DELETE /groups/crew -> 204`)
	// Clients and mapping rules also count as administrators.
	s.as("bo").runScript(`
		POST /authorizations {"ownerType":"USER","ownerId":"bo","resourceType":"ROLE","resourceId":"*","permissionTypes":["UPDATE"]} -> 201
		POST /authorizations {"ownerType":"USER","ownerId":"bo","resourceType":"GROUP","resourceId":"*","permissionTypes":["UPDATE"]} -> 201
		POST /authorizations {"ownerType":"USER","ownerId":"bo","resourceType":"MAPPING_RULE","resourceId":"*","permissionTypes":["DELETE"]} -> 201
		POST /groups {"groupId":"robots","name":"Robots"} -> 201
		POST /mapping-rules {"mappingRuleId":"chief","name":"Chief","claimName":"post","claimValue":"chief"} -> 201
		PUT /roles/admin/clients/robot -> 204
		DELETE /roles/admin/users/bo -> 204
		DELETE /roles/admin/clients/robot -> 409 INVALID_STATE
		PUT /roles/admin/mapping-rules/chief -> 204
		DELETE /roles/admin/clients/robot -> 204
		DELETE /roles/admin/mapping-rules/chief -> 409 INVALID_STATE
		DELETE /mapping-rules/chief -> 409 INVALID_STATE
		PUT /groups/robots/clients/robot -> 204
		PUT /roles/admin/groups/robots -> 204
		DELETE /roles/admin/mapping-rules/chief -> 204
		DELETE /groups/robots/clients/robot -> 409 INVALID_STATE
		PUT /groups/robots/mapping-rules/chief -> 204
		DELETE /groups/robots/clients/robot -> 204
		DELETE /groups/robots/mapping-rules/chief -> 409 INVALID_STATE`)
	fresh := open(t, cluster.Options{Checks: identity.Checks{Authorizations: true}}, APIOptions{Protected: true})
	fresh.runScript(`POST /setup/user {"username":"eve","password":"x"} -> 403 requires the setup key`)
	api := NewAPI(fresh.cluster, APIOptions{Protected: true})
	if api.isSetupKey("") {
		t.Error("an empty setup key was accepted")
	}
}

// grant creates an authorization without going through HTTP.
func (s *testServer) grant(
	owner identity.Ref, with identity.Resource, id string, do ...identity.Permission,
) *identity.Authorization {
	s.t.Helper()
	v, err := s.cluster.Execute(s.t.Context(), identity.Principal{Ref: identity.Ref{Type: identity.TypeUser, ID: "ada"}},
		&globaltables.ChangeAuthorization{
			Change:        globaltables.Create,
			Authorization: identity.Authorization{Owner: owner, Resource: with, ID: id, Permissions: do},
		})
	if err != nil {
		s.t.Fatal(err)
	}
	return v.(*identity.Authorization)
}

var placeholder = regexp.MustCompile(`\{(\w+)\}`)

func TestPermissionsApplyPerProcess(t *testing.T) {
	s := openProtected(t)
	ada := s.as("ada")
	ada.runScript(`POST /users {"username":"bob","password":"secret"} -> 201`)
	ada.deploy("plain.bpmn")
	bob := s.as("bob")
	instance := ada.start("plain", `{}`)
	task := ada.taskOf(instance)
	script := `
		POST /process-instances {"processDefinitionId":"plain"} -> %[1]s
		PUT /element-instances/` + instance + `/variables {"variables":{"a":1}} -> %[2]s
		POST /user-tasks/` + task + `/assignment {"assignee":"bob"} -> %[2]s
		DELETE /user-tasks/` + task + `/assignee -> %[2]s
		PATCH /user-tasks/` + task + ` {"changeset":{"priority":7}} -> %[2]s
		POST /user-tasks/` + task + `/completion {} -> %[2]s
		POST /process-instances/` + instance + `/cancellation {} -> %[3]s`
	all := []identity.Permission{"CREATE_PROCESS_INSTANCE", "UPDATE_PROCESS_INSTANCE", "CANCEL_PROCESS_INSTANCE",
		"UPDATE_USER_TASK"}
	principal := identity.Ref{Type: identity.TypeUser, ID: "bob"}
	bob.runScript(fmt.Sprintf(script, "403 on the id of", "403 on the id of", "403 on the id of"))
	s.grant(principal, contract.ResourceTypeProcessDefinition, "other", all...)
	bob.runScript(fmt.Sprintf(script, "403 'plain' or '*'", "403 'plain' or '*'", "403 'plain' or '*'"))
	s.grant(principal, contract.ResourceTypeProcessDefinition, "plain", all...)
	bob.runScript(fmt.Sprintf(script, "200", "204", "404")) // completing the task ended the instance
}

func TestSearchesOmitUnreadableProcesses(t *testing.T) {
	s := openProtected(t)
	ada := s.as("ada")
	ada.runScript(`POST /users {"username":"bob","password":"secret"} -> 201`)
	ada.deploy("plain.bpmn")
	ada.deploy("picking.bpmn")
	secret, open := ada.start("plain", `{}`), ada.start("picking", `{}`)
	task := ada.taskOf(secret)
	bob := identity.Ref{Type: identity.TypeUser, ID: "bob"}
	s.as("bob").runScript(`
		POST /process-instances/search {} -> 200 "totalItems":0
		GET /process-instances/` + secret + ` -> 403`)
	s.grant(bob, contract.ResourceTypeProcessDefinition, "picking", "READ_PROCESS_INSTANCE", "READ_PROCESS_DEFINITION",
		"READ_USER_TASK")
	s.as("bob").runScript(`
		POST /process-instances/search {} -> 200 "totalItems":1
		POST /process-definitions/search {} -> 200 "totalItems":1
		POST /user-tasks/search {"filter":{"userTaskKey":"` + task + `"}} -> 200 "totalItems":0
		GET /process-instances/` + open + ` -> 200 "processDefinitionId":"picking"
		GET /process-instances/` + secret + ` -> 403 'plain'
		GET /user-tasks/` + task + ` -> 403 'plain'`)
	ada.runScript(`PUT /roles/task-worker/users/bob -> 204
		POST /user-tasks/` + task + `/assignment {"assignee":"bob"} -> 204`)
	s.as("bob").runScript(`
		GET /user-tasks/` + task + ` -> 200 "assignee":"bob"
		POST /user-tasks/search {"filter":{"userTaskKey":"` + task + `"}} -> 200 "totalItems":1`)
}

func TestAssigneeAndCandidatesAccessTasks(t *testing.T) {
	s := openProtected(t)
	ada := s.as("ada")
	ada.runScript(`POST /users {"username":"bob","password":"secret"} -> 201
		PUT /roles/task-worker/users/bob -> 204`)
	ada.deploy("plain.bpmn")
	task := ada.taskOf(ada.start("plain", `{}`))
	s.as("bob").runScript(`POST /user-tasks/` + task + `/completion {} -> 403`)
	ada.runScript(`PATCH /user-tasks/` + task + ` {"changeset":{"candidateUsers":["bob"]}} -> 204`)
	s.as("bob").runScript(`
		POST /user-tasks/` + task + `/assignment {"assignee":"bob"} -> 403
		POST /user-tasks/` + task + `/assignment {"assignee":"bob","allowOverride":false} -> 204
		PATCH /user-tasks/` + task + ` {"changeset":{"priority":7}} -> 403
		POST /user-tasks/` + task + `/completion {} -> 204`)
}
