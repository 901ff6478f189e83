package config

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// IdentityEntry is a user, group, role, tenant, mapping rule or authorization to create at startup.
type IdentityEntry struct {
	Kind   string // users, groups, roles, tenants, mappingrules, authorizations, or defaultroles
	ID     string // list index, or the built-in role's ID for defaultroles
	Values map[string][]string
}

// Value returns the first value of a field, or "" if it is unset.
func (i IdentityEntry) Value(name string) string {
	if list := i.Values[name]; len(list) > 0 {
		return list[0]
	}
	return ""
}

// maxIdentityEntries limits the length of each list.
const maxIdentityEntries = 1000

// identityFields lists the fields of each kind of entry. Fields after "|" are lists.
var identityFields = map[string]string{
	"users":          "username password name email |",
	"groups":         "groupid name description | users clients roles mappingrules",
	"roles":          "roleid name description | users clients groups mappingrules",
	"tenants":        "tenantid name description | users clients groups roles mappingrules",
	"mappingrules":   "mappingruleid name claimname claimvalue |",
	"authorizations": "ownertype ownerid resourcetype resourceid resourcepropertyname | permissions",
	"defaultroles":   "| users clients groups mappingrules",
}

// applyIdentityKey applies a key if it belongs to an identity entry, and reports whether it does.
func (c *Config) applyIdentityKey(normalized, value string) (bool, error) {
	rest, ok := strings.CutPrefix(normalized, "camunda.security.initialization.")
	if !ok {
		if rest, ok = strings.CutPrefix(normalized, "tutti.initialization."); !ok {
			return false, nil
		}
	}
	parts := strings.Split(rest, ".")
	fields, known := identityFields[parts[0]]
	if !known || len(parts) < 3 {
		return true, errors.New("expected users, groups, roles, tenants, mapping-rules, authorizations or default-roles, " +
			"each with a number or a role, and a field")
	}
	if n, err := strconv.Atoi(parts[1]); parts[0] != "defaultroles" && (err != nil || n < 0 || n >= maxIdentityEntries) {
		return true, fmt.Errorf("expected a number below %d in the list, found %q", maxIdentityEntries, parts[1])
	}
	single, lists, _ := strings.Cut(fields, "|")
	name, isList := parts[2], slices.Contains(strings.Fields(lists), parts[2])
	if !isList && (!slices.Contains(strings.Fields(single), name) || len(parts) > 3) {
		return true, fmt.Errorf("expected one of %s, found %q",
			strings.Join(strings.Fields(single+lists), ", "), strings.Join(parts[2:], "."))
	}
	at := slices.IndexFunc(c.InitialIdentity, func(i IdentityEntry) bool { return i.Kind == parts[0] && i.ID == parts[1] })
	if at < 0 {
		at = len(c.InitialIdentity)
		c.InitialIdentity = append(c.InitialIdentity,
			IdentityEntry{Kind: parts[0], ID: parts[1], Values: map[string][]string{}})
	}
	values := c.InitialIdentity[at].Values
	switch {
	case !isList:
		values[name] = []string{value}
	case len(parts) == 3:
		values[name] = nil
		for _, v := range strings.Split(value, ",") {
			if v = strings.TrimSpace(v); v != "" {
				values[name] = append(values[name], v)
			}
		}
	default:
		n, err := strconv.Atoi(parts[3])
		if err != nil || n < 0 || n >= maxIdentityEntries {
			return true, fmt.Errorf("expected a number below %d in the list, found %q", maxIdentityEntries, parts[3])
		}
		for len(values[name]) <= n {
			values[name] = append(values[name], "")
		}
		values[name][n] = value
	}
	return true, nil
}
