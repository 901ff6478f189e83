package rest

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/cluster"
	"github.com/tutti-io/tutti/internal/gateway/contract"
)

// noon is the pinned start time of the metrics tests.
var noon = time.Date(2031, time.March, 3, 12, 0, 0, 0, time.UTC)

// pinClock pins the cluster's clock to an offset from noon.
func (s *testServer) pinClock(after time.Duration) {
	s.t.Helper()
	s.must("PUT", "/clock", fmt.Sprintf(`{"timestamp":%d}`, noon.Add(after).UnixMilli()))
}

func windowFilter(from, to time.Duration, more string) string {
	return fmt.Sprintf(`{"filter":{"from":"%s","to":"%s"%s}}`,
		noon.Add(from).Format(time.RFC3339), noon.Add(to).Format(time.RFC3339), more)
}

// jobCounts formats the created, completed and failed counts of an item.
func jobCounts(a testResponse, path ...any) string {
	of := func(what string) any { return a.at(append(path, what, "count")...) }
	return fmt.Sprintf("%v %v %v", of("created"), of("completed"), of("failed"))
}

// activateAs activates one "take" job for a worker and returns its key.
func (s *testServer) activateAs(worker string, timeout time.Duration) string {
	s.t.Helper()
	return s.must("POST", "/jobs/activation", `{"type":"take","timeout":`+fmt.Sprint(timeout.Milliseconds())+
		`,"maxJobsToActivate":1,"worker":"`+worker+`"}`).text("jobs", 0, "jobKey")
}

// TestJobStatistics follows a job that fails, times out and completes across minute, hour and day boundaries.
func TestJobStatistics(t *testing.T) {
	s := open(t, cluster.Options{Partitions: 2}, APIOptions{})
	s.pinClock(0)
	s.deploy("shipping.bpmn", "picking.bpmn")
	instance := s.start("shipping", `{"what":"lamp"}`)
	s.must("POST", "/jobs/"+s.activateAs("anna", time.Minute)+"/failure", `{"retries":2,"errorMessage":"out of stock"}`)
	s.pinClock(90 * time.Second)
	s.activateAs("anna", time.Minute)
	s.pinClock(3 * time.Minute) // the job times out
	job := s.activateAs("bert", 24*time.Hour)
	s.pinClock(13 * time.Hour)
	s.must("POST", "/jobs/"+job+"/completion", `{}`)

	day := 24 * time.Hour
	for _, c := range []struct {
		from, to time.Duration
		want     string
	}{
		{-day, day, "1 1 2"},
		{0, time.Minute, "1 0 1"},
		{time.Minute, time.Hour, "0 0 1"},
		{2 * time.Minute, 13 * time.Hour, "0 0 1"},
		{13 * time.Hour, 13*time.Hour + time.Second, "0 1 0"},
		{-day, 0, "0 0 0"},
	} {
		from, to := noon.Add(c.from).Format(time.RFC3339), noon.Add(c.to).Format(time.RFC3339)
		a := s.must("GET", "/jobs/statistics/global?jobType=take&from="+from+"&to="+to, "")
		if got := jobCounts(a); got != c.want || a.at("isIncomplete") != false {
			t.Errorf("from %v to %v: %s, want %s", c.from, c.to, got, c.want)
		}
	}

	types := s.must("POST", "/jobs/statistics/by-types", windowFilter(0, day, `,"jobType":{"$like":"ta*"}`))
	if got := jobCounts(types, "items", 0); got != "1 1 2" || types.text("items", 0, "jobType") != "take" ||
		fmt.Sprint(types.at("items", 0, "workers")) != "2" || types.at("items", 1) != nil {
		t.Errorf("by type: %v", types)
	}
	if got := types.text("items", 0, "failed", "lastUpdatedAt"); got != "2031-03-03T12:03:00.000Z" {
		t.Errorf("the last failure was at %s", got)
	}
	workers := s.must("POST", "/jobs/statistics/by-workers", windowFilter(0, day, `,"jobType":"take"`))
	for i, want := range []string{" 1 0 0", "anna 0 0 2", "bert 0 1 0"} {
		if got := workers.text("items", i, "worker") + " " + jobCounts(workers, "items", i); got != want {
			t.Errorf("worker %d: %s, want %s", i, got, want)
		}
	}
	series := s.must("POST", "/jobs/statistics/time-series", windowFilter(0, day, `,"jobType":"take","resolution":"PT2M"`))
	for i, want := range []string{"12:00 1 0 1", "12:02 0 0 1", "01:00 0 1 0"} {
		if got := series.text("items", i, "time")[11:16] + " " + jobCounts(series, "items", i); got != want {
			t.Errorf("slice %d: %s, want %s", i, got, want)
		}
	}
	errors := windowFilter(0, day, `,"jobType":"take"`)
	if a := s.must("POST", "/jobs/statistics/errors", errors); a.text("items", 0, "errorMessage") != "out of stock" ||
		fmt.Sprint(a.at("items", 0, "workers")) != "1" {
		t.Errorf("errors: %v", a)
	}

	// The counts survive the deletion of the instance.
	s.await("/process-instances/search", `{"filter":{"processInstanceKey":"`+instance+`","state":"COMPLETED"}}`)
	s.must("POST", "/process-instances/"+instance+"/deletion", ``)
	if a := s.must("POST", "/jobs/statistics/by-types", windowFilter(0, day, "")); jobCounts(a, "items", 0) != "1 1 2" {
		t.Errorf("after the instance was deleted: %v", a)
	}
}

func TestJobStatisticsPaging(t *testing.T) {
	s := open(t, cluster.Options{}, APIOptions{})
	s.pinClock(0)
	s.deploy("shipping.bpmn", "picking.bpmn")
	for _, worker := range []string{"anna", "bert"} {
		s.start("shipping", `{"what":"lamp"}`)
		s.must("POST", "/jobs/"+s.activateAs(worker, time.Minute)+"/completion", `{}`)
	}
	var read []string
	after := ""
	for range 4 {
		body := strings.Replace(windowFilter(0, time.Hour, `,"jobType":"take"`), "}}", `},"page":{"limit":1`+after+`}}`, 1)
		a := s.must("POST", "/jobs/statistics/by-workers", body)
		read = append(read, fmt.Sprint(a.at("items", 0, "worker")))
		after = `,"after":"` + a.text("page", "endCursor") + `"`
		if a.text("page", "endCursor") == "" {
			break
		}
	}
	if got := strings.Join(read, ","); got != ",anna,bert,<nil>" {
		t.Errorf("read %s", got)
	}
}

// TestUsageMetrics checks that only root instances, evaluations and distinct assignees count.
func TestUsageMetrics(t *testing.T) {
	s := open(t, cluster.Options{Partitions: 2}, APIOptions{})
	s.pinClock(0)
	s.deploy("shipping.bpmn", "picking.bpmn", "plain.bpmn", "rating.dmn")
	s.start("shipping", `{"what":"lamp"}`) // its child instance does not count
	s.must("POST", "/decision-definitions/evaluation", `{"decisionDefinitionId":"rate","variables":{"amount":3}}`)
	for _, principal := range []string{"anna", "anna", "bert"} {
		task := s.taskOf(s.start("plain", `{}`))
		s.must("POST", "/user-tasks/"+task+"/assignment", `{"assignee":"`+principal+`"}`)
	}
	s.pinClock(48 * time.Hour)
	s.must("POST", "/user-tasks/"+s.taskOf(s.start("plain", `{}`))+"/assignment", `{"assignee":"anna"}`)
	usage := func(from, to time.Duration, more string) string {
		a := s.must("GET", "/system/usage-metrics?startTime="+noon.Add(from).Format(time.RFC3339)+"&endTime="+
			noon.Add(to).Format(time.RFC3339)+more, "")
		return fmt.Sprintf("%v %v %v %v %v", a.at("processInstances"), a.at("decisionInstances"), a.at("assignees"),
			a.at("activeTenants"), a.at("tenants"))
	}
	if got, want := usage(0, time.Hour, ""), "4 1 2 1 map[]"; got != want {
		t.Errorf("the first day: %s, want %s", got, want)
	}
	if got, want := usage(0, 72*time.Hour, "&withTenants=true"),
		"5 1 2 1 map[<default>:map[assignees:2 decisionInstances:1 processInstances:5]]"; got != want {
		t.Errorf("both days: %s, want %s", got, want)
	}
	if got, want := usage(48*time.Hour, 48*time.Hour, ""), "1 0 1 1 map[]"; got != want {
		t.Errorf("the start and the end are inclusive: %s, want %s", got, want)
	}
	if got, want := usage(time.Hour, 2*time.Hour, ""), "0 0 0 0 map[]"; got != want {
		t.Errorf("in between: %s, want %s", got, want)
	}
}

func TestMetricsAreZeroWithoutPermission(t *testing.T) {
	s := openProtected(t)
	ada := s.as("ada")
	ada.pinClock(0)
	ada.deploy("shipping.bpmn", "picking.bpmn")
	ada.start("shipping", `{"what":"lamp"}`)
	ada.runScript(`POST /users {"username":"bob","password":"secret"} -> 201`)
	bob := s.as("bob")
	window := "from=" + noon.Format(time.RFC3339) + "&to=" + noon.Add(time.Hour).Format(time.RFC3339)
	usage := strings.NewReplacer("from", "startTime", "to", "endTime").Replace(window)
	if got := jobCounts(bob.must("GET", "/jobs/statistics/global?"+window, "")); got != "0 0 0" {
		t.Errorf("without permission: %s", got)
	}
	if a := bob.must("GET", "/system/usage-metrics?"+usage, ""); fmt.Sprint(a.at("processInstances")) != "0" {
		t.Errorf("without permission: %v", a)
	}
	s.grant(identity.Ref{Type: identity.TypeUser, ID: "bob"}, contract.ResourceTypeSystem, identity.All,
		contract.PermissionTypeReadJobMetric, contract.PermissionTypeReadUsageMetric)
	if got := jobCounts(bob.must("GET", "/jobs/statistics/global?"+window, "")); got != "1 0 0" {
		t.Errorf("with permission: %s", got)
	}
	if a := bob.must("GET", "/system/usage-metrics?"+usage, ""); fmt.Sprint(a.at("processInstances")) != "1" {
		t.Errorf("with permission: %v", a)
	}
}

func TestInvalidTimeWindowsAreRejected(t *testing.T) {
	s := open(t, cluster.Options{}, APIOptions{})
	s.runScript(`
		GET /jobs/statistics/global -> 400 from
		GET /jobs/statistics/global?from=2031-03-03T12:00:00Z&to=2031-03-03T11:00:00Z -> 400 before
		GET /system/usage-metrics?startTime=2031-03-03T12:00:00Z&endTime=2031-03-03T11:00:00Z -> 400 endTime
		POST /jobs/statistics/time-series {"filter":{"from":"2031-03-03T12:00:00Z","to":"2031-03-03T13:00:00Z","jobType":"x","resolution":"PT5S"}} -> 400 resolution`)
}
