package rest

import (
	"fmt"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/cluster"
)

// webhookTaskXML returns an element with a webhook at path. revision makes the file differ from earlier ones.
func webhookTaskXML(path string, revision int) string {
	return fmt.Sprintf(`<receiveTask id="task" name="%d" messageRef="m"><extensionElements><z:properties>
<z:property name="inbound.type" value="io.camunda:webhook:1"/><z:property name="inbound.context" value=%q/>
</z:properties></extensionElements></receiveTask></process>
<message id="m" name="m"><extensionElements><z:subscription correlationKey="=k"/></extensionElements></message>
<process id="unused">`, revision, path)
}

// expectDeployment deploys a webhook and returns the definition's key. The response must contain want.
func (s *testServer) expectDeployment(tenant, process, path string, revision int, want string) string {
	s.t.Helper()
	got := s.deployInTenant(tenant, process, webhookTaskXML(path, revision))
	if !strings.Contains(got.String(), want) {
		s.t.Fatalf("deploying %s at %s: got %v, want %s", process, path, got, want)
	}
	return fmt.Sprint(got.at("deployments", 0, "processDefinition", "processDefinitionKey"))
}

const deploymentSucceeds = "deploymentKey"

func TestWebhookPathBelongsToOneProcess(t *testing.T) {
	s := openMultiTenant(t).withOptions(APIOptions{Protected: true, Tenants: true})
	ada, eve := s.as("ada"), s.as("eve")
	eve.expectDeployment("red", "orders", "other", 1, deploymentSucceeds) // the older process
	first := ada.expectDeployment("<default>", "orders", "in", 1, deploymentSucceeds)
	eve.expectDeployment("red", "orders", " /in/ ", 2, "belongs to a process of another tenant.")
	second := ada.expectDeployment("<default>", "orders", "in", 2, deploymentSucceeds)
	ada.expectDeployment("<default>", "orders", "moved", 3, deploymentSucceeds)
	ada.expectDeployment("<default>", "copy", "in", 1, "belongs to version 1 of the process 'orders'")
	ada.must("POST", "/resources/"+first+"/deletion", `{}`)
	ada.expectDeployment("<default>", "copy", "in", 1, "belongs to version 2 of the process 'orders'")

	// A definition that is deleted but still has an instance owns nothing.
	ada.must("POST", "/process-instances", `{"processDefinitionKey":"`+second+`","tenantId":"<default>"}`)
	ada.must("POST", "/resources/"+second+"/deletion", `{}`)
	eve.expectDeployment("red", "orders", "in", 2, deploymentSucceeds)
	ada.expectDeployment("<default>", "orders", "in", 4, "belongs to a process of another tenant.")

	twice := strings.Replace(webhookTaskXML("new", 1), `<process id="unused">`,
		`<process id="twin" isExecutable="true"><startEvent id="s"><extensionElements><z:properties>
<z:property name="inbound.type" value="io.camunda:webhook:1"/><z:property name="inbound.context" value="new"/>
</z:properties></extensionElements></startEvent>`, 1)
	if got := eve.deployInTenant("red", "one", twice); !strings.Contains(got.String(), "'one' of this deployment") {
		t.Errorf("two processes with one path: %v", got)
	}
}

func TestWebhookPathKeepsItsOwnerAfterRestart(t *testing.T) {
	data := t.TempDir()
	for _, c := range [][2]string{{"first", deploymentSucceeds}, {"second", "belongs to version 1"}} {
		t.Run(c[0], func(t *testing.T) {
			openNode(t, cluster.Options{Dir: data}, APIOptions{}).expectDeployment("<default>", c[0], "in", 1, c[1])
		})
	}
}
