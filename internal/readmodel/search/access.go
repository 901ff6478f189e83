package search

import (
	"fmt"
	"slices"

	"github.com/tutti-io/tutti/internal/readmodel/projection"
)

// Access describes the data that a caller may read. It is computed for each request. The zero value permits nothing.
type Access struct {
	Tenants     IDSet                // the visible tenants; "" for rows without one; All if tenant checks are off
	Permissions map[Permission]IDSet // the process IDs, decision IDs or names covered by each permission
	OwnTasks    TaskProperties       // the properties that make a user task visible to the users they name
	User        string
	Groups      []string
}

// IDSet is a set of resource IDs, or the wildcard that covers all of them.
type IDSet struct {
	All  bool
	Some []string
}

// Has reports whether the set contains id.
func (i IDSet) Has(id string) bool { return i.All || slices.Contains(i.Some, id) }

// TaskProperties selects the user task properties that grant access.
type TaskProperties struct{ Assignee, CandidateUsers, CandidateGroups bool }

// Permission is the permission to read one kind of entity.
type Permission uint8

// The read permissions. Each comment gives the API's permission type and resource type.
const (
	ReadProcessDefinition    Permission = iota // READ_PROCESS_DEFINITION of PROCESS_DEFINITION, by process id
	ReadProcessInstance                        // READ_PROCESS_INSTANCE of PROCESS_DEFINITION, by process id
	ReadUserTask                               // READ_USER_TASK of PROCESS_DEFINITION, by process id
	ReadDecisionDefinition                     // READ_DECISION_DEFINITION of DECISION_DEFINITION, by decision id
	ReadDecisionInstance                       // READ_DECISION_INSTANCE of DECISION_DEFINITION, by decision id
	ReadDecisionRequirements                   // READ of DECISION_REQUIREMENTS_DEFINITION, by requirements id
	ReadClusterVariable                        // READ of CLUSTER_VARIABLE, by name
	ReadResource                               // READ of RESOURCE, by resource id
	ReadBatch                                  // READ of BATCH: all or none
	ReadJobMetric                              // READ_JOB_METRIC of SYSTEM: all or none
	ReadUsageMetric                            // READ_USAGE_METRIC of SYSTEM: all or none
	permissionCount
)

var permissionNames = [permissionCount]string{"READ_PROCESS_DEFINITION", "READ_PROCESS_INSTANCE", "READ_USER_TASK",
	"READ_DECISION_DEFINITION", "READ_DECISION_INSTANCE", "READ", "READ", "READ", "READ",
	"READ_JOB_METRIC", "READ_USAGE_METRIC"}

func (p Permission) String() string { return permissionNames[p] }

// FullAccess returns an Access that permits every read.
func FullAccess() Access {
	a := Access{Tenants: IDSet{All: true}, Permissions: map[Permission]IDSet{}}
	for p := range permissionCount {
		a.Permissions[p] = IDSet{All: true}
	}
	return a
}

// ForbiddenError means that the entity exists, but the caller lacks the permission to read it.
type ForbiddenError struct {
	Permission Permission
	ID         string // the resource ID for which the permission is missing
}

func (e *ForbiddenError) Error() string {
	return fmt.Sprintf("the permission %s for '%s' is missing", e.Permission, e.ID)
}

// allowsAll reports whether the caller has a permission for all IDs in all tenants.
func (a *Access) allowsAll(p Permission) bool { return a.Tenants.All && a.Permissions[p].All }

// processFilter returns a function that reports whether the caller has a permission for a process.
func (a *Access) processFilter(p Permission) func(projection.Process) bool {
	permitted := a.Permissions[p]
	ids := make(map[string]bool, len(permitted.Some)) // there can be thousands of IDs and processes
	for _, id := range permitted.Some {
		ids[id] = true
	}
	return func(owner projection.Process) bool {
		return (permitted.All || ids[owner.ID]) && a.Tenants.Has(owner.Tenant)
	}
}

// accessRule defines how the rows of an entity are authorized.
type accessRule struct {
	permission       Permission
	ownerColumn      string // empty if rows are authorized by name and tenant
	nameColumn       string // set if rows are authorized by name and tenant
	includesOwnTasks bool   // a user task is also visible to its assignee and candidates
	isGlobal         bool   // the permission applies to all rows or none
}

// byProcess returns the rule that requires a permission for the row's process ID.
func byProcess(permission Permission) accessRule {
	return accessRule{permission: permission, ownerColumn: "t.process"}
}

// byDecision returns the rule that requires a permission for the row's decision ID.
func byDecision(permission Permission) accessRule {
	return accessRule{permission: permission, ownerColumn: "t.decision"}
}

// byName returns the rule that requires a permission for the row's own name or ID.
func byName(permission Permission, column string) accessRule {
	return accessRule{permission: permission, nameColumn: column}
}

// allOrNone returns the rule under which one permission covers all rows.
func allOrNone(permission Permission) accessRule {
	return accessRule{permission: permission, isGlobal: true}
}

// byProcessOrAssignment returns the access rule for user tasks.
func byProcessOrAssignment() accessRule {
	return accessRule{permission: ReadUserTask, ownerColumn: "t.process", includesOwnTasks: true}
}

// writeOwnTaskKeys writes a query for the keys of the user tasks that name the caller, and reports whether it wrote
// one. created means that only open tasks are needed, whose assignees are indexed.
func (a *Access) writeOwnTaskKeys(b *builder, created bool) (written bool) {
	or := func() {
		if written {
			b.WriteString(" UNION ALL ")
		}
		written = true
	}
	selectByLabel := func(kind int, names ...string) {
		or()
		fmt.Fprintf(b, "SELECT owner FROM label WHERE kind = %d AND value IN ", kind)
		b.params(toAnySlice(names))
	}
	if a.OwnTasks.Assignee && a.User != "" {
		or()
		b.WriteString("SELECT key FROM user_task WHERE assignee = ")
		b.param(a.User)
		if created {
			fmt.Fprintf(b, " AND state = %d", projection.TextCreated)
		}
	}
	if a.OwnTasks.CandidateUsers && a.User != "" {
		selectByLabel(projection.LabelCandidateUser, a.User)
	}
	if a.OwnTasks.CandidateGroups && len(a.Groups) > 0 {
		selectByLabel(projection.LabelCandidateGroup, a.Groups...)
	}
	return written
}

func toAnySlice(list []string) []any {
	out := make([]any, len(list))
	for i, s := range list {
		out[i] = s
	}
	return out
}

// authorize checks access to one row. It returns ErrNotFound for another tenant's row, and a ForbiddenError if the
// permission is missing.
func (a *Access) authorize(permission Permission, owner projection.Process) error {
	switch {
	case !a.Tenants.Has(owner.Tenant):
		return ErrNotFound
	case !a.Permissions[permission].Has(owner.ID):
		return &ForbiddenError{permission, owner.ID}
	}
	return nil
}

// isOwnTask reports whether a user task is visible to the caller as its assignee or candidate.
func (a *Access) isOwnTask(assignee string, users, groups []string) bool {
	return a.User != "" &&
		(a.OwnTasks.Assignee && assignee == a.User || a.OwnTasks.CandidateUsers && slices.Contains(users, a.User)) ||
		a.OwnTasks.CandidateGroups && slices.ContainsFunc(groups, func(g string) bool { return slices.Contains(a.Groups, g) })
}

// writeNameFilter writes the authorization condition for an entity without an owner column, and reports whether it
// wrote one.
func (a *Access) writeNameFilter(b *builder, r accessRule) bool {
	permitted := a.Permissions[r.permission]
	if r.isGlobal {
		if !permitted.All {
			b.WriteString("FALSE")
		}
		return !permitted.All
	}
	list := func(column string, ids IDSet) {
		b.WriteString(column)
		b.params(toAnySlice(ids.Some))
	}
	if !a.Tenants.All {
		list("(t.tenant IS NULL OR t.tenant IN (SELECT id FROM text WHERE value IN ", a.Tenants)
		b.WriteString("))")
	}
	if !permitted.All {
		if !a.Tenants.All {
			b.WriteString(" AND ")
		}
		list(r.nameColumn+" IN ", permitted)
	}
	return true
}
