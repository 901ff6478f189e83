package engine_test

import (
	"fmt"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/record"
)

// agentCommand acts as the worker of a random agent: it leases the job, creates the agent instance and returns an
// update. It returns nil if the partition has no job of an agent.
func (s *simulation) agentCommand(partition int32, snap *stateSnapshot) engine.Command {
	var keys []int64
	for _, key := range sortedKeys(snap.jobs) {
		if el := s.elementOf(snap.jobs[key].ElementInstance); el != nil && el.Agent != "" {
			keys = append(keys, key)
		}
	}
	if len(keys) == 0 {
		return nil
	}
	j := snap.jobs[keys[s.r.IntN(len(keys))]]
	if !j.Activated {
		s.send(partition, &engine.ActivateJobs{Type: j.Type, Timeout: 8000, Max: 5, Worker: "agent", WithLease: true})
	}
	report := engine.AgentReport{ElementInstance: j.ElementInstance, Job: j.Key, LeaseToken: s.leaseToken(j.Key)}
	create := &engine.CreateAgent{AgentReport: report}
	create.History = []record.AgentHistoryItem{agentConfigurationItem()}
	s.send(partition, create)
	update := &engine.UpdateAgent{AgentReport: report, Status: "THINKING"}
	if agents := s.cluster.partition(partition).state().Agents.OfProcess(j.ProcessInstance); len(agents) > 0 {
		update.Key = agents[s.r.IntN(len(agents))].Key
	}
	for range s.r.IntN(3) { // few ids, so that some items are duplicates
		update.History = append(update.History, record.AgentHistoryItem{ID: fmt.Sprint(s.r.IntN(4)), Role: "ASSISTANT"})
	}
	return update
}

// agentConfigurationItem returns the history item that a new agent instance needs.
func agentConfigurationItem() record.AgentHistoryItem {
	return record.AgentHistoryItem{ID: "configuration", Role: "CONFIGURATION", Body: record.AgentMessage{
		Configuration: record.AgentConfiguration{
			Model: "m", Provider: "p", HasSystemPrompt: true, SystemPrompt: []string{`{}`},
		},
	}}
}

// leaseToken returns the token of a job's lease, or occasionally a stale one. It is empty without a lease.
func (s *simulation) leaseToken(job int64) string {
	if partition := engine.PartitionOf(job); int(partition) <= len(s.cluster.partitions) {
		if j := s.cluster.partition(partition).state().Job(job); j != nil && j.LeaseToken != "" {
			if s.r.IntN(8) == 0 {
				return "stale"
			}
			return j.LeaseToken
		}
	}
	return ""
}
