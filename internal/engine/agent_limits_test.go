package engine_test

import (
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/record"
)

// startAgent creates an agent instance whose element repeats, and changes its stored state to approach a limit.
func startAgent(t *testing.T, change func(*record.AgentInstance)) (commandDriver, *engine.UpdateAgent) {
	d := commandDriver{t: t, testCluster: newTestCluster(1)}
	d.skipChecks = true
	deployText(t, d.testCluster, "start s -> exclusive g -> service a type=a agent=external -> g")
	d.create("", `{}`)
	report := leaseAgentJob(d)
	report.History = []record.AgentHistoryItem{agentConfigurationItem()}
	key := d.accept(&engine.CreateAgent{AgentReport: report}).(*engine.AgentReported).Key
	d.transact(d.partition(1), func(tx *engine.Tx) {
		a := tx.State.Agents.Get(key)
		change(a)
		tx.State.Agents.Put(a)
	})
	return d, &engine.UpdateAgent{Key: key, AgentReport: report}
}

func leaseAgentJob(d commandDriver) engine.AgentReport {
	j := d.activate(1, true)[0]
	return engine.AgentReport{ElementInstance: j.ElementInstance, Job: j.Key, LeaseToken: j.LeaseToken}
}

func TestAgentLimitsIgnoreDuplicates(t *testing.T) {
	for name, leaveRoomForOne := range map[string]func(*record.AgentInstance){
		"items": func(a *record.AgentInstance) { a.Items = 49_999 },
		"bytes": func(a *record.AgentInstance) { a.PendingBytes = 32<<20 - 1500 },
	} {
		t.Run(name, func(t *testing.T) {
			d, update := startAgent(t, leaveRoomForOne)
			last := record.AgentHistoryItem{ID: strings.Repeat("x", 1000), Role: "USER"}
			update.History = append(update.History, last, last)
			d.accept(update)
			d.accept(update) // a retry
			update.History[2].ID += "y"
			d.reject(update, "INVALID_ARGUMENT")
		})
	}
}

func TestAgentElementInstancesAreLimited(t *testing.T) {
	d, update := startAgent(t, func(a *record.AgentInstance) { a.ElementInstances = make([]int64, 9_999) })
	repeatElement := func() {
		d.accept(&engine.CompleteJob{Key: update.Job, LeaseToken: update.LeaseToken})
		update.AgentReport = leaseAgentJob(d)
	}
	repeatElement()
	d.accept(update)
	d.accept(update)
	repeatElement()
	if text := d.reject(update, "INVALID_ARGUMENT"); !strings.Contains(text, "10000 element instances") {
		t.Error(text)
	}
}
