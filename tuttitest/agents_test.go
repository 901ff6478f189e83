package tuttitest_test

import (
	"reflect"
	"testing"
	"time"

	"github.com/tutti-io/tutti/client"
	"github.com/tutti-io/tutti/tuttitest"
)

func TestAgentReturnsTheCommittedHistory(t *testing.T) {
	c := tuttitest.New(t)
	c.Deploy("testdata/chat.bpmn")
	instance := c.Start("chat", nil)
	activated, err := c.Client().ActivateJobs(t.Context(), client.JobActivationRequest{
		Type: "answer", MaxJobsToActivate: 1, Timeout: client.Duration(time.Minute), WithLease: client.NotNull(true),
	})
	if err != nil {
		t.Fatal(err)
	}
	job := activated.Jobs[0]
	lease, _ := job.JobLeaseToken.Get()
	prompt := []client.AgentInstanceMessageContent{client.AgentInstanceTextContent{Text: "Be brief."}}
	_, err = c.Client().CreateAgentInstance(t.Context(), client.AgentInstanceCreationRequest{
		ElementInstanceKey: job.ElementInstanceKey, JobKey: job.JobKey, JobLeaseToken: lease,
		History: []client.AgentInstanceHistoryItem{{
			HistoryItemID: "setup", LoopIteration: 1, Role: client.AgentInstanceHistoryRoleConfiguration,
			ProducedAt: c.Now(), Content: prompt, Model: "small", Provider: "local", SystemPrompt: prompt,
		}},
	})
	if err != nil {
		t.Fatal(err)
	}
	if err := c.Client().CompleteJob(t.Context(), job.JobKey,
		client.JobCompletionRequest{JobLeaseToken: lease}); err != nil {
		t.Fatal(err)
	}
	agent := instance.Agent("answer")
	if len(agent.History) != 1 || !reflect.DeepEqual(agent.History[0].Content, prompt) ||
		agent.Definition.Model != "small" {
		t.Errorf("got %+v", agent)
	}
}
