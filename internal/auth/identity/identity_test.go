package identity

import (
	"fmt"
	"slices"
	"testing"

	"github.com/tutti-io/tutti/internal/gateway/contract"
	"github.com/tutti-io/tutti/internal/storage/codec"
)

// put returns the changes that add the entries.
func put(entries ...Entry) (changes []Change) {
	for _, e := range entries {
		changes = append(changes, Change{Entry: e})
	}
	return changes
}

func TestPermissionsAreInherited(t *testing.T) {
	ada, bot := Ref{TypeUser, "ada"}, Ref{TypeClient, "bot"}
	crew, clerk, rule, red := Ref{TypeGroup, "crew"}, Ref{TypeRole, "clerk"}, Ref{TypeMappingRule, "ops"},
		Ref{TypeTenant, "red"}
	grant := func(key int64, owner Ref, process string) *Authorization {
		return &Authorization{Key: key, Owner: owner, Resource: contract.ResourceTypeProcessDefinition, ID: process,
			Permissions: []Permission{contract.PermissionTypeReadProcessInstance}}
	}
	d := new(Directory).With(put(
		grant(1, ada, "own"), grant(2, crew, "of-group"), grant(3, clerk, "of-role"), grant(4, rule, "of-rule"),
		grant(5, bot, "of-client"),
		&Membership{ada, crew}, &Membership{crew, clerk}, &Membership{clerk, red}, &Membership{rule, crew})...)

	for _, c := range []struct {
		caller  Principal
		tenants []string
		may     []string
	}{
		{Principal{Ref: ada}, []string{"red"}, []string{"of-group", "of-role", "own"}},
		{Principal{Ref: bot}, nil, []string{"of-client"}},
		{
			Principal{Ref: bot, Rules: []string{"ops"}},
			[]string{"red"},
			[]string{"of-client", "of-group", "of-role", "of-rule"},
		},
		{Principal{Ref: ada, Groups: &[]string{}}, nil, []string{"own"}}, // the token's empty group list takes precedence
		{Principal{Ref: Ref{TypeUser, "eve"}}, nil, nil},
	} {
		p := d.Profile(c.caller)
		all, ids := d.Access(p, Checks{Authorizations: true}).PermittedIDs(contract.PermissionTypeReadProcessInstance,
			contract.ResourceTypeProcessDefinition)
		if all || !slices.Equal(ids, c.may) || !slices.Equal(p.Tenants, c.tenants) {
			t.Errorf("%v %v: all %t, %v in %v, want %v in %v", c.caller.Ref, c.caller.Rules, all, ids, p.Tenants, c.may,
				c.tenants)
		}
		for _, id := range []string{"own", "of-group", "of-role", "of-rule", "of-client", All, ""} {
			if got := d.Access(p, Checks{Authorizations: true}).HasPermission(contract.PermissionTypeReadProcessInstance,
				contract.ResourceTypeProcessDefinition, id); got != slices.Contains(c.may, id) {
				t.Errorf("%v may see %q: %t", c.caller.Ref, id, got)
			}
		}
	}
}

func TestDirectoryIsImmutable(t *testing.T) {
	before := Defaults()
	for i := range 1000 {
		user := &User{Username: fmt.Sprint("user", i)}
		member := &Membership{Ref{TypeUser, user.Username}, Ref{TypeRole, Admin}}
		after := before.With(put(user, member)...)
		if before.User(user.Username) != nil || len(before.MemberOf(member.Member, "")) != 0 ||
			after.User(user.Username) == nil || !after.IsMember(member.Member, member.Container) {
			t.Fatalf("change %d shows in the directory before it, or not in the one after", i)
		}
		before = after
	}
	if n := len(before.Members(Ref{TypeRole, Admin}, TypeUser)); n != 1000 {
		t.Errorf("%d administrators, want 1000", n)
	}
	if n := len(Defaults().Members(Ref{TypeRole, Admin}, "")); n != 0 {
		t.Errorf("the default directory has %d administrators", n)
	}
}

func TestRowRoundTrip(t *testing.T) {
	for _, e := range []Entry{
		&User{"ada", "Ada", "ada@example.com", []byte("hash")}, &Container{Ref{TypeRole, "clerk"}, "Clerk", "Does it", 7},
		&MappingRule{"ops", "Ops", "team", "ops"},
		&Membership{Ref{TypeUser, "ada"}, Ref{TypeRole, "clerk"}},
		&Authorization{7, Ref{TypeUser, "ada"}, contract.ResourceTypeMessage, All, "", []Permission{"READ"}},
	} {
		got, err := DecodeRow(RowID(e), codec.Encode(e))
		if fmt.Sprint(got) != fmt.Sprint(e) || err != nil {
			t.Errorf("%v reads back as %v, %v", e, got, err)
		}
	}
	if _, err := DecodeRow([]byte{99}, nil); err == nil {
		t.Error("a row of an unknown kind was read")
	}
}

// Camunda 8.9 documents 81 pairs of resource type and permission, and 8.10 adds ten.
func TestPermissionsMatchContract(t *testing.T) {
	pairs := 0
	for _, r := range Resources() {
		for _, p := range Permissions(r) {
			if pairs++; !r.Valid() || !p.Valid() {
				t.Errorf("%s %s is not in the contract", r, p)
			}
		}
	}
	if pairs != 91 {
		t.Errorf("%d pairs of resource and permission, want 91", pairs)
	}
	admin := Defaults().Access(Defaults().Profile(Principal{Ref: Ref{TypeRole, Admin}}), Checks{Authorizations: true})
	for _, r := range Resources() {
		for _, p := range Permissions(r) {
			if !admin.HasPermission(p, r, "anything") {
				t.Errorf("the role admin may not %s %s", p, r)
			}
		}
	}
}

func TestPasswords(t *testing.T) {
	long := fmt.Sprintf("%0100d", 0)
	for _, p := range []string{"secret", long} {
		hash := HashPassword(p)
		if !VerifyPassword(hash, p) || VerifyPassword(hash, p+"x") {
			t.Errorf("a password of %d bytes is rejected, or a longer one is accepted", len(p))
		}
	}
}
