package rest

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/tutti-io/tutti/client"
	"github.com/tutti-io/tutti/internal/cluster"
)

func (s *testServer) changeInstance(key, operation string) {
	s.t.Helper()
	s.must("POST", "/process-instances/"+key+"/"+operation, "")
}

// deployProcess deploys a process that consists of the activity "a", and returns its definition key.
func (s *testServer) deployProcess(id, extensions, activity string) string {
	s.t.Helper()
	got := s.deployFiles(id+".bpmn", `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
		xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" id="d" targetNamespace="t">
		<process id="`+id+`" isExecutable="true"><extensionElements>`+extensions+`</extensionElements>
		<startEvent id="s"/><sequenceFlow id="f" sourceRef="s" targetRef="a"/>`+activity+`</process></definitions>`)
	s.expect(got, 200)
	return got.text("deployments", 0, "processDefinition", "processDefinitionKey")
}

const workActivity = `<serviceTask id="a">
	<extensionElements><zeebe:taskDefinition type="work"/></extensionElements></serviceTask>`

// restarted closes the cluster and opens it again.
func (s *testServer) restarted(t *testing.T, options cluster.Options) *testServer {
	t.Helper()
	if err := s.cluster.Close(); err != nil {
		t.Fatal(err)
	}
	return open(t, options, APIOptions{})
}

func TestSuspensionIsDurableSearchableAndAudited(t *testing.T) {
	options := cluster.Options{Dir: t.TempDir(), UniqueBusinessIDs: true}
	s := open(t, options, APIOptions{})
	s.deployProcess("p", "", workActivity)
	s.must("PUT", "/clock", `{"timestamp":1893456000000}`)
	const create = `{"processDefinitionId":"p","businessId":"b"}`
	key := s.must("POST", "/process-instances", create).text("processInstanceKey")
	s.start("p", `{}`)
	s.start("p", `{}`)
	s.changeInstance(key, "suspension")
	s = s.restarted(t, options)
	if _, err := s.cluster.Store().DeleteExpired(t.Context(), 1<<60); err != nil {
		t.Fatal(err)
	}
	s.runScript(strings.ReplaceAll(`
		GET /process-instances/KEY -> 200 "suspendedDate":"2030-01-01T00:00:00
		POST /process-instances/KEY/suspension {} -> 409 INVALID_STATE
		POST /process-instances/KEY/deletion {} -> 409
		POST /process-instances `+create+` -> 409 ALREADY_EXISTS
		POST /process-instances/search {"filter":{"state":"ACTIVE"},"page":{"limit":1}} -> 200 "totalItems":2
		POST /process-instances/search {"filter":{"state":"SUSPENDED"},"page":{"limit":1}} -> 200 "totalItems":1
		POST /process-instances/search {"filter":{"state":{"$in":["ACTIVE","SUSPENDED"]}}} -> 200 "totalItems":3
		POST /process-instances/search {"filter":{"suspendedDate":{"$exists":true}}} -> 200 "state":"SUSPENDED"
		POST /process-definitions/statistics/process-instances {} -> 200 "activeInstancesWithoutIncidentCount":3
		POST /process-instances/KEY/resumption {} -> 204
		POST /process-instances/KEY/resumption {} -> 409 INVALID_STATE
		GET /process-instances/KEY -> 200 "suspendedDate":null
		POST /process-instances/search {"filter":{"state":"ACTIVE"},"page":{"limit":1}} -> 200 "totalItems":3
		POST /audit-logs/search {"filter":{"operationType":"SUSPEND"}} -> 200 "entityKey":"KEY"
		POST /audit-logs/search {"filter":{"operationType":"RESUME"}} -> 200 "entityKey":"KEY"
		POST /process-instances/KEY/suspension {} -> 204
		POST /process-instances/KEY/cancellation {} -> 204
		GET /process-instances/KEY -> 200 "suspendedDate":null
		POST /process-instances/KEY/suspension {} -> 404
		POST /process-instances/KEY/resumption {} -> 404`, "KEY", key))
}

func TestBatchSuspension(t *testing.T) {
	s := open(t, cluster.Options{Partitions: 3}, APIOptions{})
	s.deployProcess("child", "", workActivity)
	s.deployProcess("p", "", `<callActivity id="a">
		<extensionElements><zeebe:calledElement processId="child"/></extensionElements></callActivity>`)
	keys := []string{s.start("p", `{}`), s.start("p", `{}`), s.start("p", `{}`), s.start("p", `{}`)}
	expectItems := func(operation, filter string, items int) {
		t.Helper()
		created := s.must("POST", "/process-instances/"+operation, `{"filter":`+filter+`}`)
		expectCounts(t, s.awaitBatchOperation(created), items, items, 0)
	}
	s.changeInstance(keys[0], "suspension")
	expectItems("suspension", `{"state":"ACTIVE"}`, 7)
	expectItems("resumption", `{"processDefinitionId":"child"}`, 4)
	s.runScript(`POST /process-instances/search {"filter":{"state":"SUSPENDED"}} -> 200 "totalItems":4
		POST /audit-logs/search {"filter":{"operationType":"RESUME"}} -> 200 "RESUME_PROCESS_INSTANCE"
		POST /process-instances/resumption {"filter":{}} -> 400`)
	s.changeInstance(keys[0], "resumption")
	expectItems("cancellation", `{"state":"ACTIVE"}`, 1)
	s.changeInstance(keys[1], "resumption")
	expectItems("cancellation", `{"tenantId":"<default>"}`, 3)
}

func TestWorkerDoesNotFailTheJobOfASuspendedInstance(t *testing.T) {
	for _, completesItself := range []bool{false, true} {
		s := open(t, cluster.Options{}, APIOptions{})
		s.deployProcess("p", "", workActivity)
		instance := s.start("p", `{}`)
		c, err := client.New(client.WithoutEnvironment(), client.WithAddress(strings.TrimSuffix(s.url, Base)))
		if err != nil {
			t.Fatal(err)
		}
		finished := make(chan client.JobKey, 1)
		w := c.NewWorker("work", func(ctx context.Context, job *client.Job) (client.Object, error) {
			err := c.Suspend(ctx, job.ProcessInstanceKey)
			if completesItself {
				if err = job.Complete(ctx, client.Object{}); !errors.Is(err, client.ErrConflict) {
					t.Errorf("completing the job: got %v, want a conflict", err)
				}
			}
			return client.Object{}, err
		}, client.OnJobError(func(_ *client.Job, err error) { t.Errorf("the worker reported %v", err) }),
			client.OnJobEnd(func(job *client.Job) { finished <- job.JobKey }))
		s.changeInstance(instance, "suspension")
		if err := w.Start(t.Context()); err != nil {
			t.Fatal(err)
		}
		s.changeInstance(instance, "resumption")
		s.runScript(fmt.Sprintf(`POST /jobs/search {"filter":{"state":"CREATED","retries":3}} -> 200 "totalItems":1
			POST /process-instances/%s/resumption {} -> 204
			POST /jobs/%s/completion {} -> 204`, instance, <-finished))
		if err := c.Close(); err != nil || w.Stats().Failed != 0 {
			t.Errorf("the worker ended with %v and %+v", err, w.Stats())
		}
	}
}

func TestTaskUpdateThatTimedOutFinishesAfterResumption(t *testing.T) {
	s := open(t, cluster.Options{}, APIOptions{})
	s.deployProcess("p", "", `<userTask id="a"><extensionElements><zeebe:userTask/><zeebe:taskListeners>
		<zeebe:taskListener eventType="updating" type="check"/></zeebe:taskListeners></extensionElements></userTask>`)
	instance := s.start("p", `{}`)
	task, updated := s.taskOf(instance), make(chan testResponse, 1)
	brief := s.withOptions(APIOptions{RequestTimeout: 500 * time.Millisecond})
	go func() { updated <- brief.send("PATCH", "/user-tasks/"+task, `{"changeset":{"priority":9}}`) }()
	job := s.must("POST", "/jobs/activation", `{"type":"check","timeout":600000,"maxJobsToActivate":1}`)
	expand := strings.NewReplacer("JOB", job.text("jobs", 0, "jobKey"), "TASK", task).Replace
	s.changeInstance(instance, "suspension")
	s.runScript(expand(`POST /jobs/JOB/completion {} -> 409 is suspended`))
	s.expect(<-updated, 504)
	s.changeInstance(instance, "resumption")
	s.runScript(expand(`GET /user-tasks/TASK -> 200 "state":"UPDATING"
		POST /jobs/JOB/completion {} -> 204
		GET /user-tasks/TASK -> 200 "priority":9`))
}
