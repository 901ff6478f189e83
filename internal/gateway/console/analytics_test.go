package console_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
)

const analyticsPath = "/console/statistics/analytics"

func TestAnalyticsSplitsTaskTimeAtTheAssignment(t *testing.T) {
	h := openProtected(t)
	h.deploy("p")
	pin := func(offset int64) {
		h.send("admin", http.MethodPut, "/v2/clock", "application/json", fmt.Sprintf(`{"timestamp":%d}`, 1e12+offset), nil)
	}
	pin(0)
	kept, returned := "/user-tasks/"+h.task(h.start("p", "ada")), "/user-tasks/"+h.task(h.start("p", "ada"))
	pin(1000)
	h.send("admin", http.MethodDelete, "/v2"+returned+"/assignee", "application/json", "", nil)
	for _, offset := range []int64{3000, 5000} { // the second one is a reassignment
		pin(offset)
		h.post(returned+"/assignment", fmt.Sprintf(`{"assignee":"user%d"}`, offset), nil)
	}
	pin(10_000)
	h.post(kept+"/completion", "{}", nil)
	h.post(returned+"/completion", "{}", nil)

	var report struct {
		Tasks, Assignees map[string]struct{ Unassigned, Assigned struct{ P50, P90 int } }
	}
	const request = `{"process":"p","bounds":[0,2000000000000]`
	h.send("admin", http.MethodPost, analyticsPath, "application/json", request+"}", &report)
	if got, want := fmt.Sprint(report), "{map[u:{{0 3000} {7000 10000}}] map[]}"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
	var page struct{ Total int }
	h.send("admin", http.MethodPost, analyticsPath, "application/json", request+`,"selection":{"fact":"assignee"}}`, &page)
	if page.Total != 0 {
		t.Errorf("%d instances were found by assignee, although the setting is off", page.Total)
	}

	for _, invalid := range []string{`"bounds":[5]`, `"bounds":[5,5]`, `"process":""`, `"showAssignees":true`,
		`"filter":{"color":1}`, `"selection":{"fact":"color"}`, `"target":-1`, `"duration":{"from":-1}`,
		`"duration":{"from":5,"to":2}`, `"selection":{"duration":{"to":-1}}`, `"pageSize":-1`, `"pageSize":50001`} {
		r, _ := http.NewRequest(http.MethodPost, h.url+analyticsPath, strings.NewReader(request+","+invalid+"}"))
		r.SetBasicAuth("admin", password)
		response, err := http.DefaultClient.Do(r)
		if err != nil || response.Body.Close() != nil || response.StatusCode != http.StatusBadRequest {
			t.Errorf("%s: %v, %v", invalid, response, err)
		}
	}
}
