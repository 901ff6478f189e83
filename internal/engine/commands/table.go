package commands

import (
	"fmt"
	"maps"
	"reflect"
	"slices"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/audit"
	"github.com/tutti-io/tutti/internal/engine/batchop"
	"github.com/tutti-io/tutti/internal/engine/deployment"
	"github.com/tutti-io/tutti/internal/engine/globaltables"
	"github.com/tutti-io/tutti/internal/engine/migration"
	"github.com/tutti-io/tutti/internal/engine/modification"
)

// Traits describes how the cluster routes, admits and authorizes a command.
type Traits struct {
	Operation  string // API operation id; empty for internal commands
	Route      Route
	StartsWork bool // the command creates new work, so it is rejected first under load
	Size       int  // approximate payload size in bytes
}

// Route selects the partition that executes a command.
type Route struct {
	To             Target
	Key            int64  // for ByKey
	CorrelationKey string // for ByCorrelation
}

// Target is a routing strategy.
type Target byte

// Routing strategies.
const (
	Internal       Target = iota // not routed: the cluster addresses a partition directly
	AnyPartition                 // round robin
	ByKey                        // the partition that generated the key
	ByCorrelation                // the partition of a correlation key
	FirstPartition               // partition 1, which distributes shared data to the others
	AllPartitions                // every partition, sequentially
	Gather                       // partitions in rotation until there are enough results; may long-poll
)

// TraitsOf returns the traits of a command. It panics if the command is not in the table.
func TraitsOf(cmd engine.Command) Traits {
	traits := traitsWithoutSize(cmd)
	traits.Size = sizeOf(cmd)
	return traits
}

// RouteOf returns the route of a command. It is cheaper than TraitsOf.
func RouteOf(cmd engine.Command) Route { return traitsWithoutSize(cmd).Route }

func traitsWithoutSize(cmd engine.Command) Traits {
	row, ok := table[reflect.TypeOf(cmd)]
	if !ok {
		panic(fmt.Sprintf("%T is missing from the command table", cmd))
	}
	return row.traits(cmd)
}

// subjectsOf returns the resources on which the caller of cmd needs permission.
func subjectsOf(tx *engine.Tx, cmd engine.Command) []identity.Subject {
	if subjects := table[reflect.TypeOf(cmd)].subjects; subjects != nil {
		return subjects(tx, cmd)
	}
	return nil
}

func firstKey(keys []int64) int64 {
	if len(keys) == 0 {
		return 0
	}
	return keys[0]
}

func byKey(key int64) Route { return Route{To: ByKey, Key: key} }

// table has one row for every command type.
var table = indexByType(
	command(func(c *engine.CreateInstance) Traits {
		route := Route{To: AnyPartition}
		if c.BusinessID != "" { // one partition per business id can enforce uniqueness
			route = Route{To: ByCorrelation, CorrelationKey: c.BusinessID}
		}
		return Traits{Operation: "createProcessInstance", Route: route, StartsWork: true}
	}, func(tx *engine.Tx, c *engine.CreateInstance) []identity.Subject {
		return processSubject(tx, c.ProcessID, c.DefinitionKey)
	}),
	command(func(c *engine.CancelInstance) Traits {
		return Traits{Operation: "cancelProcessInstance", Route: byKey(c.Key)}
	}, func(tx *engine.Tx, c *engine.CancelInstance) []identity.Subject { return instanceSubject(tx, c.Key) }),
	command(func(c *engine.SuspendInstance) Traits {
		return Traits{Operation: "suspendProcessInstance", Route: byKey(c.Key)}
	}, func(tx *engine.Tx, c *engine.SuspendInstance) []identity.Subject { return instanceSubject(tx, c.Key) }),
	command(func(c *engine.ResumeInstance) Traits {
		return Traits{Operation: "resumeProcessInstance", Route: byKey(c.Key)}
	}, func(tx *engine.Tx, c *engine.ResumeInstance) []identity.Subject { return instanceSubject(tx, c.Key) }),
	command(func(c *engine.SetVariables) Traits {
		return Traits{Operation: "createElementInstanceVariables", Route: byKey(c.Scope)}
	}, func(tx *engine.Tx, c *engine.SetVariables) []identity.Subject { return instanceSubject(tx, c.Scope) }),
	command(func(c *engine.AssignBusinessID) Traits {
		return Traits{Operation: "assignProcessInstanceBusinessId", Route: byKey(c.Key)}
	}, func(tx *engine.Tx, c *engine.AssignBusinessID) []identity.Subject { return instanceSubject(tx, c.Key) }),
	command(func(c *engine.ReadScope) Traits { // needs the same permission as reading a variable
		return Traits{Operation: "getVariable", Route: byKey(c.Key)}
	}, func(tx *engine.Tx, c *engine.ReadScope) []identity.Subject { return instanceSubject(tx, c.Key) }),
	command(func(c *engine.ActivateActivities) Traits {
		return Traits{Operation: "activateAdHocSubProcessActivities", Route: byKey(c.AdHoc)}
	}, func(tx *engine.Tx, c *engine.ActivateActivities) []identity.Subject {
		return instanceSubject(tx, c.AdHoc)
	}),
	command(func(c *engine.ResolveIncident) Traits {
		return Traits{Operation: "resolveIncident", Route: byKey(c.Key)}
	}, func(tx *engine.Tx, c *engine.ResolveIncident) []identity.Subject { return incidentSubject(tx, c.Key) }),
	command(func(c *batchop.ResolveInstanceIncidents) Traits {
		return Traits{Operation: "resolveProcessInstanceIncidents", Route: byKey(c.ProcessInstance)}
	}, func(tx *engine.Tx, c *batchop.ResolveInstanceIncidents) []identity.Subject {
		return instanceSubject(tx, c.ProcessInstance)
	}),
	command(func(c *modification.ModifyInstance) Traits {
		return Traits{Operation: "modifyProcessInstance", Route: byKey(c.Key)}
	}, func(tx *engine.Tx, c *modification.ModifyInstance) []identity.Subject {
		return instanceSubject(tx, c.Key)
	}),
	command(func(c *migration.MigrateInstance) Traits {
		return Traits{Operation: "migrateProcessInstance", Route: byKey(c.Key)}
	}, func(tx *engine.Tx, c *migration.MigrateInstance) []identity.Subject {
		return instanceSubject(tx, c.Key)
	}),
	command(func(c *engine.DeleteInstanceHistory) Traits {
		return Traits{Operation: "deleteProcessInstance", Route: byKey(firstKey(c.Keys))}
	}, func(_ *engine.Tx, c *engine.DeleteInstanceHistory) []identity.Subject { return subjectID(c.ProcessID) }),
	command(func(*engine.EvaluateConditionals) Traits {
		return Traits{Operation: "evaluateConditionals", Route: Route{To: FirstPartition}, StartsWork: true}
	}, func(tx *engine.Tx, c *engine.EvaluateConditionals) []identity.Subject {
		return conditionalSubjects(tx, c.DefinitionKey)
	}),

	command(func(c *batchop.Create) Traits {
		return Traits{Operation: c.Operation(), Route: Route{To: FirstPartition}, StartsWork: true}
	}, func(*engine.Tx, *batchop.Create) []identity.Subject { return wildcardSubject }),
	command(func(*batchop.AddItems) Traits {
		return Traits{Route: Route{To: FirstPartition}}
	}, nil),
	command(func(*batchop.Abandon) Traits { return Traits{Route: Route{To: FirstPartition}} }, nil),
	command(func(*batchop.Suspend) Traits {
		return Traits{Operation: "suspendBatchOperation", Route: Route{To: FirstPartition}}
	}, func(*engine.Tx, *batchop.Suspend) []identity.Subject { return wildcardSubject }),
	command(func(*batchop.Resume) Traits {
		return Traits{Operation: "resumeBatchOperation", Route: Route{To: FirstPartition}}
	}, func(*engine.Tx, *batchop.Resume) []identity.Subject { return wildcardSubject }),
	command(func(*batchop.Cancel) Traits {
		return Traits{Operation: "cancelBatchOperation", Route: Route{To: FirstPartition}}
	}, func(*engine.Tx, *batchop.Cancel) []identity.Subject { return wildcardSubject }),

	command(func(*engine.ActivateJobs) Traits { return Traits{Operation: "activateJobs", Route: Route{To: Gather}} }, nil),
	command(func(c *engine.CompleteJob) Traits {
		return Traits{Operation: "completeJob", Route: byKey(c.Key)}
	}, func(tx *engine.Tx, c *engine.CompleteJob) []identity.Subject { return jobSubject(tx, c.Key) }),
	command(func(c *engine.FailJob) Traits {
		return Traits{Operation: "failJob", Route: byKey(c.Key)}
	}, func(tx *engine.Tx, c *engine.FailJob) []identity.Subject { return jobSubject(tx, c.Key) }),
	command(func(c *engine.ThrowError) Traits {
		return Traits{Operation: "throwJobError", Route: byKey(c.Key)}
	}, func(tx *engine.Tx, c *engine.ThrowError) []identity.Subject { return jobSubject(tx, c.Key) }),
	command(func(c *engine.UpdateJob) Traits { return Traits{Operation: "updateJob", Route: byKey(c.Key)} },
		func(tx *engine.Tx, c *engine.UpdateJob) []identity.Subject { return jobSubject(tx, c.Key) }),

	command(func(c *engine.CreateAgent) Traits {
		return Traits{Operation: "createAgentInstance", Route: byKey(c.ElementInstance)}
	}, func(tx *engine.Tx, c *engine.CreateAgent) []identity.Subject {
		return instanceSubject(tx, c.ElementInstance)
	}),
	command(func(c *engine.UpdateAgent) Traits {
		return Traits{Operation: "updateAgentInstance", Route: byKey(c.Key)}
	}, func(tx *engine.Tx, c *engine.UpdateAgent) []identity.Subject { return agentSubject(tx, c.Key) }),

	command(func(c *engine.AssignTask) Traits { return Traits{Operation: "assignUserTask", Route: byKey(c.Key)} },
		func(tx *engine.Tx, c *engine.AssignTask) []identity.Subject {
			return taskSubject(tx, c.Key, c.RequiredPermissions()...)
		}),
	command(func(c *engine.UnassignTask) Traits { return Traits{Operation: "unassignUserTask", Route: byKey(c.Key)} },
		func(tx *engine.Tx, c *engine.UnassignTask) []identity.Subject { return taskSubject(tx, c.Key) }),
	command(func(c *engine.UpdateTask) Traits { return Traits{Operation: "updateUserTask", Route: byKey(c.Key)} },
		func(tx *engine.Tx, c *engine.UpdateTask) []identity.Subject { return taskSubject(tx, c.Key) }),
	command(func(c *engine.CompleteTask) Traits {
		return Traits{Operation: "completeUserTask", Route: byKey(c.Key)}
	}, func(tx *engine.Tx, c *engine.CompleteTask) []identity.Subject { return taskSubject(tx, c.Key) }),

	command(func(c *engine.PublishMessage) Traits {
		return Traits{
			Operation:  "publishMessage",
			Route:      Route{To: ByCorrelation, CorrelationKey: c.CorrelationKey},
			StartsWork: true,
		}
	}, func(_ *engine.Tx, c *engine.PublishMessage) []identity.Subject { return subjectID(c.Name) }),
	command(func(c *engine.CorrelateMessage) Traits {
		return Traits{
			Operation:  "correlateMessage",
			Route:      Route{To: ByCorrelation, CorrelationKey: c.CorrelationKey},
			StartsWork: true,
		}
	}, func(tx *engine.Tx, c *engine.CorrelateMessage) []identity.Subject {
		return correlationSubjects(tx, c)
	}),
	command(func(*engine.BroadcastSignal) Traits {
		return Traits{Operation: "broadcastSignal", Route: Route{To: FirstPartition}, StartsWork: true}
	}, func(*engine.Tx, *engine.BroadcastSignal) []identity.Subject { return allProcesses }),

	command(func(*deployment.Deploy) Traits {
		return Traits{Operation: "createDeployment", Route: Route{To: FirstPartition}, StartsWork: true}
	}, func(*engine.Tx, *deployment.Deploy) []identity.Subject { return wildcardSubject }),
	command(func(*deployment.DeleteResource) Traits {
		return Traits{Operation: "deleteResource", Route: Route{To: FirstPartition}}
	}, func(tx *engine.Tx, c *deployment.DeleteResource) []identity.Subject {
		return resourceSubject(tx, c.Key)
	}),
	command(func(*engine.EvaluateDecision) Traits {
		return Traits{Operation: "evaluateDecision", Route: Route{To: AnyPartition}, StartsWork: true}
	}, func(tx *engine.Tx, c *engine.EvaluateDecision) []identity.Subject {
		return decisionSubject(tx, c.ID, c.Key)
	}),
	command(func(c *engine.DeleteDecisionHistory) Traits {
		return Traits{Operation: "deleteDecisionInstance", Route: byKey(firstKey(c.Keys))}
	}, func(_ *engine.Tx, c *engine.DeleteDecisionHistory) (all []identity.Subject) {
		for _, id := range c.Decisions {
			all = append(all, identity.Subject{ID: id})
		}
		return all
	}),
	command(func(c *globaltables.ChangeClusterVariable) Traits {
		return Traits{Operation: c.Operation(), Route: Route{To: FirstPartition}, StartsWork: true}
	}, func(_ *engine.Tx, c *globaltables.ChangeClusterVariable) []identity.Subject { return subjectID(c.Name) }),

	command(func(c *globaltables.ChangeUser) Traits {
		return Traits{Operation: c.Operation(), Route: Route{To: FirstPartition}}
	}, func(_ *engine.Tx, c *globaltables.ChangeUser) []identity.Subject {
		return subjectOfChange(c.Change, c.User.Username)
	}),
	command(func(*globaltables.CreateAdmin) Traits {
		return Traits{Operation: "createAdminUser", Route: Route{To: FirstPartition}}
	}, nil),
	command(func(*globaltables.OpenSession) Traits {
		return Traits{Route: Route{To: FirstPartition}}
	}, nil),
	command(func(*globaltables.LogOut) Traits { return Traits{Route: Route{To: FirstPartition}} }, nil),
	credentialCommand[*globaltables.EndSession]("endSession"),
	credentialCommand[*globaltables.EndUserSessions]("endUserSessions"),
	credentialCommand[*globaltables.CreateAPIToken]("createApiToken"),
	credentialCommand[*globaltables.RevokeAPIToken]("revokeApiToken"),
	credentialCommand[*globaltables.DisableUser]("disableUser"),
	credentialCommand[*globaltables.EnableUser]("enableUser"),
	command(func(*globaltables.ChangePassword) Traits { return Traits{Route: Route{To: FirstPartition}} }, nil),
	command(func(*globaltables.SaveView) Traits { return Traits{Route: Route{To: FirstPartition}} }, nil),
	command(func(*audit.RecordSecretAccess) Traits { return Traits{Route: Route{To: FirstPartition}} }, nil),
	command(func(*audit.RecordLogin) Traits { return Traits{Route: Route{To: FirstPartition}} }, nil),
	command(func(c *audit.RecordDenial) Traits {
		if c.Key != 0 {
			return Traits{Route: byKey(c.Key)}
		}
		return Traits{Route: Route{To: FirstPartition}}
	}, nil),
	command(func(*globaltables.SeedIdentity) Traits { return Traits{Route: Route{To: FirstPartition}} }, nil),
	command(func(c *globaltables.ChangeContainer) Traits {
		return Traits{Operation: c.Operation(), Route: Route{To: FirstPartition}}
	}, func(_ *engine.Tx, c *globaltables.ChangeContainer) []identity.Subject {
		return subjectOfChange(c.Change, c.Container.ID)
	}),
	command(func(c *globaltables.ChangeMembership) Traits {
		return Traits{Operation: c.Operation(), Route: Route{To: FirstPartition}}
	}, func(_ *engine.Tx, c *globaltables.ChangeMembership) []identity.Subject {
		return subjectID(c.Membership.Container.ID)
	}),
	command(func(c *globaltables.ChangeMappingRule) Traits {
		return Traits{Operation: c.Operation(), Route: Route{To: FirstPartition}}
	}, func(_ *engine.Tx, c *globaltables.ChangeMappingRule) []identity.Subject {
		return subjectOfChange(c.Change, c.Rule.RuleID)
	}),
	command(func(c *globaltables.ChangeAuthorization) Traits {
		return Traits{Operation: c.Operation(), Route: Route{To: FirstPartition}}
	}, func(*engine.Tx, *globaltables.ChangeAuthorization) []identity.Subject { return wildcardSubject }),

	command(func(c *globaltables.ChangeGlobalListener) Traits {
		return Traits{Operation: c.Operation(), Route: Route{To: FirstPartition}}
	}, func(*engine.Tx, *globaltables.ChangeGlobalListener) []identity.Subject { return wildcardSubject }),

	command(func(*globaltables.ConfigureListeners) Traits {
		return Traits{Route: Route{To: FirstPartition}}
	}, nil),

	command(func(*engine.PinClock) Traits { return Traits{Operation: "pinClock", Route: Route{To: AllPartitions}} },
		func(*engine.Tx, *engine.PinClock) []identity.Subject { return wildcardSubject }),
	command(func(*engine.ResetClock) Traits {
		return Traits{Operation: "resetClock", Route: Route{To: AllPartitions}}
	}, func(*engine.Tx, *engine.ResetClock) []identity.Subject { return wildcardSubject }),

	command(func(*engine.OffsetClock) Traits { return Traits{Route: Route{To: AllPartitions}} }, nil),
	command(func(*engine.AddPartition) Traits { return Traits{} }, nil),
	command(func(*engine.EnablePartition) Traits { return Traits{} }, nil),
	command(func(*engine.Purge) Traits { return Traits{Route: Route{To: AllPartitions}} }, nil),
	command(func(c *engine.RaiseSecretIncident) Traits { return Traits{Route: byKey(c.Key)} }, nil),
	command(func(*engine.ReserveDocumentBytes) Traits { return Traits{Route: Route{To: FirstPartition}} }, nil),
	command(func(*engine.ReplaceDocumentCharge) Traits { return Traits{Route: Route{To: FirstPartition}} }, nil),
	command(func(*engine.ReturnJobs) Traits { return Traits{} }, nil),
	command(func(*engine.CheckIdle) Traits { return Traits{} }, nil),
	command(func(*engine.Tick) Traits { return Traits{} }, nil),
	command(func(*engine.Receive) Traits { return Traits{} }, nil),
	command(func(*engine.Acknowledge) Traits { return Traits{} }, nil),
)

// tableRow describes one command type.
type tableRow struct {
	command  reflect.Type
	traits   func(engine.Command) Traits
	subjects func(*engine.Tx, engine.Command) []identity.Subject // nil if no resource is checked here
}

// command builds the row of the command type C.
func command[C engine.Command](traits func(C) Traits, subjects func(*engine.Tx, C) []identity.Subject) tableRow {
	e := tableRow{command: reflect.TypeFor[C](), traits: func(cmd engine.Command) Traits { return traits(cmd.(C)) }}
	if subjects != nil {
		e.subjects = func(tx *engine.Tx, cmd engine.Command) []identity.Subject { return subjects(tx, cmd.(C)) }
	}
	return e
}

func indexByType(rows ...tableRow) map[reflect.Type]tableRow {
	m := make(map[reflect.Type]tableRow, len(rows))
	for _, r := range rows {
		m[r.command] = r
	}
	return m
}

// Types returns the types of all commands, in no particular order.
func Types() []reflect.Type { return slices.Collect(maps.Keys(table)) }
