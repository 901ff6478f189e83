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
