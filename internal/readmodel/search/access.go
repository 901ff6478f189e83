package search

import (
	"fmt"
	"slices"

	"github.com/tutti-io/tutti/internal/readmodel/projection"
)

// Access is what identity says of a caller, asked anew for each request. The zero value sees nothing.
type Access struct {
	Tenants Ids                // whose rows exist for the caller, "" among them for those of nobody; All while tenants are not checked
	May     map[Permission]Ids // which ids each permission is for: process ids, decision ids, names
	Own     TaskProperties     // which properties of a user task show it to whom they name, without any permission
	User    string
	Groups  []string
}

// Ids are some ids, or all.
type Ids struct {
	All  bool
	Some []string
}

// Has tells whether an id is among them.
func (i Ids) Has(id string) bool { return i.All || slices.Contains(i.Some, id) }

// TaskProperties are those of a user task that name people.
type TaskProperties struct{ Assignee, CandidateUsers, CandidateGroups bool }

// Permission to read one kind of things.
type Permission uint8

// The permissions, as the API names them with the resource that they are for.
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
	permissions
)

var permissionNames = [permissions]string{"READ_PROCESS_DEFINITION", "READ_PROCESS_INSTANCE", "READ_USER_TASK", "READ_DECISION_DEFINITION", "READ_DECISION_INSTANCE", "READ", "READ", "READ", "READ",
	"READ_JOB_METRIC", "READ_USAGE_METRIC"}

func (p Permission) String() string { return permissionNames[p] }

// Everything is the access of who may see all there is.
func Everything() Access {
	a := Access{Tenants: Ids{All: true}, May: map[Permission]Ids{}}
	for p := range permissions {
		a.May[p] = Ids{All: true}
	}
	return a
}

// ForbiddenError says that something is there, but the caller lacks the permission to see it.
type ForbiddenError struct {
	Permission Permission
	ID         string // what the permission would have to be for
}

func (e *ForbiddenError) Error() string {
	return fmt.Sprintf("the permission %s for '%s' is missing", e.Permission, e.ID)
}

// all tells whether a permission leaves nothing out.
func (a *Access) all(p Permission) bool { return a.Tenants.All && a.May[p].All }

// sees tells whether rows that belong somewhere can be seen by a permission.
func (a *Access) sees(p Permission) func(projection.Process) bool {
	may := a.May[p]
	ids := make(map[string]bool, len(may.Some)) // there may be thousands, and as many processes
	for _, id := range may.Some {
		ids[id] = true
	}
	return func(of projection.Process) bool { return (may.All || ids[of.ID]) && a.Tenants.Has(of.Tenant) }
}

// rights say what it takes to see an entity's rows. Each entity has some.
type rights struct {
	needs Permission
	by    string // the column that tells where a row belongs; empty: name and tenant do
	own   bool   // a user task is also seen by those whom it names
	whole bool   // rows belong to nobody: who may see one sees all
}

func byProcess(needs Permission) rights  { return rights{needs: needs, by: "t.process"} }
func byDecision(needs Permission) rights { return rights{needs: needs, by: "t.decision"} }
func byName(needs Permission) rights     { return rights{needs: needs} }
func allOrNone(needs Permission) rights  { return rights{needs: needs, whole: true} }

// ownTasks are of user tasks, which are also seen by those whom they name.
func ownTasks() rights { return rights{needs: ReadUserTask, by: "t.process", own: true} }

// mine writes what selects the keys of the user tasks that name the caller; created says that only those are asked for that wait for
// somebody, whose assignees are indexed. It tells whether there can be any.
func (a *Access) mine(b *builder, created bool) (some bool) {
	or := func() {
		if some {
			b.WriteString(" UNION ALL ")
		}
		some = true
	}
	labelled := func(kind int, names ...string) {
		or()
		fmt.Fprintf(b, "SELECT owner FROM label WHERE kind = %d AND value IN ", kind)
		b.params(listed(names))
	}
	if a.Own.Assignee && a.User != "" {
		or()
		b.WriteString("SELECT key FROM user_task WHERE assignee = ")
		b.param(a.User)
		if created {
			fmt.Fprintf(b, " AND state = %d", projection.TextCreated)
		}
	}
	if a.Own.CandidateUsers && a.User != "" {
		labelled(projection.LabelCandidateUser, a.User)
	}
	if a.Own.CandidateGroups && len(a.Groups) > 0 {
		labelled(projection.LabelCandidateGroup, a.Groups...)
	}
	return some
}

func listed(list []string) []any {
	out := make([]any, len(list))
	for i, s := range list {
		out[i] = s
	}
	return out
}

// admits decides on a row that was read by its key.
func (a *Access) admits(needs Permission, of projection.Process) error {
	switch {
	case !a.Tenants.Has(of.Tenant):
		return ErrNotFound
	case !a.May[needs].Has(of.ID):
		return &ForbiddenError{needs, of.ID}
	}
	return nil
}

// named tells whether a user task is seen by the caller as it names them.
func (a *Access) named(assignee string, users, groups []string) bool {
	return a.User != "" && (a.Own.Assignee && assignee == a.User || a.Own.CandidateUsers && slices.Contains(users, a.User)) ||
		a.Own.CandidateGroups && slices.ContainsFunc(groups, func(g string) bool { return slices.Contains(a.Groups, g) })
}

// writeNamed writes a condition on rows that have a name and a tenant, or none where they are for all. It tells whether it wrote one.
func (a *Access) writeNamed(b *builder, r rights) bool {
	may := a.May[r.needs]
	if r.whole {
		if !may.All {
			b.WriteByte('0')
		}
		return !may.All
	}
	list := func(column string, ids Ids) {
		b.WriteString(column)
		b.params(listed(ids.Some))
	}
	if !a.Tenants.All {
		list("(t.tenant IS NULL OR t.tenant IN (SELECT id FROM text WHERE value IN ", a.Tenants)
		b.WriteString("))")
	}
	if !may.All {
		if !a.Tenants.All {
			b.WriteString(" AND ")
		}
		list("t.name IN ", may)
	}
	return true
}
