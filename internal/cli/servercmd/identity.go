package servercmd

import (
	"cmp"
	"errors"
	"fmt"
	"strings"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/config"
)

// memberTypes maps the member lists in the configuration to identity types.
var memberTypes = []struct {
	list string
	of   identity.Type
}{
	{"users", identity.TypeUser},
	{"clients", identity.TypeClient},
	{"mappingrules", identity.TypeMappingRule},
	{"groups", identity.TypeGroup},
	{"roles", identity.TypeRole},
}

// initializationOrder lists the kinds of configured entries in dependency order.
var initializationOrder = []string{"users", "mappingrules", "groups", "roles", "defaultroles", "tenants",
	"authorizations"}

// identityEntries converts the configured entries to identity entries. It skips the slow password hashing for existing
// users.
func identityEntries(
	initial []config.IdentityEntry, isKnown func(username string) bool,
) (entries []identity.Entry, err error) {
	var members []identity.Entry // appended last, after the entries they reference
	for _, kind := range initializationOrder {
		for _, i := range initial {
			if i.Kind != kind {
				continue
			}
			switch kind {
			case "users":
				u := &identity.User{Username: i.Value("username"), Name: i.Value("name"), Email: i.Value("email")}
				if !isKnown(u.Username) {
					if i.Value("password") == "" {
						err = errors.Join(err, fmt.Errorf("the user '%s' of camunda.security.initialization needs a password",
							u.Username))
						continue
					}
					u.Password = identity.HashPassword(i.Value("password"))
				}
				entries = append(entries, u)
			case "mappingrules":
				id := i.Value("mappingruleid")
				entries = append(entries, &identity.MappingRule{
					RuleID:     id,
					Name:       cmp.Or(i.Value("name"), id),
					ClaimName:  i.Value("claimname"),
					ClaimValue: i.Value("claimvalue"),
				})
			case "authorizations":
				a := &identity.Authorization{
					Owner:    identity.Ref{Type: identity.Type(strings.ToUpper(i.Value("ownertype"))), ID: i.Value("ownerid")},
					Resource: identity.Resource(strings.ToUpper(i.Value("resourcetype"))),
					ID:       i.Value("resourceid"),
					Property: i.Value("resourcepropertyname"),
				}
				for _, p := range i.Values["permissions"] {
					a.Permissions = append(a.Permissions, identity.Permission(strings.ToUpper(p)))
				}
				members = append(members, a)
			default:
				body := memberContainer(i)
				if kind != "defaultroles" {
					entries = append(entries, body)
				}
				for _, t := range memberTypes {
					for _, id := range i.Values[t.list] {
						members = append(members, &identity.Membership{Member: identity.Ref{Type: t.of, ID: id}, Container: body.Ref})
					}
				}
			}
		}
	}
	return append(entries, members...), err
}

// memberContainer returns the group, role or tenant that an entry describes.
func memberContainer(i config.IdentityEntry) *identity.Container {
	types := map[string]identity.Type{
		"groups":       identity.TypeGroup,
		"roles":        identity.TypeRole,
		"tenants":      identity.TypeTenant,
		"defaultroles": identity.TypeRole,
	}
	id := i.Value(strings.TrimSuffix(i.Kind, "s") + "id")
	if i.Kind == "defaultroles" {
		id = i.ID
		for role := range identity.Defaults().Containers(identity.TypeRole) {
			if strings.ReplaceAll(role.ID, "-", "") == i.ID { // normalized names have no dashes
				id = role.ID
			}
		}
	}
	return &identity.Container{
		Ref:         identity.Ref{Type: types[i.Kind], ID: id},
		Name:        cmp.Or(i.Value("name"), id),
		Description: i.Value("description"),
	}
}
