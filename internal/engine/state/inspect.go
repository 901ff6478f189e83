package state

import (
	"bytes"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/storage/codec"
)

// Entry is one key of a partition's state with its decoded value.
type Entry struct {
	Table string
	Key   []byte       // without the partition and table prefix
	Value codec.Fields // nil for an entry of an index
}

// Number returns the nth number of a key that starts with numbers.
func (e Entry) Number(n int) int64 {
	if len(e.Key) < 8*n+8 {
		return 0
	}
	return keyAt(e.Key, 8*n)
}

// CutString splits a key that starts with a string into that string and the remainder.
func (e Entry) CutString() (text string, rest []byte) {
	before, rest, _ := bytes.Cut(e.Key, []byte{0, 1})
	return string(before), rest
}

var tableNames = map[table]string{
	tableMeta:                 "meta",
	tableInstance:             "instance",
	tableChild:                "child",
	tableProcess:              "process",
	tableVariable:             "variable",
	tableJob:                  "job",
	tableActivatable:          "activatable",
	tableActivatableLeased:    "activatable-leased",
	tableDue:                  "due",
	tableTimer:                "timer",
	tableTimerByElement:       "timer-by-element",
	tableAgent:                "agent",
	tableAgentByElement:       "agent-by-element",
	tableAgentItemByID:        "agent-item-by-id",
	tableAgentPendingItem:     "pending-agent-item",
	tableIncident:             "incident",
	tableUserTask:             "user-task",
	tableJoin:                 "join",
	tableDefinition:           "definition",
	tableDefinitionByVersion:  "definition-by-version",
	tableDefinitionByTag:      "definition-by-tag",
	tableResource:             "resource",
	tableResourceByVersion:    "resource-by-version",
	tableResourceByTag:        "resource-by-tag",
	tableMessage:              "message",
	tableMessageByName:        "message-by-name",
	tableMessageByID:          "message-by-id",
	tableMessageCorrelated:    "message-correlated",
	tableMessageSub:           "message-subscription",
	tableMessageSubByName:     "message-subscription-by-name",
	tableProcessSub:           "process-subscription",
	tableMessageStart:         "message-start",
	tableMessageStartLock:     "message-start-lock",
	tableSignalSub:            "signal-subscription",
	tableSignalSubByElement:   "signal-subscription-by-element",
	tableOutbox:               "outbox",
	tableInbox:                "inbox",
	tableDistribution:         "distribution",
	tableQueue:                "queue",
	tableSuspension:           "suspension",
	tableDeferredStep:         "deferred-step",
	tableBacklog:              "backlog",
	tableTicket:               "ticket",
	tableStopped:              "stopped",
	tableDeadLetter:           "dead-letter",
	tableLoopItem:             "loop-item",
	tableLoopResult:           "loop-result",
	tableTransition:           "transition",
	tableCompensable:          "compensable",
	tableCondition:            "condition",
	tableBatchOperation:       "batch",
	tableBatchItem:            "batch-item",
	tableBatchSearch:          "batch-search",
	tableBusinessID:           "business-id",
	tableBusinessIDWaiter:     "business-id-waiter",
	tableSubByBusinessID:      "message-subscription-by-business-id",
	tableWebhookPath:          "webhook-path",
	tableQuotaUsage:           "quota-usage",
	tableDocumentCharge:       "document-charge",
	tableDocumentChargeByName: "document-charge-by-name",
	tableExpiredCharge:        "expired-document-charge",
	tableInstanceByDefinition: "instance-by-definition",
	tableDecision:             "decision",
	tableDecisionByVersion:    "decision-by-version",
	tableDecisionByTag:        "decision-by-tag",
	tableVersionCounter:       "version-counter",
	tableClusterVariable:      "cluster-variable",
	tableIdentity:             "identity",
	tableGlobalListener:       "global-listener",
}

// Inspect visits every entry of the partition, table by table. It is meant for tests, tools and rebuilding the read
// model; commands must not use it.
func (tx *Tx) Inspect(visit func(Entry)) {
	prefix := append([]byte(nil), tx.prefix(0)[:2]...)
	tx.kv.Scan(prefix, successor(prefix), func(k, v []byte) bool {
		t := table(k[2])
		e := Entry{Table: tableNames[t], Key: append([]byte(nil), k[3:]...), Value: newEntity(t, k)}
		if e.Value != nil {
			mustDecode(v, e.Value)
		}
		visit(e)
		return true
	})
}

func newEntity(t table, key []byte) codec.Fields {
	switch t {
	case tableMeta:
		return new(Meta)
	case tableInstance:
		return new(Instance)
	case tableProcess:
		return new(Process)
	case tableVariable:
		return new(Variable)
	case tableClusterVariable:
		return new(ClusterVariable)
	case tableTimer:
		return new(Timer)
	case tableUserTask:
		return new(UserTask)
	case tableJoin:
		return new(Join)
	case tableDefinition:
		return new(Definition)
	case tableResource:
		return new(Resource)
	case tableDecision:
		return new(Decision)
	case tableMessage:
		return new(Message)
	case tableMessageSub:
		return new(MessageSub)
	case tableGlobalListener:
		return new(GlobalListener)
	case tableBatchOperation:
		return new(BatchOperation)
	case tableBatchItem:
		return new(record.BatchItem)
	case tableCondition:
		return new(ConditionSub)
	case tableCompensable:
		return new(Compensable)
	case tableTransition:
		return new(Transition)
	case tableProcessSub:
		return new(ProcessSub)
	case tableMessageStart:
		return new(StartSub)
	case tableSignalSub:
		return new(SignalSub)
	case tableDistribution:
		return new(Distribution)
	case tableQueue:
		if lastKey(key) == 0 {
			return new(Queue)
		}
		return new(Blob)
	case tableLoopItem:
		return new(loopItems)
	case tableSuspension:
		return new(Suspension)
	case tableBacklog:
		return new(Backlog)
	case tableDeferredStep, tableDeadLetter, tableLoopResult, tableBatchSearch:
		return new(Blob)
	case tableOutbox:
		if lastKey(key) != 0 {
			return new(Blob)
		}
	case tableMessageStartLock:
		return new(reference)
	case tableJob:
		return new(record.Job)
	case tableAgent:
		return new(record.AgentInstance)
	case tableAgentPendingItem:
		return new(record.AgentHistoryItem)
	case tableIncident:
		return new(record.Incident)
	}
	return nil
}
