package rest

import (
	"bytes"
	"encoding/base64"
	"net/http"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/cluster"
	"github.com/tutti-io/tutti/internal/gateway/contract"
)

func TestTaskWorkerCannotUseTasksOfOthers(t *testing.T) {
	s := openProtected(t)
	ada := s.as("ada")
	ada.deploy("plain.bpmn")
	task := "/user-tasks/" + ada.taskOf(ada.start("plain", `{"salary":1}`))
	ada.runScript(`
		POST /users {"username":"bo","password":"secret"} -> 201
		PUT /roles/task-worker/users/bo -> 204`)
	const refused = `
		POST /user-tasks/search {} -> 200 "totalItems":0
		POST /variables/search {} -> 200 "totalItems":0
		GET TASK -> 403
		GET TASK/form -> 403
		POST TASK/variables/search {} -> 403
		POST TASK/assignment {"assignee":"bo","allowOverride":false} -> 403
		POST TASK/completion {} -> 403`
	for _, change := range []string{
		`GET TASK -> 200`, // the task has no candidates
		`PATCH TASK {"changeset":{"candidateUsers":["cy"],"candidateGroups":["bo"]}} -> 204`,
		`POST TASK/assignment {"assignee":"cy"} -> 204`,
	} {
		ada.runScript(strings.ReplaceAll(change, "TASK", task))
		s.as("bo").runScript(strings.ReplaceAll(refused, "TASK", task))
	}
}

func TestStarterCannotReadSecrets(t *testing.T) {
	s := openProtected(t).withOptions(APIOptions{Protected: true, Secrets: testSecrets})
	ada := s.as("ada")
	ada.runScript(`POST /users {"username":"bo","password":"secret"} -> 201`)
	s.grant(identity.Ref{Type: identity.TypeUser, ID: "bo"}, contract.ResourceTypeProcessDefinition, identity.All,
		contract.PermissionTypeCreateProcessInstance)
	ada.startWithInputs(`x <- =camunda.secrets.A`, `{}`)
	s.as("bo").runScript(`
		POST /secrets/resolve {"references":["camunda.secrets.A"]} -> 200 ACCESS_DENIED
		POST /jobs/activation {"type":"work","timeout":1,"maxJobsToActivate":1,"requestTimeout":-1} -> 200 {"jobs":[]}`)
	ada.expectJobVariable(`"alpha"`)

	ada.deployElements(`<scriptTask id="task"><extensionElements><z:script expression="=x" resultVariable="copy"/>` +
		inputMappings(`x <- =camunda.secrets.A`) + `</extensionElements></scriptTask>`)
	s.as("bo").runScript(
		`POST /process-instances {"processDefinitionId":"p","awaitCompletion":true} -> 200 "copy":"camunda.secrets.A"`)
}

func TestAdministratorCannotReadPasswordsOrCookies(t *testing.T) {
	const password = "Zq7Xk2Vw9Jm4Hy6T"
	s := openNode(t, cluster.Options{Dir: t.TempDir(), Checks: identity.Checks{Authorizations: true}},
		APIOptions{Protected: true})
	ada := s.as("ada")
	s.as("").runScript(`POST /setup/user {"username":"ada","password":"secret"} -> 201`)
	responses := ada.must("POST", "/users", `{"username":"bo","password":"`+password+`"}`).String() +
		ada.must("PUT", "/users/bo", `{"password":"`+password+`"}`).String()
	ada.runScript(`PUT /roles/admin/users/bo -> 204`)
	b, _ := s.browse(APIOptions{Protected: true})
	_, header, _ := b.send("POST", "/login", "username=bo&password="+password)
	cookie, err := http.ParseSetCookie(header.Get("Set-Cookie"))
	if err != nil {
		t.Fatal(err)
	}
	responses += ada.must("GET", "/users/bo", "").String()
	for _, collection := range []string{"/users", "/roles/admin/users", "/audit-logs"} {
		responses += ada.must("POST", collection+"/search", `{}`).String()
	}
	hash := s.cluster.Directory().User("bo").Password
	for _, secret := range []string{password, cookie.Value, string(hash), base64.StdEncoding.EncodeToString(hash)} {
		if strings.Contains(responses, secret) {
			t.Errorf("the API returns %s: %s", secret, responses)
		}
	}

	var backup bytes.Buffer
	if err := s.cluster.Backup(t.Context(), &backup); err != nil {
		t.Fatal(err)
	}
	// The hash shows that the search can find text in the backup.
	for text, want := range map[string]bool{string(hash): true, password: false, cookie.Value: false} {
		if bytes.Contains(backup.Bytes(), []byte(text)) != want {
			t.Errorf("the backup contains %s: got %t, want %t", text, !want, want)
		}
	}
}

// The security guide warns of both ways, and relies on the audit log to show them.
func TestSkippedApprovalsAreAudited(t *testing.T) {
	s := openProtected(t)
	ada, bo := s.as("ada"), s.as("bo")
	ada.runScript(`POST /users {"username":"bo","password":"secret"} -> 201`)
	s.grant(identity.Ref{Type: identity.TypeUser, ID: "bo"}, contract.ResourceTypeProcessDefinition, "plain",
		contract.PermissionTypeCreateProcessInstance, contract.PermissionTypeUpdateProcessInstance)
	ada.deploy("plain.bpmn")
	target := ada.deployElements(`<userTask id="task"><extensionElements><z:userTask/></extensionElements></userTask>`).
		text("deployments", 0, "processDefinition", "processDefinitionKey")
	bo.runScript(`
		POST /process-instances {"processDefinitionId":"plain","startInstructions":[{"elementId":"end"}]} -> 200
		POST /process-instances/` + ada.start("plain", `{}`) + `/migration {"targetProcessDefinitionKey":"` + target +
		`","mappingInstructions":[{"sourceElementId":"task","targetElementId":"task"}]} -> 204`)
	ada.runScript(`
		POST /audit-logs/search {"filter":{"actorId":"bo","operationType":"CREATE"}} -> 200 "totalItems":1
		POST /audit-logs/search {"filter":{"actorId":"bo","operationType":"MIGRATE"}} -> 200 "totalItems":1`)
}
