package rest

import (
	"encoding/json"
	"net/http"
	"strconv"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/gateway/contract"
)

// ConsoleIdentity serves the identity functions that the public API lacks: GET path/catalog,
// GET path/memberships?type=&id= and POST path/password.
func (a *API) ConsoleIdentity(path string, next http.Handler) http.Handler {
	ih := identityHandlers{api: a}
	return a.mountAuthenticated(path, next, func(
		w http.ResponseWriter, r *http.Request, principal identity.Principal, subpath string,
	) *Problem {
		var result any
		switch r.Method + " " + subpath {
		case "POST /password":
			return ih.changeOwnPassword(w, r, principal)
		case "GET /catalog":
			result = newIdentityCatalog()
		case "GET /memberships":
			member := identity.Ref{Type: identity.Type(r.URL.Query().Get("type")), ID: r.URL.Query().Get("id")}
			if member.Type == "" || member.ID == "" {
				return problemf(http.StatusBadRequest, TitleBadRequest, "expected parameters such as ?type=USER&id=ada")
			}
			result = listMemberships(a.cluster.Directory(), a.cluster.Access(principal), member)
		default:
			return problemf(http.StatusNotFound, TitleNotFound, "expected GET catalog, GET memberships or POST password")
		}
		body, _ := json.Marshal(result) // never fails
		_ = writeBody(w, http.StatusOK, jsonContentType, body)
		return nil
	})
}

// identityCatalog lists the valid parts of an authorization and the entries that cannot be changed. It is the same in
// every cluster, so it needs no permission.
type identityCatalog struct {
	Permissions map[identity.Resource][]identity.Permission `json:"permissions"`
	Properties  map[identity.Resource][]string              `json:"properties"`
	BuiltIn     map[identity.Type][]string                  `json:"builtIn"` // IDs or keys

	DefaultTenantRoles []string `json:"defaultTenantRoles"` // cannot be removed from the default tenant
}

func newIdentityCatalog() identityCatalog {
	c := identityCatalog{
		Permissions: map[identity.Resource][]identity.Permission{},
		Properties:  map[identity.Resource][]string{},
		BuiltIn:     map[identity.Type][]string{identity.TypeTenant: {identity.DefaultTenant}},
	}
	for _, r := range identity.Resources() {
		c.Permissions[r], c.Properties[r] = identity.Permissions(r), identity.Properties(r)
	}
	for role := range identity.Defaults().Containers(identity.TypeRole) {
		c.BuiltIn[role.Type] = append(c.BuiltIn[role.Type], role.ID)
		if len(identity.Defaults().MemberOf(role.Ref, identity.TypeTenant)) > 0 {
			c.DefaultTenantRoles = append(c.DefaultTenantRoles, role.ID)
		}
	}
	for a := range identity.Defaults().Authorizations() {
		c.BuiltIn["AUTHORIZATION"] = append(c.BuiltIn["AUTHORIZATION"], strconv.FormatInt(a.Key, 10))
	}
	return c
}

// membershipResult states that a member belongs to a group, role or tenant.
type membershipResult struct {
	Type    identity.Type `json:"type"`
	ID      string        `json:"id"`
	ViaType identity.Type `json:"viaType,omitempty"` // the group or role that it is inherited from
	ViaID   string        `json:"viaId,omitempty"`
}

type membershipList struct {
	Items      []membershipResult `json:"items"`
	Restricted []identity.Type    `json:"restricted"` // the types of which the caller cannot read every entry
}

// listMemberships returns the direct and then the inherited memberships of member. It follows only containers that the
// caller may read, so it reveals no more than their member searches do.
func listMemberships(d *identity.Directory, access *identity.Access, member identity.Ref) membershipList {
	canRead := func(t identity.Type, id string) bool {
		return access == nil || access.HasPermission(contract.PermissionTypeRead, identity.Resource(t), id)
	}
	list := membershipList{Items: []membershipResult{}, Restricted: []identity.Type{}}
	for _, t := range []identity.Type{identity.TypeGroup, identity.TypeRole, identity.TypeTenant} {
		if !canRead(t, identity.All) {
			list.Restricted = append(list.Restricted, t)
		}
	}
	seen := map[identity.Ref]bool{}
	for queue := []identity.Ref{member}; len(queue) > 0; queue = queue[1:] {
		for _, container := range d.MemberOf(queue[0], "") {
			if !canRead(container.Type, container.ID) {
				continue
			}
			item := membershipResult{Type: container.Type, ID: container.ID}
			if queue[0] != member {
				item.ViaType, item.ViaID = queue[0].Type, queue[0].ID
			}
			list.Items = append(list.Items, item)
			if !seen[container] {
				seen[container], queue = true, append(queue, container)
			}
		}
	}
	return list
}
