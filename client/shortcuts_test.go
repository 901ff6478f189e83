package client_test

import (
	"testing"
	"time"

	"github.com/tutti-io/tutti/client"
)

func TestResolveGrantsJobRetry(t *testing.T) {
	ctx := t.Context()
	c := deploy(ctx)
	defer c.Close()
	order, err := c.Start(ctx, "order", map[string]any{"shop": "lamps"})
	if err != nil {
		t.Fatal(err)
	}
	next := func() client.ActivatedJobResult {
		t.Helper()
		found, err := c.ActivateJobs(ctx, client.JobActivationRequest{
			Type:              "charge-lamps",
			Timeout:           client.Duration(time.Minute),
			MaxJobsToActivate: 1,
			RequestTimeout:    -1,
		})
		if err != nil || len(found.Jobs) != 1 {
			t.Fatalf("%v, %v: expected a job", found, err)
		}
		return found.Jobs[0]
	}
	if err := c.FailJob(ctx, next().JobKey, client.JobFailRequest{ErrorMessage: "no money"}); err != nil {
		t.Fatal(err)
	}
	incidents, err := c.SearchProcessInstanceIncidents(ctx, order.ProcessInstanceKey, client.IncidentSearchQuery{})
	if err != nil || len(incidents.Items) != 1 {
		t.Fatalf("%v, %v: expected an incident", incidents, err)
	}
	if err := c.Resolve(ctx, incidents.Items[0].IncidentKey); err != nil {
		t.Fatal(err)
	}
	if job := next(); job.Retries != 1 {
		t.Errorf("the job has %d retries, want 1", job.Retries)
	}
}

func TestUnsupportedCallOptionIsRejected(t *testing.T) {
	c, err := client.New()
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	_, err = c.SearchUserTasks(t.Context(), client.UserTaskSearchQuery{}, client.FullValues())
	if err == nil ||
		err.Error() != "search user tasks: not sent: expected options that this operation has, found FullValues" {
		t.Error(err)
	}
}
