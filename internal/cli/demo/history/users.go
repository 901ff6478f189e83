package history

import (
	"context"
	"errors"
	"net/http"
	"slices"
	"strings"
)

// User is a demo user.
type User struct {
	Username, Name, Role string
	Groups               []string
}

const (
	administrator = "admin"
	operator      = "operator"
	teamLead      = "lead"
)

var groups = []string{"accounting", "claims", "lending", "support"}

// Users lists the users that Seed creates.
var Users = []User{
	{administrator, "Ada Okafor", "admin", nil},
	{operator, "Oskar Lind", "operator", nil},
	{teamLead, "Lena Vogel", "team-lead", groups},
	{"worker", "Wei Chen", "task-worker", []string{"accounting", "support"}},
	{"maria", "Maria Santos", "task-worker", []string{"accounting", "claims", "lending"}},
	{"tom", "Tom Becker", "task-worker", []string{"claims", "lending", "support"}},
}

// grants holds the permissions of the roles that are not built in.
var grants = []struct{ role, resourceType, permissions string }{
	{"operator", "PROCESS_DEFINITION", "READ_PROCESS_DEFINITION READ_PROCESS_INSTANCE READ_USER_TASK " +
		"CREATE_PROCESS_INSTANCE UPDATE_PROCESS_INSTANCE MODIFY_PROCESS_INSTANCE CANCEL_PROCESS_INSTANCE " +
		"SUSPEND_PROCESS_INSTANCE"},
	{"operator", "DECISION_DEFINITION", "READ_DECISION_DEFINITION READ_DECISION_INSTANCE"},
	{"operator", "DECISION_REQUIREMENTS_DEFINITION", "READ"},
	{"operator", "BATCH", "CREATE READ UPDATE"},
	{"operator", "MESSAGE", "CREATE READ"},
	{"operator", "SYSTEM", "READ READ_JOB_METRIC"},
	{"team-lead", "PROCESS_DEFINITION", "READ_PROCESS_DEFINITION READ_PROCESS_INSTANCE UPDATE_PROCESS_INSTANCE " +
		"READ_USER_TASK UPDATE_USER_TASK"},
	{"team-lead", "USER", "READ"},
	{"team-lead", "GROUP", "READ"},
	{"team-lead", "DOCUMENT", "CREATE READ"},
}

// createIdentities creates the roles, groups and users.
func (s *seeder) createIdentities(ctx context.Context) error {
	var errs []error
	call := func(method, path string, body any) {
		_, err := s.Cluster.Call(ctx, method, path, body)
		errs = append(errs, err)
	}
	call(http.MethodPost, "/roles", object{"roleId": "operator", "name": "Operator"})
	call(http.MethodPost, "/roles", object{"roleId": "team-lead", "name": "Team Lead"})
	for _, g := range grants {
		call(http.MethodPost, "/authorizations", object{"ownerType": "ROLE", "ownerId": g.role, "resourceId": "*",
			"resourceType": g.resourceType, "permissionTypes": strings.Fields(g.permissions)})
	}
	for _, id := range groups {
		call(http.MethodPost, "/groups", object{"groupId": id, "name": strings.ToUpper(id[:1]) + id[1:]})
	}
	for _, u := range Users {
		call(http.MethodPost, "/users",
			object{"username": u.Username, "name": u.Name, "email": u.Username + "@example.com", "password": s.Password})
		call(http.MethodPut, "/roles/"+u.Role+"/users/"+u.Username, nil)
		for _, group := range u.Groups {
			call(http.MethodPut, "/groups/"+group+"/users/"+u.Username, nil)
		}
	}
	return errors.Join(errs...)
}

func membersOf(group string) (usernames []string) {
	for _, u := range Users {
		if slices.Contains(u.Groups, group) {
			usernames = append(usernames, u.Username)
		}
	}
	return usernames
}
