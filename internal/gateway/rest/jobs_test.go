package rest

import (
	"testing"

	"github.com/tutti-io/tutti/internal/cluster"
)

func TestJobPriorityAndLeaseFields(t *testing.T) {
	s := open(t, cluster.Options{}, APIOptions{})
	s.deploy("picking.bpmn")
	s.start("picking", `{}`)
	s.start("picking", `{}`)
	keys := map[string]string{"job": s.must("POST", "/jobs/search", `{}`).text("items", 1, "jobKey")}
	s.runScript(expandKeys(t, `
		PATCH /jobs/<job> {"changeset":{"priority":7}} -> 204
		POST /jobs/search {"filter":{"priority":{"$gt":0},"state":"PRIORITY_UPDATED"}} -> 200 "priority":7
		POST /jobs/search {"filter":{"priority":0}} -> 200 "totalItems":1
		POST /jobs/search {"sort":[{"field":"priority","order":"DESC"}],"page":{"limit":1}} -> 200 "jobKey":"<job>"`, keys))
	keys["token"] = s.must("POST", "/jobs/activation",
		`{"type":"take","timeout":60000,"maxJobsToActivate":1,"withLease":true}`).text("jobs", 0, "jobLeaseToken")
	s.runScript(expandKeys(t, `
		POST /jobs/activation {"type":"take","timeout":60000,"maxJobsToActivate":1} -> 200 "jobLeaseToken":null
		POST /jobs/<job>/completion {} -> 409 INVALID_STATE
		PATCH /jobs/<job> {"changeset":{"timeout":90000},"jobLeaseToken":"stale"} -> 409 INVALID_STATE
		PATCH /jobs/<job> {"changeset":{"timeout":90000}} -> 204
		POST /jobs/search {"filter":{"jobKey":"<job>"}} -> 200 TIMEOUT_UPDATED
		POST /jobs/<job>/failure {"retries":1,"jobLeaseToken":"<token>"} -> 204
		POST /jobs/<job>/error {"errorCode":"x","jobLeaseToken":"<token>"} -> 204`, keys))
}

func TestBatchUpdateOfJobs(t *testing.T) {
	s := open(t, cluster.Options{Partitions: 2}, APIOptions{})
	s.deploy("picking.bpmn")
	const jobs = itemPageSize + 5
	for range jobs {
		s.start("picking", `{}`)
	}
	s.must("POST", "/process-instances/"+s.start("picking", `{}`)+"/cancellation", `{}`)
	update := func(changeset string) testResponse {
		return s.awaitBatchOperation(s.must("POST", "/jobs/batch-update",
			`{"filter":{"type":"take"},"changeset":`+changeset+`}`))
	}
	expectCounts(t, update(`{"priority":-4,"retries":9}`), jobs, jobs, 0)
	s.runScript(`
		POST /jobs/search {"filter":{"priority":-4,"retries":9}} -> 200 "totalItems":1005
		POST /batch-operations/search {"filter":{"operationType":"UPDATE_JOB"}} -> 200 "totalItems":1
		POST /audit-logs/search {"filter":{"entityType":"JOB","operationType":"UPDATE"}} -> 200 "totalItems":1005
		POST /jobs/batch-update {"filter":{"type":"take"},"changeset":{}} -> 400 changeset
		POST /jobs/batch-update {"filter":{"type":"take"},"changeset":{"retries":0}} -> 400 retries
		POST /jobs/batch-update {"filter":{},"changeset":{"retries":1}} -> 400 filter
		POST /jobs/activation {"type":"take","timeout":600000,"maxJobsToActivate":1} -> 200 "priority":-4`)
	expectCounts(t, update(`{"timeout":900000}`), jobs, 1, jobs-1) // only an activated job has a timeout
}
