package console_test

import (
	"io"
	"net/http"
	"strings"
	"testing"
)

func TestDownloadsAreFilteredByPermission(t *testing.T) {
	h := openProtected(t)
	h.post("/users", `{"username":"mia","password":"`+password+`"}`, nil)
	h.post("/authorizations", `{"ownerType":"USER","ownerId":"mia","resourceType":"PROCESS_DEFINITION",
		"resourceId":"public","permissionTypes":["READ_PROCESS_INSTANCE"]}`, nil)
	base := strings.Replace(h.url, "://", "://mia:"+password+"@", 1) + "/console/export/"
	for _, process := range []string{"public", "secret"} {
		h.deploy(process)
		key := h.start(process, "tom")
		for _, path := range []string{"list?operation=searchProcessInstances", "event-log?format=csv&process=" + process} {
			response, err := http.Get(base + path)
			if err != nil {
				t.Fatal(err)
			}
			content, _ := io.ReadAll(response.Body)
			_ = response.Body.Close()
			if strings.Contains(string(content), key) != (process == "public") {
				t.Errorf("%s, after starting %s as %s:\n%s", path, process, key, content)
			}
		}
	}
}

func TestDownloadsOfUnknownAndUnreadableProcesses(t *testing.T) {
	h := openProtected(t)
	h.post("/users", `{"username":"mia","password":"`+password+`"}`, nil)
	h.post("/authorizations", `{"ownerType":"USER","ownerId":"mia","resourceType":"PROCESS_DEFINITION",
		"resourceId":"*","permissionTypes":["READ_PROCESS_DEFINITION"]}`, nil)
	get := func(user, path string, status int) string {
		t.Helper()
		response, err := http.Get(strings.Replace(h.url, "://", "://"+user+":"+password+"@", 1) + "/console/export/" + path)
		if err != nil {
			t.Fatal(err)
		}
		defer response.Body.Close()
		content, _ := io.ReadAll(response.Body)
		if response.StatusCode != status {
			t.Errorf("%s as %s: %d %s", path, user, response.StatusCode, content)
		}
		return string(content)
	}
	const log = "event-log?process=p&format="
	unknown := get("admin", log+"xes", 404)
	h.deploy("p")
	get("admin", log+"csv", 200)
	key := h.start("p", "tom")
	h.post("/process-instances/"+key+"/cancellation", "{}", nil)
	if unreadable := get("mia", log+"xes", 404); unreadable != unknown {
		t.Errorf("the response reveals the process: %s differs from %s", unreadable, unknown)
	}
	get("mia", `analyzed-instances?request={"process":"p","bounds":[0,1],"selection":{}}`, 403)

	var instance struct{ ProcessDefinitionKey string }
	h.send("admin", http.MethodGet, "/v2/process-instances/"+key, "application/json", "", &instance)
	h.post("/resources/"+instance.ProcessDefinitionKey+"/deletion", "{}", nil)
	if content := get("admin", log+"csv", 200); !strings.Contains(content, key) {
		t.Errorf("the history of a deleted definition is missing: %s", content)
	}
}
