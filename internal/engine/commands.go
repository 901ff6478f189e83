package engine

import (
	"fmt"
	"maps"
	"reflect"
	"slices"

	"github.com/tutti-io/tutti/internal/auth/identity"
)

// Traits tell the rest of the cluster how to treat a command, so that nobody who sends one has to know.
type Traits struct {
	Operation string // of the API that the command carries out, as the contract names it; empty: the cluster's own business
	Route     Route
	Starts    bool // it starts work instead of finishing some, so it is refused first under load
	Size      int  // about how many bytes it holds
}

// Route says which partition a command belongs to.
type Route struct {
	To   Target
	Key  int64  // for ByKey
	Text string // for ByCorrelation
}

// Target is a way to choose a partition.
type Target byte

// The targets.
const (
	Inside        Target = iota // only the cluster itself sends it, and knows where to
	Anywhere                    // the partitions in turn
	ByKey                       // the partition that made a key
	ByCorrelation               // the partition of a correlation key
	First                       // the one that all others hear from: deployments, signals, whatever all partitions hold alike
	Everywhere                  // all, one after the other
	Gather                      // the partitions in turn until one has enough; without any result the cluster may wait
)

// TraitsOf looks a command up in the table of commands.
func TraitsOf(cmd Command) Traits {
	row, ok := commands[reflect.TypeOf(cmd)]
	if !ok {
		panic(fmt.Sprintf("%T does not stand in the table of commands", cmd)) // a test looks for such
	}
	return row.traits(cmd)
}

// subjectsOf tells what a command is about, for the rules of who may do what.
func subjectsOf(b *Batch, cmd Command) []identity.Subject {
	if subjects := commands[reflect.TypeOf(cmd)].subjects; subjects != nil {
		return subjects(b, cmd)
	}
	return nil
}

func first(keys []int64) int64 {
	if len(keys) == 0 {
		return 0
	}
	return keys[0]
}

func byKey(key int64) Route { return Route{To: ByKey, Key: key} }

// commands is the table of commands: every command that a partition executes stands here.
var commands = table(
	command(func(c *CreateInstance) Traits {
		route := Route{To: Anywhere}
		if c.Business != "" { // those with one id are on one partition, so that it can tell whether there is another
			route = Route{To: ByCorrelation, Text: c.Business}
		}
		return Traits{Operation: "createProcessInstance", Route: route, Starts: true, Size: 64 + len(c.Variables)}
	}, func(b *Batch, c *CreateInstance) []identity.Subject {
		return b.aboutProcess(c.ProcessID, c.DefinitionKey)
	}),
	command(func(c *CancelInstance) Traits { return Traits{Operation: "cancelProcessInstance", Route: byKey(c.Key)} },
		func(b *Batch, c *CancelInstance) []identity.Subject { return b.aboutInstance(c.Key) }),
	command(func(c *SetVariables) Traits {
		return Traits{Operation: "createElementInstanceVariables", Route: byKey(c.Scope), Size: len(c.Variables)}
	}, func(b *Batch, c *SetVariables) []identity.Subject { return b.aboutInstance(c.Scope) }),
	command(func(c *ActivateActivities) Traits {
		return Traits{Operation: "activateAdHocSubProcessActivities", Route: byKey(c.AdHoc), Size: c.size()}
	}, func(b *Batch, c *ActivateActivities) []identity.Subject { return b.aboutInstance(c.AdHoc) }),
	command(func(c *ResolveIncident) Traits { return Traits{Operation: "resolveIncident", Route: byKey(c.Key)} },
		func(b *Batch, c *ResolveIncident) []identity.Subject { return b.aboutIncident(c.Key) }),
	command(func(c *ResolveIncidentsOf) Traits {
		return Traits{Operation: "resolveProcessInstanceIncidents", Route: byKey(c.ProcessInstance)}
	}, func(b *Batch, c *ResolveIncidentsOf) []identity.Subject { return b.aboutInstance(c.ProcessInstance) }),
	command(func(c *ModifyInstance) Traits {
		return Traits{Operation: "modifyProcessInstance", Route: byKey(c.Key), Size: c.size()}
	}, func(b *Batch, c *ModifyInstance) []identity.Subject { return b.aboutInstance(c.Key) }),
	command(func(c *MigrateInstance) Traits {
		return Traits{Operation: "migrateProcessInstance", Route: byKey(c.Key)}
	},
		func(b *Batch, c *MigrateInstance) []identity.Subject { return b.aboutInstance(c.Key) }),
	command(func(c *ForgetInstances) Traits {
		return Traits{Operation: "deleteProcessInstance", Route: byKey(first(c.Keys)), Size: 8 * len(c.Keys)}
	}, func(_ *Batch, c *ForgetInstances) []identity.Subject { return about(c.ProcessID) }),
	command(func(c *EvaluateConditionals) Traits {
		return Traits{Operation: "evaluateConditionals", Route: Route{To: First}, Starts: true, Size: len(c.Variables)}
	}, func(b *Batch, c *EvaluateConditionals) []identity.Subject { return b.aboutConditions(c.DefinitionKey) }),

	command(func(c *CreateBatch) Traits {
		return Traits{Operation: operations[c.Type], Route: Route{To: First}, Starts: true, Size: 64 * len(c.Pairs)}
	}, func(*Batch, *CreateBatch) []identity.Subject { return anything }),
	command(func(c *AddItems) Traits { return Traits{Route: Route{To: First}, Size: 24 * len(c.Items)} }, nil),
	command(func(*AbandonBatch) Traits { return Traits{Route: Route{To: First}} }, nil),
	command(func(*SuspendBatch) Traits { return Traits{Operation: "suspendBatchOperation", Route: Route{To: First}} },
		func(*Batch, *SuspendBatch) []identity.Subject { return anything }),
	command(func(*ResumeBatch) Traits { return Traits{Operation: "resumeBatchOperation", Route: Route{To: First}} },
		func(*Batch, *ResumeBatch) []identity.Subject { return anything }),
	command(func(*CancelBatch) Traits { return Traits{Operation: "cancelBatchOperation", Route: Route{To: First}} },
		func(*Batch, *CancelBatch) []identity.Subject { return anything }),

	command(func(*ActivateJobs) Traits { return Traits{Operation: "activateJobs", Route: Route{To: Gather}} }, nil),
	command(func(c *CompleteJob) Traits {
		return Traits{Operation: "completeJob", Route: byKey(c.Key), Size: len(c.Variables)}
	}, func(b *Batch, c *CompleteJob) []identity.Subject { return b.aboutJob(c.Key) }),
	command(func(c *FailJob) Traits {
		return Traits{Operation: "failJob", Route: byKey(c.Key), Size: len(c.Variables)}
	}, func(b *Batch, c *FailJob) []identity.Subject { return b.aboutJob(c.Key) }),
	command(func(c *ThrowError) Traits {
		return Traits{Operation: "throwJobError", Route: byKey(c.Key), Size: len(c.Variables)}
	}, func(b *Batch, c *ThrowError) []identity.Subject { return b.aboutJob(c.Key) }),
	command(func(c *UpdateJob) Traits { return Traits{Operation: "updateJob", Route: byKey(c.Key)} },
		func(b *Batch, c *UpdateJob) []identity.Subject { return b.aboutJob(c.Key) }),

	command(func(c *AssignTask) Traits { return Traits{Operation: "assignUserTask", Route: byKey(c.Key)} },
		func(b *Batch, c *AssignTask) []identity.Subject { return b.aboutTask(c.Key, c.needs()...) }),
	command(func(c *UnassignTask) Traits { return Traits{Operation: "unassignUserTask", Route: byKey(c.Key)} },
		func(b *Batch, c *UnassignTask) []identity.Subject { return b.aboutTask(c.Key) }),
	command(func(c *UpdateTask) Traits { return Traits{Operation: "updateUserTask", Route: byKey(c.Key)} },
		func(b *Batch, c *UpdateTask) []identity.Subject { return b.aboutTask(c.Key) }),
	command(func(c *CompleteTask) Traits {
		return Traits{Operation: "completeUserTask", Route: byKey(c.Key), Size: len(c.Variables)}
	}, func(b *Batch, c *CompleteTask) []identity.Subject { return b.aboutTask(c.Key) }),

	command(func(c *PublishMessage) Traits {
		return Traits{Operation: "publishMessage", Route: Route{To: ByCorrelation, Text: c.CorrelationKey}, Starts: true, Size: len(c.Variables)}
	}, func(_ *Batch, c *PublishMessage) []identity.Subject { return about(c.Name) }),
	command(func(c *CorrelateMessage) Traits {
		return Traits{Operation: "correlateMessage", Route: Route{To: ByCorrelation, Text: c.CorrelationKey}, Starts: true, Size: len(c.Variables)}
	}, func(b *Batch, c *CorrelateMessage) []identity.Subject {
		return b.aboutReceivers(tenantOr(c.Tenant), c.Name, c.CorrelationKey)
	}),
	command(func(c *BroadcastSignal) Traits {
		return Traits{Operation: "broadcastSignal", Route: Route{To: First}, Starts: true, Size: len(c.Variables)}
	}, func(*Batch, *BroadcastSignal) []identity.Subject { return everyProcess }),

	command(func(c *Deploy) Traits {
		return Traits{Operation: "createDeployment", Route: Route{To: First}, Starts: true, Size: c.size()}
	}, func(*Batch, *Deploy) []identity.Subject { return anything }),
	command(func(*DeleteResource) Traits { return Traits{Operation: "deleteResource", Route: Route{To: First}} },
		func(b *Batch, c *DeleteResource) []identity.Subject { return b.aboutResource(c.Key) }),
	command(func(c *EvaluateDecision) Traits {
		return Traits{Operation: "evaluateDecision", Route: Route{To: Anywhere}, Starts: true, Size: len(c.Variables)}
	}, func(b *Batch, c *EvaluateDecision) []identity.Subject { return b.aboutDecision(c.ID, c.Key) }),
	command(func(c *ForgetDecisionInstances) Traits {
		return Traits{Operation: "deleteDecisionInstance", Route: byKey(first(c.Keys)), Size: 8 * len(c.Keys)}
	}, func(_ *Batch, c *ForgetDecisionInstances) (all []identity.Subject) {
		for _, id := range c.Decisions {
			all = append(all, identity.Subject{ID: id})
		}
		return all
	}),
	command(func(c *ChangeClusterVariable) Traits {
		return Traits{Operation: c.operation(), Route: Route{To: First}, Starts: true, Size: len(c.Value)}
	}, func(_ *Batch, c *ChangeClusterVariable) []identity.Subject { return about(c.Name) }),

	command(func(c *ChangeUser) Traits { return Traits{Operation: c.operation(), Route: Route{To: First}} },
		func(_ *Batch, c *ChangeUser) []identity.Subject { return c.Change.about(c.User.Username) }),
	command(func(c *CreateAdmin) Traits { return Traits{Operation: "createAdminUser", Route: Route{To: First}} }, nil),
	command(func(c *OpenSession) Traits { return Traits{Route: Route{To: First}, Size: len(c.Session.Token)} }, nil),
	command(func(*EndSession) Traits { return Traits{Route: Route{To: First}} }, nil),
	command(func(*KeepView) Traits { return Traits{Route: Route{To: First}} }, nil),
	command(func(*KeepRefusal) Traits { return Traits{Route: Route{To: First}} }, nil),
	command(func(*Introduce) Traits { return Traits{Route: Route{To: First}} }, nil),
	command(func(c *ChangeBody) Traits { return Traits{Operation: c.operation(), Route: Route{To: First}} },
		func(_ *Batch, c *ChangeBody) []identity.Subject { return c.Change.about(c.Body.ID) }),
	command(func(c *ChangeMembership) Traits { return Traits{Operation: c.operation(), Route: Route{To: First}} },
		func(_ *Batch, c *ChangeMembership) []identity.Subject { return about(c.Membership.Body.ID) }),
	command(func(c *ChangeMappingRule) Traits { return Traits{Operation: c.operation(), Route: Route{To: First}} },
		func(_ *Batch, c *ChangeMappingRule) []identity.Subject { return c.Change.about(c.Rule.RuleID) }),
	command(func(c *ChangeAuthorization) Traits { return Traits{Operation: c.operation(), Route: Route{To: First}} },
		func(*Batch, *ChangeAuthorization) []identity.Subject { return anything }),

	command(func(c *ChangeGlobalListener) Traits {
		return Traits{Operation: c.Change.verb() + "GlobalTaskListener", Route: Route{To: First}, Size: len(c.Listener.ID) + len(c.Listener.Type)}
	}, func(*Batch, *ChangeGlobalListener) []identity.Subject { return anything }),

	command(func(c *ConfigureListeners) Traits {
		return Traits{Route: Route{To: First}, Size: 64 * len(c.Listeners)}
	}, nil),

	command(func(*PinClock) Traits { return Traits{Operation: "pinClock", Route: Route{To: Everywhere}} },
		func(*Batch, *PinClock) []identity.Subject { return anything }),
	command(func(*ResetClock) Traits { return Traits{Operation: "resetClock", Route: Route{To: Everywhere}} },
		func(*Batch, *ResetClock) []identity.Subject { return anything }),

	command(func(*Purge) Traits { return Traits{Route: Route{To: Everywhere}} }, nil),
	command(func(*ReturnJobs) Traits { return Traits{} }, nil),
	command(func(*Rest) Traits { return Traits{} }, nil),
	command(func(*Tick) Traits { return Traits{} }, nil),
	command(func(c *Receive) Traits { return Traits{Size: len(c.Payload)} }, nil),
	command(func(*Confirm) Traits { return Traits{} }, nil),
)

// entry is a row of the table.
type entry struct {
	command  reflect.Type
	traits   func(Command) Traits
	subjects func(*Batch, Command) []identity.Subject // nil: the command has no certain one, or sees to it by itself
}

func command[C Command](traits func(C) Traits, subjects func(*Batch, C) []identity.Subject) entry {
	e := entry{command: reflect.TypeFor[C](), traits: func(cmd Command) Traits { return traits(cmd.(C)) }}
	if subjects != nil {
		e.subjects = func(b *Batch, cmd Command) []identity.Subject { return subjects(b, cmd.(C)) }
	}
	return e
}

func table(rows ...entry) map[reflect.Type]entry {
	m := make(map[reflect.Type]entry, len(rows))
	for _, r := range rows {
		m[r.command] = r
	}
	return m
}

// Commands lists the types of all commands.
func Commands() []reflect.Type { return slices.Collect(maps.Keys(commands)) }
