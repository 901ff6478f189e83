package console_test

import (
	"fmt"
	"net/http"
	"slices"
	"testing"

	"github.com/tutti-io/tutti/internal/readmodel/search"
)

const jobModel = `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" id="d" targetNamespace="t"
  xmlns:z="http://camunda.org/schema/zeebe/1.0"><process id="p" name="Pay" isExecutable="true"><startEvent id="s"/>
  <sequenceFlow id="f" sourceRef="s" targetRef="t"/><serviceTask id="t" name="Charge"><extensionElements>
  <z:taskDefinition type="charge"/></extensionElements></serviceTask></process></definitions>`

func expectStatistics[T comparable](h testServer, name, filter string, want ...T) {
	h.Helper()
	for user, want := range map[string][]T{"admin": want, "outsider": nil} {
		var got []T
		h.send(user, http.MethodPost, "/console/statistics/"+name, "application/json", `{"filter":`+filter+`}`, &got)
		if !slices.Equal(got, want) {
			h.Errorf("%s of %s for %s: got %+v, want %+v", name, filter, user, got, want)
		}
	}
}

func TestStatisticsCoverTheMatchesThatTheCallerMayRead(t *testing.T) {
	h := openProtected(t)
	h.post("/users", `{"username":"outsider","password":"`+password+`"}`, nil)
	h.upload(jobModel)
	const start = 1_700_000_000_000
	pin := func(offset int64) {
		h.send("admin", http.MethodPut, "/v2/clock", "application/json", fmt.Sprintf(`{"timestamp":%d}`, start+offset), nil)
	}
	pin(0)
	var jobs []string
	for _, region := range []string{"north", "south", "south", "", "", "", ""} {
		h.start("p", region)
		var activated struct{ Jobs []struct{ JobKey string } }
		h.post("/jobs/activation", `{"type":"charge","timeout":600000,"maxJobsToActivate":1}`, &activated)
		jobs = append(jobs, "/jobs/"+activated.Jobs[0].JobKey)
	}
	h.start("p", "")
	for i, offset := range []int64{1000, 4000, 9000} {
		pin(offset)
		h.post(jobs[i]+"/completion", `{}`, nil)
		h.post(jobs[3+i]+"/failure", fmt.Sprintf(`{"retries":%d,"errorMessage":"request %d"}`, i/2, i), nil)
	}

	duration := func(id string, n int64, median float64) search.ElementDuration {
		return search.ElementDuration{ElementID: id, Completed: n, MedianMillis: median}
	}
	expectStatistics(h, "element-durations", `{}`, duration("s", 8, 0), duration("t", 3, 4000))
	expectStatistics(h, "element-durations", `{"variables":[{"name":"who","value":"\"south\""}]}`,
		duration("s", 2, 0), duration("t", 2, 6500))
	expectStatistics(h, "incident-groups", `{"state":"ACTIVE","elementId":"t"}`, search.IncidentGroup{
		ProcessID: "p", ProcessName: "Pay", TenantID: "<default>", ElementID: "t", ElementName: "Charge",
		ErrorType: "JOB_NO_RETRIES", Incidents: 2, Instances: 2, Messages: 2, OldestAt: start + 1000,
		ErrorMessage: "request 0"})
	expectStatistics(h, "job-backlog", `{}`,
		search.JobBacklog{Type: "charge", Open: 3, NoRetries: 2, OldestAt: start})

	var hour struct{ Processes []struct{ Started []int64 } }
	h.send("admin", http.MethodGet, "/console/activity?slots=2", "", "", &hour)
	if len(hour.Processes) != 1 || slices.Max(hour.Processes[0].Started) != 8 {
		t.Errorf("got the activity %v at the cluster time, want 8 starts in one slot", hour)
	}

	pin(48 * 3_600_000)
	var week struct{ Processes []struct{ Started []int64 } }
	h.send("admin", http.MethodGet, "/console/activity?hours=168", "", "", &week)
	if len(week.Processes) != 1 || slices.Max(week.Processes[0].Started) != 8 {
		t.Errorf("got the activity %v, want 8 starts in one slot", week)
	}
	if h.send("outsider", http.MethodGet, "/console/activity?hours=168", "", "", &week); len(week.Processes) != 0 {
		t.Errorf("a user without permissions got the activity %v", week)
	}
}

func TestIdleJobsFollowTheClusterClock(t *testing.T) {
	h := openProtected(t)
	h.upload(jobModel)
	for want, now := range []int64{1_700_000_000_000, 1_700_000_120_000} {
		h.send("admin", http.MethodPut, "/v2/clock", "application/json", fmt.Sprintf(`{"timestamp":%d}`, now), nil)
		h.start("p", "")
		h.post("/jobs/search", `{}`, nil) // waits for the read model
		var idle []any
		if h.send("admin", http.MethodGet, "/console/idle-jobs", "", "", &idle); len(idle) != want {
			t.Errorf("at %d: got %v, want %d job types", now, idle, want)
		}
	}
}

func TestLikeIgnoresCaseOnlyWithThePrefix(t *testing.T) {
	h := openProtected(t)
	h.deploy("p")
	h.start("p", "Ärger Οδός")
	h.post("/users", `{"username":"u","name":"Ärger Οδός","password":"`+password+`"}`, nil)
	for path, filter := range map[string]string{
		"/users":             `{"name":{"$like":"%s%s"}}`,
		"/user-tasks":        `{"assignee":{"$like":"%s%s"}}`,
		"/variables":         `{"value":{"$like":"%s\"%s\""}}`,
		"/process-instances": `{"variables":[{"name":"who","value":{"$like":"%s\"%s\""}}]}`,
	} {
		for _, pattern := range []string{"äRGER*", "*ΟΔΌΣ", "ärger?οδόσ", "*RGE*Ο*"} {
			for want, prefix := range []string{"", "(?i)"} {
				var found struct{ Items []any }
				h.post(path+"/search", `{"filter":`+fmt.Sprintf(filter, prefix, pattern)+`}`, &found)
				if len(found.Items) != want {
					t.Errorf("%s with %s%s: got %d items, want %d", path, prefix, pattern, len(found.Items), want)
				}
			}
		}
	}
}
