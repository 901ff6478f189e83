package rest

import (
	"net/http"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/cluster"
)

// TestCommands runs testdata/commands.txt, in which every command succeeds and fails at least once.
func TestCommands(t *testing.T) {
	s, keys := openPopulated(t)
	runCases(t, s, keys, readCases(t, "testdata/commands.txt"))
}

func TestRejectedDeploymentIsAtomic(t *testing.T) {
	s, _ := openPopulated(t)
	before := s.must("POST", "/process-definitions/search", `{}`).at("page", "totalItems")
	body := "--b\r\nContent-Disposition: form-data; name=\"resources\"; " +
		"filename=\"good.form\"\r\n\r\n{\"id\":\"good\"}\r\n" +
		"--b\r\nContent-Disposition: form-data; name=\"resources\"; filename=\"bad.bpmn\"\r\n\r\n<a/>\r\n" +
		"--b\r\nContent-Disposition: form-data; name=\"resources\"; filename=\"worse.form\"\r\n\r\nno form\r\n--b--\r\n"
	a := s.sendAs("POST", "/deployments", "multipart/form-data; boundary=b", strings.NewReader(body))
	if a.status != http.StatusBadRequest || !strings.Contains(a.text("detail"), "bad.bpmn") ||
		!strings.Contains(a.text("detail"), "worse.form") {
		t.Errorf("the error does not name all invalid files: %v", a)
	}
	if after := s.must("POST", "/process-definitions/search", `{}`).at("page", "totalItems"); after != before {
		t.Errorf("%v definitions before, %v after", before, after)
	}
}

func TestBusinessIDIsUniqueAcrossPartitions(t *testing.T) {
	s := open(t, cluster.Options{Partitions: 3, UniqueBusinessIDs: true}, APIOptions{})
	s.deploy("plain.bpmn")
	s.runScript(`
		POST /process-instances {"processDefinitionId":"plain","businessId":"B-1"} -> 200
		POST /process-instances {"processDefinitionId":"plain","businessId":"B-1"} -> 409 ALREADY_EXISTS
		POST /process-instances {"processDefinitionId":"plain","businessId":"B-1"} -> 409 'B-1'
		POST /process-instances {"processDefinitionId":"plain","businessId":"B-2"} -> 200`)
	s.must("POST", "/process-instances/"+s.must("POST", "/process-instances/search", `{"filter":{"businessId":"B-1"}}`).
		text("items", 0, "processInstanceKey")+"/cancellation", "")
	s.runScript(`POST /process-instances {"processDefinitionId":"plain","businessId":"B-1"} -> 200`)
}
